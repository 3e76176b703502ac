"""Messages get lost in each way between two nodes, and somebody who may only look asks a third one why."""

import base64
import contextlib
import json
import threading
import urllib.request

import pytest

from harness.node import await_converged
from e2e.cluster.operated import PASSWORD, ask, cluster, comes_true, until
from harness.wire import CALL, ERROR, INVOCATION, MSGPACK, PUBLISH, REGISTER, RESULT, SUBSCRIBE, YIELD, Closed

MASTER, SHOP, QUIET, TIGHT, ASKING = 'starling.master', 'com.shop', 'com.quiet', 'com.tight', 'com.asking'
GUARDED, SITE = 'com.guarded', 'com.site'
LONG = ['x' * 2_000]
SHORT_MESSAGES = {'length_exponent': 0}  # 512 bytes
EVERYTHING = ['wamp.call', 'wamp.register', 'wamp.publish', 'wamp.subscribe']


def realm(uri, **more):
    return {
        'uri': uri,
        'users': [{'username': name, 'password': PASSWORD} for name in ('ann', 'bob', 'keeper')],
        'sources': [{'usernames': 'all', 'authmethod': method} for method in ('password', 'wampcra')],
        'grants': [
            {'roles': 'all', 'permissions': EVERYTHING, 'uri': 'com.', 'match': 'prefix'},
            {'roles': 'ann', 'permissions': ['wamp.call', 'wamp.publish'], 'uri': 'net.', 'match': 'prefix'},
            {'roles': 'keeper', 'permissions': ['wamp.call'], 'uri': 'starling.', 'match': 'prefix'}],
        **more}


REALMS = [
    realm(SHOP),
    realm(QUIET),
    realm(SITE),
    realm(GUARDED, sources=[{'usernames': ['ann'], 'authmethod': 'password'},
                            {'usernames': ['bob'], 'authmethod': 'password', 'cidr': '192.0.2.0/24'}]),
    realm(TIGHT, disclosure='never', limits={'message_rate_per_session': 2, 'flood_factor': 0, 'payload_size': 1024, 'pending_calls': 1}),
    realm(ASKING, dynamic_authorizer={'procedure': 'com.nobody.authorizes'})]


@pytest.fixture(scope='module')
def three():
    quick_passwords = {'security__scram_kdf': 'pbkdf2', 'security__pbkdf_iterations': 4096}
    limits = {'limits__outbound_soft': '1MiB', 'limits__outbound_hard': '2MiB', 'limits__message_size': '256KiB', 'bridges__backlog': '64KiB'}
    with cluster('abc', realms=json.dumps(REALMS), limits__trace_rate=10_000, **limits, **quick_passwords) as nodes:
        token = (nodes['a'].data / 'bootstrap-token').read_text(encoding='utf-8').strip()
        with nodes['a'].join(MASTER, 'bootstrap', token) as first:
            ask(first, 'starling.user.add', {'username': 'olga', 'password': PASSWORD, 'groups': ['observers']})
            ask(first, 'starling.user.add', {'username': 'root', 'password': PASSWORD, 'groups': ['administrators']})
        with nodes['a'].join(MASTER, 'root') as root:
            await_converged(lambda: ask(root, 'starling.cluster.status'), nodes)
        nodes['c'].run('olga', MASTER, 'why', 'dropped').check_returncode()
        with nodes['c'].join(MASTER, 'olga') as olga:
            until(lambda: not ask(olga, 'starling.top')['unreachable'])
        yield nodes


@pytest.fixture(scope='module')
def trace(three):
    """All that an observer on the third node has seen."""
    seen, begun = [], threading.Event()
    with three['c'].join(MASTER, 'olga') as olga:
        def follow():
            with contextlib.suppress(Closed, OSError):
                while (message := olga.receive(60))[0] == RESULT:
                    seen.extend(*message[3:4] or [[]])
                    begun.set()
        olga.call('starling.trace', receive_progress=True)
        threading.Thread(target=follow, daemon=True).start()
        assert begun.wait(60)
        yield seen


