"""MQTT 3.1.1 and 5 packets as bytes, and a client that sends exactly the bytes that it is given."""

import socket
import struct
from dataclasses import dataclass

DEADLINE = 60
CONNACK, PUBLISH, PUBACK, PUBREC, PUBREL, PUBCOMP, SUBACK, UNSUBACK, PINGRESP, DISCONNECT = 2, 3, 4, 5, 6, 7, 9, 11, 13, 14
PINGREQ_PACKET = b'\xc0\x00'
DISCONNECT_PACKET = b'\xe0\x00'


def _sized(body: bytes) -> bytes:
    length, rest = bytearray(), len(body)
    while rest >= 0x80:
        length.append(rest & 0x7F | 0x80)
        rest >>= 7
    return bytes([*length, rest]) + body


def _string(text: str) -> bytes:
    return struct.pack('>H', len(text.encode())) + text.encode()


def _packet(first_byte: int, *fields: bytes) -> bytes:
    return bytes([first_byte]) + _sized(b''.join(fields))


@dataclass(frozen=True)
class Message:
    topic: str
    payload: str
    qos: int = 0
    retain: bool = False


@dataclass(frozen=True)
class Encoder:
    """Encodes the packets of one protocol level, 4 or 5."""

    level: int

    def _properties(self, encoded: bytes = b'') -> bytes:
        return _sized(encoded) if self.level == 5 else b''

    def connect(self, client_id: str, *, clean: bool, persistent: bool, will: Message | None = None) -> bytes:
        """In MQTT 3.1.1, a session is persistent unless it is `clean`."""
        flags = clean << 1 | (4 | will.qos << 3 | will.retain << 5 if will else 0)
        expiry = self._properties(b'\x11' + struct.pack('>I', 3600) if persistent else b'')
        testament = self._properties() + _string(will.topic) + _string(will.payload) if will else b''
        return _packet(0x10, _string('MQTT'), bytes([self.level, flags, 0, 0]), expiry, _string(client_id), testament)

    def publish(self, packet_id: int, message: Message) -> bytes:
        identifier = struct.pack('>H', packet_id) if message.qos else b''
        first_byte = 0x30 | message.qos << 1 | message.retain
        return _packet(first_byte, _string(message.topic), identifier, self._properties(), message.payload.encode())

    def subscribe(self, packet_id: int, topic_filter: str, options: int) -> bytes:
        return _packet(0x82, struct.pack('>H', packet_id), self._properties(), _string(topic_filter), bytes([options]))

    def unsubscribe(self, packet_id: int, topic_filter: str) -> bytes:
        return _packet(0xA2, struct.pack('>H', packet_id), self._properties(), _string(topic_filter))


def acknowledgement(kind: int, packet_id: int) -> bytes:
    return _packet(kind << 4 | (2 if kind == PUBREL else 0), struct.pack('>H', packet_id))


@dataclass(frozen=True)
class Reply:
    """A packet from a broker, without its properties."""

    kind: int
    packet_id: int = 0
    codes: tuple[int, ...] = ()
    message: Message | None = None


def _skip_properties(body: bytes, level: int) -> bytes:
    if level != 5:
        return body
    length = size = 0
    while size == 0 or body[size - 1] & 0x80:
        length |= (body[size] & 0x7F) << 7 * size
        size += 1
    return body[size + length:]


def decode(first_byte: int, body: bytes, level: int) -> Reply:
    kind = first_byte >> 4
    if kind == PUBLISH:
        qos = first_byte >> 1 & 3
        topic_end = 2 + int.from_bytes(body[:2])
        id_end = topic_end + (2 if qos else 0)
        payload = _skip_properties(body[id_end:], level).decode()
        message = Message(body[2:topic_end].decode(), payload, qos, bool(first_byte & 1))
        return Reply(kind, int.from_bytes(body[topic_end:id_end]), message=message)
    if kind in (CONNACK, DISCONNECT, PINGRESP):
        return Reply(kind, codes=tuple(body[:2 if kind == CONNACK else 1]))
    codes = _skip_properties(body[2:], level) if kind in (SUBACK, UNSUBACK) else body[2:3] or b'\0'
    return Reply(kind, int.from_bytes(body[:2]), tuple(codes))


class Connection:
    def __init__(self, address: tuple[str, int], level: int) -> None:
        self._level = level
        self._socket = socket.create_connection(address, timeout=DEADLINE)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._input = self._socket.makefile('rb')

    def send(self, packets: bytes) -> None:
        self._socket.sendall(packets)

    def receive(self) -> Reply | None:
        """Returns the next packet, or None when the broker has closed the connection."""
        first = self._input.read(1)
        if not first:
            return None
        length, shift, more = 0, 0, True
        while more:
            octet = self._input.read(1)[0]
            length, shift, more = length | (octet & 0x7F) << shift, shift + 7, octet >= 0x80
        return decode(first[0], self._input.read(length), self._level)

    def end_output(self) -> None:
        self._socket.shutdown(socket.SHUT_WR)

    def close(self) -> None:
        self._input.close()
        self._socket.close()
