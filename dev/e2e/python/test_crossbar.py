"""Autobahn, used as applications for Crossbar.io use it, against a cluster of two nodes."""

import asyncio
import base64

import pytest
import txaio

txaio.use_asyncio()

from autobahn.asyncio.wamp import ApplicationSession  # noqa: E402 (txaio chooses first)
from autobahn.asyncio.websocket import WampWebSocketClientFactory  # noqa: E402
from autobahn.wamp import auth  # noqa: E402
from autobahn.wamp.cryptobox import Key, KeyRing  # noqa: E402
from autobahn.wamp.cryptosign import CryptosignKey  # noqa: E402
from autobahn.wamp.exception import ApplicationError  # noqa: E402
from autobahn.wamp.serializer import CBORSerializer, JsonSerializer, MsgPackSerializer  # noqa: E402
from autobahn.wamp.types import ComponentConfig, PublishOptions, RegisterOptions, SubscribeOptions  # noqa: E402

from harness.node import Node  # noqa: E402

DEADLINE = 60
SIGNING_KEY = CryptosignKey.from_bytes(bytes([7] * 32))
ENCRYPTION_KEY = base64.b64encode(bytes([9] * 32)).decode()
ACKNOWLEDGE = PublishOptions(acknowledge=True)
NODE = """
cluster: {{name: crossbar, secret: 0123456789abcdef}}
listeners:
  http:
    bind: "127.0.0.1:0"
    extra-paths: [/backend]
    default-realm: shop
    login-headers: [cookie]
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{bind: "127.0.0.1:0"}}
  cluster: {{bind: "127.0.0.1:0"}}
"""
REALMS = """
realms:
  - uri: shop
    compatibility: crossbar
    grant_precedence: most_specific
    authmethods: [anonymous, ticket, wampcra, cryptosign]
    event_history: [{{uri: com.log}}]
    groups: [{{name: backend}}, {{name: public}}, {{name: customer}}]
    users:
      - username: joe
        groups: [backend]
        password: {{protocol: cra, data: {{secret: secret1}}}}
        authorized_keys: [PUBLIC_KEY]
    sources:
      - {{usernames: anonymous, authmethod: anonymous, listener: http, path: /ws, role: public}}
      - {{usernames: anonymous, authmethod: anonymous, listener: http, path: /backend, role: backend}}
      - {{usernames: [joe], authmethod: wampcra, listener: http, path: /backend}}
      - {{usernames: [joe], authmethod: cryptosign, listener: http}}
      - {{usernames: all, authmethod: ticket, listener: http, authenticator: {{procedure: com.login}}}}
    dynamic_authorizers: [{{roles: [customer], procedure: com.authorize}}]
    grants:
      - roles: [backend]
        permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe, starling.force_reregister]
        uri: any
      - {{roles: [public], permissions: [wamp.call, wamp.register], uri: com., match: prefix}}
      - {{roles: [backend], permissions: [wamp.register], resources: [{{uri: com.login}}, {{uri: com.authorize}}]}}
      - {{roles: [public], permissions: [wamp.call], uri: com.admin., match: prefix, effect: deny}}
      - {{roles: [public], permissions: [wamp.call, starling.disclose_caller], uri: com.admin.status}}
  - uri: outlet
    authmethods: [ticket]
    sources: [{{usernames: all, authmethod: ticket}}]
    dynamic_authenticator: {{procedure: com.login, realm: shop}}
""".replace('PUBLIC_KEY', SIGNING_KEY.public_key())


@pytest.fixture(scope='module')
def nodes():
    with Node(NODE + REALMS, node__name='one') as one, Node(NODE, node__name='two', cluster__join=one.ready['listeners']['cluster']) as two:

        async def replicated():
            while not await can_join(two):
                await asyncio.sleep(0.1)

        run(replicated())
        yield one, two


def run(coroutine):
    async def within_deadline():
        txaio.config.loop = asyncio.get_running_loop()
        try:
            await asyncio.wait_for(coroutine, DEADLINE)
        finally:
            await asyncio.gather(*[session.close() for session in Session.open])
            Session.open.clear()

    asyncio.run(within_deadline())


class Refused(Exception):
    pass