class Scene(contextlib.ExitStack):
    """Ann sends on the first node, Bob receives on the second; ``uri`` is theirs alone."""

    def __init__(self, nodes, name):
        super().__init__()
        self.nodes, self.uri = nodes, f'com.{name}'

    def ann(self, realm=SHOP, **connection):
        return self.enter_context(self.nodes['a'].join(realm, 'ann', **connection))

    def bob(self, realm=SHOP, **connection):
        return self.enter_context(self.nodes['b'].join(realm, 'bob', **connection))

    def subscriber(self, **connection):
        bob = self.bob(**connection)
        bob.subscribe(self.uri)
        self._await_routes(SHOP)
        return bob

    def callee(self, realm=SHOP, **options):
        bob = self.bob(realm)
        bob.register(self.uri, **options)
        self._await_routes(realm)
        return bob

    def _await_routes(self, realm):
        """Routes of a realm get to other nodes in their order."""
        self.bob(realm).register(probe := f'{self.uri}.probe')

        def is_routed():
            with self.nodes['a'].join(realm, 'ann') as ann:
                return ann.expect(ERROR, CALL, ann.call(probe, timeout=1))[4] == 'wamp.error.timeout'
        until(is_routed)

    def send(self, session, kind, *payload, times=1, **options):
        for _ in range(times):
            session.send(kind, session.next(), options, self.uri, *payload)


KINDS = []


def planted(cause, remembered=True):
    """A way to lose a message. What its publisher wants, or nobody waits for, is only in traces."""
    return lambda plant: KINDS.append(pytest.param(plant, cause, remembered, id=plant.__name__))


@planted('no_subscription', remembered=False)
def nobody_has_subscribed(scene):
    scene.send(scene.ann(), PUBLISH)


@planted('publisher_excluded', remembered=False)
def the_publisher_is_the_subscriber(scene):
    scene.send(scene.subscriber(), PUBLISH)


@planted('not_listed', remembered=False)
def the_subscriber_is_excluded(scene):
    scene.subscriber()
    scene.send(scene.ann(), PUBLISH, exclude_authid=['bob'])


@planted('not_listed', remembered=False)
def the_subscriber_is_not_eligible(scene):
    scene.subscriber()
    scene.send(scene.ann(), PUBLISH, eligible_authrole=['nobody'])


@planted('repeated', remembered=False)
def the_publication_is_a_repetition(scene):
    scene.subscriber()
    scene.send(scene.ann(), PUBLISH, times=2, x_id='seven')


@planted('slow_reader')
def the_subscriber_does_not_read(scene):
    scene.subscriber()
    ann = scene.ann()
    for _ in range(200):
        ann.publish(scene.uri, ['x' * 60_000])


@planted('too_long')
def the_event_is_longer_than_the_subscriber_takes(scene):
    scene.subscriber(**SHORT_MESSAGES)
    scene.send(scene.ann(), PUBLISH, LONG)


@planted('not_serializable')
def the_serializer_of_the_subscriber_has_no_such_number(scene):
    scene.subscriber(codec=MSGPACK)
    scene.send(scene.ann(), PUBLISH, [10 ** 400])


@planted('not_authorized')
def the_publisher_lacks_the_right(scene):
    scene.uri = 'org.published'
    scene.send(scene.ann(), PUBLISH)


@planted('not_authorized')
def the_subscriber_lacks_the_right(scene):
    scene.uri = 'org.subscribed'
    scene.send(scene.bob(), SUBSCRIBE)


@planted('not_authorized')
def the_caller_lacks_the_right(scene):
    scene.uri = 'org.called'
    scene.send(scene.ann(), CALL)


