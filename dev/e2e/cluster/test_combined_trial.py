"""The parts of dev/run combined-trial that need no node: each rule can fail, and the fixed list covers the pairs."""

import asyncio
import contextlib
import dataclasses
import itertools
import json
import os
import re
import shutil
import socket
import subprocess
import unittest.mock
import zlib

import pytest

from e2e.cluster.combined import apart, fixed, rules, shipped, typescript
from e2e.cluster.combined.addresses import Endpoint
from e2e.cluster.combined.client import PlainClient, repeat_login
from e2e.cluster.combined.dimensions import Combination, Load, Operation, Settings, draw
from e2e.cluster.combined.framing import BrokenFrameError, BrowserFraming, RawFraming
from e2e.cluster.combined.ledger import NEVER, Absence, Action, Burst, Cause, Ledger, Realm, Request, Traffic, Visit
from e2e.cluster.combined.operations import Operator
from e2e.cluster.combined.report import Outcome
from harness import wire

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


def loss(realm, gap_notices=1):
    return subscriber(realm, received={'stream': [[0, LOST_AT - 1], [LOST_AT + 1, SECONDS - 1]]}, gap_notices=gap_notices)


def request(realm=Realm.QUIET, action=Action.CALL, node='a', ended=NEVER, **values):
    return lambda ledger: getattr(ledger, realm).requests.append(Request(action, Visit(realm, node, ended=ended), LOST_AT, **values))


def failed(**values):
    return request(answered=LOST_AT + 1, error='wamp.error.unavailable', **values)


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
        visits = ledger.noisy.visits
        ledger.noisy.requests.append(Request(Action.CALL, visits[caller], LOST_AT - 15, 16 << 20, callee=callee and visits[callee], **values))
    return change


def outbound_size(mebibytes):
    return lambda ledger: setattr(ledger, 'outbound_size', mebibytes << 20)


def slow_link(ledger):
    ledger.link_seconds = 1


def second_subscriber(ledger):
    ledger.noisy.visits.append(dataclasses.replace(ledger.noisy.visits[1], ended=NEVER))


DISCONNECT = subscriber(Realm.NOISY, ended=LOST_AT)


def absence(cause, node='a', start=LOST_AT - 1, seconds=1, **values):
    return lambda ledger: ledger.absences.append(Absence(node, cause, start, start + seconds, **{'others': 1, **values}))


def entry(field, value):
    return lambda ledger: getattr(ledger, field).append(value)


def stored(action):
    return Request(action, Visit(Realm.QUIET, 'a'), LOST_AT - 2, answered=LOST_AT - 2, item='item')


