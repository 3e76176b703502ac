"""Compares the CPU time of what Starling's clients send by default, over TLS, with NATS and Socket.IO.

It needs an idle machine, openssl, npm, python3-cryptography, and nats-server on the PATH or in NATS_SERVER. A round takes about ten minutes.
"""

import argparse
import contextlib
import os
import pathlib
import secrets
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import NamedTuple

import durable_nats
import logins
from harness import cpu
from harness.node import Node
from harness.polling import until
from load_result import read_run
from local_cluster import print_table

HERE = pathlib.Path(__file__).resolve().parent
SOCKET_IO_PACKAGES = ['socket.io@4.8.4', 'bufferutil@4.3.0']
SOCKET_IO_HOME = HERE / 'target/socketio'
STORED = 'bench.stored.'
RUN_DEADLINE_SECONDS = 600
ENGINES = {'jdk': 'Starling', 'openssl': 'Starling with BoringSSL'}
PEERS = {'nats': 'NATS', 'socketio': 'Socket.IO'}
SERVERS = ENGINES | PEERS


class Case(NamedTuple):
    title: str
    load: str
    is_stored: bool = False


class Server(NamedTuple):
    url: str
    pid: int
    logins: pathlib.Path
    options: str


USERS = 5_001
ONE_ROOM = 'pubsub --subscribers 5000'
MANY_ROOMS = 'pubsub --topics 500 --subscribers 10 --window 20'
CASES = {
    'calls': Case('calls, one caller with 64 open', 'rpc --window 64'),
    'callers': Case('calls, 500 callers with one open each', 'rpc --callers 500'),
    'room': Case('one room of 5,000, 20 events in flight', f'{ONE_ROOM} --window 20'),
    'quiet-room': Case('one room of 5,000, one event in flight', ONE_ROOM),
    'rooms': Case('500 rooms of 10, 20 events in flight', MANY_ROOMS),
    'stored-room': Case('one room of 5,000, 20 stored events in flight', f'{ONE_ROOM} --window 20', is_stored=True),
    'stored-rooms': Case('500 rooms of 10, 20 stored events in flight', MANY_ROOMS, is_stored=True),
}


class Servers(contextlib.ExitStack):
    """Starts servers with the same certificate. Starling's node lasts for all runs, so that it stays warm."""

    def __init__(self) -> None:
        super().__init__()
        folder = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(prefix='starling-applications-')))
        self._certificate, self._key = str(folder / 'certificate.pem'), str(folder / 'key.pem')
        request = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost'
        subprocess.run([*request.split(), '-out', self._certificate, '-keyout', self._key], capture_output=True, check=True)
        self._logins = logins.write(folder / 'logins', range(USERS))
        self._peer_token, self._peer_logins = secrets.token_hex(), folder / 'peer-logins'
        self._peer_logins.write_text(f'user {self._peer_token}\n', encoding='utf-8')
        self._nodes: dict[str, Node] = {}

    def open(self, name: str, case: Case) -> contextlib.AbstractContextManager[Server]:
        if name in ENGINES:
            return contextlib.nullcontext(self._starling(name))
        return self._nats(case.is_stored) if name == 'nats' else self._socket_io()

    def _starling(self, engine: str) -> Server:
        if engine not in self._nodes:
            node = Node(
                realms=logins.realms(event_history=[{'uri': STORED, 'match': 'prefix', 'durable': True}]), listeners__https__bind='127.0.0.1:0',
                listeners__https__tls__certificate=self._certificate, listeners__https__tls__key=self._key, listeners__https__tls__engine=engine)
            node.java_options += f' {cpu.JAVA_OPTION}'
            self.push(node)
            self._nodes[engine] = node.start()
        node = self._nodes[engine]
        return Server(f'wss://{node.ready["listeners"]["https"]}/ws', node.pid, self._logins, '--resumable --heartbeat 9 --acknowledge --positions')

    @contextlib.contextmanager
    def _nats(self, is_stored: bool) -> Iterator[Server]:
        port = durable_nats.free_port()
        tls = {'cert_file': self._certificate, 'key_file': self._key, 'timeout': 30}
        websocket = {'listen': f'127.0.0.1:{port}', 'tls': tls, 'authorization': {'token': self._peer_token, 'timeout': 30}}
        with durable_nats.servers(1, durable_nats.sync_settings(), websocket=websocket) as (plain_port, [pid]):
            durable_nats.create_stream(plain_port, 1, 'BENCH', f'{STORED}>')
            until(lambda: listens(port), 'NATS listens')
            yield Server(f'nats+wss://127.0.0.1:{port}', pid, self._peer_logins, '--acknowledge --positions' if is_stored else '')

    @contextlib.contextmanager
    def _socket_io(self) -> Iterator[Server]:
        port = durable_nats.free_port()
        command = ['node', str(HERE.parent / 'e2e/js/bench/socketio-server.cjs'), str(port), self._certificate, self._key, self._peer_token]
        with subprocess.Popen(command, env={**os.environ, 'NODE_ENV': 'production', 'NODE_PATH': str(SOCKET_IO_HOME / 'node_modules')}) as process:
            try:
                until(lambda: listens(port), 'Socket.IO listens')
                yield Server(f'socketio+wss://127.0.0.1:{port}/socket.io/', process.pid, self._peer_logins, '--acknowledge')
            finally:
                process.kill()


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(('127.0.0.1', port)) == 0