@planted('authorization_failed')
def the_authorizer_is_away(scene):
    scene.uri = 'org.asked'
    scene.send(scene.ann(ASKING), CALL)


@planted('invalid_uri')
def the_topic_is_malformed(scene):
    scene.uri = 'com..empty'
    scene.send(scene.ann(), PUBLISH)


@planted('invalid_argument')
def an_option_is_malformed(scene):
    scene.send(scene.ann(), PUBLISH, exclude_me='no')
    scene.uri = None  # of a message that cannot be read


@planted('option_disallowed')
def the_realm_forbids_disclosure(scene):
    scene.send(scene.ann(TIGHT), PUBLISH, disclose_me=True)


@planted('rate_limited')
def the_publisher_exceeds_a_rate(scene):
    scene.send(scene.ann(TIGHT), PUBLISH, times=50)


@planted('payload_size_exceeded')
def the_payload_is_larger_than_the_limit(scene):
    scene.send(scene.ann(TIGHT), PUBLISH, LONG)


@planted('no_such_procedure')
def nobody_has_registered(scene):
    scene.send(scene.ann(), CALL)


@planted('procedure_already_exists')
def the_procedure_is_taken(scene):
    scene.callee()
    scene.send(scene.ann(), REGISTER)


@planted('limit_exceeded')
def the_caller_has_too_many_calls_open(scene):
    scene.callee(TIGHT)
    scene.send(scene.ann(TIGHT), CALL, times=2)


@planted('unavailable')
def the_callee_is_busy(scene):
    scene.callee(concurrency=1, invoke='roundrobin')
    scene.send(scene.ann(), CALL, times=2)


@planted('feature_not_supported')
def the_callee_lacks_a_feature(scene):
    scene.callee()
    scene.send(scene.ann(), CALL, ['one'], ppt_scheme='x_custom')


@planted('timeout')
def the_callee_takes_too_long(scene):
    scene.callee()
    scene.send(scene.ann(), CALL, timeout=50)


@planted('canceled')
def the_callee_leaves_before_it_answers(scene):
    bob = scene.callee()
    scene.send(scene.ann(), CALL)
    bob.expect(INVOCATION)
    bob.close()


@planted('payload_size_exceeded')
def the_result_is_longer_than_the_caller_takes(scene):
    bob = scene.callee()
    scene.send(scene.ann(**SHORT_MESSAGES), CALL)
    bob.send(YIELD, bob.expect(INVOCATION)[1], {}, LONG)


def is_among(messages, uri, cause):
    return any((message.get('uri'), message.get('cause')) == (uri, cause) for message in messages)


@pytest.mark.parametrize('plant, cause, remembered', KINDS)
@pytest.mark.long
def test_the_cause_is_named(three, trace, plant, cause, remembered):
    for attempt in ('first', 'second'):  # a trace goes on without a node that stands still for two seconds
        with Scene(three, f'{plant.__name__}.{attempt}') as scene:
            plant(scene)
            if comes_true(lambda: is_among(trace, scene.uri, cause), 20):
                break

    assert is_among(trace, scene.uri, cause)
    with three['c'].join(MASTER, 'olga') as olga:
        until(lambda: is_among(ask(olga, 'starling.why.dropped'), scene.uri, cause) == remembered)


class Tools:
    """What `why`, `trace` and `top` report on the third node, and an administrator on the first."""

    def __init__(self, olga, root, trace):
        self.olga, self.root, self.trace = olga, root, trace

    def why_event(self, uri, realm=SHOP, to='bob'):
        return ask(self.olga, 'starling.why.event', realm, uri, 'ann', to)

    def why_call(self, uri, realm=SHOP):
        return ask(self.olga, 'starling.why.call', realm, uri, 'ann')

    def await_loss(self, **fields):
        """Waits until both the trace and `why dropped` have a message with these fields."""
        until(lambda: find(ask(self.olga, 'starling.why.dropped'), **fields))
        until(lambda: find(self.trace, **fields))

    def top(self, table, **fields):
        return find(self.olga.expect(RESULT, self.olga.call('starling.top', [], {'limit': 50}))[3][0][table], **fields)

    def await_top(self, table, column, **fields):
        until(lambda: self.top(table, **fields).get(column))

    @contextlib.contextmanager
    def bridge(self, name, url, remote, **shared):
        ask(self.root, 'starling.bridge.load', {'name': name, 'urls': [url], 'realms': [
            {'uri': SITE, 'remote_uri': remote, 'authid': 'keeper', 'password': PASSWORD, **shared}]})
        yield
        self.root.expect(RESULT, self.root.call('starling.bridge.delete', [name]))


