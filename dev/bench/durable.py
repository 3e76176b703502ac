"""Measures durable events on packaged nodes, compared with NATS JetStream, and prints the ratios of one run.

One publisher keeps 64 publications of 256 bytes in flight. All figures are medians of the rounds after a warm-up, and CPU time is the
sum for all servers. The data is in TMPDIR. The nodes come from STARLING_HOME or ./mvnw package, and nats-server from NATS_SERVER or the PATH.
The parts `retained` and `baseline` run only with --only. The second compares with another build, and starts a Kafka broker.
"""

import argparse
import contextlib
import json
import math
import os
import pathlib
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import durable_nats
from durable_load import IN_FLIGHT, PAYLOAD_BYTES, Cost, measure, pump
from e2e.cluster.load.cluster import Host
from harness import kafka_broker
from harness.admin import MASTER_REALM
from harness.cluster import Cluster
from harness.cpu import JAVA_OPTION, seconds_without_compiler
from harness.polling import until
from harness.wire import EVENT, MSGPACK, PUBLISH, PUBLISHED, SUBSCRIBE, SUBSCRIBED, RawSocket, Session

REALM, ORDERS, DEVICES = 'shop', 'com.example.orders', 'com.example.device.'
HISTORIES = [{'uri': ORDERS, 'durable': True, 'size': '64GiB'}, {'uri': DEVICES, 'match': 'prefix', 'durable': True, 'size': '64GiB'}]
REALMS = json.dumps([MASTER_REALM, {'uri': REALM, 'security_enabled': False, 'event_history': HISTORIES}])
KAFKA = 'com.example.kafka'
READ_BACK_MAX = 500_000
DEADLINE = 120


@contextlib.contextmanager
def cluster(size: int) -> Iterator[list[Host]]:
    with Cluster('bench') as members:
        hosts = [Host(f'node-{number}') for number in range(size)]
        for host in hosts:
            host.node.settings['realms'] = REALMS
            host.node.java_options += f' {JAVA_OPTION}'
            if size > 1:
                members.add(host.name, host.node).start()
            else:
                members.enter_context(host.node)
        yield hosts


def pids(hosts: Sequence[Host]) -> list[int]:
    return [host.node.pid for host in hosts]


def join(host: Host, realm: str = REALM) -> Any:
    session = Session(RawSocket(host.node.address('raw-tcp'), MSGPACK), realm)
    session.connection.socket.settimeout(DEADLINE)
    return session


def arrivals(session: Any, *kinds: int) -> Iterator[int]:
    """Yields how many messages each read completes. It decodes only their types, to be faster than the router."""
    octets = b''
    while more := session.connection.socket.recv(1 << 20):
        octets += more
        at = count = 0
        while (end := at + 4 + int.from_bytes(octets[at + 1:at + 4], 'big')) <= len(octets):
            if octets[at + 5] not in kinds:
                raise AssertionError(octets[at + 4:end])
            at, count = end, count + 1
        octets = octets[at:]
        yield count
    raise ConnectionError('the node has closed the connection')


def publish(
        host: Host, topics: Sequence[str], *, events: int = sys.maxsize, seconds: float = math.inf, in_flight: int = IN_FLIGHT,
        payload_bytes: int = PAYLOAD_BYTES, retain: bool = False) -> int:
    """Publishes to the topics in turn, and returns the number of events."""
    with join(host) as session:
        options = {'acknowledge': True} | ({'retain': True} if retain else {})
        frames = [session.connection.encode([PUBLISH, 0xFFFF_FFFF, options, topic, ['x' * payload_bytes]]) for topic in topics]
        halves = [frame.split(b'\xff' * 4) for frame in frames]
        return pump(
            session.connection.socket, lambda number: number.to_bytes(4, 'big').join(halves[number % len(halves)]),
            arrivals(session, PUBLISHED), events=events, seconds=seconds, in_flight=in_flight)


def receive(session: Any, events: int) -> int:
    messages, left = arrivals(session, SUBSCRIBED, EVENT), events
    while left > 0:
        left -= next(messages)
    return events


def read_back(host: Host, topic: str, events: int) -> int:
    with join(host) as session:
        session.send(SUBSCRIBE, 1, {'x_after': 'earliest'}, topic)
        return receive(session, 1 + events) - 1


def replication(options: argparse.Namespace) -> None:
    def costs(title: str, size: int) -> tuple[Cost, Cost]:
        counts: list[int] = []

        def one_round() -> int:
            counts.append(publish(hosts[0], [ORDERS], seconds=options.seconds))
            return counts[-1]

        with cluster(size) as hosts:
            writing = measure(f'publish, {title}', pids(hosts), one_round, options.rounds, options.warm_up)
            events = min(sum(counts), READ_BACK_MAX)
            return writing, measure(f'read back, {title}', pids(hosts), lambda: read_back(hosts[-1], ORDERS, events), options.rounds, 2)

    (one, read_one), (two, read_two) = costs('one node', 1), costs('two replicas', 2)
    print(f'=> two replicas against one: {two.cpu / one.cpu:.2f} times the CPU, {two.rate / one.rate:.2f} times the rate')
    print(f'=> reading back in a cluster against one node: {read_two.cpu / read_one.cpu:.2f} times the CPU, {read_two.rate / read_one.rate:.2f} times the rate')


