"""A daemon whose realm, users and API are made as people do it: with curl."""

import contextlib
import json
import pathlib
import subprocess
import sys

import pytest

from harness.node import Node

CONFIGURATION = '''
security: {{pbkdf-iterations: 4096}}
listeners:
  http: {{bind: "127.0.0.1:0"}}
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{enabled: false}}
'''
HERE = pathlib.Path(__file__).resolve().parent
REALM = {
    'uri': 'com.market.demo',
    'authmethods': ['oauth2', 'password', 'wampcra'],
    'groups': [{'name': 'services'}, {'name': 'api_clients'}, {'name': 'resource_owners'}],
    'users': [{'username': 'market', 'password': 'open sesame', 'groups': ['services']}],
    'sources': [{'usernames': 'all', 'authmethod': method} for method in ('oauth2', 'password', 'wampcra')],
    'grants': [
        {'permissions': ['wamp.register'], 'roles': ['services'], 'uri': 'com.market.', 'match': 'prefix'},
        {'permissions': ['wamp.call'], 'roles': ['resource_owners'], 'uri': 'com.market.', 'match': 'prefix'},
        {'permissions': ['wamp.call'], 'roles': ['api_clients'], 'uri': 'com.market.get'},
    ],
}


def curl(*arguments):
    """Status and body of the answer, read as JSON if it is."""
    done = subprocess.run(
        ['curl', '--silent', '--show-error', '--max-time', '20', '--write-out', '\n%{http_code}', *arguments],
        capture_output=True, text=True, check=True)
    body, status = done.stdout.rsplit('\n', 1)
    with contextlib.suppress(json.JSONDecodeError):
        body = json.loads(body)
    return int(status), body


class Market:
    """The marketplace: a client `postman` and the users `victor` and `ann`."""

    def __init__(self, daemon):
        host, port = daemon.address('http')
        self.url = f'http://{host}:{port}'
        self._admin = 'http://{}:{}'.format(*daemon.address('admin-http'))
        self._administrator = 'bootstrap:' + (daemon.data / 'bootstrap-token').read_text(encoding='utf-8').strip()
        self.administer('/realms/starling.master/users', {'username': 'root', 'password': 'secret', 'groups': ['administrators']})
        self._administrator = 'root:secret'
        self.administer('/realms', REALM)
        self.administer('/realms/com.market.demo/clients', {'client_id': 'postman', 'client_secret': 'Postman 123%!'})
        for name in ('victor', 'ann'):
            self.administer('/realms/com.market.demo/resource_owners', {'username': name, 'password': f'{name} & co'})
        self.administer('/services/load_api_spec', f'@{HERE}/marketplace.json')

    def administer(self, path, document):
        data = document if isinstance(document, str) else json.dumps(document)
        status, body = curl(
            '--user', self._administrator, '--header', 'Content-Type: application/json; charset=utf-8', '--data-binary', data, self._admin + path)
        assert status == 201, body


@pytest.fixture(scope='session')
def market():
    with Node(CONFIGURATION) as daemon:
        opened = Market(daemon)
        with subprocess.Popen([sys.executable, HERE / 'market.py', opened.url.replace('http', 'ws') + '/ws'], stdout=subprocess.PIPE, text=True) as service:
            try:
                assert service.stdout.readline() == 'open\n'
                yield opened
            finally:
                service.terminate()
