"""Procedures, topics and errors with static types. `starling generate python` writes their definitions.

    order = await shop.orders_place.call(app, {'customer': 'ada', 'items': []})

A type checker verifies each use. At run time the values are plain dictionaries and lists, which only the router checks.
"""

import dataclasses
import inspect
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, ClassVar, Generic, Self, TypeAlias, TypedDict, TypeVar, Unpack, cast

from . import _calls, _tasks, _uris, blocking
from ._client import Client, RegisterOptions
from ._durations import Duration
from ._errors import WampError
from ._events import GapHandler, Subscription
from ._map import LiveMap
from ._procedures import Registration
from ._tasks import Task, TaskRequest
from ._values import Event, Invocation, Match, Procedure, Result, Topic, WithCheckpoint

__all__ = [
    'Call',
    'CallOptions',
    'Handler',
    'PublishOptions',
    'RawArguments',
    'SubscribeOptions',
    'TaskOptions',
    'TopicTemplate',
    'TypedError',
    'TypedEvent',
    'TypedProcedure',
    'TypedTopic',
]

Arguments = TypeVar('Arguments', bound=Mapping[str, object])
Details = TypeVar('Details', bound=Mapping[str, object])
Parameters = TypeVar('Parameters', bound=Mapping[str, object])
Payload = TypeVar('Payload')
Progress = TypeVar('Progress')
Value = TypeVar('Value')


class RawArguments(TypedDict, total=False):
    """The arguments of a procedure that does not describe them."""

    args: Sequence[Any]
    kwargs: Mapping[str, Any]


class _CallSettings(TypedDict, total=False):
    idempotent: bool
    disclose_me: bool
    options: Mapping[str, Any]


class CallOptions(_CallSettings, total=False):
    """The options of `starling_wamp.Procedure`, with times in seconds."""

    timeout: float | None


class _CallKeywords(_CallSettings, total=False):
    timeout: Duration | None


class TaskOptions(TypedDict, total=False):
    """The options of `starling_wamp.TaskRequest`, with times in seconds."""

    key: str | None
    delay: float | None
    start_timeout: float | None


class _TaskKeywords(TypedDict, total=False):
    key: str | None
    delay: Duration | None
    start_timeout: Duration | None


class PublishOptions(TypedDict, total=False):
    """The options of `starling_wamp.Topic`."""

    id: str | int | None
    retain: bool
    exclude_me: bool
    disclose_me: bool
    acknowledge: bool
    options: Mapping[str, Any]


class SubscribeOptions(TypedDict, total=False):
    """The options of `Client.subscribe`."""

    after: str | None
    retained: bool
    on_gap: GapHandler | None
    load: Callable[[], object] | None


@dataclasses.dataclass(frozen=True)
class Call(Generic[Progress]):
    """The running call, as its handler sees it."""

    invocation: Invocation

    async def progress(self, value: Progress, *, checkpoint: object = None) -> None:
        """Sends a progressive result, if the caller wants them. A task's next attempt gets the checkpoint."""
        await self.invocation.progress(value if checkpoint is None else WithCheckpoint(value, checkpoint))


Handler: TypeAlias = Callable[[Arguments, Call[Progress]], Awaitable[Value]]


