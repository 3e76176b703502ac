"""Sends the same seeded packet sequences to Starling and to Mosquitto, and compares what the clients get.

dev/inventories/mqtt-conformance.md lists the known differences, which the comparison leaves out.
"""

import argparse
import contextlib
import itertools
import pathlib
import random
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from e2e.mqtt import packets
from e2e.mqtt.packets import Connection, Encoder, Message, Reply
from harness.node import POLL_SECONDS, Node

CLIENTS = 4
STEPS = 40
TOPICS = ('a', 'a/x', 'a/y', 'b', 'b/x/1', 'b/x y/2', 'c/v1.0', 'c/', 'd')
FILTER_FAMILIES = (('a/#',), ('a', 'a/+'), ('a/x', 'a/y')), (('b/#',), ('b', 'b/+/1', 'b/x y/#')), (('c/+',), ('c/v1.0', 'c/')), (('d',),)
NO_SUBSCRIBERS = 0x10
QOS_BITS = 3
NODE_CONFIG = """
listeners:
  http: {{bind: "127.0.0.1:0"}}
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{bind: "127.0.0.1:0"}}
  mqtt: {{bind: "127.0.0.1:0", realm: realm1}}
realms: [{{uri: realm1, security_enabled: false}}]
"""

Address = tuple[str, int]


@dataclass(frozen=True)
class Subscribe:
    topic_filter: str
    options: int


@dataclass(frozen=True)
class Unsubscribe:
    topic_filter: str


@dataclass(frozen=True)
class Connect:
    clean: bool
    persistent: bool
    will: Message | None


@dataclass(frozen=True)
class Step:
    """What one client sends in one write. `ending` is `disconnect`, `drop`, or empty if the connection stays."""

    client: int
    connect: Connect | None
    requests: tuple[Message | Subscribe | Unsubscribe, ...]
    ending: str


class Script:
    """The steps of one seed. Topics and client ids start with the seed, so that seeds can share a broker."""

    def __init__(self, seed: int) -> None:
        self.prefix = f'seed{seed}'
        self._random = random.Random(seed)
        self._payloads = itertools.count()
        self.levels = [self._random.choice((4, 5)) for _ in range(CLIENTS)]
        self._filters = [[name for family in FILTER_FAMILIES for name in self._random.choice(family)] for _ in range(CLIENTS)]
        self._online: dict[int, Connect] = {}
        self._options: dict[tuple[int, str], int] = {}
        self.steps = [self._step(self._random.randrange(CLIENTS)) for _ in range(STEPS)]

    def _step(self, client: int) -> Step:
        current = self._online.pop(client, None)
        is_takeover = current is not None and current.will is None and self._chance(0.2)
        connect = self._connect(client) if current is None or is_takeover else None
        ending = self._random.choice(('disconnect', 'drop')) if self._chance(0.25) else ''
        if not ending and (active := connect or current):
            self._online[client] = active
        requests = tuple(self._request(client, is_queue_empty=not connect and index == 0) for index in range(self._random.randrange(6)))
        return Step(client, connect, requests, ending)

    def _chance(self, probability: float) -> bool:
        return self._random.random() < probability

    def _connect(self, client: int) -> Connect:
        clean = self._chance(0.3)
        persistent = self._chance(0.8) if self.levels[client] == 5 else not clean
        will = replace(self._message(), topic=f'{self.prefix}/will/{client}') if self._chance(0.5) else None
        return Connect(clean, persistent, will)

    def _message(self) -> Message:
        retain = self._chance(0.3)
        payload = '' if retain and self._chance(0.2) else str(next(self._payloads))
        return Message(f'{self.prefix}/{self._random.choice(TOPICS)}', payload, self._random.randrange(3), retain)

    def _request(self, client: int, *, is_queue_empty: bool) -> Message | Subscribe | Unsubscribe:
        """A subscription changes only while no message is queued for it, and keeps No Local and Retain As Published."""
        if self._chance(0.3 if is_queue_empty else 0.7):
            return self._message()
        topic_filter = f"{self.prefix}/{self._random.choice([*self._filters[client], 'will/+'])}"
        if is_queue_empty and self._chance(0.4):
            return Unsubscribe(topic_filter)
        options = self._options.get((client, topic_filter), self._random.randrange(3) | self._random.randrange(4) << 2)
        if is_queue_empty:
            options = options & ~QOS_BITS | self._random.randrange(3)
        self._options[client, topic_filter] = options
        retain_handling = self._random.randrange(3) << 4
        return Subscribe(topic_filter, options | retain_handling if self.levels[client] == 5 else options & QOS_BITS)


