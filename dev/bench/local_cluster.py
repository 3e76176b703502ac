"""Small packaged nodes that form a cluster on loopback, for the benchmarks of cluster size."""

import concurrent.futures
import contextlib
import os
import secrets
import signal
import subprocess
import sys
import time
from collections.abc import Mapping

from harness.node import Node
from harness.toolchain import jdk

JAVA_OPTIONS = '-Xmx192m -XX:TieredStopAtLevel=1'
CONCURRENT_STARTS = 4
IN_NAMESPACE = 'STARLING_BENCH_IN_NAMESPACE'


class LocalCluster(contextlib.ExitStack):
    """Kills its nodes and removes their files on exit. They use only the first JIT tier, so compilation is soon over."""

    def __init__(self, deadline_seconds: int, java_options: str = JAVA_OPTIONS, settings: Mapping[str, object] | None = None) -> None:
        """The deadline and SIGTERM both end the program, after the cleanup."""
        super().__init__()
        for number in (signal.SIGALRM, signal.SIGTERM):
            signal.signal(number, lambda *_: sys.exit('stopped before the end'))
        signal.alarm(deadline_seconds)
        self.nodes: list[Node] = []
        self._java_options = java_options
        self._settings = settings or {}
        self._secret = secrets.token_hex(16)

    def grow_to(self, size: int) -> None:
        if not self.nodes:
            self.add().start()
        added = [self.add() for _ in range(size - len(self.nodes))]
        pool = concurrent.futures.ThreadPoolExecutor(CONCURRENT_STARTS)
        try:
            list(pool.map(Node.start, added))
        finally:
            pool.shutdown(wait=False, cancel_futures=True)

    def add(self, kind: type[Node] = Node) -> Node:
        """Returns a new node that has not been started."""
        node = kind(node__name=f'n{len(self.nodes)}', cluster__name='bench', cluster__secret=self._secret, listeners__cluster__bind='127.0.0.1:0')
        if self.nodes:
            node.settings['cluster.join'] = f'["{self.nodes[0].ready["listeners"]["cluster"]}"]'
        node.environment = {**os.environ, 'STARLING_JAVA_OPTS': self._java_options}
        node.settings.update(self._settings)
        self.callback(node.remove)
        self.nodes.append(node)
        return node


def enter_namespace() -> None:
    """Restarts this program in a network namespace that has only a loopback interface."""
    if IN_NAMESPACE not in os.environ:
        os.environ[IN_NAMESPACE] = 'yes'
        as_root = [] if os.getuid() == 0 else ['--map-root-user']
        os.execvp('unshare', ['unshare', '--net', *as_root, 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', sys.executable, *sys.argv])


def live_heap(node: Node) -> int:
    """Returns the bytes that survive a full garbage collection."""
    return int(subprocess.check_output([jdk().with_name('jcmd'), str(node.pid), 'GC.class_histogram']).split()[-1])


def cpu_seconds(nodes: list[Node]) -> float:
    """Returns the CPU time that the nodes have used, from the scheduler's exact count."""
    return sum(time.clock_gettime(_cpu_clock(node.pid)) for node in nodes)


def _cpu_clock(pid: int) -> int:
    """Linux's clock_getcpuclockid, which Python lacks. The ticks in /proc are too coarse for idle nodes."""
    return ~pid << 3 | 2


def print_table(columns: list[dict[str, str]]) -> None:
    """Prints a Markdown table with a row for each key."""
    for index, label in enumerate(columns[0]):
        print(f'| {label} | ' + ' | '.join(column[label] for column in columns) + ' |')
        if index == 0:
            print('|---|' + '--:|' * len(columns))
