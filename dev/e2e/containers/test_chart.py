"""The Helm chart: what it makes of values, compared with files that are read in reviews. GOLDEN=write writes them."""

import os
import pathlib
import re
import shutil
import subprocess

import pytest
import yaml
from e2e.containers.podman import DEADLINE, ROOT

CHART = ROOT / 'distribution/helm/starling'
GOLDEN = ROOT / 'distribution/helm/golden'
HELM = shutil.which('helm') or ROOT / 'dev/e2e/target/helm/bin/helm'
STARLING = pathlib.Path(os.environ.get('STARLING_HOME', ROOT / 'distribution/target/starling')) / 'bin/starling'


def helm(*arguments):
    return subprocess.run([HELM, *arguments], capture_output=True, text=True, timeout=DEADLINE, check=False)


def rendered(values):
    made = helm('template', 'prod', CHART, '--namespace=wamp', f'--values={values}')
    assert made.returncode == 0, made.stderr
    return re.sub(r'(cluster-secret|password): \w{20,}=*', r'\1: (random)', made.stdout)


@pytest.mark.parametrize('values', sorted(GOLDEN.glob('*.values.yaml')), ids=lambda path: path.name.split('.')[0])
def test_the_chart_makes_what_was_reviewed(values, tmp_path):
    linted = helm('lint', '--strict', CHART, f'--values={values}')
    assert linted.returncode == 0, linted.stdout
    golden, made = values.with_name(values.name.replace('.values', '')), rendered(values)
    if os.environ.get('GOLDEN') == 'write':
        golden.write_text(made)
    assert made == golden.read_text()

    objects = [found for found in yaml.safe_load_all(made) if found]
    config = next(found for found in objects if found['metadata']['name'] == 'prod-config')['stringData']['starling.yaml']
    for name, found in {'cluster-secret': 'x' * 40, 'realms.yaml': '[]'}.items():
        (tmp_path / name).write_text(found)
        config = re.sub(rf'/etc/starling/\w+/{name}', str(tmp_path / name), config)
    (tmp_path / 'starling.yaml').write_text(re.sub(r'(?m)^listeners:\n(  .*\n)+', '', config + '\n'))  # whose certificate is not here
    checked = subprocess.run([STARLING, 'config', 'check', tmp_path / 'starling.yaml'], capture_output=True, text=True, timeout=DEADLINE, check=False)
    assert checked.returncode == 0, checked.stderr


def test_an_upgrade_keeps_the_size_of_the_volumes(tmp_path):
    chart = shutil.copytree(CHART, tmp_path / 'starling')
    helpers = chart / 'templates/_helpers.tpl'
    present = '{"spec": {"volumeClaimTemplates": [{"spec": {"resources": {"requests": {"storage": "1Gi"}}}}]}}'
    text, lookups = re.subn(r'lookup "apps/v1" "StatefulSet" .*\)', f'fromJson `{present}`', helpers.read_text())  # there is no cluster to ask
    assert lookups == 1
    helpers.write_text(text)

    assert '{storage: 1Gi}' in helm('template', chart).stdout
    assert '{storage: 20Gi}' in helm('template', chart, '--set=persistence.size=20Gi').stdout


def test_values_that_nobody_knows_are_refused():
    refused = helm('template', CHART, '--set=replica=3')
    assert refused.returncode != 0 and 'replica' in refused.stderr
