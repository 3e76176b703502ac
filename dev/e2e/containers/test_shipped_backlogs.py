"""The RabbitMQ bridge and the PostgreSQL outbox under the shipped limits, with backlogs of twice the heap."""

import json
import pathlib
from collections.abc import Iterator

import pytest

from e2e.containers.shipped import ShippedNode, receive_all
from e2e.postgres.database import Database
from e2e.rabbitmq.broker import Broker
from e2e.rabbitmq.shop import messages
from harness.polling import until

pytestmark = pytest.mark.usefixtures('image')

QUEUES = 32
TABLES = 8
# The content of each message, and further keys of the rule's entries.
MESSAGES = {
    'small': ('x' * 20_000, {}),
    'large': ('x' * 990_000, {}),
    'parsed': ([{'item': 'green tea', 'count': 1000}] * 3000, {'args': ['{{message.body}}']}),
}


@pytest.fixture(scope='module')
def rabbitmq() -> Iterator[Broker]:
    with Broker() as broker:
        yield broker


@pytest.mark.parametrize('kind', MESSAGES)
def test_rabbitmq(rabbitmq: Broker, tmp_path: pathlib.Path, kind: str) -> None:
    content, mapping = MESSAGES[kind]
    encoded = json.dumps(content)
    queues = [f'{kind}.{index}' for index in range(QUEUES)]
    channel = rabbitmq.channel()
    with channel.connection, ShippedNode(tmp_path, rabbitmq={'connections': {'default': {'urls': [rabbitmq.url]}}}) as node:
        for queue in (kind, *queues):
            channel.queue_declare(queue, durable=True)
        numbers = node.backlog(len(encoded))
        for number in numbers:
            channel.basic_publish('', queues[number % QUEUES], f'{{"number": {number}, "content": {encoded}}}')
        node.call('rabbitmq.load', {'name': 'out', 'realm': 'shop', 'out': [{'topic': 'durable.out', 'durable': True, 'exchange': '', 'routing_key': kind}]})

        with node.session() as session:
            session.publish('durable.out', [content])
            assert messages(channel, kind, content) == [content]

            session.subscribe('com.in')
            node.call('rabbitmq.load', {'name': 'in', 'realm': 'shop', 'in': [{'queue': queue, 'topic': 'com.in', **mapping} for queue in queues]})
            receive_all(session, numbers)


@pytest.mark.parametrize('row_size', [20_000, 2_000_000])
def test_postgres(tmp_path: pathlib.Path, row_size: int) -> None:
    tables = [f'outbox{index}' for index in range(TABLES)]
    with Database() as database, ShippedNode(tmp_path, postgres={'connections': {'default': {'url': database.url}}}) as node:
        numbers = node.backlog(row_size)
        for index, table in enumerate(tables):
            database.create_outbox(table)
            database.sql(f"""
                INSERT INTO {table} (topic, args)
                SELECT 'durable.in', json_build_array(json_build_object('number', number, 'content', repeat('x', {row_size})))
                FROM generate_series({index}, {numbers[-1]}, {TABLES}) number""")

        for table in tables:
            node.call('postgres.load', {'name': table, 'realm': 'shop', 'table': table})
        with node.session() as subscriber:
            subscriber.subscribe('durable.in', x_after='earliest')
            receive_all(subscriber, numbers)
        until(lambda: all(map(database.is_empty, tables)), 'empty tables', pause=1)
