"""Browser logins with oidc-provider and Chromium, on two nodes. The tests are in dev/e2e/js/openid."""

import contextlib
import json
import os
import pathlib
import shutil
import subprocess

import pytest

from harness.node import Node

TESTS = pathlib.Path(__file__).resolve().parents[1] / 'js/openid/openid.test.mjs'
CLIENT_SECRET = 'a secret with + and %'
SECRETS = '{login: {env: CLIENT_SECRET, realms: [com.shop]}}'


@contextlib.contextmanager
def cluster():
    """Yields the environment that describes two nodes to the tests."""
    with contextlib.ExitStack() as stack:

        def start(name, **settings):
            node = Node(
                node__name=name, cluster__name='shop', cluster__secret='of the test of browser logins', cluster__link__silence='1m',
                listeners__cluster__bind='127.0.0.1:0', outbound__allow='127.0.0.0/8', secrets=SECRETS,
                security__pbkdf_iterations=5000, security__oauth2__timeout='8s', **settings)
            node.environment = os.environ | {'CLIENT_SECRET': CLIENT_SECRET}
            stack.push(node)
            return node.start()

        a = start('a')
        b = start('b', cluster__join=a.ready['listeners']['cluster'])
        yield {'CLIENT_SECRET': CLIENT_SECRET, 'STARLING_E2E_CLUSTER': json.dumps({
            'nodes': [{'name': name, 'pid': node.process.pid, **node.ready['listeners']} for name, node in (('a', a), ('b', b))],
            'token': str(a.data / 'bootstrap-token'),
        })}


@pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')
def test_browser_logins():
    with cluster() as environment:
        done = subprocess.run(
            ['node', '--no-deprecation', '--test', '--test-reporter=spec', TESTS],
            env=os.environ | environment, capture_output=True, text=True, timeout=400, check=False)
    print(done.stdout, done.stderr)
    assert done.returncode == 0, done.stdout[-6000:]
