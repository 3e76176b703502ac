"""Measures a node's CPU time for a request with an OpenID cookie through `forward`, compared with nginx and with no login.

    dev/run forward-cookie [--records 2 200 2000] [--cookies 3 30] [--megabytes 60]

A script of another origin sends a browser's headers and its site's other cookies, on 16 connections at once. nginx gets the same request, and
checks no login. Once the JIT compiler is quiet, the cases take turns for five rounds. It prints the medians, without the compiler's time.
"""

import argparse
import json
import os
import signal
from collections.abc import Callable
from urllib.parse import urlsplit

from e2e.cluster.openid_provider import log_in, run_provider
from gateway import Machine, api
from harness.cpu import JAVA_OPTION
from harness.node import Node
from harness.wire import Stream, read_response
from payloads import OVERHEAD, Case, measure, records, start_proxy

CONNECTIONS = 16
PAGE = 'http://127.0.0.1:8000'
SECRET = 'the secret of the client'  # noqa: S105
REALM = {
    'uri': 'realm1', 'authmethods': ['cookie', 'anonymous'], 'groups': [{'name': 'staff'}],
    'sources': [{'usernames': 'all', 'authmethod': 'cookie'}, {'usernames': ['anonymous'], 'authmethod': 'anonymous'}]}
HEADERS = (
    'User-Agent: Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36\r\n'
    'Accept: application/json\r\nAccept-Encoding: gzip, deflate, br, zstd\r\nAccept-Language: en-GB,en;q=0.9\r\nConnection: keep-alive\r\n'
    f'Origin: {PAGE}\r\nReferer: {PAGE}/\r\nSec-Fetch-Dest: empty\r\nSec-Fetch-Mode: cors\r\nSec-Fetch-Site: same-site\r\n')


def start(machine: Machine, upstream: str) -> tuple[Node, str]:
    """Returns a node that forwards below /open and /oidc, and the cookies of a login."""
    node = Node(realms=json.dumps([REALM]), outbound__allow='127.0.0.0/8', secrets='{login: {env: SECRET, realms: [realm1]}}')
    node.java_options += f' {JAVA_OPTION}'
    node.environment = os.environ | {'SECRET': SECRET}
    machine.enter_context(node)
    login = f"http://{node.ready['listeners']['http']}/openid/realm1/company"
    issuer = machine.enter_context(run_provider({'client_id': 'router', 'client_secret': SECRET, 'redirect_uris': [f'{login}/callback']}))
    forward = {'get': {'action': {'type': 'forward', 'host': upstream, 'path': '"/{{request.bindings.name}}"'}}}
    documents = {
        ('api', 'load'): api('bench', {'/open/:name': forward, '/oidc/:name': {**forward, 'security': {'type': 'oidc', 'provider': 'company'}}}),
        ('openid', 'load', 'realm1'): {
            'name': 'company', 'issuer': issuer, 'client_id': 'router', 'client_secret': {'secret': 'login'},
            'redirect_uri': f'{login}/callback', 'return_urls': [f'{PAGE}/'], 'default_groups': ['staff']},
    }
    for command, document in documents.items():
        file = node.directory / 'document.json'
        file.write_text(json.dumps(document), encoding='utf-8')
        node.administer(*command, file)
    cookies = log_in(f'{login}/login', 'ann', f'{PAGE}/').split('; ')
    return node, '; '.join(cookie for cookie in cookies if '-starling-' in cookie)


class Browser:
    """The connections to one server."""

    def __init__(self) -> None:
        self.streams: list[Stream] = []

    def close(self) -> None:
        """Servers close a connection that is idle while the other cases run."""
        while self.streams:
            self.streams.pop().close()

    def fetch(self, url: str, cookies: str, expected: bytes) -> Callable[[], bytes]:
        target = urlsplit(url)
        message = f'GET {target.path} HTTP/1.1\r\nHost: {target.netloc}\r\n{HEADERS}Cookie: {cookies}\r\n\r\n'.encode()

        def request() -> bytes:
            self.streams = self.streams or [Stream((target.hostname, target.port)) for _ in range(CONNECTIONS)]
            for stream in self.streams:
                stream.write(message)
            for stream in self.streams:
                response: bytes = read_response(stream)[2]
                assert response == expected, response[:300]
            return response
        return request


def main(options: argparse.Namespace) -> None:
    with Machine() as machine:
        upstream, proxy, proxy_pid = start_proxy(machine)
        node, login = start(machine, upstream)
        browser = Browser()
        base = f"http://{node.ready['listeners']['http']}/bench"
        print('| response, bytes | other cookies | with a login, µs | without, µs | nginx, µs | login / without | login / nginx |\n' + '|--:' * 7 + '|')
        for count in options.records:
            payload, name = records(count, spaced=False), f'{count}.json'
            (machine.work / name).write_bytes(payload)
            for number in options.cookies:
                others = '; '.join(f'setting{n}={n:040}' for n in range(number))
                cases = {
                    'login': Case(node.pid, browser.fetch(f'{base}/oidc/{name}', f'{others}; {login}', payload)),
                    'open': Case(node.pid, browser.fetch(f'{base}/open/{name}', others, payload)),
                    'nginx': Case(proxy_pid, browser.fetch(f'{proxy}/{name}', f'{others}; {login}', payload)),
                }
                bursts = max(1, int(options.megabytes * 1e6 / (len(payload) + OVERHEAD) / CONNECTIONS))
                cost, without, nginx = (micros / CONNECTIONS for micros in measure(cases, node, bursts, browser.close).values())
                print(f'| {len(payload):,} | {number} | {cost:.0f} | {without:.0f} | {nginx:.0f} | {cost / without:.2f} | {cost / nginx:.2f} |', flush=True)


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--records', type=int, nargs='+', default=[2, 200, 2000], help='records of 98 bytes per response; start small, to warm up')
    parser.add_argument('--cookies', type=int, nargs='+', default=[3, 30], help='other cookies of 50 bytes per request')
    parser.add_argument('--megabytes', type=float, default=60, help='the volume of each case in each round')
    main(parser.parse_args())
