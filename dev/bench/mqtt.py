"""Measures MQTT: deliveries per second and their CPU time compared with Mosquitto, and heap per idle connection.

    dev/run mqtt [SECONDS]

Each case uses MQTT 3.1.1, 256 bytes and 64 messages in flight. All cases first run for SECONDS (default 4) to warm up the node, and then
again for the measurement. Starling's figure includes the JIT compiler. If its share is above a few percent, raise SECONDS.
It needs Debian's mosquitto. Both brokers listen on loopback.
"""

import contextlib
import json
import pathlib
import resource
import socket
import subprocess
import sys
from typing import NamedTuple

from harness.cpu import JAVA_OPTION, compiler_seconds, cpu_seconds
from harness.memory import live_heap
from harness.mqtt_packets import connect, subscribe
from harness.node import Node, run_command

IDLE_CONNECTIONS = 5000
CASES = [(1, 1), (0, 1), (1, 100), (0, 100)]


class Deliveries(NamedTuple):
    per_second: int
    cpu_ns: int


def deliver(address: str, pid: int, case: tuple[int, int], seconds: int) -> Deliveries:
    qos, subscribers = case
    measured = run_command(
        'bench', 'mqtt', '--json', '--url', f'mqtt://{address}', '--pid', pid, '--qos', qos, '--subscribers', subscribers,
        '--warmup', 'off', '--duration', f'{seconds}s', deadline=seconds + 60, check=True)
    figures = json.loads(measured.stdout)
    return Deliveries(int(figures['delivered_per_second']), int(figures['router_cpu_ns_per_message']))


def start_mosquitto(stack: contextlib.ExitStack, folder: pathlib.Path, more_settings: str = '') -> tuple[str, int]:
    """Returns its address and process id."""
    with socket.create_server(('127.0.0.1', 0)) as probe:
        port = probe.getsockname()[1]
    configuration = folder / 'mosquitto.conf'
    configuration.write_text(
        f'listener {port} 127.0.0.1\nallow_anonymous true\nset_tcp_nodelay true\nmax_inflight_messages 0\nlog_dest none\n' + more_settings,
        encoding='utf-8')
    process = stack.enter_context(subprocess.Popen(['/usr/sbin/mosquitto', '-c', configuration]))
    stack.callback(process.terminate)
    return f'127.0.0.1:{port}', process.pid


def heap_per_idle_connection(node: Node) -> int:
    """Each client has a keep-alive interval, and subscribes to a topic of its own."""
    host, port = node.ready['listeners']['mqtt'].split(':')
    before = live_heap(node.pid)
    with contextlib.ExitStack() as stack:
        for number in range(IDLE_CONNECTIONS):
            client = stack.enter_context(socket.create_connection((host, int(port)), timeout=60))
            client.sendall(connect(f'device-{number}') + subscribe(f'devices/{number}/set'))
            with client.makefile('rb') as answers:
                assert answers.read(9) == bytes([0x20, 2, 0, 0, 0x90, 3, 0, 1, 1])
        return (live_heap(node.pid) - before) // IDLE_CONNECTIONS


def main(seconds: int) -> None:
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    node = Node(listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='realm1')
    node.java_options += f' {JAVA_OPTION}'
    with node, contextlib.ExitStack() as stack:
        address, pid = start_mosquitto(stack, node.directory)
        own_address = node.ready['listeners']['mqtt']
        for case in CASES:
            deliver(own_address, node.pid, case, seconds)
        print('| QoS | subscribers | Starling, per second | ns | JIT share | Mosquitto, per second | ns | ratio of ns |')
        print('|---|--:|--:|--:|--:|--:|--:|--:|')
        for case in CASES:
            compiled, used = compiler_seconds([node.pid]), cpu_seconds([node.pid])
            ours = deliver(own_address, node.pid, case, seconds)
            jit = (compiler_seconds([node.pid]) - compiled) / (cpu_seconds([node.pid]) - used)
            theirs = deliver(address, pid, case, max(1, seconds // 2))
            print(f'| {case[0]} | {case[1]} | {ours.per_second:,} | {ours.cpu_ns} | {jit:.0%} '
                  f'| {theirs.per_second:,} | {theirs.cpu_ns} | {ours.cpu_ns / theirs.cpu_ns:.2f} |', flush=True)
        print(f'\nheap per idle connection: {heap_per_idle_connection(node)} bytes')


if __name__ == '__main__':
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 4)
