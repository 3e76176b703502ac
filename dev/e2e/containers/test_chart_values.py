"""The values that users know from other Helm charts, and the chart as a subchart."""

import json
import pathlib
import re
import shutil
from typing import Any

import pytest
import yaml

from test_chart import CHART, helm
from test_chart_ports import container, render

SIDECAR = {'name': 'helper', 'image': 'helper'}


def pod(objects: Any) -> Any:
    return objects['StatefulSet', 'prod']['spec']['template']


def test_the_pod_takes_the_usual_values(tmp_path: pathlib.Path) -> None:
    passed_on = {'priorityClassName': 'high', 'initContainers': [SIDECAR], 'dnsConfig': {'searches': ['example.com']}}
    secrets = [{'secretRef': {'name': 'settings'}}]
    spread = {'maxSkew': 2, 'topologyKey': 'rack', 'whenUnsatisfiable': 'DoNotSchedule'}
    objects = render(tmp_path, {}, **passed_on, extraContainers=[SIDECAR], envFrom=secrets, topologySpreadConstraints=[spread],
                     serviceAccount={'create': False, 'name': 'ours'}, podDisruptionBudget={'enabled': False})

    spec = pod(objects)['spec']
    assert {key: spec[key] for key in passed_on} == passed_on
    assert (spec['containers'][1], container(objects)['envFrom'], spec['serviceAccountName']) == (SIDECAR, secrets, 'ours')
    assert spec['topologySpreadConstraints'] == [{**spread, 'labelSelector': objects['StatefulSet', 'prod']['spec']['selector']}]
    assert not {'ServiceAccount', 'PodDisruptionBudget'} & {kind for kind, _ in objects}


def test_a_security_context_changes_only_the_keys_that_it_names(tmp_path: pathlib.Path) -> None:
    objects = render(tmp_path, {}, podSecurityContext={'runAsUser': None, 'runAsGroup': 0, 'fsGroup': 2000},
                     securityContext={'readOnlyRootFilesystem': False})

    assert pod(objects)['spec']['securityContext'] == {'runAsNonRoot': True, 'runAsGroup': 0, 'fsGroup': 2000, 'seccompProfile': {'type': 'RuntimeDefault'}}
    assert container(objects)['securityContext'] == {'allowPrivilegeEscalation': False, 'readOnlyRootFilesystem': False, 'capabilities': {'drop': ['ALL']}}


def test_labels_never_change_the_selector(tmp_path: pathlib.Path) -> None:
    objects = render(tmp_path, {}, commonLabels={'team': 'shop'}, podLabels={'mesh': 'true', 'app.kubernetes.io/name': 'other'})

    selector = objects['StatefulSet', 'prod']['spec']['selector']['matchLabels']
    assert selector == {'app.kubernetes.io/name': 'starling', 'app.kubernetes.io/instance': 'prod'}
    assert pod(objects)['metadata']['labels'].items() >= {**selector, 'team': 'shop', 'mesh': 'true'}.items()
    assert {each['metadata']['labels']['team'] for each in objects.values()} == {'shop'}


def test_a_load_balancer_takes_the_usual_values(tmp_path: pathlib.Path) -> None:
    service = {'type': 'LoadBalancer', 'externalTrafficPolicy': 'Local', 'loadBalancerClass': 'example.com/nlb', 'loadBalancerSourceRanges': ['10.0.0.0/8']}
    spec = render(tmp_path, {}, service=service)['Service', 'prod']['spec']
    assert {key: spec[key] for key in service} == service


def test_the_ingress_host_can_be_a_wildcard(tmp_path: pathlib.Path) -> None:
    spec = render(tmp_path, {}, ingress={'enabled': True, 'host': '*.example.com', 'tlsSecretName': '2027'})['Ingress', 'prod']['spec']
    assert spec['rules'][0]['host'] == '*.example.com'
    assert spec['tls'] == [{'secretName': '2027', 'hosts': ['*.example.com']}]


