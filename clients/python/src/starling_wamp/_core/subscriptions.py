"""Subscriptions, their positions, and the backlog of each reader."""

import collections
import dataclasses
import threading
from collections.abc import Callable
from typing import Any, Protocol

from .._errors import WampError, request_error
from .._values import Event, Gap, GapReason, Limits, Match
from .intents import Intent, Intents, Step
from .messages import SUBSCRIBE, UNSUBSCRIBE, Message, payload
from .session import Session

_GAP_REASONS: dict[str, GapReason] = {'disconnected': 'disconnected', 'undeliverable': 'unreadable'}


class Receiver(Protocol):
    def receive(self, message: Message, size: int) -> None: ...

    def revoked(self) -> None: ...


class Reader:
    """One consumer of a subscription's events, such as a handler. A handler's thread can call `first` and `advance`."""

    def __init__(self, feed: 'Feed', limits: Limits, retained: bool, on_change: Callable[[], None]) -> None:
        self.feed = feed
        self.position = feed.position
        """The position after the last event that was removed from the backlog."""
        self.wants_retained = retained
        self.awaits_retained = retained
        self.is_closed = False
        self.is_sealed = False
        """Whether the reader only finishes its backlog, and takes nothing new."""
        self.error: WampError | None = None
        """Why the subscription has ended, if the application did not end it."""
        self._limits = limits
        self._on_change = on_change
        self._backlog: collections.deque[tuple[Event | Gap, int]] = collections.deque()
        self._bytes = 0
        self._lock = threading.Lock()

    def first(self) -> Event | Gap | None:
        with self._lock:
            return self._backlog[0][0] if self._backlog else None

    def remove(self, item: Event | Gap) -> None:
        """Notes that the item which `first` returned has been handled. The reader may have been closed since."""
        self.advance(item)
        self.feed.resume_if_drained()

    def advance(self, item: Event | Gap) -> None:
        """Like `remove`, but leaves a paused feed to the caller."""
        if isinstance(item, Event) and item.position is not None:
            self.position = item.position
        with self._lock:
            if self._backlog and self._backlog[0][0] is item:
                self._bytes -= self._backlog.popleft()[1]

    def end_retained(self) -> None:
        self.awaits_retained = False
        self._on_change()

    def has_gap(self) -> bool:
        return any(isinstance(item, Gap) for item, _ in self._backlog)

    def is_filled_to(self, share: float) -> bool:
        limits = self._limits
        return len(self._backlog) >= share * limits.backlog_count or self._bytes >= share * limits.backlog_bytes

    def close(self) -> None:
        """Unsubscribes, and discards the backlog."""
        with self._lock:
            self._backlog.clear()
            self._bytes = 0
        if not self.is_closed:
            self.end(None)
            self.feed.remove(self)

    def end(self, error: WampError | None) -> None:
        self.is_closed = True
        self.error = error
        self._on_change()

    def add_event(self, event: Event, size: int) -> None:
        if self.is_sealed:
            return
        if event.position is None and self.is_filled_to(1):
            self.add_gap(Gap(self.feed.topic, 'overflow', 1))
            return
        with self._lock:
            self._backlog.append((event, size))
            self._bytes += size
        self._on_change()

    def add_gap(self, gap: Gap) -> None:
        if self.is_sealed:
            return
        # Gaps that follow each other become one, which bounds their number. The first item may be in a handler.
        with self._lock:
            if len(self._backlog) > 1 and isinstance(last := self._backlog[-1][0], Gap):
                self._backlog.pop()
                missed = None if last.missed is None or gap.missed is None else last.missed + gap.missed
                gap = dataclasses.replace(last, missed=missed)
            self._backlog.append((gap, 0))
        self._on_change()


