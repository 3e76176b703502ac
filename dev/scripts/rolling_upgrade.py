"""Upgrades a cluster of five nodes one by one, and rolls it back to the earlier data. Clients of all nodes call each other and publish
events and durable events, and an administrator adds users. After each step, it checks durable events that exclude a session.
After the first step, an old and a new node edit the same grants.

    dev/run rolling-upgrade OLD_TREE NEW_TREE [ROUNDS]

The nodes have two neighbors and on-demand links, as in a large cluster. After the upgrade, their idle links must close and reopen.
Then a sixth node with the old version joins and stops, and the links must close and reopen again.

A tree is what the build leaves in distribution/target/starling, or an unpacked archive. Exits with 1 if a call between two running nodes
fails, an event between them is lost, or an upgraded node lacks a user or a durable event.
"""

import asyncio
import contextlib
import json
import pathlib
import shutil
import signal
import sys

from harness.node import Node
from e2e.python import asyncio_session as autobahn  # before anything else of Autobahn: it chooses the framework
from e2e.python import peer as peers
from e2e.cluster.all_pairs import DURABLE_TOPIC, AllPairs
from autobahn.wamp.exception import ApplicationError
from e2e.cluster.edited_grants import check_edited_grants
from e2e.cluster.excluded_sessions import EXCLUDING_TOPIC, check_excluded_sessions
from e2e.cluster.nodes import Home, HomeNode, cluster_port
from e2e.python.peer import Peer
from harness.polling import until

PROCEDURE = 'com.example.upgraded'
NEIGHBORS = 2
ON_DEMAND = ['--set', f'cluster.link.ring-threshold={NEIGHBORS}', '--set', 'cluster.link.idle-timeout=1s']
DEADLINE = 300  # The machine may be busy.
Node.startup_deadline = peers.DEADLINE = DEADLINE
# Told to stop, it stops the nodes as well.
signal.signal(signal.SIGTERM, signal.default_int_handler)


class Upgraded(HomeNode):
    """A node whose program can be replaced while it is stopped."""

    def upgrade(self, tree):
        """Keeps a copy of the data, because a rollback needs the data from before the upgrade."""
        self._kept = self.command, self.data.with_suffix('.kept')
        shutil.copytree(self.data, self._kept[1])
        self.command = tree / 'bin/starling'

    def take_back(self):
        self.command, kept = self._kept
        shutil.rmtree(self.data)
        kept.rename(self.data)

    def is_upgraded(self) -> bool:
        return self.data.with_suffix('.kept').exists()

    def users(self):
        realm, = json.loads(self.administer('export', 'realm1', '--json'))
        return {user['username'] for user in realm['users']}


class Backend:
    """Autobahn on asyncio, with one node."""

    wait, defer = staticmethod(autobahn.wait), staticmethod(autobahn.defer)

    def __init__(self, node):
        self._node = node

    async def open(self, peer, _transport, serializer, realm):
        await autobahn.open_websocket(peer, self._node.address('http'), serializer, realm)


async def connect(node):
    return await Peer.connect(Backend(node), 'ws', 'cbor')


@contextlib.asynccontextmanager
async def traffic_between(nodes, orders):
    """Yields the traffic and its clients, and checks the events at the end."""
    async with contextlib.AsyncExitStack() as opened:
        clients = {node.name: await connect(node) for node in nodes}
        for client in clients.values():
            opened.push_async_callback(client.end)
        traffic = AllPairs(clients, orders)
        await traffic.open()
        yield traffic, list(clients.values())
        await traffic.check_events()


async def exchange_during(traffic, work, caller=None):
    task = asyncio.create_task(asyncio.to_thread(work))
    while not task.done():
        await traffic.exchange()
        if caller:
            await caller.call(PROCEDURE)
        await asyncio.wait([task], timeout=0.1)
    await task


async def replace(nodes, node, change, user, orders):
    """Stops one node, changes it, adds a user on another one and starts it again. Returns the rounds of traffic between the others."""
    others = [each for each in nodes if each is not node]
    async with traffic_between(others, orders) as (traffic, (callee, caller, *_)):
        leaving = await connect(node)
        await callee.register(PROCEDURE, lambda *_: 1, invoke='roundrobin')
        await leaving.register(PROCEDURE, lambda *_: 2, invoke='roundrobin')
        answers = set()
        while answers != {1, 2}:
            with contextlib.suppress(ApplicationError):
                answers.add((await caller.call(PROCEDURE))[0][0])

        def restart():
            node.stop()
            change(node)
            others[0].administer('user', 'add', 'realm1', user)
            node.start()

        await exchange_during(traffic, restart, caller)
        return traffic.rounds


