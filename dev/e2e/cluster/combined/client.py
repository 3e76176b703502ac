"""A WAMP session on a plain socket. It never retries or reconnects, and records what it sees."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from typing import Any, cast

from e2e.cluster.combined.addresses import Endpoint
from e2e.cluster.combined.framing import BrokenFrameError, Framing, Message
from e2e.cluster.combined.ledger import Action, Realm, Request, Traffic, Visit
from harness import wire

LOGIN_SECONDS = 30
REFUSAL_SECONDS = 15
RETRY_SECONDS = 0.5
Response = asyncio.Future[Message | None]
"""Its result is None if the connection ends first."""


async def repeat_login(log_in: Callable[[Endpoint], Awaitable[bool]], node: Endpoint) -> None:
    """Each attempt needs a new client."""
    deadline = time.monotonic() + REFUSAL_SECONDS
    while not await log_in(node):
        assert time.monotonic() < deadline, f'{node.name} refuses logins for more than {REFUSAL_SECONDS} s'
        await asyncio.sleep(RETRY_SECONDS)


class PlainClient(asyncio.Protocol):
    def __init__(self, traffic: Traffic, realm: Realm, node: Endpoint, framing: Framing) -> None:
        self.node = node
        self.visit = Visit(realm, node.name)
        self.is_connected = False
        self.on_invocation: Callable[[int, list[Any]], None] = lambda invocation, args: self.reply(invocation, args)
        self.on_event: Callable[..., None] = lambda stream, number, *_: self.visit.receive(stream, number, self._read_second)
        self._traffic, self._framing = traffic, framing
        self._hello: dict[str, object] = {'roles': wire.ROLES}
        self._last_id = self._read_second = 0
        self._open: dict[int, tuple[Request | None, Response]] = {}
        self._transport: asyncio.Transport
        traffic.visits.append(self.visit)

    async def join(self, topic_prefix: str | None = None, procedure: str | None = None) -> bool:
        """Logs in, subscribes and registers. The ledger has all of that as one request."""
        login = Request(Action.LOGIN, self.visit, time.monotonic())
        self._traffic.requests.append(login)
        try:
            async with asyncio.timeout(LOGIN_SECONDS):
                await self._log_in(self.node)
                if procedure:
                    await self._require(self.ask(wire.REGISTER, {'invoke': 'last'}, procedure))
                if topic_prefix:
                    await self._require(self.ask(wire.SUBSCRIBE, {'match': 'prefix', 'x_gaps': True}, topic_prefix))
                    self.visit.subscribed = time.monotonic()
        except OSError as failure:
            login.error = repr(failure)
            self.is_connected = False
        login.answered = time.monotonic()
        return login.is_acknowledged

    def ask(self, code: int, *fields: object, request: Request | None = None) -> Response:
        self._last_id += 1
        response = self._expect(self._last_id, request)
        if self.is_connected:
            self._send([code, self._last_id, *fields])
        else:
            response.set_result(None)
        return response

    def record(self, action: Action, size: int = 0, *, item: str | None = None, callee: Visit | None = None, result_size: int = 0) -> Request:
        request = Request(action, self.visit, time.monotonic(), size, item=item, callee=callee, result_size=result_size)
        self._traffic.requests.append(request)
        return request

    def publish_next(self, action: Action, stream: str, topic: str, padding: str = '', **options: object) -> Response:
        """Publishes the next numbered event of a stream."""
        events = self._traffic.streams.setdefault(stream, [])
        events.append(self.record(action, len(padding)))
        return self.ask(wire.PUBLISH, {'acknowledge': True, 'exclude_me': False, **options}, topic, [stream, len(events) - 1, padding], request=events[-1])

    def reply(self, invocation: int, args: list[Any]) -> None:
        self._send([wire.YIELD, invocation, {}, args])

    def stop_reading(self) -> None:
        """The client is owed nothing from now on."""
        self._transport.pause_reading()
        self._traffic.visits[:] = [visit for visit in self._traffic.visits if visit is not self.visit]

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)
        self.is_connected = True
        self._transport.write(self._framing.greeting(self.node.host))

    def data_received(self, data: bytes) -> None:
        was_open, self._read_second = self._framing.is_open, int(time.monotonic())
        try:
            for message in self._framing.feed(data):
                self._handle(message)
        except BrokenFrameError as failure:
            self.visit.violations.append(str(failure))
            self._transport.abort()
        if self._framing.is_open and not was_open:
            self._send([wire.HELLO, self.visit.realm, self._hello])
        if self._framing.replies:
            self._transport.write(self._framing.replies)
            self._framing.replies = b''

    def connection_lost(self, exc: Exception | None) -> None:
        self.is_connected = False
        self.visit.ended = time.monotonic()
        for _, response in self._open.values():
            if not response.done():
                response.set_result(None)

    async def _log_in(self, node: Endpoint) -> Message:
        welcome = self._expect(0, None)
        await asyncio.get_running_loop().create_connection(lambda: self, node.host, self._framing.port)
        return await self._require(welcome)

    async def _require(self, response: Response) -> Message:
        message = await response
        if message is None or message[0] == wire.ERROR:
            raise ConnectionError(message or self.visit.farewell or 'the connection was closed')
        return message

    def _expect(self, request_id: int, request: Request | None) -> Response:
        response: Response = asyncio.get_running_loop().create_future()
        self._open[request_id] = request, response
        return response

    def _send(self, message: Message) -> None:
        if not self._transport.is_closing():
            self._transport.write(self._framing.encode(message))

    def _handle(self, message: Message) -> None:
        match message[0]:
            case wire.EVENT if 'x_gap' in message[3]:
                self.visit.gap_notices += 1
                self.visit.has_overflowed |= 'missed' in message[5]
            case wire.EVENT:
                self.on_event(*message[4])
            case wire.INVOCATION:
                self.on_invocation(message[1], message[4])
            case wire.WELCOME:
                self._answer(0, message)
            case wire.ERROR:
                self._answer(message[2], message)
            case wire.PUBLISHED | wire.SUBSCRIBED | wire.REGISTERED | wire.RESULT:
                self._answer(message[1], message)
            case wire.GOODBYE | wire.ABORT:
                self.visit.farewell = message[2]
                self._transport.close()

    def _answer(self, request_id: int, message: Message) -> None:
        if request_id not in self._open:
            self.visit.violations.append(f'a message of type {message[0]} answers no open request')
            return
        request, response = self._open.pop(request_id)
        if request:
            request.answered = time.monotonic()
            request.error = ' '.join(map(str, message[4:6])) if message[0] == wire.ERROR else None
        if not response.done():
            response.set_result(message)
