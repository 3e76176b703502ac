"""Several daemons on one machine, started as the README says, in a home of their own."""

import os
import pathlib
import shutil
import tempfile

from harness.node import Node, run_command
from harness.terminal import is_free

FIRST_CLUSTER_PORT = 18086
PORTS_OF_A_NODE = range(-6, 1)  # 18080 to 18086, or the same by a multiple of 100 higher


def cluster_port():
    """Where the first node will listen for others: in the lowest block of ports that is free, as it finds it itself."""
    for port in range(FIRST_CLUSTER_PORT, FIRST_CLUSTER_PORT + 5_000, 100):
        if all(is_free(port + offset) for offset in PORTS_OF_A_NODE):
            return port
    raise AssertionError('no free ports for a cluster')


class Home:
    """A folder that is the user's home and the working directory of all commands."""

    def __init__(self):
        self.path = pathlib.Path(tempfile.mkdtemp(prefix='starling-'))
        self.environment = {**os.environ, 'HOME': str(self.path)}

    def run(self, *arguments):
        return run_command(*arguments, cwd=self.path, env=self.environment)

    def remove(self):
        shutil.rmtree(self.path, ignore_errors=True)


class HomeNode(Node):
    """``starling start --node NAME [--join HOST:PORT] [--set KEY=VALUE...]``"""

    def __init__(self, home, name, join=None, **settings):
        super().__init__(data=home.path / 'data' / name)
        self.options = [part for key, value in settings.items() for part in ('--set', f"{key.replace('__', '.')}={value}")]
        self.name, self.join = name, join
        self.home, self.environment = home.path, home.environment

    def arguments(self):
        arguments = [str(self.command), 'start', '--node', self.name, '--ready-file', str(self.ready_file)]
        return arguments + self.options + (['--join', self.join] if self.join else [])
