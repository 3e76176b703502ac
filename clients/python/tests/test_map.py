"""Live maps. Faults in a cluster are in clients/scenarios."""

import asyncio

import pytest

from starling_wamp import WampError, blocking
from starling_wamp.typed import TopicTemplate


async def test_a_busy_listener_gets_merged_changes(app, name):
    values = await app.watch_map(f'{name}.', match='prefix')
    calls, release = asyncio.Queue(), asyncio.Event()

    async def listener(topics):
        calls.put_nowait(topics)
        await release.wait()

    await values.on_change(listener)
    assert await calls.get() == set()
    for number in range(4):
        await values.set(f'{name}.{number % 2}', number)
    assert values == {f'{name}.0': 2, f'{name}.1': 3}
    release.set()
    assert await calls.get() == set(values)


async def test_typed_maps_of_one_pattern_stop_separately(app, name):
    prices = TopicTemplate(name + '.{article}')
    tea = prices.at({'article': 'green.tea'}).uri
    first, second = await asyncio.gather(prices.watch_map(app), prices.watch_map(app))
    await first.set(tea, None)
    await first.stop()
    await second.delete(tea)
    assert (first.status, first, second.status, second) == ('ended', {tea: None}, 'live', {})
    with pytest.raises(ValueError, match='not a topic of the map'):
        await second.set('tea', 1)
    await second.stop()
    assert (await prices.watch_map(app)).status == 'live'


async def test_a_refused_map_raises(app):
    with pytest.raises(WampError, match='valid topic'):
        await app.watch_map('a..b')


async def test_a_router_without_live_state_gives_an_incomplete_map(app, peer, name):
    await (await peer.watch_map(name)).set(name, 1)
    app._runtime.engine.intents.session.details['x_extensions'].remove('retained_state')
    values = await app.watch_map(name)
    assert (values.status, values) == ('incomplete', {name: 1})
    with pytest.raises(WampError, match='no live state'):
        await values.delete(name)


def test_the_blocking_client_writes_without_a_map(starling_node, name):
    with blocking.connect(starling_node.url, realm='realm1') as app:
        app.set_retained(f'{name}.a', None, ttl='1h')
        app.set_retained(f'{name}.b', [1, 2])
        app.set_retained(f'{name}.c', 3)
        app.delete_retained(f'{name}.c', stored=False)
        assert app.watch_map(f'{name}.', match='prefix').copy() == {f'{name}.a': None, f'{name}.b': [1, 2]}


def test_the_blocking_client_has_maps(starling_node, name):
    with blocking.connect(starling_node.url, realm='realm1') as app:
        values = app.watch_map(name)
        values.set(name, 1, revision=3)
        assert (values.status, values.copy()) == ('live', {name: 1})
    assert values.status == 'ended'
