"""Numbered messages through every partner, from clients that never reconnect."""

import concurrent.futures
import contextlib
import threading
from collections.abc import Sequence

from e2e.postgres.database import Database
from harness.admin import DEADLINE
from harness.node import Node
from harness.polling import until
from harness.wire import EVENT, RESULT, RawSocket, Session

ROUTES = ('steady', 'renamed', 'rabbitmq', 'postgres')
BATCH = 6
PAUSE = 0.2  # seconds between batches


class Traffic(contextlib.ExitStack):
    """Each number is published on `out` and inserted into the outbox, and returns on `back.ROUTE`. Each also calls the connector."""

    def __init__(self, nodes: Sequence[Node], database: Database, webhook: list[int]) -> None:
        super().__init__()
        self.sent = 0
        self.received: dict[str, list[int]] = {'webhook': webhook, **{route: [] for route in ROUTES}}
        self._stop = threading.Event()
        threads = self.enter_context(concurrent.futures.ThreadPoolExecutor(2))
        self._subscriber, *self._senders = (self.enter_context(Session(RawSocket(node.address('raw-unix')), 'shop')) for node in [nodes[0], *nodes])
        self.callback(self._subscriber.connection.half_close)
        self.callback(self._stop.set)
        self._subscriber.subscribe('back.', match='prefix')
        self._sending = threads.submit(self._send, database)
        self._receiving = threads.submit(self._receive)

    def _send(self, database: Database) -> None:
        while not self._stop.wait(PAUSE):
            numbers = range(self.sent, self.sent + BATCH)
            for number in numbers:
                session = self._senders[number % len(self._senders)]
                session.publish('out', [number])
                session.expect(RESULT, session.call('billing'), deadline=DEADLINE)
            database.sql('INSERT INTO starling_outbox (topic, args) VALUES ' + ','.join(f"('back.postgres', '[{number}]')" for number in numbers))
            self.sent += BATCH

    def _receive(self) -> None:
        while True:
            event = self._subscriber.expect(EVENT, deadline=DEADLINE)
            self.received[event[3]['topic'].removeprefix('back.')].append(event[4][0])

    def await_more(self, count: int) -> None:
        """Waits until all messages so far, and some more, have arrived on every route. Fails if a client has failed."""
        wanted = set(range(self.sent + count))

        def missing() -> dict[str, int]:
            for client in (self._sending, self._receiving):
                if client.done():
                    client.result()
            return {route: len(wanted - set(numbers)) for route, numbers in self.received.items()}
        until(lambda: not any(missing().values()), lambda: f'missing messages: {missing()}', 120 + count * PAUSE)

    def finish(self) -> None:
        self._stop.set()
        self._sending.result()
        self.await_more(0)
