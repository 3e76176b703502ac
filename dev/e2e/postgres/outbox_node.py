"""Packaged nodes with the realm `shop`, which are connected to a database."""

import json
from typing import Any

from harness.node import Node
from harness.polling import until
from harness.wire import CALL, HELLO, RESULT, WELCOME, RawSocket, Session

DEADLINE = 120
REALMS = [
    {'uri': 'starling.master', 'authmethods': ['trust'], 'users': [{'username': 'root'}],
     'grants': [{'permissions': ['wamp.call'], 'uri': 'starling.', 'match': 'prefix', 'roles': ['root']}],
     'sources': [{'usernames': 'all', 'authmethod': 'trust', 'cidr': '127.0.0.0/8'}]},
    {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'durable.', 'match': 'prefix', 'durable': True}],
     'postgres_outboxes': [{'name': 'shop', 'realm': 'shop', 'table': 'shop'}]},
]


class OutboxNode(Node):
    def __init__(self, url: str, **settings: object) -> None:
        super().__init__(None, None, realms=json.dumps(REALMS), postgres__connections__default__url=url, **settings)

    def subscriber(self, topic: str, **options: object) -> Any:
        session = Session(RawSocket(self.address('raw-tcp')), 'shop')
        session.subscribe(topic, **options)
        return session

    def call(self, procedure: str, *args: object) -> Any:
        with Session(RawSocket(self.address('raw-tcp')), join=False) as session:
            session.send(HELLO, 'starling.master', {'roles': {'caller': {}}, 'authmethods': ['trust'], 'authid': 'root'})
            assert session.receive(DEADLINE)[0] == WELCOME
            session.send(CALL, session.next(), {}, f'starling.{procedure}', args)
            answer = session.receive(DEADLINE)
        assert answer[0] == RESULT, answer
        return answer[3][0] if len(answer) > 3 and answer[3] else None

    def status(self, outbox: str = 'shop') -> Any:
        return next(row for row in self.call('postgres.status') if row['name'] == outbox)

    def await_status(self, text: str, outbox: str = 'shop') -> None:
        until(lambda: text in str(self.status(outbox)), lambda: f'{text} in {self.status(outbox)}')
