"""The image is built once for all tests."""

import signal

import pytest
from podman import IMAGE, build_image, podman

# Told to stop (dev/e2e/run.sh does so after a while), the containers that the tests started are removed as well.
signal.signal(signal.SIGTERM, signal.default_int_handler)


@pytest.fixture(scope='session')
def image():
    build_image()
    yield IMAGE
    podman('rmi', '--force', IMAGE, check=False)
