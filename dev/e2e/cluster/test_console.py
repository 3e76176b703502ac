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

TESTS = pathlib.Path(__file__).resolve().parents[1] / 'js/console/console.test.mjs'


@contextlib.contextmanager
def cluster():
    """Gives the environment that names three nodes, and a port of this test where no Kafka and no other cluster answers."""
    with Cluster('shop') as members, socket.socket() as nobody:
        nobody.bind(('127.0.0.1', 0))
        silent = f'127.0.0.1:{nobody.getsockname()[1]}'

        def node(name, **settings):
            return members.add(name, Node(
                cluster__link__silence='1m',  # No node is to count as lost only because the machine is busy.
                kafka__clients__default__brokers=silent, security__pbkdf_iterations=5000, outbound__allow='127.0.0.1/32', **settings))

        first = node('a', listeners__mqtt__type='mqtt', listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='com.shop')
        others = [node(name) for name in 'bc']
        members.start()
        yield {'STARLING_E2E_CLUSTER': json.dumps({
            'nodes': [each.ready['listeners'] for each in (first, *others)],
            'pids': [each.process.pid for each in (first, *others)],
            'token': str(first.data / 'bootstrap-token'),
            'silent': silent,
        })}


@pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')
def test_console():
    with cluster() as environment:
        done = subprocess.run(
            ['node', '--no-deprecation', '--test', '--test-reporter=spec', TESTS],
            env=os.environ | environment, capture_output=True, text=True, timeout=1200)
    print(done.stdout, done.stderr)
    assert done.returncode == 0, done.stdout[-6000:]
