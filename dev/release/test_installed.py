"""Installs each file of a release in a clean place, and runs the quick start there. dev/release/try starts these tests."""

import contextlib
import gzip
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import time
import urllib.request
import uuid

import pytest
from stamp import python_version

from harness import installed_trial
from harness.installed_trial import InstalledNode

HERE = pathlib.Path(__file__).resolve().parent
RELEASE = pathlib.Path(os.environ['RELEASE'])
VERSION = next(RELEASE.glob('starling-chart-*.tgz')).stem.removeprefix('starling-chart-')
DEADLINE = 600
REGISTER = ('register', 'com.example.echo', '--echo')
CALL = ('call', 'com.example.echo', '2', 'hello')
TRIAL_FILES = '/srv/übung'
ECHOED = '{"args":[2,"hello"],"kwargs":{}}\n'


def needs(program):
    return pytest.mark.skipif(not shutil.which(program), reason=f'NOT RUN: {program} is not installed')


def file(pattern):
    found, = RELEASE.glob(pattern)
    return found


def run(*command, **options):
    ended = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=DEADLINE, check=False, **options)
    assert ended.returncode == 0, f'{command}\n{ended.stdout}{ended.stderr}'
    return ended.stdout


@contextlib.contextmanager
def running(*command, until, **options):
    """Starts a program, and waits until it prints a line that contains `until`."""
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options) as process:
        try:
            printed = ''
            while until not in printed:
                line = process.stdout.readline()
                assert line, f'{command} has exited:\n{printed}'
                printed += line
            yield
        finally:
            process.terminate()


@contextlib.contextmanager
def container(*arguments):
    """Yields the command that runs a program in a new container, which has no network."""
    name = f'starling-release-{uuid.uuid4().hex[:8]}'
    try:
        run('podman', 'run', '--detach', '--network=none', '--name', name, *arguments)
        yield ('podman', 'exec', name)
    finally:
        run('podman', 'rm', '--force', '--ignore', '--time=0', '--volumes', name)


def await_success(*command):
    deadline = time.monotonic() + DEADLINE
    while subprocess.run(command, capture_output=True, timeout=DEADLINE, check=False).returncode:
        assert time.monotonic() < deadline, f'{command} keeps failing'
        time.sleep(1)


def quick_start(starling, options=()):
    assert run(*starling, 'version').split()[:2] == ['starling', VERSION]
    with running(*starling, *REGISTER, *options, until='"registered"'):
        assert run(*starling, *CALL, *options) == ECHOED


@pytest.fixture(scope='module')
def starling(tmp_path_factory):
    folder = tmp_path_factory.mktemp('archive')
    run('tar', 'xf', file(f'starling-{VERSION}-linux-*.tar.gz'), '--strip-components=1', cwd=folder)
    return folder / 'bin/starling'


@contextlib.contextmanager
def node_of_archive(starling, folder):
    """Runs the node on free ports, and yields their addresses."""
    ports = [f'--set=listeners.{name}.bind=127.0.0.1:0' for name in ('http', 'admin-http', 'raw-tcp')]
    with running(*starling, 'start', '--ready-file=ready.json', *ports, until='Ready.', cwd=folder):
        await_success('test', '-s', folder / 'ready.json')
        yield json.loads((folder / 'ready.json').read_text())['listeners']


@pytest.fixture(scope='module')
def listeners(starling, tmp_path_factory):
    with node_of_archive([starling], tmp_path_factory.mktemp('node')) as addresses:
        yield addresses


@pytest.fixture
def url(listeners):
    return f'ws://{listeners["http"]}/ws'


def test_checksums():
    assert len(run('sha256sum', '--check', 'SHA256SUMS', cwd=RELEASE).splitlines()) == len(list(RELEASE.iterdir())) - 1


def test_archive(starling, url, tmp_path):
    quick_start([starling], ['--url', url])

    files = str(installed_trial.write_files(tmp_path))
    without_locale = ('env', '--ignore-environment', 'PATH=/usr/bin:/bin', f'HOME={tmp_path}')  # As under cron.
    with node_of_archive([*without_locale, *map('='.join, installed_trial.variables(files).items()), starling], tmp_path) as addresses:
        installed_trial.run_trial(InstalledNode(lambda variable: [*without_locale, variable, starling], files, addresses['http']))


