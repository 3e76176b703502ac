"""Pages of strangers in the browser of somebody on whose machine a node runs, or who administers one."""

import functools
import http.server
import json
import pathlib
import subprocess
import threading

import pytest

from conftest import CONFIGURATION, HERE, Node

BROWSER = pathlib.Path(__file__).resolve().parents[1] / 'js/gateway/stranger.mjs'
API = {'id': 'any', 'realm_uri': 'realm1', 'versions': {'1': {'base_path': '/', 'paths': {'/call': {
    method: {'action': {'type': 'static', 'body': 'called'}, 'response': {'on_result': {'body': 'called'}}} for method in ('get', 'post')}}}}}


@pytest.fixture
def page():
    """The page of a stranger."""
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=HERE / 'shop')
    with http.server.ThreadingHTTPServer(('127.0.0.1', 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f'http://shop.example:{server.server_port}/'
        server.shutdown()


def lured(page, tries, login=None):
    plan = {'page': page, 'login': login, 'tries': [{'name': f'{way} {url}', 'way': way, 'url': url} for way, url in tries]}
    done = subprocess.run(['node', BROWSER, json.dumps(plan)], capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def test_in_development_mode_a_stranger_calls_and_reads_nothing(page, tmp_path):
    specification = tmp_path / 'api.json'
    specification.write_text(json.dumps(API), encoding='utf-8')
    with Node(gateway__specifications=f'["{specification}"]') as daemon:
        clients, office = (daemon.address(listener)[1] for listener in ('http', 'admin-http'))
        call = f'http://localhost:{clients}/call'
        refused = [(way, call) for way in ('fetch', 'post', 'frame', 'form', 'search', 'link')]
        refused += [('fetch', f'http://127.0.0.1:{office}/metrics')]
        refused += [('visit', f'http://rebound.example:{port}{path}') for port, path in ((clients, '/call'), (office, '/metrics'))]
        served = [('visit', call), ('visit', f'http://127.0.0.1:{office}/metrics'), ('link', f'http://localhost:{clients}/')]

        seen = lured(page, refused + served)

        assert seen == {f'{way} {url}': 403 for way, url in refused} | {f'{way} {url}': 200 for way, url in served}


def test_a_stranger_does_not_administer_with_the_login_that_the_browser_remembers(page):
    with Node(CONFIGURATION) as daemon:
        host, port = daemon.address('admin-http')
        admin = f'http://{host}:{port}'
        token = (daemon.data / 'bootstrap-token').read_text(encoding='utf-8').strip()
        made = subprocess.run(
            ['curl', '--silent', '--fail', '--user', f'bootstrap:{token}', '--header', 'Content-Type: application/json',
             '--data', json.dumps({'username': 'root', 'password': 'secret', 'groups': ['administrators']}), f'{admin}/realms/starling.master/users'],
            capture_output=True, check=False)
        assert made.returncode == 0
        tries = [('form', f'{admin}/reload'), ('post', f'{admin}/reload'), ('fetch', f'{admin}/realms')]

        seen = lured(page, [*tries, ('visit', f'{admin}/realms')], admin.replace('//', '//root:secret@') + '/realms')

        assert seen.pop('login') == 200
        assert seen.pop(f'visit {admin}/realms') == 200
        assert {name: status for name, status in seen.items() if not name.endswith('has the login')} == {f'{way} {url}': 403 for way, url in tries}
        assert seen[f'form {admin}/reload has the login']
