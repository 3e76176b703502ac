"""Holds many logged-in WebSockets on a cluster, and measures memory, idling, a broadcast, and the loss of a node.

Each user has a token, a resumable session, a topic of their own, and a presence room of ten, whose members are on different nodes. Every
step ends only when all clients have the right events and member lists. The run has a network namespace of its own, and needs
python3-cryptography. 250,000 connections need 14 GB of memory. The run stops if less than 2 GB are available.

STARLING_HOME selects the packaged node to measure. To compare only the recovery of two versions, run each with `25000 --idle 1`.
"""

import argparse
import collections
import itertools
import json
import os
import pathlib
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from typing import NoReturn

import logins
from harness.memory import live_heap
from harness.node import Node
from harness.polling import until
from local_cluster import LocalCluster, cpu_seconds, enter_namespace, print_table

ROOM_SIZE = 10
CONNECTIONS_PER_PROCESS = 19_500
CONCURRENT_LOGINS = 1_000
AVAILABLE_BYTES_MIN = 2e9
DEADLINE_SECONDS = 5_400
STEP_DEADLINE_SECONDS = 3_600
POLLS_PER_REPORT = 40
PING_SECONDS = 30
ROUTE_EXCHANGE_SECONDS = 3
# With the optimizing compiler, small runs would mostly measure compilation.
NODE_OPTIONS = '-Xmx520m -Xmn48m -XX:+UseSerialGC -XX:TieredStopAtLevel=1'
GENERATOR_OPTIONS = '-Xms32m -Xmx128m -Xmn16m -XX:+UseCompactObjectHeaders -XX:TieredStopAtLevel=1 -Dio.netty.machineId=02:00:00:00:00:01'
SETTINGS = {
    'limits.memory-budget': '768MiB',  # The default of a node with 2 GiB of heap. Presence can use a quarter of it.
    'limits.connections-per-address': 0,
    # All nodes share a few cores.
    'limits.hello-timeout': '2m',
    'cluster.link.silence': '30s',
}


def proc_bytes(file: str, field: str) -> int:
    lines = pathlib.Path('/proc', file).read_text(encoding='utf-8').splitlines()
    return next(int(line.split()[1]) * 1024 for line in lines if line.startswith(f'{field}:'))


def stop_before_memory_runs_out() -> None:
    while proc_bytes('meminfo', 'MemAvailable') >= AVAILABLE_BYTES_MIN:
        time.sleep(0.2)
    print('the machine is short of memory', file=sys.stderr)
    os.kill(os.getpid(), signal.SIGTERM)


