"""Small ledgers show that each rule of dev/run combined-trial can fail, and that each excuse ends where its cause does."""

import dataclasses
import re

import pytest

from e2e.cluster.combined import capacity, comparison, rules, shipped
from e2e.cluster.combined.dimensions import MB, Combination
from e2e.cluster.combined.ledger import MQTT_CLIENT, NEVER, Absence, Action, Burst, Cause, Ledger, LoggedError, Panel, Realm, Request, Visit
from e2e.cluster.combined.report import Outcome

SECONDS = 60
LOST_AT = 30


def healthy():
    """In each realm, a client of node a publishes an event every second, and a client of node b gets them all."""
    ledger = Ledger(serving=[(-10, 2)], grace_seconds=70, timeline=[(0, 'start a')])
    for realm, traffic in ((Realm.QUIET, ledger.quiet), (Realm.NOISY, ledger.noisy)):
        publisher = Visit(realm, 'a')
        traffic.visits = [publisher, Visit(realm, 'b', subscribed=-5)]
        for second in range(SECONDS):
            traffic.visits[1].receive('stream', second, second)
        traffic.streams['stream'] = [Request(Action.EVENT, publisher, second, answered=second + 0.1) for second in range(SECONDS)]
        traffic.requests = list(traffic.streams['stream'])
    ledger.noisy.bursts = [Burst(0, 1, {'events': ledger.noisy.requests[:1]})]
    return ledger


def burst(crowd=1, **values):
    call = Request(Action.CALL, Visit(Realm.NOISY, 'a'), LOST_AT, answered=LOST_AT + 1, **values)
    return lambda ledger: ledger.noisy.bursts.append(Burst(LOST_AT, crowd, {'results': [call]}))


def subscriber(realm, **values):
    def change(ledger):
        vars(getattr(ledger, realm).visits[1]).update(values)
    return change


def loss(realm, gap_notices=1, has_overflowed=True):
    return subscriber(realm, received={'stream': [[0, LOST_AT - 1], [LOST_AT + 1, SECONDS - 1]]}, gap_notices=gap_notices, has_overflowed=has_overflowed)


def request(realm=Realm.QUIET, action=Action.CALL, node='a', ended=NEVER, **values):
    return lambda ledger: getattr(ledger, realm).requests.append(Request(action, Visit(realm, node, ended=ended), LOST_AT, **values))


def failed(answered=LOST_AT + 1, **values):
    return request(answered=answered, error='wamp.error.unavailable', **values)


def deferred(realm=Realm.NOISY, waits=10, **values):
    return request(realm, Action.DURABLE_EVENT, answered=LOST_AT + waits, error='starling.error.deferred', **values)


def calls(count, failing, sent=LOST_AT, error='wamp.error.network_failure', **values):
    """The noisy client of node b calls the one of node a."""
    def change(ledger):
        callee, caller = ledger.noisy.visits[:2]
        ledger.noisy.requests += (
            Request(Action.CALL, caller, sent, answered=sent + 1, error=error if number < failing else None, callee=callee, invoked=sent, **values)
            for number in range(count))
    return change


def calls_that_fail_for_13_seconds(ledger):
    caller, callee = ledger.quiet.visits
    for second in range(LOST_AT, LOST_AT + 13):
        ledger.quiet.requests.append(Request(Action.CALL, caller, second, answered=second, error='wamp.error.unavailable', callee=callee))


def panel(commands=(0, 1, 2, 3), shows_new_value=True, online=(False, True), ended=NEVER, online_seconds=0):
    publisher = Visit(Realm.NOISY, 'a')
    sent = [Request(Action.MQTT_MESSAGE, publisher, LOST_AT, answered=answered) for answered in (NEVER, LOST_AT + 1) * 2]
    seen = Panel(Visit(Realm.NOISY, 'b', ended=ended), sent, list(commands), sent[1], shows_new_value, list(online), online_seconds)
    return lambda ledger: ledger.noisy.panels.append(seen)


def lost_publication(waits, error='wamp.error.network_failure'):
    return request(action=Action.DURABLE_EVENT, node=None, answered=LOST_AT + waits, error=error)