def find(rows, **fields):
    return next((row for row in rows if fields.items() <= row.items()), {})


@pytest.fixture
def tools(three, trace):
    with three['c'].join(MASTER, 'olga') as olga, three['a'].join(MASTER, 'root') as root:
        yield Tools(olga, root, trace)


@pytest.fixture
def scene(three, request):
    with Scene(three, request.function.__name__) as scene:
        yield scene


@pytest.mark.long
def test_agree_that_the_subscriber_lacks_permission(scene, tools):
    scene.uri = 'net.forbidden'
    scene.send(scene.bob(), SUBSCRIBE)

    tools.await_loss(uri=scene.uri, cause='not_authorized')
    why = tools.why_event(scene.uri)
    assert why['verdict'].endswith('bob may not subscribe: no grant allows it')
    assert why['cause'] == 'not_authorized'
    assert 'grant create' in find(why['rules'], holds=False)['remedy']


@pytest.mark.long
def test_agree_that_no_source_admits_the_subscriber(scene, tools):
    assert tools.why_event(scene.uri, GUARDED, to='keeper')['verdict'].endswith('no source of com.guarded admits keeper')

    with pytest.raises((AssertionError, Closed)):
        scene.bob(GUARDED)

    refusal = find(ask(tools.olga, 'starling.why.login', GUARDED), authid='bob')
    assert 'no source' in refusal['text']
    assert tools.why_event(scene.uri, GUARDED)['verdict'].endswith(refusal['text'])


@pytest.mark.long
def test_agree_that_the_subscriber_is_in_another_realm(three, scene, tools):
    scene.bob(SITE).subscribe(scene.uri)
    scene.send(scene.ann(QUIET), PUBLISH)

    until(lambda: find(tools.trace, realm=QUIET, uri=scene.uri, cause='no_subscription'))
    assert tools.why_event(scene.uri, QUIET)['verdict'].endswith('bob has joined com.site, not com.quiet')
    with three['c'].join(QUIET, 'keeper') as tenant:
        assert SITE not in str(ask(tenant, 'starling.why.event', scene.uri, 'ann', 'bob'))


@pytest.mark.long
def test_agree_that_the_bridge_is_down(three, scene, tools):
    refusing = three['b'].url.replace('/ws', '/nothing')
    with tools.bridge('down', refusing, SHOP, procedures=[{'uri': scene.uri, 'direction': 'in'}]):
        scene.send(scene.ann(SITE), CALL)

        tools.await_loss(uri=scene.uri, cause='no_such_procedure')
        until(lambda: 'bridge down, which is down' in tools.why_call(scene.uri, SITE)['verdict'])
        assert 'start the service' not in str(tools.why_call(scene.uri, SITE))
        assert 'bridge status' in find(ask(tools.olga, 'starling.why.dropped'), uri=scene.uri)['remedy']


@pytest.mark.long
def test_agree_that_a_site_has_disconnected(three, scene, tools):
    with tools.bridge('gone', three['b'].url, SHOP, procedures=[{'uri': scene.uri}]):
        until(lambda: tools.why_call(scene.uri)['arrives'])

    tools.await_loss(realm=SHOP, uri=scene.uri, cause='bridge_disconnected')
    until(lambda: tools.why_call(scene.uri)['cause'] == 'bridge_disconnected')


