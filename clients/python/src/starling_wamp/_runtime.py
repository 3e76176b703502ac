"""The life of one `async with` block: starts the state machine, and stops it without failing running work."""

import asyncio
import base64
import contextlib
import copy
import dataclasses
import json
import logging
import ssl
import time
from collections.abc import Awaitable, Callable, Mapping
from typing import Any, Literal

from ._core.engine import Engine
from ._core.intents import Intent
from ._core.subscriptions import Reader
from ._errors import ClientClosed, WampError
from ._host import AsyncioHost
from ._serializers import Serializer
from ._threads import delay_exit
from ._transports import Endpoint
from ._values import Limits, State
from .logins import Login

_log = logging.getLogger('starling_wamp')

Token = str | Callable[[], str | Awaitable[str]]
Work = Literal['handler', 'publication']

TURN = 0.002
"""Seconds after which a series of events or publications lets other work run."""


@dataclasses.dataclass(frozen=True)
class Settings:
    endpoints: Mapping[str, Endpoint]
    realm: str
    token: Token | None = dataclasses.field(repr=False)
    authid: str | None
    login: Login | None
    serializer: Serializer
    tls: ssl.SSLContext | None
    resume: bool
    connect_timeout: float | None
    limits: Limits
    error_messages: bool
    on_state: Callable[[State], object] | None
    on_error: Callable[[Exception], object] | None


