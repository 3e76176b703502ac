"""A bad week: on each day something else goes wrong in a cluster whose clients go on working. Each evening tells how everybody is."""

import asyncio
import collections
import contextlib
import shutil
import signal

from e2e.network.work import ANSWER_DEADLINE, ANYBODY, PASSWORD, administration, answer, make_operator  # before anything else of Autobahn
from autobahn.wamp.exception import ApplicationError
from e2e.network import team
from e2e.network.cluster import eventually
from e2e.restart.crowd import LIBRARIES, Crowd
from harness.node import run_command
from e2e.network.hosts import Host

SILENCE = 10  # seconds after which nodes have given up a link
BACK_WITHIN = 120  # The machine may be busy.


class Week:
    """Each day gets the seconds that its trouble is to last."""

    def __init__(self, cluster):
        self.cluster, self.hosts, self.network = cluster, cluster.hosts, cluster.network
        self.team = team.Team(self.hosts)
        self._notes = []

    # --- what is told

    async def day(self, trouble, seconds):
        """Has clients work in the trouble; returns what the evening tells, and fails when something is lost."""
        works = self.cluster.works
        for work in works:
            work.failures.clear()
            work.waits.clear()
        answered = sum(work.calls for work in works)
        self._notes = []
        async with self.cluster.working():
            await trouble(self, seconds)
        answered = sum(work.calls for work in works) - answered
        return [trouble.__doc__, *self._notes, f'{answered} calls were answered', *self._calls(), *[line async for line in self._state(self.hosts)]]

    def _calls(self):
        works = self.cluster.works
        waits = sorted(wait for work in works for wait in work.waits)
        yield 'those that any node could answer: ' + ', '.join(f'{share} % within {waits[len(waits) * share // 100] * 1000:.0f} ms' for share in (50, 99))
        for could, is_meant in (('any node', ANYBODY.__eq__), ('only one node', ANYBODY.__ne__)):
            failures = collections.Counter()
            for (callee, error), count in sum((work.failures for work in works), collections.Counter()).items():
                if is_meant(callee):
                    failures[error] += count
            yield f"failed where {could} could answer: {', '.join(f'{count} {error}' for error, count in failures.most_common()) or 'none'}"

    async def _state(self, hosts):
        """What the nodes say, once for all that say the same."""
        told = collections.defaultdict(list)
        for host in hosts:
            async def misjudged(host=host):
                return await self.team.misjudged(host)
            await eventually(misjudged, f'the same people can log in on {host.name}')
            async with administration(host) as administrator:
                warnings = [warning for about in ('node', 'cluster') for warning in (await answer(administrator, f'starling.{about}.status')).results[0]['warnings']]
                findings = (await answer(administrator, 'starling.doctor')).results[0]
            told[tuple(dict.fromkeys([*warnings, *(f'doctor: {finding}' for finding in findings)]))].append(host.name)
        for says, names in told.items():
            yield f"{', '.join(names)}: {len(self.team)} people can log in; {'no warnings' if not says else 'warnings:'}"
            for warning in says:
                yield f'  {warning}'

    # --- the days

    async def kills(self, _seconds):
        """Each node is killed and comes back."""
        for host in self.hosts:
            await asyncio.to_thread(host.kill)
            await self.team.change([other for other in self.hosts if other is not host][:2])
            await asyncio.to_thread(host.start)

    async def freeze(self, seconds):
        """A node hangs, and wakes up."""
        hung = self.hosts[1]
        hung.process.send_signal(signal.SIGSTOP)
        try:
            await self.team.change(self.hosts[:1])
            await asyncio.sleep(min(max(seconds, SILENCE), ANSWER_DEADLINE / 2))  # Its own clients wait for it.
        finally:
            hung.process.send_signal(signal.SIGCONT)

    async def split(self, seconds):
        """Two parts of the cluster do not hear each other, and contradict each other."""
        middle = len(self.hosts) // 2
        parts = self.hosts[:middle], self.hosts[middle:]
        self.network.separates(*([host.name for host in part] for part in parts))
        await asyncio.sleep(max(seconds, SILENCE))
        both = [part[0] for part in parts]
        await self.team.change(both)
        await self.team.contradict(both)

    async def silence_between_two(self, seconds):
        """Two nodes do not hear each other, and the others hear both."""
        self.network.separates([self.hosts[0].name], [self.hosts[-1].name])
        await asyncio.sleep(max(seconds, SILENCE))

    async def full_disk(self, seconds):
        """A node has no room on its disk."""
        full = self.hosts[-1]
        full.fill_disk()
        try:
            await self.team.change(self.hosts[:2])
            await asyncio.sleep(seconds)
        finally:
            full.make_room()

    async def new_disk(self, _seconds):
        """A node comes back with an empty disk."""
        empty = self.hosts[1]
        await asyncio.to_thread(empty.kill)
        self.cluster.works[1].lost_its_disk()
        shutil.rmtree(empty.data)
        await self.team.change(self.hosts[:1])
        async with administration(self.hosts[0]) as administrator:
            async def remembered():
                try:
                    await answer(administrator, 'starling.cluster.forget', empty.name)
                except ApplicationError as refusal:  # while it still counts as up
                    return refusal
                return None
            await eventually(remembered, 'the lost node is forgotten')
        await asyncio.to_thread(empty.start)

    async def growth(self, seconds):
        """Many people are added at once."""
        parts = range(1, int(seconds / 2) + 2)
        async with administration(self.hosts[0]) as administrator:
            for part in parts:
                users = [{'username': f'{part}-{number}'} for number in range(1000)]
                await answer(administrator, 'starling.realm.upload', {'users': users}, number=part)
            await answer(administrator, 'starling.realm.apply', {'uri': 'com.example.growth'}, uploaded=len(parts), limit=1)
        self._notes.append(f'{len(parts)},000 were added')

    async def rolling_restart(self, _seconds):
        """Each node is stopped and started again."""
        for host in self.hosts:
            host.terminate()
            await asyncio.to_thread(host.wait)
            await asyncio.to_thread(host.start)
            await self.cluster.progress()

    async def crowd(self, seconds):
        """The node that thousands of clients are connected to is killed, and comes back."""
        host, size = self.hosts[0], int(seconds * 50 / 3)
        address = host.settings['listeners.http.bind'] = host.ready['listeners']['http']
        crowd = Crowd(f'ws://{address}/ws', team.REALM, self.team.somebody(), PASSWORD, size, self.network.inside(host.name))
        try:
            await asyncio.to_thread(crowd.wait, BACK_WITHIN)
            await asyncio.to_thread(host.kill)
            await asyncio.to_thread(host.start)
            took = await asyncio.to_thread(crowd.wait, BACK_WITHIN)
            self._notes.append(f"{size} clients each of {', '.join(LIBRARIES)}: all were back {took:.0f} s after the start")
        finally:
            await asyncio.to_thread(crowd.end)

    # --- what was saved

    async def restored(self):
        """Takes a backup and an export into clusters that know nothing; returns what these tell."""
        async with administration(self.hosts[0]) as administrator:
            backup = (await answer(administrator, 'starling.backup.create')).results[0]['filename']
            export = (await answer(administrator, 'starling.realm.export', team.REALM, secrets=True)).results[0]
        with self._stranger('loaded') as host:
            loaded = await asyncio.to_thread(run_command, 'backup', 'load', self.hosts[0].data / 'backups' / backup, '--data-dir', host.data)
            assert loaded.returncode == 0, loaded.stderr
            await asyncio.to_thread(host.start)
            told = [line async for line in self._state([host])]
        with self._stranger('applied') as host:
            await asyncio.to_thread(host.start)
            await make_operator(host)
            async with administration(host) as administrator:
                await answer(administrator, 'starling.realm.apply', export)
            told += [line async for line in self._state([host])]
        return told

    @contextlib.contextmanager
    def _stranger(self, name):
        """A node of a cluster of its own, which is not started."""
        self.network.add(name)
        host = Host(self.network, name, [])
        host.settings['cluster.name'] = name
        try:
            yield host
        finally:
            host.__exit__()
