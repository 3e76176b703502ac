"""Rules against RabbitMQ, with pika on the other side."""

import json

import pika
import pytest

from e2e.rabbitmq.broker import DEADLINE, MESSAGE_SIZE, until
from e2e.rabbitmq.shop import Shop, messages
from harness.wire import PUBLISH, RefusedError

TRACE = '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01'


def load(shop, name, **keys):
    shop.call('rabbitmq.load', {'name': name, 'realm': 'shop', **keys})


def bind(channel, name, key='#'):
    channel.exchange_declare(name, 'topic', durable=True)
    channel.queue_declare(name, durable=True)
    channel.queue_bind(name, name, key)


def take(channel, queue):
    return until(lambda: (got := channel.basic_get(queue, auto_ack=True))[0] and got, f'a message in {queue}')


def test_expressions_and_trace_context_in_both_directions(shop, channel):
    bind(channel, 'mapped')
    out = {'topic': 'live.mapped', 'exchange': 'mapped', 'routing_key': '"sold.{{event.kwargs.region}}"', 'body': '{{event.kwargs.note}}',
           'encoding': 'text', 'headers': {'count': '{{event.kwargs.count}}'}, 'properties': {'type': 'sale', 'priority': 3}}
    into = {'queue': 'mapped.in', 'topic': '"live.{{message.headers.kind}}"', 'kwargs': {'price': '{{message.body.price}}'}, 'declare': {}}
    load(shop, 'mapped', out=[out], **{'in': [into]})
    shop.await_status('mapped', state='idle')

    with shop.session() as session:
        session.subscribe('live.price')
        session.send(PUBLISH, session.next(), {'x_traceparent': TRACE}, 'live.mapped', [], {'region': 'süd', 'note': 'tea', 'count': 2})
        headers = {'kind': 'price', 'traceparent': TRACE}
        channel.basic_publish('', 'mapped.in', '{"price": 1.5}', pika.BasicProperties(headers=headers))
        event = session.receive(DEADLINE)

    delivery, properties, body = take(channel, 'mapped')
    assert (delivery.routing_key, body, properties.type, properties.priority) == ('sold.süd', b'tea', 'sale', 3)
    assert (properties.headers['count'], properties.headers['traceparent']) == (2, TRACE)
    assert event[5] == {'price': 1.5}
    assert TRACE in event[3].values()


def test_a_missing_exchange_blocks_only_its_own_entry(shop, channel):
    bind(channel, 'present')
    load(shop, 'two', out=[{'topic': f'durable.{name}', 'exchange': name, 'durable': True} for name in ('absent', 'present')])
    shop.publish('durable.absent', [1, 2, 3])
    shop.publish('durable.present', [4])

    assert messages(channel, 'present', 4) == [4]
    shop.await_status('two', state='blocked', problem="topic durable.absent: NOT_FOUND - no exchange 'absent'", pending=3)
    until(lambda: 'rabbitmq_blocked' in str(shop.call('alarm.list')), 'the alarm')

    channel.exchange_declare('absent', 'topic', durable=True)
    shop.await_status('two', problem='no queue is bound', pending=3)
    bind(channel, 'absent')
    assert messages(channel, 'absent', 3) == [1, 2, 3]
    shop.await_status('two', problem=None, pending=0, lost=0)
    until(lambda: 'rule two is blocked' not in str(shop.call('alarm.list')), 'the end of the alarm')


def test_an_oversized_event_waits_until_the_rule_has_a_dead_letter_topic(shop, channel):
    bind(channel, 'large')
    entry = {'topic': 'durable.large', 'exchange': 'large', 'durable': True}
    large = 'x' * MESSAGE_SIZE
    load(shop, 'large', out=[entry])
    shop.publish('durable.large', [1, large, 2])
    shop.await_status('large', state='blocked', problem='larger than configured max size', pending=2)
    with pytest.raises(RefusedError, match='would discard 2 waiting events'):
        shop.call('rabbitmq.delete', 'large')

    load(shop, 'large', out=[{**entry, 'dead_letter': 'durable.failed'}])

    assert list(dict.fromkeys(messages(channel, 'large', 2))) == [1, 2]
    assert shop.stored('durable.failed', large) == [large]
    shop.await_status('large', dead_letters=1, lost=0, pending=0)


