"""A node of today with what the first version has left: its data, its configuration and its backup."""

import json
import pathlib
import shutil

import pytest
from harness.node import Node, run_command

STORED = pathlib.Path(__file__).resolve().parents[3] / 'security/src/test/resources/stored'


def run(node, *arguments):
    ended = run_command(*arguments, '--timeout=60s', '--url', f"ws://{node.ready['listeners']['http']}/ws", deadline=120)
    assert ended.returncode == 0, ended.stderr
    return ended.stdout


def exported(node):
    """The realms with their secrets."""
    realms = json.loads(run(node, 'export', 'com.shop', 'com.sso', '--secrets', '--json', '--data-dir', node.data))
    for realm in realms:
        realm.get('grants', []).sort(key=json.dumps)
    return realms


@pytest.fixture
def node():
    configuration = (STORED / 'starling.yaml').read_text(encoding='utf-8').replace('{', '{{').replace('}', '}}')
    node = Node(configuration)
    node.settings = {f'listeners.{name}.bind': '127.0.0.1:0' for name in ('http', 'admin-http', 'raw-tcp')}
    shutil.copytree(STORED / 'clear/store', node.data / 'store')
    with node:
        yield node


@pytest.mark.long
def test_data_and_configuration_are_taken_over_and_a_backup_brings_them_back(node, tmp_path):
    (tmp_path / 'secret').write_text('ada-later')
    login = ('--realm', 'com.shop', '--authid', 'ada', '--secret-file', tmp_path / 'secret')
    before = exported(node)
    run(node, 'publish', *login, 'com.shop.news', '1')
    backup = json.loads(run(node, 'backup', 'create', '--json', '--data-dir', node.data))['filename']
    run(node, 'user', 'delete', 'com.shop', 'ada', '--data-dir', node.data)
    assert exported(node) != before

    for made in (next(node.data.rglob(pathlib.Path(backup).name)), STORED / 'clear/backup'):
        assert node.stop() == 0
        node.data = node.directory / made.name
        loaded = run_command('backup', 'load', made, '--data-dir', node.data, deadline=120)
        assert loaded.returncode == 0, loaded.stderr
        node.start()

        assert exported(node) == before
        run(node, 'publish', *login, 'com.shop.news', '1')