class Session(ApplicationSession):
    open = []

    def onConnect(self):
        login = self.config.extra
        self.join(self.config.realm, [login['method']], login['authid'], authextra=login['authextra'])

    def onChallenge(self, challenge):
        return self.config.extra['answer'](challenge)

    def onJoin(self, details):
        self.details = details
        self.left = asyncio.get_running_loop().create_future()
        Session.open.append(self)
        self.config.extra['joined'].set_result(self)

    def onLeave(self, details):
        if self.config.extra['joined'].done():
            self.left.set_result(details.reason)
        else:
            self.config.extra['joined'].set_exception(Refused(details.reason, details.message))
        self.disconnect()

    def onDisconnect(self):
        if not self.config.extra['joined'].done():
            self.config.extra['joined'].set_exception(Refused('closed'))

    def onUserError(self, failure, message):
        pass

    async def close(self):
        if self.is_attached():
            self.leave()
        return await self.left


async def join(node, path='/backend', realm='shop', method='anonymous', authid=None, authextra=None, answer=None, serializer=JsonSerializer, headers=None):
    loop = asyncio.get_running_loop()
    login = {'method': method, 'authid': authid, 'authextra': authextra, 'answer': answer, 'joined': loop.create_future()}
    host, port = node.address('http')
    factory = WampWebSocketClientFactory(
        lambda: Session(ComponentConfig(realm, login)), url=f'ws://{host}:{port}{path}', serializers=[serializer()], headers=headers
    )
    await loop.create_connection(factory, host, port)
    return await login['joined']


async def can_join(node):
    try:
        return await join(node)
    except Refused:
        return None


async def outcome(request):
    try:
        return await request
    except ApplicationError as error:
        return error.error


async def until_routed(caller, procedure, *args):
    """Waits until the caller's node knows a registration, and with it the earlier routes of the callee's node."""
    while (result := await outcome(caller.call(procedure, *args))) == 'wamp.error.no_such_procedure':
        await asyncio.sleep(0.02)
    return result


async def serve_logins(node):
    calls = []

    def login(realm, authid, details):
        calls.append((realm, details))
        if details['ticket'] != 'right':
            raise ApplicationError('com.invalid_ticket', 'try again')
        return {'realm': 'outlet' if authid == 'bob' else 'shop', 'role': 'customer', 'extra': {'floor': 3}, 'cache': True}

    backend = await join(node)
    await backend.register(login, 'com.login', RegisterOptions(force_reregister=True))
    return backend, calls


def ticket(authid, secret='right'):
    return {'method': 'ticket', 'authid': authid, 'answer': lambda _: secret}


def test_an_authenticator_assigns_the_realm_and_sees_allowed_headers(nodes):
    async def scenario():
        _, calls = await serve_logins(nodes[0])
        bob = await join(nodes[0], realm=None, headers={'Cookie': 'id=1', 'X-Other': 'hidden'}, **ticket('bob'))

        assert (bob.details.realm, bob.details.authrole) == ('outlet', 'customer')
        realm, details = calls[0]
        assert realm is None
        assert details['transport']['http_headers_received'] == {'cookie': 'id=1'}
        with pytest.raises(Refused) as refusal:
            await join(nodes[0], **ticket('eve', 'wrong'))
        assert refusal.value.args == ('com.invalid_ticket', 'try again')

    run(scenario())


def test_session_events_and_goodbye(nodes):
    async def scenario():
        backend, _ = await serve_logins(nodes[0])
        joins, leaves = asyncio.Queue(), asyncio.Queue()
        await backend.subscribe(joins.put_nowait, 'wamp.session.on_join')
        await backend.subscribe(lambda *args: leaves.put_nowait(args), 'wamp.session.on_leave')
        ann = await join(nodes[0], authextra={'password': 'private'}, **ticket('ann'))

        while (details := await joins.get())['session'] != ann.details.session:
            pass
        assert details['authextra'] == {'floor': 3}
        assert await backend.call('wamp.session.get', ann.details.session) == details
        assert await ann.close() == 'wamp.close.normal'
        while (args := await leaves.get())[0] != ann.details.session:
            pass
        assert len(args) == 1

    run(scenario())


