"""Three nodes whose network loses packets or is cut, and whose disks are lost or old: nothing acknowledged is lost, and all end with the same.

Clients of all nodes call, publish and administer meanwhile. STARLING_TROUBLE_SECONDS says how long the network is in trouble.
"""

import asyncio
import contextlib
import itertools
import os
import select
import shutil
import signal
import subprocess
import time

import pytest
from e2e.python.asyncio_session import run  # before anything else of Autobahn: it chooses the framework
from autobahn.wamp.exception import ApplicationError
from e2e.network.cluster import eventually
from harness.node import COMMAND
from e2e.network.hosts import Host
from harness.wire import RESULT, RawSocket, Session
from e2e.network.week import Week
from e2e.network.work import MASTER, PASSWORD, administration, answer, joined

LINK_BREAKS = 5  # seconds of silence
DEAD_CLIENT_DEADLINE = 120  # seconds; the kernel would send again and again for a quarter of an hour


def during(cluster, trouble):
    async def case():
        async with cluster.working():
            await trouble()
    run(case())


# The build has no time for both.
@pytest.mark.parametrize('share', [0.05, 0.2] if 'STARLING_TROUBLE_SECONDS' in os.environ else [0.2])
def test_packets_are_lost(cluster, share, seconds):
    async def trouble():
        for host in cluster.hosts:
            cluster.network.loses(host.name, cluster.network.everybody, share)
        with cluster.at_full_speed():
            await asyncio.sleep(seconds)
    during(cluster, trouble)


def test_one_node_does_not_hear_another(cluster, seconds):
    async def trouble():
        cluster.network.loses('a', cluster.network.address('b'), 1)
        await asyncio.sleep(max(seconds, LINK_BREAKS))
    during(cluster, trouble)


def test_a_node_is_cut_off(cluster, seconds):
    async def trouble():
        cluster.network.loses('c', cluster.network.everybody, 1)
        await asyncio.sleep(max(seconds, LINK_BREAKS))
    during(cluster, trouble)


def test_a_client_that_vanishes_while_it_is_sent_events_is_found_and_one_that_does_not_read_stays(network):
    node = Host(network, 'a', [])
    node.settings = {
        'listeners.raw-tcp.bind': f"{network.address('a')}:18082", 'listeners.raw-unix.bind': str(node.directory / 'raw.sock'),
        'listeners.http.enabled': 'false', 'listeners.admin-http.enabled': 'false', 'limits.ping-interval': '1s'}
    with node, RawSocket(node.address('raw-unix')) as connection, contextlib.ExitStack() as subscribers:
        publisher = Session(connection)

        def sessions():
            return set(publisher.expect(RESULT, publisher.call('wamp.session.list'))[3][0])

        def subscriber(host, topic):
            others = sessions()
            subscribe = [COMMAND, 'subscribe', f"--url=rs://{network.address('a')}:18082", '--realm=realm1', topic]
            process = subprocess.Popen([*network.inside(host), *subscribe], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
            subscribers.enter_context(process)
            subscribers.callback(process.kill)
            while not select.select([process.stdout], [], [], 0.1)[0]:  # It has printed an event.
                publisher.publish(topic, ['news'])
            (session,) = sessions() - others
            return process, session

        busy, present = subscriber('c', 'a.book')
        busy.send_signal(signal.SIGSTOP)
        for _ in range(8):
            publisher.publish('a.book', ['page' * (1 << 18)])
        _, vanished = subscriber('b', 'a.topic')
        try:
            network.loses('a', network.address('b'), 1)
            deadline = time.monotonic() + DEAD_CLIENT_DEADLINE
            while vanished in sessions():
                assert time.monotonic() < deadline, 'it still counts as there'
                publisher.publish('a.topic', ['news'])
                time.sleep(0.1)
            assert present in sessions()
        finally:
            network.repair()


def test_what_a_split_leaves_can_be_saved_and_restored(cluster, seconds):
    """A day of dev/run bad-week, which has the others."""
    async def case():
        week = Week(cluster)
        await week.team.found()
        await week.day(Week.split, seconds)
        await week.restored()
    run(case())


def test_a_node_comes_back_with_an_old_disk(cluster, tmp_path):
    old = cluster.hosts[0]

    async def trouble():
        await cluster.kill(old)
        shutil.copytree(old.data, tmp_path / 'data')
        await asyncio.to_thread(old.start)
        await cluster.progress()
        await cluster.kill(old)
        cluster.works[0].lost_its_disk()
        shutil.rmtree(old.data)
        shutil.copytree(tmp_path / 'data', old.data)
        await asyncio.to_thread(old.start)
    during(cluster, trouble)


def test_a_node_comes_back_with_an_empty_disk(cluster):
    empty = cluster.hosts[1]

    async def trouble():
        await cluster.kill(empty)
        cluster.works[1].lost_its_disk()
        shutil.rmtree(empty.data)
        async with administration(cluster.hosts[0]) as administrator:
            async def remembered():
                try:
                    await answer(administrator, 'starling.cluster.forget', empty.name)
                except ApplicationError as refusal:  # while it still counts as up
                    return refusal
                return None
            await eventually(remembered, 'the lost node is forgotten')
        await asyncio.to_thread(empty.start)
    during(cluster, trouble)


def test_who_is_deleted_is_out_also_where_the_disk_is_full(cluster):
    full = cluster.hosts[2]
    users = (f'user{number}' for number in itertools.count())

    async def refusal(name='leaver'):
        try:
            async with joined(full, MASTER, name, PASSWORD):
                return None
        except ConnectionError as refused:
            return str(refused)

    async def is_in():
        return None if await refusal() else 'the user can log in'

    async def warnings():
        async with administration(full) as administrator:
            return (await answer(administrator, 'starling.node.status')).results[0]['warnings']

    async def case():
        async with administration(cluster.hosts[0]) as administrator:
            async def is_not_full():
                await answer(administrator, 'starling.user.add', MASTER, {'username': next(users)})
                told = await warnings()
                return None if any('the disk is full' in warning for warning in told) else told
            await answer(administrator, 'starling.user.add', MASTER, {'username': 'leaver', 'password': PASSWORD, 'groups': ['administrators']})
            await eventually(refusal, 'a new user can log in')
            full.fill_disk()
            await eventually(is_not_full, 'a warning that the disk is full')
            await answer(administrator, 'starling.user.delete', MASTER, 'leaver')
            await eventually(is_in, 'a deleted user is refused')

            await asyncio.to_thread(full.kill)
            await asyncio.to_thread(full.start)
            assert await refusal(), 'the user is back after a restart'

            full.make_room()

            async def unkept():
                return [warning for warning in await warnings() if 'disk' in warning]
            await eventually(unkept, 'all is kept when there is room')

    full.kill()
    with full.small_disk():
        full.start()
        run(case())
    full.start()