@dataclass
class Observation:
    """What one client got during one step. MQTT orders messages only within a topic."""

    answers: list[Reply] = field(default_factory=list)
    messages: dict[str, list[Message]] = field(default_factory=dict)


class Client:
    """A connection that acknowledges everything, and records what it gets."""

    def __init__(self, address: Address, level: int) -> None:
        self.connection = Connection(address, level)
        self.encoder = Encoder(level)
        self.packet_ids = itertools.count(1)
        self._seen = Observation()
        self._unreleased: set[int] = set()

    def request(self, request: Message | Subscribe | Unsubscribe) -> bytes:
        """PUBREL follows at once, because Mosquitto passes a QoS 2 message on only then."""
        packet_id = next(self.packet_ids)
        if isinstance(request, Subscribe):
            return self.encoder.subscribe(packet_id, request.topic_filter, request.options)
        if isinstance(request, Unsubscribe):
            return self.encoder.unsubscribe(packet_id, request.topic_filter)
        release = packets.acknowledgement(packets.PUBREL, packet_id) if request.qos == 2 else b''
        return self.encoder.publish(packet_id, request) + release

    def receive(self) -> Reply:
        reply = self.connection.receive()
        if reply is None:
            raise AssertionError(f'the broker closed the connection after {self._seen}')
        if reply.message:
            self._take(reply.packet_id, reply.message)
        elif reply.kind == packets.PUBREL:
            self._unreleased.discard(reply.packet_id)
            self.connection.send(packets.acknowledgement(packets.PUBCOMP, reply.packet_id))
        elif reply.kind != packets.PINGRESP:
            is_plain_success = reply.kind == packets.PUBACK and reply.codes == (NO_SUBSCRIBERS,)
            self._seen.answers.append(replace(reply, codes=(0,)) if is_plain_success else reply)
        return reply

    def _take(self, packet_id: int, message: Message) -> None:
        self._seen.messages.setdefault(message.topic, []).append(message)
        if message.qos == 2:
            self._unreleased.add(packet_id)
        if message.qos:
            self.connection.send(packets.acknowledgement(packets.PUBACK if message.qos == 1 else packets.PUBREC, packet_id))

    def await_answers(self, count: int) -> None:
        while len(self._seen.answers) < count:
            self.receive()

    def await_topics(self, topics: set[str]) -> None:
        while not topics <= self._seen.messages.keys():
            self.receive()
        self._seen = Observation()

    def await_end(self) -> None:
        """Reads until the broker closes the connection, and acknowledges nothing."""
        with contextlib.suppress(ConnectionResetError):
            while self.connection.receive():
                pass
        self.connection.close()

    def observe(self, marker: str, expected: Observation | None) -> Observation:
        """Reads up to a marker message, finishes all exchanges, and returns what has arrived."""
        # MQTT orders only one publisher's messages of one QoS, so the marker can overtake a message.
        with contextlib.suppress(TimeoutError):
            while expected and any(len(self._seen.messages.get(topic, ())) < len(wanted) for topic, wanted in expected.messages.items()):
                self.receive()
        while marker not in self._seen.messages or self._unreleased:
            self.receive()
        self.connection.send(packets.PINGREQ_PACKET)
        while self.receive().kind != packets.PINGRESP:
            pass
        seen, self._seen = self._seen, Observation()
        del seen.messages[marker]
        seen.answers.sort(key=lambda reply: (reply.packet_id, reply.kind))
        return seen


