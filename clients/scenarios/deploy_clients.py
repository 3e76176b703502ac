"""Gives Starling's clients and Autobahn|Python one interface, for deploy_trial.py."""

import asyncio
import contextlib
import itertools
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, Protocol

from autobahn.asyncio.component import Component
from autobahn.wamp.exception import ApplicationError
from autobahn.wamp.types import RegisterOptions

from actor import Json
from driver import Driver

REALM = 'deploy'
PASSWORD = 'open sesame'
WORK = 'app.work'
"""A procedure that takes a moment. The services under test call it, so that they always have invocations running."""
_CALL_DEADLINE = 60
_names = itertools.count()


class Client(Protocol):
    async def connect(self, urls: Sequence[str]) -> None: ...

    async def serve(self, procedure: str, invoke: str) -> None:
        """Registers a procedure that passes its argument to `WORK`."""

    async def call(self, procedure: str, value: object) -> str | None:
        """Returns the error, or None if the call has returned the value."""

    async def close(self) -> None: ...


class StarlingClient:
    """A client with default settings in a driver process."""

    def __init__(self, driver: Driver, on_notice: Callable[[Json], None] | None = None) -> None:
        self._driver = driver
        self._name = f'client{next(_names)}'
        if on_notice:
            driver.listeners[self._name] = on_notice

    async def connect(self, urls: Sequence[str]) -> None:
        await self._command('connect', urls=list(urls), realm=REALM, login={'method': 'ticket', 'authid': self._driver.name, 'secret': PASSWORD})

    async def serve(self, procedure: str, invoke: str, **options: object) -> None:
        await self._command('register', handle=f'{self._name}/{procedure}', procedure=procedure, behavior='relay', invoke=invoke, **options)

    async def echo(self, procedure: str) -> None:
        await self._command('register', handle=f'{self._name}/{procedure}', procedure=procedure, behavior='echo')

    async def call(self, procedure: str, value: object) -> str | None:
        try:
            reply = await asyncio.wait_for(self._driver.command('call', {'client': self._name, 'procedure': procedure, 'args': [WORK, value]}), _CALL_DEADLINE)
        except TimeoutError:
            return 'no answer'
        if error := reply.get('error'):
            return f"{error.get('uri')}: {error['message']}"
        return None if reply['result']['value'] == value else 'wrong result'

    async def close(self) -> None:
        await self._command('close')

    async def _command(self, op: str, **keys: object) -> None:
        reply = await self._driver.command(op, {'client': self._name, **keys})
        assert 'result' in reply, f'{self._driver.name} could not {op}: {reply}'


class AutobahnClient:
    """An Autobahn component that reconnects and registers again. Calls wait while it has no session."""

    def __init__(self, user: str = 'autobahn', *, drains: bool = False) -> None:
        self._user = user
        self._drains = drains
        self._session: Any = None
        self._is_joined = asyncio.Event()
        self._procedures: list[tuple[Callable[..., Awaitable[object]], str, RegisterOptions]] = []

    async def connect(self, urls: Sequence[str]) -> None:
        transports = [{'url': url, 'max_retries': -1, 'initial_retry_delay': 0.2, 'max_retry_delay': 1} for url in urls]
        self._component = Component(transports=transports, realm=REALM, authentication={'ticket': {'authid': self._user, 'ticket': PASSWORD}})
        self._component.on_join(self._on_join)
        self._component.on_leave(lambda *_: self._is_joined.clear())
        self._running = self._component.start(asyncio.get_running_loop())
        await self._is_joined.wait()

    async def register(self, procedure: str, function: Callable[..., Awaitable[object]], **options: Any) -> None:
        self._procedures.append((function, procedure, RegisterOptions(**options)))
        await self._session.register(*self._procedures[-1])

    async def serve(self, procedure: str, invoke: str) -> None:
        async def relay(work: str, value: object) -> object:
            return await self._session.call(work, value)

        await self.register(procedure, relay, invoke=invoke)

    async def call(self, procedure: str, value: object) -> str | None:
        try:
            async with asyncio.timeout(_CALL_DEADLINE):
                await self._is_joined.wait()
                return None if await self._session.call(procedure, WORK, value) == value else 'wrong result'
        except ApplicationError as error:
            return f'{error.error}: {error.args[0] if error.args else ""}'
        except Exception as error:
            return repr(error)

    async def close(self) -> None:
        if self._drains:
            await self._session.call('starling.session.drain_self')
        with contextlib.suppress(Exception):
            self._component.stop()
            await asyncio.wait_for(self._running, 5)

    async def _on_join(self, session: Any, _: object) -> None:
        self._session = session
        for procedure in self._procedures:
            await session.register(*procedure)
        self._is_joined.set()