@dataclasses.dataclass(frozen=True)
class TypedProcedure(Generic[Arguments, Value, Progress]):
    """A procedure with the types of its arguments, its result and its progressive results."""

    uri: str
    positional: Sequence[str] | None = ()
    """The arguments that are sent by position, in order. None if the procedure takes `RawArguments`."""
    errors: Sequence[type['TypedError[Any]']] = ()
    """The classes that `call` raises in place of a plain WampError with the same URI."""
    idempotent: bool = False
    """The default for the call option of the same name."""

    async def call(
        self,
        client: Client,
        arguments: Arguments,
        *,
        on_progress: Callable[[Progress], object] | None = None,
        **options: Unpack[_CallKeywords],
    ) -> Value:
        """Calls the procedure, and returns its result. Raises WampError.

        `on_progress` runs in the calling task. It can be a coroutine function, and must not block otherwise.
        """
        options.setdefault('idempotent', self.idempotent)
        procedure, sent = Procedure(self.uri, returns=Result, **options), self._split(arguments)
        try:
            if on_progress is None:
                result = await client.call(procedure, *sent.args, **sent.kwargs)
            else:
                result = await _calls.call_with_progress(
                    client._runtime, procedure, sent, lambda progress: on_progress(_single_value(progress))
                )
        except WampError as error:
            raise self._typed(error) from None
        return cast(Value, _single_value(result))

    def call_blocking(self, client: blocking.Client, arguments: Arguments, **options: Unpack[_CallKeywords]) -> Value:
        """Like `call`, for the blocking client."""
        return client._background.run(lambda: self.call(client._inner, arguments, **options))

    async def start(
        self, client: Client, arguments: Arguments, **options: Unpack[_TaskKeywords]
    ) -> Task[Value, Progress]:
        """Starts the procedure as a task, as `Client.start_task` does."""
        request = TaskRequest(self.uri, **options)
        return self.attach(client, await _tasks.start(client._runtime, request, self._split(arguments)))

    def attach(self, client: Client, id: str) -> Task[Value, Progress]:
        """Returns the handle of an existing task of this procedure."""
        return Task(client._runtime, id, _single_value, _single_value, self._typed)

    def start_blocking(
        self, client: blocking.Client, arguments: Arguments, **options: Unpack[_TaskKeywords]
    ) -> blocking.Task[Value, Progress]:
        """Like `start`, for the blocking client."""
        task = client._background.run(lambda: self.start(client._inner, arguments, **options))
        return blocking.Task(client._background, task)

    def attach_blocking(self, client: blocking.Client, id: str) -> blocking.Task[Value, Progress]:
        """Like `attach`, for the blocking client."""
        return blocking.Task(client._background, self.attach(client._inner, id))

    async def register(
        self, client: Client, handler: Handler[Arguments, Progress, Value], **options: Unpack[RegisterOptions]
    ) -> Registration:
        """Serves the procedure with a coroutine function."""
        return await client.register(self.uri, self._serving(handler), **options)

    def handler(
        self, client: Client, **options: Unpack[RegisterOptions]
    ) -> Callable[[Handler[Arguments, Progress, Value]], Handler[Arguments, Progress, Value]]:
        """Like `register`, as a decorator. It also works before the client's block is entered."""

        def decorate(handler: Handler[Arguments, Progress, Value]) -> Handler[Arguments, Progress, Value]:
            client.procedure(self.uri, **options)(self._serving(handler))
            return handler

        return decorate

    def _typed(self, error: WampError) -> WampError:
        return next((kind._from(error) for kind in self.errors if error.uri == kind.URI), error)

    def _serving(self, handler: Handler[Arguments, Progress, Value]) -> Callable[..., Awaitable[Any]]:
        async def serve(*args: Any, _starling_invocation: Invocation, **kwargs: Any) -> Any:
            return await handler(cast(Arguments, self._join(args, kwargs)), Call(_starling_invocation))

        return serve

    def _split(self, arguments: Mapping[str, Any]) -> Result:
        """After a missing positional argument, the later ones are sent by keyword."""
        if self.positional is None:
            return Result(arguments.get('args', ()), arguments.get('kwargs', {}))
        args, kwargs = [], dict(arguments)
        for name in self.positional:
            if name not in kwargs:
                break
            args.append(kwargs.pop(name))
        return Result(args, kwargs)

    def _join(self, args: Sequence[Any], kwargs: Mapping[str, Any]) -> Mapping[str, Any]:
        if self.positional is None:
            return {'args': list(args), 'kwargs': kwargs}
        if len(args) > len(self.positional):
            raise _invalid(f'expected at most {len(self.positional)} positional arguments, found {len(args)}')
        named = dict(zip(self.positional, args, strict=False))
        if twice := [name for name in named if name in kwargs]:
            raise _invalid(f'/{twice[0]}: given both by position and by keyword')
        return {**named, **kwargs}


