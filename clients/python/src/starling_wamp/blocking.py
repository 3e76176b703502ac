"""The client without `await`, for scripts, notebooks and threaded servers such as Django.

    with starling_wamp.blocking.connect('ws://127.0.0.1:18080/ws', realm='realm1') as app:
        print(app.call('com.example.add', 2, 3))

The calls are those of `starling_wamp.Client`, and any thread can make them. A background thread runs the connection.
"""

import asyncio
import atexit
import concurrent.futures
import contextlib
import functools
import os
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Iterator, Mapping
from typing import Any, Concatenate, Generic, ParamSpec, Self, TypeVar, Unpack, overload

from . import _client, _events, _greenlets, _history, _map, _presence, _procedures, _sigterm, _tasks
from ._durations import Duration, to_seconds
from ._errors import ClientClosed
from ._values import Event, Match, Procedure, State

__all__ = [
    'Client',
    'EventStream',
    'HistoryPage',
    'LiveMap',
    'Membership',
    'PresenceWatch',
    'Registration',
    'Stream',
    'Subscription',
    'Task',
    'connect',
]

T = TypeVar('T')
F = TypeVar('F', bound=Callable[..., Any])
P = ParamSpec('P')
Inner = TypeVar('Inner')
U = TypeVar('U')
Value = TypeVar('Value')
Progress = TypeVar('Progress')


class _Background:
    """A thread that holds the `async with` block of one client."""

    def __init__(self, client: _client.Client) -> None:
        self._client = client
        self._process = os.getpid()
        self._loop = asyncio.new_event_loop()
        self._lock = threading.Lock()
        self._is_open = True
        self._entered: concurrent.futures.Future[None] = concurrent.futures.Future()
        self._closing = asyncio.Event()
        self._main = self._loop.create_task(self._hold())
        self._thread = threading.Thread(target=self._run, name='starling_wamp', daemon=True)
        self._thread.start()
        try:
            self._entered.result()
        except BaseException:
            self._soon(self._main.cancel)
            self._thread.join()
            raise
        atexit.register(self.close)

    def run(self, start: Callable[[], Awaitable[T]]) -> T:
        """Runs `start` on the loop, and waits for its result. KeyboardInterrupt cancels it."""
        if os.getpid() != self._process:
            raise RuntimeError('the client was created before this process was forked; connect after the fork')
        if threading.current_thread() is self._thread:
            raise RuntimeError('a blocking call would stall the connection here; make the handler a plain function')

        async def run() -> T:
            return await start()

        with self._lock:
            if not self._is_open:
                raise ClientClosed()
            future = asyncio.run_coroutine_threadsafe(run(), self._loop)
        try:
            return future.result()
        except concurrent.futures.CancelledError:
            raise ClientClosed(dispatched='unknown') from None
        finally:
            future.cancel()

    def close(self) -> None:
        if os.getpid() != self._process:
            return
        atexit.unregister(self.close)
        self._soon(self._closing.set)
        if not self._client._is_in_handler():
            self._thread.join()

    def _soon(self, callback: Callable[[], object]) -> None:
        with self._lock:
            if self._is_open:
                self._loop.call_soon_threadsafe(callback)

    def _run(self) -> None:
        with _greenlets.private_loop(), asyncio.Runner(loop_factory=lambda: self._loop) as runner:
            try:
                runner.run(asyncio.wait([self._main]))
            finally:
                with self._lock:
                    self._is_open = False
                runner.run(asyncio.sleep(0))  # Calls that were just submitted now start, and fail.

    async def _hold(self) -> None:
        try:
            async with self._client:
                self._entered.set_result(None)
                await self._closing.wait()
        except Exception as error:
            self._entered.set_exception(error)


class _Handle(Generic[Inner]):
    def __init__(self, background: _Background, inner: Inner) -> None:
        self._background = background
        self._inner = inner


def _waiting(
    method: Callable[Concatenate[Inner, P], Coroutine[Any, Any, T]],
) -> Callable[Concatenate[_Handle[Inner], P], T]:
    """Turns a coroutine method into a blocking one with the same parameters."""

    def wait(self: _Handle[Inner], /, *args: P.args, **kwargs: P.kwargs) -> T:
        return self._background.run(lambda: method(self._inner, *args, **kwargs))

    return functools.update_wrapper(wait, method)


class Registration(_Handle[_procedures.Registration]):
    unregister = _waiting(_procedures.Registration.unregister)


