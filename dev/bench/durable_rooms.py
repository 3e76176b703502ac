"""Measures the CPU time of chat rooms on an ordinary topic, on a durable one, and when their members follow it with x_after.

    dev/run durable-rooms [--rounds 1] [--seconds 12] [--warm-up 30] [--subscribers 5000]

Three nodes form a cluster. The subscribers use JSON over WebSocket on one node, and the publisher asks for acknowledgements on another.
The third node has the replica. The table shows the median microseconds of all nodes per delivered event of 256 bytes, without the JIT
compiler's threads. A round takes under four minutes on an idle machine. Use several rounds to see how much the figures vary.
"""

import argparse
import os
import pathlib
import statistics
import subprocess
import sys
from typing import NamedTuple

from durable import cluster, pids
from e2e.cluster.load.cluster import Host
from harness import cpu
from harness.node import await_converged
from load_result import read_run

REALM, STORED = 'realm1', 'bench.stored.'
KINDS = {
    'ordinary': ['--topic-prefix=bench.simple.t'],
    'durable': [f'--topic-prefix={STORED}t'],
    'followed': [f'--topic-prefix={STORED}t', '--positions'],
}
ROOM_SIZE = 10


class Case(NamedTuple):
    rooms: int
    members: int
    in_flight: int
    warm_up_seconds: float
    """Precedes each measurement, on the same connections. The JVM compiles code again when thousands of followers have joined."""


def cost(hosts: list[Host], case: Case, kind: str, seconds: float) -> float:
    """Publishes on the first host to subscribers on the second."""
    options = {
        'label': f'{case.rooms} rooms of {case.members}, {kind}',
        'url': hosts[0].node.url, 'url2': hosts[1].node.url, 'pid': ','.join(map(str, pids(hosts))), 'duration': seconds,
        'topics': case.rooms, 'subscribers': case.members, 'window': case.in_flight, 'payload': 256, 'warmup': case.warm_up_seconds}
    command = [str(pathlib.Path(__file__).with_name('load.sh')), 'pubsub', '--acknowledge', '--without-jit', *KINDS[kind]]
    run = read_run(subprocess.check_output(command + [f'--{name}={value}' for name, value in options.items()]))
    return float(run['cpu_us_per_msg'])


def administer(hosts: list[Host], procedure: str, *arguments: object) -> None:
    hosts[0].call(procedure, *arguments)
    await_converged(lambda: hosts[0].call('cluster.status'), [host.name for host in hosts])


def prepare(hosts: list[Host]) -> None:
    """Creates the history, and moves the host with its replica to the end. The publisher's node chooses that host at random."""
    administer(hosts, 'realm.create', {'uri': REALM, 'security_enabled': False})
    administer(hosts, 'history.set', REALM, {'uri': STORED, 'match': 'prefix', 'durable': True, 'size': '64GiB'})
    cost(hosts, Case(1, 1, 1, 0), 'durable', 0)
    hosts.sort(key=lambda host: any(host.node.data.glob(f'events/{REALM}/*/copy-*')))


def table_row(hosts: list[Host], case: Case, options: argparse.Namespace) -> str:
    rounds = []
    for _ in range(options.rounds):
        rounds.append({kind: cost(hosts, case, kind, options.seconds) for kind in KINDS})
        print(f'{case.rooms} x {case.members} subscribers: {rounds[-1]}', file=sys.stderr)
    ordinary, durable, followed = (statistics.median(costs[kind] for costs in rounds) for kind in KINDS)
    return f'| {case.rooms} | {case.in_flight} | {ordinary:.1f} | {durable:.1f} | {followed:.1f} | {followed / ordinary:.2f} |'


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument('--rounds', type=int, default=1)
    parser.add_argument('--seconds', type=float, default=12)
    parser.add_argument('--warm-up', type=float, default=30)
    parser.add_argument('--subscribers', type=int, default=5_000)
    options = parser.parse_args()
    os.environ['STARLING_JAVA_OPTS'] = f'{cpu.JAVA_OPTION} {os.environ.get("STARLING_JAVA_OPTS", "")}'
    with cluster(3) as hosts:
        prepare(hosts)
        # Single events reach the compiler's thresholds for the code that runs once per batch.
        cost(hosts, Case(ROOM_SIZE, 2, 2, options.warm_up), 'followed', 0)
        small_rooms = table_row(hosts, Case(options.subscribers // ROOM_SIZE, ROOM_SIZE, 20, options.warm_up * 2 / 3), options)
        one_room = table_row(hosts, Case(1, options.subscribers, 1, options.warm_up / 5), options)

    print('| rooms | events in flight | ordinary topic | durable topic | followed with `x_after` | followed / ordinary |')
    print('|--:|--:|--:|--:|--:|--:|')
    print(one_room)
    print(small_rooms)


if __name__ == '__main__':
    main()