class Runtime:
    def __init__(self, settings: Settings) -> None:
        self.limits = settings.limits
        self.error_messages = settings.error_messages
        self.serializer = settings.serializer
        self.host = AsyncioHost(settings.endpoints, settings.serializer, settings.tls, settings.limits.threads)
        self.engine = Engine(
            self.host,
            list(settings.endpoints),
            settings.realm,
            self._login(settings),
            settings.serializer,
            settings.limits,
            resume=settings.resume,
            on_state=self._on_state,
            on_failure=self._on_failure,
        )
        self.is_closing = False
        self.testaments: list[Intent] = []
        self.handled_readers: set[Reader] = set()
        """The readers whose events go to a handler."""
        self._settings = settings
        self._unfinished: dict[Work, int] = {'handler': 0, 'publication': 0}
        self._closing_since = 0.0
        self._turn_deadline = 0.0
        self._last_notification: asyncio.Task[None] | None = None

    @property
    def state(self) -> State:
        return self.engine.connection.state

    @property
    def has_stopped(self) -> bool:
        return self.state.status in ('closed', 'failed')

    async def start(self) -> None:
        """Waits for the first session."""
        self.engine.connection.start()
        timeout = self._settings.connect_timeout
        try:
            async with asyncio.timeout(timeout):
                await self.host.changed.until(lambda: self.state.status != 'connecting')
        except TimeoutError:
            raise TimeoutError(f'no session within {timeout} s; last error: {self.state.error}') from None
        if self.has_stopped:
            raise copy.copy(self.state.error or ClientClosed())

    def close(self) -> None:
        """Starts to close: takes no new work, finishes the work that it has, and then leaves."""
        if not self.is_closing:
            self.is_closing = True
            self._closing_since = self.host.time()
            delay_exit(self.limits.drain_timeout)
            for reader in self.handled_readers:
                reader.is_sealed = True
            self.host.spawn(self._drain_and_leave())

    async def stop(self) -> None:
        """Closes, and waits until no task is left. If it is canceled, stops waiting for handlers."""
        try:
            self.close()
            await self.host.changed.until(lambda: self.has_stopped)
            if self._last_notification is not None:
                await asyncio.wait([self._last_notification], timeout=self.limits.drain_timeout)
        finally:
            self.engine.connection.close()
            await self.host.stop()

    async def settled(self, intent: Intent) -> None:
        """Waits until the router holds what the intent wants. Raises WampError if the router refuses."""
        outcome: asyncio.Future[WampError | None] = self.host.loop.create_future()
        intent.when_settled(lambda error: None if outcome.done() else outcome.set_result(error))
        if error := await outcome:
            raise error

    async def writable(self) -> None:
        """Lets other tasks run, and waits while the connection is down or congested."""
        await asyncio.sleep(0)
        await self.host.changed.until(lambda: self.state.status == 'connected' and self.host.is_writable)

    async def pace(self) -> None:
        """Slows a sender that waits for no reply: after each turn, lets other tasks run, and waits out congestion."""
        if time.monotonic() > self._turn_deadline:
            await asyncio.sleep(0)
            # Without a connection, the next request waits in the queue, which has limits.
            await self.host.changed.until(lambda: self.state.status != 'connected' or self.host.is_writable)
            self._turn_deadline = time.monotonic() + TURN

    def has_time_for_an_event(self) -> bool:
        """A backlog gets half of the drain timeout, so that its last handler need not be canceled midway."""
        return not self.is_closing or self.host.time() - self._closing_since < self.limits.drain_timeout / 2

    def work_started(self, kind: Work) -> None:
        self._unfinished[kind] += 1

    def work_finished(self, kind: Work) -> None:
        self._unfinished[kind] -= 1
        if self.is_closing:
            self.host.changed.notify()

    def report(self, what: str, error: Exception) -> None:
        """Reports an error that has no caller to receive it."""
        if self._settings.on_error is None:
            _log.error('%s', what, exc_info=error)
        else:
            error.add_note(what)
            self._notify(self._settings.on_error, error)

    async def _drain_and_leave(self) -> None:
        requests, offers = self.engine.requests, self.engine.registrations.withdraw_all()
        for offer in offers:
            offer.when_settled(lambda _: self.host.changed.notify())

        def is_drained() -> bool:
            may_be_invoked = self.state.status == 'connected' and any(each in self.engine.intents for each in offers)
            backlogs = (reader.first() for reader in self.handled_readers)
            return self.has_stopped or not (may_be_invoked or self._unfinished['handler'] or any(backlogs))

        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(self.limits.drain_timeout):
                await self.host.changed.until(is_drained)
                requests.refuse_more()
                await self.host.changed.until(lambda: not self._unfinished['publication'])
                requests.confirm(self.host.changed.notify)
                await self.host.changed.until(lambda: requests.is_confirmed)
        if not requests.is_confirmed:
            _log.warning('closing with no proof that the router has read the publications without an acknowledgement')
        if any(self._unfinished.values()):
            _log.warning(
                'closing with %(handler)d handlers and %(publication)d publications open', {**self._unfinished}
            )
        self.engine.leave()

    def _on_state(self, state: State) -> None:
        self.host.changed.notify()
        if state.status == 'failed':
            _log.error('the client has stopped: %s', state.error)
        if self._settings.on_state is not None:
            self._notify(self._settings.on_state, state)

    def _on_failure(self, intent: Intent, error: WampError) -> None:
        self.report(f'{intent.description} has ended', error)

    def _notify(self, listener: Callable[[Any], object], value: object) -> None:
        """Runs a listener after the ones that were notified before it."""
        previous = self._last_notification

        async def notify() -> None:
            if previous is not None:
                await asyncio.wait([previous])
            await self.host.control_threads.awaitable(listener)(value)

        self._last_notification = self.host.spawn(notify())

    def _login(self, settings: Settings) -> Login:
        token = settings.token

        async def fetch_token() -> str:
            fetched = await self.host.control_threads.awaitable(token)() if callable(token) else token
            if not isinstance(fetched, str):
                raise TypeError(f'the token must be a string, but is a {type(fetched).__name__}')
            return fetched

        methods = [] if token is None else ['oauth2', 'ticket']

        async def answer(method: str, _: object) -> str:
            fetched = await fetch_token()
            if method == 'oauth2' and _is_ticket(fetched):
                # The router chooses the method before it sees the token, so the next attempt leaves it no choice.
                methods[:] = ['ticket']
                raise ValueError('the router asked for an OAuth 2 token, but the token is a ticket')
            return fetched

        renewal = fetch_token if callable(token) else None
        return settings.login or Login(methods, answer, settings.authid, fresh_credential=renewal)


def _is_ticket(token: str) -> bool:
    try:
        header = json.loads(base64.urlsafe_b64decode(token.partition('.')[0] + '=='))
    except ValueError:
        return False  # Not a JSON Web Token.
    return isinstance(header, dict) and header.get('typ') == 'ticket+jwt'
