"""Thousands of sessions of several client libraries that come back by themselves."""

import pathlib
import subprocess
import sys
import time

from harness.node import COMMAND
from harness.toolchain import jdk

SUITES = pathlib.Path(__file__).resolve().parents[1]
LIBRARIES = {
    'autobahn-js': ['node', '--no-deprecation', SUITES / 'js/restart/crowd.mjs'],
    'autobahn-python': [sys.executable, SUITES / 'python/crowding.py'],
    'starling-client': [jdk(), '--enable-native-access=ALL-UNNAMED', '-cp', COMMAND.parents[1] / 'lib/*', SUITES / 'restart/Crowd.java'],
}


class Crowd:
    """``size`` sessions of each library. ``inside`` stands before the commands that start them."""

    def __init__(self, url, realm, user, password, size, inside=()):
        self.size = size
        self._processes = {
            name: subprocess.Popen(
                [*inside, *command, url, realm, user, password, str(size)],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
            for name, command in LIBRARIES.items()}

    def joined(self):
        """How many sessions of each library are joined."""
        for process in self._processes.values():
            process.stdin.write('\n')
            process.stdin.flush()
        return {name: int(process.stdout.readline()) for name, process in self._processes.items()}

    def wait(self, within):
        """Returns after how many seconds all are joined."""
        begun = time.monotonic()
        while (joined := self.joined()) != dict.fromkeys(LIBRARIES, self.size):
            assert time.monotonic() < begun + within, f'joined within {within} s: {joined} of {self.size} each'
            time.sleep(0.1)
        return time.monotonic() - begun

    def end(self):
        for process in self._processes.values():
            process.stdin.close()
            process.wait(60)
