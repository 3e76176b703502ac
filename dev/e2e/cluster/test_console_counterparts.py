"""The console's pages for Kafka, RabbitMQ, PostgreSQL, a bridge and an OpenID provider, while each of them works, fails and recovers."""

import json
import os
import pathlib
import subprocess
from collections.abc import Iterator

import pytest

from e2e.postgres.database import Database
from e2e.rabbitmq.broker import Broker
from harness import kafka_broker
from harness.node import Node
from harness.terminal import free_ports

STEPS = pathlib.Path(__file__).resolve().parents[1] / 'js/console/counterparts.test.mjs'
SHOP = {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'com.shop.sold', 'durable': True}]}


class Kafka:
    def __init__(self, folder: pathlib.Path) -> None:
        self.port, controller = free_ports(2)
        self._folder = folder
        self._command = kafka_broker.prepare(folder, self.port, controller)
        self.start()

    def start(self) -> None:
        with open(self._folder / 'kafka.log', 'ab') as log:
            self._process = subprocess.Popen(self._command, cwd=self._folder, stdout=log, stderr=log)

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()


@pytest.fixture
def kafka(tmp_path: pathlib.Path) -> Iterator[Kafka]:
    started = Kafka(tmp_path)
    yield started
    started.kill()


def test_pages_follow_their_counterparts(kafka: Kafka) -> None:
    with Broker() as rabbit, Database() as database, Node(realms=json.dumps([SHOP])) as centre:
        centre.keep_ports()
        database.create_outbox('orders')
        node = Node(
            realms=json.dumps([SHOP]), kafka__clients__default__brokers=f'127.0.0.1:{kafka.port}', rabbitmq__connections__default__urls=rabbit.url,
            postgres__connections__default__url=database.url, outbound__allow='127.0.0.1/32', security__pbkdf_iterations=5000,
            secrets='{login: {env: CLIENT_SECRET, realms: [web]}}')
        node.environment = os.environ | {'CLIENT_SECRET': 'of the test'}
        with node:
            cluster = {'nodes': [node.ready['listeners']], 'token': str(node.data / 'bootstrap-token')}
            environment = {**node.environment, 'STARLING_E2E_CLUSTER': json.dumps(cluster), 'CENTRE_URL': centre.url}
            with subprocess.Popen(['node', '--no-deprecation', '--test-reporter=spec', STEPS], env=environment, text=True, bufsize=1,
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE) as steps:
                assert steps.stdin and steps.stdout
                for line in steps.stdout:
                    print(line, end='')
                    if line.startswith('counterparts: '):
                        for each in (kafka, rabbit, database, centre):
                            (each.kill if 'stop' in line else each.start)()
                        steps.stdin.write('done\n')
            assert steps.returncode == 0