BREACHES = {
    'acknowledged-data-survives': {
        'a durable event, in spite of a kill': [entry('missing', stored(Action.DURABLE_EVENT)), absence(Cause.KILL)],
        'a retained event after a stop': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.STOP)],
        'a retained event before a pause': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.PAUSE)],
        'a retained event after a kill': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL, start=LOST_AT - 6)],
        'a retained event long before a kill': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL, start=LOST_AT + 2)],
        "a retained event before another node's kill": [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL, node='b')],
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
    },
    'events-keep-their-order': {
        'twice': [subscriber(Realm.NOISY, received={'stream': [[0, 5], [5, SECONDS - 1]]})],
        'overtaken': [subscriber(Realm.QUIET, received={'stream': [[0, 4], [6, 6], [5, 5], [7, SECONDS - 1]]})],
    },
    'readers-stay-connected': {
        'a small burst': [subscriber(Realm.NOISY, ended=SECONDS)],
        "another realm's limit": [subscriber(Realm.QUIET, ended=LOST_AT), overload(Realm.NOISY, 16)],
        'only the soft limit': [DISCONNECT, overload(Realm.NOISY, 15)],
        'a burst that it has read': [subscriber(Realm.NOISY, ended=SECONDS), overload(Realm.NOISY, 16)],
        'a burst that was dropped long ago': [subscriber(Realm.NOISY, ended=SECONDS), overload(Realm.NOISY, 16, until=SECONDS)],
        'results that it has read': [DISCONNECT, large_call(1, answered=LOST_AT - 14)],
        'small queues that add up': [DISCONNECT, overload(Realm.NOISY, 7), second_subscriber, outbound_size(10)],
        "another node's stop": [subscriber(Realm.NOISY, ended=LOST_AT), absence(Cause.STOP)],
    },
    'frames-are-whole': {'a broken frame': [subscriber(Realm.NOISY, violations=['a frame starts with 0x7b'])]},
    'requests-are-answered': {'an open call': [request(Realm.NOISY)]},
    'quiet-requests-succeed': {
        'an error': [failed()],
        'on a draining node': [failed(ended=LOST_AT + 4), absence(Cause.STOP, seconds=30)],
        'long after a kill': [failed(), absence(Cause.KILL, start=LOST_AT - 9)],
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
        'a call that is slower than its link': [request(answered=LOST_AT + 11), slow_link],
        'a slow call that fails': [request(answered=LOST_AT + 9, error='wamp.error.unavailable'), slow_link],
        'an event that a slow link defers at once': [request(action=Action.DURABLE_EVENT, answered=LOST_AT + 1, error='starling.error.deferred'), slow_link],
        'an event that a fast link defers': [request(action=Action.DURABLE_EVENT, answered=LOST_AT + 10, error='starling.error.deferred')],
        'a task that is slower than its link': [request(action=Action.TASK, answered=LOST_AT + 13), slow_link],
        'a task that a slow link refuses at once': [failed(action=Action.TASK), slow_link],
        'a slow task with another error': [request(action=Action.TASK, answered=LOST_AT + 10, error='wamp.error.canceled'), slow_link],
        'no response until the end of the session': [request(ended=LOST_AT + 4)],
        'MQTT with two nodes left': [failed(action=Action.MQTT_MESSAGE), absence(Cause.STOP)],
        'the shipped client with a node left': [failed(node=None), entry('serving', (LOST_AT, 1))],
    },
    'nodes-stay-healthy': {'an error': [entry('logged_errors', 'a: failed')], 'a crash': [entry('crashes', 'a exited with 3')]},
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
    'a retained event just before a kill': [entry('missing', stored(Action.RETAINED_EVENT)), absence(Cause.KILL)],
    "a loss at the realm's own limit": [loss(Realm.NOISY), overload(Realm.NOISY)],
    'a loss at a kill': [loss(Realm.QUIET), absence(Cause.KILL)],
    "a loss of the noisy realm's backlog at a later kill": [loss(Realm.NOISY), absence(Cause.KILL, start=LOST_AT + 20)],
    "a disconnect at the realm's own limit": [DISCONNECT, overload(Realm.NOISY, 16)],
    "a disconnect at the node's limit": [DISCONNECT, overload(Realm.NOISY, 9), second_subscriber, outbound_size(17)],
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
    'an error of the noisy realm': [failed(realm=Realm.NOISY)],
    'a load that reached its callee before it failed': [burst(error='wamp.error.canceled', invoked=LOST_AT)],
    'a load whose replicas are late': [burst(error='starling.error.deferred')],
    'MQTT with one node left': [failed(action=Action.MQTT_MESSAGE), absence(Cause.STOP), entry('serving', (LOST_AT - 1, 1))],
    'the shipped client without a node': [failed(node=None), entry('serving', (LOST_AT, 0))],
    'a call behind large messages': [request(answered=LOST_AT + 10), slow_link],
    'a task behind large messages': [request(action=Action.TASK, answered=LOST_AT + 12), slow_link],
    'a task that times out behind large messages': [request(action=Action.TASK, answered=LOST_AT + 10, error='wamp.error.unavailable'), slow_link],
    'an event deferred behind large messages': [request(action=Action.DURABLE_EVENT, answered=LOST_AT + 10, error='starling.error.deferred'), slow_link],
    'a long stop in a cluster': [absence(Cause.STOP, seconds=60)],
}


