"""The Helm chart opens exactly the ports that a node with the chart's configuration listens on."""

import os
import pathlib
import shutil
import subprocess

import pytest
import yaml

from e2e.containers.podman import DEADLINE
from test_chart import CHART, STARLING, helm

TLS = {'development-certificate': True}
EVERY_KIND = {
    'http': {'bind': ['0.0.0.0:8080', '[::]:8080', '0.0.0.0:8081'], 'mqtt': {'realm': 'com.example'}},
    'raw-tcp': {'enabled': False},
    'https': {'tls': TLS},
    'admin-https': {'tls': TLS},
    'raw-unix': {'bind': '/data/raw.sock'},
    'mqtt': {'realm': 'com.example'},
    'mqtt-tls': {'type': 'mqtt', 'bind': '0.0.0.0:8883', 'realm': 'com.example', 'tls': TLS},
    'devices-of-our-partners': {'type': 'mqtt', 'bind': '0.0.0.0:1884', 'realm': 'com.example'},
    'sidecar': {'type': 'raw-tcp', 'bind': '127.0.0.1:9000'},
}


def render(tmp_path, listeners, **values):
    """Returns the chart's objects by kind and name."""
    config = {'realms': [{'uri': 'com.example'}], 'cluster': {'secret': 'x' * 40}, 'listeners': listeners, **values.pop('config', {})}
    (tmp_path / 'values.yaml').write_text(yaml.safe_dump({'config': config, **values}))
    made = helm('template', 'prod', CHART, f'--values={tmp_path / "values.yaml"}')
    assert made.returncode == 0, made.stderr
    return {(each['kind'], each['metadata']['name']): each for each in yaml.safe_load_all(made.stdout) if each}


def container(objects):
    return objects['StatefulSet', 'prod']['spec']['template']['spec']['containers'][0]


def published(objects):
    """Returns the port numbers of the Service, and those that the NetworkPolicy opens to everyone."""
    numbers = {port['name']: port['containerPort'] for port in container(objects)['ports']}
    service = {numbers[port['targetPort']] for port in objects['Service', 'prod']['spec']['ports']}
    rules = objects['NetworkPolicy', 'prod']['spec']['ingress']
    assert all(rule['ports'] for rule in rules)
    return service, {numbers[port['port']] for rule in rules if 'from' not in rule for port in rule['ports']}


def listening(objects, tmp_path):
    """Asks the node which ports it would open to the network. Returns each port's listener type."""
    (tmp_path / 'starling.yaml').write_text(objects['Secret', 'prod-config']['stringData']['starling.yaml'])
    environment = {**os.environ, 'STARLING_PROFILE': 'container', 'STARLING__CLUSTER__ZONE': ''}  # a pod without the zone label
    shown = subprocess.run([STARLING, 'config', 'show', '--config', tmp_path / 'starling.yaml'],
                           env=environment, capture_output=True, text=True, timeout=DEADLINE, check=False)
    assert shown.returncode == 0, shown.stderr
    text = shown.stdout[shown.stdout.index('listeners:'):].split('\nlimits:')[0].replace('[::]', 'any')
    listeners = yaml.safe_load(text)['listeners'].values()
    return {int(address.rpartition(':')[2]): listener['type'] for listener in listeners if listener['enabled']
            for address in listener['bind'] if not address.startswith(('/', '127.'))}


@pytest.mark.parametrize('listeners', [{}, EVERY_KIND], ids=['defaults', 'every kind'])
def test_the_ports_follow_the_configuration(listeners, tmp_path):
    objects = render(tmp_path, listeners)
    expected = listening(objects, tmp_path)
    for_clients = {port for port, kind in expected.items() if kind not in ('admin-http', 'cluster')}

    assert sorted(port['containerPort'] for port in container(objects)['ports']) == sorted(expected)
    assert all(len(port['name']) <= 15 for port in container(objects)['ports'])
    assert published(objects) == (for_clients, for_clients)
    assert {port['port'] for port in objects['Service', 'prod-nodes']['spec']['ports']} == set(expected) - for_clients