def test_unroutable_live_events_are_counted_and_hold_up_no_others(shop, channel):
    bind(channel, 'some', 'live.some.bound')
    load(shop, 'some', out=[{'topic': 'live.some.', 'match': 'prefix', 'exchange': 'some'}])
    shop.await_status('some', state='idle')

    shop.publish('live.some.unbound', [0] * 50)
    shop.publish('live.some.' + 'long' * 70, [0])
    shop.publish('live.some.bound', [1, 2])

    assert messages(channel, 'some', 2) == [1, 2]
    shop.await_status('some', lost_by_cause={'undeliverable': 51}, sent=2)


def test_poison_is_dead_lettered_and_duplicates_are_dropped(broker, channel):
    with Shop(broker, limits__message_size='64KiB') as small:
        load(small, 'poison', **{'in': [{'queue': 'poison', 'topic': 'durable.poison', 'declare': {}}]})
        small.await_status('poison', state='idle')
        large = json.dumps('x' * 500_000)

        for message_id, body in [('a', '1'), ('b', '{broken'), ('c', large), ('a', '1'), ('d', '2')]:
            channel.basic_publish('', 'poison', body, pika.BasicProperties(message_id=message_id))

        assert small.stored('durable.poison', 2) == [1, 2]
        assert [take(channel, 'poison.dead')[2].decode() for _ in range(2)] == ['{broken', large]
        small.await_status('poison', lost_by_cause={'rejected': 2}, last_error='500002 bytes', received=2, skipped=1)


def test_nothing_returns_to_where_it_came_from(shop, channel):
    bind(channel, 'loop')
    into = {'queue': 'loop.in', 'topic': 'durable.loop', 'declare': {'bindings': [{'exchange': 'loop'}]}}
    load(shop, 'loop', out=[{'topic': 'durable.loop', 'exchange': 'loop', 'durable': True}], **{'in': [into]})
    shop.await_status('loop', state='idle')

    shop.publish('durable.loop', ['ours'])
    shop.await_status('loop', sent=1)
    channel.basic_publish('loop', 'key', '"theirs"')
    shop.await_status('loop', received=1)
    shop.publish('durable.loop', ['last'])

    assert messages(channel, 'loop', 'last') == ['ours', 'theirs', 'last']
    assert shop.stored('durable.loop', 'last') == ['ours', 'theirs', 'last']
    shop.await_status('loop', skipped_by_cause={'duplicate': 0, 'echo': 3, 'receiver_lists': 0})


def test_a_skipped_event_that_is_read_again_is_counted_once(shop, channel):
    entry = {'topic': 'durable.reread', 'exchange': 'reread.absent', 'durable': True}
    bind(channel, 'reread')
    load(shop, 'reread', out=[entry])
    shop.publish('durable.reread', [1])
    with shop.session() as session:
        session.send(PUBLISH, session.next(), {'acknowledge': True, 'eligible_authrole': ['others']}, 'durable.reread', ['skipped'])
        session.receive(DEADLINE)
    shop.publish('durable.reread', [2])
    shop.await_status('reread', state='blocked', pending=3)

    load(shop, 'reread', out=[{**entry, 'exchange': 'reread'}])

    assert messages(channel, 'reread', 2) == [1, 2]
    shop.await_status('reread', sent=2, pending=0, skipped=1)


def test_a_full_queue_slows_the_rule_down(shop, channel):
    channel.queue_declare('full', durable=True, arguments={'x-max-length': 2, 'x-overflow': 'reject-publish'})
    load(shop, 'full', out=[{'topic': 'durable.full', 'exchange': '', 'routing_key': 'full', 'durable': True}])
    shop.publish('durable.full', [1, 2, 3, 4])
    shop.await_status('full', problem='has not accepted', pending=2)

    assert sorted(json.loads(take(channel, 'full')[2]) for _ in range(4)) == [1, 2, 3, 4]


@pytest.mark.parametrize(('connection', 'problem'), [('tls', None), ('misnamed', '127.0.0.1 found'), ('untrusted', 'certification path')])
def test_tls_verifies_the_broker(shop, connection, problem):
    load(shop, connection, connection=connection, out=[{'topic': 'live.tls', 'exchange': ''}])

    shop.await_status(connection, state='blocked' if problem else 'idle', problem=problem)
    shop.call('rabbitmq.delete', connection)