def changed(changes):
    ledger = healthy()
    for change in changes:
        change(ledger)
    return ledger


def test_every_rule_has_a_breach_here_and_a_row_in_the_manual():
    page = (shipped.ROOT / 'docs/internals/combined-trial.md').read_text(encoding='utf-8').partition('## Rules')[2]
    assert list(BREACHES) == list(rules.RULES) == re.findall(r'(?m)^\| `(\S+)` \|', page)


@pytest.mark.parametrize('rule,case', [(rule, case) for rule, cases in BREACHES.items() for case in cases])
def test_a_breach_fails_exactly_its_rule(rule, case):
    assert {finding.rule for finding in rules.judge(changed(BREACHES[rule][case]))} == {rule}


@pytest.mark.parametrize('case', EXCUSED)
def test_an_excused_failure_breaks_no_rule(case):
    assert rules.judge(changed(EXCUSED[case])) == []


def test_the_limits_that_excuse_are_the_documented_ones():
    page = (shipped.ROOT / 'docs/configuration.md').read_text(encoding='utf-8')
    assert f'| `limits.outbound-soft` | `{rules.OUTBOUND_SOFT_BYTES >> 20}MiB` |' in page
    assert f'| `limits.outbound-hard` | `{rules.OUTBOUND_HARD_BYTES >> 20}MiB` |' in page
    assert '| `limits.outbound-size` | `0` | 0 (a quarter of the heap)' in page


def test_the_fixed_list_covers_every_pair():
    covered = {(condition, operation) for each in fixed.episodes().values() for condition in (*each.loads, each.settings) for operation in each.operations}
    assert covered == set(itertools.product([*Load, *Settings], Operation))
    assert [name for name, combination in fixed.episodes().items() if combination.impossibility()] == []
    assert len(fixed.episodes()) <= 40, 'the list must run in 40 minutes'


def test_the_parts_of_the_list_contain_each_episode_once():
    assert sorted([*fixed.part('1/2'), *fixed.part('2/2')]) == sorted(fixed.episodes())


@pytest.mark.parametrize('keeps_names,name', [(True, 'a'), (False, None)])
def test_a_stopped_node_is_replaced_under_its_own_name_or_a_new_one(keeps_names, name):
    site = unittest.mock.Mock(serving=[Endpoint('a', '127.0.0.1')])
    Operator(site, has_accidents=False, keeps_names=keeps_names).perform(Operation.REPLACE, 0)
    assert [call[0] for call in site.method_calls] == ['terminate', 'await_exit', 'needs_new_disk', 'create', 'start', 'forget_exited']
    site.create.assert_called_once_with(name)


@pytest.mark.parametrize('is_needed,started', [(True, 'b'), (False, 'c')])
def test_an_accident_loses_no_disk_that_the_cluster_needs(is_needed, started):
    site = unittest.mock.Mock(serving=[Endpoint('a', '127.0.0.1')])
    site.needs_new_disk.return_value = is_needed
    site.known_members.return_value = [{'name': 'b'}]
    site.create.side_effect = [Endpoint('b', '127.0.0.2'), Endpoint('c', '127.0.0.3')]
    Operator(site, has_accidents=True, keeps_names=False).perform(Operation.ADD, 0)
    assert [step.call_args.args[0].name for step in (site.kill, site.start)] == ['b', started]


def test_seeds_vary_every_dimension():
    drawn = [dataclasses.astuple(draw(seed)) for seed in range(100)]
    assert all(len(set(values)) > 1 for values in zip(*drawn, strict=True))


def trial(*arguments):
    return subprocess.run([shipped.ROOT / 'dev/run', 'combined-trial', *arguments], capture_output=True, text=True, timeout=120)


@pytest.mark.parametrize('combination', [draw(1), Combination(accident=True)])
def test_the_printed_options_repeat_a_combination(combination):
    assert trial('--seed=2', '--show', *combination.options().split()).stdout == f'seed-2: {combination.options()}\n'


