"""The operations manual's examples, run against the Debian package inside the sandbox of its systemd unit."""

import shlex

import pytest

from e2e.containers.manual import example
from e2e.containers.podman import DEADLINE
from harness.polling import until

CONFIGURATION = '/etc/starling/starling.yaml'
DROP_INS = '/etc/systemd/system/starling.service.d'
ADMIN = f'--data-dir /var/lib/starling --timeout={DEADLINE}s'
PUBLISH = f'starling publish --acknowledge --timeout={DEADLINE}s com.example.news'
REALM = example('install.md', 'realms: [')
# The scripts run as root, on a machine that need not have sudo.
PROLOG = 'set -e; cd /tmp; sudo() { if [ "$1" = -u ]; then user=$2; shift 2; runuser -u "$user" -- "$@"; else "$@"; fi; }\n'


@pytest.fixture
def shell(machine, quick_start):
    """Runs a script on a machine with a new installation. The first failed command fails the test."""
    machine(f'dpkg --install /packages/*.deb; mkdir -p {DROP_INS}')
    yield lambda script: machine(PROLOG + script)
    print(machine('journalctl --unit=starling --lines=40 --output=cat'))
    machine(f'dpkg --purge starling; rm -rf {DROP_INS} /etc/starling /var/lib/starling.* /var/backups/starling')


def restart_with(shell, configuration, drop_in=''):
    shell(f'printf %s {shlex.quote(configuration)} >{CONFIGURATION}; printf %s {shlex.quote(drop_in)} >{DROP_INS}/override.conf')
    shell('systemctl daemon-reload; systemctl restart starling')
    root = shell('findmnt --task $(systemctl show --property=MainPID --value starling) --noheadings --output=VFS-OPTIONS /')
    assert root.startswith('ro'), 'systemd has not applied the sandbox'


def await_scheduled_backup(shell, folder):
    def find():
        assert 'Read-only file system' not in shell('journalctl _PID=$(systemctl show --property=MainPID --value starling)')
        return shell(f'find {folder} -name "scheduled-*.backup" || true').split()

    return until(find, 'a scheduled backup', DEADLINE, pause=1)[0]


def test_scheduled_backups_are_written_and_outlive_the_package(shell):
    restart_with(shell, example('backups.md', 'backup-schedule'))
    backup = await_scheduled_backup(shell, '/var/backups/starling')

    shell('dpkg --purge starling')

    assert shell(f'stat --format=%U:%a /var/backups/starling {backup}') == 'starling:700\nstarling:600\n'


def test_another_backup_folder_can_be_opened_to_the_service(shell):
    shell(example('install.md', 'install --directory'))
    schedule = example('backups.md', 'backup-schedule').replace('/var/backups/starling', '/srv/backups')

    restart_with(shell, schedule, example('install.md', 'ReadWritePaths'))

    await_scheduled_backup(shell, '/srv/backups')


def test_tls_is_served_on_port_443(shell):
    assert shell('cat /proc/sys/net/ipv4/ip_unprivileged_port_start') == '1024\n'
    shell(example('tls.md', 'openssl req') + example('install.md', 'certificate.pem key.pem'))

    restart_with(shell, REALM + example('install.md', ':443'))

    shell(f'{PUBLISH} 1 --url wss://localhost/ws --ca certificate.pem')


def test_an_encrypted_node_is_backed_up_and_restored(shell):
    shell(example('backups.md', 'openssl rand') + example('backups.md', 'chown'))
    restart_with(shell, REALM + example('backups.md', 'keys: {file') + '  backups: /var/backups/starling\n')
    shell(f'starling history set realm1 com.example.news --durable {ADMIN}; {PUBLISH} before')
    shell(f"{example('backups.md', 'backup status nightly').splitlines()[0]} {ADMIN}; {PUBLISH} after")

    shell(example('backups.md', 'systemctl stop'))

    event, = shell(f'starling history read realm1 com.example.news {ADMIN}').splitlines()
    assert 'before' in event


def test_a_node_is_reloaded_suspended_upgraded_and_rolled_back(shell):
    shell(f'printf %s {shlex.quote(REALM)} >{CONFIGURATION}\n' + example('install.md', 'config reload'))
    for command, state in zip(example('operations.md', 'listener suspend').splitlines(), ('suspended', 'ready'), strict=True):
        shell(f'{command} {ADMIN}')
        assert shell('curl --silent http://127.0.0.1:18081/ready').startswith(state)

    same_version = 'apt() { dpkg --install /packages/*.deb; }\n'
    shell(same_version + example('operations.md', 'backup create'))
    shell(f'starling realm create com.later {ADMIN}')
    shell(same_version + example('operations.md', '--allow-downgrades'))

    realms = shell(f'starling realm list {ADMIN}')
    assert 'realm1' in realms and 'com.later' not in realms