def publish_unacknowledged(host: Host, topic: str, seconds: float, *, retain: bool = False) -> int:
    """Only each thousandth event asks for an acknowledgement, on another topic, to pace the others."""
    with join(host) as session:
        frame = session.connection.encode([PUBLISH, 0xFFFF_FFFF, {'retain': retain}, topic, ['x' * PAYLOAD_BYTES]]).split(b'\xff' * 4)
        end, events = time.monotonic() + seconds, 0
        while time.monotonic() < end:
            session.connection.socket.sendall(b''.join(session.next().to_bytes(4, 'big').join(frame) for _ in range(1_000)))
            session.publish('com.example.pace', [])
            events += 1_000
        return events


def compare(title: str, options: argparse.Namespace, *loads: tuple[Host, Callable[[], int]]) -> None:
    """Lets two loads take turns, and prints the first one's median ratios to the second."""
    def play(host: Host, load: Callable[[], int]) -> tuple[float, float]:
        begin, used = time.monotonic(), seconds_without_compiler(host.node.pid)
        events = load()
        return events / (time.monotonic() - begin), (seconds_without_compiler(host.node.pid) - used) / events

    rounds = [[play(*load) for load in loads] for _ in range(options.warm_up + options.rounds)][-options.rounds:]
    rate, cpu = (statistics.median(first[figure] / second[figure] for first, second in rounds) for figure in (0, 1))
    print(f'=> {title}: {rate:.2f} times the rate ({statistics.median(first[0] for first, _ in rounds):,.0f}/s), {cpu:.2f} times the CPU', flush=True)


def retained(options: argparse.Namespace) -> None:
    topics = [f'com.example.state.{number}' for number in range(1_000)]
    with cluster(1) as (host,):
        compare(
            'acknowledged retained events against durable events', options,
            (host, lambda: publish(host, topics, seconds=options.seconds, retain=True)),
            (host, lambda: publish(host, [ORDERS], seconds=options.seconds)))


def baseline(options: argparse.Namespace) -> None:
    def start(name: str, rule_options: Mapping[str, bool], home: pathlib.Path | None = None) -> Host:
        host = Host(name, kafka__clients__default__brokers=address)
        host.node.command = home / 'bin/starling' if home else host.node.command
        host.node.settings['realms'] = REALMS
        host.node.java_options += f' {JAVA_OPTION}'
        running.enter_context(host.node)
        host.node.call('kafka.load', {'id': 'bench', 'subscriptions': [
            {'match': {'realm': REALM, 'topic': KAFKA}, 'action': {'topic': 'bench', 'options': rule_options}}]})
        return host

    def is_confirmed() -> bool:
        with contextlib.suppress(AssertionError):
            return publish(other, [KAFKA], events=1) == 1
        return False

    def both(title: str, load: Callable[[Host], int]) -> None:
        compare(f'{title}, against the baseline', options, (own, lambda: load(own)), (other, lambda: load(other)))

    with kafka_broker.running() as address, contextlib.ExitStack() as running:
        own, other = start('own', {}), start('other', {'acknowledge': True}, options.baseline)
        until(is_confirmed, 'Kafka confirms a record', pause=1)
        both('acknowledged events for Kafka, where the baseline has acknowledge: true', lambda host: publish(host, [KAFKA], seconds=options.seconds))
        both('unacknowledged events', lambda host: publish_unacknowledged(host, 'com.example.plain', options.seconds))
        both('unacknowledged retained events', lambda host: publish_unacknowledged(host, 'com.example.state', options.seconds, retain=True))
        both('unacknowledged events for Kafka', lambda host: publish_unacknowledged(host, KAFKA, options.seconds))


def jetstream(options: argparse.Namespace) -> None:
    durable_nats.compare(options.seconds, options.rounds)


def sync_seconds() -> float:
    with tempfile.TemporaryFile(buffering=0) as file:
        def once() -> float:
            begin = time.monotonic()
            file.write(bytes(IN_FLIGHT * 350))
            os.fdatasync(file.fileno())
            return time.monotonic() - begin
        return statistics.median(once() for _ in range(200))


def main() -> None:
    parts = {part.__name__: part for part in (replication, jetstream, retained, baseline)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('seconds', type=float, nargs='?', default=3, help='length of a round')
    parser.add_argument('rounds', type=int, nargs='?', default=3, help='number of measured rounds')
    parser.add_argument('--warm-up', type=int, default=30, help='maximum number of rounds before them, until the JIT compiler is quiet')
    parser.add_argument('--only', choices=parts, action='append', help='run only this part')
    parser.add_argument('--baseline', type=pathlib.Path, help='the unpacked build for the part baseline; by default this one')
    options = parser.parse_args()
    print(f'the disk writes and syncs {IN_FLIGHT} events in {sync_seconds() * 1e3:.2f} ms', flush=True)
    for name in options.only or ('replication', 'jetstream'):
        parts[name](options)
        sys.stdout.flush()


if __name__ == '__main__':
    main()
