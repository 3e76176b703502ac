"""No message is dropped or multiplied without a count."""

import json
from typing import Any

import pika
import pytest

from e2e.rabbitmq.broker import DEADLINE, Broker, until
from e2e.rabbitmq.shop import Shop, messages


def load(shop, name, **keys):
    shop.call('rabbitmq.load', {'name': name, 'realm': 'shop', **keys})


def send(channel, queue, *values):
    for value in values:
        channel.basic_publish('', queue, json.dumps(value))


def pause(shop, rule):
    shop.call('rabbitmq.pause', rule)
    until(lambda: 'in_flight' not in shop.status(rule), f'{rule} has stopped')


def test_our_dead_letters_and_replies_with_our_headers_are_no_echoes(shop, channel):
    channel.queue_declare('answers', durable=True)
    channel.queue_declare('jobs', durable=True, arguments={'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'answers'})
    out = {'topic': 'durable.jobs', 'exchange': '', 'routing_key': 'jobs', 'durable': True}
    load(shop, 'jobs', out=[out], **{'in': [{'queue': 'answers', 'topic': 'durable.answers'}]})
    shop.publish('durable.jobs', ['rejected', 'answered'])
    jobs = channel.consume('jobs', inactivity_timeout=DEADLINE)
    (rejected, _, _), (_, request, _) = next(jobs), next(jobs)

    channel.basic_reject(rejected.delivery_tag, requeue=False)
    channel.basic_publish('', 'answers', '"reply"', pika.BasicProperties(headers=request.headers))
    send(channel, 'answers', 'last')

    assert 'reply' in shop.stored('durable.answers', 'last')
    assert 'rejected' in shop.stored('durable.answers', 'rejected')
    shop.await_status('jobs', received=3, skipped=0)


def test_a_stream_continues_after_a_pause(shop, channel):
    channel.queue_declare('stream', durable=True, arguments={'x-queue-type': 'stream'})
    channel.confirm_delivery()
    load(shop, 'stream', **{'in': [{'queue': 'stream', 'topic': 'durable.stream'}]})
    shop.await_status('stream', state='idle')

    for first in (1, 4):  # The first pause begins before the rule knows an offset.
        pause(shop, 'stream')
        send(channel, 'stream', first)
        shop.call('rabbitmq.resume', 'stream')
        until(lambda: shop.status('stream')['state'] in ('idle', 'flowing'), 'the rule runs')
        send(channel, 'stream', first + 1, first + 2)
        assert shop.stored('durable.stream', first + 2) == list(range(1, first + 3))

    channel.basic_publish('', 'stream', '{broken')
    send(channel, 'stream', 7)
    assert shop.stored('durable.stream', 7) == list(range(1, 8))
    shop.await_status('stream', lost_by_cause={'rejected': 1}, problem=None)


def test_pausing_a_blocked_rule_does_not_use_up_the_delivery_limit(shop, channel):
    history = {'uri': 'durable.held', 'durable': True, 'copies': 2}
    shop.call('history.set', 'shop', {**history, 'copies_missing': 'refuse'})
    channel.queue_declare('held', durable=True, arguments={'x-queue-type': 'quorum', 'x-delivery-limit': 2})
    channel.confirm_delivery()
    send(channel, 'held', 1, 2, 3)
    load(shop, 'held', **{'in': [{'queue': 'held', 'topic': '"durable.{{message.routing_key}}"'}]})

    for _ in range(5):
        shop.await_status('held', problem='durable.held')
        pause(shop, 'held')
        until(lambda: channel.queue_declare('held', passive=True).method.consumer_count == 0, 'no consumer')
        shop.call('rabbitmq.resume', 'held')
    shop.call('history.set', 'shop', {**history, 'copies_missing': 'accept'})
    send(channel, 'held', 4)

    assert shop.stored('durable.held', 4) == [1, 2, 3, 4]


def test_a_full_queue_behind_a_fanout_exchange_need_not_cause_duplicates(shop, channel):
    channel.exchange_declare('fan', 'fanout', durable=True)
    for queue, arguments in [('fan.full', {'x-max-length': 1, 'x-overflow': 'reject-publish'}), ('fan.free', {})]:
        channel.queue_declare(queue, durable=True, arguments=arguments)
        channel.queue_bind(queue, 'fan')
    entry = {'topic': 'durable.fan', 'exchange': 'fan', 'durable': True}
    load(shop, 'fan', out=[{**entry, 'on_nack': 'fail', 'dead_letter': 'durable.refused'}])

    shop.publish('durable.fan', [1, 2, 3, 4])

    assert messages(channel, 'fan.free', 4) == [1, 2, 3, 4]
    assert shop.stored('durable.refused', 4) == [2, 3, 4]
    shop.await_status('fan', resent=0, lost=0, pending=0)


def test_declare_binds_a_queue_that_exists_with_other_arguments(shop, channel):
    channel.exchange_declare('existing', 'topic', durable=True)
    channel.queue_declare('existing', durable=True, arguments={'x-queue-type': 'quorum'})
    load(shop, 'existing', **{'in': [{'queue': 'existing', 'topic': 'durable.existing', 'declare': {'bindings': [{'exchange': 'existing'}]}}]})
    assert until(lambda: (problem := shop.status('existing').get('problem', 'connecting')) != 'connecting' and [problem], 'an attempt') == [None]

    channel.basic_publish('existing', 'key', '1')

    assert shop.stored('durable.existing', 1) == [1]


def test_a_durable_topic_survives_an_outage_and_a_restart_of_its_rule_by_default(shop: Shop, broker: Broker) -> None:
    def channel() -> Any:
        opened = broker.channel()
        for queue in ('first', 'second'):
            opened.queue_declare(queue, durable=True)
        return opened

    channel().connection.close()
    shop.publish('durable.outage', ['earlier'])
    load(shop, 'outage', out=[{'topic': 'durable.outage', 'exchange': '', 'routing_key': queue} for queue in ('first', 'second')])
    shop.await_status('outage', state='idle')

    broker.control('stop_app')
    try:
        shop.publish('durable.outage', list(range(10)))
        pause(shop, 'outage')
    finally:
        broker.control('start_app')
    shop.call('rabbitmq.resume', 'outage')
    assert shop.status('outage')['lost'] == 0

    after = channel()
    assert [messages(after, queue, 9) for queue in ('first', 'second')] == [list(range(10))] * 2
    after.connection.close()


def depth(channel: Any, queue: str) -> int:
    return int(channel.queue_declare(queue, passive=True).method.message_count)


def test_a_wrong_field_in_a_rule_moves_every_message_to_the_dead_queue(shop: Shop, channel: Any) -> None:
    channel.queue_declare('typo', durable=True)
    orders = [{'order': number} for number in range(1000)]
    send(channel, 'typo', *orders, {'order_id': 'right'})

    load(shop, 'typo', **{'in': [{'queue': 'typo', 'topic': 'durable.typo', 'args': ['{{message.body.order_id}}']}]})

    assert shop.stored('durable.typo', 'right') == ['right']
    assert messages(channel, 'typo.dead', orders[-1]) == orders
    shop.await_status('typo', lost_by_cause={'rejected': 1000}, last_error='typo.dead', problem=None)


def test_an_entry_can_leave_its_messages_to_a_dead_letter_exchange(shop: Shop, channel: Any) -> None:
    channel.queue_declare('parked', durable=True)
    channel.queue_declare('policy', durable=True, arguments={'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'parked'})
    send(channel, 'policy', 'unfit', {'id': 1})

    load(shop, 'policy', **{'in': [{'queue': 'policy', 'topic': 'durable.policy', 'args': ['{{message.body.id}}'], 'on_failure': 'reject'}]})

    assert shop.stored('durable.policy', 1) == [1]
    assert messages(channel, 'parked', 'unfit') == ['unfit']
    with pytest.raises(pika.exceptions.ChannelClosedByBroker, match='NOT_FOUND'):
        depth(channel.connection.channel(), 'policy.dead')


def test_an_oversized_message_is_rejected_and_not_copied_without_its_body(broker: Broker, channel: Any) -> None:
    channel.queue_declare('large.parked', durable=True)
    channel.queue_declare('oversized', durable=True, arguments={'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'large.parked'})
    large = 'x' * 100_000
    send(channel, 'oversized', {'id': 1}, 'unfit', large, {'id': 2})

    with Shop(broker, limits__message_size='64KiB') as small:
        load(small, 'oversized', **{'in': [{'queue': 'oversized', 'topic': 'durable.oversized', 'args': ['{{message.body.id}}']}]})
        assert small.stored('durable.oversized', 2) == [1, 2]

    assert messages(channel, 'large.parked', large) == [large]
    assert depth(channel, 'oversized.dead') == 1


@pytest.mark.parametrize(('queue', 'remedy', 'published'), [
    ('corrected', {'args': ['{{message.body.order}}']}, [1, 2, 3]),
    ('rejecting', {'on_failure': 'reject'}, [1, 3]),
])
def test_a_user_who_may_only_read_loses_nothing_until_the_rule_is_edited(
        shop: Shop, broker: Broker, channel: Any, queue: str, remedy: dict[str, Any], published: list[int]) -> None:
    channel.queue_declare(queue, durable=True, arguments={'x-queue-type': 'quorum', 'x-delivery-limit': 1})
    channel.confirm_delivery()
    send(channel, queue, {'id': 1, 'order': 1}, {'order': 2}, {'id': 3, 'order': 3})
    entry = {'queue': queue, 'topic': f'durable.{queue}', 'args': ['{{message.body.id}}']}
    broker.control('set_permissions', 'guest', '^$', '^$', '.*')
    try:
        load(shop, queue, **{'in': [entry]})
        for _ in range(3):  # Each delivery would count against the queue's limit.
            shop.await_status(queue, problem='set on_failure: reject')
            pause(shop, queue)
            shop.call('rabbitmq.resume', queue)
        until(lambda: 'on_failure: reject' in str(shop.call('alarm.list')), 'the alarm names the setting')

        load(shop, queue, **{'in': [{**entry, **remedy}]})

        assert shop.stored(f'durable.{queue}', 3) == published
    finally:
        broker.control('set_permissions', 'guest', '.*', '.*', '.*')
