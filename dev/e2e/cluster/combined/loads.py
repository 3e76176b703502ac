"""The noisy realm: a crowd of clients, and the bursts that they send or receive."""

import asyncio
import base64
import functools
import itertools
import random
import time
from collections.abc import Sequence
from typing import Any

from e2e.cluster.combined.addresses import Endpoint
from e2e.cluster.combined.client import PlainClient, Response
from e2e.cluster.combined.dimensions import Combination, Load, Placement, Transport
from e2e.cluster.combined.framing import BrowserFraming, RawFraming
from e2e.cluster.combined.ledger import Action, Burst, Realm, Traffic
from harness import wire

TOPICS, PROCEDURE = 'noisy.topic.', 'noisy.serve'
REALM = {
    'uri': Realm.NOISY,
    'security_enabled': False,
    'event_history': [{'uri': TOPICS + Load.DURABLE, 'durable': True}],
    'policies': [{'name': 'serve', 'uri': PROCEDURE, 'durable': True}],
}
SLOW_CALL_SECONDS = 20
FIRST_MESSAGE_SECONDS = 0.01
"""The pause after a burst's first message, so that the node is still delivering it when the others arrive."""
ACKNOWLEDGEMENT_SECONDS = 2
ROUTE_SECONDS = 10
IDLE_SECONDS = 5
POLL_SECONDS = 0.2
CONCURRENT_LOGINS = 200
RETAINED_TOPICS = 100


