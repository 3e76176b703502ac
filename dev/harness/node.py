"""A packaged node in its own process."""

import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Callable, Collection, Mapping
from typing import Any, Self

from harness.polling import until

SHUTDOWN_DEADLINE = 60
COMMAND_DEADLINE = 300
CONVERGENCE_DEADLINE = 120
POLL_SECONDS = 0.05

_repository = pathlib.Path(__file__).resolve().parents[2]
COMMAND = pathlib.Path(os.environ.get('STARLING_HOME', _repository / 'distribution/target/starling')) / 'bin/starling'


class Node:
    """As a context manager, starts the node on entry, and kills it and removes its files on exit.

    `config` is a format string for the configuration file, in which `{directory}` is the node's temporary directory. Without it, the
    node listens on free loopback ports. Each of the `settings` becomes a `--set` option: `limits__trace_rate=5` sets `limits.trace-rate`.
    """

    startup_deadline = 180
    poll_seconds = POLL_SECONDS
    ready: dict[str, Any]
    """The contents of the ready file, once the node has started."""

    def __init__(self, config: str | None = None, data: pathlib.Path | None = None, **settings: object) -> None:
        # The path must be short, because the address of a Unix socket is limited to 107 bytes.
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix='starling-'))
        self.data = data or self.directory / 'data'
        self.ready_file = self.directory / 'ready.json'
        self.log_file = self.directory / 'log.txt'
        self.settings: dict[str, object] = {
            'listeners.http.bind': '127.0.0.1:0',
            'listeners.admin-http.bind': '127.0.0.1:0',
            'listeners.raw-tcp.bind': '127.0.0.1:0',
            'listeners.raw-unix.bind': str(self.directory / 'raw.sock'),
        } if config is None else {}
        self.settings.update({key.replace('__', '.').replace('_', '-'): value for key, value in settings.items()})
        self.options: list[str] = []
        self.config_file: pathlib.Path | None = None
        if config is not None:
            self.config_file = self.directory / 'starling.yaml'
            self.config_file.write_text(config.format(directory=self.directory), encoding='utf-8')
        self.command = COMMAND
        self.wrapper: list[str] = []  # Precedes the command, for example to enter a network namespace.
        self.java_options = os.environ.get('STARLING_JAVA_OPTS', os.environ.get('STARLING_E2E_NODE_OPTS', ''))
        # The working directory and the environment are inherited unless they are set before the start.
        self.home: pathlib.Path | None = None
        self.environment: Mapping[str, str] | None = None
        self.process: subprocess.Popen[bytes] | None = None

    def arguments(self) -> list[str]:
        arguments = [*self.wrapper, str(self.command), 'start', '--data-dir', str(self.data), '--ready-file', str(self.ready_file)]
        if self.config_file:
            arguments += ['--config', str(self.config_file)]
        for key, value in self.settings.items():
            arguments += ['--set', f'{key}={value}']
        return arguments + self.options

    def launch(self) -> subprocess.Popen[bytes]:
        """Starts the node's process, and does not wait until it is ready."""
        self.ready_file.unlink(missing_ok=True)
        environment = {**(self.environment or os.environ), 'STARLING_JAVA_OPTS': self.java_options}
        with open(self.log_file, 'ab') as log:
            self.process = subprocess.Popen(
                self.arguments(), cwd=self.home, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT)
        return self.process

    def start(self) -> Self:
        """Starts the node, or restarts it with its data, and waits until it is ready."""
        process = self.launch()
        deadline = time.monotonic() + self.startup_deadline
        while not self.read_ready_file():
            if process.poll() is not None:
                raise AssertionError(f'the daemon ended with {process.returncode}:\n{self.log()}')
            if time.monotonic() > deadline:
                self.kill()
                raise AssertionError(f'no ready-file within {self.startup_deadline} s:\n{self.log()}')
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(self.poll_seconds)
        return self

    def read_ready_file(self) -> bool:
        """Sets `ready`, and returns whether the file exists."""
        try:
            self.ready = json.loads(self.ready_file.read_text(encoding='utf-8'))
        except (FileNotFoundError, json.JSONDecodeError):
            return False
        return True

    def keep_ports(self) -> None:
        """Makes later starts use the ports that the node has now."""
        self.settings.update({f'listeners.{listener}.bind': address for listener, address in self.ready['listeners'].items()})

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def log(self) -> str:
        """Returns the end of the log."""
        return self.log_file.read_text(encoding='utf-8', errors='replace')[-4000:]

    def address(self, listener: str) -> tuple[str, int] | str:
        """Returns a listener's host and port, or the path of its Unix socket."""
        found: str = self.ready['listeners'][listener]
        if found.startswith('/'):
            return found
        host, port = found.rsplit(':', 1)
        return host, int(port)

    @property
    def url(self) -> str:
        """The WebSocket URL of the listener `http`."""
        return f"ws://{self.ready['listeners']['http']}/ws"

    @property
    def pid(self) -> int:
        return self._started().pid

    @property
    def login(self) -> list[str]:
        """The options with which a command logs in to the admin listener, with the bootstrap token."""
        return ['--url', f"ws://{self.ready['listeners']['admin-http']}/ws", '--data-dir', str(self.data)]

    def administer(self, *arguments: object) -> str:
        """Runs an administrative command of the node's version, which must succeed, and returns its output."""
        done = run_command(*arguments, *self.login, f'--timeout={COMMAND_DEADLINE}s', command=self.command, deadline=COMMAND_DEADLINE)
        assert done.returncode == 0, f'{arguments}: {done.stdout}{done.stderr}'
        return done.stdout

    def metric(self, *names: str, label: str = '') -> float:
        """Adds up the series that have one of the names, and contain `label`."""
        prefixes = tuple(name + separator for name in names for separator in ' {')
        return sum(float(line.split()[-1]) for line in self.metrics_page().decode().splitlines() if line.startswith(prefixes) and label in line)

    def metrics_page(self) -> bytes:
        with urllib.request.urlopen(f"http://{self.ready['listeners']['admin-http']}/metrics", timeout=COMMAND_DEADLINE) as response:
            return bytes(response.read())

    def send_signal(self, number: signal.Signals) -> None:
        self._started().send_signal(number)

    def terminate(self) -> None:
        self.send_signal(signal.SIGTERM)

    def wait(self, deadline: float = SHUTDOWN_DEADLINE) -> int:
        """Waits until the node exits, and returns its exit code."""
        return self._started().wait(deadline)

    def stop(self, deadline: float = SHUTDOWN_DEADLINE) -> int:
        """Stops the node in an orderly way, and returns its exit code."""
        self.terminate()
        return self.wait(deadline)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)
        self._started().wait(SHUTDOWN_DEADLINE)

    def remove(self) -> None:
        """Kills the node if it is running, and deletes its temporary directory. Fails if the node had to repair a route, which is a bug."""
        if self.is_running():
            self.kill()
        repair = self._route_repair()
        shutil.rmtree(self.directory, ignore_errors=True)
        assert not repair, repair

    def _route_repair(self) -> str:
        """Returns the log's first line about a repaired route, if there is one."""
        if not self.log_file.exists():
            return ''
        with open(self.log_file, encoding='utf-8', errors='replace') as log:
            return next((line for line in log if 'the route check has repaired' in line), '')

    def _started(self) -> subprocess.Popen[bytes]:
        assert self.process, 'the node has not been started'
        return self.process

    def __enter__(self) -> Self:
        return self.start()

    def __exit__(self, *_: object) -> None:
        self.remove()


def run_command(*arguments: object, command: pathlib.Path = COMMAND, deadline: float = 60, **options: Any) -> subprocess.CompletedProcess[str]:
    """Runs `starling ARGUMENTS`, and returns the finished process with its output. The `options` are passed to `subprocess.run`."""
    return subprocess.run(
        [command, *map(str, arguments)], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=deadline, **options)


def await_converged(status: Callable[[], Mapping[str, Any]], names: Collection[str], deadline: float = CONVERGENCE_DEADLINE) -> None:
    """Waits until the named nodes have stored all administrative changes of one node.

    `status` calls `starling.cluster.status` on the node that made the changes.
    """
    nodes: list[Mapping[str, Any]] = []

    def lagging() -> list[str]:
        return sorted(set(names) - {node['name'] for node in nodes if node['self'] or node['behind'] == 0})

    def has_converged() -> bool:
        nodes[:] = status()['nodes']
        return not lagging()

    until(has_converged, lambda: f'{", ".join(lagging())} did not receive all changes: {nodes}', deadline, POLL_SECONDS)