async def replace_all(nodes, number, name, change, orders):
    """Replaces one node after the other, and returns the users that were added meanwhile."""
    users = set()
    for node in nodes:
        user = f'{name}-{number}-{node.name}'.replace(' ', '-')
        rounds = await replace(nodes, node, change, user, orders)
        users.add(user)
        addresses = {each.name: each.address('http') for each in nodes}
        await asyncio.to_thread(check_excluded_sessions, addresses)
        if node is nodes[0] and node.is_upgraded():
            await asyncio.to_thread(check_edited_grants, nodes, f'com.example.granted{number}')
        print(f'round {number}: node {node.name} {name}; {rounds} calls and events between each pair of the others', flush=True)
    return users


async def await_metric(nodes, name, expected):
    def values():
        return [node.metric(name) for node in nodes]

    await asyncio.to_thread(until, lambda: set(values()) == {expected}, lambda: f'expected {name} to be {expected} on each node, found {values()}')


async def await_idle(nodes):
    """Waits until only the links between neighbors have connections."""
    await await_metric(nodes, 'starling_cluster_links_connected', NEIGHBORS)


async def close_and_reopen(nodes, traffic):
    """Checks that idle links close their connections, and that traffic reopens them without ending a link."""
    def ended():
        return [node.metric('starling_cluster_links_closed_total') for node in nodes]

    await await_idle(nodes)
    before = ended()
    for _ in range(2):
        await traffic.exchange()
        await await_idle(nodes)
    assert ended() == before, f'the number of ended links rose from {before} to {ended()}'
    await traffic.check_history()
    print('idle links closed and reopened, and each node returns all durable events', flush=True)


async def visit(nodes, old_node, orders):
    """Lets an old node join the upgraded cluster while its links are closed, and stops it again."""
    async with traffic_between(nodes, orders) as (traffic, _):
        await close_and_reopen(nodes, traffic)
        await await_idle(nodes)
        await asyncio.to_thread(old_node.start)
        await await_metric([*nodes, old_node], 'starling_cluster_links', len(nodes))
        await await_idle([*nodes, old_node])
    async with traffic_between([*nodes, old_node], orders) as (traffic, _):
        await traffic.exchange()
        await traffic.check_history()
    print('an old node joined, and exchanged calls and events with all nodes', flush=True)
    async with traffic_between(nodes, orders) as (traffic, _):
        await exchange_during(traffic, old_node.stop)
        await close_and_reopen(nodes, traffic)


async def upgrade(nodes, old_node, new, rounds):
    for number in range(1, rounds + 1):
        orders = []  # A rollback discards the durable events of its round.
        users = await replace_all(nodes, number, 'upgraded', lambda node: node.upgrade(new), orders)
        for node in nodes:
            missing = users - await asyncio.to_thread(node.users)
            assert not missing, f'node {node.name} lacks {missing}'
        print('all users that were added are on all nodes', flush=True)
        await visit(nodes, old_node, orders)
        await replace_all(nodes, number, 'taken back', Upgraded.take_back, orders)


def main(old, new, rounds='1'):
    home, port = Home(), cluster_port()
    *nodes, old_node = [Upgraded(home, 'a'), *(Upgraded(home, name, f'localhost:{port}') for name in 'bcdef')]
    with contextlib.ExitStack() as opened:
        opened.callback(home.remove)
        for node in (*nodes, old_node):
            node.command, node.options = pathlib.Path(old).resolve() / 'bin/starling', ON_DEMAND
            opened.callback(node.remove)
        nodes[0].start()
        for topic in (DURABLE_TOPIC, EXCLUDING_TOPIC):
            nodes[0].administer('history', 'set', 'realm1', topic, '--durable')
        for node in nodes[1:]:
            node.start()
        autobahn.run(upgrade(nodes, old_node, pathlib.Path(new).resolve(), int(rounds)))
    print('no call failed, and nothing was lost')


if __name__ == '__main__':
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    main(*sys.argv[1:])
