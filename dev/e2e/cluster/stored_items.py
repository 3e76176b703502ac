"""Writes numbered items that a cluster must keep, and finds out which are missing.

Each item is a durable event and a message for a sleeping MQTT session. Every tenth is also a retained event. For nodes in another
network namespace, which listen on the default ports, run this file there:

    stored_items.py write|check HOST FIRST END
"""

import contextlib
import sys
from collections.abc import Collection, Iterator
from typing import Any

from e2e.mqtt import packets
from harness.wire import EVENT, SUBSCRIBE, Session, WebSocket

PREFIX = 'com.item.'
REALM = {'uri': 'realm1', 'security_enabled': False, 'event_history': [{'uri': PREFIX, 'match': 'prefix', 'durable': True}]}
MQTT = packets.Encoder(4)


def _is_retained(item: int) -> bool:
    return item % 10 == 0


@contextlib.contextmanager
def _device(mqtt: Any) -> Iterator[packets.Connection]:
    with contextlib.closing(packets.Connection(mqtt, MQTT.level)) as device:
        device.send(MQTT.connect('device', clean=False, persistent=True))
        device.receive()
        yield device


def create_session(mqtt: Any) -> None:
    with _device(mqtt) as device:
        device.send(MQTT.subscribe(1, PREFIX.replace('.', '/') + '#', 1))
        assert device.receive() == packets.Reply(packets.SUBACK, 1, (1,))


def write(http: Any, items: Collection[int]) -> None:
    """Returns when all items are acknowledged."""
    with Session(WebSocket(http)) as session:
        for item in items:
            session.publish(f'{PREFIX}{item}', [item], retain=_is_retained(item))


def _missing_events(http: Any, items: set[int], **options: object) -> set[int]:
    with Session(WebSocket(http)) as session, contextlib.suppress(AssertionError):  # Raised at the deadline.
        session.send(SUBSCRIBE, 1, {'match': 'prefix', **options}, PREFIX)
        while items:
            if (message := session.receive())[0] == EVENT:
                items.discard(message[4][0])
    return items


def _missing_messages(mqtt: Any, items: set[int]) -> set[int]:
    with _device(mqtt) as device, contextlib.suppress(TimeoutError):
        while items and (reply := device.receive()):
            if reply.message:
                items.discard(int(reply.message.topic.rpartition('/')[2]))
                device.send(packets.acknowledgement(packets.PUBACK, reply.packet_id))
    return items


def missing(http: Any, mqtt: Any, items: Collection[int]) -> dict[str, set[int]]:
    """Returns the missing items by kind. It empties the MQTT session, so it works only once."""
    return {
        'durable events': _missing_events(http, set(items), x_after='earliest'),
        'retained events': _missing_events(http, set(filter(_is_retained, items)), get_retained=True),
        'MQTT messages': _missing_messages(mqtt, set(items)),
    }


def main(verb: str, host: str, first: str, end: str) -> None:
    http, mqtt, items = (host, 18080), (host, 1883), range(int(first), int(end))
    if verb == 'write':
        if items.start == 0:
            create_session(mqtt)
        write(http, items)
    elif any((lost := missing(http, mqtt, items)).values()):
        sys.exit(f'lost: {lost}')


if __name__ == '__main__':
    main(*sys.argv[1:])
