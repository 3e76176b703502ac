"""The rules of docs/internals/client-behavior.md that depend on time or on a misbehaving router."""

import itertools
import logging

import pytest

from simulation import DURABLE, RESUME_TIMEOUT, Outcomes, World
from starling_wamp import ClientClosed, ConnectionLost, Gap, Limits, LoginRefused, WampError
from starling_wamp._core.messages import CALL, EVENT, PUBLISH, REGISTER, SUBSCRIBE, UNSUBSCRIBE


def connected(*arguments, **options):
    world = World(*arguments, **options)
    world.run(1)
    assert status(world) == 'connected'
    return world


def status(world):
    return world.engine.connection.state.status


def submit(world, code=CALL, value=1, acknowledge=True):
    outcomes, options = Outcomes(), {'x_id': str(value)} | ({'acknowledge': acknowledge} if code == PUBLISH else {})
    world.engine.requests.submit(code, [options, 'uri', [value]], outcomes, repeatable=code == PUBLISH)
    return outcomes


def subscribe(world, topic, **options):
    reader = world.engine.subscriptions.open(topic, lambda: None, **options)
    reader.feed.reconcile()
    world.run(1)
    return reader


def read(reader):
    items = []
    while item := reader.first():
        items.append(item if isinstance(item, Gap) else item.args[0])
        reader.remove(item)
    return items


def go_offline(world):
    world.is_reachable = False
    world.wire.reset()
    world.run(0.1)


def test_reconnects_for_ever_through_all_urls_with_jitter():
    world = connected()
    go_offline(world)
    world.run(3600)
    delays = [later - earlier for (earlier, _), (later, _) in itertools.pairwise(world.attempts[-100:])]
    assert {url for _, url in world.attempts[-3:]} == {'a', 'b', 'c'}
    assert 5 <= min(delays) < 6 and 9 < max(delays) <= 10.1
    world.is_reachable = True
    world.run(11)
    assert status(world) == 'connected'


def test_the_session_has_the_authextra_of_welcome_and_keeps_it_when_it_resumes():
    assert connected().engine.connection.state.session.authextra == {}
    world = World()
    world.router.welcome['authextra'] = {'name': 'Ann'}
    world.run(1)
    world.wire.reset()
    world.run(1)
    state = world.engine.connection.state
    assert (state.resumed, state.session.authextra) == (True, {'name': 'Ann'})
    assert state.session in {state.session}


def test_each_outage_warns_once_for_each_url(caplog):
    world = connected()
    for _ in range(2):
        caplog.clear()
        go_offline(world)
        world.run(600)
        warnings = sorted(text.split(':')[0] for _, level, text in caplog.record_tuples if level == logging.WARNING)
        assert warnings[:-1] == ['could not join a', 'could not join b', 'could not join c']
        assert warnings[-1].startswith('lost ')
        world.is_reachable = True
        world.run(11)


def test_an_attempt_without_an_answer_ends_after_ten_seconds():
    world = connected()
    world.swallows_attempts = True
    world.wire.reset()
    world.run(1)
    world.swallows_attempts = False
    world.run(11)
    assert status(world) == 'connected'


def test_sessions_that_end_at_once_do_not_reset_the_backoff():
    world = connected()
    for _ in range(600):
        world.router.end_sessions('wamp.close.killed')
        world.run(0.5)
    assert len(world.attempts) < 60


@pytest.mark.parametrize('idle', [0, 1.5, 9, 11, 100])
def test_silence_is_noticed_within_twenty_seconds(idle):
    world = connected()
    world.run(idle)
    assert len(world.states) == 1
    world.wire.is_silent = True
    world.run(20)
    assert world.states[1].status == 'reconnecting'


def test_a_late_timer_is_not_silence():
    world = connected()
    world.now += 3600
    world.run(30)
    assert len(world.states) == 1


def test_a_token_is_renewed_before_it_expires_even_if_the_issuer_fails_at_first():
    world = World()
    world.router.welcome['x_expires_in'] = 100_000

    def renewals():
        return [request[4] for request in world.router.requests if request[3] == 'starling.session.renew']

    world.run(79)
    world.token_error = OSError('the issuer is down')
    world.run(5)
    assert not renewals()
    world.token_error = None
    world.run(10)
    assert len(renewals()) == 1
    world.run(80)
    assert len(renewals()) == 2 and renewals()[0] != renewals()[1]


def test_temporary_refusals_and_an_outdated_token_are_retried():
    world = World()
    world.router.login_refusals = ['starling.error.limit_exceeded'] * 5 + ['wamp.error.authentication_denied'] * 2
    world.run(60)
    assert status(world) == 'connected'


def test_a_final_refusal_ends_everything():
    world = connected()
    reader = subscribe(world, DURABLE)
    world.router.login_refusals = ['wamp.error.authentication_denied'] * 3
    world.router.end_sessions()
    world.run(0.01)
    queued = submit(world)
    world.run(20)
    assert status(world) == 'failed'
    assert isinstance(queued[0], LoginRefused) and isinstance(reader.error, LoginRefused)
    assert not any(timer.callback for timer in world.client_timers)
    with pytest.raises(LoginRefused):
        submit(world)


