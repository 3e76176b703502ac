"""Delivers a subscription's events to a handler or an iterator."""

import asyncio
import contextlib
import contextvars
import inspect
import logging
import time
from collections.abc import Awaitable, Callable
from typing import Any, Self

from . import _tracing
from ._calls import when_dropped
from ._core.ports import backoff
from ._errors import ClientClosed, WampError
from ._host import Signal
from ._runtime import TURN, Runtime
from ._values import Event, Gap

_log = logging.getLogger('starling_wamp')

GapHandler = Callable[[Gap], object]
Loader = Callable[[], object]


class Inbox:
    """A reader of the state machine that can be awaited. `options` are those of `Subscriptions.open`."""

    def __init__(self, runtime: Runtime, topic: str, load: Loader | None = None, **options: Any) -> None:
        self._runtime = runtime
        self._load = None if load is None else runtime.host.awaitable(load)
        self._is_outdated = True
        self._changed = Signal()
        self.reader = runtime.engine.subscriptions.open(topic, self._changed.notify, **options)
        self.reader.feed.reconcile()

    async def subscribed(self) -> None:
        """Waits for the router's answer. If that fails or is canceled, unsubscribes."""
        try:
            await self._runtime.settled(self.reader.feed)
        except BaseException:
            self.reader.close()
            raise

    async def first(self) -> Event | Gap | None:
        """Waits for an item, and leaves it in the backlog. Returns None once the subscription has ended."""
        reader = self.reader
        if self._load is not None and self._is_outdated:
            await self._load_until_it_works(self._load)
        if (item := reader.first()) is None:
            await self._changed.until(lambda: reader.first() is not None or reader.is_closed)
            item = reader.first()
        self._is_outdated = isinstance(item, Gap)
        return item

    async def _load_until_it_works(self, load: Callable[[], Awaitable[object]]) -> None:
        runtime, reader, failures = self._runtime, self.reader, 0
        with contextlib.suppress(WampError):  # The reader has the error.
            await runtime.settled(reader.feed)
        while not reader.is_closed and not runtime.is_closing:
            try:
                await load()
                self._is_outdated = False
                return
            except Exception as error:
                runtime.report(f'could not load the state of {reader.feed.topic}, and will try again', error)
            await asyncio.sleep(backoff(runtime.host, failures, runtime.limits.reconnect_delay))
            failures += 1
        reader.close()  # The waiting events have no state to apply to.

    async def close(self) -> None:
        self.reader.close()
        if self.reader.feed.is_withdrawn:
            await self._runtime.settled(self.reader.feed)


class Subscription:
    """A handler's subscription. The client restores it in each new session."""

    def __init__(
        self, runtime: Runtime, inbox: Inbox, handler: Callable[[Event], object], on_gap: GapHandler | None
    ) -> None:
        self.topic = inbox.reader.feed.topic
        self._runtime = runtime
        self._inbox = inbox
        self._handler: Callable[[Event], Any] = handler
        self._take_turn = None if inspect.iscoroutinefunction(handler) else runtime.host.awaitable(self._handle_waiting)
        self._current: Event | Gap | None = None
        """The item that is being handled, and that is still in the backlog."""
        self._on_gap = runtime.host.awaitable(on_gap or _log_gap)
        inbox.reader.is_sealed = runtime.is_closing
        runtime.handled_readers.add(inbox.reader)
        runtime.host.spawn(self._deliver())

    @property
    def position(self) -> str | None:
        """In a durable topic, the value for `after` that continues with the first event that was not handled."""
        return self._inbox.reader.position

    async def unsubscribe(self) -> None:
        """Ends the subscription. The handler finishes its current event, and gets no more."""
        await self._inbox.close()

    async def _deliver(self) -> None:
        runtime, reader = self._runtime, self._inbox.reader
        while (item := await self._inbox.first()) is not None:
            if not runtime.has_time_for_an_event():
                _log.warning('closing before the handler of %s has got all received events', self.topic)
                break
            runtime.work_started('handler')
            try:
                await self._handle(item)
            finally:
                runtime.work_finished('handler')
            if self._current is not None:
                reader.advance(self._current)
                self._current = None
            reader.feed.resume_if_drained()
        runtime.handled_readers.remove(reader)
        runtime.host.changed.notify()

    async def _handle(self, item: Event | Gap) -> None:
        self._current = item
        try:
            if isinstance(item, Gap):
                await self._on_gap(item)
            elif self._take_turn is None:
                with _tracing.continued(item.details):
                    await self._handler(item)
            elif unfinished := await self._take_turn():
                event, awaitable = unfinished
                with _tracing.continued(event.details):
                    await awaitable
        except (Exception, asyncio.CancelledError) as error:
            if not isinstance(error, Exception):
                if _is_canceled():
                    raise
                error = RuntimeError('the handler awaited something that was canceled')
            self._runtime.report(f'the handler of {self.topic} failed', error)

    def _handle_waiting(self) -> tuple[Event, Awaitable[object]] | None:
        """Runs in a thread, and handles events for one turn, because a change of threads costs more than most events.

        Whatever needs the event loop ends the turn: a gap, an exception, closing, or an awaitable result.
        """
        reader, deadline = self._inbox.reader, time.monotonic() + TURN
        self._current = None  # Unsubscribing may have discarded it while the turn waited for a thread.
        while isinstance(event := reader.first(), Event):
            self._current = event
            result = contextvars.copy_context().run(self._call_traced, event)
            if result is not None and inspect.isawaitable(result):
                return event, result
            if self._runtime.is_closing or time.monotonic() > deadline:
                break
            reader.advance(event)
            self._current = None
        return None

    def _call_traced(self, event: Event) -> object:
        with _tracing.continued(event.details):
            return self._handler(event)


class EventStream:
    """Iterates over the events of a subscription, which closing or dropping the stream ends.

    Canceling one `anext` loses no event. `async with` waits until the router has accepted the subscription.
    """

    def __init__(self, runtime: Runtime, inbox: Inbox, on_gap: GapHandler | None) -> None:
        self._inbox = inbox
        self._on_gap = runtime.host.awaitable(on_gap or _log_gap)
        when_dropped(self, runtime, inbox.reader.close)

    @property
    def position(self) -> str | None:
        """In a durable topic, the value for `after` that continues with the first event that was not returned."""
        return self._inbox.reader.position

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> Event:
        reader = self._inbox.reader
        while isinstance(item := await self._inbox.first(), Gap):
            await self._on_gap(item)
            reader.remove(item)
        if item is not None:
            reader.remove(item)
            return item
        if reader.error is None or isinstance(reader.error, ClientClosed):
            raise StopAsyncIteration
        raise reader.error

    async def __aenter__(self) -> Self:
        await self._inbox.subscribed()
        return self

    async def __aexit__(self, *_: object) -> None:
        self._inbox.reader.close()

    async def aclose(self) -> None:
        self._inbox.reader.close()


async def _log_gap(gap: Gap) -> None:
    count = 'an unknown number of' if gap.missed is None else gap.missed
    _log.warning('missed %s events of %s (%s); pass on_gap to handle this', count, gap.topic, gap.reason)


def _is_canceled() -> bool:
    task = asyncio.current_task()
    return task is not None and task.cancelling() > 0
