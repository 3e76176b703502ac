"""Calls and publications as coroutines and iterators."""

import asyncio
import collections
import inspect
import os
import weakref
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Generic, Self, TypeVar

from . import _options, _tracing
from ._core.messages import CALL, PUBLISH, Message, payload
from ._core.requests import Outcome, Request
from ._errors import WampError, request_error
from ._host import Signal
from ._runtime import Runtime
from ._shapes import Mismatch, cached_shape_of
from ._values import Procedure, Result, Topic

T = TypeVar('T')


async def call(runtime: Runtime, procedure: str | Procedure[Any], args: Any, kwargs: dict[str, Any]) -> Any:
    reply = _Reply(runtime)
    request = _submit_call(runtime, procedure, {}, args, kwargs, reply)
    return _value(await reply.of(request), procedure)


async def call_with_progress(
    runtime: Runtime, procedure: Procedure[Result], arguments: Result, on_progress: Callable[[Result], object]
) -> Result:
    """Hands each progressive result to `on_progress`, which can be a coroutine function, and returns the final one."""
    replies = _Replies(runtime)
    options = {'receive_progress': True}
    replies.request = _submit_call(runtime, procedure, options, arguments.args, dict(arguments.kwargs), replies)
    try:
        while (reply := await replies.take())[2].get('progress'):
            if inspect.isawaitable(handled := on_progress(Result(*payload(reply, 3)))):
                await handled
        return Result(*payload(reply, 3))
    except StopAsyncIteration:  # The final result is empty.
        return Result()
    finally:
        replies.close()


async def publish(runtime: Runtime, topic: str | Topic, args: Any, kwargs: dict[str, Any]) -> int:
    acknowledge = not isinstance(topic, Topic) or bool(topic.acknowledge)
    options: dict[str, Any] = {'x_id': os.urandom(12).hex()} if acknowledge else {}
    if isinstance(topic, Topic):
        options |= given(x_id=topic.id, retain=topic.retain or None, disclose_me=topic.disclose_me or None)
        options |= {'exclude_me': topic.exclude_me, **_options.checked('PUBLISH', topic.options)}
        topic = topic.uri
    else:
        _options.refuse_receivers_in_payload(kwargs)
    options['acknowledge'] = acknowledge
    _tracing.inject(options)
    reply = _Reply(runtime)
    request = runtime.engine.requests.submit(PUBLISH, _fields(options, topic, args, kwargs), reply, repeatable=True)
    runtime.work_started('publication')
    try:
        publication: int = (await reply.of(request))[2]
    finally:
        runtime.work_finished('publication')
    if not acknowledge:
        await runtime.pace()
    return publication


def when_dropped(owner: object, runtime: Runtime, cleanup: Callable[[], None]) -> None:
    """Runs `cleanup` on the loop once `owner` is unreachable, as it is after a `break` out of its `async for`."""

    def schedule() -> None:
        if not runtime.has_stopped and not runtime.host.loop.is_closed():
            runtime.host.loop.call_soon_threadsafe(cleanup)

    weakref.finalize(owner, schedule)


class ResultStream(Generic[T]):
    """Iterates over a call's progressive results, and then its final result if that has a value.

    Closing or dropping the stream cancels the call. Canceling one `anext` does not, and loses no result.
    """

    def __init__(self, runtime: Runtime, procedure: str | Procedure[Any], args: Any, kwargs: dict[str, Any]) -> None:
        self._procedure = procedure
        self._replies = _Replies(runtime)
        self._replies.request = _submit_call(
            runtime, procedure, {'receive_progress': True}, args, kwargs, self._replies
        )
        when_dropped(self, runtime, self._replies.close)

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> T:
        value: T = _value(await self._replies.take(), self._procedure)
        return value

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        self._replies.close()


