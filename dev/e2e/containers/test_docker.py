"""docker/compose.yaml as people start it: by Docker and its `compose`."""

import contextlib
import json
import time

import pytest
from apart import Apart
from podman import DEADLINE, IMAGE, ROOT, podman, starling_command
from polling import until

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
    status = compose(docker, 'exec', '-T', 'node', *starling_command('cluster', 'status', '--json'))
    return [node['state'] for node in json.loads(status)['nodes']]


def test_one_command_starts_a_cluster_and_another_adds_a_node(docker):
    compose(docker, 'up', '--detach', '--wait')
    assert members(docker) == ['up'] * 3

    compose(docker, 'up', '--detach', '--wait', '--scale=node=4')
    assert members(docker) == ['up'] * 4

    page = docker.run('curl', '--silent', '--fail', 'http://127.0.0.1:18080/')
    assert 'This is a router for WAMP' in page
    compose(docker, 'down', '--volumes')


def test_removed_containers_hand_their_events_over_or_leave_them_in_their_volumes(docker):
    def starling(index, *arguments):
        return docker.run('docker', 'exec', f'starling-node-{index}', *starling_command(*arguments))

    compose(docker, 'up', '--detach', '--wait')
    starling(1, 'history', 'set', 'realm1', 'com.single', '--durable', '--copies=1')
    for index in 1, 2, 3:
        starling(index, 'publish', '--realm=realm1', '--acknowledge', 'com.single', index)

    compose(docker, 'up', '--detach', '--wait', '--scale=node=2')
    assert len(starling(1, 'history', 'read', 'realm1', 'com.single').splitlines()) == 3

    def unused_volumes():
        return set(docker.run('docker', 'volume', 'ls', '--quiet', '--filter=dangling=true').split())

    scaled_away = unused_volumes()
    assert len(scaled_away) == 1
    docker.run('docker', 'rm', '--force', 'starling-node-2')  # No hand-over. The recovery follows docs/scaling.md.
    volume, = unused_volumes() - scaled_away
    compose(docker, 'run', '--detach', '--name=rescue', f'--volume={volume}:/data', 'node')
    until(lambda: 'Ready.' in docker.run('docker', 'logs', 'rescue'), 'the rescue node is ready', DEADLINE, pause=1)
    docker.run('docker', 'exec', 'rescue', *starling_command('cluster', 'leave'))
    docker.run('docker', 'rm', '--force', 'rescue')

    assert len(starling(1, 'history', 'read', 'realm1', 'com.single').splitlines()) == 3
    compose(docker, 'down', '--volumes')
