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
from e2e.cluster.combined.dashboard import Dashboard
from e2e.cluster.combined.dimensions import Combination, Load, Placement, Transport
from e2e.cluster.combined.framing import BrowserFraming, RawFraming
from e2e.cluster.combined.ledger import Action, Burst, Realm, Traffic
from e2e.cluster.combined.resuming import ResumingClient
from harness import wire

TOPICS, PROCEDURE = 'noisy.topic.', 'noisy.serve'
SLOW_CALL_SECONDS = 20
FIRST_MESSAGE_SECONDS = 0.01
"""The pause after a burst's first message, so that the node is still delivering it when the others arrive."""
ACKNOWLEDGEMENT_SECONDS = 2
ROUTE_SECONDS = 10
IDLE_SECONDS = 5
POLL_SECONDS = 0.2
CONCURRENT_LOGINS = 200
RETAINED_TOPICS = 100


def realm(combination: Combination) -> dict[str, object]:
    return {
        'uri': Realm.NOISY,
        'security_enabled': False,
        'event_history': [{'uri': f'{TOPICS}{Load.DURABLE}.{number}', 'durable': True} for number in range(combination.histories)],
        'policies': [{'name': 'serve', 'uri': PROCEDURE, 'durable': True}],
    }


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
        self._dashboards: list[Dashboard] = []

    async def gather(self, nodes: Sequence[Endpoint]) -> None:
        """Connects the clients that are missing, and waits until the first node's events reach them."""
        self._crowd = await self._refill(self._crowd, self._combination.crowd, nodes)
        for client in await self._refill([], self._combination.deaf, nodes):  # The earlier ones cannot notice that their node has stopped.
            client.stop_reading()
            self._deaf.append(client)
        self._callee = callee = PlainClient(self._traffic, Realm.NOISY, nodes[0], RawFraming())
        callee.on_invocation = functools.partial(self._serve, callee)
        await callee.join(procedure=PROCEDURE)
        self._publisher = PlainClient(self._traffic, Realm.NOISY, nodes[0], RawFraming())
        self._stream = f'{nodes[0].name}-{len(self._traffic.streams)}'
        await self._publisher.join()
        await self._await_routes([client for client in self._crowd if client.node in nodes])
        if len(nodes) > 1:
            self._dashboards.append(await Dashboard.open(self._traffic, nodes[0], nodes[-1]))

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
        if self._dashboards:
            self._dashboards[-1].start()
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
                break
            await asyncio.sleep(POLL_SECONDS)
        await asyncio.gather(*(dashboard.settle() for dashboard in self._dashboards))

    async def traffic(self) -> Traffic:
        return self._traffic

    async def _refill(self, clients: list[PlainClient], count: int, nodes: Sequence[Endpoint]) -> list[PlainClient]:
        homes = {Placement.FIRST: nodes[:1], Placement.LAST: nodes[-1:], Placement.SPREAD: nodes}[self._combination.placement]
        clients = [client for client in clients if client.is_connected]
        new = [self._new_client(home, nodes) for home in itertools.islice(itertools.cycle(homes), count - len(clients))]
        for first in range(0, len(new), CONCURRENT_LOGINS):
            await asyncio.gather(*(client.join(TOPICS) for client in new[first:first + CONCURRENT_LOGINS]))
        return clients + [client for client in new if client.is_connected]

    def _new_client(self, home: Endpoint, nodes: Sequence[Endpoint]) -> PlainClient:
        framing = BrowserFraming() if self._combination.transport is Transport.BROWSER else RawFraming()
        if self._combination.resume and len(nodes) > 1:
            return ResumingClient(self._traffic, Realm.NOISY, home, framing, relay=nodes[(nodes.index(home) + 1) % len(nodes)])
        return PlainClient(self._traffic, Realm.NOISY, home, framing)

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
                return self._publisher.publish_next(Action.DURABLE_EVENT, self._stream, f'{TOPICS}{load}.{message % self._combination.histories}', padding)
            case Load.RETAINED:
                return self._publisher.publish_next(Action.RETAINED_EVENT, self._stream, f'{TOPICS}{load}.{message % RETAINED_TOPICS}', padding, retain=True)
        return None

    def _call(self, load: Load, message: int) -> Response:
        caller, size, number = self._crowd[message % len(self._crowd)], self._combination.size(message), len(self._traffic.requests)
        size, result_size = (0, size) if load is Load.RESULTS else (size, 0)
        args = [number, result_size, SLOW_CALL_SECONDS if load is Load.SLOW_CALLS else 0, _padding(size)]
        callee = self._callee.visit
        if load is Load.TASKS:
            return caller.ask(wire.CALL, {}, 'starling.task.start', [PROCEDURE, args, {}], request=caller.record(Action.TASK, size, callee=callee))
        return caller.ask(wire.CALL, {}, PROCEDURE, args, request=caller.record(Action.CALL, size, callee=callee, result_size=result_size))

    def _serve(self, callee: PlainClient, invocation: int, args: list[Any]) -> None:
        number, result_size, seconds, _ = args
        self._traffic.requests[number].invoked = time.monotonic()
        asyncio.get_running_loop().call_later(seconds, callee.reply, invocation, [_padding(result_size)])
