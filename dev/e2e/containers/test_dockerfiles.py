"""The real Dockerfiles, with all their stages, on the base images of dev/release/stand-in-images."""

import json
import os
import subprocess

import pytest

from e2e.containers.docker_engine import COMPOSE, DOCKER, docker_engine, load_image
from e2e.containers.podman import DEADLINE, HERE, QUICK_START, ROOT, Container, podman
from e2e.containers.runbooks import assert_runbooks_are_served
from harness import installed_trial
from harness.installed_trial import PASSWORD, TEXT, InstalledNode
from harness.polling import until

IMAGE = 'localhost/starling-dockerfile'
# The engine has no network for `npm install`, so Podman has built the images before up.sh asks for them.
DOCKER_WITH_COMPOSE = f'''#!/bin/sh
[ "$*" != 'compose build' ] || exit 0
[ "$1" = compose ] || exec {DOCKER}/bin/docker "$@"
shift
exec {COMPOSE} "$@"
'''
# It listens only in the engine's own network.
START_POSTGRES = '''set -e
PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
chmod 755 . && install --directory --owner=nobody postgres
runuser -u nobody -- initdb --no-sync --auth=trust --username=app --encoding=UTF8 --no-locale postgres
echo 'host all all all trust' >>postgres/pg_hba.conf
runuser -u nobody -- pg_ctl start --pgdata=postgres --log=postgres/log --options="-h '*' -k '' -F"
'''


def release_script(name, *arguments):
    environment = {**os.environ, 'CONTAINERS_CONF': str(HERE / 'containers.conf')}
    subprocess.run([ROOT / 'dev/release' / name, *arguments], env=environment, stdin=subprocess.DEVNULL, timeout=3 * DEADLINE, check=True)


@pytest.fixture(scope='module')
def build():
    built = []

    def run(dockerfile, context, tag):
        release_script('build-dockerfile', dockerfile, context, tag)
        built.append(tag)
        return tag

    release_script('stand-in-images')
    yield run
    podman('rmi', '--force', *built, check=False)


@pytest.fixture(scope='module')
def image(build):
    return build(ROOT / 'docker/Dockerfile', ROOT, IMAGE)


def test_the_image_passes_the_trial(image, tmp_path):
    files = installed_trial.write_files(tmp_path)
    variables = [f'--env={name}={value}' for name, value in installed_trial.variables('/srv/übung').items()]

    with Container('--network=none', f'--volume={files}:/srv/übung:ro', *variables, *QUICK_START, image=image) as node:
        node.await_ready()
        installed = InstalledNode.in_container(node.name, '/srv/übung')

        installed_trial.run_trial(installed)

        node.await_healthy()
        assert node.uses_class_cache()
        assert_runbooks_are_served(lambda path: subprocess.check_output(
            [*installed.in_network, 'curl', '--silent', '--fail', f'http://127.0.0.1:18081{path}'], encoding='utf-8', timeout=DEADLINE))


def test_the_image_names_a_locale_that_it_does_not_have(image):
    with Container('--network=none', '--env=LC_ALL=de_DE.UTF-8', *QUICK_START, image=image) as node:
        node.await_ready()

        refused = node.starling('publish', 'com.example.news', TEXT, check=False)

        assert (refused.returncode, 'set LC_ALL' in refused.stderr) == (2, True), refused.stderr


def test_a_project_with_accounts_is_deployed(image, build):
    with docker_engine(image) as docker:
        project = docker.folder / 'shop'
        docker.run('docker', 'run', '--rm', '--user=0:0', f'--volume={docker.folder}:/work', '--workdir=/work', image, 'init', 'shop', '--accounts')
        for service in 'service', 'accounts', 'proxy':
            tag = build(project / f'deploy/{service}.Dockerfile', project, f'localhost/starling-dockerfile-{service}')
            load_image(docker, tag)
            docker.run('docker', 'tag', tag, f'localhost-{service}')  # Compose's name for it, in the project `localhost`.
        (docker.folder / 'bin').mkdir()
        (docker.folder / 'bin/docker').write_text(DOCKER_WITH_COMPOSE)
        (docker.folder / 'bin/docker').chmod(0o755)
        docker.run('sh', '-c', START_POSTGRES)
        host = docker.run('docker', 'network', 'inspect', '--format={{(index .IPAM.Config 0).Subnet}}', 'bridge').partition('.0/')[0] + '.1'

        docker.run(
            'env', f'PATH={docker.folder}/bin:{docker.environment["PATH"]}', f'PRODUCTION_DATABASE_URL=postgresql://app@{host}/postgres',
            'SMTP_URL=smtp://127.0.0.1:9', 'MAIL_FROM=Bäckerei <shop@example.com>', 'sh', 'shop/deploy/up.sh', 'localhost')

        def request(path, *options):
            return docker.run('curl', '--silent', '--show-error', '--fail-with-body', '--insecure', *options, f'https://localhost{path}')

        assert '<script' in request('/', '--retry', '60', '--retry-delay', '1', '--retry-all-errors')
        customer = json.dumps({'name': TEXT, 'email': 'ann@example.com', 'password': PASSWORD}, ensure_ascii=False)
        for step in 'sign-up', 'sign-in':
            assert json.loads(request(f'/api/auth/{step}/email', '--json', customer, '--header', 'Origin: https://localhost'))['user']['name'] == TEXT
        until(lambda: 'is ready' in docker.run('docker', 'logs', 'localhost-service-1'), 'a ready service', DEADLINE, pause=1)