@pytest.mark.parametrize('limits', [Limits(queue_count=2), Limits(queue_bytes=70)], ids=['count', 'bytes'])
def test_the_queue_is_bounded(limits):
    world = connected(0, limits)
    go_offline(world)
    queued = [submit(world), submit(world)]
    with pytest.raises(WampError, match='limit_exceeded') as refusal:
        submit(world)
    assert refusal.value.dispatched == 'no'
    world.run(limits.queue_age)
    assert [(error.uri, error.dispatched) for [error] in queued] == [('wamp.error.timeout', 'no')] * 2
    assert submit(world) == []


@pytest.mark.parametrize(
    ('starling', 'is_online', 'timeout', 'limit'),
    [(True, True, 5, 6), (True, True, 0.1, 0.2), (True, False, 5, 5), (False, True, 5, 5)],
    ids=['starling', 'short', 'offline', 'another router'],
)
def test_a_timeout_is_left_to_a_connected_starling(
    starling: bool, is_online: bool, timeout: float, limit: float
) -> None:
    world = connected(starling=starling)
    world.wire.is_silent = True
    outcomes = Outcomes()
    deadline = world.now + limit
    world.engine.requests.submit(CALL, [{}, 'uri', [1]], outcomes, repeatable=False, timeout=timeout)
    if not is_online:
        go_offline(world)
    world.run(deadline - world.now - 0.01)
    assert outcomes == []
    world.run(0.02)
    assert [(error.uri, error.dispatched) for error in outcomes] == [('wamp.error.timeout', 'unknown')]


@pytest.mark.parametrize('proof', ['heartbeat', 'resumed', 'lost'])
def test_a_publication_without_an_acknowledgement_is_confirmed_by_a_later_reply(proof: str) -> None:
    world, changes = connected(), []
    requests = world.engine.requests
    assert len(submit(world, PUBLISH, acknowledge=False)) == 1 and not requests.is_confirmed
    if proof != 'heartbeat':
        go_offline(world)
        requests.confirm(lambda: changes.append(requests.is_confirmed))
        world.is_reachable = proof == 'resumed'
    world.run(RESUME_TIMEOUT + 1)
    assert requests.is_confirmed and changes == ([] if proof == 'heartbeat' else [True])
    assert world.router.effects == ([] if proof == 'lost' else [1])


def test_a_sent_call_fails_when_the_time_for_resuming_is_over():
    world = connected()
    call = submit(world)
    go_offline(world)
    world.run(RESUME_TIMEOUT - 1)
    assert not call
    world.run(1)
    assert isinstance(call[0], ConnectionLost) and call[0].dispatched == 'unknown'


@pytest.mark.parametrize('next_login', [{'authid': 'eve'}, {'authmethod': 'anonymous'}, {'x_realm_id': 'other'}])
def test_a_publication_is_not_repeated_where_its_id_is_unknown(next_login):
    world = connected()
    publication = submit(world, PUBLISH)
    world.router.welcome |= next_login
    world.router.end_sessions()
    world.run(5)
    assert publication[0].dispatched == 'unknown'
    assert not world.router.effects


def test_queued_requests_follow_the_restoration():
    world = connected()
    subscribe(world, 'news.', match='prefix')
    world.engine.registrations.add('add', {'invoke': 'roundrobin'}, None).reconcile()
    world.run(1)
    before = [[request[0], *request[2:]] for request in world.router.requests]
    world.router.requests.clear()
    world.router.end_sessions()
    world.run(0.01)
    submit(world)
    world.run(5)
    assert [request[0] for request in world.router.requests] == [SUBSCRIBE, REGISTER, CALL]
    assert [[request[0], *request[2:]] for request in world.router.requests[:2]] == before


def test_queued_requests_wait_for_the_answers_to_the_restoration():
    world = World()
    world.engine.registrations.add('add', {}, None)
    queued = submit(world)
    while status(world) != 'connected':
        world.run(0.001)
    world.engine.connection.close()
    assert queued[0].dispatched == 'no'


def test_a_refused_repetition_may_have_run_the_first_time():
    world = connected()
    publication = submit(world, PUBLISH)
    world.router.refusals['uri'] = 'wamp.error.not_authorized'
    world.router.end_sessions()
    world.run(5)
    assert (publication[0].uri, publication[0].dispatched) == ('wamp.error.not_authorized', 'unknown')


def test_a_withdrawal_does_not_undo_the_next_subscription():
    world = connected()
    abandoned = world.engine.subscriptions.open('news', lambda: None)
    abandoned.feed.reconcile()
    abandoned.close()
    reader = subscribe(world, 'news')
    world.router.emit('news')
    world.run(1)
    assert read(reader) == [1]
    assert [request[0] for request in world.router.requests] == [SUBSCRIBE, UNSUBSCRIBE, SUBSCRIBE]


