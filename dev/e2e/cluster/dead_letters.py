"""Operates a consumer on three nodes, with workers in autobahn-js and Autobahn|Python.

Twenty orders fail and one crashes its worker. They are found, repaired and replayed while the consumer's node is killed.
With --delayed, that many events then wait for a day, through another failover, and the heap is measured.
"""

# The helpers for nodes have no type annotations.
# mypy: allow-untyped-calls

import argparse
import collections
import concurrent.futures
import contextlib
import json
import pathlib
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from e2e.cluster.nodes import Home, HomeNode, cluster_port
from harness.memory import live_heap
from harness.wire import PUBLISH, PUBLISHED, RawSocket, Session, http_get

SUITES = pathlib.Path(__file__).resolve().parents[1]
REALM, ORDERS, FAILED, REMINDERS = 'shop', 'com.shop.orders', 'com.shop.failed', 'com.shop.reminders'
HISTORIES = ', '.join(f'{{uri: {topic}, durable: true, events: 5000000}}' for topic in (ORDERS, FAILED, REMINDERS))
REALMS = f'[{{uri: {REALM}, security_enabled: false, event_history: [{HISTORIES}]}}]'
WORKERS = (['node', '--no-deprecation', SUITES / 'js/consumers/billing.mjs'], [sys.executable, SUITES / 'cluster/billing_worker.py'])
FAULTS = ['reject'] * 10 + ['retry'] * 10 + ['crash']
ALARM = 'consumer_dead_letters'
BATCH = 1000
PATIENCE = 300  # seconds
HEAP_BYTES_PER_EVENT_MAX = 8


def wait_for(what: str, condition: Callable[[], object]) -> None:
    """Polls until the condition holds."""
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, f'timed out waiting for {what}'
        time.sleep(0.3)


class Shop:
    """Three nodes and the command line."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        """Starts the nodes."""
        self.home = Home()
        stack.callback(self.home.remove)
        first = f'localhost:{cluster_port()}'
        self.nodes: dict[str, Any] = {name: HomeNode(self.home, name, None if name == 'a' else first, realms=REALMS) for name in 'abc'}
        for node in self.nodes.values():
            stack.callback(node.__exit__)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(HomeNode.start, self.nodes.values()))
        self.asked = 'a'

    def run(self, *arguments: str) -> Any:
        """Runs a command, and returns its JSON output."""
        done = self.home.run(*arguments, '--node', self.asked, '--json')
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout or 'null')

    def consumer(self, name: str) -> Any:
        """Returns a consumer's status."""
        return self.run('consumer', 'get', REALM, name)

    def avoid_owner_of(self, consumer: str) -> Any:
        """Returns a consumer's node, and sends commands and clients to another one."""
        owner = self.consumer(consumer)['node']
        self.asked = next(name for name in self.nodes if name != owner)
        return self.nodes[owner]

    def await_alarm(self, is_raised: bool) -> None:
        """Waits until the command reports dead letters, or no longer does. Polls the metrics first, which needs far less CPU."""
        def metrics() -> bytes:
            return b''.join(http_get(node.address('admin-http'), '/metrics')[2] for node in self.nodes.values() if node.is_running())

        what = 'the alarm' if is_raised else 'the alarm to clear'
        wait_for(f'{what} in the metrics', lambda: (f'name="{ALARM}"'.encode() in metrics()) == is_raised)
        wait_for(what, lambda: (ALARM in self.home.run('alarm', 'list', '--node', self.asked, '--json').stdout) == is_raised)

    def publish(self, topic: str, events: Iterable[tuple[int, dict[str, object]]]) -> None:
        """Returns when all events are on disk."""
        with RawSocket(self.nodes[self.asked].address('raw-tcp')) as connection:
            session = Session(connection, realm=REALM)
            open_requests = 0
            for number, keywords in events:
                session.send(PUBLISH, session.next(), {'acknowledge': True}, topic, [number], keywords)
                open_requests += 1
                if open_requests > BATCH:
                    session.expect(PUBLISHED)
                    open_requests -= 1
            for _ in range(open_requests):
                session.expect(PUBLISHED)


@contextlib.contextmanager
def workers(url: str, repaired: pathlib.Path) -> Iterator[collections.Counter[tuple[str, int]]]:
    """Runs both workers, restarts them when they crash, and counts what they do with each order."""
    counts: collections.Counter[tuple[str, int]] = collections.Counter()
    lock, running, is_over = threading.Lock(), [], threading.Event()

    def supervise(command: list[object]) -> None:
        while True:
            with lock:
                if is_over.is_set():
                    return
                process = subprocess.Popen([*map(str, command), url, REALM, str(repaired)], stdout=subprocess.PIPE, text=True)
                running.append(process)
            with process:
                for line in process.stdout or ():
                    verb, order = line.split()
                    with lock:
                        counts[verb, int(order)] += 1

    threads = [threading.Thread(target=supervise, args=(command,)) for command in WORKERS]
    for thread in threads:
        thread.start()
    try:
        yield counts
    finally:
        with lock:
            is_over.set()
        for process in running:
            process.kill()
        for thread in threads:
            thread.join()


