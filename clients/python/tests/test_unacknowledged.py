"""Publications without an acknowledgement."""

import asyncio
import itertools

import pytest

from starling_wamp import Client, Limits, Topic, WampError, blocking, connect
from starling_wamp.testing import Node, Proxy


async def numbers_in(client: Client, topic: str, count: int) -> list[int]:
    async with client.events(topic, after='earliest') as events:
        return [(await anext(events)).args[0] for _ in range(count)]


async def test_they_keep_their_order_among_acknowledged_ones(app: Client, peer: Client, name: str) -> None:
    async with peer.events(name) as events:
        ids = await asyncio.gather(*(app.publish(Topic(name, acknowledge=n % 3 == 0), n) for n in range(30)))
        assert [(await anext(events)).args[0] for _ in range(30)] == list(range(30))
    assert [each != 0 for each in ids] == [n % 3 == 0 for n in range(30)]


async def test_only_the_clients_own_refusals_are_errors(app: Client, name: str) -> None:
    assert await app.publish(Topic('not a uri', acknowledge=False)) == 0
    with pytest.raises(WampError, match='invalid_argument'):
        await app.publish(Topic(name, acknowledge=False), object())
    assert await app.publish(name)


@pytest.mark.parametrize('cut_before', [None, 0, 490])
async def test_closing_delivers_them(starling: Proxy, peer: Client, name: str, cut_before: int | None) -> None:
    topic = Topic(f'durable.{name}', acknowledge=False)
    async with connect(starling.url, realm='realm1') as app:
        for number in range(500):
            if number == cut_before:
                starling.cut_connections()
            await app.publish(topic, number)
    assert await numbers_in(peer, topic.uri, 500) == list(range(500))


async def test_the_blocking_client_sends_them(starling_node: Node, peer: Client, name: str) -> None:
    topic = Topic(f'durable.{name}', acknowledge=False)
    with blocking.connect(starling_node.url, realm='realm1') as app:
        assert [app.publish(topic, number) for number in range(20)] == [0] * 20
    assert await numbers_in(peer, topic.uri, 20) == list(range(20))


async def test_a_loop_waits_while_the_router_reads_nothing(name: str) -> None:
    joined: asyncio.Queue[tuple[asyncio.StreamReader, asyncio.StreamWriter]] = asyncio.Queue()
    counter, size = itertools.count(), 10_000

    async def welcome(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(await reader.readexactly(4))
        await reader.readexactly(int.from_bytes(await reader.readexactly(4)))
        message = b'[2,1,{}]'
        writer.write(len(message).to_bytes(4) + message)
        joined.put_nowait((reader, writer))

    async def publish() -> None:
        while next(counter) * size < 64 << 20:
            await app.publish(Topic(name, acknowledge=False), 'x' * size)

    async with await asyncio.start_server(welcome, '127.0.0.1', 0) as server:
        url = f'rs://127.0.0.1:{server.sockets[0].getsockname()[1]}'
        async with connect(url, realm='realm1', limits=Limits(drain_timeout=0.05)) as app:
            reader, writer = await joined.get()
            publishing = asyncio.create_task(publish())
            for _ in range(500):  # Each turn of the loop would let it publish more.
                await asyncio.sleep(0)
            assert not publishing.done()
            sent = next(counter)
            await reader.readexactly((sent + 100) * size)
            publishing.cancel()
            writer.transport.abort()