def call_to_leaving_callee(*own_requests, waits=0, error='wamp.error.no_available_callee'):
    def change(ledger):
        callee = Visit(Realm.QUIET, 'b', ended=LOST_AT + 9)
        ledger.quiet.requests += [Request(Action.TASK, callee, LOST_AT + sent, answered=LOST_AT + answered) for sent, answered in own_requests]
        request(answered=LOST_AT + waits, error=error, callee=callee)(ledger)
    return change


def overload(realm, mebibytes=8, at=LOST_AT - 5, until=LOST_AT + 1):
    """One event is large, and the subscriber reads nothing for a while."""
    def change(ledger):
        traffic = getattr(ledger, realm)
        traffic.streams['stream'][at].size = mebibytes << 20
        for second in range(at, until):
            del traffic.visits[1].progress[second]
    return change


def large_call(caller, callee=None, **values):
    def change(ledger):
        visits, size = ledger.noisy.visits, {'size' if callee else 'result_size': 16 << 20}
        ledger.noisy.requests.append(Request(Action.CALL, visits[caller], LOST_AT - 15, callee=visits[callee or 0], **size, **values))
    return change


def heap(mebibytes):
    return lambda ledger: setattr(ledger, 'heap_bytes', mebibytes << 20)


def busy_link(node='a', second=LOST_AT + 1):
    return lambda ledger: vars(ledger).update(link_seconds=1, busy_links={(node, second)})


def sick(cause, node='a', start=LOST_AT - 10, seconds=25, **values):
    def change(ledger):
        ledger.link_seconds = 1 if cause is Cause.SLOW_LINK else 0
        absence(cause, node, start, seconds, **values)(ledger)
    return change


def relayed_subscribers(count):
    def change(ledger):
        vars(ledger.noisy.visits[1]).update(node='a', relay='b')
        ledger.noisy.streams['stream'][LOST_AT].size = 100_000
        ledger.noisy.visits += [dataclasses.replace(ledger.noisy.visits[1]) for _ in range(count - 1)]
    return change


def subscriber_on_c(ledger):
    ledger.noisy.visits.append(dataclasses.replace(ledger.noisy.visits[1], node='c'))


def second_subscriber(ledger):
    ledger.noisy.visits.append(dataclasses.replace(ledger.noisy.visits[1], ended=NEVER))


DISCONNECT = subscriber(Realm.NOISY, ended=LOST_AT)
LINK_LOSS = loss(Realm.NOISY, has_overflowed=False)
SLOW_LINK = busy_link()


def absence(cause, node='a', start=LOST_AT - 1, seconds=1, **values):
    return lambda ledger: ledger.absences.append(Absence(node, cause, start, start + seconds, **{'others': 1, **values}))


def entry(field, value):
    return lambda ledger: getattr(ledger, field).append(value)


def stored(action):
    return Request(action, Visit(Realm.QUIET, 'a'), LOST_AT - 2, answered=LOST_AT - 2, item='item')


