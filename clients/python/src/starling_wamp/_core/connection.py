"""Keeps a session open: connects, logs in, resumes and reconnects."""

import logging
from collections.abc import Sequence
from typing import Any, Protocol

from .._errors import ConnectionLost, LoginRefused, WampError, request_error
from .._serializers import Serializer
from .._values import Limits, SessionInfo, State
from ..logins import Login
from .keepalive import Heartbeat, Renewal
from .messages import ABORT, AUTHENTICATE, CHALLENGE, GOODBYE, HELLO, RECEIVED, ROLES, WELCOME, Message
from .ports import Host, Link, Slot, backoff
from .session import Session

_log = logging.getLogger('starling_wamp')

_DENIED = 'wamp.error.authentication_denied'
_FINAL_REFUSALS = {_DENIED} | {
    f'wamp.error.{name}'
    for name in (
        'authentication_required',
        'authorization_denied',
        'invalid_uri',
        'no_auth_method',
        'no_matching_auth_method',
        'no_such_principal',
        'no_such_realm',
        'no_such_role',
        'not_authorized',
    )
}
_DENIALS_OF_FRESH_TOKENS = 3
"""A token function can return a token that has just expired, so its first denials are not final."""
_STABLE_AFTER = 5.0
"""A connection that lasts this many seconds resets the back-off."""
_GOODBYE_TIMEOUT = 2.0
_HANDOVER = 'starling.close.handover'
_HANDOVER_ATTEMPTS_PER_URL = 3
"""A load balancer may still choose the stopping node, so one refused connection proves little."""


class SessionListener(Protocol):
    def session_started(self, source: 'Connection', session: Session) -> None: ...

    def session_ended(self, session: Session, reason: str) -> None: ...

    def asked_to_move(self) -> None:
        """The node is about to stop, and keeps the session open while the client moves."""

    def message_received(self, session: Session, message: Message) -> None: ...

    def state_changed(self, source: 'Connection', state: State) -> None: ...


