"""The part of live_state.py that compares snapshots with NATS's key-value watch.

A bucket is a stream that keeps one message per subject, and a watch is an ordered consumer of each subject's last message. Both readers search the
received bytes without decoding them, so that neither server waits for its reader.
"""

import json
import re
import socket
import statistics
from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

import durable_nats
from durable_load import pump
from harness.cpu import seconds_without_compiler
from harness.node import Node
from harness.wire import PUBLISH, SUBSCRIBE, UNSUBSCRIBE, UNSUBSCRIBED, RawSocket, Session

VALUE = 'x' * 64
ALARMS = 20
BURST = 1_000
WARM_UP, ROUNDS = 3, 5
BUCKET = '$KV.ORDERS.'
FLOW_CONTROL = re.compile(rb'(\$JS\.FC\.\S+) 0\r\n')


class Case(NamedTuple):
    match: str
    pattern: str
    subject: str
    values: int
    loads: int
    """The number of snapshots in a round."""


def fill(session: Any, topics: list[str]) -> None:
    for number, topic in enumerate(topics, 1):
        if number % BURST and number < len(topics):
            session.send(PUBLISH, session.next(), {'retain': True}, topic, [VALUE])
        else:
            session.publish(topic, [VALUE], retain=True)


def receive(connection: socket.socket) -> bytes:
    if more := connection.recv(1 << 20):
        return more
    raise ConnectionError('the server has closed the connection')


def watch_node(session: Any, case: Case) -> None:
    session.send(SUBSCRIBE, session.next(), {'match': case.match, 'x_retained_state': True}, case.pattern)
    received = bytearray()
    while not (b'"loaded"' in received[-200:] and received.endswith(b'}]')):
        received += receive(session.connection.socket)
    assert received.count(VALUE.encode()) == case.values
    subscription = json.loads(received[4:received.index(b']', 4) + 1])[2]
    session.send(UNSUBSCRIBE, session.next(), subscription)
    session.expect(UNSUBSCRIBED)


def watch_bucket(connection: socket.socket, case: Case) -> None:
    config = {
        'name': 'watch', 'filter_subject': BUCKET + case.subject, 'deliver_subject': 'values', 'deliver_policy': 'last_per_subject', 'ack_policy': 'none',
        'max_deliver': 1, 'flow_control': True, 'idle_heartbeat': 5 * 10**9, 'mem_storage': True, 'num_replicas': 1}
    connection.sendall(durable_nats.request('$JS.API.CONSUMER.CREATE.ORDERS', json.dumps({'stream_name': 'ORDERS', 'config': config})))
    values, is_created, rest = 0, False, b''
    while values < case.values or not is_created:
        lines, end, rest = (rest + receive(connection)).rpartition(b'\n')
        assert b'"error"' not in lines, lines
        is_created |= b'consumer_create_response' in lines
        values += lines.count(VALUE.encode())
        connection.sendall(b''.join(b'PUB %s 0\r\n\r\n' % subject for subject in FLOW_CONTROL.findall(lines + end)) + b'PONG\r\n' * lines.count(b'PING'))
    assert values == case.values
    connection.sendall(durable_nats.request('$JS.API.CONSUMER.DELETE.ORDERS.watch', ''))
    durable_nats.expect(connection, {b'consumer_delete_response': 1})


def milliseconds(pid: int, watch: Callable[[Case], None], case: Case) -> float:
    before = seconds_without_compiler(pid)
    for _ in range(case.loads):
        watch(case)
    return (seconds_without_compiler(pid) - before) / case.loads * 1e3


def compare(node: Node, realm: str, values: int) -> None:
    few = values // 10
    topics = [f'{"few" if n < few else "many"}.device{n}.{"temperature" if n % (values // ALARMS) else "alarm"}' for n in range(values)]
    cases = [Case('prefix', 'few.', 'few.>', few, 10), Case('prefix', 'many.', 'many.>', values - few, 2), Case('wildcard', '..alarm', '*.*.alarm', ALARMS, 50)]
    with durable_nats.servers(1, {}) as (port, (nats,)), Session(RawSocket(node.address('raw-tcp')), realm) as session:
        fill(session, topics)
        durable_nats.create_stream(port, 1, f'{BUCKET}>', max_msgs_per_subject=1, discard='new', allow_direct=True, allow_rollup_hdrs=True)
        with durable_nats.connect(port, durable_nats.STARTUP_SECONDS) as connection:
            pump(connection, lambda n: durable_nats.request(BUCKET + topics[n - 1], VALUE), durable_nats.replies(connection), events=values, in_flight=BURST)
            connection.sendall(b'SUB values 2\r\n')
            servers = [(node.pid, partial(watch_node, session)), (nats, partial(watch_bucket, connection))]
            for case in cases:
                rounds = [[milliseconds(pid, watch, case) for pid, watch in servers] for _ in range(WARM_UP + ROUNDS)]
                own, peer = map(statistics.median, zip(*rounds[WARM_UP:], strict=True))
                print(f'{case.values:,} of {values:,} values by {case.pattern}: {own:.2f} ms against {peer:.2f} ms in NATS {durable_nats.version()}, '
                      f'{own / peer:.2f} times as much', flush=True)
