"""Packaged nodes with the realm `shop`, which are connected to a database."""

from typing import Any

from harness.admin import AdministeredNode
from harness.polling import until
from harness.wire import RawSocket, Session

DEADLINE = 120
REALMS = [
    {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'durable.', 'match': 'prefix', 'durable': True}],
     'postgres_outboxes': [{'name': 'shop', 'realm': 'shop', 'table': 'shop'}]},
]


class OutboxNode(AdministeredNode):
    def __init__(self, url: str, **settings: object) -> None:
        super().__init__(REALMS, postgres__connections__default__url=url, **settings)

    def subscriber(self, topic: str, **options: object) -> Any:
        session = Session(RawSocket(self.address('raw-tcp')), 'shop')
        session.subscribe(topic, **options)
        return session

    def status(self, outbox: str = 'shop') -> Any:
        return next(row for row in self.call('postgres.status') if row['name'] == outbox)

    def await_status(self, text: str, outbox: str = 'shop') -> None:
        until(lambda: text in str(self.status(outbox)), lambda: f'{text} in {self.status(outbox)}')