@pytest.fixture
def parent(tmp_path: pathlib.Path) -> pathlib.Path:
    shutil.copytree(CHART, tmp_path / 'charts/starling')
    dependency = {'name': 'starling', 'version': '*', 'condition': 'starling.enabled'}
    (tmp_path / 'Chart.yaml').write_text(yaml.safe_dump({'apiVersion': 'v2', 'name': 'shop', 'version': '1.0.0', 'dependencies': [dependency]}))
    return tmp_path


def test_a_parent_chart_can_remove_a_key_of_the_security_context(parent: pathlib.Path) -> None:
    (parent / 'values.yaml').write_text(yaml.safe_dump({'starling': {'podSecurityContext': {'runAsUser': '', 'runAsGroup': '', 'fsGroup': ''}}}))

    made = helm('template', 'shop', parent)

    [nodes] = (each for each in yaml.safe_load_all(made.stdout) if each and each['kind'] == 'StatefulSet')
    assert set(nodes['spec']['template']['spec']['securityContext']) == {'runAsNonRoot', 'seccompProfile'}


@pytest.mark.parametrize(('value', 'name'), [
    ('enabled=true', 'shop'), ('nameOverride=router', 'shop-router'), ('fullnameOverride=wamp', 'wamp'), ('enabled=false', None)])
def test_the_names_of_a_subchart(parent: pathlib.Path, value: str, name: str | None) -> None:
    made = helm('template', 'shop', parent, f'--set=starling.{value}')

    assert made.returncode == 0, made.stderr
    names = {each['metadata']['name'] for each in yaml.safe_load_all(made.stdout) if each}
    assert names == {name + suffix for suffix in ('', '-nodes', '-config', '-cluster', '-realms') if name}


def deploy(parent: pathlib.Path, present: dict[tuple[str, str], Any]) -> dict[tuple[str, str], Any]:
    """Renders the subchart as if Helm could look up the present Services."""
    chart = parent / 'charts/starling'
    services = {name: each for (kind, name), each in present.items() if kind == 'Service'}
    (chart / 'services.json').write_text(json.dumps({**services, '': {'items': list(services.values())}}))
    helpers = chart / 'templates/_helpers.tpl'
    helpers.write_text(re.sub(r'lookup "v1" "Service" \S+', 'get (.Files.Get "services.json" | fromJson)', helpers.read_text()))
    made = helm('template', 'shop', parent, '--set=starling.ingress.enabled=true,starling.ingress.host=example.com')
    assert made.returncode == 0, made.stderr
    return {(each['kind'], each['metadata']['name']): each for each in yaml.safe_load_all(made.stdout) if each}


def test_a_new_subchart_leaves_the_service_name_to_its_parent(parent: pathlib.Path) -> None:
    installed = deploy(parent, {})

    assert {kind for kind, name in installed if name == 'shop'} == {'StatefulSet'}
    [path] = installed['Ingress', 'shop-starling']['spec']['rules'][0]['http']['paths']
    assert ('Service', path['backend']['service']['name']) in installed
    assert deploy(parent, installed).keys() == installed.keys()


def test_an_existing_subchart_keeps_its_names(parent: pathlib.Path) -> None:
    upgraded = deploy(parent, {('Service', 'shop-nodes'): {'metadata': {'name': 'shop-nodes'}}})

    assert 'shop-starling' not in {name for _, name in upgraded}
    assert deploy(parent, upgraded).keys() == upgraded.keys()


def test_an_upgrade_with_reused_values_changes_nothing(tmp_path: pathlib.Path) -> None:
    """`--reuse-values` replaces the chart's defaults with the released chart's, which lack any new key."""
    chart = shutil.copytree(CHART, tmp_path / 'starling')
    shutil.copy(CHART.parent / 'golden/released-defaults.yaml', chart / 'values.yaml')

    secrets = '--set=cluster.existingSecret=ours,realmsSecret=ours'
    reused = helm('template', chart, secrets)
    fresh = helm('template', CHART, secrets)

    assert (reused.returncode, reused.stdout) == (0, fresh.stdout), reused.stderr
