"""The path from the README to a running starter, on a Linux that imitates what differs on macOS.

The shell and all tools are BusyBox's, and there is no Bash, no /proc and no native library. Java believes that it runs on macOS, so
Netty has no epoll. A node's data is on exFAT, which ignores case. exFAT cannot hold the links and programs of a build, so
there the tests look for names that would collide.
"""

import collections
import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import urllib.request

import pytest

from harness import installed_trial
from harness.installed_trial import InstalledNode
from harness.polling import until
from harness.snippets import ROOT

DEADLINE = 1200
UNAME = 'case ${1:-} in -m) echo arm64 ;; *) echo Darwin ;; esac'
# Two programs need /proc only in their builds for Linux. `npm pack` runs the TypeScript compiler, and the loader looks for Java's libjli.
NPM = """[ "$1" != pack ] || exec unshare --mount sh -c 'mount -t proc none /proc && exec "$@"' sh {npm} "$@"
exec {npm} "$@"
"""
HIDE_LINUX = """set -e
mount --bind "$0/sh" /bin/sh
mount --bind "$0/ld.so.cache" /etc/ld.so.cache
mount -t tmpfs none /sys
mount -t tmpfs none /proc
exec env -i "$@"
"""
# An import without an extension can mean any of these files.
MODULE_EXTENSION = re.compile(r'\.m?[jt]sx?$')


class Mac:
    def __init__(self, folder):
        self.folder, self.sources, tools = folder, folder / 'My Projects/starling', folder / 'tools'
        self.starling = self.sources / 'distribution/target/starling/bin/starling'
        tools.mkdir()
        for name, script in {'uname': UNAME, 'npm': NPM.format(npm=shutil.which('npm'))}.items():
            (tools / name).write_text(f'#!/bin/sh\n{script}\n')
            (tools / name).chmod(0o755)
        (tools / 'node').symlink_to(shutil.which('node'))
        subprocess.run([shutil.which('busybox'), '--install', '-s', tools], check=True)  # It keeps the files above.
        jdk = subprocess.check_output(['sh', ROOT / '.mvn/find-jdk.sh', '--required'], text=True).strip()
        shutil.copy(f'{jdk}/lib/libjli.so', tools)
        subprocess.run(['ldconfig', '-X', '-C', tools / 'ld.so.cache', tools], check=True)
        variables = {'PATH': f'{self.starling.parent}:{tools}', 'JAVA_HOME': jdk, 'LC_ALL': 'C.UTF-8'}
        variables |= {name: os.environ[name] for name in ('HOME', 'NODE_EXTRA_CA_CERTS') if name in os.environ}
        variables['STARLING_JAVA_OPTS'] = '-Dos.name=MacOSX -Dos.arch=aarch64 -XX:TieredStopAtLevel=1'
        self.prefix = ['unshare', '--mount', 'sh', '-c', HIDE_LINUX, tools, *map('='.join, variables.items())]

    def run(self, *command, cwd=None):
        ended = subprocess.run(
            [*self.prefix, *command], cwd=cwd or self.folder, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=DEADLINE, check=False)
        assert ended.returncode == 0, f'{command}\n{ended.stdout}{ended.stderr}'
        return ended.stdout

    @contextlib.contextmanager
    def running(self, *command, cwd, ready):
        """Runs a command until the block ends, and yields a function that returns its output."""
        log = cwd / 'output.txt'
        with log.open('w') as output, subprocess.Popen(
                [*self.prefix, *command], cwd=cwd, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True) as process:
            try:
                until(lambda: ready in log.read_text() or process.poll() is not None, log.read_text, DEADLINE)
                assert process.poll() is None, log.read_text()
                yield log.read_text
            finally:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGINT)


def colliding_names(root):
    """Returns the names that a file system without case, or an import on such a file system, would confuse."""
    found = []
    for parent, folders, files in os.walk(root):
        folders[:] = set(folders) - {'node_modules'}
        spellings = collections.defaultdict(set)
        for name in (MODULE_EXTENSION.sub('', name) for name in folders + files):
            spellings[name.casefold()].add(name)
        found += [(parent, names) for names in spellings.values() if len(names) > 1]
    return found


