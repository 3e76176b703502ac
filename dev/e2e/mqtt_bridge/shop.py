"""A node with the realm `shop`, whose topics below `durable.` have a history."""

from collections.abc import Mapping, Sequence
from typing import Any

from harness.admin import AdministeredNode
from harness.polling import until
from harness.wire import EVENT, PUBLISH, PUBLISHED, RawSocket, Session

DEADLINE = 120
SHOP = {'uri': 'shop', 'security_enabled': False,
        'event_history': [{'uri': 'durable.', 'match': 'prefix', 'durable': True, 'size': '1GiB'}]}


class Shop(AdministeredNode):
    def __init__(self, urls: Mapping[str, str], **settings: object) -> None:
        super().__init__([SHOP], outbound__proxy='none', listeners__mqtt__bind='127.0.0.1:0',
                         listeners__mqtt__realm='shop', **settings)
        self.settings.update({f'mqtt-bridge.connections.{name}.urls': url for name, url in urls.items()})

    @property
    def mqtt_port(self) -> int:
        return int(self.ready['listeners']['mqtt'].rsplit(':', 1)[1])

    def load(self, name: str, connection: str, **keys: object) -> None:
        """Loads a rule. The keyword `incoming` stands for `in`."""
        rule = {'in' if key == 'incoming' else key: value for key, value in keys.items()}
        self.call('mqtt_bridge.load', {'name': name, 'realm': 'shop', 'connection': connection, **rule})

    def status(self, name: str) -> Any:
        return next(row for row in self.call('mqtt_bridge.status') if row['name'] == name)

    def await_status(self, name: str, **wanted: object) -> Any:
        """Waits until each column has a value, or contains a string."""
        def matching() -> Any:
            row = self.status(name)
            found = all(value in str(row.get(key)) if isinstance(value, str) else value == row.get(key) for key, value in wanted.items())
            return row if found else None
        return until(matching, lambda: f'{wanted} in {self.status(name)}', DEADLINE, 0.2)

    def await_health(self, name: str) -> None:
        until(lambda: self.status(name)['state'] in ('idle', 'flowing'), lambda: str(self.status(name)), DEADLINE, 0.2)

    def session(self) -> Any:
        return Session(RawSocket(self.address('raw-unix')), 'shop')

    def publish(self, topic: str, values: Sequence[object], **options: object) -> list[object]:
        """Publishes events at once, and returns the values that were refused."""
        with self.session() as session:
            requests = {session.next(): value for value in values}
            for request, value in requests.items():
                session.send(PUBLISH, request, {'acknowledge': True, **options}, topic, [value])
            answers = [session.receive(DEADLINE) for _ in requests]
            return [requests[answer[2]] for answer in answers if answer[0] != PUBLISHED]

    def stored(self, topic: str, last: object) -> list[Any]:
        """Returns the first arguments of a durable topic's events, up to one with this value."""
        values: list[Any] = []
        with self.session() as session:
            session.subscribe(topic, x_after='earliest')
            while not values or values[-1] != last:
                values.append(session.expect(EVENT, deadline=DEADLINE)[4][0])
        return values
