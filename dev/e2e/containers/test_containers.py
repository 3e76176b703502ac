"""The image, as people start it who have never heard of Starling."""

import json
import os
import re
import subprocess

import pytest
from e2e.containers.podman import DEADLINE, IMAGE, QUICK_START, Container, podman
from e2e.containers.runbooks import assert_runbooks_are_served

pytestmark = pytest.mark.usefixtures('image')

LOGIN = ('--realm', 'realm1', '--authid', 'app', '--secret-file', '/data/first-password')


def test_the_image_is_small_and_has_no_shell_and_no_root(tmp_path):
    image, = json.loads(podman('image', 'inspect', IMAGE))
    files = podman('run', '--rm', '--entrypoint=/opt/starling/runtime/bin/java', IMAGE, '-version', check=False)

    with Container(arguments=['version']) as container:
        podman('wait', container.name)
        podman('cp', f'{container.name}:/opt/starling/lib/node.aot', tmp_path)
        podman('cp', f'{container.name}:/opt/starling/manual', tmp_path)
    manual_size = sum(file.stat().st_size + 1024 for file in (tmp_path / 'manual').rglob('*'))  # With the layer's headers.
    cache_size = (tmp_path / 'node.aot').stat().st_size
    assert image['Size'] - cache_size - manual_size < 140_000_000
    assert manual_size < 45_000_000
    assert cache_size < 98_000_000
    assert image['Config']['User'] == '10001:0'
    assert image['Healthcheck']['Test'] == ['CMD', 'starling', 'health']
    assert files.returncode == 0
    for shell in ('/bin/sh', '/bin/bash', '/usr/bin/sh', '/bin/busybox'):
        assert podman('run', '--rm', f'--entrypoint={shell}', IMAGE, '-c', 'true', check=False).returncode == 127


def test_the_runbook_of_every_alert_is_in_the_image():
    with Container() as node:
        node.await_ready()
        pid = podman('inspect', '--format={{.State.Pid}}', node.name).strip()
        curl = ['nsenter', f'--target={pid}', '--net', 'curl', '--silent', '--fail', '--noproxy', '*']
        assert_runbooks_are_served(lambda path: subprocess.check_output([*curl, f'http://127.0.0.1:18081{path}'], text=True, timeout=DEADLINE))


def test_init_creates_a_project_whose_program_runs_on_the_host(tmp_path):
    podman('run', '--rm', '--network=none', f'--user={os.getuid()}', f'--volume={tmp_path}:/work', '--workdir=/work', IMAGE, 'init', 'app', '--language=python')

    generate = ['.program/bin/starling', 'generate', 'typescript', 'contract.yaml']
    assert subprocess.check_output(generate, cwd=tmp_path / 'app', timeout=DEADLINE) == (tmp_path / 'app/api.ts').read_bytes()


def test_without_any_configuration_one_user_gets_in_and_nobody_else():
    with Container('--memory=512m') as node:
        node.await_ready()
        told = node.logs()
        password = re.search(r'realm1 for the user app, whose first password is\n  (\S+)\n', told)[1]

        assert 'ws://localhost:18080/ws' in told
        assert node.uses_class_cache()
        assert password not in podman('inspect', node.name)
        node.await_healthy()
        assert node.starling('publish', '--acknowledge', *LOGIN, 'com.example.topic', '1', check=False).returncode == 0
        stranger = node.starling('publish', '--realm', 'realm1', '--acknowledge', 'com.example.topic', '1', check=False)
        assert stranger.returncode == 1 and 'no_matching_auth_method' in stranger.stderr
        assert '"message":"a client has logged in' not in told

        podman('restart', node.name)
        node.await_ready()

        assert node.logs().count(password) == 2  # The one of the first start is kept.
        assert node.starling('status').startswith('node starling: ready')
        podman('stop', '--time=60', node.name)
        assert podman('inspect', '--format={{.State.ExitCode}}', node.name).strip() == '0'


def test_all_can_be_said_by_the_environment_and_a_mounted_file(tmp_path):
    own = tmp_path / 'starling.yaml'
    own.write_text('realms: [{uri: com.example, security_enabled: false}]\n')
    own.chmod(0o644)
    with Container(*QUICK_START, f'--volume={own}:/etc/starling/starling.yaml:ro', '--env=STARLING__NODE__NAME=inside',
                   '--env=STARLING__LISTENERS__ADMIN_HTTP__BIND=127.0.0.1:9000') as node:
        node.await_ready()

        assert 'node inside' in node.logs() and 'first password' not in node.logs()
        node.starling('publish', '--realm', 'com.example', '--acknowledge', 'com.example.topic', '1')
        assert '# environment STARLING__LISTENERS__ADMIN_HTTP__BIND' in node.starling('config', 'show')


@pytest.mark.parametrize('variable', ['JDK_JAVA_OPTIONS', 'JAVA_TOOL_OPTIONS'])
def test_options_for_the_node_do_not_break_its_commands(variable):
    with Container(f'--env={variable}=-XX:+UseZGC -Xmx256m -XX:TieredStopAtLevel=1') as node:
        node.await_ready()

        assert not node.uses_class_cache(), 'the cache does not fit this collector, and the node starts without it'
        node.await_healthy()
        assert node.starling('status').startswith('node starling: ready')


def test_a_folder_that_cannot_be_written_is_named(tmp_path):
    with Container(f'--volume={tmp_path}:/data:ro') as node:
        assert podman('wait', node.name).strip() == '1'
        assert 'data directory /data cannot be used: ' in node.logs()
