"""What a supervisor hears of a node, and what becomes of a configuration that has changed."""

import contextlib
import os
import pathlib
import signal
import socket
import tempfile

import pytest
from harness import wire
from harness.cluster import Cluster
from harness.node import Node, run_command
from harness.polling import until

DEADLINE = 60
CONFIG = """
node: {{data-dir: {directory}/data}}
listeners:
  http: {{bind: "127.0.0.1:0"}}
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{enabled: false}}
realms: [{{uri: com.example.first, security_enabled: false}}]
"""


class Supervisor:
    """Listens as systemd does."""

    def __init__(self, folder):
        self._socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self._socket.settimeout(DEADLINE)
        self.address = str(folder / 'notify')
        self._socket.bind(self.address)

    def next(self):
        """The next thing that is no sign of life."""
        while (told := self._socket.recv(4096).decode()) == 'WATCHDOG=1':
            pass
        return told

    def sees_life(self):
        while self._socket.recv(4096) != b'WATCHDOG=1':
            pass
        return True


@pytest.fixture
def supervisor():
    with tempfile.TemporaryDirectory(prefix='starling-') as folder:
        yield Supervisor(pathlib.Path(folder))


@pytest.fixture
def node(supervisor):
    with contextlib.ExitStack() as opened:
        daemon = Node(CONFIG)
        daemon.environment = {**os.environ, 'NOTIFY_SOCKET': supervisor.address, 'WATCHDOG_USEC': '600000'}
        yield opened.enter_context(daemon)


def administer(node, *arguments):
    ended = run_command(*arguments, '--url', f"ws://{node.ready['listeners']['http']}/ws", '--data-dir', node.data)
    assert ended.returncode == 0, ended.stderr
    return ended.stdout


def test_a_supervisor_is_told_of_each_state_and_sees_signs_of_life(node, supervisor):
    assert supervisor.next() == 'READY=1'
    assert supervisor.sees_life()

    node.process.send_signal(signal.SIGHUP)

    assert supervisor.next().startswith('RELOADING=1\nMONOTONIC_USEC=')
    assert supervisor.next() == 'READY=1'

    node.terminate()

    assert supervisor.next() == 'STOPPING=1'
    assert supervisor.next() == 'EXTEND_TIMEOUT_USEC=19000000', 'calls get the time that they have by the configuration'
    assert node.wait() == 0


def test_a_node_says_at_its_start_that_it_ignores_sighup(node):
    assert 'ignores SIGHUP' not in node.log()

    ignoring = Node(CONFIG)
    ignoring.wrapper = ['nohup']
    with ignoring:
        until(lambda: 'ignores SIGHUP' in ignoring.log(), 'the node warns')


@pytest.mark.long
def test_a_supervisor_gives_more_time_to_a_node_that_waits_for_others(supervisor):
    with socket.socket() as nobody:
        nobody.bind(('127.0.0.1', 0))  # and does not listen
        daemon = Node(CONFIG)
        daemon.settings.update({
            'cluster.name': 'supervised',
            'cluster.secret': 'for-a-node-that-is-alone',
            'cluster.join': f'127.0.0.1:{nobody.getsockname()[1]}',
            'cluster.wait': '6s',
            'listeners.cluster.bind': '127.0.0.1:0',
        })
        daemon.environment = {**os.environ, 'NOTIFY_SOCKET': supervisor.address}
        with daemon:
            assert supervisor.next() == 'EXTEND_TIMEOUT_USEC=60000000'
            assert supervisor.next() == 'READY=1'


@pytest.mark.long
def test_a_supervisor_gives_more_time_to_a_node_that_empties_its_queues(supervisor):
    def join(node):
        return wire.Session(wire.RawSocket(node.address('raw-tcp')), 'com.example.first')

    def has_backlog():
        publisher.publish('com.example.news', ['x' * 100_000])
        return stopping.metric('starling_cluster_queued_bytes') > 1_000_000

    realms = '[{uri: com.example.first, security_enabled: false}]'
    with Cluster() as cluster:
        stopping, paused = (cluster.add(name, Node(realms=realms, cluster__link__silence='10m')) for name in 'ab')
        stopping.environment = {**os.environ, 'NOTIFY_SOCKET': supervisor.address}
        cluster.start()
        with join(paused) as subscriber:
            subscriber.subscribe('com.example.news')
            with join(stopping) as publisher:
                until(lambda: publisher.publish('com.example.news', ['first']) and stopping.metric('starling_cluster_events_sent_total'), 'a route exists')
                paused.send_signal(signal.SIGSTOP)
                until(has_backlog, 'events wait for the paused node')
                publisher.publish('com.example.news', ['last'])

            stopping.terminate()

            until(lambda: supervisor.next() == 'STOPPING=1', 'the stop begins')
            assert supervisor.next() == 'EXTEND_TIMEOUT_USEC=19000000'
            assert supervisor.next() == 'EXTEND_TIMEOUT_USEC=60000000'
            paused.send_signal(signal.SIGCONT)
            until(lambda: subscriber.expect(wire.EVENT)[4] == ['last'], 'the last event arrives')
            assert stopping.wait() == 0


def test_a_reload_takes_up_realms_and_levels_and_names_what_waits(node):
    written = node.config_file.read_text()
    node.config_file.write_text(
        written.replace('com.example.first, ', 'com.example.second, ')
        + 'log: {levels: {io.example: trace}}\nlimits: {nesting: 100}\n')

    assert administer(node, 'config', 'reload') == 'limits.nesting: takes effect after a restart\n'
    assert 'com.example.second' in administer(node, 'realm', 'list')
    assert 'trace' in administer(node, 'log', 'levels')

    node.config_file.write_text(written + 'limits: {nestin: 100}\n')

    refused = run_command('config', 'reload', '--url', f"ws://{node.ready['listeners']['http']}/ws", '--data-dir', node.data)
    assert refused.returncode == 1 and "did you mean 'nesting'" in refused.stderr


@pytest.mark.long
def test_whoever_manages_the_process_reloads_it_without_a_login(supervisor, tmp_path):
    daemon = Node(CONFIG)
    reload = daemon.directory / 'reload'
    daemon.environment = {**os.environ, 'NOTIFY_SOCKET': supervisor.address}
    daemon.options = ['--reload-socket', str(reload)]
    with daemon:
        assert supervisor.next() == 'READY=1'
        assert run_command('config', 'reload', '--socket', reload).stdout == 'reloaded\n'

        written = daemon.config_file.read_text()
        daemon.config_file.write_text(written.replace('admin-http: {', 'admin-http: {tls: {certificate: missing.pem, key: missing.pem}, '))
        refused = run_command('config', 'reload', '--socket', reload)
        assert refused.returncode == 1 and 'the configuration was not changed' in refused.stderr and 'missing.pem' in refused.stderr
        assert supervisor.next().startswith('STATUS=the configuration was not changed: '), 'which systemctl status shows'

        daemon.config_file.write_text(written)
        assert run_command('config', 'reload', '--socket', reload).returncode == 0
        assert supervisor.next() == 'STATUS='
    assert run_command('config', 'reload', '--socket', reload).returncode == 1


@pytest.mark.long
def test_levels_change_while_a_node_runs(node):
    assert 'debug' in administer(node, 'log', 'set', 'io.example=debug')
    assert 'io.example' not in administer(node, 'log', 'set', 'io.example')
    refused = run_command('log', 'set', 'io.example=loud', '--url', f"ws://{node.ready['listeners']['http']}/ws", '--data-dir', node.data)
    assert refused.returncode == 1 and "'loud' is not a log level" in refused.stderr
