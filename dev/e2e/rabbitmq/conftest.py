"""One broker and one node for the whole suite."""


import pytest

from e2e.rabbitmq.broker import Broker
from e2e.rabbitmq.shop import Shop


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