BREACHES = {
    'acknowledged-data-survives': {
        'a durable event, in spite of a lost disk': [entry('missing', stored(Action.DURABLE_EVENT)), absence(Cause.KILL, loses_disk=True)],
        'a retained event after a stop': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.STOP)],
        'a retained event before a pause': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.PAUSE)],
        'a retained event just before a kill': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL)],
        'a retained event after a lost disk': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL, start=LOST_AT - 6, loses_disk=True)],
        'a retained event long before that': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL, start=LOST_AT + 2, loses_disk=True)],
        "a retained event and another node's disk": [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL, node='b', loses_disk=True)],
        "a connected MQTT client's message": [panel(commands=(0, 1, 2))],
        "the shipped client's subscription": [entry('unfollowed', ('the TypeScript client', stored(Action.DURABLE_EVENT)))],
    },
    'events-arrive': {
        'no limit': [loss(Realm.NOISY)],
        'the last events': [subscriber(Realm.NOISY, received={'stream': [[0, LOST_AT]]})],
        'all events': [subscriber(Realm.QUIET, received={})],
        "another realm's limit": [loss(Realm.QUIET), overload(Realm.NOISY)],
        'less than the limit': [loss(Realm.NOISY), overload(Realm.NOISY, 7)],
        'a burst that it has read': [loss(Realm.NOISY), overload(Realm.NOISY, until=LOST_AT - 3)],
        'a later burst': [loss(Realm.NOISY), overload(Realm.NOISY, at=LOST_AT + 3, until=SECONDS)],
        "another client's results": [loss(Realm.NOISY), large_call(0, answered=SECONDS)],
        'a limit without a gap notice': [loss(Realm.NOISY, gap_notices=0), overload(Realm.NOISY)],
        'a kill without a gap notice': [loss(Realm.QUIET, gap_notices=0), absence(Cause.KILL)],
        'a graceful stop': [loss(Realm.NOISY), absence(Cause.STOP)],
        'a kill of a third node': [loss(Realm.QUIET), absence(Cause.KILL, node='c')],
        'a much later kill': [loss(Realm.QUIET), absence(Cause.KILL, start=LOST_AT + 5)],
        'a kill after later noisy events have arrived': [loss(Realm.NOISY), absence(Cause.KILL, start=LOST_AT + 20)],
        "a link below its limit, at the subscriber's": [LINK_LOSS, overload(Realm.NOISY, 15)],
        'a modest burst for two nodes with a small heap': [overload(Realm.NOISY, 12), subscriber_on_c, LINK_LOSS, heap(128)],
        'one event for many relayed sessions': [loss(Realm.NOISY), relayed_subscribers(500)],
        'a slow link below its limit': [LINK_LOSS, sick(Cause.SLOW_LINK, 'b')],
    },
    'events-keep-their-order': {
        'twice': [subscriber(Realm.NOISY, received={'stream': [[0, 5], [5, SECONDS - 1]]})],
        'overtaken': [subscriber(Realm.QUIET, received={'stream': [[0, 4], [6, 6], [5, 5], [7, SECONDS - 1]]})],
    },
    'mqtt-keeps-its-order': {
        'QoS 1 before an earlier QoS 0': [panel(commands=(1, 0, 2, 3))],
        'QoS 0 before an earlier QoS 1': [panel(commands=(0, 2, 1, 3))],
        'an outdated retained value': [panel(shows_new_value=False)],
        "an outdated value at a third node's pause": [panel(shows_new_value=False), absence(Cause.PAUSE, node='c')],
        'online, and then offline': [panel(online=(True, False))],
    },
    'readers-stay-connected': {
        'relayed sessions and one event': [relayed_subscribers(500), DISCONNECT, heap(128)],
        'a WAMP client on a full disk': [DISCONNECT, sick(Cause.FULL_DISK, 'b')],
        'a slow link': [DISCONNECT, sick(Cause.SLOW_LINK, 'b')],
        'a small burst': [subscriber(Realm.NOISY, ended=SECONDS)],
        "another realm's limit": [subscriber(Realm.QUIET, ended=LOST_AT), overload(Realm.NOISY, 16)],
        'only the soft limit': [DISCONNECT, overload(Realm.NOISY, 15)],
        'a burst that it has read': [subscriber(Realm.NOISY, ended=SECONDS), overload(Realm.NOISY, 16)],
        'a burst that was dropped long ago': [subscriber(Realm.NOISY, ended=SECONDS), overload(Realm.NOISY, 16, until=SECONDS)],
        'results that it has read': [DISCONNECT, large_call(1, answered=LOST_AT - 14)],
        'small queues that add up': [DISCONNECT, overload(Realm.NOISY, 7), second_subscriber, heap(40)],
        "another node's stop": [subscriber(Realm.NOISY, ended=LOST_AT), absence(Cause.STOP)],
    },
    'frames-are-whole': {'a broken frame': [subscriber(Realm.NOISY, violations=['a frame starts with 0x7b'])]},
    'requests-are-answered': {'an open call': [request(Realm.NOISY)]},
    'quiet-requests-succeed': {
        'an error': [failed()],
        'on a draining node': [failed(ended=LOST_AT + 4), absence(Cause.STOP, seconds=30)],
        'long after a kill': [failed(), absence(Cause.KILL, start=LOST_AT - 9)],
        'calls between a and b while c is paused': [calls_that_fail_for_13_seconds, absence(Cause.PAUSE, node='c', start=LOST_AT, seconds=6)],
        "a durable event at another node's kill": [failed(action=Action.DURABLE_EVENT), absence(Cause.KILL, node='b')],
        'a task at the kill of a node that is not its runner': [failed(action=Action.TASK), absence(Cause.KILL, node='b', runs_tasks=False)],
        'MQTT with two nodes that are not paused': [failed(action=Action.MQTT_MESSAGE), entry('serving', (0, 3)), absence(Cause.PAUSE, node='c')],
        'a request that was overdue before a kill': [failed(LOST_AT + 10), absence(Cause.KILL, start=LOST_AT + 9)],
        'a request that stays open long after a pause': [request(answered=LOST_AT + 16), absence(Cause.PAUSE)],
        "a call behind another node's busy link": [request(answered=LOST_AT + 10), busy_link('c')],
        'a call long after its link was busy': [request(answered=LOST_AT + 10), busy_link(second=LOST_AT - 5)],
        "an event that another node's slow link defers": [deferred(Realm.QUIET), sick(Cause.SLOW_LINK, 'c')],
        "a task long after its runner's disk is full": [failed(action=Action.TASK), sick(Cause.FULL_DISK, 'c')],
        "a durable event and another node's full disk": [failed(action=Action.DURABLE_EVENT), sick(Cause.FULL_DISK, 'c')],
        'a call on a full disk': [failed(), sick(Cause.FULL_DISK)],
        'a callee that is at rest on a draining node': [call_to_leaving_callee((-1, 3), (4, 8))],
        'a slow call to a callee that stays': [call_to_leaving_callee(waits=5)],
        'an unknown procedure of a callee that stays': [call_to_leaving_callee(waits=5, error='wamp.error.no_such_procedure')],
        'a callee that leaves during a long wait': [call_to_leaving_callee(waits=9)],
        'an event that a stop cuts off early': [lost_publication(0.1), absence(Cause.STOP, seconds=9)],
        'an event that a stop cuts off after a long wait': [lost_publication(9), absence(Cause.STOP, seconds=12)],
        'an event that a stop refuses late': [lost_publication(3, error='wamp.error.unavailable'), absence(Cause.STOP, seconds=9)],
        'an event that loses its session without a stop': [lost_publication(3)],
        'a long wait': [request(answered=LOST_AT + 11)],
        'a slow task on a fast link': [request(action=Action.TASK, answered=LOST_AT + 9)],
        'a call that is slower than its link': [request(answered=LOST_AT + 11), SLOW_LINK],
        'a slow call that fails': [request(answered=LOST_AT + 9, error='wamp.error.unavailable'), SLOW_LINK],
        'an event that a slow link defers at once': [request(action=Action.DURABLE_EVENT, answered=LOST_AT + 1, error='starling.error.deferred'), SLOW_LINK],
        'an event that a fast link defers': [request(action=Action.DURABLE_EVENT, answered=LOST_AT + 10, error='starling.error.deferred')],
        'a task that is slower than its link': [request(action=Action.TASK, answered=LOST_AT + 13), SLOW_LINK],
        'a task that a slow link refuses at once': [failed(action=Action.TASK), SLOW_LINK],
        'a slow task with another error': [request(action=Action.TASK, answered=LOST_AT + 10, error='wamp.error.canceled'), SLOW_LINK],
        'no response until the end of the session': [request(ended=LOST_AT + 4)],
        'MQTT with two nodes left': [failed(action=Action.MQTT_MESSAGE), absence(Cause.STOP)],
        'the shipped client with a node left': [failed(node=None), entry('serving', (LOST_AT, 1))],
    },
    'noisy-requests-succeed': {
        '149 of 150 calls': [calls(150, failing=149, result_size=100_000), heap(512)],
        'modest results with a small heap': [calls(30, failing=9, result_size=MB), heap(128)],
        'calls long after large results': [calls(150, failing=0, sent=LOST_AT - 10, result_size=MB), calls(1, failing=1)],
        'large results that go the other way': [calls(20, failing=0, result_size=MB), calls(1, failing=1, error='wamp.error.unavailable')],
        "a third node's kill": [calls(1, failing=1), absence(Cause.KILL, node='c')],
        'a stop that its sessions outlast': [calls(1, failing=1), absence(Cause.STOP, seconds=9)],
        'no callee before its stop': [calls(1, failing=1, error='wamp.error.no_available_callee'), absence(Cause.STOP, start=LOST_AT + 2)],
        "an event that another node's slow link defers": [deferred(), sick(Cause.SLOW_LINK, 'c')],
        'an event that a busy link defers at once': [deferred(waits=1), SLOW_LINK],
        'a small task that is refused': [failed(realm=Realm.NOISY, action=Action.TASK, size=MB), heap(128)],
    },
    'nodes-stay-healthy': {
        'an error': [entry('logged_errors', LoggedError('a', 'failed', LOST_AT))],
        "an error at another node's full disk": [entry('logged_errors', LoggedError('a', 'failed', LOST_AT)), sick(Cause.FULL_DISK, 'c')],
        'an error before the disk is full': [entry('logged_errors', LoggedError('a', 'failed', 0)), sick(Cause.FULL_DISK)],
        'an error of the JVM': [entry('logged_errors', LoggedError('a', 'OutOfMemoryError')), sick(Cause.FULL_DISK)],
        'a crash': [entry('crashes', 'a exited with 3')],
    },
    'stops-end-in-time': {
        'alone': [absence(Cause.STOP, seconds=16, others=0)],
        'the grace period': [absence(Cause.STOP, seconds=71)],
        'the exit code': [absence(Cause.STOP, exit_code=1)],
    },
    'procedures-work': {
        'a timeout': [entry('obstacles', 'not within 120 s: c is ready')],
        'no quiet event': [lambda ledger: ledger.quiet.streams.clear()],
        'no burst': [lambda ledger: ledger.noisy.bursts.clear()],
        'half a crowd': [burst(crowd=0.5)],
        'only refused calls in a later burst': [burst(error='wamp.error.no_such_procedure')],
    },
    'cluster-comes-to-rest': {'an alarm': [entry('unrest', 'alarm data_unreachable')]},
}
EXCUSED = {
    'nothing happens': [],
    'a retained event just before a lost disk': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL, loses_disk=True)],
    "a loss at the link's limit": [LINK_LOSS, overload(Realm.NOISY, 16)],
    "a loss at the limit of the links' memory": [overload(Realm.NOISY, 12), subscriber_on_c, LINK_LOSS, heap(64)],
    'many events for many relayed sessions': [loss(Realm.NOISY), overload(Realm.NOISY, 7), relayed_subscribers(1_000)],
    'MQTT messages in order': [panel()],
    'a will after a message that has waited for it': [panel(online=(True, False), online_seconds=3)],
    'MQTT without QoS 0, with a repetition, and without the will': [panel(commands=(1, 3, 1), online=(True,))],
    'an MQTT subscriber that has lost its node': [panel(commands=(), shows_new_value=False, ended=LOST_AT)],
    "an outdated value at its node's pause": [panel(shows_new_value=False), absence(Cause.PAUSE, node='b')],
    "a disconnect at its relay's stop": [subscriber(Realm.NOISY, ended=LOST_AT, relay='c'), absence(Cause.STOP, node='c')],
    'an MQTT client on a full disk': [subscriber(Realm.QUIET, ended=LOST_AT, client=MQTT_CLIENT), sick(Cause.FULL_DISK, 'b')],
    "a loss at the realm's own limit": [loss(Realm.NOISY), overload(Realm.NOISY)],
    'a loss at a kill': [loss(Realm.QUIET), absence(Cause.KILL)],
    'a loss of a noisy backlog at a later kill': [loss(Realm.NOISY), overload(Realm.NOISY, 0, until=SECONDS), absence(Cause.KILL, start=LOST_AT + 20)],
    "a disconnect at the realm's own limit": [DISCONNECT, overload(Realm.NOISY, 16)],
    "a disconnect at the node's limit": [DISCONNECT, overload(Realm.NOISY, 9), second_subscriber, heap(68)],
    'a disconnect with unread results': [DISCONNECT, large_call(1)],
    'a disconnect with unread invocations': [DISCONNECT, large_call(0, callee=1, answered=LOST_AT, error='wamp.error.canceled')],
    "a session's last events": [subscriber(Realm.QUIET, received={'stream': [[0, LOST_AT - 3]]}, ended=LOST_AT), absence(Cause.STOP, node='b')],
    'an error after a pause': [failed(), absence(Cause.PAUSE, start=LOST_AT - 12, seconds=6)],
    "an error in a session's last seconds": [failed(ended=LOST_AT + 2)],
    "an error in the callee's last seconds": [failed(callee=Visit(Realm.QUIET, 'b', ended=LOST_AT + 2))],
    'a callee that only finishes its own requests': [call_to_leaving_callee((-1, 4), (3, 8))],
    'a callee that leaves while its call is on the way': [call_to_leaving_callee(waits=7)],
    'a callee that has left before its call is read': [call_to_leaving_callee(waits=7, error='wamp.error.no_such_procedure')],
    'an event that waits while its node stops': [lost_publication(3), absence(Cause.STOP, seconds=9)],
    'calls while their callee is paused': [calls_that_fail_for_13_seconds, absence(Cause.PAUSE, node='b', start=LOST_AT, seconds=6)],
    "a task at its runner's kill": [failed(action=Action.TASK), absence(Cause.KILL, node='c')],
    "a task just after its runner's disk is full": [failed(action=Action.TASK), sick(Cause.FULL_DISK, 'c', start=LOST_AT - 6)],
    'a durable event on a full disk': [failed(action=Action.DURABLE_EVENT), sick(Cause.FULL_DISK)],
    'a logged error on a full disk': [entry('logged_errors', LoggedError('a', 'failed', LOST_AT)), sick(Cause.FULL_DISK)],
    'an event that its own slow link defers': [deferred(), deferred(Realm.QUIET), sick(Cause.SLOW_LINK)],
    'a noisy event that waits long on busy links': [deferred(waits=20), busy_link('c')],
    'a slow noisy call': [request(Realm.NOISY, answered=LOST_AT + 20)],
    "results above the link's limit": [calls(150, failing=80, result_size=MB), heap(512)],
    "results above the links' memory": [calls(40, failing=5, result_size=MB), heap(128)],
    "arguments above the callee's limit": [calls(9, failing=1, size=MB)],
    "tasks above the realm's memory": [failed(realm=Realm.NOISY, action=Action.TASK, size=13 * MB), heap(128)],
    "noisy calls at their callee's kill": [calls(1, failing=1), absence(Cause.KILL)],
    'no noisy callee during its stop': [calls(1, failing=1, error='wamp.error.no_available_callee'), absence(Cause.STOP, seconds=9)],
    'MQTT while the other node is paused': [failed(action=Action.MQTT_MESSAGE), absence(Cause.PAUSE, node='b')],
    'a load that reached its callee before it failed': [burst(error='wamp.error.canceled', invoked=LOST_AT)],
    'a load whose replicas are late': [burst(error='starling.error.deferred')],
    'MQTT with one node left': [failed(action=Action.MQTT_MESSAGE), absence(Cause.STOP), entry('serving', (LOST_AT - 1, 1))],
    'the shipped client without a node': [failed(node=None), entry('serving', (LOST_AT, 0))],
    'a call behind large messages': [request(answered=LOST_AT + 10), SLOW_LINK],
    'a task behind large messages': [request(action=Action.TASK, answered=LOST_AT + 12), SLOW_LINK],
    'a task that times out behind large messages': [request(action=Action.TASK, answered=LOST_AT + 10, error='wamp.error.unavailable'), SLOW_LINK],
    'an event deferred behind large messages': [request(action=Action.DURABLE_EVENT, answered=LOST_AT + 10, error='starling.error.deferred'), SLOW_LINK],
    'a long stop in a cluster': [absence(Cause.STOP, seconds=60)],
}


