"""Takes each MQTT extension through an upgrade, a reconnect, a takeover, the loss of a node and a restart, and prints a table.

    dev/run mqtt-extensions OLD_TREE NEW_TREE

Three nodes start with the old version. A Paho device with a persistent session uses all extensions, in a realm with narrow grants and in
one without security. Like MQTT.js, it subscribes only if its session is not present. Exits with 1 if a cell differs from
docs/mqtt-sessions.md, or if a clean session is refused the procedure of the connection that it replaces.
"""

import contextlib
import json
import pathlib
import queue
import socket
import sys
import uuid
from collections.abc import Callable
from typing import Any

import paho.mqtt.client as paho
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties

from harness import wire
from harness.cluster import Cluster
from harness.node import Node
from harness.polling import until

DEADLINE = 120
TAKEOVERS = 300
CLEAN_CONNECT = b'\x10\x12\x00\x04MQTT\x05\x02\x00\x3c\x00\x00\x05clean'
SUBSCRIBE = b'\x82\x10\x00\x01\x00\x00\x0a$rpc/clean\x01'
PROCEDURE = '$rpc/device/echo'
WORKS = 'works'
REALMS: list[dict[str, Any]] = [
    {'uri': 'open', 'security_enabled': False},
    {
        'uri': 'secured',
        'authmethods': ['trust'],
        'users': [{'username': 'device'}, {'username': 'service'}],
        'sources': [{'usernames': 'all', 'authmethod': 'trust', 'cidr': '127.0.0.0/8'}],
        'grants': [
            {'roles': ['all'], 'uri': 'device.', 'match': 'prefix', 'permissions': [
                'wamp.call', 'wamp.register', 'wamp.publish', 'wamp.subscribe', 'starling.presence.join', 'starling.presence.watch']},
            {'roles': ['service'], 'uri': 'wamp.registration.lookup', 'permissions': ['wamp.call']}],
    },
]


def properties(packet: int, **values: object) -> Any:
    made = Properties(packet)
    for name, value in values.items():
        setattr(made, name, value)
    return made


def ask(session: Any, procedure: str, *args: object) -> Any:
    """Returns the first result, or the URI of the error."""
    session.call(procedure, args)
    response = session.receive(DEADLINE)
    return response[3][0] if response[0] == wire.RESULT else response[4]


class Device:
    """One persistent session, and its checks. Each check uses a WAMP session on another node."""

    def __init__(self, realm: str) -> None:
        self.realm = realm
        self.client: Any = None
        self.node: Node
        self.state = ''
        self.missing: set[str] = set()
        self.subscribed: queue.Queue[Any] = queue.Queue()

    def service(self, node: Node) -> Any:
        connection = wire.RawSocket(node.address('raw-tcp'))
        return wire.Session(connection, 'open') if self.realm == 'open' else wire.Session.log_in(connection, self.realm, 'service', 'trust')

    def connect(self, node: Node) -> None:
        """Leaves an earlier connection open, so that the node has to replace it."""
        is_first = self.client is None
        flags = until(lambda: self._try_to_connect(node), f'{self.realm}: no CONNACK', DEADLINE)
        assert bool(flags['session present']) != is_first, f'{self.realm}: {flags}'
        if is_first:
            self.subscribe(PROCEDURE, '$share/workers/device/jobs', 'device/responses')
        self.node, self.state = node, str(uuid.uuid4())
        self.client.publish('$presence/device/room', json.dumps({'connection': self.state}), qos=1)

    def _try_to_connect(self, node: Node) -> Any:
        accepted: queue.Queue[Any] = queue.Queue()
        self.client = paho.Client('device', protocol=paho.MQTTv5, reconnect_on_failure=False)
        self.client.username_pw_set('device')
        self.client.on_connect = lambda _client, _data, flags, reason, _properties: accepted.put(flags if reason == 0 else None)
        self.client.on_subscribe = lambda _client, _data, _id, reasons, _properties: self.subscribed.put(reasons)
        self.client.on_message = self._received
        self.client.connect(*node.address(self.realm), clean_start=False, properties=properties(PacketTypes.CONNECT, SessionExpiryInterval=3600))
        self.client.loop_start()
        return accepted.get(timeout=DEADLINE)

    def _received(self, client: Any, _data: object, message: Any) -> None:
        if message.topic == PROCEDURE:
            client.publish(message.properties.ResponseTopic, message.payload, qos=1)
        else:
            self.missing.discard(message.payload.decode())

    def subscribe(self, *filters: str) -> None:
        self.client.subscribe([(each, paho.SubscribeOptions(qos=1)) for each in filters])
        assert self.subscribed.get(timeout=DEADLINE) == [1] * len(filters)

    def drop(self) -> None:
        with contextlib.suppress(OSError, AttributeError):  # The node may have closed it.
            self.client.socket().shutdown(socket.SHUT_RDWR)
        self.client.loop_stop()

    def _expect(self) -> str:
        payload = f'message {uuid.uuid4()}'
        self.missing.add(payload)
        return payload

    def _await_expected(self) -> str:
        until(lambda: not self.missing, lambda: f'{self.realm}: {self.missing} did not arrive', DEADLINE)
        return WORKS

    def add_job(self, service: Any) -> None:
        request = service.next()
        service.send(wire.PUBLISH, request, {'acknowledge': True}, 'device.jobs', [self._expect()])
        service.expect(wire.PUBLISHED, request, deadline=DEADLINE)

    def check_procedure(self, service: Any) -> str:
        """The first call must succeed, because CONNACK means that all nodes know the procedure."""
        first = ask(service, 'device.echo', 'hello')
        assert first == 'hello', first
        return WORKS

    def check_presence(self, service: Any) -> str:
        def states() -> list[str]:
            users = ask(service, 'starling.presence.get', 'device.room')['users']
            return [session['state']['connection'] for user in users for session in user['sessions']]

        until(lambda: states() == [self.state], lambda: f'{self.realm}: the room has {states()}', DEADLINE)
        return WORKS

    def check_group(self, service: Any) -> str:
        self.add_job(service)
        return self._await_expected()

    def check_request(self, service: Any) -> str:
        name = uuid.uuid4().hex
        service.register(f'device.{name}')
        with self.service(self.node) as neighbor:
            until(lambda: ask(neighbor, 'wamp.registration.lookup', f'device.{name}'), 'no registration', DEADLINE)
        self.client.publish(f'device/{name}', self._expect(), qos=1, properties=properties(PacketTypes.PUBLISH, ResponseTopic='device/responses'))
        invocation = service.expect(wire.INVOCATION, deadline=DEADLINE)
        service.send(wire.YIELD, invocation[1], {}, invocation[4])
        return self._await_expected()