def repair_failed_orders(shop: Shop, orders: int) -> None:
    """Publishes the orders, and follows the faulty ones from the alarm to their replay."""
    shop.run('consumer', 'create', REALM, 'audit', ORDERS, 'com.audit.on_order', '--window', '50')
    shop.run('consumer', 'create', REALM, 'billing', ORDERS, 'com.billing.on_order', '--key', '{{event.kwargs.customer}}', '--window', '2',
             '--attempts', '3', '--backoff', '100ms,1s', '--dead-letter', FAILED)
    owner = shop.avoid_owner_of('billing')
    faults = {(i + 1) * orders // len(FAULTS) - 1: fault for i, fault in enumerate(FAULTS)}
    repaired = shop.home.path / 'repaired'
    with workers(shop.nodes[shop.asked].url, repaired) as counts:
        shop.publish(ORDERS, ((order, {'customer': order % 100, 'fault': faults.get(order)}) for order in range(orders)))
        wait_for('the orders', lambda: all(counts['billed', order] for order in range(orders) if order not in faults))
        wait_for('the consumers', lambda: all(each['pending'] == 0 and each['in_flight'] == 0 for each in map(shop.consumer, ('billing', 'audit'))))
        shop.await_alarm(is_raised=True)
        letters = shop.run('consumer', 'dead-letters', 'list', REALM, 'billing')
        assert sorted(letter['args'][0] for letter in letters) == sorted(faults), letters
        assert shop.consumer('billing')['dead_letters'] == len(faults)
        assert all(counts['audited', order] for order in range(orders))
        before = counts.copy()

        repaired.touch()
        assert shop.run('consumer', 'dead-letters', 'replay', REALM, 'billing', '--all') == {'replayed': len(faults)}
        wait_for('the replay to start', lambda: counts != before)
        owner.kill()
        replayed_at_kill = (counts - before).total()
        wait_for('the replay', lambda: all(counts['billed', order] for order in faults) and shop.consumer('billing')['pending'] == 0)
        shop.await_alarm(is_raised=False)
        since = counts - before
    assert set(since) == {('billed', order) for order in faults}, since
    assert max(since.values()) <= 2, since
    status = shop.consumer('billing')
    assert (status['dead_letters'], status['missed']) == (0, 0), status
    print(f'{orders} orders, {len(letters)} dead letters. The node was killed after {replayed_at_kill} replays,'
          f' and {since.total() - len(faults)} of them were repeated. No other order or consumer was affected.')


def delay_events(shop: Shop, events: int) -> None:
    """Compares the owner's heap after a tenth of the delayed events and after all, and kills that node."""
    shop.run('consumer', 'create', REALM, 'reminders', REMINDERS, 'com.shop.remind', '--delay', '1d')
    owner = shop.avoid_owner_of('reminders')
    heaps = []
    for first, end in ((0, events // 10), (events // 10, events)):
        shop.publish(REMINDERS, ((number, {}) for number in range(first, end)))
        wait_for('the delayed events', lambda count=end: shop.consumer('reminders')['delayed'] == count)  # type: ignore[misc]
        heaps.append(live_heap(owner.pid))
    print(f'The owner has {heaps[0] / 1e6:.1f} MB of live heap with {events // 10} delayed events, and {heaps[1] / 1e6:.1f} MB with {events}.')
    assert heaps[1] - heaps[0] < HEAP_BYTES_PER_EVENT_MAX * max(events, 1_000_000)
    owner.kill()
    wait_for('the failover', lambda: shop.consumer('reminders')['node'] != owner.name)
    shop.publish(REMINDERS, [(events, {})])
    wait_for('the next owner', lambda: shop.consumer('reminders')['delayed'] == events + 1)
    print('After a failover, all of them are still delayed.')


def main(orders: int, delayed: int) -> None:
    """Runs the trial."""
    for part, size in ((repair_failed_orders, orders), (delay_events, delayed)):
        if size:
            with contextlib.ExitStack() as stack:
                part(Shop(stack), size)


if __name__ == '__main__':
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--orders', type=int, default=10_000, help='at least 21, or 0 to skip this part (default: %(default)s)')
    parser.add_argument('--delayed', type=int, default=1_000_000, help='0 skips this part (default: %(default)s)')
    main(**vars(parser.parse_args()))
