"""Two nodes with 192 MiB of heap, which serve the realm `shop` as GraphQL."""

import time

import pytest

from harness.admin import MASTER_REALM, AdministeredNode
from harness.cluster import Cluster
from harness.node import POLL_SECONDS, await_converged
from harness.wire import http_get

DEADLINE = 60
REALMS = [
    {**MASTER_REALM, 'uri': 'tenant'},
    {'uri': 'shop', 'security_enabled': False, 'event_history': [
        {'uri': 'com.shop.sold', 'durable': True},
        {'uri': 'board.cards.', 'match': 'prefix', 'durable': True},
    ]},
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


class Member(AdministeredNode):
    def __init__(self):
        super().__init__(REALMS)
        self.java_options += ' -Xmx192m'

    def await_schema(self):
        """A node that has stored a schema still has to load the library and compile it."""
        end = time.monotonic() + DEADLINE
        while (answer := http_get(self.address('http'), '/graphql/shop?query=%7B__typename%7D'))[0] != 200:
            assert time.monotonic() < end, answer
            time.sleep(POLL_SECONDS)


@pytest.fixture(scope='module')
def nodes():
    with Cluster('shop') as cluster:
        a, b = (cluster.add(name, Member()).start() for name in 'ab')
        a.call('graphql.load', 'shop', SCHEMA)
        await_converged(lambda: a.call('cluster.status'), ['a', 'b'])
        b.await_schema()
        yield a, b