def test_static_logins_depend_on_the_path(nodes):
    cra = {'method': 'wampcra', 'authid': 'joe', 'answer': lambda challenge: auth.compute_wcs('secret1', challenge.extra['challenge']).decode()}

    def sign(challenge):
        assert challenge.extra['channel_binding'] is None
        return SIGNING_KEY.sign_challenge(challenge)

    async def scenario():
        assert (await join(nodes[0], '/ws')).details.authrole == 'public'
        assert (await join(nodes[0], '/backend', **cra)).details.authprovider == 'static'
        with pytest.raises(Refused, match='no_auth_method'):
            await join(nodes[0], '/ws', **cra)
        joe = await join(nodes[0], realm=None, method='cryptosign', authextra={'pubkey': SIGNING_KEY.public_key()}, answer=sign)
        assert (joe.details.realm, joe.details.authid) == ('shop', 'joe')

    run(scenario())


def test_the_most_specific_rule_wins_and_an_authorizer_serves_one_role(nodes):
    async def scenario():
        backend, _ = await serve_logins(nodes[0])
        await backend.register(lambda *_: True, 'com.authorize')
        for procedure in ('com.news', 'com.admin.status', 'com.admin.reset', 'org.other'):
            await backend.register(lambda details: details.caller_authrole, procedure, RegisterOptions(details=True))
        public, ann = await join(nodes[0], '/ws'), await join(nodes[0], **ticket('ann'))

        assert await public.call('com.news') is None
        assert await public.call('com.admin.status') == 'public'
        assert await outcome(public.call('com.admin.reset')) == 'wamp.error.not_authorized'
        assert await outcome(public.call('org.other')) == 'wamp.error.not_authorized'
        assert await ann.call('org.other') is None

    run(scenario())


def test_get_events_returns_the_newest(nodes):
    async def scenario():
        session = await join(nodes[0])
        subscription = await session.subscribe(lambda _: None, 'com.log')
        for number in range(30):
            await session.publish('com.log', number, options=ACKNOWLEDGE)

        for arguments, count in (([20], 20), ([], 10)):
            events = await session.call('wamp.subscription.get_events', subscription.id, *arguments)
            assert [event['args'][0] for event in events] == list(range(29, 29 - count, -1))

    run(scenario())


def test_force_reregister_replaces_a_callee_on_another_node(nodes):
    async def scenario():
        old, new, public = await join(nodes[0]), await join(nodes[1]), await join(nodes[1], '/ws')
        force = RegisterOptions(force_reregister=True)
        await old.register(lambda: 'old', 'com.version')
        await until_routed(new, 'com.version')

        assert await outcome(public.register(lambda: 'public', 'com.version', force)) == 'wamp.error.procedure_already_exists'
        await new.register(lambda: 'new', 'com.version', force)
        while await outcome(old.call('com.version')) != 'new':
            await asyncio.sleep(0.02)
        assert await old.close() == 'wamp.close.normal'  # It has survived the revocation.

    run(scenario())


@pytest.mark.parametrize('sending, receiving', [(JsonSerializer, CBORSerializer), (CBORSerializer, MsgPackSerializer), (MsgPackSerializer, JsonSerializer)])
def test_encrypted_payloads_cross_nodes_and_serializers(nodes, sending, receiving):
    def fail():
        raise ApplicationError('com.secret.error', 'reason')

    async def scenario():
        sender, receiver = await join(nodes[0], serializer=sending), await join(nodes[1], serializer=receiving)
        prefix = f'com.secret.{sending.SERIALIZER_ID}'
        for session in (sender, receiver):
            keys = KeyRing()
            keys.set_key('com.secret.', Key(originator_priv=ENCRYPTION_KEY, responder_priv=ENCRYPTION_KEY))
            session.set_payload_codec(keys)
        events = asyncio.Queue()
        await receiver.subscribe(lambda text, details: events.put_nowait((text, details.enc_algo)), f'{prefix}.topic', SubscribeOptions(details=True))
        await receiver.register(fail, f'{prefix}.fail')
        await receiver.register(lambda number, details: [number + 1, details.enc_algo], f'{prefix}.next', RegisterOptions(details=True))

        assert await until_routed(sender, f'{prefix}.next', 1) == [2, 'cryptobox']
        with pytest.raises(ApplicationError) as error:
            await sender.call(f'{prefix}.fail')
        assert (error.value.args, error.value.enc_algo) == (('reason',), 'cryptobox')
        await sender.publish(f'{prefix}.topic', 'hello', options=ACKNOWLEDGE)
        assert await events.get() == ('hello', 'cryptobox')

    run(scenario())
