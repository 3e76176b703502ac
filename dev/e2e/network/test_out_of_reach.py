"""Two nodes that cannot reach each other while a third one reaches both: it carries their link, and clients notice nothing once it does."""

import contextlib

from e2e.python.asyncio_session import run  # before anything else of Autobahn: it chooses the framework
from autobahn.wamp.exception import ApplicationError
from e2e.network.cluster import eventually
from e2e.network.hosts import REALM
from e2e.network.work import administration, answer, joined


def part(network, one, other):
    network.loses(one, network.address(other), 1)
    network.loses(other, network.address(one), 1)


async def status(host):
    async with administration(host) as administrator:
        return (await answer(administrator, 'starling.cluster.status')).results[0]


async def says(host, *words):
    """Waits until a node's warnings are one of these words each."""
    async def missing():
        warnings = (await status(host))['warnings']
        return None if len(warnings) == len(words) and all(word in warning for word, warning in zip(words, warnings)) else warnings or 'no warning'
    await eventually(missing, f'warnings of {host.name} with {words}')


def lost(cluster):
    """The calls that failed."""
    return [work.failures for work in cluster.works]


async def events_lost(hosts):
    return [[(node['events_lost'], node['dropped']) for node in (await status(host))['nodes']] for host in hosts]


def test_a_third_node_carries_the_link(cluster):
    a, b, c = cluster.hosts

    async def case():
        async with cluster.working():
            part(cluster.network, 'a', 'b')
            await says(a, 'c relays their link')
            await says(b, 'c relays their link')
            await cluster.progress()  # Who has met the break has got over it.
            before = lost(cluster), await events_lost(cluster.hosts)
            await cluster.progress()
            with cluster.at_full_speed():
                cluster.network.repair()
                for host in (a, b):
                    await says(host)
                await cluster.progress()
            assert (lost(cluster), await events_lost(cluster.hosts)) == before
    run(case())


@contextlib.contextmanager
def carrying(host, links):
    """Has a node carry so many links, until the block ends."""
    host.kill()
    host.settings['cluster.link.tunnels'] = links
    host.start()
    try:
        yield
    finally:
        host.kill()
        del host.settings['cluster.link.tunnels']
        host.start()


def test_nobody_calls_a_procedure_unknown_that_is_out_of_reach(cluster):
    a, b, c = cluster.hosts

    async def case():
        async with joined(b, REALM) as callee, joined(a, REALM) as caller:
            async def error():
                try:
                    await answer(caller, f'{REALM}.there')
                except ApplicationError as failure:
                    return failure.error
                return None
            await callee.register(lambda: 'there', f'{REALM}.there')
            await eventually(error, 'a call')
            part(cluster.network, 'a', 'b')
            await says(a, 'b is up, but this node cannot reach it')
            await says(b, 'a is up, but this node cannot reach it')
            assert await error() == 'wamp.error.network_failure'
            cluster.network.repair()

            async def unknown():
                found = await error()
                assert found in (None, 'wamp.error.network_failure')
                return found
            await eventually(unknown, 'a call')
    with carrying(c, 0):
        run(case())
