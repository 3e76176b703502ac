"""The chart when replicas changes. There is no Kubernetes to ask, so a copy of the chart looks its objects up in a file."""

import json
import pathlib
import re
import shutil
import subprocess

import yaml

from test_chart import CHART, helm
from test_chart_ports import container, render

MEMBER = {'ready': True, 'state': {'running': {}}}
CRASHING = {'ready': False, 'lastState': {'terminated': {'message': 'java.lang.OutOfMemoryError'}}}
LEFT = {'ready': False, 'lastState': {'terminated': {'message': 'starling: this node has left the cluster; to join again, start with'}}}


def upgrade(folder: pathlib.Path, pods: list[dict], values: str, present: object = None) -> subprocess.CompletedProcess[str]:
    chart = shutil.copytree(CHART, folder / 'starling', dirs_exist_ok=True)
    objects = {f'prod-{number}': {'status': {'containerStatuses': [pod]}} for number, pod in enumerate(pods)}
    objects['prod'] = present or {'spec': {'replicas': len(pods)}}
    (chart / 'objects.json').write_text(json.dumps(objects))
    template = chart / 'templates/_scaling.tpl'
    template.write_text(re.sub(r'lookup \S+ \S+ \S+', 'get ($.Files.Get "objects.json" | fromJson)', template.read_text()))
    return helm('template', 'prod', chart, '--is-upgrade', f'--set={values}')


def test_only_nodes_that_have_left_are_removed(tmp_path: pathlib.Path) -> None:
    refused = upgrade(tmp_path, [MEMBER, MEMBER, MEMBER, LEFT, CRASHING], 'replicas=2')
    assert refused.returncode != 0
    assert re.findall(r'starling cluster leave (\S+)', refused.stderr) == ['prod-4', 'prod-2']

    assert 'replicas: 2' in upgrade(tmp_path, [MEMBER, MEMBER, LEFT], 'replicas=2').stdout
    assert 'replicas: 2' in upgrade(tmp_path, [MEMBER] * 3, 'replicas=2,cluster.forceScaleDown=true').stdout
    assert 'replicas: 5' in upgrade(tmp_path, [MEMBER] * 3, 'replicas=5').stdout


def test_all_nodes_can_stop_but_none_is_removed_that_way(tmp_path: pathlib.Path) -> None:
    stopped = None
    for pods in [MEMBER] * 3, []:
        made = upgrade(tmp_path, pods, 'replicas=0', present=stopped)
        assert made.returncode == 0, made.stderr
        stopped, = (each for each in yaml.safe_load_all(made.stdout) if each['kind'] == 'StatefulSet')
        assert stopped['spec']['replicas'] == 0

    assert 'replicas=3' in upgrade(tmp_path, [], 'replicas=2', present=stopped).stderr
    assert 'replicas: 2' in upgrade(tmp_path, [], 'replicas=2,cluster.forceScaleDown=true', present=stopped).stdout
    assert 'replicas: 3' in upgrade(tmp_path, [], 'replicas=3', present=stopped).stdout


def test_a_backup_is_loaded_with_the_settings_of_the_stopped_nodes(tmp_path: pathlib.Path) -> None:
    assert 'replicas=0' in helm('template', CHART, '--set=loadBackup=/backups/nightly').stderr

    objects = render(tmp_path, {}, replicas=0, loadBackup='/backups/nightly', secretFiles=['keys'])

    nodes, job = objects['StatefulSet', 'prod']['spec'], objects['Job', 'prod-load-backup']['spec']['template']
    assert objects['PersistentVolumeClaim', 'data-prod-0']['spec'] == nodes['volumeClaimTemplates'][0]['spec']
    assert job['spec']['containers'][0]['volumeMounts'] == container(objects)['volumeMounts']
    assert not job['metadata']['labels'].items() >= nodes['selector']['matchLabels'].items()


def test_the_last_node_keeps_its_cluster_settings(tmp_path: pathlib.Path) -> None:
    def pod(replicas: int) -> str:
        made = upgrade(tmp_path, [MEMBER, LEFT], f'replicas={replicas}').stdout
        assert 'cluster-secret: ' in made
        return made[made.index('  template:'):]

    assert pod(1) == pod(2)


def test_a_single_node_grows_without_a_restart() -> None:
    def pod(replicas: int) -> str:
        return helm('template', 'prod', CHART, f'--set=replicas={replicas}').stdout.split('  template:')[1]

    assert pod(1) == pod(3)


def test_empty_pods_wait_for_as_many_nodes_as_there_are_replicas(tmp_path: pathlib.Path) -> None:
    for replicas, nodes in (0, '1'), (1, '1'), (5, '5'):
        objects = render(tmp_path, {}, replicas=replicas)
        source, = (each['valueFrom']['secretKeyRef'] for each in container(objects)['env'] if each['name'] == 'STARLING__NODE__BOOTSTRAP_NODES')
        assert objects['Secret', source['name']]['stringData'][source['key']] == nodes
        assert objects['StatefulSet', 'prod']['spec']['podManagementPolicy'] == 'Parallel'
