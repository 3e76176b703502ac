"""The same small client for Starling and for NATS. A realm corresponds to an account, and a durable history to a stream."""

import abc
import asyncio
import contextlib
import itertools
import json
from collections.abc import AsyncIterator, Callable
from typing import Any, Self

from e2e.cluster.combined.addresses import Port
from e2e.cluster.combined.framing import Message, RawFraming
from harness import wire

HISTORIES = [f'history{number}' for number in range(24)]
"""Each reader has a history of its own, because readers of one history share its pages."""
HISTORY_EVENT_BYTES = 16_384
HISTORY_EVENTS = 256
PAGE_EVENTS = 32
"""What a reader fetches from another node at a time. Starling's pages have the same size."""
ORIGIN_TAG = 'origin'
READ_BYTES = 1 << 20


class RefusalError(Exception):
    """The server has answered with an error."""


class Client(abc.ABC):
    scheme: str
    """The scheme of the server's URL, for the load generator."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader, self._writer = reader, writer
        self._numbers = itertools.count(1)
        self._open: dict[int, asyncio.Future[Any]] = {}
        self._on_event: Callable[[str], None] = lambda _: None

    @classmethod
    @contextlib.asynccontextmanager
    async def joined(cls, host: str, realm: str) -> AsyncIterator[Self]:
        reader, writer = await asyncio.open_connection(host, Port.RAW_TCP, limit=READ_BYTES)
        with contextlib.closing(writer):
            client = cls(reader, writer)
            reading = asyncio.create_task(client._read_until_closed())
            try:
                await client._join(host, realm)
                yield client
            finally:
                reading.cancel()

    @abc.abstractmethod
    async def serve(self, name: str, on_event: Callable[[str], None]) -> None:
        """Subscribes to a topic, and answers the calls of the same name."""

    @abc.abstractmethod
    def publish(self, name: str, text: str) -> None: ...

    @abc.abstractmethod
    def call(self, name: str) -> asyncio.Future[Any]: ...

    @abc.abstractmethod
    async def fill_history(self, history: str) -> None:
        """Stores HISTORY_EVENTS, only on the first node."""

    @abc.abstractmethod
    async def replay(self, history: str, on_event: Callable[[str], None]) -> None:
        """Reads a whole history."""

    @abc.abstractmethod
    async def _join(self, host: str, realm: str) -> None: ...

    @abc.abstractmethod
    async def _read(self) -> None: ...

    async def _read_until_closed(self) -> None:
        with contextlib.suppress(OSError, asyncio.IncompleteReadError):
            await self._read()
        self._writer.close()
        for number in list(self._open):
            self._complete(number, RefusalError('the connection has closed'))

    def _expect(self, number: int) -> asyncio.Future[Any]:
        answer = self._open[number] = asyncio.get_running_loop().create_future()
        if self._writer.is_closing():
            self._complete(number, RefusalError('the connection has closed'))
        return answer

    def _complete(self, number: int, outcome: object) -> None:
        answer = self._open.pop(number, None)
        if answer and not answer.done():
            if isinstance(outcome, RefusalError):
                answer.set_exception(outcome)
            else:
                answer.set_result(outcome)

    def _write(self, data: bytes) -> None:
        if not self._writer.is_closing():
            self._writer.write(data)

    def _count_events(self, count: int, on_event: Callable[[str], None]) -> asyncio.Future[Any]:
        """Passes on the next events, and completes after a number of them."""
        def take(text: str) -> None:
            on_event(text)
            if next(arrived) == count:
                self._complete(-1, None)

        arrived = itertools.count(1)
        self._on_event = take
        return self._expect(-1)


class WampClient(Client):
    scheme = 'rs'

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        super().__init__(reader, writer)
        self._framing = RawFraming()

    async def serve(self, name: str, on_event: Callable[[str], None]) -> None:
        self._on_event = on_event
        await self._request(wire.SUBSCRIBE, {}, name)
        await self._request(wire.REGISTER, {}, name)

    def publish(self, name: str, text: str) -> None:
        self._send([wire.PUBLISH, next(self._numbers), {}, name, [text]])

    def call(self, name: str) -> asyncio.Future[Any]:
        return self._request(wire.CALL, {}, name)

    async def fill_history(self, history: str) -> None:
        await asyncio.gather(*(self._request(wire.PUBLISH, {'acknowledge': True}, history, ['x' * HISTORY_EVENT_BYTES]) for _ in range(HISTORY_EVENTS)))

    async def replay(self, history: str, on_event: Callable[[str], None]) -> None:
        complete = self._count_events(HISTORY_EVENTS, on_event)
        subscribed = await self._request(wire.SUBSCRIBE, {'x_after': 'earliest'}, history)
        await complete
        await self._request(wire.UNSUBSCRIBE, subscribed[2])

    async def _join(self, host: str, realm: str) -> None:
        self._write(self._framing.greeting(host))
        self._send([wire.HELLO, realm, {'roles': wire.ROLES}])
        await self._expect(0)

    async def _read(self) -> None:
        while received := await self._reader.read(READ_BYTES):
            for message in self._framing.feed(received):
                self._handle(message)
            self._write(self._framing.replies)
            self._framing.replies = b''

    def _handle(self, message: Message) -> None:
        match message[0]:
            case wire.WELCOME:
                self._complete(0, message)
            case wire.EVENT:
                self._on_event(message[4][0])
            case wire.INVOCATION:
                self._send([wire.YIELD, message[1], {}])
            case wire.ERROR:
                self._complete(message[2], RefusalError(message[4]))
            case wire.SUBSCRIBED | wire.UNSUBSCRIBED | wire.REGISTERED | wire.PUBLISHED | wire.RESULT:
                self._complete(message[1], message)

    def _request(self, kind: int, *rest: object) -> asyncio.Future[Any]:
        number = next(self._numbers)
        self._send([kind, number, *rest])
        return self._expect(number)

    def _send(self, message: Message) -> None:
        self._write(self._framing.encode(message))


class NatsClient(Client):
    scheme = 'nats'
    _EVENTS, _CALLS, _REPLIES, _PAGES = b'1', b'2', b'3', b'4'
    """The ids of its subscriptions."""
    _RETRY_SECONDS = 0.5

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        super().__init__(reader, writer)
        self._inbox = f'inbox{writer.get_extra_info("sockname")[1]}'

    async def serve(self, name: str, on_event: Callable[[str], None]) -> None:
        self._on_event = on_event
        self._write(b'SUB %s.event %s\r\nSUB %s.call %s\r\n' % (name.encode(), self._EVENTS, name.encode(), self._CALLS))

    def publish(self, name: str, text: str) -> None:
        self._send(f'{name}.event', text)

    def call(self, name: str) -> asyncio.Future[Any]:
        return self._request(f'{name}.call', '')

    async def fill_history(self, history: str) -> None:
        await self._administer(f'STREAM.CREATE.{history}', {'name': history, 'subjects': [history], 'placement': {'tags': [ORIGIN_TAG]}})
        await asyncio.gather(*(self._request(history, 'x' * HISTORY_EVENT_BYTES) for _ in range(HISTORY_EVENTS)))

    async def replay(self, history: str, on_event: Callable[[str], None]) -> None:
        name = f'{self._inbox}-{next(self._numbers)}'
        await self._administer(f'CONSUMER.DURABLE.CREATE.{history}.{name}', {'stream_name': history, 'config': {'durable_name': name, 'ack_policy': 'none'}})
        for _ in range(HISTORY_EVENTS // PAGE_EVENTS):
            self._send(f'$JS.API.CONSUMER.MSG.NEXT.{history}.{name} {self._inbox}-pages', json.dumps({'batch': PAGE_EVENTS}))
            await self._count_events(PAGE_EVENTS, on_event)

    async def _administer(self, subject: str, request: object) -> None:
        """Repeats the request until the servers have elected a leader."""
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(4 * self._RETRY_SECONDS):  # wait_for can swallow the caller's cancellation.
                    if 'error' not in json.loads(await self._request(f'$JS.API.{subject}', json.dumps(request))):
                        return
            await asyncio.sleep(self._RETRY_SECONDS)

    async def _join(self, host: str, realm: str) -> None:
        login = json.dumps({'verbose': False, 'user': realm, 'pass': realm}).encode()
        inbox = self._inbox.encode()
        self._write(b'CONNECT %s\r\nSUB %s.* %s\r\nSUB %s-pages %s\r\nPING\r\n' % (login, inbox, self._REPLIES, inbox, self._PAGES))
        await self._expect(0)

    async def _read(self) -> None:
        while words := (await self._reader.readline()).split():
            if words[0] == b'PING':
                self._write(b'PONG\r\n')
            elif words[0] == b'PONG':
                self._complete(0, None)
            elif words[0] == b'MSG':
                self._handle(words, (await self._reader.readexactly(int(words[-1]) + 2))[:-2].decode())

    def _handle(self, words: list[bytes], text: str) -> None:
        """The words are MSG, the subject, the subscription, the reply subject if there is one, and the length."""
        if words[2] == self._CALLS:
            self._send(words[3].decode(), '')
        elif words[2] == self._REPLIES:
            self._complete(int(words[1].rpartition(b'.')[2]), text)
        else:
            self._on_event(text)

    def _request(self, subject: str, text: str) -> asyncio.Future[Any]:
        number = next(self._numbers)
        self._send(f'{subject} {self._inbox}.{number}', text)
        return self._expect(number)

    def _send(self, subjects: str, text: str) -> None:
        self._write(f'PUB {subjects} {len(text)}\r\n{text}\r\n'.encode())
