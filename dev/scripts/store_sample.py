"""Keeps what a version of Starling stores, so that tests of later versions can open it.

    dev/run store-sample TREE FOLDER

TREE is what the build leaves in distribution/target/starling, or an unpacked archive. A node of it is administered with something of all
that it can store: alone, with encryption, and as one of two nodes of a cluster. FOLDER gets a folder for each with the data, and a file
told.json: what the node was configured with, what it answered to administrators, and who could log in. StoredSamplesTest reads them.
A version with durable consumers also stores a history and a retained event, with a consumer, a bridge and a subscriber that have read
a part of the history. A version with MQTT also stores a session with queued messages, a dead letter, the documents of connectors,
webhooks, GraphQL and RabbitMQ, and a backup of everything. A version with contracts also stores a contract, its validation, a call policy and
a browser login, and the folder `five` gets the data of five nodes, of which only three hold each queued MQTT message.
A version with tasks also gets the folder `tasks`, which StoredTasksTest reads, and a version with the MQTT bridge gets `mqtt-bridge`, which
StoredMqttBridgeTest reads. Such a version also gets `forms`, with the values that have several stored forms, which StoredFormsTest reads.
"""

import base64
import contextlib
import functools
import json
import pathlib
import shutil
import socket
import subprocess
import sys
import time
import urllib.parse
import urllib.request

from harness.node import Node, await_converged, run_command
from harness import mqtt_packets
from harness import polling
from harness import wire

MASTER, SHOP, SSO, CONFIGURED = 'starling.master', 'com.example.shop', 'com.example.people', 'com.example.configured'
PLANT, CENTRE, ORDERS = 'com.example.plant', 'com.example.centre', 'com.example.orders'
DEPOT, PORTAL = 'com.example.depot', 'com.example.portal'
SECRET = 'open sesame'
LATER = 'changed since'
KEY = 'c2l4dGVlbiBieXRlcywgYW5kIHNpeHRlZW4gbW9yZSE='
# Those of the first test vector of RFC 8032.
PRIVATE_KEY = '9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60'
PUBLIC_KEY = 'd75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a'
KEPT = '3650d'
NEVER = (pathlib.Path('audit'), pathlib.Path('lock'), pathlib.Path('bootstrap-token'))

# The second one is stored, and looked for when the sample is opened: StoredSamplesTest puts a socket of its own there.
ADDRESSES = ('127.0.0.1:17998', '127.0.0.1:17999')

DECLARED = {
    'uri': CONFIGURED, 'authmethods': ['wampcra'],
    'groups': [{'name': 'people'}, {'name': 'staff'}],
    'users': [{'username': 'ann', 'password': SECRET, 'groups': ['people']}, {'username': 'bob', 'password': SECRET}, {'username': 'eve', 'password': SECRET}],
    'sources': [{'usernames': 'all', 'authmethod': 'wampcra'}],
    'grants': [{'permissions': ['wamp.publish'], 'roles': ['people'], 'uri': 'com.example.', 'match': 'prefix'},
               {'permissions': ['wamp.call'], 'roles': ['staff'], 'uri': 'com.example.', 'match': 'prefix'}],
}


