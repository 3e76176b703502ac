"""A map of retained values that follows the cluster."""

import datetime
import math
from collections.abc import Callable, ItemsView, Iterator, Mapping, Set, ValuesView
from typing import Any, Literal, Self, TypeVar

from . import _calls
from ._core.replica import Replica
from ._durations import Duration, to_seconds
from ._host import Signal
from ._runtime import Runtime
from ._values import Event, Match, Topic

T = TypeVar('T')
MapStatus = Literal['live', 'stale', 'incomplete', 'ended']
MapListener = Callable[[Set[str]], object]


async def set_retained(
    runtime: Runtime, topic: str, value: object, revision: int | None, ttl: Duration | None, stored: bool
) -> None:
    if isinstance(ttl, str | datetime.timedelta):
        ttl = math.ceil(to_seconds(ttl))
    if ttl is not None and (not isinstance(ttl, int) or ttl < 1):
        raise ValueError('ttl must be a positive integer')
    await _write(runtime, topic, [value], revision, stored, _retained_ttl=ttl)


async def delete_retained(runtime: Runtime, topic: str, revision: int | None, stored: bool) -> None:
    await _write(runtime, topic, [], revision, stored, x_retained_remove=True)


async def _write(
    runtime: Runtime, topic: str, args: list[object], revision: int | None, stored: bool, **more: Any
) -> None:
    options = _calls.given(x_retained_revision=revision, x_retained_stored=stored, **more)
    await _calls.publish(runtime, Topic(topic, retain=True, exclude_me=False, options=options), args, {})


class LiveMap(Mapping[str, T]):
    """The retained values of a pattern, by topic. Any thread can read it."""

    def __init__(self, runtime: Runtime, topic: str, match: Match, read: Callable[[Event], T]) -> None:
        engine = runtime.engine
        replica = engine.intents.current((Replica, topic, match))
        if not isinstance(replica, Replica):
            replica = Replica(engine.intents, engine.subscriptions, topic, match)
            engine.intents.add(replica)
        replica.listeners.append(self._on_change)
        self._runtime, self._replica, self._read = runtime, replica, read
        self._events = replica.events
        self._changed = Signal()
        self._unreported: list[set[str]] = []

    def __getitem__(self, topic: str) -> T:
        return self._read(self._events[topic])

    def __iter__(self) -> Iterator[str]:
        return iter(self._events.copy())

    def __len__(self) -> int:
        return len(self._events)

    def copy(self) -> dict[str, T]:
        return {topic: self._read(event) for topic, event in self._events.copy().items()}

    def items(self) -> ItemsView[str, T]:
        return self.copy().items()

    def values(self) -> ValuesView[T]:
        return self.copy().values()

    @property
    def status(self) -> MapStatus:
        """`stale` while the client is offline or reloads, and `incomplete` if a value may be missing or wrong."""
        replica = self._replica
        if replica.error is not None or self._events is not replica.events:
            return 'ended'
        if not replica.is_loaded or self._runtime.state.status != 'connected':
            return 'stale'
        return 'incomplete' if replica.unreadable or replica.fallback or replica.is_node_incomplete else 'live'

    async def on_change(self, listener: MapListener) -> None:
        """Calls `listener` with all topics, and then with those that have changed since its last call."""
        self._unreported.append(set(self._events))
        self._runtime.host.spawn(self._report(listener, len(self._unreported) - 1))

    async def set(
        self, topic: str, value: T, *, revision: int | None = None, ttl: Duration | None = None, stored: bool = True
    ) -> None:
        """Writes a value, which expires after `ttl` seconds. With `stored`, waits for up to two disks."""
        await set_retained(self._runtime, self._checked(topic), value, revision, ttl, stored)

    async def delete(self, topic: str, *, revision: int | None = None, stored: bool = True) -> None:
        await delete_retained(self._runtime, self._checked(topic), revision, stored)

    async def stop(self) -> None:
        """Stops following the cluster. The map keeps its last values."""
        if self._events is self._replica.events:
            self._events = self._events.copy()
            self._replica.listeners.remove(self._on_change)
            self._changed.notify()
            if not self._replica.listeners:
                self._replica.withdraw()

    async def _loaded(self) -> Self:
        try:
            await self._runtime.settled(self._replica)
            await self._changed.until(lambda: self.status != 'stale')
            if self._replica.error is not None:
                raise self._replica.error
        except BaseException:
            await self.stop()
            raise
        return self

    def _checked(self, topic: str) -> str:
        pattern = self._replica.topic
        parts = dict(enumerate(pattern.split('.')))
        blanked = '.'.join('' if parts.get(index) == '' else part for index, part in enumerate(topic.split('.')))
        if not (topic.startswith(pattern) if self._replica.match == 'prefix' else blanked == pattern):
            raise ValueError(f'{topic} is not a topic of the map {pattern}')
        return topic

    def _on_change(self, topic: str | None) -> None:
        for topics in self._unreported:
            topics.update([] if topic is None else [topic])
        self._changed.notify()

    async def _report(self, listener: MapListener, index: int) -> None:
        call, status = self._runtime.host.awaitable(listener), None

        def has_news() -> bool:
            return bool(self._unreported[index]) or self.status != status

        while status != 'ended':
            await self._changed.until(has_news)
            topics, self._unreported[index], status = self._unreported[index], set(), self.status
            try:
                await call(topics)
            except Exception as error:
                self._runtime.report(f'a listener of {self._replica.description} failed', error)
