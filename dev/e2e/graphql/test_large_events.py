"""Large events for many subscriptions, on a node with 192 MiB of heap."""

import contextlib
import time

import pytest

from conftest import DEADLINE, POLL_SECONDS, SCHEMA, Member
from harness.cluster import Cluster
from harness.wire import PUBLISH, PUBLISHED, RawSocket, Session, WebSocket

TEXT = 'x' * 3_000_000
LIVE = """
extend type Subscription {
  live: Sale @events(topic: "com.shop.live")
  own(owner: Int!): Sale @events(topic: "com.shop.own.{{args.owner}}")
}
"""


@pytest.fixture(scope='module')
def node():
    with Cluster('shop') as cluster:
        alone = cluster.add('alone', Member()).start()
        alone.call('graphql.load', 'shop', SCHEMA + LIVE)
        yield alone


def subscribe(node, count, selection):
    socket = WebSocket(node.address('http'), protocols=['graphql-transport-ws'], path='/graphql/shop')
    socket.send({'type': 'connection_init'})
    assert socket.receive(DEADLINE)['type'] == 'connection_ack'
    for i in range(count):
        socket.send({'type': 'subscribe', 'id': str(i), 'payload': {'query': f'subscription {{ {selection} }}'}})
    return socket


def publish_to(node, subscribers):
    with Session(RawSocket(node.address('raw-tcp')), realm='shop') as session:
        def call(procedure, *args):
            session.call(f'wamp.subscription.{procedure}', list(args))
            answer = session.receive(DEADLINE)
            return answer[3][0] if isinstance(answer[3], list) else None

        end = time.monotonic() + DEADLINE
        while call('count_subscribers', call('lookup', 'com.shop.live')) != subscribers:
            assert time.monotonic() < end
            time.sleep(POLL_SECONDS)
        session.send(PUBLISH, session.next(), {'acknowledge': True}, 'com.shop.live', [{'id': 7, 'text': TEXT}])
        assert session.receive(DEADLINE)[0] == PUBLISHED


def next_event(socket):
    while (message := socket.receive(DEADLINE))['type'] == 'ping':
        socket.send({'type': 'pong'})
    return message['payload']['data']['live']


@pytest.mark.parametrize(('sockets', 'each', 'fields'), [(1, 100, 'id text'), (10, 10, 'id')])
@pytest.mark.long
def test_a_large_event_reaches_every_subscription(node, sockets, each, fields):
    with contextlib.ExitStack() as opened:
        clients = [opened.enter_context(subscribe(node, each, f'live {{ {fields} }}')) for _ in range(sockets)]

        publish_to(node, sockets * each)

        for client in clients:
            assert all(next_event(client)['id'] == 7 for _ in range(each))
    assert 'OutOfMemory' not in node.log()


@pytest.mark.long
def test_many_clients_resume_large_backlogs_together(node):
    count = 150
    node.call('history.set', 'shop', {'uri': 'com.shop.own.', 'match': 'prefix', 'durable': True})
    with Session(RawSocket(node.address('raw-tcp')), realm='shop') as session:
        for owner in range(count):
            session.publish(f'com.shop.own.{owner}', [{'id': owner, 'text': TEXT[:600_000]}])
    with contextlib.ExitStack() as opened:
        clients = [opened.enter_context(subscribe(node, 0, '')) for _ in range(count)]
        for owner, client in enumerate(clients):
            query = f'subscription {{ live: own(owner: {owner}, after: "earliest") {{ id }} }}'
            client.send({'type': 'subscribe', 'id': '1', 'payload': {'query': query}})

        assert [next_event(client)['id'] for client in clients] == list(range(count))
