"""Messages get lost in each way between two nodes, and somebody who may only look asks a third one why."""

import contextlib
import json
import threading

import pytest

from operated import PASSWORD, ask, cluster, comes_true, until
from wire import CALL, ERROR, INVOCATION, MSGPACK, PUBLISH, REGISTER, RESULT, SUBSCRIBE, YIELD, Closed

MASTER, SHOP, QUIET, TIGHT, ASKING = 'starling.master', 'com.shop', 'com.quiet', 'com.tight', 'com.asking'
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
            {'roles': 'keeper', 'permissions': ['wamp.call'], 'uri': 'starling.', 'match': 'prefix'}],
        **more}


REALMS = [
    realm(SHOP),
    realm(QUIET),
    realm(TIGHT, disclosure='never', limits={'message_rate_per_session': 2, 'flood_factor': 0, 'payload_size': 1024, 'pending_calls': 1}),
    realm(ASKING, dynamic_authorizer={'procedure': 'com.nobody.authorizes'})]


@pytest.fixture(scope='module')
def three():
    quick_passwords = {'security__scram_kdf': 'pbkdf2', 'security__pbkdf_iterations': 4096}
    with cluster('abc', realms=json.dumps(REALMS), limits__outbound_soft='1MiB', limits__trace_rate=10_000, **quick_passwords) as nodes:
        token = (nodes['a'].data / 'bootstrap-token').read_text(encoding='utf-8').strip()
        with nodes['a'].join(MASTER, 'bootstrap', token) as first:
            ask(first, 'starling.user.add', {'username': 'olga', 'password': PASSWORD, 'groups': ['observers']})
        until(lambda: nodes['c'].run('olga', MASTER, 'why', 'dropped').returncode == 0)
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
def test_the_cause_is_named(three, trace, plant, cause, remembered):
    for attempt in ('first', 'second'):  # a trace goes on without a node that stands still for two seconds
        with Scene(three, f'{plant.__name__}.{attempt}') as scene:
            plant(scene)
            if comes_true(lambda: is_among(trace, scene.uri, cause), 20):
                break

    assert is_among(trace, scene.uri, cause)
    with three['c'].join(MASTER, 'olga') as olga:
        until(lambda: is_among(ask(olga, 'starling.why.dropped'), scene.uri, cause) == remembered)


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
        assert [topic['uri'] for topic in top['topics']] == ['com.flood']
        assert top['sessions'][0]['session'] == flood.id


@pytest.mark.parametrize('user, realm, error', [('ann', SHOP, 'may not call'), ('keeper', QUIET, 'may name another realm')])
def test_others_see_nothing_of_a_realm(three, user, realm, error):
    with three['c'].join(realm, user) as other:
        for procedure, *more in (['top'], ['trace'], ['why.dropped'], ['why.call', 'com.x', 'ann'], ['why.event', 'com.x', 'ann', 'bob']):
            refusal = other.expect_error(CALL, other.call(f'starling.{procedure}', [SHOP, *more]), 'wamp.error.not_authorized')
            assert error in refusal[5][0]
