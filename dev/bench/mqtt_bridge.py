"""Measures the CPU time of a bridged QoS 1 message, compared with Mosquitto's own bridge.

    dev/run mqtt-bridge [MESSAGES]

Each of the two brokers has a local MQTT client, and a bridge to the same remote Mosquitto. A figure is the CPU time of the whole bridging
process, for messages of 256 bytes with 64 in flight. After a warm-up of twice MESSAGES (default 100000), the two take turns in four rounds.
Starling's figure includes the JIT compiler. If its share is above a few percent, raise MESSAGES. It needs Debian's mosquitto.
"""

import contextlib
import sys

from e2e.mqtt_bridge.brokers import Mosquitto
from e2e.mqtt_bridge.packets import Client, Message, puback
from e2e.mqtt_bridge.shop import Shop
from harness.cpu import JAVA_OPTION, compiler_seconds, cpu_seconds
from harness.polling import until

WINDOW = 64
ROUNDS = 4
PAYLOAD = b'{"value":"%s"}' % (b'x' * 244)
UNLIMITED = 'max_inflight_messages 0\n'


def cross(source: int, target: int, topic: str, messages: int) -> None:
    """Sends messages from one broker's port to the other's. It handles whole windows, so that Python is not the bottleneck."""
    packet = len(Message(topic, PAYLOAD, 1).encode())
    id_at = packet - len(PAYLOAD) - 2
    window = b''.join(Message(topic, PAYLOAD, number + 1).encode() for number in range(WINDOW))
    with Client(target, topic) as subscriber, Client(source) as publisher:
        for _ in range(messages // WINDOW):
            publisher.socket.sendall(window)
            received = subscriber.read(len(window))
            assert received.count(PAYLOAD) == WINDOW
            subscriber.socket.sendall(b''.join(puback(int.from_bytes(received[at:at + 2])) for at in range(id_at, len(window), packet)))
            publisher.read(4 * WINDOW)


def main(messages: int) -> None:
    each = max(1, messages // ROUNDS // WINDOW) * WINDOW
    with contextlib.ExitStack() as stack:
        remote = stack.enter_context(Mosquitto(UNLIMITED))
        theirs = stack.enter_context(Mosquitto(
            f'{UNLIMITED}connection bench\naddress 127.0.0.1:{remote.port}\ntopic theirs/out out 1\ntopic theirs/in in 1\n'
            'notification_topic state\n'))
        ours = Shop({'default': f'mqtt://127.0.0.1:{remote.port}'})
        ours.java_options += f' {JAVA_OPTION}'
        stack.enter_context(ours)
        ours.load('bench', 'default', out=[{'topic': 'ours.out', 'remote': 'ours/out'}], incoming=[{'topic': 'ours.in', 'remote': 'ours/in'}])
        ours.await_health('bench')
        with Client(remote.port, 'state') as watcher:
            until(lambda: watcher.take().payload == b'1', "Mosquitto's bridge is connected")
        assert theirs.process
        bridges = {'ours': (ours.mqtt_port, ours.pid), 'theirs': (theirs.port, theirs.process.pid)}

        def seconds(bridge: str, direction: str, count: int) -> float:
            port, pid = bridges[bridge]
            source, target = (port, remote.port) if direction == 'out' else (remote.port, port)
            before = cpu_seconds([pid])
            cross(source, target, f'{bridge}/{direction}', count)
            return cpu_seconds([pid]) - before

        for direction in ('out', 'in') * 2:
            seconds('ours', direction, messages)
        print('| direction | Starling, µs | JIT share | Mosquitto, µs | ratio |\n|---|--:|--:|--:|--:|')
        for direction in ('out', 'in'):
            compiled = compiler_seconds([ours.pid])
            rounds = [(seconds('ours', direction, each), seconds('theirs', direction, each)) for _ in range(ROUNDS)]
            own, other = (sum(column) for column in zip(*rounds, strict=True))
            jit, scale = (compiler_seconds([ours.pid]) - compiled) / own, 1e6 / each / ROUNDS
            print(f'| {direction} | {own * scale:.1f} | {jit:.0%} | {other * scale:.1f} | {own / other:.2f} |', flush=True)


if __name__ == '__main__':
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 100_000)
