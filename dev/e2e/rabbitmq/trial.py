"""Messages cross in both directions while the broker and a node fail. None may be lost or reordered."""

import json
from collections.abc import Callable, Iterator
from typing import Any

import pika

from e2e.rabbitmq.broker import Broker, until
from e2e.rabbitmq.shop import Shop, messages
from harness.cluster import Cluster
from harness.node import await_converged

RULE = {
    'name': 'trial',
    'realm': 'shop',
    'out': [{'topic': 'durable.trial.out', 'exchange': '', 'routing_key': 'trial.out', 'durable': True}],
    'in': [{'queue': 'trial.in', 'topic': 'durable.trial.in', 'declare': {'type': 'quorum'}}],
}
PHASES = 4


def _enqueue(broker: Broker, numbers: range) -> None:
    """Returns when RabbitMQ has all messages: it confirms the last one after the others."""
    channel = broker.channel()
    for number in numbers:
        if number == numbers[-1]:
            channel.confirm_delivery()
        channel.basic_publish('', 'trial.in', json.dumps(number), pika.BasicProperties(message_id=str(number), delivery_mode=2))
    channel.connection.close()


def _compare(direction: str, arrived: list[Any], total: int) -> str:
    first_arrivals = list(dict.fromkeys(arrived))
    missing = sorted(set(range(total)) - set(arrived))
    assert not missing, f'{direction}: {len(missing)} are lost, starting with {missing[:10]}'
    assert first_arrivals == list(range(total)), f'{direction}: the order has changed'
    return f'{direction}: all {total} arrived in order, with {len(arrived) - total} duplicates'


def faults(broker: Broker, total: int, restart: Callable[[], None]) -> Iterator[str]:
    """Runs the trial on a cluster of two nodes, and yields its results. `restart` restarts the broker."""
    size = total // PHASES
    phases = [range(first, first + size) for first in range(0, size * PHASES, size)]
    with Cluster() as cluster:
        a, b = (cluster.add(name, Shop(broker)).start() for name in 'ab')
        channel = broker.channel()
        channel.queue_declare('trial.out', durable=True, arguments={'x-queue-type': 'quorum'})
        channel.connection.close()
        a.call('rabbitmq.load', RULE)
        await_converged(lambda: a.call('cluster.status'), ['a', 'b'])
        owner, other = (a, b) if a.await_status('trial', state='idle')['node'] == 'a' else (b, a)

        def interrupt(numbers: range, fault: Callable[[], None]) -> None:
            """Builds a backlog in both directions, and injects a fault when it begins to flow."""
            other.call('rabbitmq.pause', 'trial')
            other.await_status('trial', state='paused')
            other.publish('durable.trial.out', list(numbers))
            _enqueue(broker, numbers)
            other.call('rabbitmq.resume', 'trial')
            until(lambda: other.status('trial')['pending'] < len(numbers), 'the backlog flows')
            fault()
            other.await_status('trial', pending=0, in_flight=0, problem=None)

        interrupt(phases[0], restart)
        yield 'the broker has restarted'

        _enqueue(broker, phases[1])
        broker.control('set_vm_memory_high_watermark', '0.000001')
        other.publish('durable.trial.out', list(phases[1]))
        other.await_status('trial', state='blocked', problem='RabbitMQ is blocking publishers: low on memory')
        other.stored('durable.trial.in', phases[1][-1])
        broker.control('set_vm_memory_high_watermark', '0.6')
        other.await_status('trial', pending=0, problem=None)
        yield 'a memory alarm has blocked only the outgoing events'

        interrupt(phases[2], owner.kill)
        yield 'the node that ran the rule was killed'

        other.publish('durable.trial.out', list(phases[3]))
        _enqueue(broker, phases[3])
        last = phases[3][-1]
        yield _compare('to RabbitMQ', messages(broker.channel(), 'trial.out', last), last + 1)
        yield _compare('from RabbitMQ', other.stored('durable.trial.in', last), last + 1)
        assert other.status('trial')['lost'] == 0
