"""Measures the CPU time of reading 100 rare events from a history by a wildcard, compared with JetStream.

Starling answers one call of starling.topic.history. JetStream creates a consumer with the same filter, and delivers the matches. The servers take
turns. The figures are medians of five rounds after a warm-up, without the time of the JIT compiler.
"""

import argparse
import json
import statistics
from collections.abc import Callable
from typing import Any

import durable_nats
from durable import DEVICES, cluster, join, publish
from durable_load import PAYLOAD_BYTES, pump
from harness.cpu import seconds_without_compiler
from harness.wire import RESULT

MATCHES = 100
ROUNDS = 5
WARM_UP = 2
IN_FLIGHT = 1_000


def read_page(session: Any) -> None:
    page = session.expect(RESULT, session.call('starling.topic.history', [f'{DEVICES}.alarm'], {'match': 'wildcard', 'last': MATCHES}))[3][0]
    assert len(page['events']) == MATCHES and not page['has_older']


def read_stream(connection: Any) -> None:
    config = {'filter_subject': f'{DEVICES}*.alarm', 'deliver_subject': 'matches', 'ack_policy': 'none', 'mem_storage': True, 'name': 'page'}
    connection.sendall(durable_nats.request('$JS.API.CONSUMER.CREATE.ORDERS', json.dumps({'stream_name': 'ORDERS', 'config': config})))
    durable_nats.expect(connection, {b'$JS.ACK.': MATCHES, b'consumer_create_response': 1})
    connection.sendall(durable_nats.request('$JS.API.CONSUMER.DELETE.ORDERS.page', ''))
    durable_nats.expect(connection, {b'consumer_delete_response': 1})


def milliseconds(pid: int, read: Callable[[], None], reads: int) -> float:
    before = seconds_without_compiler(pid)
    for _ in range(reads):
        read()
    return (seconds_without_compiler(pid) - before) / reads * 1e3


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('events', type=int, nargs='?', default=400_000, help=f'size of the history, a multiple of {MATCHES}')
    parser.add_argument('reads', type=int, nargs='?', default=50, help='number of reads in a round')
    options = parser.parse_args()
    topics = [f'{DEVICES}{number % 1_000}.{"temperature" if number else "alarm"}' for number in range(options.events // MATCHES)]
    frames = [durable_nats.request(topic, 'x' * PAYLOAD_BYTES) for topic in topics]
    with cluster(1) as (host,), durable_nats.servers(1, {}) as (port, (nats,)):
        publish(host, topics, events=options.events, in_flight=IN_FLIGHT)
        durable_nats.create_stream(port, 1, f'{DEVICES}>')
        with join(host) as session, durable_nats.connect(port, durable_nats.STARTUP_SECONDS) as connection:
            pump(connection, lambda number: frames[number % len(frames)], durable_nats.replies(connection), events=options.events, in_flight=IN_FLIGHT)
            connection.sendall(b'SUB matches 2\r\n')
            rounds = [
                (milliseconds(host.node.pid, lambda: read_page(session), options.reads), milliseconds(nats, lambda: read_stream(connection), options.reads))
                for _ in range(WARM_UP + ROUNDS)][WARM_UP:]
    own, peer = map(statistics.median, zip(*rounds, strict=True))
    print(f'{MATCHES} of {options.events:,} events: {own:.2f} ms against {peer:.2f} ms in JetStream {durable_nats.version()}, {own / peer:.2f} times as much')


if __name__ == '__main__':
    main()
