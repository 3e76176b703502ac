"""Small packaged nodes that form a cluster on loopback, for the benchmarks of cluster size."""

import concurrent.futures
import contextlib
import os
import pathlib
import secrets
import signal
import sys
import time

sys.path += [str(pathlib.Path(__file__).resolve().parents[1] / 'e2e/wire')]

from node import Node

JAVA_OPTIONS = '-Xmx192m -XX:TieredStopAtLevel=1'
CONCURRENT_STARTS = 4


class LocalCluster(contextlib.ExitStack):
    """Kills its nodes and removes their files on exit. They use only the first JIT tier, so compilation is soon over."""

    def __init__(self, deadline_seconds: int) -> None:
        """The deadline and SIGTERM both end the program, after the cleanup."""
        super().__init__()
        for number in (signal.SIGALRM, signal.SIGTERM):
            signal.signal(number, lambda *_: sys.exit('stopped before the end'))
        signal.alarm(deadline_seconds)
        self.nodes: list[Node] = []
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
        node.environment = {**os.environ, 'STARLING_JAVA_OPTS': JAVA_OPTIONS}
        self.callback(node.remove)
        self.nodes.append(node)
        return node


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
