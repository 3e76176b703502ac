"""Each event of a durable consumer is done, whoever is killed: workers with four libraries, and the one of three nodes that drives it."""

import concurrent.futures
import json
import time

import pytest

from e2e.cluster.consumers import CUSTOMERS, PROCEDURE, REALM, REALMS, TOPIC, WORKERS, Workers
from e2e.cluster.nodes import Home, HomeNode, cluster_port
from harness.wire import PUBLISH, PUBLISHED, RawSocket, Session

EVENTS = 10_000
SEED = 1


def publish(node, numbers):
    """Returns when all are on disk."""
    with RawSocket(node.address('raw-tcp')) as connection:
        session = Session(connection, realm=REALM)
        for number in numbers:
            session.send(PUBLISH, session.next(), {'acknowledge': True}, TOPIC, [number], {'customer': number % CUSTOMERS})
        for _ in numbers:
            session.expect(PUBLISHED)


@pytest.mark.long
def test_each_event_is_done_whoever_is_killed():
    home, port = Home(), cluster_port()
    first = f'localhost:{port}'
    nodes = [HomeNode(home, 'a', realms=REALMS), *(HomeNode(home, name, first, realms=REALMS) for name in 'bc')]
    workers = None
    try:
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(HomeNode.start, nodes))
        created = home.run('consumer', 'create', REALM, 'billing', TOPIC, PROCEDURE, '--key', '{{event.kwargs.customer}}', '--node', 'a', '--json')
        assert created.returncode == 0, created.stderr
        driver = next(node for node in nodes if node.name == json.loads(created.stdout)['node'])
        others = [node for node in nodes if node is not driver]
        workers = Workers(others, seed=SEED)
        early = 0
        while len(workers.by) < len(WORKERS):  # until each has started
            assert not workers.exited(), 'a worker has exited before all had started'
            early += 1
            publish(others[0], [early])
            time.sleep(0.05)
        numbers = list(range(early + 1, early + EVENTS + 1))
        for begin in range(0, EVENTS, EVENTS // 10):
            publish(others[0], numbers[begin:begin + EVENTS // 10])
            workers.restart()
            if begin == EVENTS // 2:
                workers.trouble(driver.kill)
                killed = time.monotonic()
        workers.await_all(numbers)
        repeated = workers.check()
        later = set(numbers[EVENTS // 2 + EVENTS // 10:])
        takeover = min(when for when, number in workers.done if number in later) - killed
        print(f'{EVENTS} events were done, {repeated} of them twice: {dict(workers.by)}')
        print(f'{takeover:.1f} s after the driving node was killed, an event was done that was published since')
    finally:
        if workers:
            workers.end()
        for node in nodes:
            node.__exit__()
        home.remove()
