"""Measures persistent MQTT sessions: their throughput compared with Mosquitto, and the cost of sleeping sessions.

    dev/run mqtt-sessions [rate | SESSIONS]
    dev/run mqtt-sessions {returning | stored} OLD_TREE [COUNT]

`rate` publishes 50,000 QoS 1 messages of 256 bytes to 100 sleeping sessions on one node, with 256 in flight, and then reads them.
It prints the median of three rounds, after a warm-up. It needs Debian's mosquitto, which runs with persistence,
but does not sync before PUBACK.
SESSIONS creates that many sleeping sessions on three nodes. Without an argument, both run, with 100,000 sessions.

`returning` and `stored` compare the CPU time of two nodes with that of an earlier version's packaged tree. Both clusters work at the
same time, so a change in the machine's speed affects them equally.
`returning` lets 10,000 devices with a will connect to the other node, subscribe again, read one stored message, and drop.
`stored` publishes 50,000 messages on one node. On the other, one connected session and then 100 sleeping ones read them.
"""

import contextlib
import pathlib
import socket
import statistics
import struct
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from harness.cluster import Cluster
from harness.cpu import JAVA_OPTION, cpu_seconds, seconds_without_compiler, thread_seconds
from harness.memory import live_heap
from harness.mqtt_packets import connect, resume, subscribe
from harness.node import COMMAND, Node
from mqtt import start_mosquitto

MESSAGES, READERS, WINDOW, PAYLOAD_BYTES = 50_000, 100, 256, 256
WARM_UP_ROUNDS, ROUNDS = 5, 3
COMPARED_ROUNDS = 7
RETURNING_DEVICES = 10_000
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


def open_all(stack: contextlib.ExitStack, address: Address, count: int) -> list[socket.socket]:
    """Connections are reset, so that they leave no local ports blocked."""
    clients = [stack.enter_context(socket.create_connection(address, timeout=60)) for _ in range(count)]
    for client in clients:
        client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return clients


def put_to_sleep(address: Address, numbers: range) -> None:
    with contextlib.ExitStack() as stack:
        clients = open_all(stack, address, len(numbers))
        for number, client in zip(numbers, clients, strict=True):
            client.sendall(resume(f'device-{number}') + subscribe(f'devices/{number:06}/set'))
        for client in clients:
            assert read(client, CONNACK_BYTES + len(SUBSCRIBED)).endswith(SUBSCRIBED)


def batches(count: int) -> list[range]:
    return [range(first, min(count, first + CONNECTIONS_AT_ONCE)) for first in range(0, count, CONNECTIONS_AT_ONCE)]


def message(number: int, readers: int = READERS) -> bytes:
    topic = f'devices/{number % readers:06}/set'.encode()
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


def acknowledge(client: socket.socket, messages: int) -> None:
    size = len(message(0))
    id_end = size - PAYLOAD_BYTES
    rest = b''
    while messages:
        rest += receive(client, messages * size - len(rest))
        count = len(rest) // size
        client.sendall(b''.join(b'\x40\x02' + rest[size * i + id_end - 2:size * i + id_end] for i in range(count)))
        messages, rest = messages - count, rest[size * count:]


def ping(client: socket.socket) -> None:
    client.sendall(b'\xc0\x00')
    assert read(client, 2) == b'\xd0\x00', 'a message came twice'