@pytest.mark.parametrize('arguments,message', [('--nodes=1 --operations=leave', 'needs at least two nodes'), ('--list=3/2', 'no part of the list')])
def test_an_impossible_episode_is_refused(arguments, message):
    refused = trial(*arguments.split())
    assert refused.returncode == 2
    assert message in refused.stderr


def test_any_finding_fails_its_episode():
    assert Outcome('x', Combination(), changed([])).verdict == 'passed'
    assert Outcome('x', Combination(), changed([entry('unrest', 'alarm data_unreachable')])).verdict == 'FAILED'


def test_a_process_that_dies_is_reported_with_the_step_that_needed_it():
    with contextlib.closing(apart.Apart(3)) as process:
        for _ in range(2):
            with pytest.raises(ChildProcessError, match='the process for _exit has ended with 3'):
                process.run(os._exit)


def test_a_process_that_hangs_is_stopped(monkeypatch):
    monkeypatch.setattr(apart, 'DEADLINE', 0)
    with contextlib.closing(apart.Apart(3600)) as process:
        with pytest.raises(TimeoutError, match='sleep did not return'):
            process.run(asyncio.sleep)
        with pytest.raises(ChildProcessError):
            process.run(asyncio.sleep)


@pytest.mark.parametrize('seconds,outcome,attempts', [(60, contextlib.nullcontext(), 3), (0, pytest.raises(AssertionError, match='a refuses'), 1)])
def test_a_refused_quiet_login_is_repeated_until_its_deadline(monkeypatch, seconds, outcome, attempts):
    log_in = unittest.mock.AsyncMock(side_effect=[False, False, True])
    monkeypatch.setattr('e2e.cluster.combined.client.RETRY_SECONDS', 0)
    monkeypatch.setattr('e2e.cluster.combined.client.REFUSAL_SECONDS', seconds)
    with outcome:
        asyncio.run(repeat_login(log_in, Endpoint('a', '127.0.0.1')))
    assert log_in.await_count == attempts


@pytest.mark.skipif(not shutil.which('node'), reason='no Node.js')
def test_the_typescript_client_reports_events_errors_and_its_exit(tmp_path):
    async def converse(client):
        await client.open(['ws://127.0.0.1:1/ws'], 'quiet', 'topic')
        assert (await client.request('publish', 'item1'), client.followed) == (None, {'item1'})
        assert await client.request('call', 'missing') == 'wamp.error.no_such_procedure: missing'
        assert await client.request('call', 'exit') == 'its process has exited'

    (tmp_path / 'package').mkdir()
    (tmp_path / 'package/index.js').write_text("""exports.createClient = () => ({
      async subscribe(topic, handler) { this.handler = handler },
      async publish(topic, args) { this.handler({ args }) },
      async call(name) { throw name === 'exit' ? process.exit() : { uri: 'wamp.error.no_such_procedure', message: name } },
    })""")
    shutil.move(shutil.make_archive(tmp_path / 'clients/packed', 'gztar', tmp_path, 'package'), tmp_path / 'clients/starling-wamp-client-1.tgz')
    asyncio.run(converse(typescript.TypeScriptClient(typescript.install(tmp_path, tmp_path))))


def test_a_comparison_says_which_failures_are_new():
    today, released = (Outcome('x', Combination(), changed(changes)) for changes in ([failed(), loss(Realm.QUIET)], [failed()]))
    assert ['NEW' in line for line in today.compare(released)] == [True, False]


def test_a_replay_that_ended_early_calls_no_failure_new():
    today, released = (Outcome('x', Combination(), changed([change])) for change in (failed(), entry('obstacles', 'a has exited before it was ready')))
    assert list(today.compare(released)) == ['  quiet-requests-succeed: undecided, because the replay on the release ended early']


