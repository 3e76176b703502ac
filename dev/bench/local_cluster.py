"""Small packaged nodes that form a cluster on loopback, for the benchmarks of cluster size."""

import os
import signal
import sys
from collections.abc import Mapping

from harness import cpu
from harness.cluster import Cluster
from harness.node import Node

JAVA_OPTIONS = '-Xmx192m -XX:TieredStopAtLevel=1'
IN_NAMESPACE = 'STARLING_BENCH_IN_NAMESPACE'


class LocalCluster(Cluster):
    """By default, the nodes use only the first JIT tier, so compilation is soon over."""

    def __init__(self, deadline_seconds: int, java_options: str = JAVA_OPTIONS, settings: Mapping[str, object] | None = None) -> None:
        """The deadline and SIGTERM both end the program, after the cleanup."""
        super().__init__('bench')
        for number in (signal.SIGALRM, signal.SIGTERM):
            signal.signal(number, lambda *_: sys.exit('stopped before the end'))
        signal.alarm(deadline_seconds)
        self._java_options = java_options
        self._settings = settings or {}

    def grow_to(self, size: int) -> None:
        while len(self.nodes) < size:
            self.add_next()
        self.start()

    def add_next(self, kind: type[Node] = Node) -> Node:
        """Returns a new node that has not been started."""
        node = self.add(f'n{len(self.nodes)}', kind())
        node.java_options = self._java_options
        node.settings.update(self._settings)
        return node


def enter_namespace() -> None:
    """Restarts this program in a network namespace that has only a loopback interface."""
    if IN_NAMESPACE not in os.environ:
        os.environ[IN_NAMESPACE] = 'yes'
        as_root = [] if os.getuid() == 0 else ['--map-root-user']
        os.execvp('unshare', ['unshare', '--net', *as_root, 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', sys.executable, *sys.argv])


def cpu_seconds(nodes: list[Node]) -> float:
    return cpu.cpu_seconds(node.pid for node in nodes)


def print_table(columns: list[dict[str, str]]) -> None:
    """Prints a Markdown table with a row for each key."""
    for index, label in enumerate(columns[0]):
        print(f'| {label} | ' + ' | '.join(column[label] for column in columns) + ' |')
        if index == 0:
            print('|---|' + '--:|' * len(columns))
