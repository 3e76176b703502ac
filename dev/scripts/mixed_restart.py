"""Restarts old nodes in a cluster that also has a new node, and compares its data, logins and alarms before and after.

    dev/run mixed-restart OLD_TREE NEW_TREE

A node asks its peers some questions only when it starts, so a rolling upgrade never shows how an old node takes a new node's answers.

Three nodes start with the old version, and use browser logins, tickets, a validated contract, a call policy, tasks, a durable consumer,
a persistent MQTT session, a shared subscription, a retained event, presence, a Bondy realm and a router bridge. One node is upgraded.
Then one old node is stopped and started, and the other is killed and started. After each step, every node must show what it showed
before the upgrade, and accepts an order and a task. At the end, every reader must get all of those. Exits with 1 otherwise.
"""

# mypy: allow-untyped-calls

import contextlib
import functools
import os
import pathlib
import signal
import sys
from collections.abc import Callable, Iterable
from typing import Any

from e2e.cluster import openid_provider
from harness import mqtt_packets, wire
from harness.admin import AdministeredNode, administrator
from harness.cluster import Cluster
from harness.node import await_converged
from harness.polling import until

DEADLINE = 120
SHOP, PLANT, CENTRE, BONDY = 'com.example.shop', 'com.example.plant', 'com.example.centre', 'com.example.bondy'
ORDERS = 'plant.orders'
SECRET = 'open sesame'
METHODS = ['cookie', 'password', 'ticket']
MQTT_FILTERS = {'sleeper': 'plant/orders', 'member': '$share/packers/plant/orders'}
OFFLINE_READERS = {'tasks_blocked', 'consumer_behind'}  # These alarms start after a while, because the workers connect last.
REALMS: list[dict[str, object]] = [
    {'uri': SHOP, 'authmethods': METHODS, 'groups': [{'name': 'staff'}], 'users': [{'username': 'bob', 'password': SECRET}],
     'sources': [{'usernames': 'all', 'authmethod': method} for method in METHODS],
     'grants': [{'permissions': ['wamp.call', 'wamp.register', 'starling.issue'], 'roles': 'all', 'uri': '', 'match': 'prefix'}]},
    *({'uri': realm, 'security_enabled': False, 'event_history': [{'uri': ORDERS, 'durable': True}]} for realm in (PLANT, CENTRE)),
    {'uri': BONDY, 'security_enabled': False, 'compatibility': 'bondy'},
]
CONTRACT = {'name': 'shop', 'procedures': {'shop.order': {'arguments': {'properties': {'count': {'type': 'integer'}}, 'required': ['count']}}}}
VALIDATION = {'uri': 'shop.order', 'mode': 'enforce'}
POLICIES = [{'name': 'orders', 'uri': 'shop.order', 'wait': '30s'}, {'name': 'exports', 'uri': 'shop.export', 'durable': True}]

Facts = dict[str, object]


def ask(session: Any, procedure: str, *args: object, **kwargs: object) -> Any:
    """Returns the first result, or the URI of the error."""
    session.call(procedure, args, kwargs)
    response = session.receive(DEADLINE)
    if response[0] == wire.ERROR:
        return response[4]
    return response[3][0] if len(response) > 3 and response[3] else None


class Member(AdministeredNode):
    def __init__(self, tree: pathlib.Path) -> None:
        super().__init__(
            [], outbound__allow='127.0.0.0/8', secrets=f'{{login: {{env: CLIENT_SECRET, realms: [{SHOP}]}}}}',
            openid__remember__realms=SHOP, listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm=PLANT,
            security__pbkdf_iterations=5000, security__argon_memory='1MiB', security__ticket__authmethods='[password]')
        self.command = tree / 'bin/starling'
        self.environment = os.environ | {'CLIENT_SECRET': SECRET}

    @property
    def name(self) -> str:
        return str(self.settings['node.name'])

    @property
    def origin(self) -> str:
        return f"http://{self.ready['listeners']['http']}"

    def join(self, realm: str) -> Any:
        return wire.Session(wire.RawSocket(self.address('raw-tcp')), realm)

    def log_in(self, method: str = 'password', secret: str = SECRET) -> Any:
        return wire.Session.log_in(wire.RawSocket(self.address('raw-tcp')), SHOP, 'bob', method, secret=secret, deadline=DEADLINE)

    def remember_login(self) -> str:
        """Logs in with a password from a page of this node, and returns the cookie."""
        browser = wire.WebSocket(self.address('http'), upgrade=False)
        _, headers = browser.upgrade(['wamp.2.json'], Origin=self.origin)
        with wire.Session.log_in(browser, SHOP, 'bob', 'cookie', 'password', secret=SECRET, deadline=DEADLINE):
            return str(headers['set-cookie'].partition(';')[0])

    def user_of(self, cookie: str, origin: str) -> str:
        """Returns the user that a cookie logs in, or the reason for its refusal."""
        with wire.WebSocket(self.address('http'), upgrade=False) as browser:
            browser.upgrade(['wamp.2.json'], Origin=origin, Cookie=cookie)
            browser.send([wire.HELLO, SHOP, {'roles': wire.ROLES, 'authmethods': ['cookie']}])
            response = browser.receive(DEADLINE)
            return str(response[2]['authid'] if response[0] == wire.WELCOME else f'refused with {response[2]}')

    def validation_warnings(self) -> object:
        """Loads the validation rule again, and returns the warnings."""
        with administrator(self) as session:
            return session.expect(wire.RESULT, session.call('starling.validation.load', [SHOP, VALIDATION]), deadline=DEADLINE)[4:]

    def export(self, realm: object) -> object:
        """Returns a realm's document, without its providers' callback URLs, whose paths the old version hides."""
        document = self.call('realm.export', realm)
        for provider in document.get('openid_providers', []):
            del provider['redirect_uri']
        return document

    def resume(self, client_id: str) -> Any:
        device = wire.Stream(self.address('mqtt'))
        device.write(mqtt_packets.resume(client_id))
        assert device.read(4, DEADLINE)[-1] == 0, f'{client_id} is refused'
        return device


