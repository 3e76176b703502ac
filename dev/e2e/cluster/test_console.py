"""The console in Chromium, at one of three nodes: dev/e2e/js/console has what people do there."""

import contextlib
import json
import os
import pathlib
import shutil
import socket
import subprocess

import pytest
from harness.cluster import Cluster
from harness.node import Node

FOLDER = pathlib.Path(__file__).resolve().parents[1] / 'js/console'

# The tour, console.test.mjs, needs new nodes. The other two files need counterparts, and other suites start them.
SUBJECTS = sorted({path.name.removesuffix('.test.mjs') for path in FOLDER.glob('*.test.mjs')} - {'console', 'counterparts', 'outbox'})

pytestmark = pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')


@contextlib.contextmanager
def new_nodes():
    """Gives a function that runs a file at three nodes. `silent` is a port of this test where no Kafka and no other cluster answers."""
    with Cluster('shop') as members, socket.socket() as nobody:
        nobody.bind(('127.0.0.1', 0))
        silent = f'127.0.0.1:{nobody.getsockname()[1]}'

        def node(name, **settings):
            return members.add(name, Node(
                cluster__link__silence='1m',  # No node is to count as lost only because the machine is busy.
                kafka__clients__default__brokers=silent, security__pbkdf_iterations=5000, outbound__allow='127.0.0.1/32', **settings))

        first = node('a', listeners__mqtt__type='mqtt', listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='com.shop')
        nodes = [first, node('b'), node('c')]

        def run_file(name, **setting):
            members.start()  # An earlier file may have killed a node.
            for each in nodes:
                each.keep_ports()
            cluster = json.dumps({
                'nodes': [each.ready['listeners'] for each in nodes],
                'pids': [each.pid for each in nodes],
                'token': str(first.data / 'bootstrap-token'),
                'silent': silent,
                **setting,
            })
            done = subprocess.run(
                ['node', '--no-deprecation', '--test', '--test-reporter=spec', FOLDER / f'{name}.test.mjs'],
                env=os.environ | {'STARLING_E2E_CLUSTER': cluster}, capture_output=True, text=True, timeout=1200)
            print(done.stdout, done.stderr)
            assert done.returncode == 0, done.stdout[-6000:]

        yield run_file


@pytest.fixture(scope='module')
def run():
    with new_nodes() as run_file:
        yield run_file


@pytest.mark.long
@pytest.mark.parametrize('tenant', [False, True], ids=['master', 'tenant'])
def test_inheriting_realm(tenant):
    """Repeats the tour in a realm with a prototype, as an administrator of the master realm or of that realm."""
    with new_nodes() as run_file:
        run_file('console', prototype='com.basis', tenant=tenant)


def test_tour(run):
    run('console')


@pytest.mark.parametrize('subject', SUBJECTS)
def test_subject(run, subject):
    run(subject, realm=f"com.{subject.replace('-', '_')}")
