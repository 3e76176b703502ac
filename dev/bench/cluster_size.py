#!/usr/bin/python3
"""Shows how the cost of idling, of new routes and of one node's restart grows with the size of a cluster.

    dev/run cluster-size [NODES...]      10 and 40 by default

One cluster grows from each size to the next. Each node has 192 MiB of heap. The script runs in its own network namespace, so traffic is
everything that crosses the loopback interface, with all headers. Clients use Unix sockets. The cost of an operation excludes idling.
"""

import argparse
import contextlib
import os
import pathlib
import sys
import time
from collections.abc import Callable
from typing import NamedTuple

from local_cluster import LocalCluster, cpu_seconds, print_table

from node import Node
from wire import RawSocket, Session

IN_NAMESPACE = 'STARLING_BENCH_NAMESPACE'
SETTLE_SECONDS = 3
IDLE_SECONDS = 10
ROUTES = 100
ROUTES_PER_SECOND = 50
DEADLINE_SECONDS = 600
ESTABLISHED = '01'


class Cost(NamedTuple):
    seconds: float
    traffic: float
    cpu: float

    def beyond(self, idle: 'Cost') -> 'Cost':
        share = self.seconds / idle.seconds
        return Cost(self.seconds, self.traffic - share * idle.traffic, self.cpu - share * idle.cpu)


def loopback_bytes() -> int:
    lines = pathlib.Path('/proc/net/dev').read_text(encoding='utf-8').splitlines()
    return next(int(line.split()[1]) for line in lines if line.split()[0] == 'lo:')


def connection_ends() -> int:
    tables = [path.read_text(encoding='utf-8') for path in map(pathlib.Path, ('/proc/net/tcp', '/proc/net/tcp6')) if path.exists()]
    return sum(line.split()[3] == ESTABLISHED for table in tables for line in table.splitlines())


def measure(nodes: list[Node], operation: Callable[[], object]) -> Cost:
    def totals() -> Cost:
        return Cost(time.monotonic(), loopback_bytes(), cpu_seconds(nodes))

    before = totals()
    operation()
    return Cost(*(end - start for start, end in zip(before, totals(), strict=True)))


def add_routes(session: Session) -> None:
    for number in range(ROUTES // 2):
        for add in (session.subscribe, session.register):
            add(f'bench.device{number}')
            time.sleep(1 / ROUTES_PER_SECOND)


def restart(node: Node) -> float:
    """Returns the seconds from the new start until the node is ready."""
    node.settings['listeners.cluster.bind'] = node.ready['listeners']['cluster']
    node.terminate()
    node.wait()
    began = time.monotonic()
    node.start()
    ready = time.monotonic() - began
    time.sleep(SETTLE_SECONDS)
    return ready


def column(nodes: list[Node]) -> dict[str, str]:
    *others, last = nodes
    time.sleep(SETTLE_SECONDS)
    idle = measure(others, lambda: time.sleep(IDLE_SECONDS))
    connections = connection_ends()
    ready: list[float] = []
    restarted = measure(others, lambda: ready.append(restart(last))).beyond(idle)
    with contextlib.closing(Session(RawSocket(last.address('raw-unix')))) as session:
        routes = measure(others, lambda: add_routes(session)).beyond(idle)
    return {
        'nodes': str(len(nodes)),
        'connections per node': f'{connections / len(nodes):.0f}',
        'idle traffic per node, kB/s': f'{idle.traffic / idle.seconds / len(nodes) / 1e3:.1f}',
        'idle CPU per node, ms/s': f'{idle.cpu / idle.seconds / len(others) * 1e3:.1f}',
        f'one of {ROUTES_PER_SECOND} new routes per second: traffic per node, bytes': f'{routes.traffic / ROUTES / len(others):.0f}',
        'restart of one node: total traffic, MB': f'{restarted.traffic / 1e6:.2f}',
        'restart of one node: CPU of the other nodes, s': f'{restarted.cpu:.1f}',
        'restart of one node: seconds until it is ready': f'{ready[0]:.1f}',
    }


def enter_namespace() -> None:
    if IN_NAMESPACE not in os.environ:
        os.environ[IN_NAMESPACE] = '1'
        as_root = [] if os.getuid() == 0 else ['--map-root-user']
        os.execvp('unshare', ['unshare', '--net', *as_root, 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', sys.executable, *sys.argv])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('nodes', nargs='*', type=int, default=[10, 40])
    sizes = sorted(parser.parse_args().nodes)
    if sizes[0] < 2:
        parser.error('a cluster needs at least 2 nodes')
    enter_namespace()
    columns = []
    with LocalCluster(DEADLINE_SECONDS) as cluster:
        for size in sizes:
            cluster.grow_to(size)
            columns.append(column(cluster.nodes))
            print(columns[-1], file=sys.stderr)
    print_table(columns)


if __name__ == '__main__':
    main()
