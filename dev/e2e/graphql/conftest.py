"""Two nodes with 192 MiB of heap, which serve the realm `shop` as GraphQL."""

import json
import os
import time

import pytest

from harness.node import POLL_SECONDS, Node, await_converged
from harness.wire import CALL, HELLO, RESULT, WELCOME, RawSocket, Session, http_get

DEADLINE = 60
ADMINISTERED = {
    'authmethods': ['trust'], 'users': [{'username': 'root'}],
    'grants': [{'permissions': ['wamp.call'], 'uri': 'starling.', 'match': 'prefix', 'roles': ['root']}],
    'sources': [{'usernames': 'all', 'authmethod': 'trust', 'cidr': '127.0.0.0/8'}]}
REALMS = [
    {'uri': 'starling.master', **ADMINISTERED},
    {'uri': 'tenant', **ADMINISTERED},
    {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'com.shop.sold', 'durable': True}]},
]
SCHEMA = """
type Query {
  price(id: Int!): Float @call(procedure: "com.shop.price", args: ["{{args.id}}"])
  sales(count: Int!, text: JSON): [Sale] @call(procedure: "com.shop.sales")
}
type Mutation { sell(id: Int!): Boolean @publish(topic: "com.shop.sold") }
type Subscription { sold: Sale @events(topic: "com.shop.sold") }
type Sale {
  id: Int
  text: JSON
  position: String @position
  price: Float @call(procedure: "com.shop.price", args: ["{{parent.id}}"])
}
"""


class Member(Node):
    def __init__(self, name, **settings):
        super().__init__(None, None, realms=json.dumps(REALMS), node__name=name, cluster__name='shop', cluster__secret='only-for-this-suite',
                         listeners__cluster__bind='127.0.0.1:0', **settings)
        self.environment = {**os.environ, 'STARLING_JAVA_OPTS': f"-Xmx192m {os.environ.get('STARLING_E2E_NODE_OPTS', '')}"}

    def call(self, procedure, *args, realm='starling.master'):
        """Calls an administrative procedure, and returns its result."""
        with Session(RawSocket(self.address('raw-tcp')), join=False) as session:
            session.send(HELLO, realm, {'roles': {'caller': {}}, 'authmethods': ['trust'], 'authid': 'root'})
            assert session.receive(DEADLINE)[0] == WELCOME
            session.send(CALL, session.next(), {}, f'starling.{procedure}', args)
            answer = session.receive(DEADLINE)
        assert answer[0] == RESULT, answer
        return answer[3][0]

    def await_schema(self):
        """A node that has stored a schema still has to load the library and compile it."""
        end = time.monotonic() + DEADLINE
        while (answer := http_get(self.address('http'), '/graphql/shop?query=%7B__typename%7D'))[0] != 200:
            assert time.monotonic() < end, answer
            time.sleep(POLL_SECONDS)


@pytest.fixture(scope='module')
def nodes():
    with Member('a') as a, Member('b', cluster__join=a.ready['listeners']['cluster']) as b:
        a.call('graphql.load', 'shop', SCHEMA)
        await_converged(lambda: a.call('cluster.status'), ['a', 'b'])
        b.await_schema()
        yield a, b
