"""One broker and one node for the whole suite."""

import pathlib
import signal
import sys

import pytest

sys.path += [str(pathlib.Path(__file__).resolve().parents[1] / folder) for folder in ('wire', 'pages')]

from broker import Broker  # noqa: E402 (the path is set above)
from shop import Shop  # noqa: E402

# If the suite is terminated, its fixtures still stop what they have started.
signal.signal(signal.SIGTERM, signal.default_int_handler)


@pytest.fixture(scope='session')
def broker():
    with Broker() as started:
        yield started


@pytest.fixture(scope='module')
def shop(broker):
    tls = {
        'rabbitmq__connections__tls__urls': f'amqps://localhost:{broker.tls_port}',
        'rabbitmq__connections__tls__tls__ca': broker.certificate,
        'rabbitmq__connections__misnamed__urls': f'amqps://127.0.0.1:{broker.tls_port}',
        'rabbitmq__connections__misnamed__tls__ca': broker.certificate,
        'rabbitmq__connections__untrusted__urls': f'amqps://localhost:{broker.tls_port}',
    }
    with Shop(broker, limits__message_size='2MiB', **tls) as started:
        yield started


@pytest.fixture
def channel(broker):
    opened = broker.channel()
    yield opened
    opened.connection.close()
