"""The JetStream part of durable.py: the same publisher, against a stream with one replica and with three."""

import contextlib
import json
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from typing import Any, NamedTuple

from durable_load import PAYLOAD_BYTES, Cost, measure, pump

COMMAND = os.environ.get('NATS_SERVER', 'nats-server')
SYNCS_ALWAYS_SINCE = (2, 10)
STARTUP_SECONDS = 60
POLL_SECONDS = 0.2


class Server(NamedTuple):
    name: str
    port: int
    websocket_url: str
    """In the load generator's syntax."""
    pid: int


def free_port() -> int:
    """Servers must know each other's ports before they start."""
    with socket.create_server(('127.0.0.1', 0)) as listener:
        return int(listener.getsockname()[1])


@contextlib.contextmanager
def servers(count: int, settings: dict[str, str]) -> Iterator[tuple[int, list[int]]]:
    """Yields the first server's client port, and the process ids."""
    with cluster(count, settings) as members:
        yield members[0].port, [server.pid for server in members]


@contextlib.contextmanager
def cluster(count: int, settings: dict[str, str]) -> Iterator[list[Server]]:
    ports, routes = [free_port() for _ in range(count)], [f'127.0.0.1:{free_port()}' for _ in range(count)]
    with tempfile.TemporaryDirectory(prefix='starling-nats-') as folder, contextlib.ExitStack() as stack:
        members = []
        for number, port in enumerate(ports):
            config: dict[str, Any] = {'server_name': f'n{number}', 'listen': f'127.0.0.1:{port}', 'jetstream': {'store_dir': f'{folder}/{number}', **settings}}
            websocket = f'127.0.0.1:{free_port()}'
            config['websocket'] = {'listen': websocket, 'no_tls': True}
            if count > 1:
                config['cluster'] = {'name': 'bench', 'listen': routes[number], 'routes': [f'nats://{route}' for route in routes]}
            file = pathlib.Path(folder, f'{number}.conf')
            file.write_text(json.dumps(config, indent=1), encoding='utf-8')
            process = stack.enter_context(subprocess.Popen([COMMAND, '-c', str(file)], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            stack.callback(process.kill)
            members.append(Server(config['server_name'], port, f'nats-ws://{websocket}', process.pid))
        yield members


def connect(port: int, timeout: float) -> socket.socket:
    connection = socket.create_connection(('127.0.0.1', port), timeout)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    connection.sendall(b'CONNECT {"verbose": false}\r\nSUB reply 1\r\n')
    return connection


def request(subject: str, payload: str) -> bytes:
    return f'PUB {subject} reply {len(payload)}\r\n{payload}\r\n'.encode()


def replies(connection: socket.socket) -> Iterator[int]:
    """Yields how many replies each read completes."""
    rest = b''
    while more := connection.recv(1 << 20):
        lines, _, rest = (rest + more).rpartition(b'\n')
        if b'"error"' in lines or b'-ERR' in lines:
            raise ConnectionError(lines)
        if b'PING' in lines:
            connection.sendall(b'PONG\r\n')
        yield lines.count(b'"stream"') + lines.count(b'stream_create_response')
    raise ConnectionError('the server has closed the connection')


def expect(connection: socket.socket, counts: dict[bytes, int]) -> None:
    """Reads until each string has arrived so many times."""
    received = b''
    while any(received.count(text) < count for text, count in counts.items()):
        more = connection.recv(1 << 20)
        received += more
        if not more or b'"error"' in received:
            raise ConnectionError(received)
        if b'PING' in more:
            connection.sendall(b'PONG\r\n')


def create_stream(port: int, replicas: int, subjects: str = 'orders', **settings: object) -> None:
    """Retries until the servers have elected a leader."""
    stream = json.dumps({'name': 'ORDERS', 'subjects': [subjects], 'num_replicas': replicas, 'storage': 'file', **settings})
    deadline = time.monotonic() + STARTUP_SECONDS
    while True:
        try:
            with connect(port, 2) as connection:
                pump(connection, lambda _: request('$JS.API.STREAM.CREATE.ORDERS', stream), replies(connection), events=1)
                return
        except OSError:
            if time.monotonic() > deadline:
                raise
            time.sleep(POLL_SECONDS)


def stream_holders(port: int) -> list[str]:
    """Returns the names of the servers that store the stream, starting with its leader."""
    with connect(port, STARTUP_SECONDS) as connection, connection.makefile('rb') as lines:
        connection.sendall(request('$JS.API.STREAM.INFO.ORDERS', ''))
        group = json.loads(next(line for line in lines if line.startswith(b'{')))['cluster']
        return [group['leader'], *(replica['name'] for replica in group['replicas'])]


def version() -> str:
    return subprocess.run([COMMAND, '-v'], capture_output=True, text=True, check=True).stdout.split(' v')[-1].strip()


def sync_settings() -> dict[str, str]:
    return {'sync_interval': 'always'} if tuple(map(int, version().split('.')[:2])) >= SYNCS_ALWAYS_SINCE else {}


def describe() -> str:
    return f'JetStream {version()} ' + ('with sync_interval: always' if sync_settings() else 'WITHOUT syncs (sync_interval needs 2.10)')


def compare(seconds: float, rounds: int) -> None:
    if shutil.which(COMMAND) is None:
        print(f'JetStream is skipped: {COMMAND} is not installed')
        return
    title = describe()
    frame = request('orders', 'x' * PAYLOAD_BYTES)

    def cost(replicas: int) -> Cost:
        with servers(replicas, sync_settings()) as (port, pids):
            create_stream(port, replicas)
            with connect(port, STARTUP_SECONDS) as connection:
                acknowledgements = replies(connection)
                return measure(
                    f'publish, {title}, replicas: {replicas}', pids, lambda: pump(connection, lambda _: frame, acknowledgements, seconds=seconds), rounds, 1)

    one, three = cost(1), cost(3)
    print(f'=> JetStream, three replicas against one: {three.cpu / one.cpu:.2f} times the CPU, {three.rate / one.rate:.2f} times the rate')
