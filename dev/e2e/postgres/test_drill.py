"""A drill runs with production's configuration, and leaves production's partners alone."""

import contextlib
import socketserver
import threading

import pytest

from e2e.postgres.outbox_node import OutboxNode
from harness.node import run_command
from harness.polling import until

PARTNERS = ['bridge', 'collector', 'database', 'kafka', 'peer', 'rabbitmq', 'webhook']


class Partner(socketserver.TCPServer):
    """Counts connections, and closes each at once."""

    def __init__(self):
        super().__init__(('127.0.0.1', 0), socketserver.BaseRequestHandler)
        self.connections = 0
        threading.Thread(target=self.serve_forever, args=[0.05]).start()

    def verify_request(self, request, client_address):
        self.connections += 1
        return False

    def __str__(self):
        return f'127.0.0.1:{self.server_address[1]}'

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


@pytest.fixture
def partners():
    with contextlib.ExitStack() as stack:
        yield {name: stack.enter_context(Partner()) for name in PARTNERS}


def publish(node):
    with node.subscriber('durable.orders') as session:
        session.publish('durable.orders', ['tea'])


@pytest.mark.long
def test_a_drill_contacts_none_of_the_partners_of_its_original(partners, tmp_path):
    def configured():
        return OutboxNode(
            f'postgresql://app@{partners["database"]}/shop', store__backups=tmp_path,
            cluster__name='trial', cluster__secret='only-for-this-trial', listeners__cluster__bind='127.0.0.1:0',
            kafka__clients__default__brokers=partners['kafka'], rabbitmq__connections__default__urls=f'amqp://{partners["rabbitmq"]}',
            telemetry__otlp=f'http://{partners["collector"]}', telemetry__sample=1)

    def contacted():
        return [name for name, partner in partners.items() if partner.connections]

    with configured() as original:
        original.call('bridge.load', {'name': 'out', 'urls': [f'ws://{partners["bridge"]}/ws'], 'realms': [
            {'uri': 'shop', 'authid': 'site', 'password': 'open sesame', 'topics': [{'uri': 'durable.orders'}]}]})
        original.call('rabbitmq.load', {'name': 'in', 'realm': 'shop', 'in': [{'queue': 'prices', 'topic': 'com.price'}]})
        original.call('kafka.load', {'id': 'out', 'subscriptions': [
            {'match': {'realm': 'shop', 'topic': 'durable.orders'}, 'action': {'topic': 'orders', 'value': '{{event.args}}'}}]})
        original.call('webhook.add', 'shop', {'name': 'out', 'topic': 'durable.orders', 'url': f'http://{partners["webhook"]}/'})
        publish(original)
        until(lambda: {*contacted(), 'peer'} == set(PARTNERS), lambda: f'more contacts than {contacted()}')
        original.call('backup.create', {'filename': 'all', 'events': True})

    drill = configured()
    drill.settings['cluster.join'] = partners['peer']
    run_command('backup', 'load', tmp_path / 'all', '--drill', '--data-dir', drill.data, check=True)
    for partner in partners.values():
        partner.connections = 0
    with drill:
        publish(drill)
        for status in (['postgres.status'], ['bridge.status'], ['rabbitmq.status'], ['webhook.test', 'shop', 'out'], ['alarm.list']):
            until(lambda call=status: 'restore drill' in str(drill.call(*call)), lambda call=status: f'a drill in {drill.call(*call)}')
        until(lambda: drill.call('kafka.status')[0]['connections']['default']['away'], 'a failed attempt to reach Kafka')
        assert 'cluster' not in drill.ready['listeners']
        assert 'RESTORE DRILL' in drill.log_file.read_text(encoding='utf-8')
        drill.terminate()  # Flushes the spans.
        drill.wait()
    assert contacted() == []
