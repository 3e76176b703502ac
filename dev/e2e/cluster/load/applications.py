"""Client programs, each on a thread. They reconnect to a random node whenever their session fails."""

import contextlib
import socket
import threading
from typing import Any

from e2e.cluster.load.cluster import Site, expect
from e2e.cluster.load.ledger import Account, Ledger
from harness.wire import ERROR, EVENT, INVOCATION, PUBLISH, PUBLISHED, REGISTER, REGISTERED, SUBSCRIBE, SUBSCRIBED, YIELD, Closed

REALM, USER = 'shop', 'app'
ORDERS = 'com.shop.orders'
PROCEDURE = 'com.billing.on_order'
RETRY_SECONDS = 0.2
PUBLISH_PAUSE_SECONDS = 0.05
POISON_ONE_IN = 97


class Application:
    def __init__(self, cluster: Site) -> None:
        self._cluster = cluster
        self._choices = cluster.fork_choices()
        self._stopped = threading.Event()
        self._thread: threading.Thread | None = None
        self._session: Any = None

    def work(self, session: Any) -> None:
        """Runs until the session fails."""
        raise NotImplementedError

    def start(self) -> None:
        self._stopped.clear()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stopped.set()
        while self._thread and self._thread.is_alive():
            if self._session:
                with contextlib.suppress(OSError):
                    self._session.connection.socket.shutdown(socket.SHUT_RDWR)
            self._thread.join(RETRY_SECONDS)

    def _run(self) -> None:
        while not self._stopped.wait(RETRY_SECONDS):
            # `wire` reports timeouts and refusals as AssertionError.
            with contextlib.suppress(OSError, Closed, AssertionError), self._choices.choice(self._cluster.hosts).join(REALM, USER) as session:
                self._session = session
                self.work(session)


class Publisher(Application):
    """Publishes numbered orders, each of which is also retained."""

    def __init__(self, cluster: Site, ledger: Ledger) -> None:
        super().__init__(cluster)
        self._ledger = ledger

    def work(self, session: Any) -> None:
        while not self._stopped.wait(PUBLISH_PAUSE_SECONDS):
            event = self._ledger.send()
            session.send(PUBLISH, session.next(), {'acknowledge': True, 'retain': True, 'x_id': event}, ORDERS, [event])
            expect(session, PUBLISHED)
            self._ledger.acknowledged.add(event)


class Follower(Application):
    """Follows a durable topic, and resumes after the position of the last event that it has seen."""

    def __init__(self, cluster: Site, topic: str, account: Account) -> None:
        super().__init__(cluster)
        self.missed = 0
        self._topic, self._account, self._position = topic, account, 'earliest'

    def work(self, session: Any) -> None:
        session.send(SUBSCRIBE, session.next(), {'x_after': self._position}, self._topic)
        expect(session, SUBSCRIBED)
        while True:
            _, _, _, details, (event,), *_ = expect(session, EVENT)
            self._account.received.add(event)
            self._position = details['x_place']
            self.missed += details.get('x_missed', 0)


class Worker(Application):
    """Processes the events of the consumer. Some always fail."""

    def __init__(self, cluster: Site, account: Account) -> None:
        super().__init__(cluster)
        self._account = account

    def work(self, session: Any) -> None:
        session.send(REGISTER, session.next(), {}, PROCEDURE)
        expect(session, REGISTERED)
        while True:
            _, request, _, _, (event,), *_ = expect(session, INVOCATION)
            if event % POISON_ONE_IN == 0:
                session.send(ERROR, INVOCATION, request, {}, 'com.billing.failed')
            else:
                self._account.received.add(event)
                session.send(YIELD, request, {})