class Run:
    """Plays a script on one broker. After each step, a marker message shows that all deliveries are complete."""

    def __init__(self, address: Address, script: Script) -> None:
        self._address = address
        self._script = script
        self._online: dict[int, Client] = {}
        self._conductor = Client(address, 4)
        self._wills: dict[int, Message | None] = {}
        self._conductor.connection.send(
            self._conductor.encoder.connect(f'{script.prefix}-conductor', clean=True, persistent=False)
            + b''.join(self._conductor.request(Subscribe(f'{script.prefix}/{name}', 0)) for name in ('will/+', 'last')))
        self._conductor.await_answers(3)

    def play(self, step: Step, expected: dict[int, Observation]) -> dict[int, Observation]:
        replaced = self._online.get(step.client) if step.connect else None
        client = Client(self._address, self._script.levels[step.client]) if step.connect else self._online[step.client]
        self._online[step.client] = client
        if step.connect:
            self._wills[step.client] = step.connect.will
        last = Message(f'{self._script.prefix}/last', '')
        requests = (*step.requests, last if step.ending else Subscribe(self._marker(step.client), 1))
        connect = self._connect(client, step.client, step.connect) if step.connect else b''
        goodbye = packets.DISCONNECT_PACKET if step.ending == 'disconnect' else b''
        client.connection.send(connect + b''.join(map(client.request, requests)) + goodbye)
        if step.ending:
            self._online.pop(step.client).connection.end_output()
            will = self._wills[step.client] if step.ending == 'drop' else None
            self._conductor.await_topics({last.topic, will.topic} if will else {last.topic})
            client.await_end()
        else:
            client.await_answers(bool(step.connect) + sum(each.qos if isinstance(each, Message) else 1 for each in requests))
        if replaced:
            replaced.await_end()
        return self._observe(expected)

    def _connect(self, client: Client, index: int, connect: Connect) -> bytes:
        return client.encoder.connect(f'{self._script.prefix}-{index}', clean=connect.clean, persistent=connect.persistent, will=connect.will)

    def _marker(self, client: int) -> str:
        return f'{self._script.prefix}/marker/{client}'

    def _observe(self, expected: dict[int, Observation]) -> dict[int, Observation]:
        self._conductor.connection.send(b''.join(self._conductor.request(Message(self._marker(index), '', 1)) for index in self._online))
        for _ in self._online:
            self._conductor.receive()
        return {index: client.observe(self._marker(index), expected.get(index)) for index, client in self._online.items()}

    def close(self) -> None:
        for client in (self._conductor, *self._online.values()):
            client.connection.close()


def compare(starling: Address, mosquitto: Address, seed: int) -> int:
    """Raises an AssertionError at the first difference. Returns the number of compared messages."""
    script = Script(seed)
    compared = 0
    with contextlib.closing(Run(starling, script)) as ours, contextlib.closing(Run(mosquitto, script)) as theirs:
        for number, step in enumerate(script.steps):
            expected = theirs.play(step, {})
            got = ours.play(step, expected)
            for client, wanted in expected.items():
                if got[client] != wanted:
                    history = '\n'.join(map(str, script.steps[:number + 1]))
                    raise AssertionError(
                        f'seed {seed}, protocol levels {script.levels}:\n{history}\n'
                        f'client {client} got from Starling:  {got[client]}\nclient {client} got from Mosquitto: {wanted}')
                compared += sum(map(len, wanted.messages.values()))
    return compared


def _await_listener(address: Address, broker: subprocess.Popen[bytes]) -> None:
    deadline = time.monotonic() + packets.DEADLINE
    while broker.poll() is None and time.monotonic() < deadline:
        with contextlib.suppress(ConnectionRefusedError), socket.create_connection(address):
            return
        time.sleep(POLL_SECONDS)
    raise AssertionError(f'Mosquitto does not listen on {address}')


@contextlib.contextmanager
def running_mosquitto(more_settings: str = '') -> Iterator[Address]:
    """Starts Mosquitto on a free loopback port, which it cannot choose by itself."""
    with socket.create_server(('127.0.0.1', 0)) as probe:
        address: Address = probe.getsockname()
    with tempfile.TemporaryDirectory() as folder:
        configuration = pathlib.Path(folder) / 'mosquitto.conf'
        configuration.write_text(
            f'listener {address[1]} 127.0.0.1\nallow_anonymous true\nmax_inflight_messages 1000\nset_tcp_nodelay true\n{more_settings}',
            encoding='utf-8')
        with subprocess.Popen(['/usr/sbin/mosquitto', '-c', configuration], stderr=subprocess.DEVNULL) as broker:
            try:
                _await_listener(address, broker)
                yield address
            finally:
                broker.terminate()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('seeds', nargs='?', type=int, default=500, help='number of seeds (default: %(default)s)')
    parser.add_argument('--first', type=int, default=0, help='first seed (default: %(default)s)')
    options = parser.parse_args()
    with Node(NODE_CONFIG) as node, running_mosquitto() as mosquitto:
        starling = node.address('mqtt')
        assert isinstance(starling, tuple)
        compared = sum(compare(starling, mosquitto, seed) for seed in range(options.first, options.first + options.seeds))
    print(f'no difference in {options.seeds} seeds with {compared} delivered messages')


if __name__ == '__main__':
    main()
