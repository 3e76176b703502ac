"""Checks that Node-RED's MQTT nodes work with a packaged node.

    dev/run node-red

It installs Node-RED from npm into dev/e2e/target on the first run, and needs Debian's mosquitto-clients. For MQTT 3.1.1 and 5, a flow
subscribes with QoS 2 in a persistent session, and republishes what it gets. Node-RED is then killed, and must catch up when it restarts.
"""

import contextlib
import json
import pathlib
import subprocess

from harness.node import Node

PACKAGE = 'node-red@4.1.18'
INSTALLED = pathlib.Path(__file__).resolve().parents[1] / 'e2e/target/node-red'
PROGRAM = INSTALLED / 'node_modules/node-red/red.js'
DEADLINE = 120

# Without an editor and HTTP nodes, Node-RED opens no port.
SETTINGS = 'module.exports = { httpAdminRoot: false, httpNodeRoot: false, credentialSecret: false, telemetry: { enabled: false } }'


def flow(host: str, port: str, version: int) -> list[dict[str, object]]:
    state = {'Topic': f'red{version}/state', 'Qos': '1', 'Retain': 'true'}
    return [
        {'id': 'tab', 'type': 'tab'},
        {
            'id': 'broker', 'type': 'mqtt-broker', 'broker': host, 'port': port, 'protocolVersion': version, 'clientid': f'red{version}',
            'cleansession': False, 'sessionExpiry': 600, 'birthPayload': 'online', 'willPayload': 'offline',
            **{kind + key: value for kind in ('birth', 'will') for key, value in state.items()},
        },
        {'id': 'in', 'z': 'tab', 'type': 'mqtt in', 'broker': 'broker', 'topic': f'red{version}/in/#', 'qos': '2', 'wires': [['out']]},
        {'id': 'out', 'z': 'tab', 'type': 'mqtt out', 'broker': 'broker', 'topic': f'red{version}/out', 'qos': '2', 'retain': 'false'},
    ]


def start(stack: contextlib.ExitStack, command: list[object]) -> subprocess.Popen[str]:
    process = stack.enter_context(subprocess.Popen([str(word) for word in command], stdout=subprocess.PIPE, text=True))
    stack.callback(process.kill)
    return process


def expect(watcher: subprocess.Popen[str], *payloads: str) -> None:
    assert watcher.stdout is not None
    received = [watcher.stdout.readline().strip() for _ in payloads]
    assert sorted(received) == sorted(payloads), f'expected {payloads}, but got {received}'


def check(node: Node, version: int) -> None:
    host, port = node.ready['listeners']['mqtt'].split(':')
    home = node.directory / f'red{version}'
    home.mkdir()
    (home / 'settings.js').write_text(SETTINGS, encoding='utf-8')
    (home / 'flows.json').write_text(json.dumps(flow(host, port, version)), encoding='utf-8')
    node_red: list[object] = ['node', PROGRAM, '--userDir', home, 'flows.json']
    broker = ['-h', host, '-p', port, '-q', '2']

    def publish(payload: str) -> None:
        subprocess.run(['mosquitto_pub', *broker, '-t', f'red{version}/in/Hall A', '-m', payload], check=True, timeout=DEADLINE)

    with contextlib.ExitStack() as stack:
        watcher = start(stack, ['mosquitto_sub', *broker, '-t', f'red{version}/state', '-t', f'red{version}/out', '-W', DEADLINE])
        first = start(stack, node_red)
        expect(watcher, 'online')
        publish('live')
        expect(watcher, 'live')
        first.kill()
        expect(watcher, 'offline')
        publish('queued')
        start(stack, node_red)
        expect(watcher, 'online', 'queued')
    print(f'protocol level {version}: birth, QoS 2 in both directions, will and offline queue work')


def main() -> None:
    if not PROGRAM.exists():
        subprocess.run(['npm', 'install', '--ignore-scripts', '--no-audit', '--prefix', INSTALLED, PACKAGE], check=True)
    with Node(listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='realm1') as node:
        for version in (4, 5):
            check(node, version)


if __name__ == '__main__':
    main()