def test_site(listeners, tmp_path):
    """The archive's node serves the same site that the release has as a separate file."""
    run('tar', 'xf', file(f'starling-{VERSION}-manual.tar.gz'), cwd=tmp_path)
    assert VERSION in (tmp_path / 'manual/index.html').read_text(encoding='utf-8')
    for page in ('index.html', 'llms.txt', *(f'api/{client}/index.html' for client in ('typescript', 'python', 'java', 'java-testkit'))):
        with urllib.request.urlopen(f'http://{listeners["admin-http"]}/manual/{page}', timeout=DEADLINE) as response:
            assert response.read() == (tmp_path / 'manual' / page).read_bytes()


def test_npm_package(url, tmp_path):
    (tmp_path / 'package.json').write_text('{}')
    run('npm', 'install', '--offline', '--no-audit', file(f'starling-wamp-client-{VERSION}.tgz'), cwd=tmp_path)
    assert run('node', shutil.copy(HERE / 'hello/hello.mjs', tmp_path), url) == '2 + 3 = 5\n'


def test_wheel(url, tmp_path):
    """The wheel's only dependency, websockets, comes from the Python that runs the tests."""
    wheel = file(f'starling_wamp-{python_version(VERSION)}-py3-none-any.whl')
    run(sys.executable, '-m', 'pip', 'install', '--no-index', '--no-deps', '--target', tmp_path, wheel)
    assert run(sys.executable, shutil.copy(HERE / 'hello/hello.py', tmp_path), url) == '2 + 3 = 5\n'


def test_maven_artifacts(url, tmp_path):
    """Maven reads other libraries from the user's local repository, but writes only to a temporary one."""
    project = shutil.copytree(HERE / 'hello', tmp_path / 'hello')
    run('tar', 'xf', file(f'starling-{VERSION}-maven.tar.gz'), cwd=tmp_path)
    for module in (tmp_path / 'io/starling').glob(f'starling-*/{VERSION}'):
        assert all((module / f'{module.parent.name}-{VERSION}{end}').exists() for end in ('.pom', '.jar', '-sources.jar', '-javadoc.jar')), module
    run(HERE / '../../mvnw', '-B', '-q', '-f', project / 'pom.xml', 'test', f'-Dstarling.version={VERSION}', f'-Dstarling.url={url}',
        f'-Dmaven.repo.local={tmp_path}/local', f'-Dmaven.repo.local.tail={pathlib.Path.home()}/.m2/repository')
    assert 'Tests run: 2, Failures: 0, Errors: 0' in (project / 'target/surefire-reports/HelloTest.txt').read_text()


@needs('podman')
def test_image(tmp_path):
    """Unpacks the archive first, because the Podman of Debian 12 cannot load any gzipped image."""
    image = f'localhost/starling:{VERSION}'
    with gzip.open(file(f'starling-{VERSION}-image-*.tar.gz')) as packed, (tmp_path / 'image.tar').open('wb') as unpacked:
        shutil.copyfileobj(packed, unpacked)
    run('podman', 'load', '--input', tmp_path / 'image.tar')
    try:
        with container('--read-only', '--cap-drop=all', image) as inside:
            await_success('podman', 'healthcheck', 'run', inside[-1])
            quick_start([*inside, 'starling'], ['--realm=realm1', '--authid=app', '--secret-file=/data/first-password'])
        variables = [f'--env={name}={value}' for name, value in installed_trial.variables(TRIAL_FILES).items()]
        with container('--read-only', f'--volume={installed_trial.write_files(tmp_path)}:{TRIAL_FILES}:ro', *variables, image) as inside:
            installed_trial.run_trial(InstalledNode.in_container(inside[-1], TRIAL_FILES))
    finally:
        run('podman', 'rmi', image)


