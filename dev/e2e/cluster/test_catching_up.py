"""Each library gets the events of the past and then those that come, each once and in order, in the ways of docs/other-clients.md."""

import itertools
import pathlib
import subprocess
import sys
import threading

import pytest

from harness.node import Node
from harness.snippets import find
from harness.wire import RawSocket, Session

PROGRAM = pathlib.Path(__file__).resolve().parents[1] / 'js/cluster/catch-up.mjs'
REALMS = '[{uri: shop, security_enabled: false, event_history: [{uri: com.shop.orders, durable: true}]}]'
PAST = 1_100  # more than one call gets
DEADLINE = 120


@pytest.fixture(scope='module')
def shop():
    """The address of a node that has some orders, and a function that publishes the next one and returns its number."""
    with Node(realms=REALMS) as daemon, Session(RawSocket(daemon.address('raw-tcp')), 'shop') as session:
        numbers = itertools.count(1)

        def publish():
            session.publish('com.shop.orders', [number := next(numbers)])
            return number

        while publish() < PAST:
            pass
        yield f"ws://{daemon.ready['listeners']['http']}/ws", publish


def program(way, url):
    if way == 'python-recipe':
        return [sys.executable, '-u', '-c', find('docs/other-clients.md', 'python').text.replace('ws://127.0.0.1:18080/ws', url)]
    return ['node', '--no-deprecation', PROGRAM, url, way]


@pytest.mark.parametrize('way', ['autobahn-option', 'autobahn-recipe', 'wampy-option', 'wampy-recipe', 'python-recipe'])
def test_missed_events_come_first_and_then_live_ones(shop, way):
    url, publish = shop
    with subprocess.Popen(program(way, url), stdout=subprocess.PIPE, text=True) as client:
        limit = threading.Timer(DEADLINE, client.kill)
        limit.start()
        try:
            orders = (int(line.split()[-1]) for line in client.stdout if 'order ' in line)
            read = [next(orders, None)]
            last = max(publish() for _ in range(100))  # while it catches up
            read += itertools.islice(orders, last - 1)
            for _ in range(3):  # and when it has
                last = publish()
                read.append(next(orders, None))
        finally:
            limit.cancel()
            client.kill()
    assert read == list(range(1, last + 1))