METHODS = ['wampcra', 'wamp-scram', 'password', 'ticket', 'cryptosign', 'oauth2']
REALMS = [
    {'uri': 'com.example.prototype', 'is_prototype': True, 'groups': [{'name': 'everybody', 'meta': {'since': 2026}}]},
    {'uri': SSO, 'is_sso_realm': True, 'authmethods': METHODS,
     'users': [{'username': 'sue', 'password': SECRET}], 'sources': [{'usernames': 'all', 'authmethod': 'wampcra'}]},
    {'uri': SHOP, 'description': 'The shop', 'prototype_uri': 'com.example.prototype', 'sso_realm_uri': SSO, 'authmethods': METHODS,
     'groups': [{'name': 'people', 'groups': ['everybody']}, {'name': 'staff', 'groups': ['people'], 'meta': {'room': 'b12'}},
                {'name': 'api_clients'}, {'name': 'resource_owners'}],
     'users': [{'username': 'ann', 'password': SECRET, 'groups': ['staff', 'resource_owners'], 'aliases': ['annie'], 'meta': {'floor': 3, 'tags': ['a', 'b']}},
               {'username': 'bob', 'authorized_keys': [PUBLIC_KEY]}, {'username': 'sue', 'sso_realm_uri': SSO},
               {'username': 'tom', 'password': SECRET, 'enabled': False}, {'username': 'app', 'password': SECRET, 'groups': ['api_clients']}],
     'sources': [*({'usernames': 'all', 'authmethod': method} for method in METHODS), {'usernames': ['ann'], 'authmethod': 'wampcra', 'cidr': '127.0.0.0/8'}],
     'grants': [{'permissions': ['wamp.publish', 'wamp.call'], 'roles': ['people'], 'uri': 'com.example.', 'match': 'prefix'},
                {'permissions': ['wamp.call'], 'roles': ['people'], 'uri': 'starling.ticket.', 'match': 'prefix'},
                {'permissions': ['starling.issue'], 'roles': ['people'], 'uri': 'starling.ticket.scope.', 'match': 'prefix'},
                {'permissions': ['wamp.publish'], 'roles': ['ann'], 'uri': 'com.example.secret', 'match': 'exact', 'effect': 'deny'}]},
]

API = {'id': 'shop', 'realm_uri': SHOP, 'defaults': {'security': {'type': 'oauth2', 'flow': 'resource_owner_password_credentials'}},
       'versions': {'1.0': {'base_path': '/shop', 'paths': {'/hello': {'get': {
           'action': {'type': 'static', 'body': '{{security.username}}'}, 'response': {'on_result': {'body': '{{action.result.body}}'}}}}}}}}
RULES = {'id': 'orders', 'subscriptions': [{
    'match': {'realm': SHOP, 'topic': 'com.example.', 'options': {'match': 'prefix'}}, 'action': {'topic': 'orders', 'value': '{{event.kwargs}}'}}]}
TOOLS = [{'procedure': 'com.example.close', 'description': 'Closes the shop.', 'hints': {'destructive': True}},
         {'topic': 'com.example.news', 'description': 'What is new.'}]


@functools.cache
def is_known(tree, command):
    told = subprocess.run([tree / 'bin/starling', '--help'], capture_output=True, text=True, check=True).stdout
    return f'\n  {command} ' in told


