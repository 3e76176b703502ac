"""The parts of dev/run combined-trial that need no node, except for its rules."""

import asyncio
import contextlib
import dataclasses
import itertools
import json
import os
import shutil
import socket
import subprocess
import unittest.mock
import zlib

import pytest

from e2e.cluster.combined import apart, fixed, shipped, small_disk, typescript
from e2e.cluster.combined.addresses import Endpoint, Port, hosts
from e2e.cluster.combined.client import PlainClient, repeat_login
from e2e.cluster.combined.dimensions import Combination, Load, Operation, Settings, draw
from e2e.cluster.combined.framing import BrokenFrameError, BrowserFraming, RawFraming
from e2e.cluster.combined.ledger import NEVER, Action, Realm, Traffic
from e2e.cluster.combined.operations import Operator
from e2e.cluster.combined.throttle import Throttle
from harness import wire


def test_the_fixed_list_covers_every_pair():
    covered = {(condition, operation) for each in fixed.episodes().values() for condition in (*each.loads, each.settings) for operation in each.operations}
    assert covered == set(itertools.product([*Load, *Settings], Operation))
    assert [name for name, combination in fixed.episodes().items() if combination.impossibility()] == []
    assert len(fixed.episodes()) <= 41, 'the list must run in about 25 minutes'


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


@pytest.mark.parametrize('arguments,message', [('--nodes=1 --operations=leave', 'needs at least two nodes'), ('--list=3/2', 'no part of the list'),
                                               ('--nodes=2 --sickness=full-disk', 'needs at least three nodes')])
def test_an_impossible_episode_is_refused(arguments, message):
    refused = trial(*arguments.split())
    assert refused.returncode == 2
    assert message in refused.stderr


def test_a_machine_without_user_namespaces_says_why_no_disk_can_fill(monkeypatch):
    monkeypatch.setenv('PATH', '')
    assert 'unshare' in small_disk.refusal()


@pytest.mark.parametrize('accepts,dials,is_slow', [(True, False, True), (False, True, True), (False, False, False)])
def test_a_slow_node_is_slow_at_either_end_of_a_connection(accepts, dials, is_slow):
    async def echo(reader, writer):
        with contextlib.closing(writer):
            writer.write(await reader.readexactly(1))

    async def converse(host, other, bystander):
        async with await asyncio.start_server(echo, host, Port.CLUSTER):
            await throttle.open([host])
            await throttle.slow_down(host if accepts else other, os.getpid() if dials else bystander.pid, 10_000)
            reader, writer = await asyncio.open_connection(host, Port.THROTTLE)
            with contextlib.closing(writer):
                writer.write(b'x')
                assert await reader.readexactly(1) == b'x'
        for server in throttle._servers:
            server.close()

    throttle = Throttle(0)
    with subprocess.Popen(['cat'], stdin=subprocess.PIPE) as bystander:
        asyncio.run(converse(*hosts(2), bystander))
    assert [bool(line._carried) for line in (throttle._slow.inward, throttle._slow.outward)] == [is_slow] * 2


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
        gap = {'gap': True, 'reason': 'overflow', 'missed': 1}
        others = [[wire.EVENT, 1, 2, {'x_gap': True}, [], gap], [wire.ERROR, wire.CALL, 1, {}, 'wamp.error.canceled'], [wire.RESULT, 1, {}]]
        node_end.sendall(b'\x7f\xf1\0\0' + b''.join(map(RawFraming().encode, events + others)))
        node_end.shutdown(socket.SHUT_WR)
        assert await asyncio.wait_for(unanswered, 60) is None

    traffic = Traffic()
    client = PlainClient(traffic, Realm.QUIET, Endpoint('a', '127.0.0.1'), RawFraming())
    own_end, node_end = socket.socketpair()
    with own_end, node_end:
        asyncio.run(converse(own_end, node_end))
    assert [(each.error, each.answered < NEVER) for each in traffic.requests] == [('wamp.error.canceled', True), (None, False)]
    assert (client.visit.received, client.visit.gap_notices, client.visit.has_overflowed) == ({'stream': [[0, 1], [3, 3]]}, 1, True)
    assert client.visit.violations == ['a message of type 50 answers no open request']
    assert list(client.visit.progress.values())[-1] == ('stream', 3)
    assert client.visit.ended < NEVER
