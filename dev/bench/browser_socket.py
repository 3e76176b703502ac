"""A WebSocket that negotiates and compresses as Chromium does, and is cheap enough for thousands of tabs."""

import json
import random
import socket
import ssl
import zlib

import logins
from harness.node import Node
from harness.wire import AUTHENTICATE, CHALLENGE, HELLO, WELCOME

TEXT, BINARY, CLOSE, PING, PONG = 1, 2, 8, 9, 10
FINAL, COMPRESSED, MASKED = 0x80, 0x40, 0x80
TAIL = b'\0\0\xff\xff'
MASK = 0x55
MASKED_BYTES = bytes(byte ^ MASK for byte in range(256))
OFFER = 'Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n'
UPGRADE = (
    'GET /ws HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nOrigin: https://localhost\r\n'
    'User-Agent: Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/156.0.0.0 Safari/537.36\r\n'
    'Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: wamp.2.json\r\n')


class BrowserSocket:
    def __init__(self, port: int, tls: ssl.SSLContext | None, compresses: bool) -> None:
        self.socket = socket.create_connection(('127.0.0.1', port), timeout=60)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname='localhost')
        self.input = self.socket.makefile('rb')
        self.compresses = compresses
        self.socket.sendall(f"{UPGRADE}{OFFER if compresses else ''}\r\n".encode())
        head = b''.join(iter(lambda: self.input.readline().strip(), b''))
        if b' 101 ' not in head or (b'permessage-deflate' in head) != compresses:
            raise ConnectionError(f'unexpected response: {head!r}')

    def send(self, *messages: bytes, opcode: int = TEXT) -> None:
        self.socket.sendall(b''.join(self._frame(message, opcode) for message in messages))

    def _frame(self, payload: bytes, opcode: int) -> bytes:
        if self.compresses and opcode != PONG:
            deflater = zlib.compressobj(wbits=-15)
            payload = (deflater.compress(payload) + deflater.flush(zlib.Z_SYNC_FLUSH)).removesuffix(TAIL)
            opcode |= COMPRESSED
        size = len(payload)
        length = bytes([MASKED | size]) if size < 126 else bytes([MASKED | 126]) + size.to_bytes(2)
        return bytes([FINAL | opcode]) + length + bytes([MASK] * 4) + payload.translate(MASKED_BYTES)

    def receive(self) -> bytes:
        message, flags = b'', 0
        while not flags & FINAL:
            header = self.input.read(2)
            if len(header) < 2 or header[0] == FINAL | CLOSE:
                raise ConnectionError('the server has closed the connection')
            first, size = header
            payload = self.input.read(size if size < 126 else int.from_bytes(self.input.read(2 if size == 126 else 8)))
            if first == FINAL | PING:
                self.send(payload, opcode=PONG)
            else:
                message += payload
                flags |= first
        return zlib.decompressobj(wbits=-15).decompress(message + TAIL) if flags & COMPRESSED else message

    def expect(self, code: int) -> bytes:
        """Returns the next WAMP message, which must be of this type."""
        if not (message := self.receive()).startswith(b'[%d,' % code):
            raise ConnectionError(f'expected message {code}: {message[:200]!r}')
        return message

    def close(self) -> None:
        self.input.close()
        self.socket.close()


def secured_node(engine: str) -> Node:
    """Returns a node with the realm of `logins`, and the listener `pages`. The engine `plain` has no TLS."""
    tls = {} if engine == 'plain' else {'listeners__pages__tls__development_certificate': 'true', 'listeners__pages__tls__engine': engine}
    return Node(
        None, None, realms=logins.realms(), listeners__pages__type='http', listeners__pages__bind='127.0.0.1:0',
        limits__connections_per_address=0, limits__ping_interval='1h', **tls)


def trust(node: Node) -> ssl.SSLContext | None:
    return next((ssl.create_default_context(cafile=file) for file in node.data.rglob('development.crt')), None)


def log_in(node: Node, tls: ssl.SSLContext | None, user: str, compresses: bool) -> BrowserSocket:
    tab = BrowserSocket(int(node.address('pages')[1]), tls, compresses)
    roles: dict[str, object] = {role: {} for role in ('caller', 'callee', 'publisher', 'subscriber')}
    tab.send(json.dumps([HELLO, 'realm1', {'roles': roles, 'authid': user, 'authmethods': ['oauth2']}]).encode())
    tab.expect(CHALLENGE)
    tab.send(json.dumps([AUTHENTICATE, logins.token(user), {}]).encode())
    tab.expect(WELCOME)
    return tab


def records(size: int) -> bytes:
    """Returns a JSON list of about this many bytes, which compresses as business data does."""
    chance = random.Random(size)
    return json.dumps([
        {'id': chance.randrange(10**6), 'price': chance.randrange(10**4) / 100, 'count': chance.randrange(100),
         'name': chance.randbytes(4).hex(), 'state': chance.choice(['open', 'paid', 'sent']), 'gift': chance.random() < 0.5}
        for _ in range(size // 84)], separators=(',', ':')).encode()
