"""A Docker engine with its own network, processes and images."""

import contextlib
from collections.abc import Iterator

from e2e.containers.apart import Apart
from e2e.containers.podman import DEADLINE, ROOT, podman
from harness.polling import until

DOCKER = ROOT / 'dev/e2e/target/docker/usr'
COMPOSE = ROOT / 'dev/e2e/target/docker-compose/bin/docker-compose'


@contextlib.contextmanager
def docker_engine(image: str) -> Iterator[Apart]:
    """Starts an engine that has one of Podman's images, which the Compose files then use for their nodes."""
    apart = Apart([DOCKER / 'sbin', DOCKER / 'bin'], STARLING_IMAGE=image)
    try:
        folder = apart.folder
        host = f'unix://{folder}/docker.sock'
        apart.environment['DOCKER_HOST'] = host
        apart.start('dockerd', f'--data-root={folder}/data', f'--exec-root={folder}/exec', f'--pidfile={folder}/pid', f'--host={host}')
        until((folder / 'docker.sock').exists, apart.log('dockerd').read_text, DEADLINE)
        load_image(apart, image)
        yield apart
    finally:
        apart.stop()


def load_image(engine: Apart, image: str) -> None:
    archive = engine.folder / 'image.tar'
    podman('save', '--quiet', '--format=docker-archive', f'--output={archive}', image)
    engine.run('docker', 'load', f'--input={archive}')
    archive.unlink()
