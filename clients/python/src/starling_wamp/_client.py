"""The asynchronous client."""

import copy
import ssl
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Self, TypedDict, TypeVar, Unpack, overload

from . import _calls, _history, _options, _presence, _sigterm, _tasks
from ._calls import ResultStream
from ._contracts import Contract
from ._core.standing_calls import StandingCall
from ._durations import Duration, to_seconds
from ._errors import ClientClosed
from ._events import EventStream, GapHandler, Inbox, Loader, Subscription
from ._history import HistoryPage
from ._map import LiveMap, delete_retained, set_retained
from ._presence import Membership, PresenceChange, PresenceWatch
from ._procedures import Declaration, Registration
from ._runtime import Runtime, Settings, Token
from ._serializers import SerializerName, serializer_named
from ._tasks import Task, TaskPage, TaskRequest, TaskState
from ._transports import Endpoint
from ._values import Event, Limits, Match, Procedure, Result, State, Topic
from .logins import Login

T = TypeVar('T')
F = TypeVar('F', bound=Callable[..., Any])

DEFAULT_CONCURRENCY = 100


class RegisterOptions(TypedDict, total=False):
    match: Match
    invoke: str
    """How the router chooses among several callees, such as `roundrobin`. Without it, there can be only one."""
    concurrency: int
    """Maximum number of running invocations, 100 by default. Further calls wait here, and tasks in the router."""
    disclose_caller: bool
    tool: bool
    """Whether agents see the procedure as a tool. By default they do, unless it is a pattern."""
    description: Mapping[str, Any]
    """Keys that add to or replace those of the derived description, such as `hints`."""
    options: Mapping[str, Any]
    """Further options of the REGISTER message."""


def connect(
    url: str | Sequence[str],
    *,
    realm: str,
    token: Token | None = None,
    authid: str | None = None,
    login: Login | None = None,
    serializer: SerializerName = 'json',
    tls: ssl.SSLContext | None = None,
    proxy: str | bool | None = None,
    resume: bool = True,
    connect_timeout: Duration | None = None,
    limits: Limits | None = None,
    error_messages: bool = False,
    on_state: Callable[[State], object] | None = None,
    on_error: Callable[[Exception], object] | None = None,
) -> 'Client':
    """Returns a client, which connects when its `async with` block is entered.

    Args:
        url: The router, or several nodes of one cluster.
        realm: The realm to join.
        token: An OAuth 2 token or a ticket, or a function that returns a fresh one for each login and renewal.
        authid: The user to whom the token belongs. A ticket needs it.
        login: Another way to log in, from `starling_wamp.logins`.
        serializer: `msgpack` and `cbor` need the extras of the same names.
        tls: The trust and client certificate for `wss` and `rss`. The default trusts the system's authorities.
        proxy: The URL of an HTTP proxy, or True for the one that the environment names.
        resume: Whether to ask for a session that survives a lost connection.
        connect_timeout: Seconds after which entering the block raises TimeoutError. By default it keeps trying.
        limits: Bounds on memory, threads and waiting.
        error_messages: Whether every caller gets the message of a procedure's exception, as tasks and consumers do.
        on_state: Called with each new state, in order.
        on_error: Called with errors that no caller can receive, such as a handler's. By default they are logged.
    """
    endpoints = {each: Endpoint.parse(each, proxy) for each in ([url] if isinstance(url, str) else url)}
    if not endpoints:
        raise ValueError('there is no URL')
    if login is not None and (token is not None or authid is not None):
        raise ValueError('pass either login, or token and authid')
    if tls is not None and not all(endpoint.is_secure for endpoint in endpoints.values()):
        raise ValueError('tls would have no effect on a URL that does not start with wss:// or rss://')
    return Client(
        Settings(
            endpoints,
            realm,
            token,
            authid,
            login,
            serializer_named(serializer),
            tls,
            resume,
            to_seconds(connect_timeout),
            limits or Limits(),
            error_messages,
            on_state,
            on_error,
        )
    )


