"""The Helm chart in Kubernetes: what people do with it in its first days."""

import base64
import contextlib
import json
import os
import pathlib
import shutil

import pytest
from e2e.containers.kubernetes import Kubernetes
from e2e.containers.podman import DEADLINE, ROOT, starling_command

CHART = ROOT / 'distribution/helm/starling'
HELM = shutil.which('helm') or ROOT / 'dev/e2e/target/helm/bin/helm'
STARLING = pathlib.Path(os.environ.get('STARLING_HOME', ROOT / 'distribution/target/starling')).resolve() / 'bin/starling'


@pytest.fixture(scope='module')
def cluster(image):
    with contextlib.ExitStack() as opened:
        kubernetes = Kubernetes()
        opened.callback(kubernetes.stop)
        kubernetes.start(image)
        kubernetes.add_volumes(3)
        helm(kubernetes, 'install', f'--set=image.repository={image}', '--set=image.tag=latest', '--set=resources.requests.cpu=10m')
        yield kubernetes


def helm(kubernetes, verb, *arguments):
    """Returns when all nodes are ready."""
    kubernetes.run(HELM, verb, 'prod', CHART, '--wait', f'--timeout={DEADLINE}s', *arguments)


def starling(kubernetes, pod, *arguments):
    return kubernetes.kubectl('exec', pod, '--', *starling_command(*arguments))


def members(kubernetes, pod):
    """Who is up, by names, with the ids that nodes keep with their data."""
    nodes = json.loads(starling(kubernetes, pod, 'cluster', 'status', '--json'))['nodes']
    assert [node['state'] for node in nodes] == ['up'] * 3
    return {node['name']: node['id'] for node in nodes}


def test_users_call_each_other_by_the_service(cluster):
    secret = json.loads(cluster.kubectl('get', 'secret', 'prod-realms', '--output=json'))
    cluster.write('password', base64.b64decode(secret['data']['password']).decode())
    address = cluster.kubectl('get', 'service', 'prod', '--output=jsonpath={.spec.clusterIP}')

    said = cluster.run(STARLING, 'publish', f'--url=ws://{address}:18080/ws', '--realm=realm1', '--authid=app', '--secret-file=password', '--acknowledge', 'a.b')

    assert 'publication' in said


def test_a_change_restarts_the_nodes_and_keeps_what_they_know(cluster):
    before = members(cluster, 'prod-0')
    starling(cluster, 'prod-0', 'realm', 'create', 'com.kept')

    helm(cluster, 'upgrade', '--reuse-values', '--set=config.log.level=warn')
    cluster.kubectl('rollout', 'status', 'statefulset/prod', f'--timeout={DEADLINE}s')

    assert members(cluster, 'prod-2') == before
    assert 'com.kept' in starling(cluster, 'prod-2', 'realm', 'list')
    assert 'level: warn' in starling(cluster, 'prod-2', 'config', 'show')