class SampledNode(Node):
    """A node of a tree with an administrator."""

    def __init__(self, tree, *settings, realms=(DECLARED,)):
        written = {'realms': realms, 'security': {'ticket': {'expiry-time': KEPT, 'max-expiry-time': KEPT}, 'pbkdf-iterations': 5000, 'argon-memory': '1MiB'}}
        super().__init__(json.dumps(written).replace('{', '{{').replace('}', '}}'))
        self.tree, self.command = tree, tree / 'bin/starling'
        self.settings = {f'listeners.{name}.bind': '127.0.0.1:0' for name in ('http', 'admin-http', 'raw-tcp')}
        self.settings.update(setting.split('=', 1) for setting in settings)
        if is_known(tree, 'api'):
            self.settings['gateway.oauth2.refresh-token'] = KEPT
            self.silent = socket.create_server(('127.0.0.1', 0))  # A broker that never answers is enough to load rules.
            self.settings['kafka.clients.default.brokers'] = '127.0.0.1:%d' % self.silent.getsockname()[1]
        if is_known(tree, 'mqtt'):
            self.settings.update({'listeners.mqtt.bind': '127.0.0.1:0', 'listeners.mqtt.realm': DEPOT, 'outbound.allow': '127.0.0.0/8'})
            self.settings['rabbitmq.connections.default.urls'] = 'amqp://127.0.0.1:%d' % self.silent.getsockname()[1]
        if is_known(tree, 'contract'):
            self.settings.update({'openid.remember.realms': PORTAL, 'openid.remember.lifetime': '400d', 'mqtt.sessions.max-expiry': KEPT})
        self.told = []

    def file(self, name, content):
        path = self.directory / name
        path.write_text(content if isinstance(content, str) else json.dumps(content), encoding='utf-8')
        return path

    def run(self, *arguments):
        """Runs a command of the node's version against it."""
        ended = run_command(*arguments, '--url', self.url, command=self.command, cwd=self.directory, deadline=300)
        assert ended.returncode == 0, f'{arguments}: {ended.stdout}{ended.stderr}'
        return ended.stdout

    def add_administrator(self) -> None:
        self.run('user', 'add', MASTER, 'root', '--group', 'administrators', '--password-file', self.file('secret', SECRET), '--data-dir', self.data)

    @functools.cached_property
    def root(self) -> wire.Session:
        """The administrator's session."""
        return wire.Session.log_in(wire.RawSocket(self.address('raw-tcp')), MASTER, 'root', 'wampcra', secret=SECRET)

    def call(self, procedure, *arguments, **keywords):
        """Calls a procedure as an administrator."""
        self.root.call(procedure, arguments, keywords)
        result = self.root.receive(300)
        assert result[0] == wire.RESULT, f'{procedure}: {result}'
        return dict(zip(('args', 'kwargs'), result[3:], strict=False))

    def ask(self, procedure, *arguments, **keywords):
        """Notes what the node answers to an administrator."""
        self.told.append({'procedure': procedure, 'args': arguments, 'kwargs': keywords, 'answer': self.call(procedure, *arguments, **keywords)})

    def post(self, path, **form):
        """Asks for tokens, as a client of the gateway does."""
        client = base64.b64encode(f'app:{SECRET}'.encode()).decode()
        request = urllib.request.Request(
            f"http://{self.ready['listeners']['http']}{path}", urllib.parse.urlencode(form).encode(), {'Authorization': f'Basic {client}'})
        with urllib.request.urlopen(request, timeout=60) as answer:
            return json.loads(answer.read() or b'{}')


def fill(node):
    """Has a node store something of all that it can; returns who can log in, and with what."""
    secret = node.file('secret', SECRET)
    node.add_administrator()
    for realm in REALMS:
        node.call('starling.realm.apply', realm)
    node.call('starling.user.update', SHOP, 'ann', {'password': LATER})
    node.call('starling.user.delete', CONFIGURED, 'bob')
    node.call('starling.user.update', CONFIGURED, 'ann', {'password': LATER})
    node.call('starling.group.delete', CONFIGURED, 'staff')
    ann = ('--as-realm', SHOP, '--authid', 'ann', '--authmethod', 'wampcra', '--secret-file', node.file('later', LATER))
    tickets = [json.loads(node.run('ticket', 'issue', '--json', *ann, '--device', device))['ticket'] for device in ('phone', 'lost')]
    node.call('starling.key.rotate', SHOP)
    tickets.append(json.loads(node.run('ticket', 'issue', '--json', *ann, '--device', 'desk'))['ticket'])
    node.run('ticket', 'revoke', SHOP, '--ticket-file', node.file('revoked', tickets[1]), '--data-dir', node.data, '--authid', 'root', '--authmethod', 'wampcra', '--secret-file', secret)

    def login(realm, user, method, with_secret, can):
        return {'realm': realm, 'authid': user, 'authmethod': method, 'secret': with_secret, 'welcome': can}

    logins = [
        login(MASTER, 'root', 'wampcra', SECRET, True), login(SHOP, 'ann', 'wampcra', LATER, True), login(SHOP, 'ann', 'wampcra', SECRET, False),
        login(SHOP, 'annie', 'wampcra', LATER, True), login(SHOP, 'tom', 'wampcra', SECRET, False), login(SHOP, 'sue', 'wampcra', SECRET, True),
        login(SHOP, 'bob', 'cryptosign', PRIVATE_KEY, True),
        login(CONFIGURED, 'ann', 'wampcra', LATER, True), login(CONFIGURED, 'bob', 'wampcra', SECRET, False), login(CONFIGURED, 'eve', 'wampcra', SECRET, True),
        *(login(SHOP, 'ann', 'ticket', ticket, number != 1) for number, ticket in enumerate(tickets))]
    refresh = None
    if is_known(node.tree, 'api'):
        node.call('starling.api.load', API)
        node.call('starling.kafka.load', RULES)
        node.call('starling.tool.load', SHOP, TOOLS)
        refresh = [node.post('/shop/oauth/token', grant_type='password', username='ann', password=LATER)['refresh_token'] for _ in range(2)]
        node.post('/shop/oauth/revoke', token=refresh[1])
        for procedure, *arguments in (('api.get', 'shop'), ('kafka.get', 'orders'), ('tool.list', SHOP), ('oauth2.client.list', SHOP)):
            node.ask(f'starling.{procedure}', *arguments)
    for realm in (MASTER, 'com.example.prototype', SSO, SHOP, CONFIGURED):
        node.ask('starling.realm.export', realm, secrets=True)
        node.ask('starling.key.jwks', realm)
    node.ask('starling.ticket.list', SHOP, 'ann')
    events = fill_events(node) if is_known(node.tree, 'consumer') else None
    portal = fill_portal(node) if is_known(node.tree, 'contract') else None
    depot = fill_depot(node) if is_known(node.tree, 'mqtt') else None
    return {'logins': logins, 'refresh': refresh, 'events': events, 'depot': depot, 'portal': portal}


