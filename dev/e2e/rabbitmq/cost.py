"""The CPU time of a node that drains a backlog in each direction, beside that of RabbitMQ's bare Java client."""

import os
import pathlib
import statistics
import subprocess
import time
from collections.abc import Callable, Iterator

from broker import Broker
from node import COMMAND
from shop import Shop

ROUNDS = 5
WARM_UP = 2
OUT = {'name': 'out', 'realm': 'shop', 'paused': True, 'out': [{'topic': 'durable.cost', 'exchange': '', 'routing_key': 'cost', 'durable': True}]}
IN = {'name': 'in', 'realm': 'shop', 'paused': True, 'in': [{'queue': 'bare', 'topic': 'live.cost'}]}


def _microseconds(pid: int, total: int, work: Callable[[], None]) -> float:
    def used() -> float:
        fields = pathlib.Path(f'/proc/{pid}/stat').read_text(encoding='utf-8').rsplit(')', 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')

    before = used()
    work()
    return (used() - before) / total * 1e6


def compare(broker: Broker, total: int) -> Iterator[str]:
    lib = COMMAND.parents[1] / 'lib'
    java = pathlib.Path(os.environ['JAVA_HOME'], 'bin/java') if 'JAVA_HOME' in os.environ else 'java'
    command = [java, '-cp', f'{lib}/rabbitmq/*:{lib}/*', pathlib.Path(__file__).with_name('BareClient.java'), str(broker.port)]
    channel = broker.channel()
    channel.queue_declare('cost', durable=True)
    with Shop(broker) as shop, subprocess.Popen(list(map(str, command)), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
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
            shop.await_status(rule, in_flight=0)
            shop.call('rabbitmq.pause', rule)
            return microseconds

        shop.call('rabbitmq.load', [OUT, IN])
        rounds = []
        for _ in range(ROUNDS):
            shop.publish('durable.cost', [{'number': number, 'item': 'tea'} for number in range(total)])
            sent = bridge('out', 'cost', total)
            channel.queue_purge('cost')
            bare_sent, bare_received = bare('send'), bare('receive')
            bare('send')
            rounds.append((sent, bare_sent, bridge('in', 'bare', 0), bare_received))
        sent, bare_sent, received, bare_received = map(statistics.median, zip(*rounds[WARM_UP:], strict=True))
    yield f'to RabbitMQ: {sent:.1f} µs per message, {sent / bare_sent:.2f} times the bare client ({bare_sent:.1f} µs)'
    yield f'from RabbitMQ: {received:.1f} µs per message, {received / bare_received:.2f} times the bare client ({bare_received:.1f} µs)'
