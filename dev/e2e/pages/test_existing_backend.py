"""The recipe in docs/recipes/existing-backend.md works as written. Only its ports are replaced, with free ones."""

import http.client
import http.server
import json
import re
import threading
import time
from collections.abc import Callable, Iterator

import pytest

from harness.snippets import ROOT
from harness.terminal import DEADLINE, READY, Terminal, free_range

PAGE = ROOT / 'docs/recipes/existing-backend.md'
STEP = re.compile(r'^(?:<!-- (\w+) (\S+) -->\n)?```\w+\n(.*?)^```', re.DOTALL | re.MULTILINE)
TOKEN = 'f3a9c1d27b6e4058'


class Backend(http.server.BaseHTTPRequestHandler):
    """The REST service that the reader already has."""

    def do_GET(self) -> None:
        body = json.dumps({'source': 'rest', 'path': self.path, 'tenant': self.headers['X-Tenant']}).encode()
        self.send_response(200 if self.headers['Authorization'] == f'Bearer {TOKEN}' else 401)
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


@pytest.mark.long
def test_an_operation_moves_to_wamp_and_back(terminal: Terminal, backend_port: int) -> None:
    port = next(free_range())
    terminal.environment['STARLING_URL'] = f'ws://127.0.0.1:{port}/ws'
    for offset, listener in enumerate(['HTTP', 'ADMIN_HTTP', 'RAW_TCP']):
        terminal.environment[f'STARLING__LISTENERS__{listener}__BIND'] = f'127.0.0.1:{port + offset}'
    page = PAGE.read_text(encoding='utf-8').replace('18080', str(port)).replace(':8000', f':{backend_port}')
    sections = dict(part.split('\n', 1) for part in page.split('\n## ')[1:])

    def follow(heading: str) -> list[str]:
        printed = []
        for action, name, text in STEP.findall(sections.pop(heading)):
            if action == 'save':
                (terminal.home / name).write_text(text, encoding='utf-8')
            elif name == 'node':
                terminal.start(text.strip(), until=READY)
            elif action == 'terminal':
                terminal.start(f'/usr/bin/{text.strip()}')
            else:
                printed += terminal.type(text)
        return printed

    (terminal.home / 'backend-token').write_text(TOKEN, encoding='utf-8')
    follow('Start a node')
    assert json.loads(follow('Publish the API')[-1]) == {'source': 'rest', 'path': '/prices/tea', 'tenant': 'acme'}
    terminal.run('starling realm check tenant.yaml')
    assert set(sources_until(port, '/acme/stock/tea', lambda seen: 'limit' in seen)) == {'rest', 'limit'}

    follow('Move one operation to WAMP')
    sources_until(port, '/acme/prices/tea', lambda seen: 'wamp' in seen)
    assert sources_until(port, '/acme/prices/tea', lambda seen: len(seen) == 30).count('wamp') < 15

    follow('Roll back')
    assert 'goes to the connector' in terminal.run('starling why call shop.price --realm acme --as prices')
    assert 'wamp' not in sources_until(port, '/acme/prices/tea', lambda seen: len(seen) == 30)

    assert json.loads(follow('Add a tenant')[-1])['tenant'] == 'globex'
    assert not sections, 'a section without a test'
