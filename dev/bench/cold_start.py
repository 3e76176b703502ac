"""Measures the CPU time of a new node in its first ten seconds under a fixed load, for several packaged trees.

    dev/run cold-start OLD_TREE NEW_TREE 'NEW_TREE -XX:AOTMode=off'

A variant is a tree, optionally followed by JVM options. Each load gets a new node of every variant. These nodes run at the same time, and
receive each batch of requests in turn. A busy machine therefore makes the run longer, but does not change the work.
"""

import argparse
import contextlib
import itertools
import json
import pathlib
import resource
import shutil
import socket
import ssl
import statistics
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

import logins
from durable import HISTORIES, ORDERS, REALM, arrivals
from durable_load import PAYLOAD_BYTES
from harness.cpu import compiler_seconds, cpu_seconds
from harness.memory import resident_mebibytes
from harness.mqtt_packets import connect, subscribe
from harness.node import Node, run_command
from harness.wire import (
    CALL,
    INVOCATION,
    MSGPACK,
    PUBLISH,
    PUBLISHED,
    REGISTER,
    REGISTERED,
    RESULT,
    SUBSCRIBE,
    SUBSCRIBED,
    YIELD,
    RawSocket,
    Session,
    WebSocket,
)

REALMS = json.dumps([{'uri': REALM, 'security_enabled': False, 'event_history': HISTORIES}])
BATCHES_PER_SECOND = 100
SECONDS = 10
LOGINS_PER_BATCH = 3
DEVICES = LOGINS_PER_BATCH * BATCHES_PER_SECOND * SECONDS
SUBSCRIPTIONS = 5
CONCURRENT_LOGINS = 60
PAYLOAD = ['x' * PAYLOAD_BYTES]
PROCEDURE = 'com.example.echo'
ACCEPTED_AND_SUBSCRIBED = bytes([0x20, 2, 0, 0, 0x90, 3, 0, 1, 1])
DEADLINE = 120


class VariantNode(Node):
    def __init__(self, variant: str, realms: str = REALMS, **settings: object) -> None:
        super().__init__(None, None, realms=realms, **settings)
        tree, _, self.java_options = variant.partition(' ')
        self.command = pathlib.Path(tree, 'bin/starling')


class Usage(NamedTuple):
    start: float
    """CPU seconds until the node is ready."""
    load: float
    """CPU seconds from then on."""
    compiler: float
    """The part of both that the JIT compiler has used."""
    memory: float
    """Resident MiB at the end."""


class Stream:
    """A session that sends one kind of numbered message, and counts the messages that it receives."""

    def __init__(self, session: Any, message: Callable[[int], list[object]], expected: int) -> None:
        self.socket: socket.socket = session.connection.socket
        self.socket.settimeout(DEADLINE)
        self.halves = session.connection.encode(message(0xFFFF_FFFF)).split(b'\xff' * 4)
        self.numbers = itertools.count(1)
        self.arrivals = arrivals(session, expected)

    def send(self, count: int) -> None:
        self.socket.sendall(b''.join(number.to_bytes(4).join(self.halves) for number in itertools.islice(self.numbers, count)))

    def receive(self, count: int) -> None:
        while count > 0:
            count -= next(self.arrivals)


def join(node: Node) -> Any:
    return Session(RawSocket(node.address('raw-tcp'), MSGPACK), REALM)


def idle(node: Node, batch: int) -> Iterator[None]:
    return itertools.repeat(None)


def calls(node: Node, batch: int) -> Iterator[None]:
    with join(node) as calling, join(node) as called:
        called.send(REGISTER, 1, {}, PROCEDURE)
        next(arrivals(called, REGISTERED))
        caller = Stream(calling, lambda number: [CALL, number, {}, PROCEDURE, PAYLOAD], RESULT)
        callee = Stream(called, lambda number: [YIELD, number, {}, PAYLOAD], INVOCATION)
        while True:
            caller.send(batch)
            callee.receive(batch)
            callee.send(batch)
            caller.receive(batch)
            yield


def durable(node: Node, batch: int) -> Iterator[None]:
    with join(node) as session:
        publisher = Stream(session, lambda number: [PUBLISH, number, {'acknowledge': True}, ORDERS, PAYLOAD], PUBLISHED)
        while True:
            publisher.send(batch)
            publisher.receive(batch)
            yield


def fleet_realm(secrets: list[str]) -> dict[str, object]:
    return {
        'uri': 'fleet',
        'authmethods': ['password'],
        'users': [{'username': f'device{number}', 'password': secret} for number, secret in enumerate(secrets)],
        'sources': [{'usernames': 'all', 'authmethod': 'password'}],
        'grants': [{'permissions': ['wamp.subscribe'], 'roles': ['all'], 'resources': [{'uri': 'devices.{authid}.', 'match': 'prefix'}]}],
    }


def device_logins(node: Node, secrets: Sequence[str], batch: int) -> Iterator[None]:
    """Logs in and subscribes one batch of MQTT devices at each step. They stay connected until the last step."""
    host, _, port = node.ready['listeners']['mqtt'].rpartition(':')
    with contextlib.ExitStack() as connections:
        for first in range(0, len(secrets), batch):
            devices = [connections.enter_context(socket.create_connection((host, port))) for _ in range(batch)]
            for number, device in enumerate(devices, first):
                name = f'device{number}'
                device.sendall(connect(name, name, secrets[number]) + subscribe(f'devices/{name}/set'))
            for device in devices:
                if (response := device.recv(len(ACCEPTED_AND_SUBSCRIBED), socket.MSG_WAITALL)) != ACCEPTED_AND_SUBSCRIBED:
                    raise ConnectionRefusedError(f'a device received {response!r}:\n{node.log()}')
            yield


