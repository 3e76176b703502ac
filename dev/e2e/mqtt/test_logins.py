"""Tickets, OAuth2 tokens and device secrets as MQTT passwords, and what `why` says about these clients."""

import base64
import json
import re
import time

import nacl.signing
import pytest

from harness import wire
from harness.node import run_command
from harness.polling import until
from test_clients import Paho, mosquitto

ISSUER_KEY = nacl.signing.SigningKey(bytes(range(32)))
REFUSED = 'Bad User Name or Password'


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b'=').decode()


def token(subject, lifetime=600):
    claims = {'iss': 'https://login.example.com', 'aud': 'starling', 'sub': subject, 'exp': int(time.time()) + lifetime}
    signed = '.'.join(base64url(json.dumps(part).encode()) for part in ({'alg': 'EdDSA', 'kid': 'k'}, claims))
    return f'{signed}.{base64url(ISSUER_KEY.sign(signed.encode()).signature)}'


def administer(node, *arguments):
    return run_command(*arguments, *node.login)


def publish(node, topic, *login):
    """Returns mosquitto_pub's complaint."""
    return mosquitto('pub', node, '-V', 5, '-q', 1, '-t', topic, '-n', *login, listener='logins').stderr


@pytest.fixture(scope='module')
def secret(node):
    """Creates the realm `logins`, and returns the device secret of its user `pump1`."""
    generated = run_command('user', 'secret', check=True).stdout.strip()
    key = {'kty': 'OKP', 'crv': 'Ed25519', 'kid': 'k', 'x': base64url(bytes(ISSUER_KEY.verify_key))}
    realm = {
        'uri': 'logins',
        'authmethods': ['password', 'ticket', 'oauth2'],
        'oauth2_issuers': [{'issuer': 'https://login.example.com', 'audiences': ['starling'], 'jwks': {'keys': [key]}}],
        'users': [{'username': 'pump1', 'password': generated}, {'username': 'pump2'}],
        'sources': [{'usernames': 'all', 'authmethod': method} for method in ('password', 'ticket', 'oauth2')],
        'grants': [
            {'permissions': ['wamp.publish', 'wamp.subscribe'], 'roles': ['all'], 'uri': 'devices.{authid}.', 'match': 'prefix'},
            {'permissions': ['wamp.call', 'starling.issue'], 'roles': ['all'], 'uri': 'starling.ticket.', 'match': 'prefix'},
        ],
    }
    file = node.directory / 'logins.json'
    file.write_text(json.dumps([realm]), encoding='utf-8')
    applied = administer(node, 'apply', file)
    assert applied.returncode == 0, applied.stderr
    return generated


def test_ticket_is_a_password_for_its_user_only(node, secret, stack):
    issuer = stack.enter_context(wire.WebSocket(node.address('http')))
    for request in (
        [1, 'logins', {'roles': {'caller': {}}, 'authid': 'pump1', 'authmethods': ['password']}],
        [5, secret, {}],
        [48, 1, {}, 'starling.ticket.issue'],
    ):
        issuer.send(request)
        answer = issuer.receive()
        assert answer[0] not in (3, 8), answer
    ticket = answer[3][0]['ticket']

    assert publish(node, 'devices/pump1/temp', '-u', 'pump1', '-P', ticket) == ''
    assert REFUSED in publish(node, 'devices/pump2/temp', '-u', 'pump2', '-P', ticket)


@pytest.mark.usefixtures('secret')
def test_token_names_the_user(node):
    assert publish(node, 'devices/pump2/temp', '-u', 'pump2', '-P', token('pump2')) == ''
    assert publish(node, 'devices/pump2/temp', '-u', '', '-P', token('pump2')) == ''
    assert 'Not authorized' in publish(node, 'devices/pump1/temp', '-u', '', '-P', token('pump2'))
    assert REFUSED in publish(node, 'devices/pump1/temp', '-u', 'pump1', '-P', token('pump2'))
    assert REFUSED in publish(node, 'devices/pump2/temp', '-u', 'pump2', '-P', token('pump2', lifetime=-600))


def test_why_knows_topics_and_client_ids(node, secret, stack):
    Paho(stack, node.address('logins'), login=('panel-3', 'pump1', secret)).subscribe('devices/pump1/+/#')
    assert 'Not authorized' in publish(node, 'devices/pump2/temp', '-i', 'sensor-9', '-u', 'pump1', '-P', secret)

    def why(topic):
        return administer(node, 'why', 'event', '--realm', 'logins', '--from', 'pump1', '--to', 'panel-3', topic).stdout

    assert '(pump1, client sensor-9)' in administer(node, 'why', 'dropped', 'logins').stdout
    assert why('devices/pump1/v1.0/Hall A').startswith('an event of devices.pump1.v1%2E0.Hall%20A by pump1 reaches panel-3\n')
    assert 'name one topic that the filter matches' in why('devices/pump1/#')


def test_log_and_why_say_that_a_procedure_needs_mqtt_5(node, secret):
    refused = mosquitto('sub', node, '-V', 311, '-i', 'old', '-u', 'pump1', '-P', secret, '-t', '$rpc/devices/pump1/+', '-E', listener='logins')

    assert 'denied' in refused.stderr
    until(lambda: 'needs MQTT 5' in node.log(), node.log)
    assert 'needs MQTT 5' in administer(node, 'why', 'dropped', 'logins').stdout
    explained = administer(node, 'why', 'call', '--realm', 'logins', '--as', 'pump1', 'devices/pump1/stop').stdout
    assert re.search(r'\(pump1, client old\) tried to register it .* needs MQTT 5', explained), explained


@pytest.mark.usefixtures('secret')
def test_password_without_the_checksum_of_a_secret_gets_a_warning(node):
    file = node.directory / 'lookalike'
    file.write_text('sds_' + 'x' * 28, encoding='utf-8')
    for command in ('add', 'password'):
        done = administer(node, 'user', command, 'logins', 'pump3', '--password-file', file)
        assert done.returncode == 0
        assert 'lacks the checksum of a device secret' in done.stderr
