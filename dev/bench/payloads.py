"""Measures a node's CPU time for a JSON payload through each HTTP interface, compared with the same call over WAMP.

    dev/run payloads [--records 2 200 5000] [--only result body] [--megabytes 30] [--spaced]

One client makes one request at a time. Once the JIT compiler is quiet, the cases take turns for five rounds. It prints the medians, without the
compiler's time. nginx serves the connector and `forward`, and is the peer of `forward`.
"""

import argparse
import json
import signal
import statistics
from collections.abc import Callable
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from gateway import OPEN, Machine, api
from harness.cpu import JAVA_OPTION, compiler_seconds, seconds_without_compiler
from harness.node import Node
from harness.wire import CALL, RESULT, YIELD, RawSocket, Session, Stream, read_response

ROUNDS = 5
WARM_UP_MAX = 20
QUIET = 0.15  # The compiler's share in the last round of a warm-up
OVERHEAD = 20_000  # A request costs about as much as this many bytes of payload.
SMALL = b'{"ok":true}'
MCP_VERSION = '2026-07-28'
PEERS = {'result': 'wamp-result', 'body': 'wamp-body', 'connector': 'wamp-result', 'mcp': 'wamp-result', 'forward': 'nginx'}


class Case(NamedTuple):
    pid: int
    request: Callable[[], bytes]


def records(count: int, spaced: bool) -> bytes:
    items = [{'id': 10_000 + n, 'sku': f'TEA-{1000 + n % 15}', 'name': 'Green tea, 250 g', 'quantity': 1 + n % 9, 'price': 12.5 + n % 15, 'in_stock': True}
             for n in range(count)]
    return json.dumps({'items': items}, separators=None if spaced else (',', ':')).encode()


class Clients:
    """A callee and its callers, on one thread. They parse no payloads, so the node gets most of the machine."""

    def __init__(self, machine: Machine, node: Node) -> None:
        self.streams: dict[str, Stream] = {}
        self.caller, self.callee = (machine.enter_context(Session(RawSocket(node.address('raw-tcp')))) for _ in range(2))
        self.callee.register('bench.get', x_description={'description': 'Returns records.'})

    def close_streams(self) -> None:
        """Servers close a connection that is idle while the other cases run."""
        while self.streams:
            self.streams.popitem()[1].close()

    def answer(self, result: bytes | None) -> None:
        if result is not None:
            invocation = self.callee.connection.read_frame()[1].split(b',', 2)[1]
            self.callee.connection.send_octets(b'[%d,%s,{},[%s]]' % (YIELD, invocation, result))

    def wamp(self, procedure: bytes, arguments: bytes, result: bytes | None) -> Callable[[], bytes]:
        def request() -> bytes:
            self.caller.connection.send_octets(b'[%d,%d,{},"%s",%s]' % (CALL, self.caller.next(), procedure, arguments))
            self.answer(result)
            response: bytes = self.caller.connection.read_frame()[1]
            assert response.startswith(b'[%d,' % RESULT), response[:300]
            return response
        return request

    def http(self, url: str, result: bytes | None = None, body: bytes = b'', headers: str = '') -> Callable[[], bytes]:
        target = urlsplit(url)
        head = f"{'POST' if body else 'GET'} {target.path} HTTP/1.1\r\nHost: {target.netloc}\r\n{headers}"
        head += f'Content-Type: application/json\r\nContent-Length: {len(body)}\r\n' if body else ''
        message = f'{head}\r\n'.encode() + body

        def request() -> bytes:
            if target.netloc not in self.streams:
                self.streams[target.netloc] = Stream((target.hostname, target.port))
            stream = self.streams[target.netloc]
            stream.write(message)
            self.answer(result)
            status, _, response = read_response(stream)
            assert status == 200, response[:300]
            return bytes(response)
        return request

    def mcp(self, url: str, result: bytes) -> Callable[[], bytes]:
        meta = {'io.modelcontextprotocol/protocolVersion': MCP_VERSION, 'io.modelcontextprotocol/clientCapabilities': {}}
        call = {'jsonrpc': '2.0', 'id': 1, 'method': 'tools/call', 'params': {'name': 'bench_get', '_meta': meta}}
        headers = f'Accept: application/json\r\nMCP-Protocol-Version: {MCP_VERSION}\r\nMcp-Method: tools/call\r\nMcp-Name: bench_get\r\n'
        return self.http(url, result, json.dumps(call).encode(), headers)


def start_proxy(machine: Machine) -> tuple[str, str, int]:
    """Returns the URLs of an nginx that serves the machine's files and of one that forwards to it, and the latter's process."""
    upstream, _ = machine.nginx('upstream', f'location / {{ root {machine.work}; }}')
    proxy, proxy_pid = machine.nginx(
        'proxy', 'location / { proxy_pass http://upstream; proxy_http_version 1.1; proxy_set_header Connection ""; proxy_max_temp_file_size 0; }',
        f"upstream upstream {{ server {upstream.removeprefix('http://')}; keepalive 32; keepalive_requests 1000000000; }}")
    return upstream, proxy, proxy_pid