def test_a_full_backlog_pauses_a_durable_subscription():
    world = connected(0, Limits(backlog_count=4))
    reader = subscribe(world, DURABLE)
    for _ in range(7):
        world.router.emit(DURABLE)
    for expected in [1, 2, 3, 4], [5, 6, 7]:
        world.run(1)
        assert read(reader) == expected


def test_a_registration_that_the_old_session_holds_is_retried():
    world = connected(starling=False)
    world.engine.registrations.add('add', {}, None).reconcile()
    world.run(1)
    world.wire.reset()
    world.run(60)
    call = submit(world)
    world.router.end_abandoned_sessions()
    world.run(6)
    assert [session.procedures for session in world.router.sessions.values()] == [{'add'}]
    assert call and not world.failures


def test_a_restoration_that_is_refused_for_good_is_reported():
    world = connected()
    reader = subscribe(world, DURABLE)
    world.router.refusals[DURABLE] = 'wamp.error.not_authorized'
    world.router.end_sessions()
    world.run(5)
    assert [error.uri for error in world.failures] == [reader.error.uri] == ['wamp.error.not_authorized']


def test_a_router_that_ignores_a_position_causes_a_gap():
    reader = subscribe(connected(starling=False), DURABLE, after='@7')
    assert read(reader) == [Gap(DURABLE, 'disconnected')]


def test_an_older_router_is_asked_again_without_latest():
    world = connected(starling=False)
    world.router.refusals['news'] = 'wamp.error.invalid_argument'
    reader = subscribe(world, 'news')
    assert [request[2] for request in world.router.requests] == [{'x_after': 'latest', 'x_details': True}, {}]
    assert reader.error.uri == 'wamp.error.invalid_argument'


def test_an_unreadable_event_is_a_gap_and_is_not_replayed():
    world = connected()
    reader = subscribe(world, DURABLE)
    too_long_for_python = b'9' * 5000
    world.wire.reply_raw([b'[%d, 1, 1, {"x_place": "@1"}, [%s]]' % (EVENT, too_long_for_python)])
    world.run(1)
    assert read(reader) == [Gap(DURABLE, 'unreadable', 1)]
    assert reader.feed.position == '@1' and len(world.states) == 1


@pytest.mark.parametrize('data', [b'', b'{}', b'[]', b'[36]', b'[50, 1, null]', b'[256, 999]', b'\xff'])
def test_a_malformed_message_costs_only_the_session(data):
    world = connected()
    world.wire.reply_raw([data])
    world.run(5)
    assert [state.status for state in world.states] == ['connected', 'reconnecting', 'connected']


def test_closing_ends_sent_and_queued_requests():
    world = connected()
    sent = submit(world)
    go_offline(world)
    queued = submit(world)
    world.engine.connection.leave()
    assert [(type(error), error.dispatched) for [error] in (sent, queued)] == [
        (ClientClosed, 'unknown'),
        (ClientClosed, 'no'),
    ]


def test_a_new_session_of_another_user_gets_none_of_the_first_users_requests():
    world = connected()
    world.router.welcome['authid'] = 'bob'
    world.router.end_sessions()
    world.run(0.01)
    queued = submit(world, PUBLISH)
    world.run(20)
    assert not world.router.effects
    assert status(world) == 'failed' and isinstance(queued[0], LoginRefused)
    assert not any(timer.callback for timer in world.client_timers)


def test_a_revocation_whose_reason_is_a_text_still_has_a_uri():
    world = connected()
    world.engine.registrations.add('add', {}, None).reconcile()
    world.run(1)
    world.engine.registrations.revoked(world.router.id_of('add'), 'no longer authorized')
    assert world.failures[0].uri == 'wamp.error.canceled'
    assert 'no longer authorized' in world.failures[0].message


def test_a_first_subscription_outlasts_a_restarting_authorizer():
    world = connected()
    world.router.refusals['news'] = 'wamp.error.authorization_failed'
    reader = subscribe(world, 'news')
    world.run(60)
    world.router.refusals.clear()
    world.run(6)
    world.router.emit('news')
    world.run(1)
    assert read(reader) == [1]


def test_a_realm_that_the_client_has_joined_before_may_return():
    world = connected()
    world.router.login_refusals = ['wamp.error.no_such_realm'] * 5
    world.router.end_sessions()
    world.run(60)
    assert status(world) == 'connected' and not world.router.login_refusals


def test_a_long_download_is_not_silence_and_the_router_still_hears_the_client():
    world = connected()
    for _ in range(60):
        world.wire.reply_raw([])
        world.run(1)
    assert len(world.states) == 1
    assert [request[3] for request in world.router.requests] == ['starling.session.ping'] * 6


def test_the_routers_gap_notice_is_no_event():
    world = World()
    world.router.welcome['x_extensions'] = ['gaps']
    world.run(1)
    reader = subscribe(world, 'news')
    world.router.emit('news')
    world.wire.reply([EVENT, 1, 2, {'x_gap': True}, [], {'reason': 'overflow', 'missed': 775}])
    world.run(1)
    assert world.router.requests[0][2]['x_gaps']
    assert read(reader) == [1, Gap('news', 'overflow', 775)]