def read_all(address: Address, messages: int = MESSAGES) -> None:
    for number in range(READERS):
        with socket.create_connection(address, timeout=60) as client:
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            client.sendall(resume(f'device-{number}'))
            read(client, CONNACK_BYTES)
            acknowledge(client, messages // READERS)
            ping(client)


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


def start_cluster(cluster: Cluster, names: str, command: pathlib.Path = COMMAND) -> list[Address]:
    for name in names:
        node = Node(realms='[{uri: realm1, security_enabled: false}]', listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='realm1')
        node.command = command
        node.java_options += f' {JAVA_OPTION}'
        cluster.add(name, node).start()
    return [address_of(node.ready['listeners']['mqtt']) for node in cluster.nodes]


def return_devices(first: Address, second: Address, devices: int) -> Callable[[], None]:
    """Queues a message for each device, and returns the work to measure."""
    def work() -> None:
        for numbers in batches(devices):
            with contextlib.ExitStack() as stack:
                clients = open_all(stack, second, len(numbers))
                for number, client in zip(numbers, clients, strict=True):
                    client.sendall(resume(f'device-{number}', f'status/{number}', 'offline'))
                for number, client in zip(numbers, clients, strict=True):
                    read(client, CONNACK_BYTES)
                    acknowledge(client, 1)
                    client.sendall(subscribe(f'devices/{number:06}/set'))
                for client in clients:
                    assert read(client, len(SUBSCRIBED)) == SUBSCRIBED

    for numbers in batches(devices):
        put_to_sleep(first, numbers)
    publish_all(first, [message(number, devices) for number in range(devices)])
    return work


def store_messages(first: Address, second: Address, count: int) -> Callable[[], None]:
    """Creates the sleeping sessions, and returns the work to measure."""
    def work() -> None:
        with contextlib.ExitStack() as stack, ThreadPoolExecutor() as pool:
            [live] = open_all(stack, second, 1)
            live.sendall(resume('live') + subscribe('devices/+/set'))
            read(live, CONNACK_BYTES + len(SUBSCRIBED))
            publishing = pool.submit(publish_all, first, messages)
            acknowledge(live, len(messages))
            publishing.result()
            ping(live)
        read_all(second, len(messages))

    put_to_sleep(second, range(READERS))
    messages = [message(number) for number in range(count - count % READERS)]
    return work


def compare_versions(prepare: Callable[[Address, Address, int], Callable[[], None]], old_tree: pathlib.Path, count: int) -> None:
    def used() -> list[float]:
        return [sum(seconds_without_compiler(node.pid) for node in cluster.nodes) for cluster in (old, new)]

    ratios = []
    with Cluster('old') as old, Cluster('new') as new, ThreadPoolExecutor() as pool:
        versions = [start_cluster(old, 'ab', old_tree.resolve() / 'bin/starling'), start_cluster(new, 'ab')]
        for _ in range(WARM_UP_ROUNDS + COMPARED_ROUNDS):
            works = [prepare(first, second, count) for first, second in versions]
            before = used()
            list(pool.map(lambda work: work(), works))
            old_cpu, new_cpu = (now - then for now, then in zip(used(), before, strict=True))
            print(f'old {old_cpu:.2f} s, new {new_cpu:.2f} s', file=sys.stderr)
            ratios.append(new_cpu / old_cpu)
    warm = ratios[WARM_UP_ROUNDS:]
    print(f'CPU time, new / old: {statistics.median(warm):.2f}, with rounds from {min(warm):.2f} to {max(warm):.2f}')


def measure_sleepers(sessions: int) -> None:
    with Cluster('sleepers') as cluster:
        addresses = start_cluster(cluster, 'abc')
        nodes = cluster.nodes
        before, empty_cpu = [live_heap(node.pid) for node in nodes], idle_cpu(nodes)
        for turn, numbers in enumerate(batches(sessions)):
            put_to_sleep(addresses[turn % len(nodes)], numbers)
        each = [(live_heap(node.pid) - empty) // sessions for node, empty in zip(nodes, before, strict=True)]
        print(f'heap per sleeping session on each node, in bytes: {each}')
        print(f'CPU of the idle session stores: {idle_cpu(nodes):.2%} of a core, and {empty_cpu:.2%} without sessions')


def idle_cpu(nodes: list[Node]) -> float:
    def used() -> float:
        return thread_seconds((node.pid for node in nodes), b'starling-mqtt')

    before = used()
    time.sleep(IDLE_SECONDS)
    return (used() - before) / IDLE_SECONDS / len(nodes)


def main(arguments: list[str]) -> None:
    comparisons = {'returning': (return_devices, RETURNING_DEVICES), 'stored': (store_messages, MESSAGES)}
    if len(arguments) > 1 and arguments[0] in comparisons:
        prepare, count = comparisons[arguments[0]]
        compare_versions(prepare, pathlib.Path(arguments[1]), int(arguments[2]) if arguments[2:] else count)
        return
    for part in arguments or ['rate', '100000']:
        if part == 'rate':
            compare_rates()
        else:
            measure_sleepers(int(part))


if __name__ == '__main__':
    main(sys.argv[1:])
