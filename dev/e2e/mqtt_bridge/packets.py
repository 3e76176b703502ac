"""MQTT on bare sockets: a client for other people's brokers, and either end of a connection for tests that play a broker."""

import socket
import struct
from collections.abc import Iterable
from typing import NamedTuple, Self

CONNECT, CONNACK, PUBLISH, PUBACK, PUBREC, PUBREL, PUBCOMP, SUBSCRIBE, SUBACK, UNSUBSCRIBE, UNSUBACK, PINGREQ, PINGRESP, DISCONNECT = range(1, 15)
DEADLINE = 120


class Packet(NamedTuple):
    first: int
    body: bytes

    @property
    def kind(self) -> int:
        return self.first >> 4

    def encode(self) -> bytes:
        head, rest = bytearray([self.first]), len(self.body)
        while rest >= 0x80:
            head.append(rest & 0x7F | 0x80)
            rest >>= 7
        return bytes(head) + bytes([rest]) + self.body


class Message(NamedTuple):
    topic: str
    payload: bytes
    packet_id: int = 0
    retain: bool = False

    @classmethod
    def of(cls, packet: Packet, version: int) -> Self:
        """Reads a PUBLISH whose properties have less than 128 bytes."""
        end = 2 + int.from_bytes(packet.body[:2])
        start = end + (2 if packet.first & 6 else 0)
        payload = packet.body[start + (1 + packet.body[start] if version == 5 else 0):]
        return cls(packet.body[2:end].decode(), payload, int.from_bytes(packet.body[end:start]), bool(packet.first & 1))

    def encode(self, version: int = 4) -> bytes:
        head = string(self.topic) + (self.packet_id.to_bytes(2) if self.packet_id else b'') + (b'\0' if version == 5 else b'')
        return Packet(0x30 | (2 if self.packet_id else 0) | self.retain, head + self.payload).encode()


def string(text: str) -> bytes:
    return len(text.encode()).to_bytes(2) + text.encode()


def puback(packet_id: int) -> bytes:
    return struct.pack('>BBH', 0x40, 2, packet_id)


class Connection:
    def __init__(self, connected: socket.socket) -> None:
        self.socket = connected
        connected.settimeout(DEADLINE)
        connected.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._input = connected.makefile('rb')

    def read(self, count: int) -> bytes:
        found = self._input.read(count)
        if len(found) < count:
            raise ConnectionError('the connection has ended')
        return found

    def receive(self) -> Packet:
        first, digit = self.read(2)
        length, shift = digit & 0x7F, 7
        while digit >= 0x80:
            digit = self.read(1)[0]
            length, shift = length | (digit & 0x7F) << shift, shift + 7
        return Packet(first, self.read(length))

    def expect(self, kind: int) -> Packet:
        packet = self.receive()
        assert packet.kind == kind, packet
        return packet

    def send(self, first: int, body: bytes = b'') -> None:
        self.socket.sendall(Packet(first, body).encode())

    def close(self) -> None:
        self._input.close()
        self.socket.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class Client(Connection):
    """An MQTT 3.1.1 client with a clean session, which uses QoS 1."""

    def __init__(self, port: int, *filters: str) -> None:
        super().__init__(socket.create_connection(('127.0.0.1', port)))
        self.send(0x10, string('MQTT') + bytes([4, 2, 0, 0]) + string(f'test{self.socket.getsockname()[1]}'))
        if self.expect(CONNACK).body != b'\0\0':
            raise ConnectionError('the broker refuses the connection')
        for each in filters:
            self.send(0x82, b'\0\1' + string(each) + b'\1')
            self.expect(SUBACK)

    def publish(self, topic: str, payloads: Iterable[bytes], retain: bool = False) -> None:
        """Publishes up to 65,535 messages at once, and waits for their acknowledgements."""
        packets = [Message(topic, payload, number, retain).encode() for number, payload in enumerate(payloads, 1)]
        self.socket.sendall(b''.join(packets))
        for _ in packets:
            self.expect(PUBACK)

    def take(self) -> Message:
        message = Message.of(self.expect(PUBLISH), 4)
        if message.packet_id:
            self.socket.sendall(puback(message.packet_id))
        return message
