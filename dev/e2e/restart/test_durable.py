"""Each library's recipes for durable events, through a reconnect: no event is lost or repeated, and a repeated publication is stored once."""

import contextlib
import queue
import signal
import subprocess
import sys
import threading

from harness.node import Node
from harness.wire import EVENT, RawSocket, Session
from test_restart import SUITES, restart

DEADLINE = 60

CLIENTS = {
    'autobahn-js': ['node', '--no-deprecation', SUITES / 'js/restart/durable-autobahn.mjs'],
    'wampy': ['node', '--no-deprecation', SUITES / 'js/restart/durable-wampy.mjs'],
    'autobahn-python': [sys.executable, SUITES / 'python/durable_recipes.py'],
}

SHOP = """[{
  uri: shop, authmethods: [ticket], deduplicate_by_transaction_hash: true,
  users: [{username: app, password: secret}], sources: [{usernames: all, authmethod: ticket}],
  grants: [{permissions: [wamp.publish, wamp.subscribe, wamp.call], roles: [app], uri: '', match: prefix}],
  event_history: [{uri: com.shop.orders, durable: true}, {uri: com.shop.invoices, durable: true}]}]"""


class Client:
    """Prints each order that it receives. In each new session it publishes the same invoice, and prints the publication id."""

    def __init__(self, name, url):
        self.name = name
        self.process = subprocess.Popen([*CLIENTS[name], url], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        self._printed = {'order': queue.SimpleQueue(), 'published': queue.SimpleQueue()}
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            kind, number = line.split()
            self._printed[kind].put(int(number))

    def next(self, kind):
        try:
            return self._printed[kind].get(timeout=DEADLINE)
        except queue.Empty:
            raise AssertionError(f'{self.name} has printed no "{kind}" within {DEADLINE} s') from None

    def end(self):
        self.process.kill()
        self.process.wait(DEADLINE)


def join(daemon):
    return Session.log_in(RawSocket(daemon.address('raw-tcp')), 'shop', 'app', 'ticket', secret='secret')


def publish(daemon, *orders):
    with join(daemon) as session:
        for order in orders:
            session.publish('com.shop.orders', [order])


def expect_orders(clients, *orders):
    for client in clients:
        assert tuple(client.next('order') for _ in orders) == orders, client.name


def stored_invoices(daemon):
    with join(daemon) as publisher, join(daemon) as subscriber:
        publisher.publish('com.shop.invoices', ['end'])
        subscriber.subscribe('com.shop.invoices', x_after='earliest')
        return list(iter(lambda: subscriber.expect(EVENT)[4][0], 'end'))


def test_each_recipe_continues_after_a_reconnect():
    with Node(realms=SHOP, security__pbkdf_iterations=5000) as daemon, contextlib.ExitStack() as running:
        publish(daemon, 1)
        clients = []
        for name in CLIENTS:
            clients.append(Client(name, f"ws://{daemon.ready['listeners']['http']}/ws"))
            running.callback(clients[-1].end)
        first = [client.next('published') for client in clients]
        expect_orders(clients, 1)
        publish(daemon, 2)
        expect_orders(clients, 2)

        for client in clients:  # So that they certainly miss the next orders.
            client.process.send_signal(signal.SIGSTOP)
        restart(daemon, Node.kill)
        publish(daemon, 3, 4)
        for client in clients:
            client.process.send_signal(signal.SIGCONT)

        expect_orders(clients, 3, 4)
        publish(daemon, 5)
        expect_orders(clients, 5)
        assert [client.next('published') for client in clients] == first
        assert sorted(stored_invoices(daemon)) == sorted(CLIENTS)
