"""What the clients and the operator saw in an episode. All times are from `time.monotonic`, which the trial's processes share."""

import dataclasses
import enum
import math

NEVER = math.inf


class Realm(enum.StrEnum):
    QUIET = 'quiet'
    NOISY = 'noisy'


class Action(enum.StrEnum):
    LOGIN = 'login'
    CALL = 'call'
    EVENT = 'event'
    DURABLE_EVENT = 'durable event'
    RETAINED_EVENT = 'retained event'
    TASK = 'task'
    MQTT_MESSAGE = 'MQTT message'
    USER = 'user'


@dataclasses.dataclass(eq=False)
class Visit:
    """One session of a client."""

    realm: Realm
    node: str | None
    """None for a shipped client, which chooses its nodes itself."""
    client: str = 'a plain client'
    subscribed: float = NEVER
    ended: float = NEVER
    """When the node closed the connection."""
    farewell: str = ''
    """The reason in the node's GOODBYE or ABORT."""
    received: dict[str, list[list[int]]] = dataclasses.field(default_factory=dict)
    """For each stream, the first and last numbers of its runs of consecutive events."""
    progress: dict[int, tuple[str, int]] = dataclasses.field(default_factory=dict)
    """For each second in which it read events, the stream and number of the last one."""
    gap_notices: int = 0
    violations: list[str] = dataclasses.field(default_factory=list)
    """Frames that were not whole, and responses without an open request."""

    def receive(self, stream: str, number: int, second: int) -> None:
        self.progress[second] = stream, number
        runs = self.received.setdefault(stream, [])
        if runs and runs[-1][1] == number - 1:
            runs[-1][1] = number
        else:
            runs.append([number, number])


@dataclasses.dataclass
class Request:
    action: Action
    visit: Visit
    sent: float
    size: int = 0
    """Of its payload, which goes to the subscribers, to `callee`, or otherwise back to the caller."""
    answered: float = NEVER
    error: str | None = None
    callee: Visit | None = None
    item: str | None = None
    """The name under which the cluster must keep it, once it is acknowledged."""
    invoked: float = NEVER
    """When the noisy realm's callee read it."""

    @property
    def is_acknowledged(self) -> bool:
        return self.answered < NEVER and self.error is None

    @property
    def has_taken_effect(self) -> bool:
        """A deferred event has been delivered, and waits for its replicas."""
        return self.is_acknowledged or self.invoked < NEVER or (self.error or '').startswith('starling.error.deferred')


@dataclasses.dataclass
class Burst:
    start: float
    crowd: float
    """The share of the crowd that had subscribed."""
    requests: dict[str, list[Request]]
    """For each load."""


@dataclasses.dataclass
class Traffic:
    """What the clients of one realm saw."""

    visits: list[Visit] = dataclasses.field(default_factory=list)
    requests: list[Request] = dataclasses.field(default_factory=list)
    streams: dict[str, list[Request]] = dataclasses.field(default_factory=dict)
    """Each publisher's events for the realm's subscribers. An event's number is its index."""
    bursts: list[Burst] = dataclasses.field(default_factory=list)


class Cause(enum.StrEnum):
    STOP = 'stop'
    KILL = 'kill'
    PAUSE = 'pause'


@dataclasses.dataclass
class Absence:
    """A time in which the operator has taken a node away."""

    node: str
    cause: Cause
    start: float
    end: float = NEVER
    """When the process exited, or continued after a pause."""
    others: int = 0
    """How many other nodes were serving at the start."""
    exit_code: int | None = None


@dataclasses.dataclass
class Ledger:
    """Everything that the rules judge."""

    quiet: Traffic = dataclasses.field(default_factory=Traffic)
    noisy: Traffic = dataclasses.field(default_factory=Traffic)
    absences: list[Absence] = dataclasses.field(default_factory=list)
    serving: list[tuple[float, int]] = dataclasses.field(default_factory=list)
    """Each change in the number of serving nodes."""
    grace_seconds: float | None = None
    outbound_size: float = math.inf
    """Each node's `limits.outbound-size`, in bytes."""
    link_seconds: float = 0
    """How long a message can wait for other realms' messages, each time that it crosses a throttled link."""
    missing: list[Request] = dataclasses.field(default_factory=list)
    """Acknowledged requests whose items the cluster did not have at the end."""
    unfollowed: list[tuple[str, Request]] = dataclasses.field(default_factory=list)
    """A shipped client, and a durable event that the cluster has but that this client's subscription did not get."""
    logged_errors: list[str] = dataclasses.field(default_factory=list)
    crashes: list[str] = dataclasses.field(default_factory=list)
    unrest: list[str] = dataclasses.field(default_factory=list)
    """Missing replicas and alarms at the end."""
    obstacles: list[str] = dataclasses.field(default_factory=list)
    """Why a step of the episode could not be completed."""
    timeline: list[tuple[float, str]] = dataclasses.field(default_factory=list)
