"""A terminal in which somebody types what the pages say."""

import contextlib
import fcntl
import os
import pathlib
import pty
import signal
import socket
import subprocess
import tempfile
import termios
import threading

from harness.node import COMMAND

PASSWORD = b'open sesame\n'
DEADLINE = 60
READY = 'Ready.'
NODE_ENVIRONMENT = {'STARLING_JAVA_OPTS': os.environ.get('STARLING_E2E_NODE_OPTS', '')}
if os.environ.get('STARLING_E2E_SMALL'):
    NODE_ENVIRONMENT |= {'STARLING__SECURITY__PBKDF_ITERATIONS': '5000', 'STARLING__SECURITY__ARGON_MEMORY': '1MiB'}


def is_free(port):
    with contextlib.suppress(OSError), socket.create_server(('127.0.0.1', port)):
        return True
    return False


def free_ports(number):
    """Ports that nobody uses, all different."""
    with contextlib.ExitStack() as opened:
        return [opened.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1] for _ in range(number)]


def free_range():
    """The first port of a range that is free for the listeners of one node."""
    for first in range(21000, 32000, 20):
        if all(is_free(port) for port in range(first, first + 10)):
            yield first


def _answer_questions(keyboard):
    with contextlib.suppress(OSError):
        while True:
            if os.read(keyboard, 10_000).endswith(b': '):
                os.write(keyboard, PASSWORD)


@contextlib.contextmanager
def _screen():
    """What becomes /dev/tty of one command."""
    keyboard, screen = pty.openpty()
    answers = threading.Thread(target=_answer_questions, args=[keyboard])
    answers.start()
    try:
        yield screen
    finally:
        os.close(screen)
        answers.join()
        os.close(keyboard)


class Terminal:
    """Its home, working directory and the only place where it writes is a new folder. Whoever asks for a password there gets one."""

    def __init__(self):
        self._folder = tempfile.TemporaryDirectory(prefix='starling-')
        self.home = pathlib.Path(self._folder.name)
        self.environment = {**os.environ, 'HOME': self._folder.name, 'PATH': f'{COMMAND.parent}:{os.environ["PATH"]}'}
        self._running = []

    def _open(self, line, **streams):
        node_options = NODE_ENVIRONMENT if 'starling start' in line else {}
        return subprocess.Popen(
            ['bash', '-c', line], cwd=self.home, env=node_options | self.environment, stdin=subprocess.DEVNULL, text=True, start_new_session=True, **streams)

    def run(self, line):
        """Runs a line to its end, which has to be a good one; returns what it prints."""
        with _screen() as screen:
            process = self._open(line, stdout=subprocess.PIPE, stderr=subprocess.PIPE, preexec_fn=lambda: fcntl.ioctl(screen, termios.TIOCSCTTY, 0))
            try:
                output, errors = process.communicate(timeout=DEADLINE)
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                raise
        assert process.returncode == 0, f'{line}\n{output}{errors}'
        return output

    def start(self, line, until=''):
        """Runs a line in the background; returns the file of its output when a line of that has these words."""
        output = self.home / f'output-{len(self._running)}'
        with open(output, 'w', encoding='utf-8') as to:
            process = self._open(f'exec {line}', stdout=to, stderr=subprocess.STDOUT)
        self._running.append(process)
        self.expect(output, until, process)
        return output

    def expect(self, output, words, process=None):
        """Waits until a file has a line with these words, and returns the line."""
        attempts = DEADLINE * 10
        while True:
            for line in output.read_text(encoding='utf-8').splitlines():
                if words in line:
                    return line
            attempts -= 1
            assert attempts and (process is None or process.poll() is None), f'no line with {words!r}:\n{output.read_text(encoding="utf-8")}'
            with contextlib.suppress(subprocess.TimeoutExpired):
                (process or self._running[0]).wait(0.1)

    def stop(self, output):
        """Types Ctrl-C for what writes to a file."""
        process = self._running[int(output.name.removeprefix('output-'))]
        os.killpg(process.pid, signal.SIGINT)
        process.wait(DEADLINE)

    def type(self, text):
        """Runs the lines of a snippet one after the other, each when the one before it has done its work."""
        printed = []
        for line in text.splitlines():
            if line.endswith(' &'):
                self.start(line.removesuffix(' &'), until='{"')
            else:
                printed.append(self.run(line))
        return printed

    def close(self):
        for process in reversed(self._running):
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        self._folder.cleanup()
