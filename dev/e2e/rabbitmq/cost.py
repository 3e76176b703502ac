"""The CPU time of a node that drains a backlog in each direction, compared with RabbitMQ's bare Java client.

Both send the same messages to a durable queue, and each consumes what the other has sent.
The events are published once, before the first round.
"""

import os
import pathlib
import statistics
import subprocess
import time
from collections.abc import Callable, Iterator

from e2e.rabbitmq.broker import Broker
from e2e.rabbitmq.shop import Shop
from harness import cpu
from harness.node import COMMAND

ROUNDS = 6
WARM_UP = 3
OUT = {'realm': 'shop', 'paused': True, 'out': [{'topic': 'durable.cost', 'exchange': '', 'routing_key': 'cost', 'durable': True}]}
IN = {'name': 'in', 'realm': 'shop', 'paused': True, 'in': [{'queue': 'bare', 'topic': 'live.cost'}]}


def _microseconds(pid: int, total: int, work: Callable[[], None]) -> float:
    before = cpu.seconds_without_compiler(pid)
    work()
    return (cpu.seconds_without_compiler(pid) - before) / total * 1e6


def compare(broker: Broker, total: int) -> Iterator[str]:
    lib = COMMAND.parents[1] / 'lib'
    java = pathlib.Path(os.environ['JAVA_HOME'], 'bin/java') if 'JAVA_HOME' in os.environ else 'java'
    command = [java, cpu.JAVA_OPTION, '-cp', f'{lib}/rabbitmq/*:{lib}/*', pathlib.Path(__file__).with_name('BareClient.java'), broker.port]
    channel = broker.channel()
    channel.queue_declare('cost', durable=True)
    shop = Shop(broker)
    shop.java_options += f' {cpu.JAVA_OPTION}'
    with shop, subprocess.Popen(list(map(str, command)), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
        def bare(verb: str) -> float:
            def work() -> None:
                assert client.stdin
                assert client.stdout
                print(verb, total, file=client.stdin, flush=True)
                assert any(line.startswith(verb) for line in client.stdout)
            return _microseconds(client.pid, total, work)

        def bridge(rule: str, queue: str, left: int) -> float:
            def work() -> None:
                shop.call('rabbitmq.resume', rule)
                while channel.queue_declare(queue, passive=True).method.message_count != left:  # Asking the node would cost it CPU time.
                    time.sleep(0.1)
            microseconds = _microseconds(shop.pid, total, work)
            shop.call('rabbitmq.pause', rule)
            return microseconds

        shop.call('rabbitmq.load', [IN, *({**OUT, 'name': f'out{number}'} for number in range(ROUNDS))])
        shop.publish('durable.cost', [{'number': number, 'item': 'tea'} for number in range(total)])
        rounds = []
        for number in range(ROUNDS):
            sent = bridge(f'out{number}', 'cost', total)
            bare_received = bare('receive')
            bare_sent = bare('send')
            rounds.append((sent, bare_sent, bridge('in', 'bare', 0), bare_received))
            yield 'round {}: out {:.1f} µs (bare {:.1f}), in {:.1f} µs (bare {:.1f})'.format(number + 1, *rounds[-1])
        sent, bare_sent, received, bare_received = map(statistics.median, zip(*rounds[WARM_UP:], strict=True))
    yield f'to RabbitMQ: {sent:.1f} µs per message, {sent / bare_sent:.2f} times the bare client ({bare_sent:.1f} µs)'
    yield f'from RabbitMQ: {received:.1f} µs per message, {received / bare_received:.2f} times the bare client ({bare_received:.1f} µs)'
