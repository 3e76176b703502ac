"""A message that violates an enforced contract is kept, whatever the queue's settings are."""

import json

import pika
import pytest

from e2e.rabbitmq.broker import DEADLINE, until
from test_losses import load, pause, send


@pytest.fixture(scope='module', autouse=True)
def numbers_only(shop):
    shop.call('contract.load', 'shop', {'name': 'numbers', 'topics': {'durable.{name}': {'payload': {'type': 'integer'}}}})
    shop.call('validation.load', 'shop', {'mode': 'enforce'})


@pytest.fixture
def without_permission(broker):
    broker.control('set_permissions', 'guest', r'^(?!strict\.dead$)', '.*', '.*')
    yield
    broker.control('set_permissions', 'guest', '.*', '.*', '.*')


def dead_letter(channel, queue):
    _, properties, body = next(channel.consume(f'{queue}.dead', auto_ack=True, inactivity_timeout=DEADLINE))
    channel.cancel()
    return properties, json.loads(body)


@pytest.mark.parametrize('kind', ['quorum', 'stream'])
def test_an_invalid_message_moves_aside_from_a_queue_without_a_dead_letter_exchange(shop, channel, kind):
    channel.queue_declare(kind, durable=True, arguments={'x-queue-type': kind})
    load(shop, kind, **{'in': [{'queue': kind, 'topic': f'durable.{kind}'}]})
    shop.await_status(kind, state='idle')

    send(channel, kind, 1)
    channel.basic_publish('', kind, '"two"', pika.BasicProperties(message_id='m2', expiration='900000', headers={'origin': 'till'}))
    send(channel, kind, 3)

    assert shop.stored(f'durable.{kind}', 3) == [1, 3]
    properties, body = dead_letter(channel, kind)
    assert (body, properties.message_id, properties.expiration, properties.headers['origin']) == ('two', 'm2', None, 'till')
    assert properties.headers['x-starling-reason'] == f'it violates the contract of durable.{kind}'
    shop.await_status(kind, lost_by_cause={'rejected': 1}, last_error=f'{kind}.dead', problem=None)


def test_an_invalid_message_is_rejected_from_a_queue_that_the_rule_declares(shop, channel):
    load(shop, 'own', **{'in': [{'queue': 'own', 'topic': 'durable.own', 'declare': {}}]})
    shop.await_status('own', state='idle')

    send(channel, 'own', 'one', 2)

    assert shop.stored('durable.own', 2) == [2]
    assert dead_letter(channel, 'own')[1] == 'one'


@pytest.mark.usefixtures('without_permission')
@pytest.mark.long
def test_a_message_that_cannot_move_aside_does_not_use_up_the_delivery_limit(shop, channel):
    channel.queue_declare('strict', durable=True, arguments={'x-queue-type': 'quorum', 'x-delivery-limit': 1})
    channel.confirm_delivery()
    send(channel, 'strict', 1, 'two', 3)
    load(shop, 'strict', **{'in': [{'queue': 'strict', 'topic': 'durable.strict'}]})

    for _ in range(3):
        shop.await_status('strict', problem='cannot be moved to the queue strict.dead: ACCESS_REFUSED')
        pause(shop, 'strict')
        until(lambda: channel.queue_declare('strict', passive=True).method.consumer_count == 0, 'no consumer')
        shop.call('rabbitmq.resume', 'strict')
    shop.call('validation.load', 'shop', {'uri': 'durable.{name}', 'mode': 'warn'})

    assert shop.stored('durable.strict', 3) == [1, 'two', 3]
