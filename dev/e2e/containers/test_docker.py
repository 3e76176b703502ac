"""docker/compose.yaml as people start it: by Docker and its `compose`."""

import contextlib
import json
import time

import pytest
from apart import Apart
from podman import DEADLINE, IMAGE, ROOT, podman

DOCKER = ROOT / 'dev/e2e/target/docker/usr'
COMPOSE = ROOT / 'dev/e2e/target/docker-compose/bin/docker-compose'
SOCKET = 'docker.sock'


@pytest.fixture
def docker(image):
    with contextlib.ExitStack() as opened:
        apart = Apart([DOCKER / 'sbin', DOCKER / 'bin'], DOCKER_HOST=f'unix://{SOCKET}', STARLING_IMAGE=image)
        opened.callback(apart.stop)
        folder = apart.folder
        apart.start('dockerd', f'--data-root={folder}/data', f'--exec-root={folder}/exec', f'--pidfile={folder}/pid', f'--host=unix://{folder}/{SOCKET}')
        deadline = time.monotonic() + DEADLINE
        while not (folder / SOCKET).exists():
            time.sleep(0.1)
            assert time.monotonic() < deadline, apart.log('dockerd').read_text()
        podman('save', '--quiet', '--format=docker-archive', f'--output={folder}/image.tar', IMAGE)
        apart.run('docker', 'load', '--input=image.tar')
        yield apart


def compose(docker, *arguments):
    return docker.run(COMPOSE, f'--file={ROOT}/docker/compose.yaml', *arguments)


def members(docker):
    """The states of all nodes. Healthy ones have found each other."""
    status = compose(docker, 'exec', '-T', 'node', 'starling', 'cluster', 'status', '--json')
    return [node['state'] for node in json.loads(status)['nodes']]


def test_one_command_starts_a_cluster_and_another_adds_a_node(docker):
    compose(docker, 'up', '--detach', '--wait')
    assert members(docker) == ['up'] * 3

    compose(docker, 'up', '--detach', '--wait', '--scale=node=4')
    assert members(docker) == ['up'] * 4

    page = docker.run('curl', '--silent', '--fail', 'http://127.0.0.1:18080/')
    assert 'This is a router for WAMP' in page
    compose(docker, 'down', '--volumes')
