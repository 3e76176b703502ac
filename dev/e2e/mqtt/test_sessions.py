"""Persistent sessions and groups as an administrator sees them."""

import json
import re
import subprocess
import time

import pytest

from node import POLL_SECONDS
from test_clients import DEADLINE, mosquitto
from test_logins import administer

PASSWORD = 'a password of the tests'


@pytest.fixture(scope='module', autouse=True)
def realm(node):
    file = node.directory / 'sessions.json'
    file.write_text(json.dumps([{
        'uri': 'sessions',
        'authmethods': ['password'],
        'users': [{'username': name, 'password': PASSWORD} for name in ('plant', 'pump', 'leaver')],
        'sources': [{'usernames': 'all', 'authmethod': 'password'}],
        'grants': [{'permissions': ['wamp.publish', 'wamp.subscribe'], 'roles': ['all'], 'uri': 'site.', 'match': 'prefix'}],
    }]), encoding='utf-8')
    output(node, 'apply', file)


def output(node, *arguments):
    done = administer(node, *arguments)
    assert done.returncode == 0, done.stderr
    return done.stdout


def client(node, tool, user, *arguments):
    done = mosquitto(tool, node, '-V', 5, '-u', user, '-P', PASSWORD, '-q', 1, *arguments, listener='sessions')
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_session_is_listed_explained_and_deleted(node):
    client(node, 'sub', 'pump', '-c', '-i', 'pump-1', '-t', 'site/pumps/#', '-t', '$share/crew/site/jobs', '-E')
    client(node, 'pub', 'plant', '-t', 'site/pumps/1', '-m', 'on')

    def why(topic):
        return administer(node, 'why', 'event', '--realm', 'sessions', '--from', 'plant', '--to', 'pump-1', topic).stdout

    header, row = output(node, 'mqtt', 'session', 'list', 'sessions', '--of-user', 'pump').splitlines()
    listed = dict(zip(re.split(r'  +', header), row.split(), strict=True))
    assert [listed[column] for column in ('CLIENT ID', 'ONLINE', 'SUBSCRIPTIONS', 'QUEUED')] == ['pump-1', 'no', '2', '1']
    session = json.loads(output(node, 'mqtt', 'session', 'get', 'sessions', 'pump-1', '--json'))
    assert [each['filter'] for each in session['filters']] == ['site/pumps/#', '$share/crew/site/jobs']
    assert 0 < int(listed['OLDEST AGE MS']) < session['oldest_age_ms']

    assert why('site/pumps/1').startswith('an event of site.pumps.1 by plant is queued for pump-1\n')
    assert why('site/jobs').startswith('an event of site.jobs by plant goes to one member of the group of pump-1\n')
    assert 'does not reach pump-1: the offline client pump-1 has subscribed to site/pumps/#' in why('site/valves')

    assert json.loads(output(node, 'mqtt', 'session', 'delete', 'sessions', 'pump-1', '--json'))['discarded'] == 1
    assert re.search('session_ended.*pump-1|pump-1.*session_ended', output(node, 'why', 'dropped', 'sessions'))


def test_deleted_user_leaves_nothing_for_a_new_user_of_that_name(node):
    client(node, 'sub', 'leaver', '-c', '-i', 'phone', '-t', 'site/mail', '-E')
    client(node, 'pub', 'plant', '-t', 'site/mail', '-m', 'for the first leaver')

    def is_on_disk():
        search = ['grep', '-rq', 'for the first leaver', node.data / 'mqtt-sessions']
        return subprocess.run(search, check=False).returncode != 1  # 2 if a file was replaced during the search

    assert is_on_disk()
    output(node, 'user', 'delete', 'sessions', 'leaver')
    end = time.monotonic() + DEADLINE
    while is_on_disk():
        assert time.monotonic() < end, 'the message is still in the journal'
        time.sleep(POLL_SECONDS)
    output(node, 'apply', node.directory / 'sessions.json')
    client(node, 'pub', 'plant', '-t', 'site/welcome', '-r', '-m', 'hello')

    assert client(node, 'sub', 'leaver', '-c', '-i', 'phone', '-t', 'site/welcome', '-C', 1) == 'hello\n'
