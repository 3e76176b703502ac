"""Persistent sessions and groups in a backup."""

import pytest

import test_sessions
from harness.node import Node, run_command
from test_sessions import client, http

sleeping_pump = test_sessions.sleeping_pump  # the same fixture


@pytest.mark.long
def test_sessions_and_queues_are_restored_on_a_new_node(node, tmp_path):
    client(node, 'pub', 'plant', '-t', 'site/jobs', '-m', 'for the crew')
    made = http(node, 'POST', '/backups', {'filename': 'mqtt', 'realms': ['sessions'], 'events': True})
    assert (made['mqtt_sessions'], made['mqtt_messages']) == (1, 2)

    loaded = run_command('backup', 'load', node.data / 'backups/mqtt', '--data-dir', tmp_path, check=True)

    assert '1 MQTT sessions with 2 messages' in loaded.stdout
    with Node(data=tmp_path, listeners__sessions__type='mqtt', listeners__sessions__bind='127.0.0.1:0', listeners__sessions__realm='sessions') as restored:
        client(restored, 'pub', 'plant', '-t', 'site/pumps/2', '-m', 'after the restore')
        received = client(restored, 'sub', 'pump', '-c', '-i', 'pump-1', '-t', 'site/other', '-C', 3)
        assert sorted(received.splitlines()) == ['after the restore', 'for the crew', 'for the first pump']
