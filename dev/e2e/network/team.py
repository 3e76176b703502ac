"""People who are added and removed on one node, whatever happens to the cluster, and who then can log in on all, or on none."""

import itertools

from e2e.network.work import PASSWORD, administration, answer, joined  # before anything else of Autobahn: it chooses the framework
from e2e.network.cluster import converged

REALM = 'com.example.team'
# Each part of a split cluster adds its own of these. They have the same alias, and a group that the other part deletes.
TWINS = ['castor', 'pollux']


class Team:
    def __init__(self, hosts):
        self._hosts = hosts
        self._numbers = itertools.count(1)
        self._there, self._gone = set(), set()

    def __len__(self):
        return len(self._there)

    def somebody(self):
        return max(self._there)

    async def found(self):
        async with administration(self._hosts[0]) as administrator:
            await answer(administrator, 'starling.realm.create', {
                'uri': REALM, 'authmethods': ['ticket'], 'groups': [{'name': 'crew'}, {'name': 'twins'}],
                'sources': [{'usernames': 'all', 'authmethod': 'ticket'}]})
        await converged(self._hosts[0], self._hosts)
        await self.change(self._hosts)

    async def change(self, hosts):
        """Adds somebody on each of the nodes, and removes somebody on the first one."""
        for host in hosts:
            async with administration(host) as administrator:
                await self._add(administrator, f'{host.name}{next(self._numbers)}', ['crew'])
                if host is hosts[0]:
                    name = min(self._there - set(TWINS))
                    self._there.remove(name)
                    await answer(administrator, 'starling.user.delete', REALM, name)
                    self._gone.add(name)

    async def contradict(self, hosts):
        """Two nodes that do not know of each other make changes that do not go together."""
        for name, host in zip(TWINS, hosts):
            async with administration(host) as administrator:
                await self._add(administrator, name, ['twins'], aliases=['dioscuri'])
        async with administration(hosts[0]) as administrator:
            await answer(administrator, 'starling.user.update', REALM, TWINS[0], {'groups': []})
            await answer(administrator, 'starling.group.delete', REALM, 'twins')

    async def _add(self, administrator, name, groups, **more):
        await answer(administrator, 'starling.user.add', REALM, {'username': name, 'password': PASSWORD, 'groups': groups, **more})
        self._there.add(name)

    async def misjudged(self, host):
        """Who should be able to log in on a node and is not, or the other way round."""
        return [name for name in sorted(self._there | self._gone) if await _enters(host, name) != (name in self._there)]


async def _enters(host, name):
    try:
        async with joined(host, REALM, name, PASSWORD):
            return True
    except ConnectionError:
        return False
