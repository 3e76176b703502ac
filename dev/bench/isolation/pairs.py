"""Two Starling nodes, or two NATS servers, that have the same realms and are joined through the same kind of link."""

import contextlib
import dataclasses
import json
import pathlib
import secrets
import socket
import subprocess
import tempfile
from collections.abc import Iterator, Sequence

import durable_nats
from e2e.cluster.combined.addresses import Port
from e2e.cluster.combined.apart import Apart
from e2e.cluster.combined.throttle import Throttle
from harness.node import Node
from harness.polling import until
from isolation.clients import HISTORIES, ORIGIN_TAG, Client, NatsClient, WampClient


@dataclasses.dataclass(frozen=True)
class Pair:
    """The busy realms' data flows from the first host to the second."""

    title: str
    client: type[Client]
    hosts: Sequence[str]

    def url(self, side: int) -> str:
        return f'{self.client.scheme}://{self.hosts[side]}:{Port.RAW_TCP}'


@dataclasses.dataclass(frozen=True)
class NodeOptions:
    homes: Sequence[pathlib.Path]
    loops: int | None
    heap_mib: int | None


def _open_link(stack: contextlib.ExitStack, hosts: Sequence[str], bytes_per_second: int) -> list[str]:
    """Returns the addresses at which the servers reach each other. A rate of 0 means no limit."""
    if bytes_per_second:
        stack.enter_context(contextlib.closing(Apart(Throttle(bytes_per_second)))).run(Throttle.open, list(hosts))
    return [f'{host}:{Port.THROTTLE if bytes_per_second else Port.CLUSTER}' for host in hosts]


@contextlib.contextmanager
def starling(hosts: Sequence[str], realms: Sequence[str], bytes_per_second: int, options: NodeOptions) -> Iterator[tuple[Pair, list[Node]]]:
    histories = [{'uri': uri, 'durable': True, 'copies': 1} for uri in HISTORIES]
    secret = secrets.token_hex(16)
    with contextlib.ExitStack() as stack:
        addresses = _open_link(stack, hosts, bytes_per_second)
        nodes = []
        for name, host, address, home in zip('ab', hosts, addresses, options.homes, strict=True):
            node = Node(
                node__name=name, listeners__raw_tcp__bind=f'{host}:{Port.RAW_TCP}', listeners__cluster__bind=f'{host}:{Port.CLUSTER}',
                cluster__name='bench', cluster__secret=secret, cluster__advertise=address, cluster__join=addresses[0], transport__loops=options.loops or 0,
                realms=json.dumps([{'uri': realm, 'security_enabled': False, 'event_history': histories} for realm in realms]))
            node.command = home / 'bin/starling'
            node.java_options += f' -Xmx{options.heap_mib}m' if options.heap_mib else ''
            stack.callback(node.remove)
            nodes.append(node.start())
        yield Pair('Starling', WampClient, hosts), nodes


@contextlib.contextmanager
def nats(hosts: Sequence[str], realms: Sequence[str], bytes_per_second: int) -> Iterator[Pair]:
    with contextlib.ExitStack() as stack:
        addresses = _open_link(stack, hosts, bytes_per_second)
        folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory(prefix='starling-nats-')))
        for number, host in enumerate(hosts):
            config = {
                'server_name': f'n{number}', 'listen': f'{host}:{Port.RAW_TCP}', 'server_tags': [] if number else [ORIGIN_TAG],
                'jetstream': {'store_dir': str(folder / str(number))},
                'accounts': {realm: {'jetstream': 'enabled', 'users': [{'user': realm, 'password': realm}]} for realm in realms},
                'cluster': {
                    'name': 'bench', 'listen': f'{host}:{Port.CLUSTER}', 'advertise': addresses[number], 'routes': [f'nats://{addresses[1 - number]}']}}
            file = folder / f'{number}.conf'
            file.write_text(json.dumps(config, indent=1), encoding='utf-8')
            process = stack.enter_context(subprocess.Popen([durable_nats.COMMAND, '-c', str(file)], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            stack.callback(process.kill)
        until(lambda: all(map(_listens, hosts)), 'nats-server listens', durable_nats.STARTUP_SECONDS)
        yield Pair(f'NATS {durable_nats.version()}', NatsClient, hosts)


def _listens(host: str) -> bool:
    with socket.socket() as connection:
        return connection.connect_ex((host, Port.RAW_TCP)) == 0