class Subscription(_Handle[_events.Subscription]):
    unsubscribe = _waiting(_events.Subscription.unsubscribe)

    @property
    def position(self) -> str | None:
        return self._inner.position


class HistoryPage(_Handle[_history.HistoryPage]):
    def __init__(self, background: _Background, inner: _history.HistoryPage) -> None:
        super().__init__(background, inner)
        self.events, self.before, self.after = inner.events, inner.before, inner.after
        self.has_older, self.incomplete = inner.has_older, inner.incomplete

    def older(self) -> 'HistoryPage':
        return HistoryPage(self._background, self._background.run(self._inner.older))

    def follow(self, handler: Callable[[Event], object], *, on_gap: _events.GapHandler | None = None) -> Subscription:
        return Subscription(self._background, self._background.run(lambda: self._inner.follow(handler, on_gap=on_gap)))


class Membership(_Handle[_presence.Membership]):
    update = _waiting(_presence.Membership.update)
    leave = _waiting(_presence.Membership.leave)


class PresenceWatch(_Handle[_presence.PresenceWatch]):
    stop = _waiting(_presence.PresenceWatch.stop)

    @property
    def members(self) -> Mapping[str, _presence.Member]:
        """A copy of the members, by user name."""
        return self._inner._members.copy()


class LiveMap(_Handle[_map.LiveMap[Any]]):
    set = _waiting(_map.LiveMap[Any].set)
    delete = _waiting(_map.LiveMap[Any].delete)
    on_change = _waiting(_map.LiveMap[Any].on_change)
    stop = _waiting(_map.LiveMap[Any].stop)

    @property
    def status(self) -> _map.MapStatus:
        return self._inner.status

    def get(self, topic: str, default: Any = None) -> Any:
        return self._inner.get(topic, default)

    def copy(self) -> dict[str, Any]:
        return self._inner.copy()


class Task(_Handle[_tasks.Task[Value, Progress]]):
    status = _waiting(_tasks.Task[Any, Any].status)
    cancel = _waiting(_tasks.Task[Any, Any].cancel)

    @property
    def id(self) -> str:
        return self._inner.id

    def typed(self, returns: type[T], progress: type[U]) -> 'Task[T, U]':
        return Task(self._background, self._inner.typed(returns, progress))

    def result(self, timeout: Duration | None = None) -> Value:
        """Raises TimeoutError after `timeout` seconds, and leaves the task running."""
        seconds = to_seconds(timeout)
        return self._background.run(lambda: asyncio.wait_for(self._inner.result(), seconds))

    def follow(self) -> Iterator[_tasks.TaskUpdate[Progress]]:
        updates = self._inner.follow()
        with contextlib.suppress(StopAsyncIteration):
            while True:
                yield self._background.run(updates.__anext__)


class Stream(Generic[T]):
    """Iterates over events or progressive results. Closing or dropping it unsubscribes, or cancels the call."""

    def __init__(self, background: _Background, items: AsyncIterator[T], close: Callable[[], Awaitable[None]]) -> None:
        self._background = background
        self._items = items
        self._close = close

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> T:
        try:
            return self._background.run(self._items.__anext__)
        except StopAsyncIteration:
            raise StopIteration from None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        with contextlib.suppress(ClientClosed):
            self._background.run(self._close)


class EventStream(Stream[Event]):
    def __init__(self, background: _Background, events: _events.EventStream) -> None:
        super().__init__(background, events, events.aclose)
        self._events = events

    @property
    def position(self) -> str | None:
        return self._events.position