def fill_events(node: SampledNode) -> dict[str, object]:
    """Stores the orders 1 to 5, of which a consumer, a bridge and a subscriber have read 1 to 3; returns what a test needs to continue."""
    def join(realm: str) -> wire.Session:
        return wire.Session(wire.RawSocket(node.address('raw-tcp')), realm)

    history = {'uri': ORDERS, 'durable': True, 'time': KEPT}
    node.call('starling.realm.apply', {'uri': PLANT, 'security_enabled': False, 'event_history': [history]})
    node.call('starling.realm.apply', {'uri': CENTRE, 'security_enabled': False})
    node.call('starling.consumer.create', PLANT, {'name': 'billing', 'topic': ORDERS, 'procedure': 'com.example.bill', 'start': 'earliest'})
    bridge = {'name': 'centre', 'realms': [
        {'uri': PLANT, 'remote_uri': CENTRE, 'topics': [{'uri': ORDERS, 'as': 'com.example.pushed', 'direction': 'out', 'durable': True}]},
        {'uri': CENTRE, 'remote_uri': PLANT, 'topics': [{'uri': 'com.example.pulled', 'as': ORDERS, 'direction': 'in', 'durable': True}]}]}
    with join(PLANT) as watcher:  # In a cluster the bridge may start on the other node, a moment later.
        watcher.subscribe('wamp.session.on_join')
        node.call('starling.bridge.load', {**bridge, 'urls': [f"ws://{node.ready['listeners']['http']}/ws"]})
        watcher.expect(wire.EVENT)
    with join(PLANT) as publisher, join(PLANT) as subscriber, join(PLANT) as worker, join(CENTRE) as centre:
        subscriber.subscribe(ORDERS, x_after='earliest')
        centre.subscribe('com.example.', match='prefix')
        registration = worker.register('com.example.bill')
        for order in (1, 2, 3):
            publisher.publish(ORDERS, [order])
            position = subscriber.expect(wire.EVENT)[3]['x_place']
            worker.send(wire.YIELD, worker.expect(wire.INVOCATION)[1], {})
            assert [centre.receive(60)[4] for _ in bridge['realms']] == [[order], [order]]
        worker.send(wire.UNREGISTER, worker.next(), registration)
        worker.expect(wire.UNREGISTERED)
        node.call('starling.bridge.pause', 'centre')
        for order in (4, 5):
            publisher.publish(ORDERS, [order])
        publisher.publish('com.example.state', ['open'], retain=True)
    return {'position': position, 'bridge': bridge}


