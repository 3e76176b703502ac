"""The Debian package on a machine with systemd: a container with the files of this machine, which stay as they are."""

import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import tarfile
import tempfile

import pytest
from e2e.containers.podman import DEADLINE, ROOT, TREE, starling_command
from e2e.containers.runbooks import assert_runbooks_are_served

PACKAGES = ROOT / 'distribution/packages'
CONFIGURATION = '/etc/starling/starling.yaml'
OPEN_REALM = f'sed -i "s/^realms: .*/realms: [{{uri: com.example, security_enabled: false}}]/" {CONFIGURATION}'
PUBLISH = shlex.join(starling_command('publish', '--realm', 'com.example', '--acknowledge', 'com.example.topic', '1'))


def test_the_build_keeps_other_files_in_its_directory(packages):
    assert (packages / 'notes.txt').read_text() == 'not a package'


def test_lintian_has_nothing_to_say(packages):
    package, = packages.glob('*.deb')
    found = subprocess.run(['lintian', '--allow-root', '--fail-on=error,warning', '--suppress-tags=uses-no-compression-for-data-tarball,uses-no-compression-for-control-tarball', package], capture_output=True, text=True, timeout=4 * DEADLINE, check=False)
    assert (found.returncode, found.stdout) == (0, ''), found.stderr


def test_the_unit_is_sound_and_leaves_little_to_break_out_to():
    unit = PACKAGES / 'starling.service'
    judged = subprocess.run(['systemd-analyze', 'security', '--offline=true', '--threshold=20', unit], capture_output=True, text=True, timeout=DEADLINE, check=False)
    assert judged.returncode == 0, judged.stdout


def test_the_package_is_installed_started_upgraded_and_purged(machine):
    installed = machine('env -u STARLING_CLASS_CACHE dpkg --install /packages/*.deb 2>&1')
    assert 'node.aot' in machine('cat /proc/$(systemctl show --property=MainPID --value starling)/maps'), installed
    assert machine('stat --format=%U:%a /usr/lib/starling/lib/*.aot*') == 'root:644\n' * 2
    assert machine('systemd-analyze verify /lib/systemd/system/starling.service 2>&1 | grep starling || true') == ''
    assert machine('systemctl is-active starling') == 'active\n'
    assert machine('stat --format=%U:%a /var/lib/starling/store').startswith('starling:')
    assert machine('starling init /tmp/project >&2; find /tmp/project -name "*.tgz"').endswith('.tgz\n')
    assert_runbooks_are_served(lambda path: machine(f'curl --silent --fail http://127.0.0.1:18081{path}'))

    machine(f'{OPEN_REALM}; systemctl reload starling')
    machine('until starling publish --realm com.example --acknowledge com.example.topic 1; do sleep 0.1; done')
    machine(f'cp {CONFIGURATION} /tmp; echo "relams: []" >>{CONFIGURATION}')
    assert machine('systemctl reload starling', check=False).returncode != 0
    assert "did you mean 'realms'" in machine('systemctl status starling | grep Status:')
    machine(f'cp /tmp/starling.yaml {CONFIGURATION}')
    machine(PUBLISH)

    machine('mkdir -p /run/systemd/system/starling.service.d; printf "[Service]\nWatchdogSec=5\n" >/run/systemd/system/starling.service.d/soon.conf')
    upgraded = machine(f'echo "# mine" >>{CONFIGURATION}; dpkg --install /packages/*.deb; tail -n 1 {CONFIGURATION}; systemctl is-active starling')
    assert upgraded.endswith('# mine\nactive\n')
    assert machine('find /usr/lib/starling -name "*.aot*"') == '', 'an upgrade never keeps the caches of the old version'

    # It hangs: systemd starts it again.
    machine('systemctl kill --signal=STOP starling; until journalctl --unit=starling | grep "Watchdog timeout"; do sleep 0.1; done')
    machine('until systemctl is-active starling; do sleep 0.1; done')

    machine('dpkg --remove starling')
    assert machine('systemctl show --property=Result --value starling') == 'success\n'
    assert machine('ls --directory /etc/starling /var/lib/starling/store') == '/etc/starling\n/var/lib/starling/store\n'

    machine('dpkg --purge starling')
    assert machine('ls -d /etc/starling /var/lib/starling /var/backups/starling /usr/lib/starling 2>/dev/null || echo gone') == 'gone\n'


def install_with_a_secret(machine):
    """A node in a cluster, whose secret systemd gives to it alone."""
    machine('dpkg --install /packages/*.deb')
    machine('echo "a secret that only root can read" >/root/cluster-secret; chmod 600 /root/cluster-secret; mkdir -p /etc/systemd/system/starling.service.d')
    machine('printf "[Service]\nLoadCredential=cluster-secret:/root/cluster-secret\n" >/etc/systemd/system/starling.service.d/secret.conf')
    machine('echo STARLING__CLUSTER__NAME=prod >/etc/default/starling')
    secret = 'cluster: {secret: {file: /run/credentials/starling.service/cluster-secret}}'
    machine(f'echo "{secret}" >>{CONFIGURATION}; systemctl daemon-reload; systemctl restart starling')


