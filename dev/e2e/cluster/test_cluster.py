"""Three nodes are one router: for calls, events, the meta API and commands, and while one of them stops and comes back."""

import asyncio
import contextlib
import itertools
import json

from e2e.python import asyncio_session as autobahn  # before anything else of Autobahn: it chooses the framework
import pytest
from autobahn.wamp.exception import ApplicationError
from e2e.python.peer import Inbox, Peer, uri

pytestmark = pytest.mark.usefixtures('applications')
DEADLINE = 60
SHARED = 'e2e.cluster.shared'
NEWS = 'e2e.cluster.news'


class Backend:
    """Autobahn on asyncio, with one node of the cluster."""

    wait, defer = staticmethod(autobahn.wait), staticmethod(autobahn.defer)

    def __init__(self, node):
        self._node = node

    async def open(self, peer, _transport, serializer, realm):
        await autobahn.open_websocket(peer, self._node.address('http'), serializer, realm)


@contextlib.asynccontextmanager
async def joined(*nodes):
    """Yields a peer on each node."""
    peers = []
    try:
        for node in nodes:
            peers.append(await Peer.connect(Backend(node), 'ws', 'cbor'))
        yield peers
    finally:
        for peer in peers:
            await peer.end()


async def eventually(condition):
    """Waits until the condition, a coroutine function, gives something true; routes take a moment to reach other nodes."""
    async def holds():
        while not (found := await condition()):
            await asyncio.sleep(0.05)
        return found
    return await asyncio.wait_for(holds(), DEADLINE)


async def answer(caller, procedure, *args, **kwargs):
    """Calls a procedure as soon as there is one."""
    async def called():
        try:
            return await caller.call(procedure, *args, **kwargs)
        except ApplicationError as failure:
            if failure.error != ApplicationError.NO_SUCH_PROCEDURE:
                raise
            return None
    return await eventually(called)


async def seen(caller, since=0):
    """What the subscriber has received, without what it had received by then."""
    (events,), _ = await answer(caller, 'e2e.cluster.wampy.seen')
    return events[since:]


# --- calls


def test_a_call_reaches_the_callee_of_another_node(nodes):
    async def case():
        async with joined(nodes['b']) as [caller]:
            assert await answer(caller, 'e2e.cluster.js.echo', 1, 'two', [3], four={'five': 5}) == (
                [1, 'two', [3], 'and back'], {'four': {'five': 5}})
            assert await answer(caller, 'e2e.cluster.js.by.prefix') == (['e2e.cluster.js.by.prefix'], {})

    autobahn.run(case())


def test_errors_come_back_whole(nodes):
    async def case():
        async with joined(nodes['b']) as [caller]:
            with pytest.raises(ApplicationError) as failure:
                await answer(caller, 'e2e.cluster.js.fail', 7)
            found = failure.value
            assert (found.error, list(found.args), found.kwargs) == ('e2e.error.custom', ['why', 7], {'detail': {'code': 7}})
            with pytest.raises(ApplicationError, match='no_such_procedure'):
                await caller.call(uri('missing'))

    autobahn.run(case())


def test_progressive_results_come_in_order(nodes):
    async def case():
        async with joined(nodes['b']) as [caller]:
            parts = []
            await answer(caller, 'e2e.cluster.js.echo')
            assert await caller.call('e2e.cluster.js.count', 200, on_progress=parts.append) == (['done'], {})
            assert parts == list(range(200))

    autobahn.run(case())


def test_a_cancelled_call_interrupts_the_callee_of_another_node(nodes):
    async def case():
        async with joined(nodes['a'], nodes['b']) as [callee, caller]:
            procedure, invoked, interrupted = uri('hang'), Inbox(), Inbox()

            async def hang(args, kwargs, details):
                if args:
                    return args
                invoked.put(args)
                try:
                    await asyncio.get_running_loop().create_future()
                except asyncio.CancelledError:
                    interrupted.put(args)
                    raise

            await callee.register(procedure, hang)
            await answer(caller, procedure, 'there')
            pending = caller.start_call(procedure)
            await invoked.take(1)
            pending.cancel()
            await interrupted.take(1)

    autobahn.run(case())


def test_calls_go_round_the_callees_of_all_nodes(nodes):
    async def case():
        async with joined(nodes['b'], *nodes.values()) as [callee, *callers]:
            await callee.register(SHARED, lambda *_: 'autobahn-python', invoke='roundrobin')
            everybody = {'autobahn-js', 'autobahn-python', 'wampy'}

            async def next_three(caller):
                return [(await answer(caller, SHARED))[0][0] for _ in range(3)]

            for caller in callers:
                async def reaches_all():
                    return set(await next_three(caller)) == everybody
                await eventually(reaches_all)
                assert await next_three(caller) == await next_three(caller)

    autobahn.run(case())


# --- events