@pytest.mark.parametrize('settings,file,old,new', [
    (Settings.SYSTEMD, 'distribution/packages/starling.service', 'SUPERVISOR=systemd', 'SUPERVISOR=edited'),
    (Settings.CHART, 'distribution/helm/starling/values.yaml', 'config: {}', 'config: {node: {instance: edited}}'),
    (Settings.COMPOSE, 'docker/compose-node.yaml', 'hand-over-on-stop: 10m', 'hand-over-on-stop: edited'),
    (Settings.COMPOSE_PERSISTENT, 'docker/compose-persistent.yaml', 'HAND_OVER_ON_STOP: 0s', 'HAND_OVER_ON_STOP: edited'),
])
def test_settings_come_from_the_shipped_files(tmp_path, settings, file, old, new):
    for folder in ('docker', 'distribution/helm', 'distribution/packages'):
        shutil.copytree(shipped.ROOT / folder, tmp_path / folder)
    (tmp_path / file).write_text((tmp_path / file).read_text(encoding='utf-8').replace(old, new), encoding='utf-8')
    assert 'edited' in repr(shipped.read(settings, tmp_path, nodes=3))


EVENTS = [[wire.EVENT, 1, 2, {}, ['x' * size]] for size in (0, 200, 70_000)]
UPGRADED = b'HTTP/1.1 101 Switching Protocols\r\n\r\n'


def compressed_frame(message):
    deflater = zlib.compressobj(wbits=-zlib.MAX_WBITS)
    return wire.WebSocket.frame((deflater.compress(json.dumps(message).encode()) + deflater.flush(zlib.Z_SYNC_FLUSH))[:-4], masked=False, reserved=0x40)


@pytest.mark.parametrize('chunk', [1, 7, 1 << 20])
@pytest.mark.parametrize('framing,greeting,encode', [
    (RawFraming, b'\x7f\xf1\0\0', RawFraming().encode),
    (BrowserFraming, UPGRADED, lambda message: wire.WebSocket.frame(json.dumps(message).encode(), masked=False)),
    (BrowserFraming, UPGRADED, compressed_frame),
])
def test_frames_are_read_in_any_pieces_and_a_cut_one_is_noticed(framing, greeting, encode, chunk):
    def read(data):
        reader = framing()
        return [message for at in range(0, len(data), chunk) for message in reader.feed(data[at:at + chunk])]

    frames = [encode(event) for event in EVENTS]
    assert read(greeting + b''.join(frames)) == EVENTS
    with pytest.raises(BrokenFrameError):
        read(greeting + frames[1][:-5] + frames[2])


def test_a_plain_client_records_events_gaps_errors_and_second_responses():
    async def converse(own_end, node_end):
        await asyncio.get_running_loop().create_connection(lambda: client, sock=own_end)
        _, unanswered = (client.ask(wire.CALL, {}, 'echo', request=client.record(Action.CALL)) for _ in range(2))
        events = [[wire.EVENT, 1, 2, {}, ['stream', number]] for number in (0, 1, 3)]
        others = [[wire.EVENT, 1, 2, {'x_gap': True}], [wire.ERROR, wire.CALL, 1, {}, 'wamp.error.canceled'], [wire.RESULT, 1, {}]]
        node_end.sendall(b'\x7f\xf1\0\0' + b''.join(map(RawFraming().encode, events + others)))
        node_end.shutdown(socket.SHUT_WR)
        assert await asyncio.wait_for(unanswered, 60) is None

    traffic = Traffic()
    client = PlainClient(traffic, Realm.QUIET, Endpoint('a', '127.0.0.1'), RawFraming())
    own_end, node_end = socket.socketpair()
    with own_end, node_end:
        asyncio.run(converse(own_end, node_end))
    assert [(each.error, each.answered < NEVER) for each in traffic.requests] == [('wamp.error.canceled', True), (None, False)]
    assert (client.visit.received, client.visit.gap_notices) == ({'stream': [[0, 1], [3, 3]]}, 1)
    assert client.visit.violations == ['a message of type 50 answers no open request']
    assert list(client.visit.progress.values())[-1] == ('stream', 3)
    assert client.visit.ended < NEVER