def changed(changes):
    ledger = healthy()
    for change in changes:
        change(ledger)
    return ledger


def test_every_rule_has_a_breach_here_and_a_row_in_the_manual():
    page = (shipped.ROOT / 'dev/e2e/cluster/combined/README.md').read_text(encoding='utf-8').partition('## Rules')[2]
    assert list(BREACHES) == list(rules.RULES) == re.findall(r'(?m)^\| `(\S+)` \|', page)


@pytest.mark.parametrize('rule,case', [(rule, case) for rule, cases in BREACHES.items() for case in cases])
def test_a_breach_fails_exactly_its_rule(rule, case):
    assert {finding.rule for finding in rules.judge(changed(BREACHES[rule][case]))} == {rule}


@pytest.mark.parametrize('case', EXCUSED)
def test_an_excused_failure_breaks_no_rule(case):
    assert rules.judge(changed(EXCUSED[case])) == []


def test_the_limits_that_excuse_are_the_documented_ones():
    page = (shipped.ROOT / 'docs/configuration.md').read_text(encoding='utf-8')
    assert f'| `limits.outbound-soft` | `{capacity.OUTBOUND_SOFT_BYTES >> 20}MiB` |' in page
    assert f'| `limits.mailbox` | `{capacity.MAILBOX_BYTES >> 20}MiB` |' in page
    assert f'| `cluster.link.queue` | `{capacity.LINK_QUEUE_BYTES >> 20}MiB` |' in page
    assert f'| `limits.outbound-hard` | `{capacity.OUTBOUND_HARD_BYTES >> 20}MiB` |' in page
    assert '| `limits.outbound-size` | `0` | 0 (a quarter of the heap)' in page