@pytest.mark.long
def test_agree_that_no_callee_is_behind_the_bridge(three, scene, tools):
    with tools.bridge('empty', three['b'].url, SHOP, procedures=[{'uri': scene.uri}]):
        until(lambda: tools.why_call(scene.uri)['arrives'])
        assert 'goes to a bridge' in tools.why_call(scene.uri)['verdict']
        ann = scene.ann()
        until(lambda: ann.expect(ERROR, CALL, ann.call(scene.uri)) and tools.top('procedures', uri=scene.uri).get('errors'))

        tools.await_loss(realm=SITE, uri=scene.uri, cause='no_such_procedure')
        why = tools.why_call(scene.uri)
        assert (why['arrives'], why['cause']) == (False, 'no_such_procedure')
        assert 'the other side of the bridge' in why['verdict']

        callee = scene.callee(SITE)
        until(lambda: tools.why_call(scene.uri, SITE)['arrives'])
        request = ann.call(scene.uri)
        callee.send(YIELD, callee.expect(INVOCATION)[1], {})
        ann.expect(RESULT, request)
        assert tools.why_call(scene.uri)['arrives']


@pytest.mark.long
def test_agree_that_the_callee_hangs(scene, tools):
    callee = scene.callee()
    scene.send(scene.ann(), CALL)
    callee.expect(INVOCATION)

    until(lambda: tools.top('procedures', uri=scene.uri).get('time_ms', 0) >= 2_000)
    assert tools.top('sessions', session=callee.id)['time_ms'] >= 2_000
    assert f'session {callee.id} on node b, which has not answered 1 call' in tools.why_call(scene.uri)['verdict']
    assert find(tools.trace, uri=scene.uri, type='INVOCATION') and not find(tools.trace, uri=scene.uri, type='RESULT')


@pytest.mark.long
def test_agree_that_the_callee_returned_an_error(scene, tools):
    callee = scene.callee()
    scene.send(scene.ann(), CALL)
    callee.send(ERROR, INVOCATION, callee.expect(INVOCATION)[1], {}, 'com.shop.sold_out')

    until(lambda: find(tools.trace, uri=scene.uri, node='a', type='ERROR'))
    until(lambda: find(tools.trace, uri=scene.uri, outcome='error', error='com.shop.sold_out'))
    assert not find(tools.trace, uri=scene.uri, type='ERROR', outcome='delivered')
    tools.await_top('procedures', 'errors', uri=scene.uri)
    assert tools.why_call(scene.uri)['arrives']


def await_closed(scene, tools, bob, cause):
    tools.await_loss(type='ABORT', to=f'{bob.id} (bob)', cause=cause)
    tools.await_top('sessions', 'drops', session=bob.id)
    until(lambda: tools.why_event(scene.uri, to=str(bob.id))['cause'] == cause)
    assert tools.why_event(scene.uri)['cause'] == cause
    until(lambda: f'session="{bob.id}"' in scene.nodes['b'].log())


@pytest.mark.long
def test_agree_that_a_message_was_oversized(scene, tools):
    bob = scene.bob()
    scene.send(bob, PUBLISH, ['x' * 270_000])

    await_closed(scene, tools, bob, 'oversized')


@pytest.mark.long
def test_agree_that_the_outbound_queue_was_full(three, scene, tools):
    bob, callee = scene.bob(), scene.enter_context(three['b'].join(SHOP, 'ann'))
    callee.register(scene.uri)
    scene.send(bob, CALL, times=80)
    for _ in range(80):
        callee.send(YIELD, callee.expect(INVOCATION)[1], {}, ['x' * 250_000])

    await_closed(scene, tools, bob, 'queue_full')


