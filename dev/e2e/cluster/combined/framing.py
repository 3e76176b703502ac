"""Raw socket and WebSocket frames with JSON, decoded cheaply enough for thousands of subscribers in one process."""

import functools
import json
import zlib
from collections.abc import Iterator
from typing import Any

from e2e.cluster.combined.addresses import Port
from harness import wire

Message = list[Any]


class BrokenFrameError(Exception):
    """The node has sent bytes that are no valid frame, or no valid message."""


@functools.lru_cache(maxsize=2048)
def _decode(payload: bytes, is_compressed: bool) -> Message:
    """The subscribers of a node get the same bytes, so most events are decoded only once."""
    try:
        message = json.loads(zlib.decompressobj(-zlib.MAX_WBITS).decompress(payload + b'\0\0\xff\xff') if is_compressed else payload)
    except (ValueError, zlib.error) as failure:
        raise BrokenFrameError(f'a frame cannot be decoded: {failure}') from None
    if not isinstance(message, list) or not message:
        raise BrokenFrameError('a frame is no WAMP message')
    return message


class Framing:
    port: Port

    def __init__(self) -> None:
        self.is_open = False
        self.replies = b''
        """Control frames that the caller must send."""
        self._unread = bytearray()
        self._needed = 0

    def greeting(self, host: str) -> bytes:
        raise NotImplementedError

    def encode(self, message: Message) -> bytes:
        raise NotImplementedError

    def feed(self, received: bytes) -> Iterator[Message]:
        """Yields the messages that are now complete."""
        self._unread += received
        if len(self._unread) >= self._needed:
            data = bytes(self._unread)
            self._unread.clear()
            self._needed = 0
            yield from self._split(data)

    def _split(self, data: bytes) -> Iterator[Message]:
        raise NotImplementedError

    def _keep(self, rest: bytes, needed: int = 0) -> None:
        self._unread += rest
        self._needed = needed


class RawFraming(Framing):
    port = Port.RAW_TCP

    def greeting(self, host: str) -> bytes:
        return bytes([0x7F, 0xF0 | wire.JSON.nibble, 0, 0])

    def encode(self, message: Message) -> bytes:
        return bytes(wire.RawSocket.frame(wire.JSON.encode(message)))

    def _split(self, data: bytes) -> Iterator[Message]:
        at, size = 0, len(data)
        if not self.is_open and size >= 4:
            self.is_open, at = data[1] & 0x0F == wire.JSON.nibble, 4
        while size - at >= 4:
            kind, end = data[at], at + 4 + int.from_bytes(data[at + 1:at + 4])
            if kind > wire.PONG:
                raise BrokenFrameError(f'a frame starts with {kind:#x}')
            if end > size:
                return self._keep(data[at:], end - at)
            if kind == wire.MESSAGE:
                yield _decode(data[at + 4:end], False)
            elif kind == wire.PING:
                self.replies += wire.RawSocket.frame(data[at + 4:end], wire.PONG)
            at = end
        self._keep(data[at:])


class BrowserFraming(Framing):
    """Offers compression as a browser does. The node compresses each message on its own, and sends it in one frame."""

    port = Port.HTTP
    _FINAL, _COMPRESSED = 0x80, 0x40

    def greeting(self, host: str) -> bytes:
        return (
            f'GET /ws HTTP/1.1\r\nHost: {host}:{self.port}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n'
            'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: wamp.2.json\r\n'
            'Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n\r\n').encode()

    def encode(self, message: Message) -> bytes:
        return bytes(wire.WebSocket.frame(wire.JSON.encode(message)))

    def _split(self, data: bytes) -> Iterator[Message]:
        if not self.is_open:
            head, separator, rest = data.partition(b'\r\n\r\n')
            if not separator or not head.startswith(b'HTTP/1.1 101'):
                return self._keep(data)
            self.is_open, data = True, rest
        at, size = 0, len(data)
        while size - at >= 2:
            first, length, start = data[at], data[at + 1], at + 2
            kind = first & ~self._COMPRESSED ^ self._FINAL
            if kind not in (wire.TEXT, wire.CLOSE, wire.WS_PING, wire.WS_PONG) or length > 127:
                raise BrokenFrameError(f'a frame starts with {data[at:start].hex()}')
            if length >= 126:
                start += 2 if length == 126 else 8
                length = int.from_bytes(data[at + 2:start]) if start <= size else 0
            end = start + length
            if end > size:
                return self._keep(data[at:], end - at)
            if kind == wire.TEXT:
                yield _decode(data[start:end], bool(first & self._COMPRESSED))
            elif kind != wire.WS_PONG:
                self.replies += wire.WebSocket.frame(data[start:end], wire.WS_PONG if kind == wire.WS_PING else wire.CLOSE)
            at = end
        self._keep(data[at:])