def measure(server: Server, case: Case, warm_up: float, seconds: float) -> float:
    """Returns the server's CPU time per message, in microseconds. Exits unless every message has arrived."""
    load = f'{case.load} {server.options} --url {server.url} --pid {server.pid} --without-jit --payload 256 --warmup {warm_up} --duration {seconds}'
    command = [str(HERE / 'load.sh'), *load.split(), '--logins', str(server.logins), *(['--topic-prefix', STORED] if case.is_stored else [])]
    result = read_run(subprocess.check_output([*command, '--label', f'{case.title}, {server.url}'], timeout=RUN_DEADLINE_SECONDS))
    return float(result['cpu_us_per_msg'])


def compare(servers: Servers, case: Case, options: argparse.Namespace) -> dict[str, float]:
    """Returns each server's median. Socket.IO stores no events on disk."""
    runs: dict[str, list[float]] = {name: [] for name in options.servers if not (case.is_stored and name == 'socketio')}
    for _ in range(options.rounds):
        for name, costs in runs.items():
            with servers.open(name, case) as server:
                # NATS is compiled ahead of time.
                costs.append(measure(server, case, 1 if name == 'nats' else options.warm_up, options.seconds))
            print(f'{case.title}, {SERVERS[name]}: {costs[-1]}', file=sys.stderr, flush=True)
    return {name: statistics.median(costs) for name, costs in runs.items()}


def ratio(costs: dict[str, float]) -> str:
    peers = [cost for name, cost in costs.items() if name in PEERS]
    return ', '.join(f'{cost / min(peers):.2f}' for name, cost in costs.items() if name in ENGINES and peers)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument('--cases', nargs='+', choices=CASES, default=list(CASES), help='rows of the table')
    parser.add_argument('--servers', nargs='+', choices=SERVERS, default=list(SERVERS), help="columns; jdk and openssl are Starling's TLS engines")
    parser.add_argument('--rounds', type=int, default=3, help='runs per figure')
    parser.add_argument('--warm-up', type=float, default=15, help='seconds of load before each measurement')
    parser.add_argument('--seconds', type=float, default=4, help='length of a measurement')
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit('stopped before the end'))
    if 'nats' in options.servers:
        if not shutil.which(durable_nats.COMMAND):
            parser.error('nats-server is not on the PATH. Install it, for example with: apt install nats-server')
        print(durable_nats.describe())
    if 'socketio' in options.servers:
        subprocess.run(['npm', 'install', '--silent', '--no-audit', '--ignore-scripts', '--prefix', SOCKET_IO_HOME, *SOCKET_IO_PACKAGES], check=True)
    with Servers() as servers:
        rows = {CASES[name].title: compare(servers, CASES[name], options) for name in options.cases}
    heading = 'CPU µs per message'
    columns = [{heading: SERVERS[name]} | {title: f'{row[name]:.2f}' if name in row else '' for title, row in rows.items()} for name in options.servers]
    print_table([*columns, {heading: 'Starling / best peer'} | {title: ratio(row) for title, row in rows.items()}])


if __name__ == '__main__':
    main()