def fill_portal(node: SampledNode) -> dict[str, object]:
    """Stores an enforced contract, a call policy and a browser login; returns the login's cookie, and how long it is valid."""
    node.call('starling.realm.apply', {
        'uri': PORTAL, 'authmethods': ['cookie', 'password', 'wampcra'], 'users': [{'username': 'ann', 'password': SECRET}],
        'sources': [{'usernames': 'all', 'authmethod': method} for method in ('cookie', 'password', 'wampcra')],
        'grants': [{'permissions': ['wamp.call', 'wamp.register'], 'roles': 'all', 'uri': 'portal.', 'match': 'prefix'}]})
    node.call('starling.contract.load', PORTAL, {
        'name': 'portal', 'version': '1.0.0', 'types': {'Count': {'type': 'integer', 'minimum': 1}},
        'procedures': {'portal.order': {'arguments': {'properties': {'count': {'$ref': '#/types/Count'}}, 'required': ['count']}}}})
    node.run('validation', 'set', PORTAL, 'enforce', '--authid', 'root', '--authmethod', 'wampcra', '--secret-file', node.file('secret', SECRET))
    node.call('starling.policy.load', PORTAL, {'name': 'orders', 'uri': 'portal.order', 'wait': '30s'})
    browser = wire.WebSocket(node.address('http'), upgrade=False)
    _, headers = browser.upgrade(['wamp.2.json'], Origin=f"http://{node.ready['listeners']['http']}")
    with wire.Session.log_in(browser, PORTAL, 'ann', 'cookie', 'password', secret=SECRET):
        polling.until(lambda: node.call('starling.openid.login.list', PORTAL)['args'][0], 'the login is stored')
    node.ask('starling.contract.get', PORTAL, 'portal')
    node.ask('starling.policy.get', PORTAL, 'orders')
    return {'cookie': headers['set-cookie'].partition(';')[0], 'valid_until': int(time.time()) + 399 * 86400}


def queue_stops(node: SampledNode) -> None:
    with socket.create_connection(node.address('mqtt'), 60) as device, device.makefile('rb') as replies:
        device.sendall(mqtt_packets.resume('van') + mqtt_packets.subscribe('depot/route'))
        assert replies.read(9) == bytes.fromhex('20020000 9003000101')  # CONNACK and SUBACK
    polling.until(lambda: not node.call('starling.mqtt.session.get', DEPOT, 'van')['args'][0]['online'], 'the van is offline')
    with wire.Session(wire.RawSocket(node.address('raw-tcp')), DEPOT) as session:
        for stop in ('first stop', 'second stop'):
            session.publish('depot.route', [stop])
    polling.until(lambda: node.call('starling.mqtt.session.get', DEPOT, 'van')['args'][0]['queued'] == 2, 'both stops are queued')


def fill_depot(node: SampledNode) -> dict[str, object]:
    """Stores the integrations' documents, a dead letter and an offline MQTT session, and then a backup; returns the realm."""
    histories = [{'uri': uri, 'durable': True, 'time': KEPT} for uri in ('depot.parcels', 'depot.failed', 'depot.shipped')]
    node.call('starling.realm.apply', {'uri': DEPOT, 'security_enabled': False, 'event_history': histories})
    login = ('--authid', 'root', '--authmethod', 'wampcra', '--secret-file', node.file('secret', SECRET))
    unused = 'http://127.0.0.1:9'  # Nothing calls the connector, and the webhook's topic has no events.
    node.call('starling.connector.load', DEPOT, {'name': 'billing', 'base_url': unused, 'procedures': [{'uri': 'depot.invoice', 'path': '/invoices/{id}'}]})
    node.run('webhook', 'add', DEPOT, 'partner', 'depot.shipped', unused, *login)
    node.call('starling.graphql.load', DEPOT, {'name': 'depot', 'schema': 'type Query { invoice(id: ID!): String @call(procedure: "depot.invoice") }'})
    node.call('starling.rabbitmq.load', {'name': 'shipped', 'realm': DEPOT, 'out': [{'topic': 'depot.shipped', 'exchange': 'depot', 'durable': True}]})
    node.call('starling.consumer.create', DEPOT, {
        'name': 'labels', 'topic': 'depot.parcels', 'procedure': 'depot.label', 'start': 'earliest', 'attempts': 1, 'dead_letter': 'depot.failed'})
    queue_stops(node)
    with wire.Session(wire.RawSocket(node.address('raw-tcp')), DEPOT) as session:
        session.publish('depot.parcels', [7])  # First, because the invocation could overtake the acknowledgement.
        session.register('depot.label')
        session.send(wire.ERROR, wire.INVOCATION, session.expect(wire.INVOCATION)[1], {}, 'depot.error.no_paper')
        polling.until(lambda: node.call('starling.consumer.dead_letter.list', DEPOT, 'labels')['args'][0], 'the parcel is a dead letter')
    for procedure, *arguments in (('connector.get', DEPOT, 'billing'), ('connector.reveal_keys', DEPOT, 'webhook-partner'), ('graphql.get', DEPOT, 'depot'),
                                  ('rabbitmq.get', 'shipped'), ('consumer.dead_letter.list', DEPOT, 'labels')):
        node.ask(f'starling.{procedure}', *arguments)
    node.call('starling.backup.create', {'filename': 'sample', 'events': True})
    return {'realm': DEPOT}


