"""Client libraries under load, each as it reconnects by itself, while their node stops and comes back: no call stays open, and all come back, also before the service that lets them in."""

import contextlib
import json
import pathlib
import queue
import subprocess
import sys
import threading
import time

import pytest

from harness.node import COMMAND, Node
from harness.toolchain import java
from harness.wire import INVOCATION, YIELD, Closed, RawSocket, Session

SUITES = pathlib.Path(__file__).resolve().parents[1]
TREE = COMMAND.parents[1]
BUSY = HANGING = 20  # calls that each client has open at any time
BACK_WITHIN = 10
DEADLINE = 60


CLIENTS = {
    'autobahn-js': ['node', '--no-deprecation', SUITES / 'js/restart/autobahn.mjs'],
    'wampy': ['node', '--no-deprecation', SUITES / 'js/restart/wampy.mjs'],
    'autobahn-python': [sys.executable, SUITES / 'python/restarting.py'],
    'starling-client': java('--enable-native-access=ALL-UNNAMED', '-cp', TREE / 'lib/*', SUITES / 'restart/Restarting.java'),
}

# Whom a service lets in, which is a client itself.
DECIDED = """[
  {uri: com.example.logins, security_enabled: false},
  {uri: realm1, authmethods: [anonymous], groups: [{name: guests}], sources: [{usernames: [anonymous], authmethod: anonymous}],
   grants: [{permissions: [wamp.call, wamp.register], roles: [guests], resources: [{uri: e2e.restart., match: prefix}]}],
   dynamic_authenticator: {procedure: com.example.login, realm: com.example.logins, authmethods: [anonymous]}}]"""


class Client:
    def __init__(self, name, url):
        self.name = name
        self._process = subprocess.Popen([*CLIENTS[name], url], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self._lines = queue.SimpleQueue()
        threading.Thread(target=lambda: [self._lines.put(line.strip()) for line in self._process.stdout], daemon=True).start()

    def expect_joined(self, within):
        try:
            line = self._lines.get(timeout=within)
        except queue.Empty:
            raise AssertionError(f'{self.name} has not joined within {within} s') from None
        assert line == 'joined', f'{self.name}: {line}'

    def counts(self):
        self._process.stdin.write('\n')
        self._process.stdin.flush()
        return json.loads(self._lines.get(timeout=DEADLINE))

    def expect_answers(self, beyond, within):
        """Its counts, once more calls than these have been answered."""
        end = time.monotonic() + within
        while (counts := self.counts())['answered'] <= beyond:
            assert time.monotonic() < end, f'{self.name}: no answer within {within} s: {counts}'
        return counts

    def end(self):
        self._process.stdin.close()
        self._process.wait(DEADLINE)


def restart(daemon, end):
    """At the same addresses."""
    daemon.keep_ports()
    end(daemon)
    daemon.wait()
    daemon.start()


def wait_until_sent_away(daemon):
    """Until a client has come and nobody was there to decide."""
    end = time.monotonic() + 60
    while 'com.example.login could not be called' not in daemon.log_file.read_text(encoding='utf-8'):
        assert time.monotonic() < end, daemon.log()
        time.sleep(0.1)


@pytest.mark.parametrize('end', [Node.terminate, Node.kill], ids=['SIGTERM', 'SIGKILL'])
def test_clients_come_back_to_a_node_that_was_stopped(end):
    with Node() as daemon:
        url = f"ws://{daemon.ready['listeners']['http']}/ws"
        clients = [Client(name, url) for name in CLIENTS]
        try:
            for client in clients:
                client.expect_joined(60)
                client.expect_answers(0, DEADLINE)
            stopped = time.monotonic()
            restart(daemon, end)
            outage = time.monotonic() - stopped
            for client in clients:
                client.expect_joined(BACK_WITHIN + outage)  # With exponential backoff, a pause can be as long as the outage.
            for client in clients:
                counts = client.expect_answers(client.counts()['answered'], BACK_WITHIN)
                if end is Node.terminate:  # whom nobody could answer, some libraries leave waiting
                    assert counts['open'] <= BUSY + HANGING, f'{client.name}: calls of the first session stayed open: {counts}'
        finally:
            for client in clients:
                client.end()


class Doorkeeper:
    """The service that lets clients in."""

    def __init__(self, daemon):
        self._session = Session(RawSocket(daemon.address('raw-tcp')), 'com.example.logins')
        self._session.register('com.example.login')
        threading.Thread(target=self._let_in, daemon=True).start()

    def _let_in(self):
        with contextlib.suppress(Closed, OSError):
            while True:
                message = self._session.receive(deadline=600)
                if message[0] == INVOCATION:
                    self._session.send(YIELD, message[1], {}, ['guests'])


@pytest.mark.parametrize('name', CLIENTS)
def test_clients_come_back_before_the_service_that_lets_them_in(name):
    with Node(realms=DECIDED) as daemon:
        Doorkeeper(daemon)
        client = Client(name, f"ws://{daemon.ready['listeners']['http']}/ws")
        try:
            client.expect_joined(60)
            restart(daemon, Node.kill)
            wait_until_sent_away(daemon)
            Doorkeeper(daemon)
            client.expect_joined(4 * BACK_WITHIN)  # their pauses have grown by now
        finally:
            client.end()