class Client:
    """A WAMP client that reconnects and recovers by itself. Get one from `connect`.

    All its tasks belong to its `async with` block. Leaving the block lets running handlers finish, and leaves no
    task behind. Handlers can be coroutine functions, or plain functions, which run in a thread.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._current: Runtime | None = None
        self._declarations: list[Declaration] = []
        self._unconfirmed: list[Registration] = []

    async def __aenter__(self) -> Self:
        if self._current is not None:
            raise RuntimeError('the client is already in use by another async with block')
        self._current = Runtime(self._settings)
        try:
            self._unconfirmed = [Registration(self._current, declaration) for declaration in self._declarations]
            await self._current.start()
            await self.ready()
        except BaseException:
            await self.__aexit__()
            raise
        return self

    async def __aexit__(self, *_: object) -> None:
        try:
            await self._runtime.stop()
        finally:
            self._current = None
            self._unconfirmed = []

    @property
    def state(self) -> State:
        return State('closed') if self._current is None else self._current.state

    @overload
    async def call(self, procedure: str, /, *args: Any, **kwargs: Any) -> Any: ...

    @overload
    async def call(self, procedure: Procedure[T], /, *args: Any, **kwargs: Any) -> T: ...

    async def call(self, procedure: str | Procedure[Any], /, *args: Any, **kwargs: Any) -> Any:
        """Calls a procedure, and returns its value, None, or a `Result` if there are several values.

        Raises WampError. Canceling the task interrupts the callee. For options, pass a `Procedure`.
        """
        return await _calls.call(self._runtime, procedure, args, kwargs)

    @overload
    def stream(self, procedure: str, /, *args: Any, **kwargs: Any) -> ResultStream[Any]: ...

    @overload
    def stream(self, procedure: Procedure[T], /, *args: Any, **kwargs: Any) -> ResultStream[T]: ...

    def stream(self, procedure: str | Procedure[Any], /, *args: Any, **kwargs: Any) -> ResultStream[Any]:
        """Calls a procedure, and returns an iterator over its progressive results."""
        return ResultStream(self._runtime, procedure, args, kwargs)

    async def start_task(self, procedure: str | TaskRequest, /, *args: Any, **kwargs: Any) -> Task[Any, Any]:
        """Starts a call that outlives this client, and returns once it is stored. For options, pass a `TaskRequest`.

        It retries during an outage, and never creates a second task.
        """
        request = TaskRequest(procedure) if isinstance(procedure, str) else procedure
        if not isinstance(request, TaskRequest):
            raise TypeError(f'start_task needs a URI or a TaskRequest, not {type(request).__name__}')
        runtime = self._runtime
        return Task(runtime, await _tasks.start(runtime, request, Result(args, kwargs)))

    def attach_task(self, id: str) -> Task[Any, Any]:
        """Returns the handle of an existing task, without asking the router."""
        return Task(self._runtime, id)

    async def list_tasks(
        self,
        *,
        procedure: str | None = None,
        state: TaskState | None = None,
        limit: int = 100,
        after: str | None = None,
    ) -> TaskPage:
        """Lists the tasks that the user can see, newest first."""
        return await _tasks.list_page(self._runtime, procedure=procedure, state=state, limit=limit, after=after)

    async def publish(self, topic: str | Topic, /, *args: Any, **kwargs: Any) -> int:
        """Publishes an event, and returns its id once the router has acknowledged it. For options, pass a `Topic`."""
        return await _calls.publish(self._runtime, topic, args, kwargs)

    async def subscribe(
        self,
        topic: str,
        handler: Callable[[Event], object],
        *,
        match: Match = 'exact',
        after: str | None = None,
        retained: bool = False,
        on_gap: GapHandler | None = None,
        load: Loader | None = None,
    ) -> Subscription:
        """Calls `handler` with each event, one at a time and in order.

        Args:
            topic: A topic, or a pattern if `match` says so.
            handler: Its exceptions are reported to `on_error`, and do not end the subscription.
            match: How the topic is matched.
            after: Where to start in a durable topic: a saved position, `earliest`, or a time in ISO 8601.
            retained: Whether to start with the retained events.
            on_gap: Called before the next event if events were missed. By default, a gap is logged.
            load: Loads the application's state once subscribed, and after each gap. Events wait until it succeeds.
        """
        runtime = self._runtime
        inbox = Inbox(runtime, topic, load, match=match, after=after, retained=retained)
        await inbox.subscribed()
        return Subscription(runtime, inbox, handler, on_gap)

    def events(
        self,
        topic: str,
        *,
        match: Match = 'exact',
        after: str | None = None,
        retained: bool = False,
        on_gap: GapHandler | None = None,
        load: Loader | None = None,
    ) -> EventStream:
        """Subscribes like `subscribe`, but returns an iterator over the events."""
        runtime = self._runtime
        return EventStream(runtime, Inbox(runtime, topic, load, match=match, after=after, retained=retained), on_gap)

    async def history(
        self, topic: str, *, last: int = 20, match: Match = 'exact', before: str | None = None
    ) -> HistoryPage:
        """Reads the newest events of a durable topic, or the last ones before a position or time."""
        return await _history.read(self._runtime, topic, {'last': last, 'match': match, 'before': before})

    async def register(
        self, procedure: str, function: Callable[..., Any], **options: Unpack[RegisterOptions]
    ) -> Registration:
        """Serves a function. Its type hints check the arguments, and form the description with its docstring.

        A generator sends progressive results.
        """
        registration = Registration(self._runtime, _declare(procedure, function, **options))
        await registration._confirmed()
        return registration

    def procedure(self, procedure: str, **options: Unpack[RegisterOptions]) -> Callable[[F], F]:
        """Like `register`, as a decorator. It also works before the client's block is entered."""
        return lambda function: self._add(function, _declare(procedure, function, **options))

    def consumer(self, procedure: str, *, concurrency: int = DEFAULT_CONCURRENCY) -> Callable[[F], F]:
        """Decorates the worker of a durable consumer. Any number of processes can serve the same procedure.

        An exception makes the router retry the event. Raise `Reject` or `RetryAfter` for the other verdicts.
        """
        options = {'invoke': 'roundrobin', 'concurrency': concurrency}
        return lambda function: self._add(
            function, Declaration(procedure, function, Contract(function), options, concurrency, is_consumer=True)
        )

    async def ready(self) -> None:
        """Waits until the router has accepted all decorated functions. Raises WampError if it refuses one."""
        while self._unconfirmed:
            await self._unconfirmed.pop()._confirmed()

    async def serve_forever(self) -> None:
        """Waits until the client is closed. Raises LoginRefused if the router finally refuses a later login.

        Unless the program handles SIGTERM itself, that signal now closes the client before it ends the process.
        """
        runtime = self._runtime
        await self.ready()
        with _sigterm.postponed(self._close_soon):
            await runtime.host.changed.until(lambda: runtime.has_stopped)
        if runtime.state.error is not None:
            raise copy.copy(runtime.state.error)

    async def watch_map(self, topic: str, *, match: Match = 'exact') -> LiveMap[Any]:
        """Loads the first arguments of the retained events, and keeps them up to date."""
        return await LiveMap(self._runtime, topic, match, lambda event: next(iter(event.args), None))._loaded()

    async def set_retained(
        self,
        topic: str,
        value: object,
        *,
        revision: int | None = None,
        ttl: Duration | None = None,
        stored: bool = True,
    ) -> None:
        """Writes a topic's retained value without watching it. The options are those of `LiveMap.set`."""
        await set_retained(self._runtime, topic, value, revision, ttl, stored)

    async def delete_retained(self, topic: str, *, revision: int | None = None, stored: bool = True) -> None:
        """Removes a topic's retained value without watching it."""
        await delete_retained(self._runtime, topic, revision, stored)

    async def join(self, room: str, state: Mapping[str, Any] | None = None) -> Membership:
        """Joins a presence room."""
        return await _presence.join(self._runtime, room, state or {})

    async def watch_presence(
        self, room: str, on_change: Callable[[PresenceChange], object] | None = None
    ) -> PresenceWatch:
        """Reads the members of a room, and keeps them up to date. The first change lists them all as joined."""
        return await _presence.watch(self._runtime, room, on_change)

    async def add_testament(self, topic: str, /, *args: Any, **kwargs: Any) -> None:
        """Has the router publish an event whenever a session of this client ends."""
        _options.refuse_receivers_in_payload(kwargs)
        runtime = self._runtime
        add = ['wamp.session.add_testament', copy.deepcopy([topic, args, kwargs])]
        flush = ['wamp.session.flush_testaments']
        testament = StandingCall(runtime.engine.intents, object(), f'the testament for {topic}', add, flush)
        runtime.engine.intents.add(testament)
        runtime.testaments.append(testament)
        await runtime.settled(testament)

    async def flush_testaments(self) -> None:
        """Removes all testaments."""
        runtime = self._runtime
        testaments, runtime.testaments = runtime.testaments, []
        for testament in testaments:
            testament.withdraw()
        for testament in testaments:
            await runtime.settled(testament)

    async def close(self) -> None:
        """Closes the client as leaving its block would. In a handler, it returns at once and closes afterwards."""
        if (runtime := self._current) is not None:
            runtime.close()
            if not runtime.host.owns_caller():
                await runtime.host.changed.until(lambda: runtime.has_stopped)

    @property
    def _runtime(self) -> Runtime:
        if self._current is None:
            raise ClientClosed('the client is not connected; use it inside its async with block')
        return self._current

    def _close_soon(self) -> None:
        """Any thread or signal handler can call it."""
        if (runtime := self._current) is not None:
            runtime.host.loop.call_soon_threadsafe(runtime.close)

    def _is_in_handler(self) -> bool:
        runtime = self._current
        return runtime is not None and runtime.host.owns_caller()

    def _add(self, function: F, declaration: Declaration) -> F:
        if self._current is None:
            self._declarations.append(declaration)
        else:
            self._unconfirmed.append(Registration(self._current, declaration))
        return function


def _declare(
    procedure: str,
    function: Callable[..., Any],
    *,
    match: Match = 'exact',
    invoke: str | None = None,
    concurrency: int = DEFAULT_CONCURRENCY,
    disclose_caller: bool = False,
    tool: bool | None = None,
    description: Mapping[str, Any] | None = None,
    options: Mapping[str, Any] | None = None,
) -> Declaration:
    contract = Contract(function)
    is_tool = match == 'exact' if tool is None else tool
    given = {
        'match': match != 'exact' and match,
        'invoke': invoke,
        'disclose_caller': disclose_caller,
        'x_description': {**contract.description(), **({} if is_tool else {'kind': 'none'}), **(description or {})},
    }
    sent = {name: value for name, value in given.items() if value} | _options.checked('REGISTER', options or {})
    return Declaration(procedure, function, contract, sent, concurrency)
