"""Calls and publications: each is sent or waits in a bounded queue, and each ends exactly once."""

import functools
from collections.abc import Callable
from typing import Protocol

from .._errors import ClientClosed, ConnectionLost, Dispatched, WampError, request_error
from .._serializers import Serializer
from .._values import Limits
from .messages import CALL, CANCEL, ERROR, PUBLISH, PUBLISHED, RESULT, Message, error_in
from .ports import Host, Slot
from .session import Session, encode

_LIVE_STATE_OPTIONS = 'x_retained_stored', 'x_retained_remove', 'x_retained_revision'
_DEDUPLICATION_WINDOW = 100.0
"""The router recognizes a publication's id for two minutes. The rest is a margin for the network."""
_TIMEOUT_GRACE_MAX = 1.0
"""How long after a call's deadline the router can still end it. A shorter timeout is its own grace period."""


class Outcome(Protocol):
    """Receives what becomes of a request."""

    def progress(self, reply: Message, size: int) -> None: ...

    def succeed(self, reply: Message) -> None: ...

    def fail(self, error: WampError) -> None: ...


class Request:
    __slots__ = (
        'code',
        'data',
        'first_sender',
        'first_sent_at',
        'id',
        'is_answered',
        'is_repeatable',
        'needs_live_state',
        'outcome',
        'queue_timer',
        'timeout',
        'timeout_timer',
    )

    def __init__(self, code: int, data: bytes, outcome: Outcome, is_repeatable: bool, timeout: float | None) -> None:
        self.code = code
        self.data = data
        self.outcome = outcome
        self.is_repeatable = is_repeatable
        self.timeout = timeout
        self.id = 0
        self.is_answered = True
        self.needs_live_state = False
        self.first_sender: Session | None = None
        self.first_sent_at = 0.0
        self.queue_timer = Slot()
        self.timeout_timer = Slot()

    @property
    def dispatched(self) -> Dispatched:
        return 'no' if self.first_sender is None else 'unknown'


