"""Measures the CPU time of chat rooms on an ordinary topic, on a durable one, and when their members follow it with x_after.

    dev/run durable-rooms [--rounds 1] [--seconds 12] [--warm-up 30] [--subscribers 5000] [--only small|large|jetstream]

Three nodes form a cluster. The subscribers use JSON over WebSocket on one node, and the publisher asks for acknowledgements on another.
The third node has the replica. The table shows the median microseconds of all nodes per delivered event of 256 bytes, without the JIT
compiler's threads. A round takes about five minutes on an idle machine. Use several rounds to see how much the figures vary.

JetStream gets the small rooms, with the same roles for three servers, and a stream with two replicas. A follower is a consumer of its room.
By default, JetStream acknowledges without a sync. With sync_interval: always, it waits for the syncs, as Starling does.
"""

import argparse
import os
import pathlib
import statistics
import subprocess
import sys
from collections.abc import Sequence
from typing import NamedTuple

import durable_nats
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


class Layout(NamedTuple):
    publisher_url: str
    subscriber_url: str
    pids: list[int]


def layout_of(hosts: list[Host]) -> Layout:
    return Layout(hosts[0].node.url, hosts[1].node.url, pids(hosts))


def cost(layout: Layout, case: Case, kind: str, seconds: float) -> float:
    options = {
        'label': f'{case.rooms} rooms of {case.members}, {kind}',
        'url': layout.publisher_url, 'url2': layout.subscriber_url, 'pid': ','.join(map(str, layout.pids)), 'duration': seconds,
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
    cost(layout_of(hosts), Case(1, 1, 1, 0), 'durable', 0)
    hosts.sort(key=lambda host: any(host.node.data.glob(f'events/{REALM}/*/copy-*')))


def table_row(title: str, layout: Layout, case: Case, kinds: Sequence[str], options: argparse.Namespace) -> str:
    rounds = []
    for _ in range(options.rounds):
        rounds.append({kind: cost(layout, case, kind, options.seconds) for kind in kinds})
        print(f'{title}, {case.rooms} x {case.members} subscribers: {rounds[-1]}', file=sys.stderr)
    medians = {kind: f'{statistics.median(costs[kind] for costs in rounds):.1f}' for kind in kinds}
    return f'| {title} | {case.rooms} | {case.in_flight} | ' + ' | '.join(medians.get(kind, '') for kind in KINDS) + ' |'


def starling_rows(cases: Sequence[Case], options: argparse.Namespace) -> list[str]:
    with cluster(3) as hosts:
        prepare(hosts)
        # Single events reach the compiler's thresholds for the code that runs once per batch.
        cost(layout_of(hosts), Case(ROOM_SIZE, 2, 2, options.warm_up), 'followed', 0)
        return [table_row('Starling', layout_of(hosts), case, list(KINDS), options) for case in cases]


def jetstream_row(settings: dict[str, str], case: Case, options: argparse.Namespace) -> str:
    """NATS acknowledges only what it stores, so it has no figure for an ordinary topic."""
    with durable_nats.cluster(3, settings) as servers:
        durable_nats.create_stream(servers[0].port, 2, f'{STORED}>', max_consumers=options.rounds * options.subscribers)
        holders = durable_nats.stream_holders(servers[0].port)
        leader = next(server for server in servers if server.name == holders[0])
        other = next(server for server in servers if server.name not in holders)
        layout = Layout(leader.websocket_url, other.websocket_url, [server.pid for server in servers])
        title = f'JetStream {durable_nats.version()}' + (', `sync_interval: always`' if settings else ', without syncs')
        return table_row(title, layout, case, ['durable', 'followed'], options)


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument('--rounds', type=int, default=1)
    parser.add_argument('--seconds', type=float, default=12)
    parser.add_argument('--warm-up', type=float, default=30)
    parser.add_argument('--subscribers', type=int, default=5_000)
    parser.add_argument('--only', choices=['small', 'large', 'jetstream'])
    options = parser.parse_args()
    os.environ['STARLING_JAVA_OPTS'] = f'{cpu.JAVA_OPTION} {os.environ.get("STARLING_JAVA_OPTS", "")}'
    cases = {
        'small': Case(options.subscribers // ROOM_SIZE, ROOM_SIZE, 20, options.warm_up * 2 / 3),
        'large': Case(1, options.subscribers, 1, options.warm_up / 5)}
    rows = []
    if options.only != 'jetstream':
        rows += starling_rows([case for name, case in cases.items() if options.only in (None, name)], options)
    if options.only in (None, 'jetstream'):
        without_jit = cases['small']._replace(warm_up_seconds=options.warm_up / 10)
        rows.append(jetstream_row({}, without_jit, options))
        if syncs := durable_nats.sync_settings():
            rows.append(jetstream_row(syncs, without_jit, options))

    print('| server | rooms | events in flight | ordinary topic | durable topic | followed |')
    print('|---|--:|--:|--:|--:|--:|')
    print(*rows, sep='\n')


if __name__ == '__main__':
    main()
