"""What happens to a deployment while it works. To add an operation, add a function with `@operation`.

Other operations begin and end at its `yield`. An operation that destroys events on request tells the ledger.
"""

import contextlib
import time
from collections.abc import Callable, Iterator

from e2e.cluster.load.applications import ORDERS, REALM, USER
from e2e.cluster.load.cluster import FAKETIME, Site
from e2e.cluster.load.deployment import BRIDGE, BRIDGE_USER, CONSUMER, PERMISSIONS, PREFIX, Deployment, grant

Steps = Iterator[None]
OPERATIONS: dict[str, Callable[[Deployment], contextlib.AbstractContextManager[None]]] = {}


def operation(steps: Callable[[Deployment], Steps]) -> Callable[[Deployment], Steps]:
    OPERATIONS[steps.__name__] = contextlib.contextmanager(steps)
    return steps


@operation
def limit_history(on: Deployment) -> Steps:
    on.set_history(events=on.choices.randrange(10, 50), full=on.choices.choice(('refuse', 'drop_oldest')))
    yield
    on.set_history(events=1_000_000, full='drop_oldest')


@operation
def add_narrow_history(on: Deployment) -> Steps:
    on.site.change('history.set', REALM, {'uri': ORDERS, 'durable': True})
    on.has_narrow_history = True
    yield
    on.delete_narrow_history()


@operation
def recreate_history(on: Deployment) -> Steps:
    on.delete_narrow_history()
    on.ledger.deleted_from_history |= on.ledger.acknowledged
    on.site.change('history.delete', REALM, PREFIX, 'prefix')
    on.create_history()
    yield


@operation
def recreate_realm(on: Deployment) -> Steps:
    on.ledger.deleted_from_history |= on.ledger.acknowledged
    on.ledger.deleted_with_realm |= on.ledger.acknowledged
    on.site.change('realm.delete', REALM)
    on.create_realm()
    on.site.change('bridge.resume', BRIDGE)
    yield


@operation
def edit_consumer(on: Deployment) -> Steps:
    on.set_consumer()
    yield


@operation
def pause_consumer(on: Deployment) -> Steps:
    on.site.change('consumer.pause', REALM, CONSUMER)
    yield
    on.site.change('consumer.resume', REALM, CONSUMER)


@operation
def seek_consumer(on: Deployment) -> Steps:
    on.site.change('consumer.seek', REALM, CONSUMER, 'now')
    on.ledger.open(on.consumed)
    yield


@operation
def recreate_consumer(on: Deployment) -> Steps:
    on.site.change('consumer.delete', REALM, CONSUMER)
    on.create_consumer()
    yield


@operation
def stop_readers(on: Deployment) -> Steps:
    on.worker.stop()
    on.follower.stop()
    yield
    on.worker.start()
    on.follower.start()


@operation
def widen_bridge(on: Deployment) -> Steps:
    on.load_bridge(PREFIX, 'prefix')
    yield
    on.load_bridge(ORDERS, 'exact')


@operation
def pause_bridge(on: Deployment) -> Steps:
    on.site.change('bridge.pause', BRIDGE)
    yield
    on.site.change('bridge.resume', BRIDGE)


@operation
def recreate_bridge(on: Deployment) -> Steps:
    on.site.change('bridge.delete', BRIDGE)
    on.create_bridge()
    yield


@operation
def revoke_site_grant(on: Deployment) -> Steps:
    yield from _revoke(on.site, grant(USER, on.choices.choice(PERMISSIONS)))


@operation
def revoke_bridge_grant(on: Deployment) -> Steps:
    yield from _revoke(on.centre, grant(BRIDGE_USER, 'wamp.publish'))


def _revoke(cluster: Site, revoked: dict[str, object]) -> Steps:
    cluster.change('grant.revoke', REALM, revoked)
    yield
    cluster.change('grant.create', REALM, revoked)


@operation
def kill_centre(on: Deployment) -> Steps:
    on.centre.any_host().kill()
    yield
    on.centre.start()


@operation
def kill_node(on: Deployment) -> Steps:
    on.site.start()
    on.site.any_host().kill()
    yield
    on.site.start()


@operation
def stop_node(on: Deployment) -> Steps:
    on.site.start()
    on.site.any_host().stop()
    yield
    on.site.start()


@operation
def restore_snapshot(on: Deployment) -> Steps:
    """Only a cluster can keep the events that a node has stored since its snapshot."""
    on.site.start()
    host = on.site.any_host()
    in_snapshot = frozenset(on.ledger.acknowledged)
    host.take_snapshot()
    time.sleep(1)
    host.kill()
    host.restore_snapshot()
    if len(on.site.hosts) == 1:
        on.ledger.release(kept=in_snapshot)
    host.start()
    yield


if FAKETIME:
    @operation
    def skew_clock(on: Deployment) -> Steps:
        on.site.start()
        host = on.site.any_host()
        host.restart_with_clock(on.choices.choice(('-2m', '+2m', '+8d')))
        yield
        on.site.start()
        host.restart_with_clock(None)
