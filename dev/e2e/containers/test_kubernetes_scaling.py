"""The Helm chart in Kubernetes while replicas changes, every volume is replaced, and a backup is restored, as the manual describes it."""

import contextlib
import json
import pathlib
import sys
from collections.abc import Iterator

import pytest

from e2e.cluster import stored_items
from e2e.containers.kubernetes import Kubernetes
from e2e.containers.manual import example
from e2e.containers.podman import DEADLINE, ROOT
from harness.polling import until
from test_kubernetes import CHART, HELM, starling

STORED_ITEMS = ('env', f'PYTHONPATH={ROOT}/dev', sys.executable, '-m', 'e2e.cluster.stored_items')
ITEMS_PER_POD = 20


class Release:
    def __init__(self, kubernetes: Kubernetes) -> None:
        self.kubernetes = kubernetes
        self.items = 0

    def upgrade(self, option: str) -> None:
        self.kubernetes.run(HELM, 'upgrade', 'prod', CHART, '--install', '--reuse-values', '--wait', f'--timeout={DEADLINE}s', option)
        self.kubernetes.kubectl('rollout', 'status', 'statefulset/prod')

    def pods(self) -> dict[str, dict]:
        pods = json.loads(self.kubernetes.kubectl('get', 'pods', '--output=json'))['items']
        return {pod['metadata']['name']: pod['status'] for pod in pods if 'deletionTimestamp' not in pod['metadata']}

    def write_at_each_pod(self) -> None:
        for pod in self.pods().values():
            self.kubernetes.run(*STORED_ITEMS, 'write', pod['podIP'], self.items, self.items + ITEMS_PER_POD)
            self.items += ITEMS_PER_POD

    def await_container(self, pod: str, text: str) -> None:
        until(lambda: text in json.dumps(self.pods().get(pod, {}).get('containerStatuses')), lambda: self.kubernetes.kubectl('logs', pod), DEADLINE, pause=2)

    def replace_volume(self, pod: str) -> None:
        def volume() -> str:
            return self.kubernetes.kubectl('get', 'pvc', f'data-{pod}', '--output=jsonpath={.spec.volumeName}')

        old = volume()
        self.kubernetes.kubectl('delete', f'pvc/data-{pod}', f'pod/{pod}')
        self.await_container(pod, '"ready": true')
        assert volume() != old


@pytest.fixture
def release(image: str) -> Iterator[Release]:
    with contextlib.ExitStack() as opened:
        kubernetes = Kubernetes()
        opened.callback(kubernetes.stop)
        kubernetes.start(image)
        kubernetes.add_volumes(8)
        kubernetes.write('values.json', {
            'replicas': 1, 'image': {'repository': image, 'tag': 'latest'}, 'resources': {'requests': {'cpu': '10m'}},
            'env': [{'name': 'JDK_JAVA_OPTIONS', 'value': '-XX:TieredStopAtLevel=1'}],
            'config': {'realms': [stored_items.REALM], 'listeners': {'mqtt': {'bind': '0.0.0.0:1883', 'realm': 'realm1'}}}})
        yield Release(kubernetes)


def test_scaling_and_replacing_every_volume_loses_nothing(release: Release) -> None:
    kubernetes = release.kubernetes
    release.upgrade('--values=values.json')
    starling(kubernetes, 'prod-0', 'realm', 'create', 'com.kept')
    release.write_at_each_pod()

    release.upgrade('--set=replicas=5')
    release.write_at_each_pod()

    with pytest.raises(AssertionError, match='starling cluster leave prod-4'):
        release.upgrade('--set=replicas=2')
    for pod in 'prod-4', 'prod-3', 'prod-2':
        starling(kubernetes, 'prod-0', 'cluster', 'leave', pod)
        release.await_container(pod, 'this node has left the cluster')
    release.upgrade('--set=replicas=2')
    release.write_at_each_pod()

    release.upgrade('--set=replicas=3')
    for pod in release.pods():
        release.write_at_each_pod()
        release.replace_volume(pod)

    assert release.items == (1 + 5 + 2 + 3 * 3) * ITEMS_PER_POD
    kubernetes.run(*STORED_ITEMS, 'check', release.pods()['prod-0']['podIP'], 0, release.items)
    assert 'com.kept' in starling(kubernetes, 'prod-2', 'realm', 'list')


def test_the_restore_steps_of_the_manual(release: Release) -> None:
    kubernetes = release.kubernetes
    kubernetes.kubectl('create', '--filename=-', text=json.dumps({
        'apiVersion': 'v1', 'kind': 'PersistentVolumeClaim', 'metadata': {'name': 'wamp-backups'},
        'spec': {'accessModes': ['ReadWriteOnce'], 'resources': {'requests': {'storage': '1Gi'}}}}))
    kubernetes.write('backups.yaml', example('backups.md', 'claimName'))
    release.upgrade('--values=values.json,backups.yaml')
    release.upgrade('--set=replicas=3')
    release.write_at_each_pod()

    release.upgrade('--set=replicas=0')
    with pytest.raises(AssertionError, match='replicas=3'):
        release.upgrade('--set=replicas=1')
    release.upgrade('--set=replicas=3')
    starling(kubernetes, 'prod-1', 'backup', 'create', 'nightly', '--events')
    starling(kubernetes, 'prod-1', 'realm', 'create', 'com.later')

    steps = example('backups.md', 'loadBackup') + example('backups.md', 'delete job')
    steps = steps.replace('wamp', 'prod').replace('distribution/helm/starling', str(CHART))
    kubernetes.run('bash', '-eo', 'pipefail', '-c', f'PATH={pathlib.Path(HELM).parent}:$PATH\n{steps}')

    kubernetes.run(*STORED_ITEMS, 'check', release.pods()['prod-2']['podIP'], 0, release.items)
    assert 'com.later' not in starling(kubernetes, 'prod-2', 'realm', 'list')