def start(machine: Machine, upstream: str) -> Node:
    node = Node(realms=json.dumps(OPEN), outbound__allow='127.0.0.0/8')
    node.java_options += f' {JAVA_OPTION}'
    machine.enter_context(node)
    call = {'type': 'wamp_call', 'procedure': 'bench.get'}
    response = {'on_result': {'body': '{{action.result.args |> head}}'}}
    documents: dict[tuple[str, ...], Any] = {
        ('api', 'load'): api('bench', {
            '/call': {'get': {'action': call, 'response': response}, 'post': {'action': {**call, 'args': ['{{request.body}}']}, 'response': response}},
            '/files/:name': {'get': {'action': {'type': 'forward', 'host': upstream, 'path': '"/{{request.bindings.name}}"'}}}}),
        ('connector', 'load', 'realm1'): {
            'name': 'files', 'base_url': upstream, 'procedures': [{'uri': 'bench.file', 'path': '/{name}'}]},
    }
    for command, document in documents.items():
        file = node.directory / 'document.json'
        file.write_text(json.dumps(document), encoding='utf-8')
        node.administer(*command, file)
    return node


def microseconds(case: Case, requests: int, prepare: Callable[[], None]) -> float:
    prepare()
    before = seconds_without_compiler(case.pid)
    for _ in range(requests):
        case.request()
    return (seconds_without_compiler(case.pid) - before) / requests * 1e6


def measure(cases: dict[str, Case], node: Node, requests: int, prepare: Callable[[], None] = lambda: None) -> dict[str, float]:
    for _ in range(WARM_UP_MAX):
        before = compiler_seconds([node.pid])
        seconds = sum(microseconds(case, requests, prepare) for case in cases.values()) * requests / 1e6
        if compiler_seconds([node.pid]) - before < QUIET * seconds:
            break
    rounds = [{name: microseconds(case, requests, prepare) for name, case in cases.items()} for _ in range(ROUNDS)]
    return {name: statistics.median(costs[name] for costs in rounds) for name in cases}


def main(options: argparse.Namespace) -> None:
    with Machine() as machine:
        upstream, proxy, proxy_pid = start_proxy(machine)
        node = start(machine, upstream)
        clients = Clients(machine, node)
        base = f"http://{node.ready['listeners']['http']}"
        print('| payload, bytes | path | µs | peer, µs | ratio |\n|--:|---|--:|--:|--:|')
        for count in options.records:
            payload, name = records(count, options.spaced), f'{count}.json'
            (machine.work / name).write_bytes(payload)
            cases = {
                'wamp-result': Case(node.pid, clients.wamp(b'bench.get', b'[]', payload)),
                'wamp-body': Case(node.pid, clients.wamp(b'bench.get', b'[%s]' % payload, SMALL)),
                'nginx': Case(proxy_pid, clients.http(f'{proxy}/{name}')),
                'result': Case(node.pid, clients.http(f'{base}/bench/call', payload)),
                'body': Case(node.pid, clients.http(f'{base}/bench/call', SMALL, payload)),
                'connector': Case(node.pid, clients.wamp(b'bench.file', b'[],{"name":"%s"}' % name.encode(), None)),
                'mcp': Case(node.pid, clients.mcp(f'{base}/mcp/realm1', payload)),
                'forward': Case(node.pid, clients.http(f'{base}/bench/files/{name}')),
            }
            chosen = dict.fromkeys(case for path in options.only for case in (PEERS[path], path))
            clients.close_streams()
            for case in chosen.keys() - {'body', 'wamp-body'}:
                assert cases[case].request().count(b'TEA-') >= count, case
            requests = max(1, int(options.megabytes * 1e6 / (len(payload) + OVERHEAD)))
            costs = measure({case: cases[case] for case in chosen}, node, requests, clients.close_streams)
            for path in options.only:
                cost, peer = costs[path], costs[PEERS[path]]
                print(f'| {len(payload):,} | {path} | {cost:,.0f} | {peer:,.0f} | {cost / peer:.1f} |', flush=True)


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--records', type=int, nargs='+', default=[2, 200, 5000], help='records of 98 bytes per payload; start small, to warm up')
    parser.add_argument('--only', nargs='+', choices=PEERS, default=list(PEERS), help='the paths')
    parser.add_argument('--megabytes', type=float, default=30, help='the volume of each case in each round')
    parser.add_argument('--spaced', action='store_true', help="put spaces after commas and colons, as Python's json module does")
    main(parser.parse_args())
