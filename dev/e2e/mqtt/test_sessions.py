"""Persistent sessions and groups as an administrator sees them. HTTP replaces commands that other tests cover, because it costs less."""

import base64
import json
import re
import subprocess
import time
import urllib.request

import paho.mqtt.client as paho
import pytest

from harness.node import POLL_SECONDS
from test_clients import DEADLINE, mosquitto
from test_logins import administer

REALM = '/realms/sessions'
PASSWORD = 'a password of the tests'


def http(node, method, path, body=None):
    login = base64.b64encode(b'bootstrap:' + (node.data / 'bootstrap-token').read_bytes().strip()).decode()
    request = urllib.request.Request(
        f"http://{node.ready['listeners']['admin-http']}{path}", body and json.dumps(body).encode(),
        {'Authorization': f'Basic {login}', 'Content-Type': 'application/json'}, method=method)
    with urllib.request.urlopen(request, timeout=DEADLINE) as response:
        return json.loads(response.read() or 'null')


def command(node, *arguments):
    done = administer(node, 'mqtt', 'session', *arguments)
    assert done.returncode == 0, done.stderr
    return done.stdout


def client(node, tool, user, *arguments):
    done = mosquitto(tool, node, '-V', 5, '-u', user, '-P', PASSWORD, '-q', 1, *arguments, listener='sessions')
    assert done.returncode == 0, done.stderr
    return done.stdout


def create_realm(node):
    http(node, 'POST', '/realms', {
        'uri': 'sessions',
        'authmethods': ['password'],
        'users': [{'username': name, 'password': PASSWORD} for name in ('plant', 'pump')],
        'sources': [{'usernames': 'all', 'authmethod': 'password'}],
        'grants': [{'permissions': ['wamp.publish', 'wamp.subscribe'], 'roles': ['all'], 'uri': 'site.', 'match': 'prefix'}],
    })


@pytest.fixture(autouse=True)
def sleeping_pump(node):
    """Each test has a new realm of the same name, which must inherit nothing."""
    create_realm(node)
    assert http(node, 'GET', f'{REALM}/mqtt/sessions') == []
    client(node, 'sub', 'pump', '-c', '-i', 'pump-1', '-t', 'site/pumps/#', '-t', '$share/crew/site/jobs', '-E')
    client(node, 'pub', 'plant', '-t', 'site/pumps/1', '-m', 'for the first pump')
    yield
    http(node, 'DELETE', f'{REALM}?force=true')


def test_deleted_user_leaves_nothing_for_a_new_user_of_that_name(node):
    def is_on_disk():
        search = ['grep', '-rq', 'for the first pump', node.data / 'mqtt-sessions']
        return subprocess.run(search, check=False).returncode != 1  # 2 if a file was deleted during the search

    assert is_on_disk()
    http(node, 'DELETE', f'{REALM}/users/pump')
    end = time.monotonic() + DEADLINE
    while is_on_disk():  # Only the node's first deletion is erased at once, so this test comes first.
        assert time.monotonic() < end, 'the message is still in the journal'
        time.sleep(POLL_SECONDS)

    http(node, 'POST', f'{REALM}/users', {'username': 'pump', 'password': PASSWORD})
    client(node, 'pub', 'plant', '-t', 'site/welcome', '-r', '-m', 'hello')
    assert client(node, 'sub', 'pump', '-c', '-i', 'pump-1', '-t', 'site/welcome', '-C', 1) == 'hello\n'


def test_why_knows_offline_sessions_and_groups(node):
    def why(topic):
        return http(node, 'GET', f'{REALM}/why/event?topic={topic}&from=plant&to=pump-1')['verdict']

    assert why('site/pumps/1') == 'an event of site.pumps.1 by plant is queued for pump-1'
    assert why('site/jobs') == 'an event of site.jobs by plant goes to one member of the group of pump-1'
    assert 'does not reach pump-1: the offline client pump-1 has subscribed to site/pumps/#' in why('site/valves')

    http(node, 'POST', f'{REALM}/grants', {'effect': 'deny', 'permissions': ['wamp.subscribe'], 'roles': ['pump'], 'uri': 'site.pumps.1'})
    assert 'does not reach pump-1: pump may not subscribe' in why('site/pumps/1')


@pytest.mark.parametrize(('changes', 'topic', 'obstacle'), [
    ({}, 'site/pumps/2', 'the user lacks permission'),
    ({'dynamic_authorizer': {'procedure': 'decide'}}, 'site/pumps/1', 'the stored subscription site/pumps/# of client pump-1 is inactive'),
], ids=['filtered', 'inactive with an authorizer'])
def test_denial_restricts_a_stored_subscription_until_it_is_revoked(node, stack, changes, topic, obstacle):
    http(node, 'PUT', REALM, {'description': 'changed', **changes})
    denial = {'effect': 'deny', 'permissions': ['wamp.subscribe'], 'roles': ['pump'], 'uri': 'site.pumps.2', 'match': 'exact'}
    http(node, 'POST', f'{REALM}/grants', denial)
    pump = paho.Client('pump-1', clean_session=False)
    pump.username_pw_set('pump', PASSWORD)
    pump.connect(*node.address('sessions'))
    stack.callback(pump.disconnect)
    while not pump.is_connected():
        assert pump.loop() == paho.MQTT_ERR_SUCCESS

    def verdict():
        return http(node, 'GET', f'{REALM}/why/event?topic={topic}&from=plant&to=pump-1')['verdict']

    assert obstacle in verdict()

    http(node, 'PUT', f'{REALM}/grants', denial)  # Revokes it.

    deadline = time.monotonic() + DEADLINE
    while 'reaches pump-1' not in verdict():
        assert time.monotonic() < deadline, verdict()
        time.sleep(POLL_SECONDS)


def test_commands_list_show_and_delete_a_session(node):
    header, row = command(node, 'list', 'sessions').splitlines()
    listed = dict(zip(re.split(r'  +', header), row.split(), strict=True))
    assert [listed[column] for column in ('CLIENT ID', 'ONLINE', 'SUBSCRIPTIONS', 'QUEUED')] == ['pump-1', 'no', '2', '1']

    session = json.loads(command(node, 'get', 'sessions', 'pump-1', '--json'))
    assert [each['filter'] for each in session['filters']] == ['site/pumps/#', '$share/crew/site/jobs']
    assert 0 < int(listed['OLDEST AGE MS']) < session['oldest_age_ms']

    assert json.loads(command(node, 'delete', 'sessions', 'pump-1', '--force', '--json'))['discarded'] == 1
    assert http(node, 'GET', f'{REALM}/mqtt/sessions') == []
    assert 'mqtt queue pump-1' in json.dumps(http(node, 'GET', f'{REALM}/dropped'))
