"""Measures a live map of 100,000 values, one change to 5,000 watchers, and snapshots against NATS's key-value watch.

    dev/run live-state [WATCHERS] [--only-snapshots]

The node has 256 MiB of heap. The figures are medians of five rounds after a warm-up, without the time of the JIT compiler.

One watcher loads the large map, with JSON over WebSocket. Then each of WATCHERS (5,000) such clients watches a small map, and has an ordinary
subscription too. Changes and ordinary events of 256 bytes take turns.

For the snapshots, a new node and NATS get 50,000 values of 64 bytes. They take turns to send 5,000, 45,000 and 20 of them over raw TCP.

The environment variables VALUES and DELIVERIES (both 100000) set the size of the large map, and the delivered events per round. The
snapshots use half of VALUES.
"""

import argparse
import contextlib
import json
import os
import signal
import statistics
import sys
import time
from collections.abc import Sequence
from typing import Any

import live_snapshots
from harness import cpu
from harness.node import Node
from harness.wire import EVENT, PUBLISH, Session, WebSocket

VALUES = int(os.environ.get('VALUES', 100_000))
BURST = 1_000
WARM_UP, ROUNDS = 2, 5
DELIVERIES_PER_ROUND = int(os.environ.get('DELIVERIES', 100_000))


def join(node: Node, realm: str) -> Any:
    return Session(WebSocket(node.address('http')), realm)


def watch(session: Any, prefix: str) -> int:
    """Loads a snapshot, and returns its number of values."""
    session.subscribe(prefix, match='prefix', x_retained_state=True)
    values = 0
    while True:
        event = session.expect(EVENT)
        if event[3].get('retained'):
            values += 1
        elif event[5]['state'] == 'loaded':
            assert not event[5].get('incomplete'), event
            return values


def load_large_map(node: Node) -> None:
    with join(node, 'large') as writer, join(node, 'large') as watcher:
        for key in range(1, VALUES + 1):
            topic, arguments = f'board.cards.{key}', ['x' * 64]
            if key % BURST and key < VALUES:
                writer.send(PUBLISH, writer.next(), {'retain': True}, topic, arguments)
            else:
                writer.publish(topic, arguments, retain=True)
        started, before = time.monotonic(), cpu.seconds_without_compiler(node.pid)
        values = watch(watcher, 'board.cards.')
        spent = cpu.seconds_without_compiler(node.pid) - before
    assert values == VALUES, f'the snapshot has only {values} values'
    print(f"{values:,} values load in {time.monotonic() - started:.1f} s, with {spent:.2f} s of the node's CPU time")


def microseconds(node: Node, writer: Any, readers: Sequence[Any], topic: str, retain: bool) -> float:
    """Returns the CPU time per delivered event. Only one is in flight, so that no watcher can skip a value."""
    events = max(1, DELIVERIES_PER_ROUND // len(readers))
    before = cpu.seconds_without_compiler(node.pid)
    for number in range(events):
        value = f'{number:0256}'
        writer.publish(topic, [value], retain=retain)
        assert all(reader.expect(EVENT)[4] == [value] for reader in readers)
    return (cpu.seconds_without_compiler(node.pid) - before) / events / len(readers) * 1e6


def compare_fan_out(node: Node, watchers: int) -> None:
    with contextlib.ExitStack() as sessions:
        writer, *readers = (sessions.enter_context(join(node, 'small')) for _ in range(watchers + 1))
        for reader in readers:
            reader.subscribe('chats.', match='prefix')
            watch(reader, 'board.')
        rounds = []
        for _ in range(WARM_UP + ROUNDS):
            rounds.append([microseconds(node, writer, readers, topic, topic == 'board.a') for topic in ('chats.a', 'board.a')])
            print(*(f'{cost:.2f} µs' for cost in rounds[-1]), sep=', ', file=sys.stderr)
    ordinary, change = (statistics.median(costs) for costs in zip(*rounds[WARM_UP:], strict=True))
    print(f'an ordinary event: {ordinary:.1f} µs per subscriber')
    print(f'a change: {change:.1f} µs per watcher, {change / ordinary:.2f} times as much')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('watchers', type=int, nargs='?', default=5_000)
    parser.add_argument('--only-snapshots', action='store_true')
    options = parser.parse_args()
    os.environ['STARLING_JAVA_OPTS'] = f'-Xmx256m {cpu.JAVA_OPTION}'
    realms = json.dumps([{'uri': realm, 'security_enabled': False} for realm in ('large', 'small')])
    if not options.only_snapshots:
        with Node(realms=realms, limits__ping_interval='off') as node:
            load_large_map(node)
            compare_fan_out(node, options.watchers)
    with Node(realms=realms, limits__ping_interval='off') as node:
        live_snapshots.compare(node, 'large', VALUES // 2)


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main()
