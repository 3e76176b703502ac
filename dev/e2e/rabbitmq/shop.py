"""Packaged nodes with the realm `shop`, which are connected to a broker."""

import json
from typing import Any

from e2e.rabbitmq.broker import DEADLINE, Broker, until
from harness.admin import AdministeredNode
from harness.wire import EVENT, PUBLISH, PUBLISHED, RawSocket, Session

REALMS = [
    {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'durable.', 'match': 'prefix', 'durable': True}]},
]
BURST = 500


class Shop(AdministeredNode):
    def __init__(self, broker: Broker, **settings: object) -> None:
        super().__init__(REALMS, rabbitmq__connections__default__urls=broker.url, **settings)

    def session(self) -> Any:
        return Session(RawSocket(self.address('raw-tcp')), 'shop')

    def status(self, rule: str) -> dict[str, Any]:
        rows: list[dict[str, Any]] = self.call('rabbitmq.status')
        return next(row for row in rows if row['name'] == rule)

    def await_status(self, rule: str, **expected: object) -> dict[str, Any]:
        """Waits until columns of the status have these values. A string only has to be contained."""
        def check() -> dict[str, Any]:
            row = self.status(rule)
            matches = (value in str(row.get(column)) if isinstance(value, str) else row.get(column) == value for column, value in expected.items())
            return row if all(matches) else {}
        try:
            return until(check, f'{rule} has {expected}')
        except AssertionError as late:
            raise AssertionError(f'{late}: {self.status(rule)}') from None

    def publish(self, topic: str, values: list[Any]) -> None:
        """Publishes one event for each value, and waits for the acknowledgements."""
        with self.session() as session:
            for first in range(0, len(values), BURST):
                burst = values[first:first + BURST]
                for value in burst:
                    session.send(PUBLISH, session.next(), {'acknowledge': True}, topic, [value])
                for _ in burst:
                    answer = session.receive(DEADLINE)
                    assert answer[0] == PUBLISHED, answer

    def stored(self, topic: str, last: object) -> list[Any]:
        """Returns the first arguments of a durable topic's events, up to one with this value."""
        with self.session() as session:
            session.subscribe(topic, x_after='earliest')
            values: list[Any] = []
            while not values or values[-1] != last:
                event = session.receive(DEADLINE)
                assert event[0] == EVENT, event
                values.append(event[4][0])
            return values


def messages(channel: Any, queue: str, last: object) -> list[Any]:
    """Consumes JSON bodies, up to one with this value."""
    values: list[Any] = []
    for delivery, _, body in channel.consume(queue, auto_ack=True, inactivity_timeout=DEADLINE):
        assert delivery, f'{queue} has only {len(values)} messages'
        values.append(json.loads(body))
        if values[-1] == last:
            break
    channel.cancel()
    return values
