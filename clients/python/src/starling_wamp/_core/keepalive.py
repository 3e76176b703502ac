"""The two timers that keep a session alive: its heartbeat, and the renewal of its credential."""

import logging
from collections.abc import Awaitable, Callable

from .._errors import WampError
from .messages import CALL, ERROR, Message, error_in, payload
from .ports import Host, Slot, backoff
from .session import Session

_log = logging.getLogger('starling_wamp')

_TICKS = 10
_PING_TICK = _TICKS // 2
_RENEW_AFTER = 0.8
_SHORTEST_RENEWAL_INTERVAL = 1.0
_LONGEST_RETRY_DELAY = 10.0


class Heartbeat:
    """Counts silent ticks instead of reading the clock, so a frozen process does not mistake its sleep for silence."""

    def __init__(self, host: Host, silence: float, on_silence: Callable[[], None]) -> None:
        self._host = host
        self._interval = silence / _TICKS
        self._on_silence = on_silence
        self._timer = Slot()
        self._ticks_since_ping = 0
        self._silent_ticks = 0

    def start(self, session: Session) -> None:
        self._timer.set(self._host.call_later(self._interval, lambda: self._tick(session)))

    def stop(self) -> None:
        self._timer.clear()

    def reset(self) -> None:
        self._silent_ticks = 0

    def _tick(self, session: Session) -> None:
        self._silent_ticks += 1
        if self._silent_ticks == _TICKS:
            self._on_silence()
            return
        self._ticks_since_ping += 1
        if self._ticks_since_ping == _PING_TICK:  # Even during a download, which delays the router's own pings.
            self._ticks_since_ping = 0
            session.ping()
        self.start(session)


class Renewal:
    """Replaces the credential of one session before it expires."""

    def __init__(self, host: Host, session: Session, source: Callable[[], Awaitable[str]]) -> None:
        self._host = host
        self._session = session
        self._source = source
        self._next_step = Slot()
        self._failures = 0

    def schedule(self, expires_in_ms: int | None) -> None:
        self._failures = 0
        if expires_in_ms is not None:
            self._fetch_after(max(_SHORTEST_RENEWAL_INTERVAL, _RENEW_AFTER * expires_in_ms / 1000))

    def stop(self) -> None:
        self._next_step.clear()

    def _fetch_after(self, delay: float) -> None:
        self._next_step.set(self._host.call_later(delay, self._fetch))

    def _fetch(self) -> None:
        self._next_step.set(self._host.fetch(self._source, self._renew))

    def _renew(self, credential: str | Exception) -> None:
        if isinstance(credential, Exception):
            self._retry(credential)
            return
        try:
            self._session.request(CALL, [{}, 'starling.session.renew', [credential]], self._on_reply)
        except WampError as error:
            self._retry(error)

    def _on_reply(self, reply: Message) -> None:
        if reply[0] == ERROR:
            self._retry(error_in(reply))
        else:
            self.schedule(payload(reply, 3)[1].get('expires_in'))

    def _retry(self, error: Exception) -> None:
        _log.warning('could not renew the token, and will try again: %r', error)
        self._fetch_after(backoff(self._host, self._failures, _LONGEST_RETRY_DELAY))
        self._failures += 1
