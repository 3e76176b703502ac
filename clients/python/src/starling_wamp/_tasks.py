"""Starts and follows tasks, which are calls that outlive their caller."""

import asyncio
import contextlib
import dataclasses
import datetime
import math
import secrets
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any, Generic, Literal, Self, TypeVar

from . import _calls
from ._core.ports import backoff
from ._core.session import encode
from ._durations import Duration, store_as_seconds
from ._errors import ClientClosed, WampError, request_error
from ._runtime import Runtime
from ._values import Procedure, Result

Value = TypeVar('Value')
Progress = TypeVar('Progress')
T = TypeVar('T')
U = TypeVar('U')

TaskState = Literal['waiting', 'running', 'completed', 'failed', 'canceled']

_TEMPORARY = {
    'starling.error.rate_limited',
    'wamp.error.authorization_failed',
    'wamp.error.canceled',
    'wamp.error.network_failure',
    'wamp.error.timeout',
    'wamp.error.unavailable',
}
_TEMPORARY_FOR_FOLLOWER = _TEMPORARY | {'starling.error.limit_exceeded'}
"""A follower also waits for room in a queue. For a start, that error is a quota."""


@dataclasses.dataclass(frozen=True, slots=True)
class TaskRequest:
    """A procedure's URI with the options of a task. Pass it to `start_task` in place of the URI."""

    uri: str
    _: dataclasses.KW_ONLY
    key: str | None = None
    """Starts with the same user, procedure and key return the same task. The default is random."""
    delay: float | None = None
    """Seconds before the first attempt. A negative delay means now."""
    start_timeout: float | None = None
    """Seconds after which the start raises TimeoutError. The task may then exist. By default it keeps trying."""

    if TYPE_CHECKING:

        def __init__(
            self, uri: str, *, key: str | None = ..., delay: Duration | None = ..., start_timeout: Duration | None = ...
        ) -> None: ...

    def __post_init__(self) -> None:
        store_as_seconds(self, 'delay', 'start_timeout')


@dataclasses.dataclass(frozen=True, slots=True)
class TaskStatus:
    id: str
    procedure: str
    state: TaskState
    attempt: int
    """0 before the first attempt."""
    created: datetime.datetime
    details: dict[str, Any]
    """All that the router reports, such as `owner`, `waiting` and `last_error`."""


@dataclasses.dataclass(frozen=True, slots=True)
class TaskPage:
    tasks: list[TaskStatus]
    next: str | None
    """The value of `after` for the next page, if there is one."""


@dataclasses.dataclass(frozen=True)
class TaskUpdate(Generic[Progress]):
    state: TaskState
    """It is `running` until a finished task's last output has arrived."""
    attempt: int
    output: Sequence[Progress]
    """All progressive results so far. It becomes shorter when a new attempt discards some."""
    kept: int
    """The number of leading items that are unchanged since the previous update."""


class Task(Generic[Value, Progress]):
    """A call that outlives its caller. The handle holds no resources, and works across sessions and nodes."""

    def __init__(
        self,
        runtime: Runtime,
        id: str,
        read_result: Callable[[Result], Value] = _calls.value_of,
        read_progress: Callable[[Result], Progress] = _calls.value_of,
        read_error: Callable[[WampError], WampError] = lambda error: error,
    ) -> None:
        self.id = id
        self._runtime = runtime
        self._read_result, self._read_progress, self._read_error = read_result, read_progress, read_error

    def typed(self, returns: type[T], progress: type[U]) -> 'Task[T, U]':
        """Returns a handle that converts the result and each progressive result."""
        return Task(
            self._runtime,
            self.id,
            lambda result: _calls.value_of(result, returns),
            lambda result: _calls.value_of(result, progress),
            self._read_error,
        )

    async def status(self) -> TaskStatus:
        return _status(await _ask(self._runtime, 'get', self.id))

    async def cancel(self) -> TaskStatus:
        """Cancels the task, unless it has ended. The returned state says which happened."""
        return _status(await _ask(self._runtime, 'cancel', self.id))

    async def result(self) -> Value:
        """Waits for the task to end, and raises its error if it has one. Canceling the wait leaves the task running."""
        page = await self._page(None)
        while not page['done']:
            page = await self._page(page['position'])
        self._raise_error(page['task'])
        return self._read_result(_result(page['task']['result']))

    def follow(self) -> 'TaskUpdates[Progress]':
        """Iterates over the output so far, and each change. After the last update, it raises a failed task's error."""
        return TaskUpdates(self)

    async def _page(self, after: str | None) -> Any:
        return await _persist(self._runtime, _TEMPORARY_FOR_FOLLOWER, 'follow', self.id, after=after)

    def _raise_error(self, task: dict[str, Any]) -> None:
        if failure := task.get('error'):
            error = WampError(failure['uri'], *failure.get('args', ()), **failure.get('kwargs', {}))
            error.dispatched = 'yes'
            raise self._read_error(error)


