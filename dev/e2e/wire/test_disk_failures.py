"""A packaged node whose disk fails for a while: it recovers, or exits so that its supervisor restarts it."""

import base64
import itertools
import json
import os
import pathlib
import re
import resource
import subprocess

import pytest

from harness.node import Node
from harness.polling import until
from harness.wire import RawSocket, Session, http_get, http_request

pytestmark = pytest.mark.long
NUMBERS = itertools.count()


def post(node, path, body, login=None):
    """Returns whether the request succeeded. Without `login`, it spends the bootstrap token."""
    credentials = base64.b64encode(login or b'bootstrap:' + (node.data / 'bootstrap-token').read_bytes().strip()).decode()
    content = json.dumps(body).encode()
    status, _, _ = http_request(node.address('admin-http'), [
        f'POST {path} HTTP/1.1', 'Host: localhost', f'Authorization: Basic {credentials}',
        'Content-Type: application/json', f'Content-Length: {len(content)}'], content)
    return status < 300


def create_realm(node, login=None):
    return post(node, '/realms', {'uri': f'com.example.r{next(NUMBERS)}'}, login)


def has_disk_alarm(node):
    return re.search(rb'(?m)^starling_alarm\{.*"(disk_full|store_failed)".* 1', http_get(node.address('admin-http'), '/metrics')[2])


def preload(node: Node, source: str, folder: pathlib.Path) -> pathlib.Path:
    """Returns the file that breaks the node's disk while it exists."""
    library, broken = folder / 'disk.so', folder / 'broken'
    subprocess.run(['cc', '-shared', '-fPIC', '-o', library, pathlib.Path(__file__).with_name(source)], check=True)
    node.environment = {**os.environ, 'LD_PRELOAD': str(library), 'BROKEN_DISK': str(broken)}
    return broken


def test_the_first_administrator_logs_in_after_a_refused_write_of_the_superblock():
    def limit_files(size):
        resource.prlimit(node.pid, resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))

    def refuse_superblock():
        """The store rewrites it within a second of a change, so the limit can come too late."""
        limit_files(resource.RLIM_INFINITY)
        superblock = node.data / 'store/superblock'
        before = superblock.read_bytes()
        assert create_realm(node)
        limit_files(0)
        until(lambda: has_disk_alarm(node) or superblock.read_bytes() != before, 'a write of the superblock')
        return has_disk_alarm(node)

    with Node() as node:
        until(refuse_superblock, 'a refused write')
        assert [create_realm(node), create_realm(node)] == [False, False]

        limit_files(resource.RLIM_INFINITY)

        assert create_realm(node)
        until(lambda: not has_disk_alarm(node), 'the end of the alarm')


def test_after_a_failed_sync_the_node_routes_until_the_disk_works_and_then_exits(tmp_path):
    node = Node()
    broken = preload(node, 'failing_sync.c', tmp_path)
    with node:
        assert post(node, '/realms/starling.master/users', {'username': 'ann', 'password': 'open sesame', 'groups': ['administrators']})
        broken.touch()
        assert not create_realm(node, b'ann:open sesame')
        until(lambda: has_disk_alarm(node), 'an alarm')
        assert http_get(node.address('admin-http'), '/live')[0] == 200
        with Session(RawSocket(node.address('raw-tcp'))) as session:
            session.alive()

        broken.unlink()

        assert node.wait() == 1
        assert 'start the node again' in node.log()
        assert create_realm(node.start(), b'ann:open sesame')


def test_a_node_with_a_stalled_disk_exits_although_its_log_has_stalled_too(tmp_path: pathlib.Path) -> None:
    def member(name: str) -> Node:
        return Node(node__name=name, cluster__name='disks', cluster__secret='0123456789abcdef', listeners__cluster__bind='127.0.0.1:0')

    with member('a') as healthy:
        stalled = member('b')
        stalled.settings['cluster.join'] = healthy.ready['listeners']['cluster']
        broken = preload(stalled, 'stalling_sync.c', tmp_path)
        with stalled:
            broken.touch()
            with Session(RawSocket(healthy.address('raw-tcp'))) as session:
                session.publish('com.example.state', [1], retain=True)

            assert stalled.wait() == 1
            assert re.search(r'disk_stalled +b ', healthy.administer('doctor'))