class Trial:
    def __init__(self, opened: contextlib.ExitStack, old: pathlib.Path) -> None:
        cluster = opened.enter_context(Cluster())
        self.nodes = [cluster.add(name, Member(old)) for name in 'abc']
        cluster.start()
        for node in self.nodes:
            node.keep_ports()
        self.page = f'{self.nodes[0].origin}/'
        self.orders: list[str] = []
        self.tasks: list[str] = []
        self.administer()
        self.cookie = self.log_in_at_provider(opened)
        self.remembered = self.nodes[1].remember_login()
        with self.nodes[1].log_in() as bob:
            self.ticket = ask(bob, 'starling.ticket.issue')['ticket']
        with self.nodes[1].join(PLANT) as publisher:
            publisher.publish('plant.state', ['open'], retain=True)
        for node, (client_id, topic) in zip(self.nodes, MQTT_FILTERS.items(), strict=False):
            with node.resume(client_id) as device:
                device.write(mqtt_packets.subscribe(topic))
                assert device.read(5, DEADLINE)[-1] == 1, f'{topic} is refused'

    def administer(self) -> None:
        first = self.nodes[0]
        for realm in REALMS:
            first.call('realm.apply', realm)
        first.call('contract.load', SHOP, CONTRACT)
        first.call('validation.load', SHOP, VALIDATION)
        first.call('policy.load', SHOP, POLICIES)
        first.call('consumer.create', PLANT, {'name': 'billing', 'topic': ORDERS, 'procedure': 'plant.bill', 'start': 'earliest'})
        first.call('bridge.load', {'name': 'centre', 'urls': [node.url for node in self.nodes], 'realms': [
            {'uri': PLANT, 'remote_uri': CENTRE, 'topics': [{'uri': ORDERS, 'direction': 'out', 'durable': True}]}]})

    def log_in_at_provider(self, opened: contextlib.ExitStack) -> str:
        first = self.nodes[0]
        path = f'{first.origin}/openid/{SHOP}/company'
        issuer = opened.enter_context(openid_provider.run_provider(
            {'client_id': 'router', 'client_secret': SECRET, 'redirect_uris': [f'{path}/callback']}))
        first.call('openid.load', SHOP, {
            'name': 'company', 'issuer': issuer, 'client_id': 'router', 'client_secret': {'secret': 'login'},
            'redirect_uri': f'{path}/callback', 'return_urls': [self.page], 'default_groups': ['staff']})
        await_converged(lambda: first.call('cluster.status'), [node.name for node in self.nodes])
        return openid_provider.log_in(f'{path}/login', 'ann', self.page)

    def observe(self, node: Member) -> Facts:
        """Returns what a node shows to clients and administrators. No order and no task changes it."""
        with node.log_in('ticket', self.ticket) as bob, node.join(PLANT) as subscriber:
            subscriber.subscribe('plant.state', get_retained=True)
            return {
                'OpenID login': node.user_of(self.cookie, self.nodes[0].origin),
                'remembered login': node.user_of(self.remembered, node.origin),
                'stored logins': sorted(login['id'] for login in node.call('openid.login.list', SHOP)),
                'tickets': [ticket['id'] for ticket in node.call('ticket.list', SHOP, 'bob')],
                'invalid call': ask(bob, 'shop.order', count='many'),
                'validation warnings': node.validation_warnings(),
                'retained event': subscriber.expect(wire.EVENT, deadline=DEADLINE)[4],
                'realms': [node.export(realm['uri']) for realm in REALMS],
                'policies': [policy['name'] for policy in node.call('policy.list', SHOP)],
                'MQTT sessions': sorted(session['client_id'] for session in node.call('mqtt.session.list', PLANT)),
                'alarms': sorted({alarm['name'] for alarm in node.call('alarm.list')} - OFFLINE_READERS),
            }

    def baseline(self) -> Facts:
        facts: Facts = {}

        def is_complete() -> bool:
            facts.update(self.observe(self.nodes[0]))
            return not facts['alarms'] and not any('refused' in str(facts[login]) for login in ('OpenID login', 'remembered login'))

        until(is_complete, lambda: f'the old version has an alarm, or refuses a login: {facts}', DEADLINE, pause=1)
        assert facts['invalid call'] == 'wamp.error.invalid_argument', facts
        return facts

    def check(self, step: str, expected: Facts) -> None:
        for node in self.nodes:
            await_equal(f'{step}, node {node.name}', functools.partial(self.observe, node), expected)
        self.check_presence()
        for node in self.nodes:
            self.add_work(node, f'{step}, at {node.name}')
        print(f'{step}: every node shows the same data, logins and alarms', flush=True)

    def check_presence(self) -> None:
        with contextlib.ExitStack() as opened:
            members = [opened.enter_context(node.join(PLANT)) for node in self.nodes]
            for member in members:
                ask(member, 'starling.presence.join', 'plant.hall')
            until(lambda: all(ask(member, 'starling.presence.get', 'plant.hall')['count'] == len(members) for member in members),
                  'every node shows all members of the room', DEADLINE)

    def add_work(self, node: Member, order: str) -> None:
        with node.join(PLANT) as publisher, node.log_in() as bob:
            publisher.publish(ORDERS, [order])
            self.tasks.append(ask(bob, 'starling.task.start', 'shop.export', [order], {})['id'])
        self.orders.append(order)

    def check_readers(self, node: Member) -> None:
        """All readers have been offline so far."""
        for realm in (PLANT, CENTRE):
            with node.join(realm) as subscriber:
                subscriber.subscribe(ORDERS, x_after='earliest')
                self.await_orders(f'the history of {realm}', functools.partial(next_event, subscriber))
        with node.join(PLANT) as worker:
            worker.register('plant.bill')
            self.await_orders('the consumer', lambda: serve(worker))
        with node.log_in() as worker:
            worker.register('shop.export')
            self.await_orders('the tasks', lambda: serve(worker))
        with node.log_in() as bob:
            until(lambda: all(ask(bob, 'starling.task.get', task)['state'] == 'completed' for task in self.tasks), 'all tasks are completed', DEADLINE)
        for client_id, topic in MQTT_FILTERS.items():
            with node.resume(client_id) as device:
                self.await_orders(topic, functools.partial(acknowledge, device))
        print(f'the histories, the bridge, the consumer, the tasks and the MQTT queues have all {len(self.orders)} orders', flush=True)

    def await_orders(self, reader: str, read: Callable[[], str]) -> None:
        missing = set(self.orders)
        try:
            while missing:
                missing.discard(read())
        except AssertionError as failure:
            raise AssertionError(f'{reader} lacks {sorted(missing)}') from failure