@pytest.mark.parametrize('action', ['subscribe', 'register'])
@pytest.mark.long
def test_agree_that_a_grant_was_revoked(scene, tools, action):
    scene.uri = f'net.revoked.{action}'
    grant = {'roles': ['bob'], 'permissions': [f'wamp.{action}'], 'uri': scene.uri, 'match': 'exact'}
    tools.root.expect(RESULT, tools.root.call('starling.grant.create', [SHOP, grant]))
    bob = scene.enter_context(scene.nodes['a'].join(SHOP, 'bob'))
    getattr(bob, action)(scene.uri)
    tools.root.expect(RESULT, tools.root.call('starling.grant.revoke', [SHOP, grant]))

    tools.await_loss(uri=scene.uri, type=action.upper(), cause='revoked')
    until(lambda: (tools.why_event if action == 'subscribe' else tools.why_call)(scene.uri)['cause'] == 'revoked')
    until(lambda: f'uri="{scene.uri}"' in scene.nodes['a'].log())


@pytest.mark.long
def test_agree_that_a_bridge_overflows(three, scene, tools):
    with tools.bridge('narrow', three['b'].url, TIGHT, topics=[{'uri': scene.uri}]):
        until(lambda: find(ask(tools.root, 'starling.bridge.status'), state='open'))
        ann = scene.ann(SITE)
        until(lambda: scene.send(ann, PUBLISH, ['x' * 900], times=300) or find(ask(tools.olga, 'starling.why.dropped'), cause='backlog_full'))

        tools.await_loss(uri=scene.uri, to='bridge narrow', cause='backlog_full')
        tools.await_top('losses', 'number', to='bridge narrow', cause='backlog_full')
        until(lambda: any('cause="backlog_full"' in node.log() for node in three.values()))


@pytest.mark.long
def test_payloads_are_values_over_http(three, scene):
    host, port = three['a'].address('admin-http')
    credentials = base64.b64encode(f'root:{PASSWORD}'.encode()).decode()
    request = urllib.request.Request(f'http://{host}:{port}/trace?payload=true&uri={scene.uri}',
                                     headers={'Authorization': f'Basic {credentials}', 'Accept': 'text/event-stream'})
    with urllib.request.urlopen(request, timeout=60) as events:
        scene.send(scene.ann(), PUBLISH, [1, 'two'], {'three': 3})
        line = json.loads(next(line for line in events if line.startswith(b'data:'))[5:])

    assert (line['args'], line['kwargs']) == ([1, 'two'], {'three': 3})


@pytest.mark.long
def test_top_names_who_floods_and_who_is_slow(three):
    with Scene(three, 'slow') as scene:
        callee = scene.callee(QUIET)
        flood = scene.ann(QUIET)
        scene.send(flood, CALL, times=3)
        for _ in range(3):
            callee.expect(INVOCATION)
        scene.uri = 'com.flood'
        scene.send(flood, PUBLISH, times=999)
        flood.publish(scene.uri)

        tops = (json.loads(three['c'].run('keeper', QUIET, 'top').stdout) for _ in range(3))
        top = next(top for top in tops if not top['unreachable'])

        assert {each['uri']: each['queue'] for each in top['procedures']}['com.slow'] == 3
        assert top['topics'][0]['uri'] == 'com.flood'
        assert top['sessions'][0]['session'] == flood.id


@pytest.mark.parametrize('user, realm, error', [('ann', SHOP, 'may not call'), ('keeper', QUIET, 'may name another realm')])
@pytest.mark.long
def test_others_see_nothing_of_a_realm(three, user, realm, error):
    with three['c'].join(realm, user) as other:
        for procedure, *more in (['top'], ['trace'], ['why.dropped'], ['why.call', 'com.x', 'ann'], ['why.event', 'com.x', 'ann', 'bob']):
            refusal = other.expect_error(CALL, other.call(f'starling.{procedure}', [SHOP, *more]), 'wamp.error.not_authorized')
            assert error in refusal[5][0]