@functools.cache
def _padding(size: int) -> str:
    """Half of it can be compressed."""
    return base64.b64encode(random.Random(size).randbytes(size))[:size // 2].decode().ljust(size)


class NoisyRealm:
    def __init__(self, combination: Combination) -> None:
        self._combination = combination
        self._traffic = Traffic()
        self._crowd: list[PlainClient] = []
        self._deaf: list[PlainClient] = []
        self._publisher: PlainClient
        self._callee: PlainClient
        self._stream = ''
        self._responses: list[Response] = []

    async def gather(self, nodes: Sequence[Endpoint]) -> None:
        """Connects the clients that are missing, and waits until the first node's events reach them."""
        homes = {Placement.FIRST: nodes[:1], Placement.LAST: nodes[-1:], Placement.SPREAD: nodes}[self._combination.placement]
        self._crowd = await self._refill(self._crowd, self._combination.crowd, homes)
        for client in await self._refill([], self._combination.deaf, homes):  # The earlier ones cannot notice that their node has stopped.
            client.stop_reading()
            self._deaf.append(client)
        self._callee = callee = PlainClient(self._traffic, Realm.NOISY, nodes[0], RawFraming())
        callee.on_invocation = functools.partial(self._serve, callee)
        await callee.join(procedure=PROCEDURE)
        self._publisher = PlainClient(self._traffic, Realm.NOISY, nodes[0], RawFraming())
        self._stream = f'{nodes[0].name}-{len(self._traffic.streams)}'
        await self._publisher.join()
        await self._await_routes([client for client in self._crowd if client.node in nodes])

    async def burst(self) -> None:
        """Sends all loads. Returns when the publications are acknowledged or are taking long, but not before each load has begun."""
        burst = Burst(time.monotonic(), len(self._crowd) / self._combination.crowd, {load: [] for load in self._combination.loads})
        self._traffic.bursts.append(burst)
        publications = []
        for message in range(self._combination.burst):
            for load in self._combination.loads:
                if message < self._combination.messages(load):
                    recorded = len(self._traffic.requests)
                    if publication := self._publish(load, message):
                        publications.append(publication)
                    elif self._crowd:
                        self._responses.append(self._call(load, message))
                    burst.requests[load] += self._traffic.requests[recorded:]
            if message == 0:
                await asyncio.sleep(FIRST_MESSAGE_SECONDS)
        self._responses += publications
        if publications:
            await asyncio.wait(publications, timeout=ACKNOWLEDGEMENT_SECONDS)
        deadline = time.monotonic() + ROUTE_SECONDS
        while time.monotonic() < deadline and not all(any(request.has_taken_effect for request in load) for load in burst.requests.values()):
            await asyncio.sleep(FIRST_MESSAGE_SECONDS)

    async def settle(self) -> None:
        """Waits until all responses and events have arrived, or nothing arrives any more."""
        progress, idle_since = None, time.monotonic()
        while True:
            self._responses = [response for response in self._responses if not response.done()]
            behind = self._events_behind()
            if (len(self._responses), behind) != progress:
                progress, idle_since = (len(self._responses), behind), time.monotonic()
            patience = SLOW_CALL_SECONDS + IDLE_SECONDS if self._responses else IDLE_SECONDS
            if progress == (0, 0) or time.monotonic() - idle_since > patience:
                return
            await asyncio.sleep(POLL_SECONDS)

    async def traffic(self) -> Traffic:
        return self._traffic

    async def _refill(self, clients: list[PlainClient], count: int, homes: Sequence[Endpoint]) -> list[PlainClient]:
        framing = BrowserFraming if self._combination.transport is Transport.BROWSER else RawFraming
        clients = [client for client in clients if client.is_connected]
        new = [PlainClient(self._traffic, Realm.NOISY, home, framing()) for home in itertools.islice(itertools.cycle(homes), count - len(clients))]
        for first in range(0, len(new), CONCURRENT_LOGINS):
            await asyncio.gather(*(client.join(TOPICS) for client in new[first:first + CONCURRENT_LOGINS]))
        return clients + [client for client in new if client.is_connected]

    async def _await_routes(self, clients: list[PlainClient]) -> None:
        """A subscriber is owed all events of a stream after the first one that it gets."""
        deadline = time.monotonic() + ROUTE_SECONDS
        while time.monotonic() < deadline and any(client.is_connected and self._stream not in client.visit.received for client in clients):
            self._publisher.publish_next(Action.EVENT, self._stream, TOPICS + Load.EVENTS)
            await asyncio.sleep(2 * POLL_SECONDS)

    def _events_behind(self) -> int:
        ends = {stream: max((number for number, event in enumerate(events) if event.is_acknowledged), default=0)
                for stream, events in self._traffic.streams.items()}
        return sum(max(0, ends[stream] - runs[-1][1]) for client in self._crowd if client.is_connected for stream, runs in client.visit.received.items())

    def _publish(self, load: Load, message: int) -> Response | None:
        padding = _padding(self._combination.size(message))
        match load:
            case Load.EVENTS:
                return self._publisher.publish_next(Action.EVENT, self._stream, TOPICS + load, padding)
            case Load.DURABLE:
                return self._publisher.publish_next(Action.DURABLE_EVENT, self._stream, TOPICS + load, padding)
            case Load.RETAINED:
                return self._publisher.publish_next(Action.RETAINED_EVENT, self._stream, f'{TOPICS}{load}.{message % RETAINED_TOPICS}', padding, retain=True)
        return None

    def _call(self, load: Load, message: int) -> Response:
        caller, size, number = self._crowd[message % len(self._crowd)], self._combination.size(message), len(self._traffic.requests)
        args = [number, size, 0, ''] if load is Load.RESULTS else [number, 0, SLOW_CALL_SECONDS if load is Load.SLOW_CALLS else 0, _padding(size)]
        callee = None if load is Load.RESULTS else self._callee.visit
        if load is Load.TASKS:
            return caller.ask(wire.CALL, {}, 'starling.task.start', [PROCEDURE, args, {}], request=caller.record(Action.TASK, size, callee=callee))
        return caller.ask(wire.CALL, {}, PROCEDURE, args, request=caller.record(Action.CALL, size, callee=callee))

    def _serve(self, callee: PlainClient, invocation: int, args: list[Any]) -> None:
        number, result_size, seconds, _ = args
        self._traffic.requests[number].invoked = time.monotonic()
        asyncio.get_running_loop().call_later(seconds, callee.reply, invocation, [_padding(result_size)])