@needs('podman')
@pytest.mark.skipif(os.geteuid() != 0, reason='NOT RUN: only root can start a container from the files of this machine')
def test_debian_package(tmp_path):
    """The container sees this machine's files through an overlay, so the installation changes nothing here."""
    package = file(f'starling_{VERSION.replace("-", "~")}_*.deb')
    mounts = [f'--mount=type=tmpfs,destination={folder},notmpcopyup' for folder in ('/run', '/tmp')]
    mounts.append(f'--volume={installed_trial.write_files(tmp_path)}:{TRIAL_FILES}:ro')
    with container(f'--volume={package}:/starling.deb:ro', '--systemd=always', *mounts,
                   '--rootfs', '/:O', '/lib/systemd/systemd', '--unit=sysinit.target', '--show-status=false') as inside:
        await_success(*inside, 'systemctl', 'is-active', 'sysinit.target')
        run(*inside, 'rm', '-f', '/usr/sbin/policy-rc.d', '/var/lib/man-db/auto-update')
        run(*inside, 'dpkg', '--install', '/starling.deb')
        run(*inside, 'sed', '-i', 's/^realms: .*/realms: [{uri: realm1, security_enabled: false}]/', '/etc/starling/starling.yaml')
        run(*inside, 'starling', 'config', 'reload', '--data-dir=/var/lib/starling')
        quick_start([*inside, 'starling'])
        assert VERSION in run(*inside, 'curl', '--silent', '--fail', 'http://127.0.0.1:18081/manual/')

        variables = [f"{name}='{value}'" for name, value in installed_trial.variables(TRIAL_FILES).items()]
        run(*inside, 'sh', '-c', 'printf "%s\\n" "$@" >/etc/default/starling && systemctl restart starling', 'sh', *variables)
        installed_trial.run_trial(InstalledNode.in_container(inside[-1], TRIAL_FILES))


@needs('helm')
def test_chart():
    """Only renders the chart. `dev/e2e/run.sh kubernetes` installs it in a cluster."""
    chart = file(f'starling-chart-{VERSION}.tgz')
    run('helm', 'lint', '--kube-version=1.34.0', chart)
    assert f'image: "{os.environ.get("IMAGE", "starling")}:{VERSION}"' in run('helm', 'template', '--kube-version=1.34.0', 'wamp', chart)


@pytest.fixture
def registry(tmp_path, monkeypatch):
    """Runs a registry on loopback, with a certificate that Podman and Helm trust."""
    with socket.create_server(('127.0.0.1', 0)) as free:
        address = f'127.0.0.1:{free.getsockname()[1]}'
    run('openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=registry', '-addext', 'subjectAltName=IP:127.0.0.1',
        '-keyout', 'key.pem', '-out', 'certificate.pem', cwd=tmp_path)
    monkeypatch.setenv('SSL_CERT_FILE', str(tmp_path / 'certificate.pem'))
    (tmp_path / 'registry.yml').write_text(json.dumps({
        'version': '0.1', 'storage': {'filesystem': {'rootdirectory': str(tmp_path / 'registry')}},
        'http': {'addr': address, 'tls': {'certificate': 'certificate.pem', 'key': 'key.pem'}}}))
    with (tmp_path / 'registry.txt').open('w') as log, subprocess.Popen(
            ['docker-registry', 'serve', 'registry.yml'], cwd=tmp_path, stdout=log, stderr=log) as server:
        try:
            await_success('grep', 'listening on', log.name)
            yield address
        finally:
            server.terminate()


@pytest.fixture
def other_processor(tmp_path_factory):
    """Returns a release folder with a tiny image for s390x, in place of the second runner's files."""
    folder = tmp_path_factory.mktemp('s390x')
    archive = folder / f'starling-{VERSION}-image-s390x.tar'
    image = run('podman', 'import', '--quiet', '--arch=s390x', file('starling-chart-*.tgz')).strip()
    try:
        run('podman', 'save', '--format=docker-archive', '--output', archive, image)
    finally:
        run('podman', 'rmi', image)
    run('gzip', archive)
    return folder


@needs('docker-registry')
@needs('helm')
@needs('podman')
def test_publication(registry, other_processor, tmp_path):
    name = f'{registry}/owner/starling'
    image = f'{name}:{VERSION}'

    run(HERE / 'publish', VERSION, name, RELEASE, other_processor)

    listed, = json.loads(run('podman', 'search', '--list-tags', '--format=json', name))
    assert set(listed['Tags']) == ({VERSION} if '-' in VERSION else {VERSION, 'latest'})
    manifests = json.loads(run('podman', 'manifest', 'inspect', image))['manifests']
    assert {each['platform']['architecture'] for each in manifests} == {run('dpkg', '--print-architecture').strip(), 's390x'}
    run('podman', 'pull', image)
    try:
        with container(image) as inside:
            await_success('podman', 'healthcheck', 'run', inside[-1])
    finally:
        run('podman', 'rmi', image)
    run('helm', 'pull', f'oci://{registry}/owner/charts/starling', '--version', VERSION, cwd=tmp_path)
    assert (tmp_path / f'starling-{VERSION}.tgz').read_bytes() == file('starling-chart-*.tgz').read_bytes()