def keep(node, folder, **more):
    """Stops a node, and keeps its data and what it has told."""
    assert node.stop(300) == 0, node.log()
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    shutil.copytree(node.data, folder / 'data', ignore=lambda _, names: {name for name in names if pathlib.Path(name) in NEVER})
    for empty in [path for path in folder.rglob('*') if path.is_dir() and not any(path.iterdir())]:
        (empty / '.gitkeep').touch()  # The name of such a folder is data, but Git stores only files.
    told = {'realms': [DECLARED], 'told': node.told, **more}
    (folder / 'told.json').write_text(json.dumps(told, indent=1, sort_keys=True) + '\n', encoding='utf-8')
    print(folder, sum(path.stat().st_size for path in folder.rglob('*')), 'bytes')


def keep_five(tree: pathlib.Path, folder: pathlib.Path, *common: str) -> None:
    with contextlib.ExitStack() as stack:
        nodes = {name: stack.enter_context(SampledNode(tree, *common, f'node.name={name}', f'listeners.cluster.bind=127.0.0.1:{port}', 'cluster.join=127.0.0.1:17991'))
                 for port, name in enumerate('abcde', 17991)}
        first = nodes['a']
        first.add_administrator()
        first.call('starling.realm.apply', {'uri': DEPOT, 'security_enabled': False})
        await_converged(lambda: first.call('starling.cluster.status')['args'][0], nodes)
        queue_stops(first)
        for name, node in nodes.items():
            keep(node, folder / name, depot={'realm': DEPOT}, cluster={'secret': KEY})


def keep_tasks(tree: pathlib.Path, folder: pathlib.Path) -> None:
    """Stores a task in each state. A task's key and argument are the name of its state."""
    with SampledNode(tree) as node:
        node.add_administrator()
        node.call('starling.realm.apply', {
            'uri': SHOP, 'authmethods': ['wampcra'], 'users': [{'username': 'ann', 'password': SECRET}],
            'sources': [{'usernames': 'all', 'authmethod': 'wampcra'}],
            'grants': [{'permissions': ['wamp.call', 'wamp.register'], 'roles': 'all', 'uri': 'shop.export'}]})
        node.call('starling.policy.load', SHOP, {
            'name': 'exports', 'uri': 'shop.export', 'durable': True, 'tasks': {'deadline': '365d', 'keep': '365d'}})
        ann, worker = (wire.Session.log_in(wire.RawSocket(node.address('raw-tcp')), SHOP, 'ann', 'wampcra', secret=SECRET) for _ in range(2))
        ids: dict[str, str] = {}

        def start(state: str) -> None:
            ids[state] = ann.expect(wire.RESULT, ann.call('starling.task.start', ['shop.export', [state], {}], {'key': state}))[3][0]['id']

        def attempt(state: str) -> int:
            start(state)
            request = worker.expect(wire.INVOCATION)[1]
            worker.send(wire.YIELD, request, {'progress': True}, ['first row'], {'x_checkpoint': 1})
            return request

        def is_stored(state: str) -> bool:
            task = ann.expect(wire.RESULT, ann.call('starling.task.get', [ids[state]]))[3][0]
            return task['state'] == state and task['output_count'] == 1

        with ann:
            with worker:
                worker.register('shop.export')
                worker.send(wire.YIELD, attempt('completed'), {}, ['all rows'])
                worker.send(wire.ERROR, wire.INVOCATION, attempt('failed'), {}, 'shop.error.no_paper')
                attempt('running')
                polling.until(lambda: all(map(is_stored, ids)), 'the attempts are stored')
            start('waiting')
            start('canceled')
            ann.expect(wire.RESULT, ann.call('starling.task.cancel', [ids['canceled']]))
        keep(node, folder, ids=ids, written=int(time.time()))


