"""Reads a node's settings from the files that a version ships."""

import dataclasses
import pathlib
import re
import shutil
import subprocess
from collections.abc import Mapping
from typing import Any, Self

import yaml

from e2e.cluster.combined.dimensions import Settings

ROOT = pathlib.Path(__file__).resolve().parents[4]


@dataclasses.dataclass(frozen=True)
class Version:
    sources: pathlib.Path
    """The checkout with the unit, the chart and the Compose files. An older node would refuse a newer version's keys."""
    command: pathlib.Path

    @classmethod
    def built_in(cls, checkout: pathlib.Path) -> Self:
        return cls(checkout, checkout / 'distribution/target/starling/bin/starling')


@dataclasses.dataclass(frozen=True)
class ShippedSettings:
    config: Mapping[str, Any] = dataclasses.field(default_factory=dict)
    environment: Mapping[str, str] = dataclasses.field(default_factory=dict)
    grace_seconds: float | None = None
    """How long the supervisor waits before it kills a stopping node, if it has such a limit."""


def read(settings: Settings, sources: pathlib.Path, nodes: int) -> ShippedSettings:
    match settings:
        case Settings.DEFAULTS:
            return ShippedSettings()
        case Settings.SYSTEMD:
            return _unit(sources / 'distribution/packages')
        case Settings.CHART:
            return _chart(sources, nodes)
        case Settings.COMPOSE:
            return _compose(sources, 'compose.yaml', 'node', nodes)
        case Settings.COMPOSE_PERSISTENT:
            return _compose(sources, 'compose-persistent.yaml', 'node1', nodes)


def _unit(folder: pathlib.Path) -> ShippedSettings:
    """There is no grace period, because a stopping node extends systemd's timeout."""
    variables = re.findall(r'(?m)^Environment=(\w+)=(.*)', (folder / 'starling.service').read_text(encoding='utf-8'))
    return ShippedSettings(yaml.safe_load((folder / 'starling.yaml').read_bytes()), dict(variables))


def _image_environment(sources: pathlib.Path) -> dict[str, str]:
    """The image's other variables are paths inside it."""
    return dict(re.findall(r'(STARLING_PROFILE)=(\w+)', (sources / 'docker/Dockerfile').read_text(encoding='utf-8')))


def _chart(sources: pathlib.Path, nodes: int) -> ShippedSettings:
    helm = shutil.which('helm') or ROOT / 'dev/e2e/target/helm/bin/helm'
    rendered = subprocess.check_output([helm, 'template', 'trial', sources / 'distribution/helm/starling', f'--set=replicas={nodes}'])
    objects = {(each['kind'], each['metadata']['name']): each for each in yaml.safe_load_all(rendered) if each}
    config = yaml.safe_load(objects['Secret', 'trial-config']['stringData']['starling.yaml'])
    del config['cluster']['secret'], config['security']['realms-file']  # Both name files that only a pod has.
    pod = objects['StatefulSet', 'trial']['spec']['template']['spec']
    container, = pod['containers']
    variables = {each['name']: each['value'] for each in container['env'] if 'value' in each}
    for each in container['env']:
        if reference := each.get('valueFrom', {}).get('secretKeyRef'):
            variables[each['name']] = objects['Secret', reference['name']]['stringData'][reference['key']]
    grace = pod['terminationGracePeriodSeconds'] - container['lifecycle']['preStop']['sleep']['seconds']
    return ShippedSettings(config, _image_environment(sources) | variables, grace)


def _compose(sources: pathlib.Path, file: str, service_name: str, nodes: int) -> ShippedSettings:
    service = yaml.safe_load((sources / 'docker' / file).read_bytes())['services'][service_name]
    variables = {name: value for name, value in service['environment'].items() if name not in ('STARLING__CLUSTER__SECRET', 'STARLING__STORE__BACKUPS')}
    if 'STARLING__NODE__BOOTSTRAP_NODES' in variables:  # An operator who adds or removes services edits it.
        variables['STARLING__NODE__BOOTSTRAP_NODES'] = str(nodes)
    grace = sum(int(number) * {'m': 60, 's': 1}[unit] for number, unit in re.findall(r'(\d+)([ms])', service['stop_grace_period']))
    return ShippedSettings(yaml.safe_load((sources / 'docker/compose-node.yaml').read_bytes()), _image_environment(sources) | variables, grace)
