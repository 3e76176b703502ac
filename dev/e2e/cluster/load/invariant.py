"""Every acknowledged event is delivered, dead-lettered, or counted as lost with an alarm, and deleted events stay deleted.

This is checked after all operations of a round have ended, so an event that was pending has to arrive.
"""

import re
import time
from collections.abc import Iterator

from e2e.cluster.load.applications import ORDERS, REALM, USER
from e2e.cluster.load.cluster import DEADLINE, expect
from e2e.cluster.load.deployment import BRIDGE, CONSUMER, Deployment
from harness.wire import EVENT, SUBSCRIBE, SUBSCRIBED

POLL_SECONDS = 0.2


def check(on: Deployment) -> None:
    """Waits for a new event and for all that are pending; raises an AssertionError if the invariant does not hold."""
    deadline = time.monotonic() + DEADLINE
    newest = on.ledger.sent
    while max(on.ledger.acknowledged.copy(), default=-1) < newest:
        assert time.monotonic() < deadline, 'no publication is acknowledged'
        time.sleep(POLL_SECONDS)
    sent = on.ledger.sent
    while violations := list(_violations(on, sent)):
        assert time.monotonic() < deadline, '; '.join(violations)
        time.sleep(POLL_SECONDS)
    _check_deleted(on, {'x_after': 'earliest'}, on.ledger.deleted_from_history)
    _check_deleted(on, {'get_retained': True}, on.ledger.deleted_with_realm)


def _violations(on: Deployment, before: int) -> Iterator[str]:
    if len(missing := on.ledger.missing(on.followed, before)) > on.follower.missed:
        yield f'the follower lacks {missing}, but x_missed adds up to {on.follower.missed}'
    if missing := on.ledger.missing(on.consumed, before):
        status = on.site.hosts[0].call('consumer.get', REALM, CONSUMER)
        yield from _check_counted(on, CONSUMER, missing, status['missed'], status)
    if missing := on.ledger.missing(on.bridged, before):
        rows = on.site.rows('bridge.status')
        yield from _check_counted(on, BRIDGE, missing, max(row['durable_lost'] for row in rows), rows)


def _check_counted(on: Deployment, subject: str, missing: list[int], counted: int, status: object) -> Iterator[str]:
    if len(missing) > counted:
        yield f'{subject} lacks {missing}, but {counted} are counted as lost: {status}'
    elif not any(re.search('lost|missed', alarm['name']) and subject in alarm['subject'] for alarm in on.site.rows('alarm.list')):
        yield f'{subject} has lost {missing} without an alarm'


def _check_deleted(on: Deployment, options: dict[str, object], deleted: set[int]) -> None:
    """Reads on each node until an event arrives that was published after the subscription."""
    for host in on.site.hosts:
        with host.join(REALM, USER) as session:
            newest = on.ledger.sent
            session.send(SUBSCRIBE, session.next(), options, ORDERS)
            expect(session, SUBSCRIBED)
            while (event := expect(session, EVENT)[4][0]) < newest:
                assert event not in deleted, f'the deleted event {event} is back on {host.name}, with {options}'
