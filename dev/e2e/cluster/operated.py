"""Nodes with a configuration, on ports that the system chooses, and the people who look at them."""

import contextlib
import time

from harness.cluster import Cluster
from harness.node import Node, run_command
from harness.wire import RESULT, RawSocket, Session

PASSWORD = 'open sesame'
PATIENCE = 60
CONFIGURATION = '''
cluster: {{link: {{silence: 1m}}}}
listeners:
  http: {{bind: "127.0.0.1:0"}}
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{bind: "127.0.0.1:0"}}
'''
FEATURES = {'progressive_call_results': True, 'call_canceling': True, 'payload_passthru_mode': True}
ROLES = {'publisher': {}, 'subscriber': {}, 'caller': {'features': FEATURES}, 'callee': {}}


def comes_true(condition, seconds):
    deadline = time.monotonic() + seconds
    while not (is_true := condition()) and time.monotonic() < deadline:
        time.sleep(0.02)
    return is_true


def until(condition):
    assert comes_true(condition, PATIENCE), f'not within {PATIENCE} s'


@contextlib.contextmanager
def cluster(names, **settings):
    """The nodes by their names; the others join the first one."""
    with Cluster('operated') as members:
        nodes = {name: members.add(name, OperatedNode(CONFIGURATION, **settings)) for name in names}
        members.start()
        yield nodes


class OperatedNode(Node):

    def join(self, realm, user, password=PASSWORD, **connection):
        return Session.log_in(RawSocket(self.address('raw-tcp'), **connection), realm, user, 'password', secret=password, roles=ROLES)

    def run(self, user, realm, *arguments):
        """Runs ``starling ARGUMENTS`` as somebody of a realm."""
        secret = self.directory / 'secret'
        secret.write_text(PASSWORD, encoding='utf-8')
        return run_command(*arguments, '--url', self.url, '--as-realm', realm, '--authid', user, '--secret-file', secret)


def ask(session, procedure, *arguments):
    """The first value of the result."""
    return session.expect(RESULT, session.call(procedure, list(arguments)))[3][0]
