"""An imported ACL decides as it does in Mosquitto, and OpenSSL's revocation list locks a device out."""

import contextlib
import getpass
import socket
import ssl
import subprocess

import pytest

from e2e.mqtt.differential import running_mosquitto
from harness.mqtt_packets import connect
from test_clients import DEADLINE, Paho, mosquitto

TOPICS = ['site/1/pump2/a', 'site/1/pump1/a', 'site/1/pump1/secret', 'site/1/pump1/secret/b', 'site/2/pump1', 'site/2/pump1/end']


@pytest.fixture
def reference(files):
    """The address of Mosquitto, with the files that the realm `fleet` was imported from. Only their owner can read them."""
    with running_mosquitto(f'user {getpass.getuser()}\npassword_file {files}/passwd\nacl_file {files}/acl\n') as address:
        yield address


def topics_for_a_wide_subscriber(stack, address, topic_filter):
    subscriber = Paho(stack, address, login=('wide', 'pump1', 'first'), will=('site/1/pump2/will', 'forbidden')).subscribe(topic_filter)
    publisher = Paho(stack, address, login=('source', 'gateway', 'third'))
    for topic in TOPICS:
        publisher.client.publish(topic, qos=1)
    received = [subscriber.next().topic]
    while received[-1] != TOPICS[-1]:
        received.append(subscriber.next().topic)
    return received


@pytest.mark.parametrize('topic_filter', ['site/#', '$share/all/site/#'])
def test_wide_subscription_gets_what_it_gets_from_mosquitto(node, reference, topic_filter):
    with contextlib.ExitStack() as clients:
        ours, theirs = (topics_for_a_wide_subscriber(clients, address, topic_filter) for address in (node.address('fleet'), reference))

    assert ours == theirs == ['site/1/pump1/a', 'site/2/pump1', 'site/2/pump1/end']


def test_device_without_an_account_is_revoked_while_it_is_connected(node, files, stack):
    def publish(device, topic):
        login = ('--cafile', files / 'pump1.pem', '--cert', files / f'{device}.pem', '--key', files / f'{device}.key')
        return mosquitto('pub', node, *login, '-V', 5, '-q', 1, '-n', '-t', topic, listener='devices')

    assert publish('valve1', 'devices/valve1/state').stderr == ''
    assert 'Not authorized' in publish('valve1', 'devices/valve2/state').stderr
    context = ssl.create_default_context(cafile=files / 'pump1.pem')
    context.load_cert_chain(files / 'valve1.pem', files / 'valve1.key')
    device = stack.enter_context(context.wrap_socket(socket.create_connection(node.address('devices'), DEADLINE), server_hostname='127.0.0.1'))
    device.sendall(connect('valve1'))
    answers = stack.enter_context(device.makefile('rb'))
    assert answers.read(4) == bytes([0x20, 2, 0, 0])

    for command in ('-revoke valve1.pem', '-gencrl -out revoked.new'):
        subprocess.run(['openssl', 'ca', '-config', 'ca.cnf', *command.split()], cwd=files, check=True, capture_output=True)
    (files / 'revoked.new').replace(files / 'revoked.crl')

    assert answers.read() == b''
    assert publish('valve1', 'devices/valve1/state').returncode != 0
    assert publish('valve2', 'devices/valve2/state').stderr == ''