class Fleet:
    """MQTT devices with their own device secrets, and the data of a node that knows them."""

    def __init__(self, stack: contextlib.ExitStack, variant: str) -> None:
        node = stack.enter_context(VariantNode(variant))
        self.secrets = run_command('user', 'secret', '--count', DEVICES, command=node.command, check=True).stdout.split()
        file = node.directory / 'fleet.json'
        file.write_text(json.dumps([fleet_realm(self.secrets)]), encoding='utf-8')
        node.administer('apply', file)
        node.stop()
        self.data = node.data

    def node(self, variant: str) -> Node:
        node = VariantNode(variant, listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='fleet')
        shutil.copytree(self.data, node.data)
        return node

    def logins(self, node: Node, batch: int) -> Iterator[None]:
        return device_logins(node, self.secrets, LOGINS_PER_BATCH)


def token_node(variant: str) -> Node:
    return VariantNode(variant, logins.realms())


def tls_node(variant: str, engine: str = 'jdk') -> Node:
    return VariantNode(
        variant, logins.realms(),
        listeners__https__bind='127.0.0.1:0', listeners__https__tls__development_certificate='true', listeners__https__tls__engine=engine)


def token_logins(node: Node, batch: int) -> Iterator[None]:
    """Logs in and subscribes users in bursts, over TLS if the node offers it. They stay connected until the last step."""
    has_tls = 'https' in node.ready['listeners']
    tls = ssl.create_default_context(cafile=next(node.data.rglob('development.crt'))) if has_tls else None

    def log_in(number: int) -> Any:
        connection = WebSocket(node.address('https' if tls else 'http'), upgrade=False)
        if tls:
            connection.socket = tls.wrap_socket(connection.socket, server_hostname='localhost')
        connection.upgrade(['wamp.2.json'])
        user = f'user{number}'
        session = Session.log_in(connection, 'realm1', user, 'oauth2', secret=logins.token(user))
        connection.write(b''.join(connection.encode([SUBSCRIBE, session.next(), {}, f'bench.{user}.t{topic}']) for topic in range(SUBSCRIPTIONS)))
        for _ in range(SUBSCRIPTIONS):
            session.expect(SUBSCRIBED)
        return session

    with contextlib.ExitStack() as sessions, ThreadPoolExecutor(CONCURRENT_LOGINS) as users:
        for first in itertools.count(0, CONCURRENT_LOGINS):
            for session in users.map(log_in, range(first, first + CONCURRENT_LOGINS)):
                sessions.enter_context(session)
            yield from itertools.repeat(None, CONCURRENT_LOGINS // LOGINS_PER_BATCH)


def measure(nodes: Sequence[Node], load: Callable[[Node, int], Iterator[None]], batch: int) -> list[Usage]:
    with contextlib.ExitStack() as stack:
        starts = [cpu_seconds([stack.enter_context(node).pid]) for node in nodes]
        loads = [load(node, batch) for node in nodes]
        began = time.monotonic()
        for number in range(BATCHES_PER_SECOND * SECONDS):
            time.sleep(max(0, began + number / BATCHES_PER_SECOND - time.monotonic()))
            for each in loads:
                next(each)
        return [
            Usage(start, cpu_seconds([node.pid]) - start, compiler_seconds([node.pid]), resident_mebibytes(node.pid))
            for node, start in zip(nodes, starts, strict=True)]


def report(title: str, variants: Sequence[str], rounds: Sequence[Sequence[Usage]]) -> None:
    medians = [Usage(*map(statistics.median, zip(*usages, strict=True))) for usages in zip(*rounds, strict=True)]
    for variant, usage in zip(variants, medians, strict=True):
        ratio = (usage.start + usage.load) / (medians[0].start + medians[0].load)
        print(f'| {title} | {variant} | {usage.start:.2f} | {usage.load:.2f} | {usage.compiler:.2f} | {ratio:.2f} | {usage.memory:.0f} |', flush=True)


def main() -> None:
    loads = {'idle': idle, 'calls': calls, 'durable': durable, 'tokens': token_logins, 'tls': token_logins, 'openssl': token_logins}
    nodes: dict[str, Callable[[str], Node]] = {'tokens': token_node, 'tls': tls_node, 'openssl': lambda variant: tls_node(variant, 'openssl')}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('variants', nargs='+', metavar='VARIANT')
    parser.add_argument('--load', action='append', choices=[*loads, 'logins'], help='runs only this load; may be repeated')
    parser.add_argument('--batch', type=int, default=50, help=f'calls or events in each of {BATCHES_PER_SECOND} batches per second (default: 50)')
    parser.add_argument('--rounds', type=int, default=3, help='the table shows the medians of this many rounds (default: 3)')
    options = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))

    print('| load | variant | start, CPU s | load, CPU s | of both: JIT compiler | both / first variant | RSS, MiB |')
    print('|---|---|--:|--:|--:|--:|--:|')
    with contextlib.ExitStack() as stack:
        for title in options.load or [*loads, 'logins']:
            fleet = Fleet(stack, options.variants[0]) if title == 'logins' else None
            node, load = (fleet.node, fleet.logins) if fleet else (nodes.get(title, VariantNode), loads[title])
            report(title, options.variants, [measure(list(map(node, options.variants)), load, options.batch) for _ in range(options.rounds)])


if __name__ == '__main__':
    main()
