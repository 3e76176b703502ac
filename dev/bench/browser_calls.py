"""Compares the CPU time of a page's call with that of a request through the WebSocket of NATS.

64 simulated tabs each keep one call open. They send JSON over TLS, and each server checks their permissions. One service echoes the
payloads, over a WebSocket with TLS and without compression. The servers take turns. It needs nats-server on the PATH or in NATS_SERVER.
"""

import argparse
import contextlib
import itertools
import json
import pathlib
import ssl
import statistics
import subprocess
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

import durable_nats
from browser_socket import BINARY, BrowserSocket, log_in, records, secured_node, trust
from harness.cpu import JAVA_OPTION, cpu_seconds, seconds_without_compiler
from harness.node import COMMAND, Node
from harness.polling import until
from harness.wire import CALL, INVOCATION, REGISTER, REGISTERED, RESULT, YIELD

CALLERS = 64
SIZES = (256, 4096)


class Case(NamedTuple):
    name: bytes
    payload: bytes
    compresses: bool


class Contender(NamedTuple):
    batches: Iterator[None]
    """Each step completes one call of every tab."""
    cpu_seconds: Callable[[], float]

    def microseconds_per_call(self, batches: int) -> float:
        before = self.cpu_seconds()
        for _ in range(batches):
            next(self.batches)
        return (self.cpu_seconds() - before) * 1e6 / batches / CALLERS


def wamp_calls(node: Node, case: Case) -> Iterator[None]:
    tls = trust(node)
    service = log_in(node, tls, 'service', compresses=False)
    service.send(b'[%d,1,{},"%s"]' % (REGISTER, case.name))
    service.expect(REGISTERED)
    tabs = [log_in(node, tls, f'user{number}', case.compresses) for number in range(CALLERS)]
    for request in itertools.count(1):
        for tab in tabs:
            tab.send(b'[%d,%d,{},"%s",%s]' % (CALL, request, case.name, case.payload))
        service.send(*(b'[%d,%s,{},%s]' % (YIELD, service.expect(INVOCATION).split(b',', 2)[1], case.payload) for _ in tabs))
        for tab in tabs:
            tab.expect(RESULT)
        yield


class NatsSubscriber:
    def __init__(self, socket: BrowserSocket, subject: bytes) -> None:
        self.socket = socket
        self.subject = subject
        self.unread = b''
        socket.send(b'CONNECT {"verbose":false,"user":"page","pass":"page"}\r\nSUB %s 1\r\nPING\r\n' % subject, opcode=BINARY)
        self._line_with(b'PONG')

    def _line_with(self, start: bytes) -> bytes:
        while True:
            while b'\r\n' not in self.unread:
                self.unread += self.socket.receive()
            line, _, self.unread = self.unread.partition(b'\r\n')
            if line.startswith(b'-ERR'):
                raise ConnectionError(line.decode())
            if line.startswith(start):
                return line

    def receive(self) -> bytes:
        """Consumes a message, and returns its reply subject if it has one."""
        header = self._line_with(b'MSG')
        self._line_with(b'[')
        return header.split()[3]


def nats_requests(port: int, tls: ssl.SSLContext | None, case: Case) -> Iterator[None]:
    service = NatsSubscriber(BrowserSocket(port, tls, compresses=False), case.name)
    tabs = [NatsSubscriber(BrowserSocket(port, tls, case.compresses), b'%s.%d' % (case.name, number)) for number in range(CALLERS)]
    body = b'%d\r\n%s\r\n' % (len(case.payload), case.payload)
    while True:
        for tab in tabs:
            tab.socket.send(b'PUB %s %s %s' % (case.name, tab.subject, body), opcode=BINARY)
        service.socket.send(*(b'PUB %s %s' % (service.receive(), body) for _ in tabs), opcode=BINARY)
        for tab in tabs:
            tab.receive()
        yield


def start_nats(stack: contextlib.ExitStack, node: Node, port: int) -> int:
    """Starts a server with the node's certificate, and returns its process id."""
    certificate = next(node.data.rglob('development.crt'))
    config, log = node.directory / 'nats.conf', node.directory / 'nats.log'
    config.write_text(json.dumps({
        'listen': '127.0.0.1:-1',
        'ping_interval': '1h',
        'authorization': {'users': [{'user': 'page', 'password': 'page', 'permissions': {'publish': 'bench.>', 'subscribe': 'bench.>'}}]},
        'websocket': {
            'listen': f'127.0.0.1:{port}', 'compression': True, 'tls': {'cert_file': str(certificate), 'key_file': str(certificate.with_suffix('.key'))}},
    }, indent=1), encoding='utf-8')
    server = stack.enter_context(subprocess.Popen([durable_nats.COMMAND, '-c', config], stderr=stack.enter_context(log.open('w'))))
    stack.callback(server.kill)
    until(lambda: 'Server is ready' in log.read_text(encoding='utf-8'), 'nats-server is ready')
    return server.pid


def start_node(stack: contextlib.ExitStack, tree: pathlib.Path) -> Node:
    node = secured_node('jdk')
    node.command = tree.resolve() / 'bin/starling'
    node.java_options = JAVA_OPTION
    return stack.enter_context(node)


def starling(node: Node, case: Case) -> Contender:
    return Contender(wamp_calls(node, case), lambda: seconds_without_compiler(node.pid))


def medians(contenders: Sequence[Contender], batches: int, rounds: int) -> list[float]:
    for contender in contenders:
        contender.microseconds_per_call(4 * batches)
    costs = [[contender.microseconds_per_call(batches) for contender in contenders] for _ in range(rounds)]
    return [statistics.median(column) for column in zip(*costs, strict=True)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('trees', nargs='*', type=pathlib.Path, metavar='TREE', help='other packaged nodes to measure as well')
    parser.add_argument('--calls', type=int, default=25_000, help='calls in a round; the warm-up has four times as many (default: 25000)')
    parser.add_argument('--rounds', type=int, default=5, help='the table shows their medians (default: 5)')
    options = parser.parse_args()

    titles = ['payload bytes', 'compression', 'Starling', *map(str, options.trees), f'NATS {durable_nats.version()}', 'Starling / NATS']
    print('CPU time per call in microseconds, without the JIT compiler:\n')
    print(f"| {' | '.join(titles)} |\n{'|--:' * len(titles)}|")
    with contextlib.ExitStack() as stack:
        nodes = [start_node(stack, tree) for tree in (COMMAND.parents[1], *options.trees)]
        port = durable_nats.free_port()
        pid = start_nats(stack, nodes[0], port)
        for size, compresses in itertools.product(SIZES, (False, True)):
            case = Case(b'bench.echo%d_%d' % (size, compresses), records(size), compresses)
            nats = Contender(nats_requests(port, trust(nodes[0]), case), lambda: cpu_seconds([pid]))
            costs = medians([*(starling(node, case) for node in nodes), nats], options.calls // CALLERS, options.rounds)
            cells = ' | '.join(f'{cost:.1f}' for cost in costs)
            print(f"| {size} | {'on' if compresses else 'off'} | {cells} | {costs[0] / costs[-1]:.2f} |", flush=True)


if __name__ == '__main__':
    main()