def purge(machine):
    machine('dpkg --purge starling; rm -r /etc/systemd/system/starling.service.d /etc/default/starling')


@pytest.mark.usefixtures('quick_start')
def test_a_reload_knows_what_the_node_knows_and_changes_nothing_when_it_fails(machine):
    install_with_a_secret(machine)

    machine(f'{OPEN_REALM}; systemctl reload starling')
    machine(PUBLISH)

    machine(f'cp {CONFIGURATION} /tmp; sed -i "s/^realms: .*/realms: [{{uri: com.other}}, {{url: com.wrong}}]/" {CONFIGURATION}')
    assert machine('systemctl reload starling', check=False).returncode != 0
    assert 'starling.yaml:' in machine('journalctl --unit=starling --lines=20 | grep url')
    machine(f'systemctl is-active starling; {PUBLISH}')
    machine(f'cp /tmp/starling.yaml {CONFIGURATION}; systemctl reload starling')
    purge(machine)


@pytest.mark.usefixtures('quick_start')
def test_an_upgrade_stops_no_node_that_could_not_start_again(machine):
    install_with_a_secret(machine)
    process = 'systemctl show --property=MainPID --value starling'
    first = machine(process)
    machine('dpkg --install /packages/*.deb')
    second = machine(process)
    assert second != first, 'the configuration is right, with what the service knows'

    machine(f'echo "relams: []" >>{CONFIGURATION}')
    told = machine('dpkg --install /packages/*.deb 2>&1')

    assert "did you mean 'realms'" in told and 'systemctl restart starling' in told
    assert machine(process) == second
    purge(machine)


@pytest.fixture
def everybodys():
    """A folder that all users can read, unlike those of pytest."""
    with tempfile.TemporaryDirectory() as made:
        os.chmod(made, 0o755)
        yield pathlib.Path(made)


@pytest.mark.parametrize(('code', 'more', 'mistaken'), [(2, (), True), (1, (), False), (0, (), False), (2, ('--set=a=b',), False)])
def test_an_upgrade_reads_the_configuration_as_the_node_does(code, more, mistaken, everybodys):
    """Without a container: the node and the program that checks are small scripts."""
    program, seen, folder, script = (everybodys / name for name in ('starling', 'seen', 'node', 'postinst'))
    program.write_text(f'#!/bin/sh\n{{ pwd; id -u; id -g; id -G; env; }} >{seen}\nexit {code}\n')
    program.chmod(0o755)
    seen.touch()
    seen.chmod(0o666)
    folder.mkdir()
    script.write_text((PACKAGES / 'debian/postinst').read_text().replace('/usr/bin/starling', str(program)))
    options = ('start', '--config', CONFIGURATION, '--data-dir', '/var/lib/starling', *more)
    variables = {'PATH': os.environ['PATH'], 'STARLING__CLUSTER__NAME': 'of two\nlines', 'STARLING_JAVA_OPTS': '-Xmx2g', 'JAVA_TOOL_OPTIONS': '-javaagent:a.jar'}

    with subprocess.Popen(['sh', '-c', 'read -r _', 'starling', *options], stdin=subprocess.PIPE, cwd=folder, env=variables, user=12, group=34, extra_groups=[34, 56]) as node:
        checked = subprocess.run(['sh', '-c', f'systemctl() {{ echo {node.pid}; }}; set -- none; . {script}; has_mistake'], cwd='/', timeout=DEADLINE, check=False)
        node.stdin.close()

    assert (checked.returncode == 0) == mistaken
    if not more:
        assert seen.read_text().startswith(f'{folder}\n12\n34\n34 56\n')
        assert 'STARLING__CLUSTER__NAME=of two\nlines\n' in seen.read_text()
        assert 'JAVA' not in seen.read_text()


@pytest.mark.usefixtures('quick_start')
def test_a_reload_reaches_a_node_that_was_started_by_another_command(machine):
    command = '/usr/bin/starling start --config /etc/starling/starling.yaml --data-dir /var/lib/starling'
    machine('dpkg --install /packages/*.deb; mkdir -p /etc/systemd/system/starling.service.d')
    machine(f'printf "[Service]\nExecStart=\nExecStart={command}\n" >/etc/systemd/system/starling.service.d/own.conf; systemctl daemon-reload; systemctl restart starling')

    machine(f'{OPEN_REALM}; systemctl reload starling')
    machine('until starling publish --realm com.example --acknowledge com.example.topic 1; do sleep 0.1; done')
    machine('dpkg --purge starling; rm -r /etc/systemd/system/starling.service.d')