class Client(_Handle[_client.Client]):
    """A connected client. It closes at the end of its `with` block, or else when the program exits."""

    publish = _waiting(_client.Client.publish)
    set_retained = _waiting(_client.Client.set_retained)
    delete_retained = _waiting(_client.Client.delete_retained)
    list_tasks = _waiting(_client.Client.list_tasks)
    add_testament = _waiting(_client.Client.add_testament)
    flush_testaments = _waiting(_client.Client.flush_testaments)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    @property
    def state(self) -> State:
        return self._inner.state

    @overload
    def call(self, procedure: str, /, *args: Any, **kwargs: Any) -> Any: ...

    @overload
    def call(self, procedure: Procedure[T], /, *args: Any, **kwargs: Any) -> T: ...

    def call(self, procedure: str | Procedure[Any], /, *args: Any, **kwargs: Any) -> Any:
        return self._background.run(lambda: self._inner.call(procedure, *args, **kwargs))

    @overload
    def stream(self, procedure: str, /, *args: Any, **kwargs: Any) -> Stream[Any]: ...

    @overload
    def stream(self, procedure: Procedure[T], /, *args: Any, **kwargs: Any) -> Stream[T]: ...

    def stream(self, procedure: str | Procedure[Any], /, *args: Any, **kwargs: Any) -> Stream[Any]:
        results = self._background.run(lambda: self._inner.stream(procedure, *args, **kwargs).__aenter__())
        return Stream(self._background, results, results.aclose)

    def start_task(self, procedure: str | _tasks.TaskRequest, /, *args: Any, **kwargs: Any) -> Task[Any, Any]:
        return Task(self._background, self._background.run(lambda: self._inner.start_task(procedure, *args, **kwargs)))

    def attach_task(self, id: str) -> Task[Any, Any]:
        return Task(self._background, self._inner.attach_task(id))

    def subscribe(
        self,
        topic: str,
        handler: Callable[[Event], object],
        *,
        match: Match = 'exact',
        after: str | None = None,
        retained: bool = False,
        on_gap: _events.GapHandler | None = None,
        load: _events.Loader | None = None,
    ) -> Subscription:
        return Subscription(
            self._background,
            self._background.run(
                lambda: self._inner.subscribe(
                    topic, handler, match=match, after=after, retained=retained, on_gap=on_gap, load=load
                )
            ),
        )

    def events(
        self,
        topic: str,
        *,
        match: Match = 'exact',
        after: str | None = None,
        retained: bool = False,
        on_gap: _events.GapHandler | None = None,
        load: _events.Loader | None = None,
    ) -> EventStream:
        return EventStream(
            self._background,
            self._background.run(
                lambda: self._inner.events(
                    topic, match=match, after=after, retained=retained, on_gap=on_gap, load=load
                ).__aenter__()
            ),
        )

    def history(self, topic: str, *, last: int = 20, match: Match = 'exact', before: str | None = None) -> HistoryPage:
        page = self._background.run(lambda: self._inner.history(topic, last=last, match=match, before=before))
        return HistoryPage(self._background, page)

    def register(
        self, procedure: str, function: Callable[..., Any], **options: Unpack[_client.RegisterOptions]
    ) -> Registration:
        return Registration(
            self._background, self._background.run(lambda: self._inner.register(procedure, function, **options))
        )

    def procedure(self, procedure: str, **options: Unpack[_client.RegisterOptions]) -> Callable[[F], F]:
        return lambda function: self._decorate(self._inner.procedure(procedure, **options), function)

    def consumer(self, procedure: str, *, concurrency: int = _client.DEFAULT_CONCURRENCY) -> Callable[[F], F]:
        return lambda function: self._decorate(self._inner.consumer(procedure, concurrency=concurrency), function)

    def serve_forever(self) -> None:
        with _sigterm.postponed(self._inner._close_soon):
            self._background.run(self._inner.serve_forever)

    def watch_map(self, topic: str, *, match: Match = 'exact') -> LiveMap:
        return LiveMap(self._background, self._background.run(lambda: self._inner.watch_map(topic, match=match)))

    def join(self, room: str, state: Mapping[str, Any] | None = None) -> Membership:
        return Membership(self._background, self._background.run(lambda: self._inner.join(room, state)))

    def watch_presence(
        self, room: str, on_change: Callable[[_presence.PresenceChange], object] | None = None
    ) -> PresenceWatch:
        return PresenceWatch(
            self._background, self._background.run(lambda: self._inner.watch_presence(room, on_change))
        )

    def close(self) -> None:
        """Lets running handlers finish, and closes the client. In a handler, it returns at once."""
        self._background.close()

    def _decorate(self, decorator: Callable[[F], F], function: F) -> F:
        async def register() -> F:
            decorator(function)
            await self._inner.ready()
            return function

        return self._background.run(register)


def _connecting(create: Callable[P, _client.Client]) -> Callable[P, Client]:
    def connect(*args: P.args, **kwargs: P.kwargs) -> Client:
        """Takes the parameters of `starling_wamp.connect`, and returns once the client has its first session."""
        client = create(*args, **kwargs)
        return Client(_Background(client), client)

    return connect


connect = _connecting(_client.connect)
