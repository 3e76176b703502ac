"""The Compose files and their examples in the manual, run by Docker and its `compose`."""

import json
import shutil

import pytest
from e2e.containers.docker_engine import COMPOSE, docker_engine
from e2e.containers.manual import example
from e2e.containers.podman import DEADLINE, ROOT, starling_command
from harness.polling import until

# Compose is not installed as a plugin here.
PROLOG = f'''set -e
docker() {{ if [ "$1" = compose ]; then shift; {COMPOSE} "$@"; else command docker "$@"; fi; }}
export COMPOSE_FILE=docker/compose-persistent.yaml
'''


@pytest.fixture
def docker(image):
    with docker_engine(image) as engine:
        shutil.copytree(ROOT / 'docker', engine.folder / 'docker', ignore=shutil.ignore_patterns('target'))
        yield engine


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

    assert 'This is a router for WAMP' in docker.run('curl', '--silent', '--fail', 'http://127.0.0.1:18080/')

    compose(docker, 'up', '--detach', '--wait', '--force-recreate', '--timeout=0')
    address = shell(docker, example('install.md', 'port --index')).strip()
    assert 'This is a router for WAMP' in docker.run('curl', '--silent', '--fail', f'http://{address}/')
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
    docker.run('docker', 'rm', '--force', 'starling-node-2')  # No hand-over. The recovery follows docs/recovery.md.
    volume, = unused_volumes() - scaled_away
    compose(docker, 'run', '--detach', '--name=rescue', f'--volume={volume}:/data', 'node')
    until(lambda: 'Ready.' in docker.run('docker', 'logs', 'rescue'), 'the rescue node is ready', DEADLINE, pause=1)
    docker.run('docker', 'exec', 'rescue', *starling_command('cluster', 'leave'))
    docker.run('docker', 'rm', '--force', 'rescue')

    assert len(starling(1, 'history', 'read', 'realm1', 'com.single').splitlines()) == 3
    compose(docker, 'down', '--volumes')


def shell(docker, script):
    return docker.run('sh', '-c', PROLOG + script)


def on_persistent(docker, index, *arguments):
    return docker.run('docker', 'exec', f'starling-persistent-node{index}-1', *starling_command(*arguments))


def test_named_volumes_keep_the_data_through_down_an_upgrade_and_a_restore(docker):
    def publish(index):
        on_persistent(docker, index, 'publish', '--realm=realm1', '--acknowledge', 'com.single', index)

    def events():
        return len(on_persistent(docker, 2, 'history', 'read', 'realm1', 'com.single').splitlines())

    def nodes():
        status = json.loads(on_persistent(docker, 1, 'cluster', 'status', '--json'))
        return sorted((node['name'], node['id'], node['state']) for node in status['nodes'])

    with (docker.folder / 'docker/compose-node.yaml').open('a') as configuration:
        configuration.write(example('backups.md', 'backup-schedule'))
    start = example('install.md', 'persistent.yaml\ndocker compose up')
    shell(docker, start)
    on_persistent(docker, 1, 'history', 'set', 'realm1', 'com.single', '--durable', '--copies=1')
    for index in 1, 2, 3:
        publish(index)
    backups = docker.folder / 'data/volumes/starling-persistent_backups/_data'
    until(lambda: list(backups.glob('scheduled-*.backup')), 'a scheduled backup', DEADLINE)
    before = nodes()
    assert [name for name, _, state in before if state == 'up'] == ['node1', 'node2', 'node3']

    for stop in 'restart', 'down':
        shell(docker, f'docker compose {stop}; {start}')
        until(lambda: nodes() == before, 'the same members', DEADLINE, pause=2)
        assert events() == 3
        for index, port in enumerate((18080, 18180, 18280), start=1):
            assert shell(docker, f'docker compose port node{index} 18080') == f'127.0.0.1:{port}\n'
            docker.run('curl', '--silent', '--fail', f'http://127.0.0.1:{port}/')

    shell(docker, example('install.md', '--force-recreate'))
    shell(docker, example('backups.md', 'exec node1'))
    assert (docker.folder / 'nightly').is_file()
    publish(1)
    assert events() == 4

    shell(docker, example('backups.md', 'volume rm'))
    assert events() == 3


def test_the_data_of_anonymous_volumes_is_recovered_after_down_and_moves_to_named_ones(docker):
    def starling(*arguments):
        return docker.run('docker', 'exec', 'starling-node-1', *starling_command(*arguments))

    compose(docker, 'up', '--detach', '--wait', '--scale=node=2')
    starling('history', 'set', 'realm1', 'com.orders', '--durable')
    starling('publish', '--realm=realm1', '--acknowledge', 'com.orders', 'kept')
    compose(docker, 'down')
    compose(docker, 'up', '--detach', '--wait', '--scale=node=1')

    rescuers = docker.run('docker', 'volume', 'ls', '--quiet', '--filter=dangling=true').split()
    for volume in rescuers:
        compose(docker, 'run', '--detach', f'--name=rescue-{volume}', f'--volume={volume}:/data', 'node')
    until(lambda: all('Ready.' in docker.run('docker', 'logs', f'rescue-{volume}') for volume in rescuers), 'ready rescue nodes', DEADLINE, pause=1)
    for volume in rescuers:
        docker.run('docker', 'exec', f'rescue-{volume}', *starling_command('cluster', 'leave'))
        docker.run('docker', 'rm', '--force', f'rescue-{volume}')
    shell(docker, example('backups.md', 'backup create move'))

    assert 'kept' in on_persistent(docker, 3, 'history', 'read', 'realm1', 'com.orders')