def keep_mqtt_bridge(tree: pathlib.Path, folder: pathlib.Path) -> None:
    """Stores a paused rule that has sent the parcels 1 to 3 of 5, and that has a subscription. A second node is the broker."""
    def join(node: SampledNode) -> wire.Session:
        return wire.Session(wire.RawSocket(node.address('raw-tcp')), DEPOT)

    def open_depot(node: SampledNode) -> None:
        node.add_administrator()
        node.call('starling.realm.apply', {'uri': DEPOT, 'security_enabled': False, 'event_history': [{'uri': 'depot.parcels', 'durable': True, 'time': KEPT}]})

    with SampledNode(tree) as broker, SampledNode(tree, f"mqtt-bridge.connections.default.urls=mqtt://{broker.ready['listeners']['mqtt']}") as node:
        open_depot(broker)
        open_depot(node)
        with join(node) as publisher, join(broker) as remote:
            remote.subscribe('remote.parcels')
            node.call('starling.mqtt_bridge.load', {
                'name': 'parcels', 'realm': DEPOT, 'out': [{'topic': 'depot.parcels', 'remote': 'remote/parcels', 'durable': True}],
                'in': [{'remote': 'meters/', 'topic': 'depot.meters.', 'match': 'prefix'}]})
            session, = polling.until(
                lambda: [each for each in broker.call('starling.mqtt.session.list', DEPOT)['args'][0] if each['subscriptions']], 'the rule has subscribed')
            for parcel in (1, 2, 3):
                publisher.publish('depot.parcels', [parcel])
                assert remote.expect(wire.EVENT)[4] == [parcel]
            polling.until(lambda: node.call('starling.mqtt_bridge.status')['args'][0][0]['sent'] == 3, 'the broker has acknowledged the parcels')
            node.call('starling.mqtt_bridge.pause', 'parcels')
            polling.until(lambda: not broker.call('starling.mqtt.session.get', DEPOT, session['id'])['args'][0]['online'], 'the rule has disconnected')
            for parcel in (4, 5):
                publisher.publish('depot.parcels', [parcel])
        node.ask('starling.mqtt_bridge.get', 'parcels')
        keep(node, folder, client_id=session['client_id'])


def imitating(uri: str) -> dict[str, object]:
    """Returns a realm with Bondy's behavior, histories that are replicated across zones, and unsalted secrets."""
    return {
        'uri': uri, 'compatibility': 'bondy', 'relay_custom_attributes': ['_trace'], 'authmethods': ['wampcra'],
        'event_history': [{'uri': f'zoned.{mode}', 'durable': True, 'copies': 2, 'zone_replication': mode} for mode in ('strict', 'async')],
        'users': [{'username': name, 'password': {'protocol': 'cra', 'data': {'secret': SECRET}}} for name in ('ann', 'bob', 'eve')],
        'sources': [{'usernames': 'all', 'authmethod': 'wampcra'}]}


def issue_marked_tickets(node: SampledNode) -> dict[str, str]:
    """Returns a ticket of ann for each kind of mark in an id, and the refresh token of the login that has issued one."""
    def issue(method: str, secret: str, **keywords: str) -> str:
        with wire.Session.log_in(wire.RawSocket(node.address('raw-tcp')), SHOP, 'ann', method, secret=secret) as ann:
            return str(ann.expect(wire.RESULT, ann.call('starling.ticket.issue', [], keywords))[3][0]['ticket'])

    for realm in REALMS:
        node.call('starling.realm.apply', realm)
    node.call('starling.api.load', API)
    tokens = node.post('/shop/oauth/token', grant_type='password', username='ann', password=SECRET)
    return {'key': issue('wampcra', SECRET, device_id='phone'), 'client': issue('wampcra', SECRET, client_id='app'),
            'token': issue('oauth2', tokens['access_token'], device_id='desk'), 'refresh': tokens['refresh_token']}


