"""The quiet realm has one client on each node. Both send events and calls to the other one, at a fixed rate."""

import asyncio
import contextlib
import dataclasses
import functools
import itertools
import time
from collections.abc import Awaitable, Sequence
from typing import Any

from isolation.clients import Client, RefusalError
from isolation.pairs import Pair

REALM = 'quiet'
NAMES = ('first', 'second')
PAUSE_SECONDS = 0.02
BACKLOG_SECONDS_MAX = 120
RETRY_SECONDS = 1


@dataclasses.dataclass
class Experience:
    sent: int = 0
    """The number of events, and also of calls."""
    arrived_events: int = 0
    answered_calls: int = 0
    longest_wait: float = 0
    """In seconds. A lost event and a failed call have no wait."""

    @property
    def lost_events(self) -> int:
        return self.sent - self.arrived_events

    @property
    def failed_calls(self) -> int:
        return self.sent - self.answered_calls

    def take_event(self, sent_at: str) -> None:
        self.arrived_events += 1
        self._waited(float(sent_at))

    def take_answer(self, sent_at: float, answer: asyncio.Future[Any]) -> None:
        if not answer.exception():
            self.answered_calls += 1
            self._waited(sent_at)

    def _waited(self, since: float) -> None:
        self.longest_wait = max(self.longest_wait, time.monotonic() - since)


async def observe(pair: Pair, load: Awaitable[int]) -> tuple[Experience, int]:
    """Sends messages while a load runs, and returns the load's result too."""
    experience = Experience()
    async with contextlib.AsyncExitStack() as stack:
        clients = [await stack.enter_async_context(pair.client.joined(host, REALM)) for host in pair.hosts]
        for client, name in zip(clients, NAMES, strict=True):
            await client.serve(name, experience.take_event)
        await _await_round_trips(clients)
        running = asyncio.ensure_future(load)
        for side in itertools.cycle((0, 1)):
            if running.done():
                break
            now = time.monotonic()
            clients[side].publish(NAMES[1 - side], repr(now))
            clients[side].call(NAMES[1 - side]).add_done_callback(functools.partial(experience.take_answer, now))
            experience.sent += 1
            await asyncio.sleep(PAUSE_SECONDS)
        with contextlib.suppress(TimeoutError):  # What has not arrived by then counts as lost.
            await _await_round_trips(clients)
        return dataclasses.replace(experience), running.result()


async def _await_round_trips(clients: Sequence[Client]) -> None:
    """A result arrives after the earlier messages of both clients. A call can be lost while a link is down, so it is repeated."""
    async with asyncio.timeout(BACKLOG_SECONDS_MAX):
        for client, callee in zip(clients, reversed(NAMES), strict=True):
            while not await _is_answered(client.call(callee)):
                await asyncio.sleep(PAUSE_SECONDS)


async def _is_answered(call: asyncio.Future[Any]) -> bool:
    with contextlib.suppress(RefusalError, TimeoutError):
        await asyncio.wait_for(call, RETRY_SECONDS)
        return True
    return False
