"""Nodes with clients at work, and what has to hold when a trouble is over."""

import asyncio
import contextlib

from e2e.network.work import LOST, Work, administration, answer, joined  # before anything else of Autobahn: it chooses the framework
from autobahn.wamp.types import SubscribeOptions
from e2e.network.hosts import REALM
from harness.node import await_converged

AGREEMENT_DEADLINE = 180


async def eventually(missing, what):
    """Waits until a coroutine function finds nothing missing; fails with what it was last."""
    last = None

    async def holds():
        nonlocal last
        while last := await missing():
            await asyncio.sleep(0.1)
    try:
        await asyncio.wait_for(holds(), AGREEMENT_DEADLINE)
    except asyncio.TimeoutError:
        raise AssertionError(f'not within {AGREEMENT_DEADLINE} s: {what}; {last}') from None


async def converged(source, hosts):
    """Waits until the hosts have all administrative changes of the source."""
    loop = asyncio.get_running_loop()
    async with administration(source) as administrator:
        def status():
            return asyncio.run_coroutine_threadsafe(answer(administrator, 'starling.cluster.status'), loop).result().results[0]
        await asyncio.to_thread(await_converged, status, [host.name for host in hosts], AGREEMENT_DEADLINE)


class Cluster:
    """The nodes with their clients, for one test."""

    def __init__(self, hosts, network, pause=0):
        self.hosts, self.network = hosts, network
        self.works = [Work(host, [each.name for each in hosts]) for host in hosts]
        self._pause = pause
        self._pace(pause)

    def _pace(self, pause):
        for work in self.works:
            work.pause = pause

    @contextlib.contextmanager
    def at_full_speed(self):
        """Clients make no pauses, so that what happens in this block meets calls and changes in flight."""
        self._pace(0)
        try:
            yield
        finally:
            self._pace(self._pause)

    async def kill(self, host):
        """Kills a node while its clients work at full speed."""
        with self.at_full_speed():
            await self.progress()
            await asyncio.to_thread(host.kill)

    @contextlib.asynccontextmanager
    async def working(self):
        """Clients work before, during and after what happens here. Then all that was acknowledged has to be on all nodes."""
        async with contextlib.AsyncExitStack() as opened:
            await eventually(self._unlinked, 'links between all nodes')
            for work in self.works:
                work.begin()
            await self.progress()
            try:
                yield
                self.network.repair()
                await eventually(self._unlinked, 'links between all nodes')
                await self.progress()
            finally:
                self.network.repair()
                for work in self.works:
                    await work.end()
            sessions = [await opened.enter_async_context(administration(host)) for host in self.hosts]
            await eventually(lambda: self._differences(sessions), 'the same users on all nodes')
            await self._have_what_was_acknowledged(sessions[0])
            await eventually(self._unequal_events, 'the same retained events on all nodes')

    async def progress(self):
        """Waits until each client has got something done, and reaches all nodes."""
        before = [(work.changes, work.calls, work.events) for work in self.works]

        async def idle():
            for work in self.works:
                work.check()
            return [
                work.host.name for work, (changes, calls, events) in zip(self.works, before)
                if work.changes <= changes + 2 or work.calls <= calls + 10 or work.events <= events + 10]
        await eventually(idle, f'work on all nodes, {before} before')

    async def _unlinked(self):
        for host in self.hosts:
            try:
                async with administration(host) as administrator:
                    status = (await answer(administrator, 'starling.cluster.status')).results[0]
            except LOST as failure:  # it does not know the administrator yet
                return f'{host.name}: {failure!r}'
            if [node['state'] for node in status['nodes']] != ['up'] * len(self.hosts):
                return f'{host.name}: {status}'
        return None

    async def _differences(self, sessions):
        documents = [(await answer(each, 'starling.realm.export', REALM)).results[0] for each in sessions]
        return [] if all(document == documents[0] for document in documents) else documents

    async def _have_what_was_acknowledged(self, administrator):
        document = (await answer(administrator, 'starling.realm.export', REALM)).results[0]
        users = {user['username'] for user in document['users']}
        for work in self.works:
            assert work.there <= users, f'lost: {work.there - users}'
            assert not work.removed & users, f'there again: {work.removed & users}'
        unsure = set().union(*(work.unsure for work in self.works))
        assert users - unsure == set().union(*(work.there for work in self.works)) - unsure

    async def _unequal_events(self):
        """Of each publisher, all nodes have the last event, or the same later one whose acknowledgement was lost."""
        kept = [await self._retained(host) for host in self.hosts]
        agree = all(each == kept[0] for each in kept) and all(kept[0][work.host.name] >= work.published for work in self.works)
        return [] if agree else [kept, [work.published for work in self.works]]

    async def _retained(self, host):
        kept = {}
        async with joined(host, REALM) as subscriber:
            for work in self.works:
                event = asyncio.get_running_loop().create_future()
                await subscriber.subscribe(
                    lambda _name, number, event=event: event.done() or event.set_result(number),
                    f'{REALM}.news.{work.host.name}', options=SubscribeOptions(get_retained=True))
                kept[work.host.name] = await asyncio.wait_for(event, AGREEMENT_DEADLINE)
        return kept
