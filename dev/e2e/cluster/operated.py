"""Nodes with a configuration, on ports that the system chooses, and the people who look at them."""

import concurrent.futures
import contextlib
import time

from harness.node import Node, run_command
from harness.wire import AUTHENTICATE, CHALLENGE, HELLO, RESULT, WELCOME, RawSocket, Session

PASSWORD = 'open sesame'
PATIENCE = 60
CONFIGURATION = '''
cluster: {{name: operated, secret: 0123456789abcdef, link: {{silence: 1m}}}}
listeners:
  http: {{bind: "127.0.0.1:0"}}
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{bind: "127.0.0.1:0"}}
  cluster: {{bind: "127.0.0.1:0"}}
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
    nodes = {name: OperatedNode(CONFIGURATION, node__name=name, **settings) for name in names}
    first, *others = nodes.values()
    try:
        first.start()
        for node in others:
            node.settings['cluster.join'] = first.ready['listeners']['cluster']
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Node.start, others))
        yield nodes
    finally:
        for node in nodes.values():
            node.__exit__()


class OperatedNode(Node):

    def join(self, realm, user, password=PASSWORD, **connection):
        session = Session(RawSocket(self.address('raw-tcp'), **connection), join=False)
        session.send(HELLO, realm, {'roles': ROLES, 'authid': user, 'authmethods': ['password']})
        session.expect(CHALLENGE)
        session.send(AUTHENTICATE, password, {})
        session.id = session.expect(WELCOME)[1]
        return session

    def run(self, user, realm, *arguments):
        """Runs ``starling ARGUMENTS`` as somebody of a realm."""
        secret = self.directory / 'secret'
        secret.write_text(PASSWORD, encoding='utf-8')
        return run_command(*arguments, '--url', self.url, '--as-realm', realm, '--authid', user, '--secret-file', secret)


def ask(session, procedure, *arguments):
    """The first value of the result."""
    return session.expect(RESULT, session.call(procedure, list(arguments)))[3][0]
