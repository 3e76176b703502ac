"""Installs each file of a release in a clean place, and runs the quick start there. dev/run release starts these tests."""

import contextlib
import gzip
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
import urllib.request
import uuid

import pytest
from stamp import python_version

HERE = pathlib.Path(__file__).resolve().parent
RELEASE = pathlib.Path(os.environ['RELEASE'])
VERSION = os.environ['RELEASE_VERSION']
DEADLINE = 600
REGISTER = ('register', 'com.example.echo', '--echo')
CALL = ('call', 'com.example.echo', '2', 'hello')
ECHOED = '{"args":[2,"hello"],"kwargs":{}}\n'

needs_podman = pytest.mark.skipif(not shutil.which('podman'), reason='NOT RUN: podman is not installed')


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


@pytest.fixture(scope='module')
def listeners(starling, tmp_path_factory):
    """Runs the archive's node on free ports."""
    folder = tmp_path_factory.mktemp('node')
    ports = [f'--set=listeners.{name}.bind=127.0.0.1:0' for name in ('http', 'admin-http', 'raw-tcp')]
    with running(starling, 'start', '--ready-file=ready.json', *ports, until='Ready.', cwd=folder):
        await_success('test', '-s', folder / 'ready.json')
        yield json.loads((folder / 'ready.json').read_text())['listeners']


@pytest.fixture
def url(listeners):
    return f'ws://{listeners["http"]}/ws'


def test_checksums():
    assert len(run('sha256sum', '--check', 'SHA256SUMS', cwd=RELEASE).splitlines()) == len(list(RELEASE.iterdir())) - 1


def test_archive(starling, url):
    quick_start([starling], ['--url', url])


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


@needs_podman
def test_image(tmp_path):
    """Unpacks the archive first, because the Podman of Debian 12 cannot load any gzipped image."""
    image = f'localhost/starling:{VERSION}'
    with gzip.open(file(f'starling-{VERSION}-image-*.tar.gz')) as packed, (tmp_path / 'image.tar').open('wb') as unpacked:
        shutil.copyfileobj(packed, unpacked)
    run('podman', 'load', '--input', tmp_path / 'image.tar')
    try:
        with container('--read-only', '--cap-drop=all', image) as inside:
            await_success(*inside, 'starling', 'health')
            run('podman', 'healthcheck', 'run', inside[-1])
            quick_start([*inside, 'starling'], ['--realm=realm1', '--authid=app', '--secret-file=/data/first-password'])
    finally:
        run('podman', 'rmi', image)


@needs_podman
@pytest.mark.skipif(os.geteuid() != 0, reason='NOT RUN: only root can start a container from the files of this machine')
def test_debian_package():
    """The container sees this machine's files through an overlay, so the installation changes nothing here."""
    package = file(f'starling_{VERSION.replace("-", "~")}_*.deb')
    mounts = [f'--mount=type=tmpfs,destination={folder},notmpcopyup' for folder in ('/run', '/tmp')]
    with container(f'--volume={package}:/starling.deb:ro', '--systemd=always', *mounts,
                   '--rootfs', '/:O', '/lib/systemd/systemd', '--unit=sysinit.target', '--show-status=false') as inside:
        await_success(*inside, 'systemctl', 'is-active', 'sysinit.target')
        run(*inside, 'rm', '-f', '/usr/sbin/policy-rc.d', '/var/lib/man-db/auto-update')
        run(*inside, 'dpkg', '--install', '/starling.deb')
        run(*inside, 'sed', '-i', 's/^realms: .*/realms: [{uri: realm1, security_enabled: false}]/', '/etc/starling/starling.yaml')
        run(*inside, 'starling', 'config', 'reload', '--data-dir=/var/lib/starling')
        quick_start([*inside, 'starling'])
        assert VERSION in run(*inside, 'curl', '--silent', '--fail', 'http://127.0.0.1:18081/manual/')


@pytest.mark.skipif(not shutil.which('helm'), reason='NOT RUN: helm is not installed')
def test_chart():
    """Only renders the chart. `dev/e2e/run.sh kubernetes` installs it in a cluster."""
    chart = file(f'starling-chart-{VERSION}.tgz')
    run('helm', 'lint', '--kube-version=1.34.0', chart)
    assert f'image: "{os.environ.get("IMAGE", "starling")}:{VERSION}"' in run('helm', 'template', '--kube-version=1.34.0', 'wamp', chart)