class TaskUpdates(Generic[Progress]):
    """Each step reads one page, so a slow reader causes no backlog. Canceling one `anext` loses nothing."""

    def __init__(self, task: Task[Any, Progress]) -> None:
        self._task = task
        self._output: tuple[Progress, ...] = ()
        self._page: dict[str, Any] = {'done': False, 'position': None}

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> TaskUpdate[Progress]:
        if self._page['done']:
            self._task._raise_error(self._page['task'])
            raise StopAsyncIteration
        page = await self._task._page(self._page['position'])
        task, kept = page['task'], page['offset']
        added = tuple(self._task._read_progress(_result(item)) for item in page['output'])
        self._output, self._page = self._output[:kept] + added, page
        state: TaskState = task['state'] if page['done'] or task['state'] == 'waiting' else 'running'
        return TaskUpdate(state, task['attempt'], self._output, kept)


async def start(runtime: Runtime, request: TaskRequest, arguments: Result) -> str:
    """Returns the id of the stored task."""
    # A retry must send the same arguments, even if the application has changed its objects.
    call = runtime.serializer.decode(encode(runtime.serializer, [request.uri, arguments.args, arguments.kwargs]))
    key = secrets.token_hex(16) if request.key is None else request.key
    delay = None if request.delay is None else max(0, math.ceil(request.delay * 1000))
    async with asyncio.timeout(request.start_timeout):
        started: dict[str, str] = await _persist(runtime, _TEMPORARY, 'start', *call, key=key, delay=delay)
    return started['id']


async def list_page(runtime: Runtime, **query: object) -> TaskPage:
    page = await _ask(runtime, 'list', **query)
    return TaskPage([_status(task) for task in page['tasks']], page['next'])


async def _persist(runtime: Runtime, temporary: set[str], verb: str, *args: object, **keywords: object) -> Any:
    """Repeats a request after each temporary error, until the client stops."""
    failures = 0
    while True:
        try:
            return await _ask(runtime, verb, *args, **keywords)
        except WampError as error:
            if error.uri not in temporary or isinstance(error, ClientClosed) or runtime.has_stopped:
                if failures:
                    error.dispatched = 'unknown'  # An earlier request may have had an effect.
                raise
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(backoff(runtime.host, failures, runtime.limits.reconnect_delay)):
                await runtime.host.changed.until(lambda: runtime.has_stopped)
        failures += 1


async def _ask(runtime: Runtime, verb: str, *args: object, **keywords: object) -> Any:
    """Calls one of the router's task procedures, all of which are safe to repeat."""
    procedure: Procedure[Any] = Procedure(f'starling.task.{verb}', idempotent=True)
    try:
        return await _calls.call(runtime, procedure, args, _calls.given(**keywords))
    except WampError as error:
        session = runtime.engine.intents.session
        is_announced = session is None or session.has_extension('tasks')
        if error.uri == 'wamp.error.no_such_procedure' or (
            error.uri == 'wamp.error.not_authorized' and not is_announced
        ):
            raise request_error(
                'wamp.error.feature_not_supported', 'the router has no tasks', error.dispatched or 'no'
            ) from None
        raise


def _status(task: dict[str, Any]) -> TaskStatus:
    created = datetime.datetime.fromisoformat(task['created'])
    return TaskStatus(task['id'], task['procedure'], task['state'], task['attempt'], created, task)


def _result(stored: dict[str, Any]) -> Result:
    return Result(stored.get('args', []), stored.get('kwargs', {}))
