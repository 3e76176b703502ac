"""Programs with processes, a network and mounts of their own: none of these is left when they are stopped, however they end."""

import os
import pathlib
import subprocess
import tempfile

from e2e.containers.podman import DEADLINE


class Apart:
    """A folder and the programs that work there."""

    def __init__(self, programs, **environment):
        self._folder = tempfile.TemporaryDirectory(prefix='starling-apart')
        self.folder = pathlib.Path(self._folder.name)
        self.environment = {**os.environ, 'PATH': os.pathsep.join(map(str, [*programs, os.environ['PATH']])), **environment}
        # The first process of the new world, with which all others end, ends itself when nobody holds its input any more.
        self._world = subprocess.Popen(
            ['unshare', '--net', '--mount', '--pid', '--fork', '--mount-proc', '--kill-child', 'sh', '-c', 'ip link set lo up && echo up && exec cat'],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert self._world.stdout.readline() == 'up\n'
        first = pathlib.Path(f'/proc/{self._world.pid}/task/{self._world.pid}/children').read_text().strip()
        self._enter = ['nsenter', f'--target={first}', '--net', '--mount', '--pid', 'env', f'--chdir={self.folder}']

    def start(self, *command):
        """Starts a program that goes on, and writes its log into the folder."""
        with self.log(command[0]).open('w') as log:
            subprocess.Popen([*self._enter, *map(str, command)], env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def log(self, program):
        return self.folder / f'{program}.txt'

    def run(self, *command, check=True, text=None):
        """Runs a command, and returns what it has printed."""
        ended = subprocess.run(
            [*self._enter, *map(str, command)], env=self.environment, input=text or '', capture_output=True, text=True, timeout=DEADLINE, check=False)
        assert ended.returncode == 0 or not check, f'{command}: {ended.returncode}\n{ended.stdout}{ended.stderr}'
        return ended.stdout

    def stop(self):
        self._world.stdin.close()
        self._world.wait(DEADLINE)
        self._folder.cleanup()