@pytest.mark.usefixtures('quick_start')
def test_an_upgrade_starts_no_node_that_was_stopped(machine):
    state = 'systemctl is-active starling; systemctl is-enabled starling; true'
    machine('dpkg --install /packages/*.deb; systemctl stop starling')
    assert machine(f'dpkg --install /packages/*.deb >/dev/null; {state}') == 'inactive\nenabled\n'

    machine('systemctl disable --now starling')
    assert machine(f'dpkg --install /packages/*.deb >/dev/null; {state}') == 'inactive\ndisabled\n'

    machine('systemctl start starling')
    before = machine('systemctl show --property=MainPID --value starling')
    assert machine(f'dpkg --install /packages/*.deb >/dev/null; {state}') == 'active\ndisabled\n'
    assert machine('systemctl show --property=MainPID --value starling') != before

    machine('systemctl enable starling; dpkg --remove starling')
    assert machine(f'dpkg --install /packages/*.deb >/dev/null; {state}') == 'active\nenabled\n'
    machine('dpkg --purge starling')


def test_a_runtime_for_other_processors_makes_packages_for_these(tmp_path):
    runtime, own = tmp_path / 'runtime', TREE / 'runtime'
    (runtime / 'bin').mkdir(parents=True)
    (runtime / 'release').write_bytes((own / 'release').read_bytes())
    program = bytearray((own / 'bin/java').read_bytes())
    program[18] = 0xb7  # what the header of a program for aarch64 has there
    (runtime / 'bin/java').write_bytes(program)

    subprocess.run([PACKAGES / 'build', tmp_path / 'made'], env={**os.environ, 'LEVEL': '0', 'RUNTIME': str(runtime)}, check=True, timeout=4 * DEADLINE, stdout=subprocess.DEVNULL)

    package, = (tmp_path / 'made').glob('starling_*_arm64.deb')
    assert subprocess.run(['dpkg-deb', '--field', package, 'Architecture'], capture_output=True, text=True, check=True).stdout == 'arm64\n'
    assert list((tmp_path / 'made').glob('starling-*-linux-arm64.tar.gz'))


def test_a_runtime_that_needs_a_newer_glibc_is_refused_with_the_cause(tmp_path):
    runtime, made = shutil.copytree(TREE / 'runtime', tmp_path / 'runtime'), tmp_path / 'made'
    library = runtime / 'lib/server/libjvm.so'
    library.write_bytes(re.sub(rb'GLIBC_2\.\d\d\0', b'GLIBC_2.99\0', library.read_bytes()))
    subprocess.run([PACKAGES / 'build', made], env={**os.environ, 'LEVEL': '0', 'RUNTIME': str(runtime)}, check=True, timeout=4 * DEADLINE, stdout=subprocess.DEVNULL)

    assert 'libc6 (>= 2.99)' in subprocess.check_output(['dpkg-deb', '--field', *made.glob('*.deb'), 'Depends'], text=True)

    subprocess.run(['tar', '--extract', '--strip-components=1', '--file', *made.glob('*.tar.gz')], cwd=made, check=True, timeout=DEADLINE)
    refused = subprocess.run([made / 'bin/starling', 'version'], capture_output=True, text=True, timeout=DEADLINE, check=False)
    assert refused.returncode == 1
    assert f'needs glibc 2.99 or later, but this system has {os.confstr("CS_GNU_LIBC_VERSION")}.' in refused.stderr


def test_the_archive_lists_all_that_it_has(packages):
    archive, = packages.glob('*.tar.gz')
    with tarfile.open(archive) as files:
        jars = {pathlib.Path(name).name for name in files.getnames() if name.endswith('.jar') and '/runtime/' not in name}
        listed, = (name for name in files.getnames() if name.endswith('/legal/sbom.cdx.json'))
        document = json.load(files.extractfile(listed))
        licenses = files.extractfile(listed.replace('sbom.cdx.json', 'THIRD-PARTY.txt')).read().decode()
    components = [document['metadata']['component'], *document['components']]
    names = [f'{each["name"]}-{each["version"]}' for each in components if each['name'] not in ('OpenJDK', 'preact', 'uplot')]
    assert [jar for jar in jars if not jar.startswith(tuple(names))] == []
    assert [name for name in names if not any(jar.startswith(name) for jar in jars)] == []
    assert 'no license' not in licenses
    assert '\nOpenJDK ' in licenses and '\nslf4j-api ' in licenses and '\npreact ' in licenses


def test_the_archive_runs_where_it_is_unpacked(packages, tmp_path):
    archive, = packages.glob('*.tar.gz')
    subprocess.run(['tar', '--extract', '--file', archive, '--directory', tmp_path], check=True, timeout=DEADLINE)
    command, = pathlib.Path(tmp_path).glob('starling-*/bin/starling')
    assert subprocess.run([command, 'version'], capture_output=True, text=True, timeout=DEADLINE, check=True).stdout.startswith('starling ')
    for included in ('docs/install.md', 'manual/alarms.html', 'monitoring/rules/starling.yml', 'monitoring/dashboards/starling.json'):
        assert (command.parents[1] / included).is_file()
    subprocess.run(['sha256sum', '--check', '--quiet', 'SHA256SUMS'], cwd=packages, check=True, timeout=DEADLINE)
