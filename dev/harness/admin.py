"""Calls administrative procedures over a socket, which is much cheaper than a command's JVM."""

import json
from collections.abc import Iterable
from typing import Any

from harness.node import Node
from harness.wire import RESULT, RawSocket, Session

DEADLINE = 240  # seconds; generous, because the machine may be busy
MASTER = 'starling.master'
TRUST = {'usernames': 'all', 'authmethod': 'trust', 'cidr': '127.0.0.0/8'}
MASTER_REALM = {
    'uri': MASTER,
    'authmethods': ['trust'],
    'users': [{'username': 'root'}],
    'grants': [{'permissions': ['wamp.call'], 'uri': 'starling.', 'match': 'prefix', 'roles': ['root']}],
    'sources': [TRUST],
}


def administrator(node: Node, realm: str = MASTER) -> Any:
    """Returns a session of `root`, in a realm that is configured like `MASTER_REALM`. The Unix socket also reaches other network namespaces."""
    return Session.log_in(RawSocket(node.address('raw-unix')), realm, 'root', 'trust', deadline=DEADLINE)


def administer(session: Session, procedure: str, /, *args: object, **kwargs: object) -> Any:
    """Calls `starling.PROCEDURE`, and returns the result's first value, if it has one."""
    result = session.expect(RESULT, session.call(f'starling.{procedure}', args, kwargs), deadline=DEADLINE)
    return result[3][0] if len(result) > 3 and result[3] else None


class AdministeredNode(Node):
    """A node with `MASTER_REALM` in addition to the given realms."""

    def __init__(self, realms: Iterable[object], /, **settings: object) -> None:
        super().__init__(None, None, realms=json.dumps([MASTER_REALM, *realms]), **settings)

    def call(self, procedure: str, /, *args: object, **kwargs: object) -> Any:
        with administrator(self) as session:
            return administer(session, procedure, *args, **kwargs)

    def is_safe_to_stop(self) -> bool:
        return any(node['self'] and node['safe_to_stop'] for node in self.call('data.status')['nodes'])