class Feed(Intent):
    """The router's subscription to one topic or pattern, which all its readers share."""

    def __init__(
        self,
        intents: Intents,
        by_id: dict[int, Receiver],
        topic: str,
        match: Match,
        after: str | None,
        may_be_durable: bool,
        separate: dict[str, bool],
    ) -> None:
        """`separate` has the options of a feed that only one reader uses, and is otherwise empty."""
        super().__init__(intents, object() if separate else (SUBSCRIBE, topic, match), f'the subscription to {topic}')
        self.topic = topic
        self.position = after
        """The position after the last event that was received."""
        self.readers: list[Reader] = []
        self._by_id = by_id
        self._match = match
        self._separate = separate
        self._has_after = after is not None
        self._id: int | None = None
        self._may_be_durable = may_be_durable
        self._router_knows_latest = True
        self._was_subscribed = False
        self._must_request_retained = False
        self._is_paused = False
        self._pending_gap: Gap | None = None

    def add(self, reader: Reader) -> None:
        self.readers.append(reader)
        self._must_request_retained |= reader.wants_retained

    def remove(self, reader: Reader) -> None:
        self.readers.remove(reader)
        if self.readers:
            self.resume_if_drained()
        else:
            self.withdraw()

    def next_step(self, session: Session) -> Step | None:
        if self._id is not None and (self.is_withdrawn or self._id not in self._by_id):
            return UNSUBSCRIBE, [self._id], self._on_unsubscribed
        if self.is_withdrawn or self._is_paused or (self._id is not None and not self._must_request_retained):
            return None
        options: dict[str, Any] = {} if self._match == 'exact' else {'match': self._match}
        if self._separate and not session.has_extension('separate'):
            message = f'this router cannot read {self.topic} at a separate position'
            self.fail(request_error('wamp.error.invalid_argument', message))
            return None
        options |= self._separate
        if self._id is None and self.position is not None:
            options |= {'x_after': self.position, 'x_details': True}
        elif self._may_be_durable and self._router_knows_latest:
            options |= {'x_after': 'latest', 'x_details': True}
        if any(reader.awaits_retained for reader in self.readers):
            options |= {'get_retained': True, 'x_retained_end': True}
            if self._has_after:
                options['x_retained_once'] = True
        if session.has_extension('gaps'):
            options['x_gaps'] = True
        if session.has_extension('history_gaps'):
            options['x_history_gaps'] = True
        self._must_request_retained = False
        return SUBSCRIBE, [options, self.topic], self._on_subscribed

    def reset(self) -> None:
        self._forget_id()
        self._router_knows_latest = True
        if self._was_subscribed and self.position is None and self._pending_gap is None:
            self._pending_gap = Gap(self.topic, 'disconnected')

    def recover(self, error: WampError) -> bool:
        self._must_request_retained = any(reader.awaits_retained for reader in self.readers)
        if error.uri == 'wamp.error.no_such_subscription' and self._id is not None:
            self._forget_id()
        elif error.uri == 'starling.error.events_forgotten':
            self.position = error.kwargs['after']
            self._pending_gap = Gap(self.topic, 'expired')
        elif error.uri == 'starling.error.no_such_history' and self._is_position_from_router():
            self.position = None
            self._pending_gap = Gap(self.topic, 'deleted')
        elif error.uri == 'wamp.error.invalid_argument' and self.position is None and self._router_knows_latest:
            self._router_knows_latest = False
        else:
            return False
        return True

    def failed(self, error: WampError) -> None:
        self._forget_id()
        for reader in self.readers:
            reader.end(error)

    def revoked(self) -> None:
        """Subscribes again, which either works or yields the reason as an error."""
        self.reset()
        self.reconcile()

    def receive(self, message: Message, size: int) -> None:
        details = message[3]
        if 'x_retained_end' in details:
            for reader in self.readers:
                reader.end_retained()
            return
        if details.get('x_gap'):
            notice = payload(message, 4)[1]
            reason = _GAP_REASONS.get(notice['reason'], 'overflow')
            self._add_gap(self._gap_before(details) or Gap(self.topic, reason, notice.get('missed')))
            self.position = details.get('x_place', self.position)
            return
        if gap := self._gap_before(details):
            self._add_gap(gap)
        position = details.get('x_place')
        try:
            args, kwargs = payload(message, 4)
        except WampError:
            self._add_gap(Gap(self.topic, 'unreadable', 1))
        else:
            event = Event(details.get('topic', self.topic), args, kwargs, position, message[2], details)
            for reader in self.readers:
                if reader.awaits_retained or 'retained' not in details:
                    reader.add_event(event, size)
        if position is not None:
            self.position = position
            if any(reader.is_filled_to(1) for reader in self.readers):
                self._pause()

    def resume_if_drained(self) -> None:
        if self._is_paused and not any(reader.is_filled_to(0.5) for reader in self.readers):
            self._is_paused = False
            self.reconcile()

    def _pause(self) -> None:
        """Ignores all further events of this subscription. The next one continues from `position`."""
        assert self._id is not None
        self._is_paused = True
        del self._by_id[self._id]
        self.reconcile()

    def _on_subscribed(self, reply: Message) -> None:
        start = reply[3].get('x_place') if len(reply) > 3 else None
        if self._id == reply[2]:
            return
        self._id = reply[2]
        self._by_id[reply[2]] = self
        if start is not None:
            self.position = start
            for reader in self.readers:
                if reader.first() is None and not reader.is_sealed:
                    reader.position = start
        elif self.position is not None and not self._is_starling():
            self.position = None
            self._pending_gap = Gap(self.topic, 'disconnected')
        self._was_subscribed = True
        if self._pending_gap is not None:
            self._add_gap(self._pending_gap)
            self._pending_gap = None

    def _on_unsubscribed(self, _: Message) -> None:
        self._forget_id()

    def _forget_id(self) -> None:
        if self._id is not None:
            self._by_id.pop(self._id, None)
            self._id = None
        if self.position is None:
            for reader in self.readers:
                reader.awaits_retained = reader.wants_retained

    def _is_starling(self) -> bool:
        """Other routers ignore `x_after`."""
        return self._intents.session is not None and 'x_realm_id' in self._intents.session.details

    def _is_position_from_router(self) -> bool:
        """False for `earliest`, `now` and times, with which the application demands a history."""
        return self.position is not None and self.position.startswith('@')

    def _gap_before(self, details: dict[str, Any]) -> Gap | None:
        if 'x_missed' not in details and 'x_deleted' not in details and 'x_missed_unknown' not in details:
            return None
        missed = None if details.get('x_missed_unknown') else details.get('x_missed', 0)
        return Gap(self.topic, 'deleted' if 'x_deleted' in details else 'expired', missed)

    def _add_gap(self, gap: Gap) -> None:
        for reader in self.readers:
            reader.add_gap(gap)


class Subscriptions:
    def __init__(self, intents: Intents, limits: Limits) -> None:
        self.by_id: dict[int, Receiver] = {}
        self._intents = intents
        self._limits = limits

    def open(
        self,
        topic: str,
        on_change: Callable[[], None],
        *,
        match: Match = 'exact',
        after: str | None = None,
        retained: bool = False,
        include_own: bool = False,
        may_be_durable: bool = True,
    ) -> Reader:
        """Adds a reader. It is subscribed once its feed has settled. `on_change` reports that it has something new."""
        feed = self._intents.current((SUBSCRIBE, topic, match))
        separate = {}
        if include_own:
            separate, after = {'x_separate': True, 'x_include_own': True}, after or 'now'
        elif isinstance(feed, Feed) and after not in (None, feed.position):
            separate = {'x_separate': True}
        if separate or not isinstance(feed, Feed):
            feed = Feed(self._intents, self.by_id, topic, match, after, may_be_durable, separate)
            self._intents.add(feed)
        reader = Reader(feed, self._limits, retained, on_change)
        feed.add(reader)
        return reader