def test_a_private_listener_is_not_published(tmp_path):
    assert published(render(tmp_path, {}, privateListeners=['raw-tcp'])) == ({18080}, {18080})


def test_the_probed_listener_cannot_be_closed():
    refused = helm('template', CHART, '--set=config.listeners.admin-http.bind=127.0.0.1:18081')

    assert refused.returncode != 0 and 'Kubernetes probes it' in refused.stderr


@pytest.mark.parametrize(('listeners', 'sessions', 'size'), [
    ({}, {}, '8Gi'),
    ({'mqtt': EVERY_KIND['mqtt']}, {}, '14Gi'),
    ({'http': EVERY_KIND['http']}, {'node-size': '512 MiB'}, '10Gi'),
    ({'mqtt': EVERY_KIND['mqtt']}, {'node-size': 10 * 2**30}, '38Gi'),
])
def test_the_volume_has_room_for_mqtt_queues(listeners, sessions, size, tmp_path):
    claim, = render(tmp_path, listeners, config={'mqtt': {'sessions': sessions}})['StatefulSet', 'prod']['spec']['volumeClaimTemplates']

    assert claim['spec']['resources']['requests']['storage'] == size


def test_the_zone_comes_from_the_pod_unless_it_is_configured(tmp_path):
    variable, *others = container(render(tmp_path, {}))['env']

    assert variable == {'name': 'STARLING__CLUSTER__ZONE', 'valueFrom': {'fieldRef': {'fieldPath': "metadata.labels['topology.kubernetes.io/zone']"}}}
    assert container(render(tmp_path, {}, config={'cluster': {'zone': 'a'}}))['env'] == others


def test_the_http_listener_trusts_the_ingress(tmp_path):
    objects = render(tmp_path, {'http': {'bind': '0.0.0.0:8080'}}, ingress={'enabled': True, 'trustedProxies': ['10.42.0.0/16']}, tls={'secretName': 'a'})
    listeners = yaml.safe_load(objects['Secret', 'prod-config']['stringData']['starling.yaml'])['listeners']
    assert listeners['http'] == {'bind': '0.0.0.0:8080', 'trusted-proxies': ['10.42.0.0/16'], 'forwarded-header': 'x-forwarded-for'}
    assert 'https' in listeners


def notes(tmp_path: pathlib.Path, values: str) -> str:
    chart = shutil.copytree(CHART, tmp_path / 'starling', dirs_exist_ok=True)  # `helm template` prints no notes
    (chart / 'templates/notes.yaml').write_text('notes: {{ include "starling/templates/NOTES.txt" . | quote }}')
    made = helm('template', chart, f'--set={values}')
    assert made.returncode == 0, made.stderr
    return made.stdout


@pytest.mark.parametrize(('values', 'warns'), [
    ('24h', True),
    ('24h,config.store.backups=/data/nightly', True),
    ('0s', False),
    ('off', False),
    ('24h,config.store.backups=/backups,extraVolumeMounts[0].name=b,extraVolumeMounts[0].mountPath=/backups', False),
    ('24h,extraVolumeMounts[0].name=b,extraVolumeMounts[0].mountPath=/data/backups/', False),
])
def test_the_notes_warn_of_scheduled_backups_on_the_data_volume(tmp_path: pathlib.Path, values: str, warns: bool) -> None:
    assert ('which a restore deletes' in notes(tmp_path, f'config.store.backup-schedule.every={values}')) == warns


def test_the_notes_ask_for_the_proxies_of_an_ingress(tmp_path):
    def asks(values):
        return 'Set ingress.trustedProxies' in notes(tmp_path, values)

    assert asks('ingress.enabled=true')
    assert not asks('ingress.enabled=false')
    assert not asks('ingress.enabled=true,ingress.trustedProxies={10.0.0.0/8}')
    assert not asks('ingress.enabled=true,config.listeners.http.trusted-proxies={10.0.0.0/8}')