class Crowd:
    """The generator processes. Each holds whole rooms, so that it knows their true members."""

    def __init__(self, cluster: LocalCluster, size: int, heartbeat: float) -> None:
        self._generators = []
        self._nodes = cluster.nodes
        for first in range(0, size, CONNECTIONS_PER_PROCESS):
            users = range(first, min(size, first + CONNECTIONS_PER_PROCESS))
            file = logins.write(self._nodes[0].directory / f'logins{first}', users)
            load = (f'crowd --url {self._nodes[0].url} --more-urls {",".join(node.url for node in self._nodes[1:])} --sources 16 --resumable '
                    f'--positions --heartbeat {heartbeat} --pending {1 + CONCURRENT_LOGINS * len(users) // size}')
            generator = cluster.enter_context(subprocess.Popen(
                [pathlib.Path(__file__).with_name('load.sh'), *load.split(), '--logins', file],
                env={**os.environ, 'LOAD_JAVA_OPTS': GENERATOR_OPTIONS}, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
            cluster.callback(generator.kill)
            self._generators.append(generator)

    def ask(self, command: str, generators: int | None = None) -> collections.Counter[str]:
        """Sends a command to all generators or to the first ones, and returns the sums of their counts."""
        counts: collections.Counter[str] = collections.Counter()
        for generator in self._generators[:generators]:
            print(command, file=generator.stdin, flush=True)
        for generator in self._generators[:generators]:
            assert generator.stdout
            counts.update(json.loads(generator.stdout.readline() or self._fail('a generator has failed')))
        return counts

    def _fail(self, problem: str) -> NoReturn:
        sys.exit('\n'.join([*(node.log() for node in self._nodes), problem]))

    def step(self, title: str, action: Callable[[], object], users: int, **expected: int) -> dict[str, str]:
        """Measures from an action until the counts are as expected. The CPU time is divided by a number of users."""
        def is_done() -> bool:
            if not all(node.is_running() for node in self._nodes):
                self._fail('a node has failed')
            counts = self.ask('status')
            if next(polls) % POLLS_PER_REPORT == 0:
                print(f'{title}: {dict(counts)} after {cpu_seconds(self._nodes) - cpu:.0f} s of CPU time', file=sys.stderr, flush=True)
            if any(counts[name] > count for name, count in expected.items()):
                self._fail(f'{title}: expected {expected}, but counted {counts}')
            return all(counts[name] == count for name, count in expected.items())

        cpu, start, polls = cpu_seconds(self._nodes), time.monotonic(), itertools.count(1)
        action()
        until(is_done, lambda: f'{title}: {self.ask("status")}', STEP_DEADLINE_SECONDS, pause=0.25)
        return progress({
            f'{title}: time, s': f'{time.monotonic() - start:.1f}',
            f'{title}: CPU per user, µs': f'{(cpu_seconds(self._nodes) - cpu) / users * 1e6:,.0f}',
        })


def progress(cells: dict[str, str]) -> dict[str, str]:
    print(cells, file=sys.stderr, flush=True)
    return cells


def memory(nodes: list[Node]) -> dict[str, float]:
    """Returns the bytes of all nodes. They have equal loads, so the heaps of two stand for all."""
    return {
        'live heap': (live_heap(nodes[0].pid) + live_heap(nodes[1].pid)) / 2 * len(nodes),
        'resident memory': sum(proc_bytes(f'{node.pid}/status', 'VmRSS') for node in nodes),
        'kernel memory': proc_bytes('meminfo', 'Slab') / 2,  # The other half belongs to the clients' sockets.
    }


def idle_cores(nodes: list[Node], seconds: float) -> float:
    before = cpu_seconds(nodes)
    time.sleep(seconds)
    return (cpu_seconds(nodes) - before) / seconds


def measure(cluster: LocalCluster, size: int, options: argparse.Namespace) -> dict[str, str]:
    cluster.grow_to(options.nodes)
    nodes = cluster.nodes
    crowd = Crowd(cluster, size, options.heartbeat)
    cells = {f'connections on {len(nodes)} nodes': f'{size:,}'}
    crowd.ask('status')
    empty = memory(nodes)
    cells['CPU without connections, ms per second'] = f'{idle_cores(nodes, options.idle / 3) * 1e3:.0f}'
    cells |= crowd.step('log in, subscribe and join', lambda: crowd.ask('join'), size, in_sync=size, disconnects=0)
    cells |= progress({f'{name} per connection, kB': f'{(used - empty[name]) / size / 1e3:.1f}' for name, used in memory(nodes).items()})
    time.sleep(options.idle)  # A node's first ping follows a whole interval of silence.
    cells |= progress({'CPU with idle connections, ms per second': f'{idle_cores(nodes, options.idle) * 1e3:.0f}'})
    cells |= crowd.step('one broadcast to all', lambda: crowd.ask('broadcast', 1), size, broadcasts=size, disconnects=0)
    victim = nodes.pop()
    moved = crowd.ask('status')['on_last_node']
    cells['users of the killed node'] = f'{moved:,}'
    cells |= crowd.step('their recovery', victim.kill, moved, in_sync=size, aware_of_failure=size, disconnects=moved)
    time.sleep(ROUTE_EXCHANGE_SECONDS)
    cells |= crowd.step("an event to each user's topic", lambda: crowd.ask('greet'), size, greetings=size, broadcasts=size, disconnects=moved)
    return cells | {'repeated logins': f'{crowd.ask("status")["retries"]:,}'}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument('sizes', nargs='*', type=int, default=[25_000, 250_000], help='numbers of connections, each on a new cluster')
    parser.add_argument('--nodes', type=int, default=16, help='size of the cluster')
    parser.add_argument('--idle', type=float, default=PING_SECONDS, help='seconds of idling to measure')
    parser.add_argument('--heartbeat', type=float, default=0, help="seconds between a client's pings; with 0, the nodes ping")
    options = parser.parse_args()
    if any(size % ROOM_SIZE or not options.nodes <= size <= (options.nodes - 1) * CONNECTIONS_PER_PROCESS for size in options.sizes):
        parser.error(f'a size must be a multiple of {ROOM_SIZE}, with 1 to {CONNECTIONS_PER_PROCESS:,} connections for each surviving node')
    enter_namespace()
    threading.Thread(target=stop_before_memory_runs_out, daemon=True).start()
    columns = []
    for size in options.sizes:
        with LocalCluster(DEADLINE_SECONDS, NODE_OPTIONS, {**SETTINGS, 'realms': logins.realms()}) as cluster:
            columns.append(measure(cluster, size, options))
    print_table(columns)


if __name__ == '__main__':
    main()