@dataclasses.dataclass(frozen=True)
class TypedEvent(Generic[Payload, Parameters]):
    """A received event of a typed topic."""

    payload: Payload
    parameters: Parameters
    """The values of the `{name}` components in the topic's URI."""
    raw: Event
    """The event with its topic, position and details."""


class _Subscribable(Generic[Payload, Parameters]):
    def __init__(self, template: str, values: Mapping[str, object] | None = None) -> None:
        self._template = template
        components = template.split('.')
        self._places = {part[1:-1]: index for index, part in enumerate(components) if _is_parameter(part)}
        for name, index in self._places.items():
            if values is not None and values.get(name) is None:
                raise ValueError(f'the parameter {name} of {template} has no value')
            components[index] = '' if values is None else _uris.escape(str(values[name]), index)
        self.uri = '.'.join(components)
        self.match: Match = 'wildcard' if '' in components else 'exact'

    async def subscribe(
        self,
        client: Client,
        handler: Callable[[TypedEvent[Payload, Parameters]], object],
        **options: Unpack[SubscribeOptions],
    ) -> Subscription:
        """Calls `handler` with each event, as `Client.subscribe` does."""

        def call(event: Event) -> Any:
            return handler(self.read(event))

        async def call_and_await(event: Event) -> None:
            await call(event)

        on_event = call_and_await if inspect.iscoroutinefunction(handler) else call
        return await client.subscribe(self.uri, on_event, match=self.match, **options)

    async def watch_map(self, client: Client) -> LiveMap[Payload]:
        """Like `Client.watch_map`, with typed values."""
        return await LiveMap(client._runtime, self.uri, self.match, _single_value)._loaded()

    def read(self, event: Event) -> TypedEvent[Payload, Parameters]:
        """Adds the types to an event of this topic, for example one from `Client.events`."""
        components = event.topic.split('.')
        parameters = {name: _uris.unescape(components[index]) for name, index in self._places.items()}
        return TypedEvent(_single_value(event), cast(Parameters, parameters), event)


class TypedTopic(_Subscribable[Payload, Parameters]):
    """One topic, with the type of its payload."""

    async def publish(self, client: Client, payload: Payload, **options: Unpack[PublishOptions]) -> int:
        """Publishes an event, and returns its id once the router has acknowledged it."""
        return await client.publish(Topic(self.uri, **options), payload)

    def publish_blocking(self, client: blocking.Client, payload: Payload, **options: Unpack[PublishOptions]) -> int:
        """Like `publish`, for the blocking client."""
        return client.publish(Topic(self.uri, **options), payload)


class TopicTemplate(_Subscribable[Payload, Parameters]):
    """The topics of a URI with parameters, such as `shop.orders.{customer}`. A subscription covers all of them."""

    def at(self, parameters: Parameters) -> TypedTopic[Payload, Parameters]:
        """Returns one topic. Each value becomes one URI component, whatever characters it contains."""
        return TypedTopic(self._template, parameters)


class TypedError(WampError, Generic[Details]):
    """The base of a named error. A handler raises the subclass, and a caller catches it."""

    URI: ClassVar[str]

    def __init__(self, details: Details, message: str | None = None) -> None:
        super().__init__(self.URI, *([] if message is None else [message]), **details)

    @classmethod
    def _from(cls, error: WampError) -> Self:
        typed = cls(cast(Details, error.kwargs))
        typed.args, typed.dispatched = error.args, error.dispatched
        return typed

    @property
    def details(self) -> Details:
        """The error's keyword arguments."""
        return cast(Details, self.kwargs)


def _single_value(message: Result | Event) -> Any:
    """Returns the one value that the arguments of a result or an event stand for."""
    args, kwargs = message.args, message.kwargs
    if kwargs:
        return {'args': args, 'kwargs': kwargs} if args else kwargs
    return args if len(args) > 1 else next(iter(args), None)


def _is_parameter(component: str) -> bool:
    return component.startswith('{') and component.endswith('}')


def _invalid(problem: str) -> WampError:
    return WampError('wamp.error.invalid_argument', problem)
