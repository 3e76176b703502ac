"""Measures a node's CPU time per event without a contract check, and with one.

    dev/run validation [EVENTS]

One publisher sends EVENTS (100,000) JSON orders to one subscriber in each case. After a warm-up, the cases take turns for five rounds. It prints the
medians, without the time of the JIT compiler, and their ratios to a realm that validates nothing.
"""

import json
import signal
import statistics
import sys
from typing import Any

from harness.cpu import JAVA_OPTION, seconds_without_compiler
from harness.node import Node
from harness.wire import EVENT, PUBLISH, RawSocket, Session

ROUNDS = 5
WARM_UP = 2
BURST = 500
ITEM = {'type': 'object', 'properties': {'sku': {'type': 'string'}, 'quantity': {'type': 'integer', 'minimum': 1}}, 'required': ['sku', 'quantity']}
ORDER = {'type': 'object', 'properties': {'id': {'type': 'string'}, 'state': {'enum': ['open', 'paid']}, 'items': {'type': 'array', 'items': ITEM}},
         'required': ['id', 'state', 'items']}
CONTRACT = {'name': 'shop', 'topics': {'shop.orders.{customer}': {'payload': ORDER}}}
VALUE = {'id': 'o-1042', 'state': 'paid', 'items': [{'sku': f'green-tea-100g-{n}', 'quantity': n} for n in range(1, 6)]}  # About 256 bytes
CASES = {
    'realm without validation': ('plain', 'shop.orders.ada'),
    'unchecked topic in a realm with validation': ('checked', 'shop.others.ada'),
    'checked topic': ('checked', 'shop.orders.ada'),
}


def join(node: Node, realm: str) -> Any:
    return Session(RawSocket(node.address('raw-tcp')), realm)


def microseconds(node: Node, realm: str, topic: str, events: int) -> float:
    with join(node, realm) as publisher, join(node, realm) as subscriber:
        subscriber.subscribe(topic)
        connection = publisher.connection
        before = seconds_without_compiler(node.pid)
        for _ in range(events // BURST):
            connection.write(b''.join(connection.encode([PUBLISH, publisher.next(), {}, topic, [VALUE]]) for _ in range(BURST)))
            assert all(subscriber.receive()[0] == EVENT for _ in range(BURST))
        return (seconds_without_compiler(node.pid) - before) / (events // BURST * BURST) * 1e6


def main(events: int) -> None:
    node = Node(realms=json.dumps([{'uri': realm, 'security_enabled': False} for realm in ('plain', 'checked')]))
    node.java_options += f' {JAVA_OPTION}'
    with node:
        file = node.directory / 'shop.json'
        file.write_text(json.dumps(CONTRACT), encoding='utf-8')
        node.administer('contract', 'load', 'checked', file)
        node.administer('validation', 'set', 'checked', 'enforce')
        rounds = []
        for _ in range(WARM_UP + ROUNDS):
            rounds.append([microseconds(node, realm, topic, events) for realm, topic in CASES.values()])
            print(*(f'{cost:.2f} µs' for cost in rounds[-1]), sep=', ', file=sys.stderr)
    medians = [statistics.median(costs) for costs in zip(*rounds[WARM_UP:], strict=True)]
    for case, cost in zip(CASES, medians, strict=True):
        print(f'{case}: {cost:.2f} µs, {cost / medians[0]:.2f} times as much')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(int(sys.argv[1]) if sys.argv[1:] else 100_000)
