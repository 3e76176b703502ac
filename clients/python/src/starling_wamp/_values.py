"""The values that applications pass to the client, and receive from it."""

import dataclasses
import threading
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Generic, Literal, TypeVar

from ._durations import Duration, store_as_seconds
from ._errors import WampError

T = TypeVar('T')

Match = Literal['exact', 'prefix', 'wildcard']
GapReason = Literal['expired', 'deleted', 'disconnected', 'overflow', 'unreadable']


@dataclasses.dataclass(frozen=True)
class Procedure(Generic[T]):
    """A procedure's URI with the options of a call. Pass it to `call` or `stream` in place of the URI."""

    uri: str
    _: dataclasses.KW_ONLY
    returns: type[T] | None = None
    """The type to which the result is converted."""
    timeout: float | None = None
    """Seconds to wait for the result, or for the next progressive result."""
    idempotent: bool = False
    """Whether the call is safe to run twice. It is then repeated if its callee or session is lost."""
    disclose_me: bool = False
    options: Mapping[str, Any] = dataclasses.field(default_factory=dict)
    """Further options of the CALL message."""

    if TYPE_CHECKING:

        def __init__(
            self,
            uri: str,
            *,
            returns: type[T] | None = ...,
            timeout: Duration | None = ...,
            idempotent: bool = ...,
            disclose_me: bool = ...,
            options: Mapping[str, Any] = ...,
        ) -> None: ...

    def __post_init__(self) -> None:
        store_as_seconds(self, 'timeout')


@dataclasses.dataclass(frozen=True, slots=True)
class Topic:
    """A topic's URI with the options of a publication. Pass it to `publish` in place of the URI."""

    uri: str
    _: dataclasses.KW_ONLY
    id: str | int | None = None
    """The deduplication id. The default is unique to each publication."""
    retain: bool = False
    exclude_me: bool = True
    """Whether the publishing client's own subscriptions skip the event."""
    disclose_me: bool = False
    acknowledge: bool = True
    """With False, `publish` returns 0 once the connection has taken the event, and a loss goes unnoticed."""
    options: Mapping[str, Any] = dataclasses.field(default_factory=dict)
    """Further options of the PUBLISH message."""


@dataclasses.dataclass(frozen=True, slots=True)
class Result:
    """A result with several values or with keyword values."""

    args: Sequence[Any] = ()
    kwargs: Mapping[str, Any] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass(slots=True)
class Event:
    topic: str
    args: list[Any]
    kwargs: dict[str, Any]
    position: str | None
    """In a durable topic, the value for `after` that continues with the next event."""
    publication: int
    details: dict[str, Any]

    @property
    def retained(self) -> bool:
        return bool(self.details.get('retained'))


@dataclasses.dataclass(frozen=True, slots=True)
class Gap:
    """The notice that a subscription has missed events, or may have."""

    topic: str
    reason: GapReason
    missed: int | None = None
    """The number of missed events, if it is known."""


@dataclasses.dataclass(frozen=True, slots=True)
class TaskAttempt:
    """The task that a worker is running."""

    id: str
    attempt: int
    """Counted from 1."""
    checkpoint: Any
    """The last checkpoint that an earlier attempt has saved, or None."""


@dataclasses.dataclass(frozen=True, slots=True)
class WithCheckpoint:
    """A progressive result of a task's worker. A later attempt continues after it, and gets the checkpoint."""

    value: Any
    checkpoint: Any


@dataclasses.dataclass(slots=True)
class Invocation:
    """Describes the running call. A procedure receives it in a parameter that is annotated with this type."""

    procedure: str
    details: dict[str, Any]
    interrupted: threading.Event
    """Set when the call is canceled. Only plain functions need it, because a thread cannot be canceled."""
    progress: Callable[[Any], Awaitable[None]]
    """Sends a progressive result if the caller wants them. Unlike a generator, the procedure can still return one."""

    @property
    def caller(self) -> str | None:
        """The caller's authid, if it is disclosed."""
        return self.details.get('caller_authid')

    @property
    def task(self) -> TaskAttempt | None:
        """None in an ordinary call."""
        task = self.details.get('x_task')
        return TaskAttempt(task['id'], task['attempt'], task.get('checkpoint')) if task else None


@dataclasses.dataclass(frozen=True, slots=True)
class SessionInfo:
    id: int
    authid: str | None
    authrole: str | None
    url: str
    authextra: Mapping[str, Any] = dataclasses.field(default_factory=dict, hash=False)
    """What the router adds about the user, such as the `name` of an OpenID login."""


@dataclasses.dataclass(frozen=True, slots=True)
class State:
    status: Literal['connecting', 'connected', 'reconnecting', 'closed', 'failed']
    session: SessionInfo | None = None
    """The session, while the client is connected."""
    resumed: bool = False
    error: WampError | None = None
    """Why the client is reconnecting or has failed."""


@dataclasses.dataclass(frozen=True, slots=True)
class Limits:
    """The bounds on a client's memory, threads and waiting. A time without a unit is in seconds."""

    queue_count: int = 1000
    """Requests that wait for a connection."""
    queue_bytes: int = 8 << 20
    queue_age: float = 30
    backlog_count: int = 10_000
    """Events that wait for one handler, or progressive results that wait for one reader."""
    backlog_bytes: int = 16 << 20
    threads: int | None = None
    """Threads that all plain handlers share. By default, only each handler's own concurrency limits them."""
    attempt_timeout: float = 10
    """Time for one attempt to connect and log in."""
    reconnect_delay: float = 10
    """Longest delay between two attempts."""
    silence: float = 20
    """Time within which a silent connection is given up."""
    drain_timeout: float = 20
    """Time for which closing waits for handlers and open publications."""

    if TYPE_CHECKING:

        def __init__(
            self,
            queue_count: int = ...,
            queue_bytes: int = ...,
            queue_age: Duration = ...,
            backlog_count: int = ...,
            backlog_bytes: int = ...,
            threads: int | None = ...,
            attempt_timeout: Duration = ...,
            reconnect_delay: Duration = ...,
            silence: Duration = ...,
            drain_timeout: Duration = ...,
        ) -> None: ...

    def __post_init__(self) -> None:
        store_as_seconds(self, 'queue_age', 'attempt_timeout', 'reconnect_delay', 'silence', 'drain_timeout')
        for field in dataclasses.fields(self):
            value = getattr(self, field.name)
            if value is not field.default and not value > 0:
                raise ValueError(f'{field.name} must be positive, but is {value}')
