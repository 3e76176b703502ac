"""Compares the CPU time of a connector call with that of a `forward` request to the same service: dev/run connector [REQUESTS]

One node serves both. 64 connections each keep one request in flight: HTTP requests, or WAMP calls in JSON over raw sockets. The service
returns 256 bytes of JSON. The two take turns for six rounds of REQUESTS (30000), and the medians of the last three are printed. The node's
time excludes its JIT compiler. Needs a packaged tree: STARLING_HOME, or the result of ./mvnw package.
"""

import asyncio
import json
import statistics
import sys
from collections.abc import Awaitable, Callable

from harness import cpu
from harness.node import Node

CONNECTIONS = 64
ROUNDS = 6
WARM_UP = 3
BODY = json.dumps({'id': 7, 'customer': 'Ann', 'paid': False, 'items': [{'name': 'tea', 'count': 2}] * 3, 'note': 'x' * 106}).encode()
RESPONSE = b'HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: %d\r\n\r\n%s' % (len(BODY), BODY)
RAW_SOCKET_JSON = b'\x7f\xf1\0\0'

Load = Callable[[asyncio.StreamReader, asyncio.StreamWriter, int], Awaitable[None]]


class Service(asyncio.Protocol):
    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self.transport = transport
        self.unread = b''

    def data_received(self, data: bytes) -> None:
        *requests, self.unread = (self.unread + data).split(b'\r\n\r\n')
        self.transport.write(RESPONSE * len(requests))


async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, count: int) -> None:
    for _ in range(count):
        writer.write(b'GET /bench/invoices/7 HTTP/1.1\r\nhost: localhost\r\n\r\n')
        head = await reader.readuntil(b'\r\n\r\n')
        assert head.startswith(b'HTTP/1.1 200'), head
        assert await reader.readexactly(len(BODY)) == BODY


async def call(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, count: int) -> None:
    """Uses asyncio instead of the harness's blocking session, so that both loads reach the node in the same way."""
    async def exchange(message: bytes) -> bytes:
        writer.write(len(message).to_bytes(4) + message)
        return await reader.readexactly(int.from_bytes(await reader.readexactly(4)))

    writer.write(RAW_SOCKET_JSON)
    await reader.readexactly(4)
    await exchange(b'[1,"shop",{"roles":{"caller":{}}}]')
    for request in range(1, count + 1):
        result = await exchange(b'[48,%d,{},"com.get_invoice",[],{"id":7}]' % request)
        assert result.startswith(b'[50,'), result


async def microseconds(node: Node, listener: str, load: Load, total: int) -> float:
    host, port = node.ready['listeners'][listener].rsplit(':', 1)
    streams = [await asyncio.open_connection(host, port) for _ in range(CONNECTIONS)]
    count = total // CONNECTIONS
    before = cpu.seconds_without_compiler(node.pid)
    await asyncio.gather(*(load(reader, writer, count) for reader, writer in streams))
    used = cpu.seconds_without_compiler(node.pid) - before
    for _, writer in streams:
        writer.close()
    return used / (count * CONNECTIONS) * 1e6


def load_documents(node: Node, service: str) -> None:
    action = {'type': 'forward', 'host': service, 'path': '"/invoices/{{request.bindings.id}}"'}
    api = {'id': 'bench', 'realm_uri': 'shop', 'versions': {'1': {'base_path': '/bench', 'paths': {'/invoices/:id': {'get': {'action': action}}}}}}
    connector = {'name': 'bench', 'base_url': service, 'procedures': [{'uri': 'com.get_invoice', 'path': '/invoices/{id}'}]}
    file = node.directory / 'document.json'
    for command, document in [(['api', 'load'], api), (['connector', 'load', 'shop'], connector)]:
        file.write_text(json.dumps(document), encoding='utf-8')
        node.administer(*command, file)


async def main(total: int) -> None:
    service = await asyncio.get_running_loop().create_server(Service, '127.0.0.1', 0)
    node = Node(None, None, realms=json.dumps([{'uri': 'shop', 'security_enabled': False}]), outbound__allow='127.0.0.1/32')
    node.java_options += f' {cpu.JAVA_OPTION}'
    with node:
        load_documents(node, f'http://127.0.0.1:{service.sockets[0].getsockname()[1]}')
        rounds = []
        for number in range(ROUNDS):
            rounds.append((await microseconds(node, 'raw-tcp', call, total), await microseconds(node, 'http', forward, total)))
            print('round {}: connector {:.1f} µs, forward {:.1f} µs'.format(number + 1, *rounds[-1]), flush=True)
    called, forwarded = map(statistics.median, zip(*rounds[WARM_UP:], strict=True))
    print(f'a connector call takes {called:.1f} µs, {called / forwarded:.2f} times a forward request ({forwarded:.1f} µs)')


if __name__ == '__main__':
    asyncio.run(main(int(sys.argv[1]) if len(sys.argv) > 1 else 30_000))
