"""Measures persistent MQTT sessions: their throughput compared with Mosquitto, and the cost of sleeping sessions.

    dev/run mqtt-sessions [rate | SESSIONS]

`rate` publishes 50,000 QoS 1 messages of 256 bytes to 100 sleeping sessions on one node, with 256 in flight, and then reads them.
It prints the median of three rounds, after a warm-up. It needs Debian's mosquitto, which runs with persistence,
but does not sync before PUBACK.
SESSIONS creates that many sleeping sessions on three nodes. Without an argument, both run, with 100,000 sessions.
"""

import contextlib
import socket
import statistics
import struct
import sys
import time
from collections.abc import Callable

from harness.cluster import Cluster
from harness.cpu import cpu_seconds, thread_seconds
from harness.memory import live_heap
from harness.mqtt_packets import connect, resume, subscribe
from harness.node import Node
from mqtt import start_mosquitto

MESSAGES, READERS, WINDOW, PAYLOAD_BYTES = 50_000, 100, 256, 256
WARM_UP_ROUNDS, ROUNDS = 5, 3
CONNECTIONS_AT_ONCE = 500
IDLE_SECONDS = 5
CONNACK_BYTES = ACK_BYTES = 4
SUBSCRIBED = bytes([0x90, 3, 0, 1, 1])
PERSISTENCE = 'persistence true\nuser root\nmax_queued_messages 0\npersistence_location {folder}/\n'

Address = tuple[str, int]


def address_of(text: str) -> Address:
    host, port = text.split(':')
    return host, int(port)


def receive(client: socket.socket, most: int = 1 << 20) -> bytes:
    received = client.recv(most)
    assert received, 'the broker closed the connection'
    return received


def read(client: socket.socket, size: int) -> bytes:
    received = b''
    while len(received) < size:
        received += receive(client, size - len(received))
    return received


def put_to_sleep(address: Address, numbers: range) -> None:
    """Connections are reset, so that they leave no local ports blocked."""
    with contextlib.ExitStack() as stack:
        clients = [stack.enter_context(socket.create_connection(address, timeout=60)) for _ in numbers]
        for number, client in zip(numbers, clients, strict=True):
            client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
            client.sendall(resume(f'device-{number}') + subscribe(f'devices/{number:06}/set'))
        for client in clients:
            assert read(client, CONNACK_BYTES + len(SUBSCRIBED)).endswith(SUBSCRIBED)


def message(number: int) -> bytes:
    topic = f'devices/{number % READERS:06}/set'.encode()
    body = len(topic).to_bytes(2) + topic + (1 + number % 0xFFFF).to_bytes(2) + bytes(PAYLOAD_BYTES)
    return bytes([0x32, len(body) & 0x7F | 0x80, len(body) >> 7]) + body


def publish_all(address: Address, messages: list[bytes]) -> None:
    with socket.create_connection(address, timeout=60) as client:
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        client.sendall(connect('publisher'))
        read(client, CONNACK_BYTES)
        sent = acknowledged_bytes = 0
        while acknowledged_bytes < ACK_BYTES * len(messages):
            allowed = acknowledged_bytes // ACK_BYTES + WINDOW
            client.sendall(b''.join(messages[sent:allowed]))
            sent = allowed
            acknowledged_bytes += len(receive(client))


def read_all(address: Address) -> None:
    size = len(message(0))
    id_end = size - PAYLOAD_BYTES
    for number in range(READERS):
        with socket.create_connection(address, timeout=60) as client:
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            client.sendall(resume(f'device-{number}'))
            read(client, CONNACK_BYTES)
            left, rest = MESSAGES // READERS, b''
            while left:
                rest += receive(client)
                count = len(rest) // size
                client.sendall(b''.join(b'\x40\x02' + rest[size * i + id_end - 2:size * i + id_end] for i in range(count)))
                left, rest = left - count, rest[size * count:]
            client.sendall(b'\xc0\x00')
            assert read(client, 2) == b'\xd0\x00', 'a message came twice'


def measure(step: Callable[[], None], pid: int) -> tuple[float, float]:
    """Returns the messages per second, and the broker's CPU time per message in microseconds."""
    began, cpu = time.monotonic(), cpu_seconds([pid])
    step()
    return MESSAGES / (time.monotonic() - began), 1e6 * (cpu_seconds([pid]) - cpu) / MESSAGES


def measure_rate(address: Address, pid: int, warm_up_rounds: int) -> str:
    put_to_sleep(address, range(READERS))
    messages = [message(number) for number in range(MESSAGES)]
    rounds = [measure(lambda: publish_all(address, messages), pid) + measure(lambda: read_all(address), pid)
              for _ in range(warm_up_rounds + ROUNDS)]
    queued, queuing_cpu, delivered, delivery_cpu = map(statistics.median, zip(*rounds[warm_up_rounds:], strict=True))
    return f'{queued:.0f} | {queuing_cpu:.1f} | {delivered:.0f} | {delivery_cpu:.1f}'


def compare_rates() -> None:
    print('| broker | queued per second | CPU, µs | read per second | CPU, µs |\n|---|--:|--:|--:|--:|')
    with Node(listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='realm1') as node, contextlib.ExitStack() as stack:
        other, pid = start_mosquitto(stack, node.directory, PERSISTENCE.format(folder=node.directory))
        print(f"| Starling | {measure_rate(address_of(node.ready['listeners']['mqtt']), node.pid, WARM_UP_ROUNDS)} |", flush=True)
        print(f'| Mosquitto | {measure_rate(address_of(other), pid, 1)} |', flush=True)


def measure_sleepers(sessions: int) -> None:
    with Cluster('sleepers') as cluster:
        for name in 'abc':
            node = Node(realms='[{uri: realm1, security_enabled: false}]', listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='realm1')
            cluster.add(name, node).start()
        nodes = cluster.nodes
        before, empty_cpu = [live_heap(node.pid) for node in nodes], idle_cpu(nodes)
        for turn, first in enumerate(range(0, sessions, CONNECTIONS_AT_ONCE)):
            address = address_of(nodes[turn % len(nodes)].ready['listeners']['mqtt'])
            put_to_sleep(address, range(first, min(sessions, first + CONNECTIONS_AT_ONCE)))
        each = [(live_heap(node.pid) - empty) // sessions for node, empty in zip(nodes, before, strict=True)]
        print(f'heap per sleeping session on each node, in bytes: {each}')
        print(f'CPU of the idle session stores: {idle_cpu(nodes):.2%} of a core, and {empty_cpu:.2%} without sessions')


def idle_cpu(nodes: list[Node]) -> float:
    def used() -> float:
        return thread_seconds((node.pid for node in nodes), b'starling-mqtt')

    before = used()
    time.sleep(IDLE_SECONDS)
    return (used() - before) / IDLE_SECONDS / len(nodes)


if __name__ == '__main__':
    for part in sys.argv[1:] or ['rate', '100000']:
        if part == 'rate':
            compare_rates()
        else:
            measure_sleepers(int(part))
