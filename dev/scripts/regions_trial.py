"""Runs a cluster in three zones that are 80 and 150 ms apart in each direction, with up to 20% jitter and 0.5% packet loss.

Each node runs in its own network namespace, which needs root. The nodes are spread over the zones in turn. Once per second, a client of
the first node calls a callee in each zone, and publishes a durable event that is replicated to another zone.

The trial fails if a link ends, if a request fails, or if calls within the first zone take more than twice as long as without the delay.
"""

import argparse
import collections
import concurrent.futures
import contextlib
import json
import signal
import statistics
import sys
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

from e2e.network.hosts import CLUSTER_PORT, REALM, Host, Network, command
from e2e.network.line import Line
from harness.wire import INVOCATION, PUBLISH, PUBLISHED, RESULT, YIELD, RawSocket, Session

ZONES = 'eu', 'us', 'asia'
DELAYS = [[0, 0.08, 0.15], [0.08, 0, 0.15], [0.15, 0.15, 0]]
JITTER, LOSS = 0.2, 0.005
TOPIC = 'orders'
NEAREST = 'nearest'
"""A shared registration with a callee in every zone, which prefers the caller's zone."""

BASELINE_SECONDS = 30
REPORT_SECONDS = 300
ANSWER_SECONDS = 60
SLOWDOWN_MAX = 2


@contextlib.contextmanager
def cluster(size: int) -> Iterator[tuple[Network, list[Host]]]:
    """Starts the nodes, with no delay between them."""
    with contextlib.ExitStack() as stack:
        network = Network('regions')
        stack.callback(network.remove)
        zones = {f'{ZONES[number % len(ZONES)]}{number // len(ZONES) + 1}': ZONES[number % len(ZONES)] for number in range(size)}
        for name in zones:
            network.add(name)
        hosts = [Host(network, name, [f'{network.address(other)}:{CLUSTER_PORT}' for other in zones]) for name in zones]
        realm = {'uri': REALM, 'security_enabled': False, 'event_history': [{'uri': TOPIC, 'durable': True}]}
        for host in hosts:
            stack.callback(host.remove)
            host.settings |= {'cluster.zone': zones[host.name], 'cluster.compression': 'true', 'realms': json.dumps([realm])}
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Host.start, hosts))
        await_condition(lambda: all(metric(host, 'starling_cluster_links') == size - 1 for host in hosts), 'the nodes did not link')
        yield network, hosts


def await_condition(holds: Callable[[], bool], failure: str) -> None:
    deadline = time.monotonic() + ANSWER_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise SystemExit(failure)
        time.sleep(0.5)


def in_zone(hosts: list[Host], zone: str) -> list[Host]:
    return [host for host in hosts if host.settings['cluster.zone'] == zone]


def metric(host: Host, name: str) -> float:
    url = f'http://{host.ready["listeners"]["admin-http"]}/metrics'
    lines = command(*host.network.inside(host.name), 'curl', '--silent', '--fail', '--noproxy', '*', url).stdout.splitlines()
    return next(float(line.split()[-1]) for line in lines if line.replace('{', ' ').split()[0] == name)


def ended_links(hosts: list[Host]) -> int:
    return round(sum(metric(host, 'starling_cluster_links_closed_total') for host in hosts))


def client(host: Host) -> Any:
    return Session(RawSocket(host.address('raw-unix')), REALM)


def serve(host: Host, zone: str) -> None:
    """Answers calls on a thread, until the node stops."""
    callee = client(host)
    callee.register(zone)
    callee.register(NEAREST, invoke='roundrobin', x_prefer='zone')

    def answer() -> None:
        with contextlib.suppress(Exception):
            while (message := callee.receive(ANSWER_SECONDS))[0] == INVOCATION:
                callee.send(YIELD, message[1], {})

    threading.Thread(target=answer, daemon=True).start()


class Requests:
    """Sends rounds of requests, and records their latencies and failures."""

    def __init__(self, session: Any) -> None:
        self._session = session
        self.seconds: dict[str, list[float]] = collections.defaultdict(list)
        self.failures: list[str] = []

    def run(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (began := time.monotonic()) < end:
            for procedure in (NEAREST, *ZONES[1:]):
                self._session.call(procedure)
                self._record(procedure, RESULT)
            self._session.send(PUBLISH, self._session.next(), {'acknowledge': True}, TOPIC, [began])
            self._record(TOPIC, PUBLISHED)
            time.sleep(max(0, began + 1 - time.monotonic()))

    def _record(self, name: str, expected: int) -> None:
        sent = time.monotonic()
        answer = self._session.receive(ANSWER_SECONDS)
        if answer[0] == expected:
            self.seconds[name].append(time.monotonic() - sent)
        else:
            self.failures.append(f'{time.strftime("%H:%M:%S")} {name}: {answer}')

    def median(self, name: str) -> float:
        return statistics.median(self.seconds[name])


def print_latencies(baseline: Requests, distant: Requests) -> None:
    print('| request | count | p50 without delay, ms | p50, ms | p99, ms |\n|---|--:|--:|--:|--:|')
    labels = {NEAREST: 'call within the zone', ZONES[1]: 'call to a zone at 80 ms', ZONES[2]: 'call to a zone at 150 ms', TOPIC: 'durable event'}
    for name, label in labels.items():
        seconds = baseline.median(name), distant.median(name), statistics.quantiles(distant.seconds[name], n=100, method='inclusive')[-1]
        print(f'| {label} | {len(distant.seconds[name]):,} | ' + ' | '.join(f'{value * 1e3:.1f}' for value in seconds) + ' |')


def trial(network: Network, hosts: list[Host], minutes: float) -> bool:
    for zone in ZONES:
        serve(in_zone(hosts, zone)[-1], zone)
    session = client(hosts[0])
    Requests(session).run(BASELINE_SECONDS)  # The routes arrive, and the code is compiled.
    baseline, distant = Requests(session), Requests(session)
    baseline.run(BASELINE_SECONDS)
    ended_before = ended_links(hosts)
    line = Line(network, [[host.name for host in in_zone(hosts, zone)] for zone in ZONES], DELAYS, LOSS, JITTER)
    try:
        began = time.monotonic()
        while (left := began + minutes * 60 - time.monotonic()) > 0:
            distant.run(min(left, REPORT_SECONDS))
            ended = ended_links(hosts) - ended_before
            print(f'after {(time.monotonic() - began) / 60:.0f} min: {ended} link ends, {len(distant.failures)} failed requests', flush=True)
        print('{:,} packets were carried, and {:,} lost'.format(*line.cut()))
    finally:
        line.remove()
    print_latencies(baseline, distant)
    if ended or distant.failures:
        print(*distant.failures, *(f'{host.name}:\n{host.log()}' for host in hosts), sep='\n')
        return False
    return distant.median(NEAREST) <= SLOWDOWN_MAX * baseline.median(NEAREST)


def main() -> None:
    parser = argparse.ArgumentParser(prog='dev/run regions-trial', description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('minutes', nargs='?', type=float, default=60, help='the duration with delay (default: 60)')
    parser.add_argument('--nodes', type=int, default=3, help='from 4 nodes, the calls within the zone cross a link (default: 3)')
    arguments = parser.parse_args()
    if arguments.nodes < len(ZONES) or arguments.minutes < 0.1:
        parser.error(f'the trial needs at least {len(ZONES)} nodes and 0.1 minutes')
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with cluster(arguments.nodes) as (network, hosts):
        sys.exit(0 if trial(network, hosts, arguments.minutes) else 'the trial has failed')


if __name__ == '__main__':
    main()