class Requests:
    def __init__(self, host: Host, serializer: Serializer, limits: Limits) -> None:
        self._host = host
        self._serializer = serializer
        self._limits = limits
        self._session: Session | None = None
        """The session for new requests, or None while they must wait."""
        self._sent: dict[Request, Session] = {}
        self._queue: dict[Request, None] = {}
        self._queued_bytes = 0
        self._refusal: Callable[[], WampError] | None = None
        self._unanswered_senders: set[Session] = set()
        """The sessions that have published without an acknowledgement."""
        self._on_confirmation: Callable[[], None] = lambda: None

    @property
    def is_confirmed(self) -> bool:
        """Whether each publication without an acknowledgement has reached the router, or has lost its session."""
        return all(session.is_confirmed for session in self._unanswered_senders)

    def confirm(self, on_change: Callable[[], None]) -> None:
        """Asks the router for the proof that `is_confirmed` needs. `on_change` reports that it may have changed."""
        self._on_confirmation = on_change
        for session in self._unanswered_senders:
            session.ping(on_change)

    def submit(
        self, code: int, fields: Message, outcome: Outcome, *, repeatable: bool, timeout: float | None = None
    ) -> Request:
        """Sends or queues a CALL or PUBLISH. Raises WampError if it can do neither."""
        if self._refusal is not None:
            raise self._refusal()
        session = self._session
        data = encode(self._serializer, [code, session.next_request if session else 0, *fields])
        request = Request(code, data, outcome, repeatable, timeout)
        request.is_answered = code != PUBLISH or fields[0].get('acknowledge', False)
        request.needs_live_state = code == PUBLISH and any(map(fields[0].get, _LIVE_STATE_OPTIONS))
        if session is not None:
            self._send(session, request)
        elif len(self._queue) >= self._limits.queue_count or self._queued_bytes + len(data) > self._limits.queue_bytes:
            raise request_error('starling.error.limit_exceeded', 'too many requests are waiting for a connection')
        else:
            self._enqueue(request)
        self._restart_timeout(request)
        return request

    def cancel(self, request: Request) -> None:
        """Ends a request without an outcome, and interrupts its callee. Does nothing if the request has ended."""
        if session := self._sent.get(request):
            del session.awaited[request.id]
            if request.code == CALL:
                session.send([CANCEL, request.id, {'mode': 'killnowait'}])
        self._remove(request)

    def flow(self, session: Session) -> None:
        """Sends the queue, and from now on each request at once.

        Does nothing while a publication of a retired session is open, because a new one could overtake it.
        """
        if self._session is None and any(
            request.code == PUBLISH and sender is not session for request, sender in self._sent.items()
        ):
            return
        self._session = session
        for request in list(self._queue):
            self._dequeue(request)
            try:
                if not self._may_send(request, session):
                    raise ConnectionLost('the session was lost before the acknowledgement')
                _, _, *fields = self._serializer.decode(request.data)
                request.data = encode(self._serializer, [request.code, session.next_request, *fields])
                self._send(session, request)
            except WampError as error:
                self._fail(request, error)

    def hold(self) -> None:
        self._session = None

    def session_ended(self, session: Session, reason: str) -> None:
        """Fails a session's requests, except for those that are safe to repeat. They go to the head of the queue."""
        self.hold()
        sent = [request for request, sender in self._sent.items() if sender is session]
        later, self._queue = self._queue, {}
        for request in sent:
            del self._sent[request]
            assert request.first_sender is not None
            if request.is_repeatable and self._may_send(request, request.first_sender):
                self._enqueue(request)
            else:
                self._fail(request, ConnectionLost(f'the session was lost: {reason}'))
        self._queue |= later
        self._unanswered_senders.discard(session)
        self._on_confirmation()

    def refuse_more(self) -> None:
        """Lets only the open requests finish."""
        self._refusal = self._refusal or ClientClosed

    def stop(self, refusal: Callable[[], WampError]) -> None:
        """Fails all requests, including future ones."""
        self._refusal = refusal
        for request in [*self._sent, *self._queue]:
            self._fail(request, refusal() if request.dispatched == 'no' else ClientClosed(dispatched='unknown'))

    def _may_send(self, request: Request, session: Session) -> bool:
        """Whether sending a publication now cannot create a duplicate."""
        if request.first_sender is None or request.code != PUBLISH:
            return True
        first, now = request.first_sender.details, session.details
        return (
            'x_realm_id' in now
            and now.get('authmethod', 'anonymous') != 'anonymous'
            and all(now.get(key) == first.get(key) for key in ('x_realm_id', 'authid'))
            and self._host.time() - request.first_sent_at < _DEDUPLICATION_WINDOW
        )

    def _send(self, session: Session, request: Request) -> None:
        if request.needs_live_state and not session.has_extension('retained_state'):
            raise request_error('wamp.error.feature_not_supported', 'the router has no live state')
        if not request.is_answered:
            self._unanswered_senders.add(session)
            request.outcome.succeed([PUBLISHED, session.request_encoded(request.data, None), 0])
            return
        request.id = session.request_encoded(request.data, functools.partial(self._on_reply, session, request))
        self._sent[request] = session
        if request.first_sender is None:
            request.first_sender = session
            request.first_sent_at = self._host.time()

    def _on_reply(self, session: Session, request: Request, reply: Message) -> None:
        if reply[0] == ERROR:
            error = error_in(reply)
            if error.dispatched == 'no' and request.first_sender is not session:
                error.dispatched = 'unknown'  # The router speaks only of the repetition.
            self._remove(request)
            request.outcome.fail(error)
        elif reply[0] == RESULT and reply[2].get('progress'):
            request.is_repeatable = False
            self._restart_timeout(request)
            request.outcome.progress(reply, session.last_size)
        else:
            self._remove(request)
            request.outcome.succeed(reply)

    def _restart_timeout(self, request: Request) -> None:
        if (timeout := request.timeout) is not None:
            request.timeout_timer.set(self._host.call_later(timeout, lambda: self._on_deadline(request, timeout)))

    def _on_deadline(self, request: Request, timeout: float) -> None:
        """Starling counts its own timeouts against a callee, so its timer must expire first."""
        expire = functools.partial(self._expire, request, 'result', timeout)
        session = self._sent.get(request)
        if session is not None and session.is_attached and 'x_realm_id' in session.details:
            request.timeout_timer.set(self._host.call_later(min(timeout, _TIMEOUT_GRACE_MAX), expire))
        else:
            expire()

    def _enqueue(self, request: Request) -> None:
        self._queue[request] = None
        self._queued_bytes += len(request.data)
        age = self._limits.queue_age
        request.queue_timer.set(self._host.call_later(age, lambda: self._expire(request, 'connection', age)))

    def _dequeue(self, request: Request) -> None:
        del self._queue[request]
        self._queued_bytes -= len(request.data)
        request.queue_timer.clear()

    def _expire(self, request: Request, awaited: str, seconds: float) -> None:
        self.cancel(request)
        self._fail(request, request_error('wamp.error.timeout', f'no {awaited} within {seconds:g} s'))

    def _fail(self, request: Request, error: WampError) -> None:
        self._remove(request)
        error.dispatched = request.dispatched
        request.outcome.fail(error)

    def _remove(self, request: Request) -> None:
        request.timeout_timer.clear()
        self._sent.pop(request, None)
        if request in self._queue:
            self._dequeue(request)
