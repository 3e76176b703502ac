"""Browser logins with oidc-provider and Chromium, on two nodes. The tests are in dev/e2e/js/openid."""

import contextlib
import json
import os
import pathlib
import shutil
import subprocess

import pytest

from harness.cluster import Cluster
from harness.node import Node

TESTS = pathlib.Path(__file__).resolve().parents[1] / 'js/openid/openid.test.mjs'
CLIENT_SECRET = 'a secret with + and %'
SECRETS = '{login: {env: CLIENT_SECRET, realms: [com.shop]}}'


@contextlib.contextmanager
def cluster():
    """Yields the environment that describes two nodes to the tests."""
    with Cluster('shop') as members:

        def start(name):
            node = Node(
                cluster__link__silence='1m', outbound__allow='127.0.0.0/8', secrets=SECRETS,
                security__pbkdf_iterations=5000, security__oauth2__timeout='8s')
            node.environment = os.environ | {'CLIENT_SECRET': CLIENT_SECRET}
            return members.add(name, node).start()

        a, b = start('a'), start('b')
        yield {'CLIENT_SECRET': CLIENT_SECRET, 'STARLING_E2E_CLUSTER': json.dumps({
            'nodes': [{'name': name, 'pid': node.process.pid, **node.ready['listeners']} for name, node in (('a', a), ('b', b))],
            'token': str(a.data / 'bootstrap-token'),
        })}


@pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')
@pytest.mark.long
def test_browser_logins():
    with cluster() as environment:
        done = subprocess.run(
            ['node', '--no-deprecation', '--test', '--test-reporter=spec', TESTS],
            env=os.environ | environment, capture_output=True, text=True, timeout=400, check=False)
    print(done.stdout, done.stderr)
    assert done.returncode == 0, done.stdout[-6000:]