CHECKS: dict[str, Callable[[Device, Any], str]] = {
    '$rpc': Device.check_procedure, '$presence': Device.check_presence, '$share': Device.check_group, 'requests': Device.check_request}


class Trial:
    def __init__(self, cluster: Cluster, old: pathlib.Path, new: pathlib.Path) -> None:
        self.cluster, self.new = cluster, new
        self.devices = [Device(realm['uri']) for realm in REALMS]
        for name in 'abc':
            node = cluster.add(name, Node(realms=json.dumps(REALMS)))
            node.command = old / 'bin/starling'
            for device in self.devices:
                listener = f'listeners.{device.realm}'
                node.settings |= {f'{listener}.type': 'mqtt', f'{listener}.bind': '127.0.0.1:0', f'{listener}.realm': device.realm}
        cluster.start()
        for node in cluster.nodes:
            node.keep_ports()
        self.await_links()

    def await_links(self) -> None:
        until(lambda: all(node.metric('starling_cluster_links') == 2 for node in self.cluster.nodes), 'the nodes are not linked', DEADLINE)

    def upgrade(self, node: Node) -> None:
        assert node.stop() == 0, node.log()
        node.command = self.new / 'bin/starling'
        node.start()
        self.await_links()

    def drop(self) -> None:
        for device in self.devices:
            device.drop()

    def move(self, event: str, target: Node, other: Node) -> None:
        """Queues a job for each device, connects it to the target, and checks it from the other node."""
        for device in self.devices:
            with device.service(other) as service:
                device.add_job(service)
                device.connect(target)
                cells = [check(device, service) for check in CHECKS.values()]
            print_row(event, device.realm, *cells)

    def take_over_clean_sessions(self) -> None:
        """SUBSCRIBE follows CONNECT at once, and races with the removal of the earlier connection's procedure."""
        with contextlib.ExitStack() as connections:
            for number in range(TAKEOVERS):
                stream = connections.enter_context(wire.Stream(self.cluster.nodes[number % 3].address('open')))
                stream.write(CLEAN_CONNECT + SUBSCRIBE)
                _, suback = [stream.read(stream.read(2, DEADLINE)[1]) for _ in range(2)]
                assert suback[-1] == 1, f'takeover {number}: {suback!r}'

    def run(self) -> None:
        a, b, c = self.cluster.nodes
        for device in self.devices:
            device.connect(a)
        self.upgrade(a)
        self.move('upgrade, subscribed on an old node', a, b)
        self.move('upgrade, takeover by an old node', b, a)
        c.kill()
        c.start()
        self.await_links()
        self.move('upgrade, on a restarted old node', c, b)
        self.move('upgrade, back on a new node', a, c)
        self.upgrade(b)
        self.upgrade(c)
        self.move('upgrade complete', c, a)

        self.drop()
        self.move('reconnect', c, a)
        self.move('takeover on the same node', c, b)
        self.move('takeover on another node', b, c)
        self.take_over_clean_sessions()
        b.kill()
        self.move('node loss', a, c)
        a.kill()
        c.kill()
        self.cluster.start()
        self.await_links()
        self.move('all nodes killed', b, a)
        for node in self.cluster.nodes:
            errors = [line for line in node.log_file.read_text(encoding='utf-8').splitlines() if ' ERROR ' in line]
            assert not errors, errors


def print_row(event: str, *cells: str) -> None:
    print(f'{event:36}' + ''.join(f'{cell:17}' for cell in cells).rstrip(), flush=True)


def main(old: str, new: str) -> None:
    with Cluster() as cluster:
        trial = Trial(cluster, pathlib.Path(old).resolve(), pathlib.Path(new).resolve())
        print_row('event', 'realm', *CHECKS)
        trial.run()


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
