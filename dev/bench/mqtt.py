#!/usr/bin/env python3
"""Measures MQTT: CPU time per delivered message compared with Mosquitto, and heap per idle connection.

    dev/run mqtt [SECONDS]

Each case uses MQTT 3.1.1, 256 bytes and 64 messages in flight, and runs for SECONDS (default 10) after an equally long warm-up.
It needs Debian's mosquitto. Both brokers listen on loopback.
"""

import contextlib
import json
import pathlib
import re
import resource
import socket
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'e2e/wire'))

from mqtt_packets import connect, subscribe
from node import Node, run_command
from toolchain import jdk

IDLE_CONNECTIONS = 5000
CASES = [(1, 1), (0, 1), (1, 100), (0, 100)]


def cpu_ns(address: str, pid: int, qos: int, subscribers: int, seconds: int) -> int:
    measured = run_command(
        'bench', 'mqtt', '--json', '--url', f'mqtt://{address}', '--pid', pid, '--qos', qos, '--subscribers', subscribers,
        '--warmup', f'{seconds}s', '--duration', f'{seconds}s', deadline=2 * seconds + 60, check=True)
    return int(json.loads(measured.stdout)['router_cpu_ns_per_message'])


def start_mosquitto(stack: contextlib.ExitStack, folder: pathlib.Path) -> tuple[str, int]:
    """Returns its address and process id."""
    with socket.create_server(('127.0.0.1', 0)) as probe:
        port = probe.getsockname()[1]
    configuration = folder / 'mosquitto.conf'
    configuration.write_text(
        f'listener {port} 127.0.0.1\nallow_anonymous true\nset_tcp_nodelay true\nmax_inflight_messages 0\nlog_dest none\n', encoding='utf-8')
    process = stack.enter_context(subprocess.Popen(['/usr/sbin/mosquitto', '-c', configuration]))
    stack.callback(process.terminate)
    return f'127.0.0.1:{port}', process.pid


def live_heap(node: Node) -> int:
    histogram = subprocess.run([jdk().with_name('jcmd'), str(node.pid), 'GC.class_histogram'], capture_output=True, text=True, check=True)
    return int(re.findall(r'Total +\d+ +(\d+)', histogram.stdout)[0])


def heap_per_idle_connection(node: Node) -> int:
    """Each client has a keep-alive interval, and subscribes to a topic of its own."""
    host, port = node.ready['listeners']['mqtt'].split(':')
    before = live_heap(node)
    with contextlib.ExitStack() as stack:
        for number in range(IDLE_CONNECTIONS):
            client = stack.enter_context(socket.create_connection((host, int(port)), timeout=60))
            client.sendall(connect(f'device-{number}') + subscribe(f'devices/{number}/set'))
            with client.makefile('rb') as answers:
                assert answers.read(9) == bytes([0x20, 2, 0, 0, 0x90, 3, 0, 1, 1])
        return (live_heap(node) - before) // IDLE_CONNECTIONS


def main(seconds: int) -> None:
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    with Node(listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='realm1') as node, contextlib.ExitStack() as stack:
        address, pid = start_mosquitto(stack, node.directory)
        print(f'heap per idle connection: {heap_per_idle_connection(node)} bytes')
        for qos, subscribers in CASES:
            ours = cpu_ns(node.ready['listeners']['mqtt'], node.pid, qos, subscribers, seconds)
            theirs = cpu_ns(address, pid, qos, subscribers, max(1, seconds // 4))
            print(f'QoS {qos}, 1 to {subscribers}: Starling {ours} ns, Mosquitto {theirs} ns, ratio {ours / theirs:.2f}', flush=True)


if __name__ == '__main__':
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 10)
