"""An MQTT 5 connection on a plain socket. It raises ConnectionError once the node has ended it."""

import asyncio

from e2e.cluster.combined.addresses import Endpoint, Port
from e2e.mqtt import packets

MQTT = packets.Encoder(5)
FIRST_ERROR_CODE = 0x80


class MqttClient:
    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader = reader
        self.send, self.close = writer.write, writer.close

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

    async def receive_message(self) -> packets.Message | None:
        """Acknowledges the message. Returns None for any other packet."""
        reply = await self.receive()
        if reply.message and reply.message.qos:
            self.send(packets.acknowledgement(packets.PUBACK, reply.packet_id))
        return reply.message

    async def publish(self, topic: str, payload: str, *, retain: bool = False) -> str | None:
        """Publishes with QoS 1, and returns the error, if any."""
        self.send(MQTT.publish(1, packets.Message(topic, payload, qos=1, retain=retain)))
        code, = (await self.receive()).codes
        return f'PUBACK {code:#x}' if code >= FIRST_ERROR_CODE else None

    async def subscribe(self, topic: str) -> None:
        self.send(MQTT.subscribe(1, topic, 1))
        reply = await self.receive()
        assert reply == packets.Reply(packets.SUBACK, 1, (1,)), f'an MQTT client cannot subscribe to {topic}: {reply}'


async def connect(node: Endpoint, port: Port, client_id: str, *, persistent: bool = False, will: packets.Message | None = None) -> MqttClient:
    client = MqttClient(*await asyncio.open_connection(node.host, port))
    try:
        client.send(MQTT.connect(client_id, clean=not persistent, persistent=persistent, will=will))
        await client.receive()
    except BaseException:
        client.close()
        raise
    return client
