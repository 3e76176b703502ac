"""Rotates all outgoing credentials of a cluster under traffic, and then revokes the old ones."""

import contextlib
import json
import pathlib
import tempfile
from collections.abc import Iterator

from e2e.rotation.generation import Generation, authorities
from e2e.rotation.partners import RotatingDatabase, RotatingKafka, RotatingRabbit, RotatingService
from e2e.rotation.traffic import Traffic
from harness.admin import AdministeredNode
from harness.cluster import Cluster
from harness.node import await_converged
from harness.polling import until

NAMES = ('a', 'b', 'c')
SHOP = {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'out', 'durable': True}]}


def _configuration(mount: pathlib.Path, users: Generation, kafka: RotatingKafka, rabbit: RotatingRabbit, database: RotatingDatabase) -> str:
    """Only the logins with changing user names are outside the mounted folder."""
    def tls(folder: pathlib.Path, name: str, authority: pathlib.Path) -> dict[str, str]:
        return {'ca': str(authority), 'certificate': f'{folder}/{name}.crt', 'key': f'{folder}/{name}.key'}

    def kafka_client(listener: str, user: str, folder: pathlib.Path, key: str) -> dict[str, object]:
        return {'brokers': [f'localhost:{kafka.ports[listener]}'], 'tls': tls(folder, key, mount / 'brokers.crt'),
                'login': {'mechanism': 'plain', 'username': user, 'password': {'file': f'{folder}/password'}}}

    return json.dumps({
        'outbound': {'allow': ['127.0.0.1/32']},
        'secrets': {name: {'file': f'{mount}/{name}', 'realms': ['shop']} for name in ('password', 'signing-key')},
        'kafka': {'clients': {
            'steady': kafka_client('steady', 'steady', mount, 'ed25519'), 'renamed': kafka_client('renamed', users.user, users.folder, 'rsa')}},
        'rabbitmq': {'connections': {'default': {
            'urls': [f'amqps://localhost:{rabbit.tls_port}'], 'tls': tls(mount, 'ec', rabbit.certificate),
            'login': {'username': users.user, 'password': {'file': f'{users.folder}/password'}}}}},
        'postgres': {'connections': {'default': {
            'url': {'file': f'{mount}/database'}, 'password': {'file': f'{mount}/password'},
            'tls': tls(mount, 'rsa', database.directory / 'data/server.crt')}}},
    })


def _load_documents(node: AdministeredNode, service: RotatingService) -> None:
    node.call('connector.load', 'shop', {
        'name': 'billing', 'base_url': service.url, 'login': {'type': 'bearer', 'token': {'secret': 'password'}},
        'procedures': [{'uri': 'billing', 'method': 'GET', 'path': '/'}]})
    node.call('webhook.add', 'shop', {'name': 'orders', 'topic': 'out', 'url': service.url, 'signing_secret': 'signing-key'})
    for name in ('steady', 'renamed'):
        node.call('kafka.load', {
            'id': name,
            'subscriptions': [{
                'match': {'realm': 'shop', 'topic': 'out'},
                'action': {'topic': name, 'value': '{{event.args |> head}}', 'options': {'client_id': name}}}],
            'consumers': [{'topics': [name], 'client_id': name, 'start': 'earliest', 'action': {'realm': 'shop', 'topic': f'back.{name}'}}]})
    node.call('rabbitmq.load', {
        'name': 'loop', 'realm': 'shop',
        'out': [{'topic': 'out', 'exchange': '', 'routing_key': 'out', 'durable': True}],
        'in': [{'queue': 'back', 'topic': 'back.rabbitmq'}]})
    node.call('postgres.load', {'name': 'rows', 'realm': 'shop'})
    await_converged(lambda: node.call('cluster.status'), NAMES)


def run(messages: int) -> Iterator[str]:
    """Yields a line for each step that has succeeded."""
    with contextlib.ExitStack() as stack:
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix='rotation-')))
        old, new = Generation(folder, 'ann'), Generation(folder, 'bob')
        old.write('brokers.crt', authorities(old))
        new.write('brokers.crt', authorities(old, new))
        kafka = stack.enter_context(contextlib.closing(RotatingKafka(folder, old, new)))
        service = stack.enter_context(contextlib.closing(RotatingService(old, new)))
        rabbit = stack.enter_context(RotatingRabbit(old, new))
        database = stack.enter_context(RotatingDatabase(old, new))
        kafka.await_start()

        mount, file = folder / 'mounted', folder / 'starling.yaml'
        old.mount(mount)
        file.write_text(_configuration(mount, old, kafka, rabbit, database), encoding='utf-8')
        cluster = stack.enter_context(Cluster())
        nodes = [cluster.add(name, AdministeredNode([SHOP])) for name in NAMES]
        for node in nodes:
            node.config_file = file
        cluster.start()

        def logs() -> list[str]:
            return [each.log_file.read_text(encoding='utf-8') for each in nodes]

        try:
            _load_documents(nodes[0], service)
            traffic = stack.enter_context(Traffic(nodes, database, service.delivered))
            traffic.await_more(messages)
            yield 'the old credentials work'

            as_old_user = kafka.clients('renamed')
            assert as_old_user
            new.mount(mount)
            until(lambda: all('rotated credentials are in use' in log for log in logs()), 'the nodes notice the files')
            file.write_text(_configuration(mount, new, kafka, rabbit, database), encoding='utf-8')
            assert [node.call('node.reload') for node in nodes] == [{'restart': []}] * len(nodes)
            until(lambda: as_old_user.isdisjoint(kafka.clients('renamed')), "the old Kafka user's connections close")
            traffic.await_more(messages)
            yield 'the files are rotated without a signal, and the user names with a reload'

            for partner in (service, rabbit, database, kafka):
                partner.revoke()
            traffic.await_more(messages)
            traffic.finish()
            yield 'the old credentials are revoked'
        except AssertionError as failure:
            failure.add_note('\n'.join(node.log() for node in nodes))
            raise

        assert not service.refused, service.refused
        assert all(node.is_running() for node in nodes)
        assert not any(each.password in log for each in (old, new) for log in logs())
        yield f'connector: {traffic.sent} calls, none failed'
        for route, numbers in traffic.received.items():
            yield f'{route}: {len(set(numbers))} of {traffic.sent} messages, {len(numbers) - len(set(numbers))} repeated'
