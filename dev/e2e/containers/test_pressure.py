"""What a node does when the machine has nothing more to give: it refuses what is new, says so, and serves who is there."""

import contextlib
import pathlib
import re
import socket
import subprocess
import time
import urllib.request

import pytest
from e2e.containers.podman import DEADLINE, QUICK_START, Container, podman
from harness.polling import until
from harness.wire import ABORT, HELLO, ROLES, SUBSCRIBE, SUBSCRIBED, WELCOME, Closed, RawSocket, Session

pytestmark = pytest.mark.usefixtures('image')
LOGIN = ('--realm', 'realm1', '--authid', 'app', '--secret-file', '/data/first-password')


def published(node, port):
    host, port = podman('port', node.name, port).strip().split(':')
    return host, int(port)


def metric(node, name, label=''):
    """The sum over all labels, or the value with this one."""
    host, port = published(node, 18081)
    with urllib.request.urlopen(f'http://{host}:{port}/metrics', timeout=60) as page:
        values = re.findall(rf'(?m)^{name}(?:{{.*{label}.*}})? (\S+)$', page.read().decode())
    assert values, name
    return sum(map(float, values))


@pytest.fixture
def small_disk(tmp_path):
    subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=16m,mode=0777', 'starling-e2e', tmp_path], check=True)
    yield tmp_path
    subprocess.run(['umount', '--lazy', tmp_path], check=True)


def fill(disk):
    """Leaves no octet free; returns the file that takes the room."""
    filler = disk / 'filler'
    with open(filler, 'wb', buffering=0) as file, contextlib.suppress(OSError):
        while True:
            file.write(bytes(4096))
    return filler


def test_a_full_disk_refuses_administration_and_nothing_else(small_disk):
    with Container(*QUICK_START, f'--volume={small_disk}:/data', '--publish=127.0.0.1::18081') as node:
        node.await_ready()
        (small_disk / 'secret').write_text('open sesame')
        node.starling('user', 'add', 'starling.master', 'ann', '--password-file', '/data/secret', '--group', 'administrators')
        ann = ('--authid', 'ann', '--secret-file', '/data/secret')
        filler = fill(small_disk)

        # Some fit into the last page of the log.
        refused = next(refused for number in range(20) if (
            refused := node.starling('realm', 'create', f'com.example.during{number}', '--description', 'x' * 500, *ann, check=False)).returncode)

        assert refused.returncode == 1 and 'starling.error.storage_failed' in refused.stderr
        assert metric(node, 'starling_store_refusals_total') > 0
        node.starling('publish', '--acknowledge', *LOGIN, 'com.example.topic', '1')

        filler.unlink()

        node.starling('realm', 'create', 'com.example.after', *ann)
        assert refused.args[6] not in node.starling('realm', 'list', *ann)
        assert 'com.example.after' in next((small_disk / 'audit').iterdir()).read_text()


def test_a_node_starts_on_a_full_disk_and_is_administered_when_there_is_room(small_disk):
    with Container(*QUICK_START, f'--volume={small_disk}:/data') as node:
        node.await_ready()
        podman('stop', '--time=60', node.name)
        filler = fill(small_disk)

        podman('start', node.name)
        node.await_ready()
        node.starling('publish', '--acknowledge', *LOGIN, 'com.example.topic', '1')
        filler.unlink()

        node.await_healthy()
        until(lambda: node.starling('realm', 'create', 'com.example.after', '--data-dir=/data', check=False).returncode == 0, 'a new realm', pause=1)


def test_without_file_descriptors_new_connections_are_refused_and_old_ones_served():
    with Container('--ulimit=nofile=256:256', '--ulimit=nproc=4096:4096', '--publish=127.0.0.1::18081', '--publish=127.0.0.1::18082') as node, contextlib.ExitStack() as opened:
        node.await_ready()
        metric(node, 'starling_sessions')
        raw = published(node, 18082)
        first = opened.enter_context(socket.create_connection(raw))
        first.settimeout(30)
        more = [opened.enter_context(socket.create_connection(raw)) for _ in range(300)]
        more[-1].settimeout(30)

        assert more[-1].recv(1) == b''
        first.sendall(bytes([0x7f, 0xf2, 0, 0]))
        assert first.recv(4)[0] == 0x7f

        opened.close()
        assert metric(node, 'starling_connections_refused_total') > 0
        node.starling('publish', '--acknowledge', *LOGIN, 'com.example.topic', '1')


OPEN = '--env=STARLING__REALMS=[{uri: com.example, security_enabled: false}]'


def test_a_clock_that_is_set_is_followed_and_sessions_go_on(tmp_path):
    subprocess.run(['cc', '-shared', '-fPIC', '-o', tmp_path / 'clock.so', pathlib.Path(__file__).with_name('clock.c')], check=True)
    tmp_path.chmod(0o755)
    with Container(*QUICK_START, OPEN, f'--volume={tmp_path}:/clock:ro', '--env=LD_PRELOAD=/clock/clock.so',
                   '--publish=127.0.0.1::18081', '--publish=127.0.0.1::18082') as node:
        node.await_ready()
        session = Session(RawSocket(published(node, 18082)), 'com.example')
        assert metric(node, 'starling_clock_jumps_total') == 0

        (tmp_path / 'tomorrow').touch()

        until(lambda: metric(node, 'starling_clock_jumps_total') == 1, 'a clock jump', pause=0.5)
        session.alive()
        assert 'the system clock was changed' in node.logs()


def test_short_memory_refuses_sessions_then_slows_publishers_then_closes_the_heaviest():
    """The stages are wide, so that a client that takes a few percent of the heap each second meets all of them."""
    topic = 'com.example.' + 'x' * 4000

    def reliefs(by):
        return metric(node, 'starling_memory_reliefs_total', f'by="{by}"')

    def is_refused():
        """Without a word, so that the client comes again."""
        with RawSocket(published(node, 18082)) as connection:
            connection.send([HELLO, 'com.example', {'roles': ROLES}])
            try:
                answer = connection.receive(DEADLINE)
            except Closed:
                return True
            assert answer[0] == WELCOME, answer
            return False

    def take_until(condition):
        """Returns what the client is told when it may not take more."""
        while not condition():
            for _ in range(800):
                request = heavy.next()
                heavy.send(SUBSCRIBE, request, {}, f'{topic}{request}')
            for _ in range(800):
                answer = heavy.receive(DEADLINE)
                if answer[0] != SUBSCRIBED:
                    return answer
            time.sleep(1)  # The node looks every second.
        return None

    with Container(OPEN, '--memory=256m', '--env=STARLING__LIMITS__MEMORY_SHORT=40', '--env=STARLING__LIMITS__ROUTING_SIZE=1GiB', '--env=STARLING__LIMITS__URI_LENGTH=8192',
                   '--publish=127.0.0.1::18081', '--publish=127.0.0.1::18082') as node:
        node.await_ready()
        light, heavy = (Session(RawSocket(published(node, 18082)), 'com.example') for _ in range(2))
        assert not is_refused()

        assert take_until(is_refused) is None
        assert reliefs('refused_session') > 0 and reliefs('closed_session') == 0

        assert take_until(lambda: light.publish('com.example.news') and reliefs('slowed_publisher')) is None
        assert reliefs('closed_session') == 0

        assert take_until(lambda: False)[::2] == [ABORT, 'starling.error.limit_exceeded']
        assert reliefs('closed_session') == 1
        until(lambda: not is_refused(), 'a new session', pause=0.5)
        light.alive()
