"""Calls, events and durable events between all pairs of nodes, for `dev/run rolling-upgrade`."""

import asyncio
import collections
import itertools
from collections.abc import Mapping
from typing import Any

from harness.polling import until

DURABLE_TOPIC = 'com.example.orders'
TOPIC = 'com.example.numbers'
PROCEDURE = 'com.example.name'
PROBE = -1
DEADLINE_SECONDS = 120
POLL_SECONDS = 0.05

_orders = itertools.count()


class AllPairs:
    """Takes a `peer.Peer` for each node name, and adds each acknowledged durable event to `orders`."""

    def __init__(self, peers: Mapping[str, Any], orders: list[int]) -> None:
        self.rounds = 0
        self._peers = peers
        self._orders = orders
        self._pairs = list(itertools.permutations(peers, 2))
        self._received: dict[tuple[str, str], list[int]] = collections.defaultdict(list)

    async def open(self) -> None:
        """Returns when every node has the routes of all others."""
        for name, peer in self._peers.items():
            await peer.register(f'{PROCEDURE}.{name}', lambda *_, name=name: name)
            await peer.subscribe(TOPIC, lambda event, name=name: self._received[event.args[0], name].append(event.args[1]))
        async with asyncio.timeout(DEADLINE_SECONDS):
            # A node sends its routes in order, so the registration arrives no later than the subscription.
            while not all(self._received[pair] for pair in self._pairs):
                await asyncio.gather(*(peer.publish(TOPIC, name, PROBE) for name, peer in self._peers.items()))
                await asyncio.sleep(POLL_SECONDS)

    async def exchange(self) -> None:
        """Each node calls all others, and publishes one event and one durable event."""
        await asyncio.gather(*itertools.starmap(self._call, self._pairs), *map(self._publish, self._peers))
        self.rounds += 1

    async def _call(self, caller: str, callee: str) -> None:
        results, _ = await self._peers[caller].call(f'{PROCEDURE}.{callee}')
        assert results == [callee], f'{caller} called {callee}, and got {results}'

    async def _publish(self, name: str) -> None:
        order = next(_orders)
        await self._peers[name].publish(TOPIC, name, self.rounds)
        await self._peers[name].publish(DURABLE_TOPIC, order)
        self._orders.append(order)

    async def check_events(self) -> None:
        """Checks that each node got the events of all others, once and in order."""
        def numbers() -> dict[tuple[str, str], list[int]]:
            return {pair: [number for number in self._received[pair] if number != PROBE] for pair in self._pairs}

        def describe() -> str:
            return f'each node published {self.rounds} events, and these arrived: {numbers()}'

        await asyncio.to_thread(until, lambda: all(len(each) >= self.rounds for each in numbers().values()), describe, DEADLINE_SECONDS)
        assert all(each == list(range(self.rounds)) for each in numbers().values()), describe()

    async def check_history(self) -> None:
        """Checks that each node returns every acknowledged durable event once."""
        for name, peer in self._peers.items():
            stored = collections.Counter(await _read_history(peer))
            wrong = {order: stored[order] for order in self._orders if stored[order] != 1}
            assert not wrong, f'node {name} did not return these durable events once: {wrong}'


async def _read_history(peer: Any) -> list[int]:
    (history,), _ = await peer.call('wamp.subscription.lookup', DURABLE_TOPIC)
    orders: list[int] = []
    position = 'earliest'
    while True:
        (events,), details = await peer.call('wamp.subscription.get_events', history, after_place=position)
        if not events:
            return orders
        orders += [event['args'][0] for event in events]
        position = details['place']