def leave_order_open(node: SampledNode) -> None:
    """Lets a consumer process the orders 1 and 3, but not 2."""
    node.call('starling.realm.apply', {'uri': PLANT, 'security_enabled': False, 'event_history': [{'uri': ORDERS, 'durable': True, 'time': KEPT}]})
    with wire.Session(wire.RawSocket(node.address('raw-tcp')), PLANT) as worker:
        for order in (1, 2, 3):
            worker.publish(ORDERS, [order])
        worker.register('com.example.bill')
        node.call('starling.consumer.create', PLANT, {
            'name': 'billing', 'topic': ORDERS, 'procedure': 'com.example.bill', 'start': 'earliest', 'window': 3})
        for invocation in [worker.expect(wire.INVOCATION) for _ in range(3)]:
            if invocation[4] != [2]:
                worker.send(wire.YIELD, invocation[1], {})
        polling.until(lambda: node.call('starling.consumer.get', PLANT, 'billing')['args'][0]['pending'] == 1, 'two orders are processed')


def keep_forms(tree: pathlib.Path, folder: pathlib.Path) -> None:
    """Stores configured realms that were changed and deleted at runtime, tickets with marks, and a consumer with an open event."""
    changed, deleted, created = (imitating(f'com.example.{name}') for name in ('changed', 'deleted', 'created'))
    with SampledNode(tree, 'security.ticket.authmethods=[wampcra, oauth2]', realms=[changed, deleted]) as node:
        node.add_administrator()
        node.call('starling.realm.apply', created)
        node.call('starling.realm.delete', deleted['uri'], force=True)
        node.call('starling.realm.update', changed['uri'], {'relay_custom_attributes': ['_span']})
        node.call('starling.history.set', changed['uri'], {'uri': 'zoned.strict', 'events': 77})
        node.call('starling.user.update', changed['uri'], 'ann', {'password': LATER})
        node.call('starling.user.delete', changed['uri'], 'bob')
        tickets = issue_marked_tickets(node)
        leave_order_open(node)
        for realm in (changed, created):
            node.ask('starling.realm.export', realm['uri'])
        node.call('starling.backup.create', {'filename': 'sample', 'events': True})
        keep(node, folder, realms=[changed, deleted], tickets=tickets)


def main(tree, folder):
    with SampledNode(tree) as node:
        keep(node, folder / 'alone', **fill(node))
    with SampledNode(tree, f'store.keys={KEY}') as node:
        keep(node, folder / 'sealed', **fill(node), keys=KEY)
    if not is_known(tree, 'cluster'):
        return
    common = ('cluster.name=sample', f'cluster.secret={KEY}')
    with SampledNode(tree, *common, 'node.name=a', f'listeners.cluster.bind={ADDRESSES[0]}') as first:
        with SampledNode(tree, *common, 'node.name=b', f'listeners.cluster.bind={ADDRESSES[1]}', f'cluster.join={ADDRESSES[0]}') as second:
            more = fill(second)
            assert second.stop(300) == 0, second.log()
        first.told = second.told
        keep(first, folder / 'clustered', **more, cluster={'secret': KEY, 'address': ADDRESSES[0]})
    if is_known(tree, 'contract'):
        keep_five(tree, folder / 'five', *common)
    if is_known(tree, 'task'):
        keep_tasks(tree, folder / 'tasks')
    if is_known(tree, 'mqtt-bridge'):
        keep_mqtt_bridge(tree, folder / 'mqtt-bridge')
        keep_forms(tree, folder / 'forms')


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*(pathlib.Path(argument).resolve() for argument in sys.argv[1:]))
