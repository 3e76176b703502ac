"""Durable events that exclude a session, between nodes of different versions, for `dev/run rolling-upgrade`."""

# mypy: allow-untyped-calls

import contextlib
import itertools
from collections.abc import Collection, Mapping
from typing import Any

from harness import wire
from harness.polling import until

EXCLUDING_TOPIC = 'com.example.edits'
DEADLINE_SECONDS = 120


def check_excluded_sessions(addresses: Mapping[str, Any]) -> None:
    """Each node publishes one event for each node, which excludes a subscriber there. All of them must be stored."""
    with contextlib.ExitStack() as opened:
        def connect() -> dict[str, Any]:
            return {name: opened.enter_context(wire.Session(wire.WebSocket(address))) for name, address in addresses.items()}

        publishers, followers, subscribers = connect(), connect(), connect()
        for name in addresses:
            followers[name].subscribe(EXCLUDING_TOPIC, x_after='now')
            subscribers[name].subscribe(EXCLUDING_TOPIC)
        _await_routes(subscribers.values(), publishers.values())

        pairs = list(itertools.product(sorted(addresses), repeat=2))
        for source, target in pairs:
            publishers[source].publish(EXCLUDING_TOPIC, [source, target], exclude=[subscribers[target].id])
        for publisher in publishers.values():
            # One end marker follows the stored events, and one follows the live events.
            publisher.publish(EXCLUDING_TOPIC, [])
            publisher.publish(EXCLUDING_TOPIC, [], eligible=[each.id for each in (*followers.values(), *subscribers.values())])

        for name in addresses:
            followed = _read(followers[name], 2 * len(publishers))
            assert followed == [(pair, True) for pair in pairs], f'the follower on {name} got {followed}'
            live = [pair for pair, _ in _read(subscribers[name], 2 * len(publishers))]
            assert live == [pair for pair in pairs if pair[1] != name], f'the subscriber on {name} got {live}'


def _await_routes(subscribers: Collection[Any], publishers: Collection[Any]) -> None:
    """A node sends its routes in order, so a registration arrives after the earlier subscriptions."""
    procedures = [f'{EXCLUDING_TOPIC}.{subscriber.id}' for subscriber in subscribers]
    for subscriber, procedure in zip(subscribers, procedures, strict=True):
        subscriber.register(procedure)

    def is_known(publisher: Any, procedure: str) -> bool:
        return publisher.expect(wire.RESULT, publisher.call('wamp.registration.match', [procedure]))[3][0] is not None

    until(lambda: all(itertools.starmap(is_known, itertools.product(publishers, procedures))), lambda: 'routes are missing', DEADLINE_SECONDS)


def _read(session: Any, markers: int) -> list[tuple[tuple[str, ...], bool]]:
    """Returns the sorted events before the last end marker, and whether each has a position."""
    events = []
    while markers:
        _, _, _, details, *payload = session.expect(wire.EVENT, deadline=DEADLINE_SECONDS)
        if any(payload):
            events.append((tuple(payload[0]), 'x_place' in details))
        else:
            markers -= 1
    return sorted(events)