def test_events_reach_exact_prefix_and_wildcard_subscriptions_of_another_node_once(nodes):
    async def case():
        async with joined(nodes['b'], nodes['a']) as [publisher, other]:
            before = len(await seen(publisher))
            await seen(other)
            own = await publisher.inbox(NEWS, match='prefix')
            for topic in ('sport.today', 'sport.later', 'art.today', 'art.later'):
                await publisher.publish(f'{NEWS}.{topic}', topic, by={'name': topic})
            await publisher.publish(f'{NEWS}.sport.end', 'end')

            async def received():
                events = await seen(publisher, before)
                return events if events and events[-1]['args'] == ['end'] else None

            events = await eventually(received)
            found = {match: [event['args'][0] for event in events if event['match'] == match] for match in ('exact', 'prefix', 'wildcard')}
            assert found == {
                'exact': ['sport.today'], 'prefix': ['sport.today', 'sport.later', 'end'], 'wildcard': ['sport.today', 'art.today']}
            assert all(event['topic'] == f"{NEWS}.{event['args'][0]}" for event in events if event['match'] != 'exact' and event['kwargs'])
            assert events[0]['kwargs'] == {'by': {'name': 'sport.today'}}

            async def is_told_of_others():
                await other.publish(f'{NEWS}.other', 'other')
                return own.items
            await eventually(is_told_of_others)
            assert {event.args[0] for event in own.items} == {'other'}, 'publishers do not get their own events'
            await publisher.publish(f'{NEWS}.mine', 'mine', options={'exclude_me': False})

            async def gets_its_own():
                return any(event.args == ['mine'] for event in own.items)  # The other publisher's last event can follow.
            await eventually(gets_its_own)

    autobahn.run(case())


# --- one view


def test_the_meta_api_answers_alike_on_all_nodes(nodes):
    async def case():
        async with joined(*nodes.values()) as peers:
            name = uri('described')
            await peers[0].register(name, lambda *_: None)
            await peers[1].subscribe(name, lambda _: None)
            await peers[1].register(probe := uri('probe'), lambda *_: None)  # other nodes get it after the subscription
            for peer in peers:
                await answer(peer, name)
                await answer(peer, probe)

            async def ask(peer, procedure, *args):
                (found, *_), _ = await peer.call(procedure, *args)
                return found

            async def view(peer):
                registration, subscription = [await ask(peer, f'wamp.{kind}.lookup', name) for kind in ('registration', 'subscription')]
                lists = {kind: await ask(peer, f'wamp.{kind}.list') for kind in ('registration', 'subscription')}
                return {
                    'sessions': sorted(await ask(peer, 'wamp.session.list')),
                    'session count': await ask(peer, 'wamp.session.count'),
                    'details': [await ask(peer, 'wamp.session.get', each.id) for each in peers],
                    'lists': {kind: {match: sorted(ids) for match, ids in found.items()} for kind, found in lists.items()},
                    'registration': await ask(peer, 'wamp.registration.get', registration),
                    'match': await ask(peer, 'wamp.registration.match', name),
                    'callees': await ask(peer, 'wamp.registration.list_callees', registration),
                    'subscription': await ask(peer, 'wamp.subscription.get', subscription),
                    'matches': sorted(await ask(peer, 'wamp.subscription.match', name)),
                    'subscribers': await ask(peer, 'wamp.subscription.list_subscribers', subscription),
                }

            async def views():
                found = [await view(peer) for peer in peers]
                return found if found[0] == found[1] == found[2] else None

            found = (await eventually(views))[0]
            assert {peer.id for peer in peers} <= set(found['sessions'])
            assert (found['callees'], found['subscribers']) == ([peers[0].id], [peers[1].id])

    autobahn.run(case())


def test_sessions_of_any_node_are_killed_from_any_other(nodes):
    async def case():
        for one, another in itertools.permutations(nodes.values(), 2):
            async with joined(one, another) as [killer, victim]:
                await killer.call('wamp.session.kill', victim.id, reason='e2e.killed', message='enough')
                assert await asyncio.wait_for(victim.left, DEADLINE) == 'e2e.killed'

    autobahn.run(case())


def test_status_shows_all_nodes(nodes, home):
    for name in nodes:
        table = home.run('cluster', 'status', '--node', name)
        assert table.returncode == 0, table.stderr
        assert 'cluster dev: 3 nodes, 3 up' in table.stdout
        assert f'{name} *' in table.stdout
    status = json.loads(home.run('cluster', 'status', '--node', 'b', '--json').stdout)
    assert {(node['name'], node['state']) for node in status['nodes']} == {('a', 'up'), ('b', 'up'), ('c', 'up')}


# --- a node that goes and comes


def test_a_node_stops_without_failed_calls_and_is_in_again_by_itself(nodes):
    async def case():
        a, b, c = (nodes[name] for name in 'abc')
        procedure, invoked, released = uri('slow'), Inbox(), asyncio.Event()

        async def slow(args, kwargs, details):
            invoked.put(args)
            await released.wait()
            return 'calls in flight end'

        async with joined(b, c) as callers:
            for caller in callers:
                await answer(caller, SHARED)
            stopped = asyncio.Event()
            answers = [asyncio.create_task(keep_calling(caller, stopped)) for caller in callers]
            callee = await Peer.connect(Backend(a), 'ws', 'cbor')
            await callee.register(procedure, slow)
            in_flight = asyncio.create_task(answer(callers[0], procedure))
            await invoked.take(1)

            a.terminate()

            async def takes_no_more():
                return not a.ready_file.exists()
            await eventually(takes_no_more)
            released.set()
            assert await in_flight == (['calls in flight end'], {})
            assert await asyncio.to_thread(a.wait) == 0, a.log()
            await asyncio.to_thread(a.start)
            assert await answer(callers[0], 'e2e.cluster.js.echo') == (['and back'], {})
            assert await answer(callers[1], 'e2e.cluster.js.echo') == (['and back'], {})

            stopped.set()
            for answered in await asyncio.gather(*answers):
                assert answered == {'autobahn-js', 'wampy'}

    autobahn.run(case())


async def keep_calling(caller, stopped):
    """Calls the shared procedure until told to stop; returns who has answered. Any failure is one."""
    found = set()
    while not stopped.is_set():
        found.add((await caller.call(SHARED))[0][0])
        with contextlib.suppress(asyncio.TimeoutError):
            await asyncio.wait_for(stopped.wait(), 0.01)
    return found
