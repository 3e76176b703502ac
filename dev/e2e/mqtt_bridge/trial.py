"""Numbered messages in both directions through failures, and a backlog that exceeds the heap."""

import concurrent.futures
import contextlib
import itertools
import pathlib
import tempfile
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Protocol

from e2e.mqtt_bridge.brokers import Aedes, Mosquitto
from e2e.mqtt_bridge.packets import Client
from e2e.mqtt_bridge.shop import Shop
from e2e.mqtt_bridge.tap import Tap, TlsFront
from harness.admin import AdministeredNode
from harness.cluster import Cluster
from harness.node import await_converged
from harness.polling import until

BATCH = 200
DEADLINE = 300


class Killable(Protocol):
    port: int

    def kill(self) -> None: ...
    def start(self) -> None: ...


class RemoteCluster:
    """Another Starling cluster as the broker. Its sessions survive the kill of the node that the bridge uses."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        cluster = stack.enter_context(Cluster('remote'))
        for name in ('x', 'y'):
            cluster.add(name, AdministeredNode(
                [{'uri': 'remote', 'security_enabled': False}], listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='remote'))
        cluster.start()
        self._node = cluster.nodes[1]
        self._node.keep_ports()
        self.port = int(self._node.ready['listeners']['mqtt'].rsplit(':', 1)[1])

    def kill(self) -> None:
        self._node.kill()

    def start(self) -> None:
        self._node.start()


class Route:
    """One broker, with its rule and its messages."""

    def __init__(self, name: str, broker: Killable, protocol: str) -> None:
        self.name, self.broker, self.protocol = name, broker, protocol
        self.tap = Tap(broker.port, 5 if protocol == '5' else 4)
        self.at_risk: set[int] = set()
        """The incoming messages that the broker accepted before or shortly after it was killed."""

    def secure(self, nodes: Iterable[Shop], folder: pathlib.Path) -> None:
        front, key = TlsFront(self.tap.port, folder), f'mqtt-bridge.connections.{self.name}'
        for node in nodes:
            node.settings.update({f'{key}.urls': f'mqtts://127.0.0.1:{front.port}', f'{key}.tls.ca': front.certificate,
                                  f'{key}.tls.certificate': front.certificate, f'{key}.tls.key': front.key})

    def load(self, node: Shop, extra: int = 0) -> None:
        incoming = [{'topic': f'durable.{self.name}.in', 'remote': 'in'}, {'topic': 'com.extra', 'remote': f'extra{extra}'}]
        node.load(self.name, self.name, protocol=self.protocol, incoming=incoming,
                  out=[{'topic': f'durable.{self.name}.out', 'remote': 'out', 'durable': True}])

    def send(self, node: Shop, numbers: range) -> None:
        """Publishes on both sides. Like any producer, it repeats what was not acknowledged."""
        for start in range(0, len(numbers), BATCH):
            batch = numbers[start:start + BATCH]
            self._send_event(node, batch)
            self._send_messages(batch)

    def _send_event(self, node: Shop, batch: range) -> None:
        rest: list[object] = list(batch)

        def is_sent() -> bool:
            rest[:] = node.publish(f'durable.{self.name}.out', rest)
            return not rest
        until(is_sent, 'the node accepts events', DEADLINE)

    def _send_messages(self, batch: range) -> None:
        def is_sent() -> bool:
            with contextlib.suppress(OSError), Client(self.broker.port) as client:
                client.publish('in', [b'%d' % number for number in batch])
                return True
            return False
        until(is_sent, 'the broker accepts messages', DEADLINE, 0.5)

    def account(self, node: Shop, total: int) -> str:
        until(lambda: total - 1 in self.tap.accepted_by_broker[-BATCH:], lambda: str(node.status(self.name)), DEADLINE)
        published = _first(node.stored(f'durable.{self.name}.out', total - 1))
        assert sorted(published) == list(range(total))
        assert _first(self.tap.accepted_by_broker) == published, f'{self.name}: outgoing messages are missing or reordered'

        stored = node.stored(f'durable.{self.name}.in', total - 1)
        for crossed in (self.tap.accepted_by_broker, stored):
            assert crossed.count(total - 2) == 1, f'{self.name}: messages are multiplied without a fault'
        missing = set(range(total)) - set(stored)
        assert not missing & set(self.tap.accepted_by_bridge), f'{self.name}: the bridge has lost messages that it acknowledged'
        assert missing <= self.at_risk, f'{self.name}: {len(missing - self.at_risk)} are missing without a cause'
        delivered = self.tap.delivered_to_bridge
        unread = iter(delivered)
        assert all(number in unread for number in stored), f'{self.name}: incoming messages are not in the order of their delivery'
        # After a reconnect, aedes sends live messages while it still sends its queue.
        is_reordered = _first(delivered) != sorted(set(delivered))
        assert _first(stored) == sorted(set(stored)) or (is_reordered and self.name == 'aedes'), f'{self.name}: incoming messages are reordered'
        order = 'as the broker reordered them' if is_reordered else 'in order'
        losses = node.status(self.name)['lost_by_cause']
        assert set(losses) == ({'session_lost'} if self.at_risk else set()), losses
        return (f'{self.name}: {total} sent in order, with {len(self.tap.accepted_by_broker) - total} duplicates; {total - len(missing)} received'
                f' {order}, with {len(stored) - len(set(stored))} duplicates; {len(missing)} lost inside the killed broker; reported: {losses}')


def _first(numbers: Sequence[int]) -> list[int]:
    return list(dict.fromkeys(numbers))


def faults(total: int, uses_tls: bool) -> Iterator[str]:
    """Each fault strikes while a share of the messages flows through all three brokers."""
    with contextlib.ExitStack() as stack:
        routes = [Route('mosquitto', stack.enter_context(Mosquitto()), '5'), Route('aedes', stack.enter_context(Aedes()), '3.1.1'),
                  Route('starling', RemoteCluster(stack), '5')]
        cluster = stack.enter_context(Cluster())
        nodes = {name: cluster.add(name, Shop({route.name: f'mqtt://127.0.0.1:{route.tap.port}' for route in routes})) for name in 'abc'}
        if uses_tls:
            folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix='certificates-')))
            for route in routes:
                route.secure(nodes.values(), folder)
        cluster.start()
        for node in nodes.values():
            node.keep_ports()
        for route in routes:
            stack.callback(route.tap.close)
            route.load(nodes['a'])
        await_converged(lambda: nodes['a'].call('cluster.status'), nodes)
        bounds = [total * share // 7 for share in range(8)]
        shares = itertools.starmap(range, itertools.pairwise(bounds))

        def during(fault: Callable[[], None], node: Shop) -> range:
            numbers = next(shares)
            for route in routes:
                node.await_health(route.name)
            with concurrent.futures.ThreadPoolExecutor(len(routes)) as pool:
                sending = [pool.submit(route.send, node, numbers) for route in routes]
                until(lambda: any(route.tap.accepted_by_broker[-1:] >= [numbers[len(numbers) // 5]] for route in routes), 'traffic', DEADLINE, 0.01)
                fault()
                for each in sending:
                    each.result()
            return numbers

        def kill_brokers() -> None:
            for route in routes:
                route.broker.kill()
            for route in routes:
                route.broker.start()

        def silence() -> None:
            for route in routes:
                route.tap.is_silent = True
            for route in routes:
                nodes['a'].await_status(route.name, state='blocked', problem='answer')
                route.tap.is_silent = False

        def edit() -> None:
            for route in routes:
                route.load(nodes['a'], extra=1)

        exposed = during(kill_brokers, nodes['a'])
        for route in routes[:2]:
            route.at_risk.update(exposed)
        yield 'killed the brokers'
        for name, other in ('ab', 'bc', 'ca'):
            owned = [route.name for route in routes if nodes[other].status(route.name)['node'] == name]
            during(nodes[name].kill, nodes[other])
            for route in routes:
                _await_takeover(nodes[other], route.name, name)
            nodes[name].settings['cluster.join'] = nodes[other].ready['listeners']['cluster']
            nodes[name].start()
            yield f'killed node {name}, which ran {owned}'
        during(silence, nodes['a'])
        yield 'silenced the links'
        during(edit, nodes['a'])
        yield 'edited the rules'
        during(lambda: None, nodes['a'])
        for route in routes:
            yield route.account(nodes['a'], total)


def _await_takeover(node: Shop, rule: str, killed: str) -> None:
    until(lambda: node.status(rule)['node'] != killed, f'another node runs {rule}', DEADLINE, 0.5)


def backlog() -> str:
    """A node with 192 MiB of heap returns to 384 MiB in its history, and to as much at the broker."""
    count, padding = 3072, 'x' * (128 << 10)
    with Mosquitto() as broker:
        node = Shop({'default': f'mqtt://127.0.0.1:{broker.port}'})
        node.java_options += ' -Xmx192m'
        with node, Client(broker.port, 'out') as subscriber, Client(broker.port) as publisher, Client(node.mqtt_port, 'com/in') as receiver:
            node.load('backlog', 'default', out=[{'topic': 'durable.out', 'remote': 'out', 'durable': True}],
                      incoming=[{'topic': 'com.in', 'remote': 'in'}])
            node.await_health('backlog')
            node.call('mqtt_bridge.pause', 'backlog')
            node.await_status('backlog', state='paused')
            for start in range(0, count, 8):
                values = [f'n{number} {padding}' for number in range(start, start + 8)]
                assert not node.publish('durable.out', values)
                publisher.publish('in', [value.encode() for value in values])

            def read(client: Client) -> list[int]:
                return [int(client.take().payload.split()[0][1:]) for _ in range(count)]

            node.call('mqtt_bridge.resume', 'backlog')
            with concurrent.futures.ThreadPoolExecutor() as pool:
                assert list(pool.map(read, (subscriber, receiver))) == [list(range(count))] * 2
            node.await_status('backlog', lost=0, sent=count, received=count)
    return f'with 192 MiB of heap, {count * len(padding) >> 20} MiB arrived in order in each direction'
