"""Measures a node's CPU time per message without a contract check, and with one.

    dev/run validation [EVENTS [CASE...]]

A sender passes JSON orders to one receiver. A round of the first case has EVENTS (100,000) events, and the other cases send as many bytes. A CASE
selects the cases whose names contain it. After a warm-up, checked and unchecked messages take turns for five rounds. It prints the medians, without
the time of the JIT compiler, and their ratios to a realm that validates nothing.
"""

import json
import signal
import statistics
import sys
from collections.abc import Sequence
from typing import Any, NamedTuple

from harness.cpu import JAVA_OPTION, seconds_without_compiler
from harness.node import Node
from harness.wire import CALL, EVENT, INVOCATION, PUBLISH, RESULT, YIELD, RawSocket, Session

ROUNDS = 5
WARM_UP = 2
BURST_BYTES = 128_000
EVENT_BYTES = 256
ITEM = {'type': 'object', 'properties': {'sku': {'type': 'string'}, 'quantity': {'type': 'integer', 'minimum': 1}}, 'required': ['sku', 'quantity']}
ORDER = {'type': 'object', 'properties': {'id': {'type': 'string'}, 'state': {'enum': ['open', 'paid']}, 'items': {'type': 'array', 'items': ITEM}},
         'required': ['id', 'state', 'items']}
CONTRACT = {'name': 'shop', 'topics': {'shop.orders.{customer}': {'payload': ORDER}},
            'procedures': {'shop.place': {'arguments': ORDER, 'positional': ['id', 'state', 'items']}}}


class Case(NamedTuple):
    kind: int
    uri: str
    payload: list[Any]


def order(items: int) -> dict[str, Any]:
    return {'id': 'o-1042', 'state': 'paid', 'items': [{'sku': f'green-tea-100g-{n}', 'quantity': n} for n in range(1, items + 1)]}


CASES = {
    'event of 256 bytes': Case(PUBLISH, 'shop.orders.ada', [[order(5)]]),
    'unchecked event in a realm with validation': Case(PUBLISH, 'shop.others.ada', [[order(5)]]),
    'call of 19 kB': Case(CALL, 'shop.place', [[], order(435)]),
    'call of 19 kB, positional': Case(CALL, 'shop.place', [list(order(435).values())]),
    'call of 488 kB': Case(CALL, 'shop.place', [[], order(10_400)]),
}


def join(node: Node, realm: str) -> Any:
    return Session(RawSocket(node.address('raw-tcp')), realm)


def receive(session: Any, kind: int) -> int:
    """Returns the first number of the next message. It decodes nothing else, to be faster than the router."""
    found, number, _ = session.connection.read_frame()[1][1:64].split(b',', 2)
    assert int(found) == kind, found
    return int(number)


def microseconds(node: Node, realm: str, case: Case, octets: int) -> float:
    """Events go in bursts, and calls one at a time."""
    payload = json.dumps(case.payload, separators=(',', ':')).encode()[1:]
    burst = BURST_BYTES // len(payload) if case.kind == PUBLISH else 1
    bursts = max(1, octets // (burst * len(payload)))
    with join(node, realm) as sender, join(node, realm) as receiver:
        (receiver.subscribe if case.kind == PUBLISH else receiver.register)(case.uri)
        before = seconds_without_compiler(node.pid)
        for _ in range(bursts):
            sender.connection.write(b''.join(RawSocket.frame(f'[{case.kind},{sender.next()},{{}},"{case.uri}",'.encode() + payload) for _ in range(burst)))
            if case.kind == PUBLISH:
                for _ in range(burst):
                    receive(receiver, EVENT)
            else:
                receiver.send(YIELD, receive(receiver, INVOCATION), {})
                receive(sender, RESULT)
        return (seconds_without_compiler(node.pid) - before) / (bursts * burst) * 1e6


def main(events: int, wanted: Sequence[str]) -> None:
    realms = ('plain', 'checked')
    cases = {name: case for name, case in CASES.items() if any(part in name for part in wanted)}
    node = Node(realms=json.dumps([{'uri': realm, 'security_enabled': False} for realm in realms]))
    node.java_options += f' {JAVA_OPTION}'
    with node:
        file = node.directory / 'shop.json'
        file.write_text(json.dumps(CONTRACT), encoding='utf-8')
        node.administer('contract', 'load', 'checked', file)
        node.administer('validation', 'set', 'checked', 'enforce')
        rounds = [
            {(name, realm): microseconds(node, realm, case, events * EVENT_BYTES) for name, case in cases.items() for realm in realms}
            for _ in range(WARM_UP + ROUNDS)][WARM_UP:]
    for name in cases:
        plain, checked = (statistics.median(costs[name, realm] for costs in rounds) for realm in realms)
        print(f'{name}: {checked:.2f} µs against {plain:.2f} µs, {checked / plain:.2f} times as much')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(int(sys.argv[1]) if sys.argv[1:] else 100_000, sys.argv[2:] or [''])
