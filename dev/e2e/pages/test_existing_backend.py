"""The recipe in docs/recipes/existing-backend.md works as written. Only its addresses are replaced."""

import contextlib
import http.client
import http.server
import json
import os
import re
import shutil
import subprocess
import threading
import time
from collections.abc import Callable, Iterator, Mapping

import pytest

from harness.snippets import ROOT
from harness.terminal import DEADLINE, READY, Terminal, free_range

PAGE = ROOT / 'docs/recipes/existing-backend.md'
STEP = re.compile(r'^(?:<!-- (\w+) (\S+) -->\n)?```\w+\n(.*?)^```', re.DOTALL | re.MULTILINE)
TOKEN = 'f3a9c1d27b6e4058'
COMPARISON = ROOT / 'dev/e2e/js/openid/compare-application.mjs'
APPLICATION_STEP = 'Put a web application behind a login'


class Backend(http.server.BaseHTTPRequestHandler):
    """The REST service that the reader already has. An item that is a number gets that status."""

    def do_GET(self) -> None:
        found = {'source': 'rest', 'path': self.path, 'tenant': self.headers['X-Tenant']}
        item = self.path.rpartition('/')[2]
        status = int(item) if item.isdigit() else 200
        body = json.dumps(found if status == 200 else {'problem': item, 'token': TOKEN}).encode()
        self.send_response(status if self.headers['Authorization'] == f'Bearer {TOKEN}' else 401)
        self.send_header('Cache-Control', 'max-age=60')
        self.send_header('Content-Type', 'application/json')
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        self.wfile.write(body)


@pytest.fixture
def backend_port() -> Iterator[int]:
    with http.server.ThreadingHTTPServer(('127.0.0.1', 0), Backend) as server:
        threading.Thread(target=server.serve_forever).start()
        yield server.server_port
        server.shutdown()


def sources_until(port: int, path: str, is_enough: Callable[[list[str]], bool]) -> list[str]:
    """Sends requests as fast as possible, and returns who served each: `rest`, `wamp`, or `limit` for a refusal."""
    connection = http.client.HTTPConnection('127.0.0.1', port, timeout=DEADLINE)
    end = time.monotonic() + DEADLINE
    sources: list[str] = []
    while not is_enough(sources):
        assert time.monotonic() < end, set(sources)
        connection.request('GET', path)
        response = connection.getresponse()
        body = response.read()
        assert response.status == 200 or (response.status == 429 and response.headers['Retry-After']), body
        source = json.loads(body)['source'] if response.status == 200 else 'limit'
        if source != 'limit' or source not in sources:
            sources.append(source)
    connection.close()
    return sources


def get(port: int, path: str) -> tuple[int, object, str | None]:
    """Returns the status, the body and `Cache-Control`."""
    with contextlib.closing(http.client.HTTPConnection('127.0.0.1', port, timeout=DEADLINE)) as connection:
        connection.request('GET', path)
        response = connection.getresponse()
        return response.status, json.load(response), response.headers['Cache-Control']


class Reader:
    """Follows the recipe's sections, the first of which starts the node."""

    def __init__(self, terminal: Terminal) -> None:
        self.terminal = terminal
        self.port = next(free_range())
        terminal.environment['STARLING_URL'] = f'ws://127.0.0.1:{self.port}/ws'
        for offset, listener in enumerate(['HTTP', 'ADMIN_HTTP', 'RAW_TCP']):
            terminal.environment[f'STARLING__LISTENERS__{listener}__BIND'] = f'127.0.0.1:{self.port + offset}'
        page = PAGE.read_text(encoding='utf-8').replace('18080', str(self.port))
        self.unread = dict(part.split('\n', 1) for part in page.split('\n## ')[1:])
        (terminal.home / 'backend-token').write_text(f'Bearer {TOKEN}', encoding='utf-8')
        self.follow('Start a node')

    def follow(self, heading: str, addresses: Mapping[str, str] | None = None) -> list[str]:
        """Returns what the section's commands print. `addresses` replaces those of the page."""
        section = self.unread.pop(heading)
        for written, actual in (addresses or {}).items():
            section = section.replace(written, actual)
        printed = []
        for action, name, text in STEP.findall(section):
            if action == 'save':
                (self.terminal.home / name).write_text(text, encoding='utf-8')
            elif name == 'node':
                self.terminal.start(text.strip(), until=READY)
            elif action == 'terminal':
                self.terminal.start(f'/usr/bin/{text.strip()}')
            else:
                printed += self.terminal.type(text)
        return printed


@pytest.mark.long
def test_an_operation_moves_to_wamp_and_back(terminal: Terminal, backend_port: int) -> None:
    reader = Reader(terminal)
    port, follow = reader.port, reader.follow
    printed = follow('Publish the API', {':8000': f':{backend_port}'})
    assert json.loads(printed[-1]) == {'source': 'rest', 'path': '/prices/tea', 'tenant': 'acme'}
    for path, caching in [('/prices/tea?currency=USD', None), ('/stock/tea?depot=1', 'max-age=60')]:
        assert get(port, f'/acme{path}') == (200, {'source': 'rest', 'path': path, 'tenant': 'acme'}, caching)
    for operation, status in [('prices', 404), ('prices', 409), ('prices', 422), ('stock', 404)]:
        assert get(port, f'/acme/{operation}/{status}')[:2] == (status, {'problem': str(status), 'token': '(hidden)'})
    terminal.run('starling realm check tenant.yaml')
    for path in ['/acme/stock/tea', '/acme/prices/tea']:
        sources_until(port, path, lambda seen: {'rest', 'limit'} <= set(seen))

    follow('Move one operation to WAMP')
    sources_until(port, '/acme/prices/tea?currency=USD', lambda seen: 'wamp' in seen)
    assert sources_until(port, '/acme/prices/tea', lambda seen: len(seen) == 30).count('wamp') < 15

    follow('Roll back')
    assert 'goes to the connector' in terminal.run('starling why call shop.price --realm acme --as prices')
    assert 'wamp' not in sources_until(port, '/acme/prices/tea', lambda seen: len(seen) == 30)

    assert json.loads(follow('Add a tenant')[-1])['tenant'] == 'globex'
    assert list(reader.unread) == [APPLICATION_STEP], 'a section without a test'


@pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')
def test_a_web_application_behaves_as_without_the_gateway(terminal: Terminal) -> None:
    reader = Reader(terminal)
    command = ['node', '--no-warnings', str(COMPARISON), f'http://localhost:{reader.port}']
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as comparison:
        try:
            assert comparison.stdout
            addresses = next(line for line in comparison.stdout if line.startswith('{'))
            reader.follow(APPLICATION_STEP, json.loads(addresses))
            comparison.communicate('loaded\n', timeout=5 * DEADLINE)
        finally:
            comparison.terminate()
    assert comparison.returncode == 0
