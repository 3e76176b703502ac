"""Edits of one grant through nodes of different versions, for `dev/run rolling-upgrade`."""

# mypy: allow-untyped-calls

import contextlib
import itertools
from collections.abc import Sequence
from typing import Any

from harness import wire
from harness.node import Node
from harness.polling import until

REALM = 'realm1'
DEADLINE_SECONDS = 120
# Each edit keeps some permissions of the one before, and the last two restore and remove a revoked one.
EDITS = (
    ('create', {'wamp.call', 'wamp.publish', 'wamp.subscribe'}),
    ('revoke', {'wamp.publish'}),
    ('revoke', {'wamp.call'}),
    ('create', {'wamp.call'}),
    ('revoke', {'wamp.call'}),
)


def check_edited_grants(nodes: Sequence[Node], prefix: str) -> None:
    """The first and the last node share the edits in every possible way. All nodes must list the result of each edit."""
    with contextlib.ExitStack() as opened:
        sessions = [opened.enter_context(_administrator(node)) for node in nodes]
        orders = itertools.product((sessions[0], sessions[-1]), repeat=len(EDITS))
        editors = {f'{prefix}.{number}': order for number, order in enumerate(orders)}
        expected: set[str] = set()
        for step, (verb, permissions) in enumerate(EDITS):
            for uri, order in editors.items():
                _call(order[step], verb, {'permissions': sorted(permissions), 'uri': uri, 'match': 'exact', 'roles': ['all']})
            expected = expected | permissions if verb == 'create' else expected - permissions
            for session in sessions:
                _await_grants(session, prefix, set(itertools.product(editors, expected)))


def _await_grants(session: Any, prefix: str, expected: set[tuple[str, str]]) -> None:
    def differences() -> set[tuple[str, str]]:
        return expected ^ {
            (resource['uri'], permission)
            for grant in _call(session, 'list')[3][0]
            for resource, permission in itertools.product(grant['resources'], grant['permissions'])
            if resource['uri'].startswith(f'{prefix}.')}

    until(lambda: not differences(), lambda: f'missing or unexpected permissions: {sorted(differences())}', DEADLINE_SECONDS)


def _administrator(node: Node) -> Any:
    token = (node.data / 'bootstrap-token').read_text(encoding='utf-8').strip()
    connection = wire.WebSocket(node.address('admin-http'))
    return wire.Session.log_in(connection, 'starling.master', 'bootstrap', 'wampcra', 'password', secret=token, deadline=DEADLINE_SECONDS)


def _call(session: Any, verb: str, *arguments: object) -> Any:
    return session.expect(wire.RESULT, session.call(f'starling.grant.{verb}', [REALM, *arguments]), deadline=DEADLINE_SECONDS)