class _Reply:
    """The outcome of a request with one reply."""

    __slots__ = ('_future', '_runtime')

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._future: asyncio.Future[Message | WampError] = runtime.host.loop.create_future()

    async def of(self, request: Request) -> Message:
        try:
            reply = await self._future
        except asyncio.CancelledError:
            self._runtime.engine.requests.cancel(request)
            raise
        if isinstance(reply, WampError):
            raise reply
        return reply

    def progress(self, reply: Message, size: int) -> None:
        pass

    def succeed(self, reply: Message | WampError) -> None:
        if not self._future.done():
            self._future.set_result(reply)

    def fail(self, error: WampError) -> None:
        self.succeed(error)


class _Replies:
    """The outcome of a call with progressive results. WAMP cannot slow a callee down, so a full backlog cancels."""

    request: Request

    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._backlog: collections.deque[tuple[Message | WampError, int]] = collections.deque()
        self._bytes = 0
        self._has_ended = False
        self._changed = Signal()

    async def take(self) -> Message:
        await self._changed.until(lambda: self._backlog or self._has_ended)
        if not self._backlog:
            raise StopAsyncIteration
        reply, size = self._backlog.popleft()
        self._bytes -= size
        if isinstance(reply, WampError):
            raise reply
        return reply

    def close(self) -> None:
        self._runtime.engine.requests.cancel(self.request)
        self._backlog.clear()
        self._end(None)

    def progress(self, reply: Message, size: int) -> None:
        limits = self._runtime.limits
        if len(self._backlog) >= limits.backlog_count or self._bytes >= limits.backlog_bytes:
            self._runtime.engine.requests.cancel(self.request)
            self.fail(request_error('starling.error.limit_exceeded', 'too many results were left unread', 'yes'))
            return
        self._backlog.append((reply, size))
        self._bytes += size
        self._changed.notify()

    def succeed(self, reply: Message) -> None:
        self._end(reply if any(reply[3:]) else None)

    def fail(self, error: WampError) -> None:
        self._end(error)

    def _end(self, last: Message | WampError | None) -> None:
        if last is not None:
            self._backlog.append((last, 0))
        self._has_ended = True
        self._changed.notify()


def _submit_call(
    runtime: Runtime,
    procedure: str | Procedure[Any],
    options: dict[str, Any],
    args: Any,
    kwargs: dict[str, Any],
    outcome: Outcome,
) -> Request:
    timeout, idempotent = None, False
    if isinstance(procedure, Procedure):
        timeout, idempotent = procedure.timeout, procedure.idempotent
        milliseconds = None if timeout is None else max(1, round(timeout * 1000))
        options |= given(
            timeout=milliseconds, x_idempotent=idempotent or None, disclose_me=procedure.disclose_me or None
        )
        options |= _options.checked('CALL', procedure.options)
        if procedure.returns is not None:
            cached_shape_of(procedure.returns)  # An unsupported type must fail before the call has run.
        procedure = procedure.uri
    _tracing.inject(options)
    fields = _fields(options, procedure, args, kwargs)
    return runtime.engine.requests.submit(CALL, fields, outcome, repeatable=idempotent, timeout=timeout)


def given(**options: object) -> dict[str, object]:
    return {name: value for name, value in options.items() if value is not None}


def _fields(options: dict[str, Any], uri: str, args: Any, kwargs: dict[str, Any]) -> Message:
    return [options, uri, args, kwargs] if kwargs else [options, uri, args]


def _value(reply: Message, procedure: str | Procedure[Any]) -> Any:
    return _converted(*payload(reply, 3), procedure.returns if isinstance(procedure, Procedure) else None)


def value_of(result: Result, returns: type[Any] | None = None) -> Any:
    """Returns what `call` would return for a result."""
    return _converted(result.args, result.kwargs, returns)


def _converted(args: Sequence[Any], kwargs: Mapping[str, Any], returns: type[Any] | None) -> Any:
    if returns is Result or (returns is None and (kwargs or len(args) > 1)):
        return Result(args, kwargs)
    value = args[0] if args else kwargs or None
    try:
        return value if returns is None else cached_shape_of(returns).convert(value)
    except Mismatch as mismatch:
        raise request_error('wamp.error.invalid_payload', f'unexpected result: {mismatch}', 'yes') from None