class Connection:
    """The states are those of `State.status`:

        connecting ──> connected <──> reconnecting        any state ──> closed
             └───────> failed <────────────┘

    While the client is reconnecting, `session` is set for as long as it may still be resumed.
    """

    def __init__(
        self,
        host: Host,
        urls: Sequence[str],
        realm: str,
        login: Login,
        serializer: Serializer,
        limits: Limits,
        resume: bool,
        listener: SessionListener,
    ) -> None:
        self.state = State('connecting')
        self.session: Session | None = None
        self._host = host
        self._urls = urls
        self._realm = realm
        self._login = login
        self._serializer = serializer
        self._limits = limits
        self._resume = resume
        self._listener = listener
        self._link: Link | None = None
        self._link_size_limit: int | None = None
        self._url_index = 0
        self._failures = 0
        self._denials = 0
        self._user: str | None = None
        """The user whom the first OAuth 2 token named."""
        self._connected_at = 0.0
        self._logged_errors: dict[str, str] = {}
        self._is_leaving = False
        self._is_retired = False
        self._attempts_left: int | None = None
        """Set while this is a successor that has no session yet."""
        self._deadline = Slot()
        """The next attempt, or the timeout of the running attempt or of GOODBYE."""
        self._credential = Slot()
        self._resume_deadline = Slot()
        self._heartbeat = Heartbeat(host, limits.silence, self._on_silence)
        self._renewal: Renewal | None = None

    def start(self) -> None:
        timeout = self._limits.attempt_timeout
        self._deadline.set(self._host.call_later(timeout, lambda: self.link_lost(f'no session within {timeout:g} s')))
        self._link = self._host.open(self._url, self)

    def successor(self) -> 'Connection':
        """Returns a connection to the next node, which closes unless it gets a session within a few attempts."""
        successor = Connection(
            self._host,
            self._urls,
            self._realm,
            self._login,
            self._serializer,
            self._limits,
            self._resume,
            self._listener,
        )
        successor._url_index = self._url_index + 1
        successor._user = self._user
        successor._attempts_left = _HANDOVER_ATTEMPTS_PER_URL * len(self._urls)
        return successor

    def retire(self) -> None:
        """Keeps the session until it ends or loses its link, and then closes."""
        self._is_retired = True
        self._stop_renewal()

    def leave(self) -> None:
        """Says GOODBYE if there is a connection, and closes once the router has answered."""
        if self.state.status == 'connected' and not self._is_leaving:
            self._is_leaving = True
            self._send([GOODBYE, {}, 'wamp.close.normal'])
            self._heartbeat.stop()
            self._deadline.set(self._host.call_later(_GOODBYE_TIMEOUT, self.close))
        else:
            self.close()

    def close(self) -> None:
        if self.state.status not in ('closed', 'failed'):
            self._stop(State('closed'))

    def link_opened(self, size_limit: int | None) -> None:
        self._link_size_limit = size_limit
        details: dict[str, Any] = {'agent': 'starling-wamp', 'roles': ROLES, 'x_progress': 'receipts'}
        if self.session is not None:
            details |= {'x_resume_token': self.session.resume_token, 'x_resume_received': self.session.received}
        else:
            details |= self._login.hello() | {'x_handover': True} | ({'x_resumable': True} if self._resume else {})
        self._send([HELLO, self._realm, details])

    def link_received(self, messages: Sequence[bytes]) -> None:
        self._heartbeat.reset()
        link = self._link
        for data in messages:
            if self._link is not link:
                return
            try:
                self._receive(self._serializer.decode(data), len(data))
            except (LookupError, TypeError, ValueError, AttributeError) as error:
                _log.debug('malformed message', exc_info=True)
                self._lose_session(request_error('wamp.error.protocol_violation', f'a malformed message: {error!r}'))

    def link_lost(self, reason: str) -> None:
        error = ConnectionLost(reason)
        if self.state.status != 'connected':
            self._reconnect(error)
        elif self.session is not None and self.session.resume_token is not None:
            timeout = self.session.details['x_resume_timeout'] / 1000
            self._resume_deadline.set(self._host.call_later(timeout, self._on_resume_timeout))
            self._reconnect(error)
        else:
            self._lose_session(error)

    @property
    def _url(self) -> str:
        return self._urls[self._url_index % len(self._urls)]

    def _receive(self, message: Message, size: int) -> None:
        code, session = message[0], self.session
        if session is None or self.state.status != 'connected':
            self._receive_in_handshake(message)
        elif code == RECEIVED:
            session.acknowledge(message[1])
        elif code == GOODBYE and message[2] == _HANDOVER:
            self._listener.asked_to_move()
        elif code in (GOODBYE, ABORT):
            if code == GOODBYE and not self._is_leaving:
                self._send([GOODBYE, {}, 'wamp.close.goodbye_and_out'])
            self._lose_session(request_error(message[2], message[1].get('message', 'the router closed the session')))
        else:
            session.count_received(size)
            self._listener.message_received(session, message)

    def _receive_in_handshake(self, message: Message) -> None:
        code = message[0]
        if code == CHALLENGE:
            method, extra = message[1], message[2]
            self._credential.set(self._host.fetch(lambda: self._login.answer(method, extra), self._authenticate))
        elif code == WELCOME:
            self._welcome(message[1], message[2])
        elif code == ABORT:
            self._refused(message[2], message[1].get('message', 'the router refused the session'))
        elif code != RECEIVED:
            raise ValueError(f'message {code} before WELCOME')

    def _authenticate(self, credential: str | Exception) -> None:
        if isinstance(credential, Exception):
            self.link_lost(f'could not get the credential: {credential!r}')
        else:
            self._send([AUTHENTICATE, credential, {}])

    def _welcome(self, session_id: int, details: dict[str, Any]) -> None:
        assert self._link is not None
        resumed = self.session is not None
        if not resumed and details.get('authmethod') == 'oauth2':
            self._user = self._user or details.get('authid')
            if details.get('authid') != self._user:
                self._refuse_other_user()
                return
        if self.session is None:
            self.session = Session(session_id, details, self._serializer)
        else:
            self.session.acknowledge(details['x_resume_received'])
        session = self.session
        session.attach(self._link, self._link_size_limit)
        self._deadline.clear()
        self._resume_deadline.clear()
        self._denials = 0
        self._attempts_left = None
        self._connected_at = self._host.time()
        self._heartbeat.start(session)
        if not resumed:
            if self._login.fresh_credential is not None and session.has_extension('renew'):
                self._renewal = Renewal(self._host, session, self._login.fresh_credential)
                self._renewal.schedule(details.get('x_expires_in'))
            self._listener.session_started(self, session)
        user = session.details
        info = SessionInfo(session.id, user.get('authid'), user.get('authrole'), self._url, user.get('authextra') or {})
        self._enter(State('connected', info, resumed))

    def _refuse_other_user(self) -> None:
        """The queue, the positions and the presence states belong to the first user."""
        self._send([GOODBYE, {}, 'wamp.close.normal'])
        error = LoginRefused(_DENIED, 'the token belongs to another user; create a new client for each user')
        self._stop(State('failed', error=error))

    def _refused(self, uri: str, message: str) -> None:
        if self.session is not None:
            self._start_over(message)
            return
        self._denials += uri == _DENIED
        may_be_outdated = uri == _DENIED and self._login.fresh_credential and self._denials < _DENIALS_OF_FRESH_TOKENS
        may_return = uri == 'wamp.error.no_such_realm' and self.state.status == 'reconnecting'
        if (uri in _FINAL_REFUSALS and not may_be_outdated and not may_return) or self._attempts_left is not None:
            self._stop(State('failed', error=LoginRefused(uri, message)))
        else:
            self._reconnect(request_error(uri, message))

    def _on_silence(self) -> None:
        self.link_lost('the router is silent')
        self._url_index += 1

    def _on_resume_timeout(self) -> None:
        self._start_over('the session was not resumed in time')

    def _start_over(self, reason: str) -> None:
        """Gives up resuming, and asks for a new session at once."""
        self._drop_link()
        self._end_session(reason)
        self.start()

    def _lose_session(self, error: WampError) -> None:
        if not self._is_leaving:
            self._end_session(str(error))
        self._reconnect(error)

    def _reconnect(self, error: WampError) -> None:
        if self._is_leaving or self._is_retired or self._attempts_left == 1:
            self.close()
            return
        self._drop_link()
        if self._attempts_left is not None:
            self._attempts_left -= 1
            self._url_index += 1
            self.start()
            return
        was_connected = self.state.status == 'connected'
        self._log_failure(error, was_connected)
        if not was_connected:
            self._url_index += 1
        elif self._host.time() - self._connected_at >= _STABLE_AFTER:
            self._failures = 0
        delay = backoff(self._host, self._failures // len(self._urls), self._limits.reconnect_delay)
        self._failures += 1
        self._deadline.set(self._host.call_later(delay, self.start))
        if was_connected:
            self._enter(State('reconnecting', error=error))
        else:
            self.state = State(self.state.status, error=error)

    def _log_failure(self, error: WampError, was_connected: bool) -> None:
        """Warns once per outage for each address and error. Repetitions go to the debug log."""
        if was_connected:
            self._logged_errors.clear()
            _log.warning('lost %s: %s', self._url, error)
            return
        address, text = str(self._url), str(error)
        level = logging.DEBUG if self._logged_errors.get(address) == text else logging.WARNING
        self._logged_errors[address] = text
        _log.log(level, 'could not join %s: %s', address, text)

    def _stop(self, state: State) -> None:
        self._drop_link()
        self._enter(state)
        self._end_session('its node has stopped' if self._is_retired else 'the client has stopped')

    def _drop_link(self) -> None:
        self._deadline.clear()
        self._credential.clear()
        self._heartbeat.stop()
        if self.session is not None:
            self.session.detach()
        if self._link is not None:
            self._link.close()
            self._link = None

    def _end_session(self, reason: str) -> None:
        self._resume_deadline.clear()
        self._stop_renewal()
        session, self.session = self.session, None
        if session is not None:
            self._listener.session_ended(session, reason)

    def _stop_renewal(self) -> None:
        if self._renewal is not None:
            self._renewal.stop()
            self._renewal = None

    def _enter(self, state: State) -> None:
        self.state = state
        self._listener.state_changed(self, state)

    def _send(self, message: Message) -> None:
        assert self._link is not None
        self._link.send(self._serializer.encode(message))
