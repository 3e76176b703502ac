"""One WAMP session, which can span several connections."""

import collections
from collections.abc import Callable
from typing import Any

from .._errors import request_error
from .._serializers import Serializer
from .messages import CALL, RECEIVED, Message
from .ports import Link

OnReply = Callable[[Message], None]

_ACKNOWLEDGE_AFTER_MESSAGES = 64
_ACKNOWLEDGE_AFTER_BYTES = 64 << 10


def encode(serializer: Serializer, message: Message) -> bytes:
    """Raises WampError if the message cannot be serialized."""
    try:
        return serializer.encode(message)
    except (TypeError, ValueError, OverflowError, RecursionError) as cause:
        raise request_error('wamp.error.invalid_argument', str(cause)) from cause


class Session:
    """Numbers the requests. A resumable session also keeps each message until the router has acknowledged it."""

    def __init__(self, id_: int, details: dict[str, Any], serializer: Serializer) -> None:
        self.id = id_
        self.details = details
        self.next_request = 1
        self.awaited: dict[int, OnReply] = {}
        self.received = 0
        self.last_size = 0
        """The size in bytes of the message that is being handled."""
        self.resume_token: str | None = details.get('x_resume_token')
        self._serializer = serializer
        self._link: Link | None = None
        self._size_limit: int | None = None
        self._unacknowledged: collections.deque[bytes] = collections.deque()
        self._acknowledged = 0
        self._unreported_bytes = 0
        self._last_unanswered = 0
        self._last_answered_ping = 0

    @property
    def is_confirmed(self) -> bool:
        """Whether a ping has proved that the router has read all requests that get no reply."""
        return self._last_unanswered <= self._last_answered_ping

    @property
    def is_attached(self) -> bool:
        return self._link is not None

    def has_extension(self, name: str) -> bool:
        return name in self.details.get('x_extensions', ())

    def attach(self, link: Link, size_limit: int | None) -> None:
        """Continues on a connection, starting with the messages that the router has not acknowledged."""
        self._link = link
        self._size_limit = min(filter(None, (size_limit, self.details.get('x_message_size'))), default=None)
        for data in self._unacknowledged:
            link.send(data)

    def detach(self) -> None:
        self._link = None

    def send(self, message: Message) -> None:
        """Raises WampError if the message cannot be serialized or is too large."""
        self._send(encode(self._serializer, message))

    def request(self, code: int, fields: Message, on_reply: OnReply) -> int:
        """Sends a request, and returns its id. `on_reply` is not called if the session ends first."""
        return self.request_encoded(encode(self._serializer, [code, self.next_request, *fields]), on_reply)

    def request_encoded(self, data: bytes, on_reply: OnReply | None) -> int:
        """Sends a request that was encoded with the id `next_request`. Without `on_reply`, it gets no reply."""
        self._send(data)
        request = self.next_request
        self.next_request += 1
        if on_reply is None:
            self._last_unanswered = request
        else:
            self.awaited[request] = on_reply
        return request

    def ping(self, then: Callable[[], None] = lambda: None) -> None:
        """Other routers answer with an error, which proves just as much."""

        def on_reply(_: Message) -> None:
            self._last_answered_ping = max(self._last_answered_ping, request)
            then()

        request = self.request(CALL, [{}, 'starling.session.ping'], on_reply)

    def count_received(self, size: int) -> None:
        self.last_size = size
        if self.resume_token is None:
            return
        self.received += 1
        self._unreported_bytes += size
        is_due = self.received % _ACKNOWLEDGE_AFTER_MESSAGES == 0 or self._unreported_bytes >= _ACKNOWLEDGE_AFTER_BYTES
        if is_due and self._link is not None:
            self._link.send(self._serializer.encode([RECEIVED, self.received]))
            self._unreported_bytes = 0

    def acknowledge(self, count: int) -> None:
        """Discards the copies of the session's first `count` messages."""
        while self._acknowledged < count:
            self._unacknowledged.popleft()
            self._acknowledged += 1

    def _send(self, data: bytes) -> None:
        if self._size_limit is not None and len(data) > self._size_limit:
            message = f'the message has {len(data)} bytes, but the router accepts at most {self._size_limit}'
            raise request_error('wamp.error.payload_size_exceeded', message)
        if self.resume_token is not None:
            self._unacknowledged.append(data)
        if self._link is not None:
            self._link.send(data)