def next_event(subscriber: Any) -> str:
    return str(subscriber.expect(wire.EVENT, deadline=DEADLINE)[4][0])


def serve(worker: Any) -> str:
    """Completes an invocation, and returns its argument."""
    invocation = worker.expect(wire.INVOCATION, deadline=DEADLINE)
    worker.send(wire.YIELD, invocation[1], {})
    return str(invocation[4][0])


def acknowledge(device: Any) -> str:
    """Acknowledges a short PUBLISH packet at QoS 1, and returns its payload."""
    body = device.read(device.read(2, DEADLINE)[1])
    topic_end = 2 + int.from_bytes(body[:2])
    device.write(b'\x40\x02' + body[topic_end:topic_end + 2])
    return str(body[topic_end + 2:].decode())


def await_equal(subject: str, observe: Callable[[], Facts], expected: Facts) -> None:
    differences: list[str] = []

    def is_equal() -> bool:
        found = observe()
        latest = [f'\n  {name}: {found[name]}, instead of {value}' for name, value in expected.items() if found[name] != value]
        if latest and latest != differences:
            print(f"{subject}, so far:{''.join(latest)}", flush=True)
        differences[:] = latest
        return not differences

    until(is_equal, lambda: f"{subject}:{''.join(differences)}", DEADLINE, pause=1)


def check_logs(nodes: Iterable[Member]) -> None:
    errors = [line for node in nodes for line in node.log_file.read_text(encoding='utf-8').splitlines() if ' ERROR ' in line]
    assert not errors, errors


def main(old: str, new: str) -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # The nodes stop too.
    with contextlib.ExitStack() as opened:
        trial = Trial(opened, pathlib.Path(old).resolve())
        upgraded, stopped, killed = trial.nodes
        expected = trial.baseline()
        trial.check('before the upgrade', expected)

        assert upgraded.stop() == 0, upgraded.log()
        upgraded.command = pathlib.Path(new).resolve() / 'bin/starling'
        upgraded.start()
        trial.check('one node upgraded', expected)

        assert stopped.stop() == 0, stopped.log()
        stopped.start()
        trial.check('an old node restarted', expected)

        killed.kill()
        killed.start()
        trial.check('an old node killed and started', expected)

        trial.check_readers(upgraded)
        check_logs(trial.nodes)


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
