"""What the operations act on: publishers write to a durable history at a site; a follower, a consumer and a bridge to a centre read it."""

import concurrent.futures
import random

from e2e.cluster.load.applications import ORDERS, PROCEDURE, REALM, USER, Follower, Publisher, Worker
from e2e.cluster.load.cluster import Site
from e2e.cluster.load.ledger import Account, Ledger
from harness.admin import TRUST

PREFIX, DEAD_LETTERS = 'com.shop.', 'com.billing.dead'
CONSUMER, BRIDGE = 'billing', 'centre'
BRIDGE_USER, BRIDGE_PASSWORD = 'site', 'open sesame'
PERMISSIONS = ('wamp.publish', 'wamp.subscribe', 'wamp.register')


def grant(user: str, *permissions: str) -> dict[str, object]:
    return {'roles': [user], 'permissions': permissions, 'uri': 'com.', 'match': 'prefix'}


def _create_realm(cluster: Site, checked_topic: str) -> None:
    """The invariant reads `checked_topic`, so its events must not expire."""
    cluster.change('realm.create', {
        'uri': REALM,
        'authmethods': ['trust', 'wampcra'],
        'users': [{'username': USER}, {'username': BRIDGE_USER, 'password': BRIDGE_PASSWORD}],
        'grants': [grant(USER, *PERMISSIONS), grant(BRIDGE_USER, 'wamp.publish')],
        'sources': [TRUST, {**TRUST, 'authmethod': 'wampcra'}],
    })
    cluster.change('history.set', REALM, {'uri': checked_topic, 'durable': True, 'time': '3650d'})


class Deployment:
    def __init__(self, site_size: int, choices: random.Random) -> None:
        self.choices = choices
        self.site, self.centre = Site('site', site_size, choices), Site('centre', 1, choices)
        self.ledger = Ledger()
        self.followed, self.consumed, self.bridged = Account('the follower'), Account('the consumer'), Account('the bridge')
        self.follower = Follower(self.site, ORDERS, self.followed)
        self.worker = Worker(self.site, self.consumed)
        self.has_narrow_history = False
        self._applications = [
            self.follower,
            self.worker,
            Follower(self.site, DEAD_LETTERS, self.consumed),
            Follower(self.centre, ORDERS, self.bridged),
            Publisher(self.site, self.ledger),
            Publisher(self.site, self.ledger),
        ]

    def start(self) -> None:
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Site.start, (self.site, self.centre)))
        _create_realm(self.centre, ORDERS)
        self.create_realm()
        self.create_bridge()
        self.ledger.open(self.followed)
        for application in self._applications:
            application.start()

    def remove(self) -> None:
        for application in self._applications:
            application.stop()
        self.site.remove()
        self.centre.remove()

    def create_realm(self) -> None:
        """Creates the site's realm with its histories and its consumer."""
        _create_realm(self.site, DEAD_LETTERS)
        self.has_narrow_history = False
        self.create_history()
        self.create_consumer()

    def create_history(self) -> None:
        self.set_history()
        self.ledger.release()

    def set_history(self, **bounds: object) -> None:
        self.site.change('history.set', REALM, {'uri': PREFIX, 'match': 'prefix', 'durable': True, **bounds})

    def delete_narrow_history(self) -> None:
        if self.has_narrow_history:
            self.site.change('history.delete', REALM, ORDERS)
            self.has_narrow_history = False

    def create_consumer(self) -> None:
        self.set_consumer()
        self.ledger.open(self.consumed)

    def set_consumer(self) -> None:
        """Creates the consumer, or changes its window."""
        window = self.choices.choice((1, 5, 20))
        self.site.change('consumer.create', REALM, {
            'name': CONSUMER, 'topic': ORDERS, 'procedure': PROCEDURE, 'window': window, 'attempts': 2, 'dead_letter': DEAD_LETTERS})

    def create_bridge(self) -> None:
        self.load_bridge(ORDERS, 'exact')
        self.ledger.open(self.bridged)

    def load_bridge(self, uri: str, match: str) -> None:
        url = self.centre.hosts[0].node.url
        realm = {'uri': REALM, 'authid': BRIDGE_USER, 'password': BRIDGE_PASSWORD, 'topics': [{'uri': uri, 'match': match, 'durable': True}]}
        self.site.change('bridge.load', {'name': BRIDGE, 'urls': [url], 'realms': [realm]})
