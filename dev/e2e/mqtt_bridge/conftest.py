"""One node and its brokers for the whole suite. Each test has its own rule and topics."""

import contextlib
import socket
import subprocess
import time

import pytest

from e2e.mqtt_bridge.brokers import Aedes, Mosquitto
from e2e.mqtt_bridge.packets import CONNECT, DEADLINE
from e2e.mqtt_bridge.played import Played
from e2e.mqtt_bridge.shop import Shop
from harness.terminal import free_ports


@pytest.fixture(scope='session')
def files(tmp_path_factory):
    """Self-signed certificates for `broker.test` and the node, the node's password, and a hosts file that names only loopback."""
    folder = tmp_path_factory.mktemp('credentials')
    for name in ('broker.test', 'node'):
        subprocess.run(
            f'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN={name} -addext subjectAltName=DNS:{name}'
            f' -keyout {name}.key -out {name}.crt'.split(), cwd=folder, check=True, capture_output=True)
    subprocess.run(['mosquitto_passwd', '-c', '-b', 'passwords', 'ann', 'second-password'], cwd=folder, check=True)
    (folder / 'password').write_text('first-password', encoding='utf-8')
    (folder / 'hosts').write_text(f'127.0.0.1 localhost broker.test {socket.gethostname()}\n', encoding='utf-8')
    return folder


@pytest.fixture(scope='session')
def mosquitto(files):
    port = free_ports(1)[0]
    (files / 'acl').write_text('user ann\ntopic readwrite open/#\n', encoding='utf-8')
    with Mosquitto(f'listener {port} 127.0.0.1\ncertfile {files}/broker.test.crt\nkeyfile {files}/broker.test.key\ncafile {files}/node.crt\n'
                   f'require_certificate true\npassword_file {files}/passwords\nacl_file {files}/acl\n') as started:
        started.tls_port = port
        yield started


@pytest.fixture(scope='session')
def aedes():
    with Aedes() as started:
        yield started


@pytest.fixture(scope='session')
def server():
    """Where a test plays the broker."""
    with socket.create_server(('127.0.0.1', 0)) as listening:
        listening.settimeout(DEADLINE)
        yield listening


@pytest.fixture(scope='session')
def shop(files, mosquitto, aedes, server):
    port = server.getsockname()[1]
    node = Shop({
        'mosquitto': f'mqtt://localhost:{mosquitto.port}', 'aedes': f'mqtt://localhost:{aedes.port}', 'played': f'mqtt://localhost:{port}',
        'paced': f'mqtt://localhost:{port}', 'twin': f'mqtt://localhost:{mosquitto.port}',
        'secure': f'mqtts://broker.test:{mosquitto.tls_port}', 'misnamed': f'mqtts://localhost:{mosquitto.tls_port}',
        'hosted': f'mqtts://broker.test:{port}', 'forbidden': f'mqtt://127.0.0.1:{port}'}, limits__message_size='256KiB')
    for name in ('secure', 'misnamed', 'hosted'):
        key = f'mqtt-bridge.connections.{name}'
        node.settings.update({
            f'{key}.tls.ca': files / 'broker.test.crt', f'{key}.tls.certificate': files / 'node.crt', f'{key}.tls.key': files / 'node.key',
            f'{key}.login.username': 'ann', f'{key}.login.password': f'{{file: {files}/password}}'})
    node.settings['mqtt-bridge.connections.paced.rate'] = 50
    # With a configuration file, the node is not in development mode, and so reaches loopback only by these names.
    node.config_file = files / 'starling.yaml'
    node.config_file.write_text('outbound: {allow-hosts: [localhost, broker.test]}', encoding='utf-8')
    node.java_options += f' -Djdk.net.hosts.file={files}/hosts'
    with node:
        yield node
        assert 'an MQTT rule has failed' not in node.log_file.read_text(encoding='utf-8')


@pytest.fixture
def stack(shop):
    """Closes a test's connections, and deletes its rules."""
    with contextlib.ExitStack() as opened:
        yield opened
        for rule in shop.call('mqtt_bridge.list'):
            shop.call('mqtt_bridge.delete', rule['name'], force=True)


@pytest.fixture
def accept(server, stack):
    """Returns the next connection of a rule. It closes those of earlier tests."""
    def next_of(name, secure=lambda plain: plain):
        while True:
            with contextlib.suppress(OSError):
                broker = stack.enter_context(Played(secure(server.accept()[0])))
                if f'starling-{name}-'.encode() in broker.expect(CONNECT).body:
                    return broker
                broker.close()
            assert time.monotonic() < end, f'the rule {name} has not connected'

    end = time.monotonic() + 2 * DEADLINE
    return next_of
