"""The quiet realm's MQTT clients: publishers, and a persistent session that sleeps until the episode ends."""

import asyncio
import contextlib
from collections.abc import AsyncIterator, Awaitable, Callable

from e2e.cluster.combined.addresses import Endpoint, Port
from e2e.mqtt import packets

TOPIC = 'quiet/device'
MQTT = packets.Encoder(5)
FIRST_ERROR_CODE = 0x80


class _Device:
    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader = reader
        self.send = writer.write

    async def receive(self) -> packets.Reply:
        try:
            first, = await self._reader.readexactly(1)
            length = shift = 0
            while True:
                octet, = await self._reader.readexactly(1)
                length, shift = length | (octet & 0x7F) << shift, shift + 7
                if octet < 0x80:
                    break
            reply = packets.decode(first, await self._reader.readexactly(length), MQTT.level)
        except asyncio.IncompleteReadError:
            raise ConnectionError('the node has closed the MQTT connection') from None
        if reply.kind == packets.DISCONNECT or (reply.kind == packets.CONNACK and reply.codes[1] >= FIRST_ERROR_CODE):
            raise ConnectionError(f'the node has ended the MQTT connection: {reply}')
        return reply


@contextlib.asynccontextmanager
async def _connected(node: Endpoint, client_id: str, *, persistent: bool) -> AsyncIterator[_Device]:
    reader, writer = await asyncio.open_connection(node.host, Port.MQTT)
    with contextlib.closing(writer):
        device = _Device(reader, writer)
        device.send(MQTT.connect(client_id, clean=not persistent, persistent=persistent))
        await device.receive()
        yield device


async def create_session(node: Endpoint) -> None:
    async with _connected(node, 'sleeper', persistent=True) as device:
        device.send(MQTT.subscribe(1, TOPIC, 1))
        reply = await device.receive()
        assert reply == packets.Reply(packets.SUBACK, 1, (1,)), f'the persistent MQTT session cannot subscribe: {reply}'


@contextlib.asynccontextmanager
async def publisher(node: Endpoint, client_id: str) -> AsyncIterator[Callable[[str], Awaitable[str | None]]]:
    """Yields a function that publishes an item with QoS 1, and returns the error, if any."""
    async def publish(item: str) -> str | None:
        device.send(MQTT.publish(1, packets.Message(TOPIC, item, qos=1)))
        code, = (await device.receive()).codes
        return f'PUBACK {code:#x}' if code >= FIRST_ERROR_CODE else None

    async with _connected(node, client_id, persistent=False) as device:
        yield publish


async def read_session(node: Endpoint, found: set[str]) -> None:
    """Adds the session's messages to `found`, until it is canceled."""
    while True:
        with contextlib.suppress(OSError):
            async with _connected(node, 'sleeper', persistent=True) as device:
                while True:
                    if (reply := await device.receive()).message:
                        found.add(reply.message.payload)
                        device.send(packets.acknowledgement(packets.PUBACK, reply.packet_id))
        await asyncio.sleep(1)