def test_any_finding_fails_its_episode():
    assert Outcome('x', Combination(), changed([])).verdict == 'passed'
    assert Outcome('x', Combination(), changed([entry('unrest', 'alarm data_unreachable')])).verdict == 'FAILED'


def test_a_comparison_says_which_failures_are_new():
    today, released = (Outcome('x', Combination(), changed(changes)) for changes in ([failed(), loss(Realm.QUIET)], [failed()]))
    assert ['NEW' in line for line in comparison.lines(today, released)][:2] == [True, False]


def test_a_replay_that_ended_early_calls_no_failure_new():
    today, released = (Outcome('x', Combination(), changed([change])) for change in (failed(), entry('obstacles', 'a has exited before it was ready')))
    assert list(comparison.lines(today, released)) == ['  quiet-requests-succeed: undecided, because the replay on the release ended early']


@pytest.mark.parametrize('changes,is_worse', [
    ([], False),
    ([request(answered=LOST_AT + 3)], False),
    ([request(answered=LOST_AT + 7)], True),
    ([subscriber(Realm.NOISY, received={'stream': [[0, 50]]}, ended=50), absence(Cause.STOP, node='b', start=49)], False),
    ([subscriber(Realm.NOISY, received={'stream': [[0, LOST_AT]]}, ended=LOST_AT), absence(Cause.STOP, node='b')], True),
    ([calls(150, failing=149, result_size=MB)], True),
])
def test_a_comparison_fails_if_excused_figures_are_clearly_worse(changes, is_worse):
    def outcome(*history):
        ledger = changed(history)
        ledger.noisy.bursts = [Burst(0, 1, {'all': ledger.noisy.requests})]
        return Outcome('x', Combination(), ledger)

    def repair(ledger):
        ledger.quiet, ledger.noisy.visits[1] = healthy().quiet, healthy().noisy.visits[1]
        for each in ledger.noisy.requests:
            each.error = None

    today, released = outcome(*changes), outcome(*changes, repair)
    assert today.findings == []
    assert comparison.is_worse(today, released) == any('WORSE' in line for line in comparison.lines(today, released)) == is_worse
    assert not comparison.is_worse(released, today)