@pytest.fixture(scope='module')
def mac(tmp_path_factory):
    """A machine on which the README's command has built Starling."""
    machine = Mac(tmp_path_factory.mktemp('mac'))
    machine.sources.mkdir(parents=True)
    subprocess.run(['sh', '-c', 'git ls-files -z | xargs -0 cp -a --parents -t "$0"', machine.sources], cwd=ROOT, check=True)
    printed = machine.run('./mvnw', '-B', 'package', '-DskipTests', cwd=machine.sources)
    assert 'OMITTED' not in printed, printed
    yield machine
    shutil.rmtree(machine.folder)


def test_no_two_names_of_the_build_differ_only_in_case(mac):
    assert colliding_names(mac.sources) == []


def test_a_node_passes_the_trial(mac, tmp_path):
    files = str(installed_trial.write_files(tmp_path))
    variables = map('='.join, installed_trial.variables(files).items())
    ports = [f'--set=listeners.{name}.bind=127.0.0.1:0' for name in ('http', 'admin-http', 'raw-tcp')]

    with mac.running(*variables, 'starling', 'start', '--ready-file=ready.json', *ports, cwd=tmp_path, ready='Ready.') as output:
        ready = json.loads(until(lambda: (tmp_path / 'ready.json').exists() and (tmp_path / 'ready.json').read_text(), output, DEADLINE))

        installed_trial.run_trial(InstalledNode(lambda variable: [*mac.prefix, variable, 'starling'], files, ready['listeners']['http']))

        assert not re.search(r'libnetty|libamazon', pathlib.Path(f'/proc/{ready["pid"]}/maps').read_text())
        assert ' ERROR ' not in output()


@pytest.fixture
def disk_without_case(tmp_path):
    with contextlib.ExitStack() as opened:
        image, disk = tmp_path / 'exfat.img', tmp_path / 'disk'
        disk.mkdir()
        subprocess.run(['truncate', '--size=4G', image], check=True)
        subprocess.run(['mkfs.exfat', image], check=True)
        device = subprocess.check_output(['losetup', '--find', '--show', image], text=True).strip()
        opened.callback(subprocess.run, ['losetup', '--detach', device], check=True)
        subprocess.run(['mount.exfat-fuse', '-o', 'umask=077', device, disk], check=True)
        opened.callback(subprocess.run, ['umount', '--lazy', disk], check=True)
        yield disk


def test_histories_whose_names_differ_only_in_case_stay_apart_after_a_restart(mac, disk_without_case, tmp_path):
    histories = [(realm, topic) for realm in ('shop', 'Shop') for topic in ('orders', 'Orders')]
    with socket.create_server(('127.0.0.1', 0)) as free:
        address = f'127.0.0.1:{free.getsockname()[1]}'
    data = f'--data-dir={disk_without_case}/data'
    administration = [f'--url=ws://{address}/ws', '--authid=bootstrap', f'--secret-file={disk_without_case}/data/bootstrap-token']
    start = ['starling', 'start', data, f'--set=listeners.admin-http.bind={address}', '--set=listeners.http.bind=127.0.0.1:0',
             '--set=listeners.raw-tcp.bind=127.0.0.1:0', '--set=realms=[{uri: shop, security_enabled: false}, {uri: Shop, security_enabled: false}]']

    with mac.running(*start, cwd=tmp_path, ready='Ready.') as output:
        url = next(url for url in re.findall(r'ws://\S+/ws', output()) if address not in url)
        for realm, topic in histories:
            mac.run('starling', 'history', 'set', realm, topic, '--durable', *administration)
            mac.run('starling', 'publish', '--acknowledge', f'--url={url}', f'--realm={realm}', topic, f'{realm}/{topic}')

    with mac.running(*start, cwd=tmp_path, ready='Ready.'):
        for realm, topic in histories:
            event, = mac.run('starling', 'history', 'read', realm, topic, *administration).splitlines()
            assert f'{realm}/{topic}' in event


def test_the_starter_runs_and_passes_its_test(mac):
    project = mac.folder / 'My Projects/my-app'
    mac.run('starling', 'init', 'my-app', cwd=project.parent)
    with socket.create_server(('127.0.0.1', 0)) as free:
        port = free.getsockname()[1]

    with mac.running(f'PORT={port}', 'npm', 'start', cwd=project, ready='Ctrl-C stops everything') as output:
        with urllib.request.urlopen(f'http://localhost:{port}/', timeout=DEADLINE) as page:
            assert b'main.tsx' in page.read()
        until(lambda: 'is ready' in output(), output, DEADLINE)
        mac.run('starling', 'status', cwd=project)
        assert colliding_names(project) == []

    mac.run('npm', 'test', cwd=project)
