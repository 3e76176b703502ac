"""What the clients and the operator saw in an episode. All times are from `time.monotonic`, which the trial's processes share."""

import dataclasses
import enum
import math

NEVER = math.inf
MQTT_CLIENT = 'an MQTT client'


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
    relay: str | None = None
    """The node through which the client has resumed its session."""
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
    has_overflowed: bool = False
    """Whether a gap notice had `missed`, which means that the subscriber's own queue was full."""
    violations: list[str] = dataclasses.field(default_factory=list)
    """Frames that were not whole, and responses without an open request."""

    @property
    def nodes(self) -> set[str]:
        return {node for node in (self.node, self.relay) if node}

    def receive(self, stream: str, number: int, second: int) -> None:
        self.progress[second] = stream, number
        runs = self.received.setdefault(stream, [])
        if runs and runs[-1][1] == number - 1:
            runs[-1][1] = number
        else:
            runs.append([number, number])

    def passed(self, stream: str, number: int) -> float:
        """Returns a time by which the client had read a later event of the stream."""
        return min((second + 1 for second, last in self.progress.items() if last[0] == stream and last[1] > number), default=NEVER)


@dataclasses.dataclass
class Request:
    action: Action
    visit: Visit
    sent: float
    size: int = 0
    """Of its payload, which goes to the subscribers or to `callee`."""
    answered: float = NEVER
    error: str | None = None
    callee: Visit | None = None
    item: str | None = None
    """The name under which the cluster must keep it, once it is acknowledged."""
    invoked: float = NEVER
    """When the noisy realm's callee read it."""
    result_size: int = 0

    @property
    def ended(self) -> float:
        """When the client stopped waiting."""
        return min(self.answered, self.visit.ended)

    @property
    def sessions(self) -> list[Visit]:
        return [self.visit, self.callee] if self.callee else [self.visit]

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
class Panel:
    """What a connected MQTT client with a persistent session saw of another node's messages, during one burst."""

    visit: Visit
    commands: list[Request] = dataclasses.field(default_factory=list)
    """One publisher's messages on one topic. Those with QoS 0 have no response."""
    shown_commands: list[int] = dataclasses.field(default_factory=list)
    """Indexes of `commands`, in the order of their arrival."""
    change: Request | None = None
    """The publication of a new retained value, just before the panel subscribes to its topic."""
    shows_new_value: bool = False
    shown_online: list[bool] = dataclasses.field(default_factory=list)
    """A device's will is False, and the first message of its next connection is True."""
    online_seconds: float = 0
    """From the start of the device's move to the arrival of its next connection's first message."""

    @property
    def missing_commands(self) -> list[Request]:
        return [command for number, command in enumerate(self.commands) if command.is_acknowledged and number not in self.shown_commands]

    @property
    def is_outdated(self) -> bool:
        return self.change is not None and self.change.is_acknowledged and not self.shows_new_value


@dataclasses.dataclass
class Traffic:
    """What the clients of one realm saw."""

    visits: list[Visit] = dataclasses.field(default_factory=list)
    requests: list[Request] = dataclasses.field(default_factory=list)
    streams: dict[str, list[Request]] = dataclasses.field(default_factory=dict)
    """Each publisher's events for the realm's subscribers. An event's number is its index."""
    bursts: list[Burst] = dataclasses.field(default_factory=list)
    panels: list[Panel] = dataclasses.field(default_factory=list)


class Cause(enum.StrEnum):
    STOP = 'stop'
    KILL = 'kill'
    PAUSE = 'pause'
    SLOW_LINK = 'slow link'
    FULL_DISK = 'full disk'


@dataclasses.dataclass
class Absence:
    """A time in which the operator has taken a node away, or has made it sick."""

    node: str
    cause: Cause
    start: float
    end: float = NEVER
    """When the process exited, or the pause or sickness ended."""
    others: int = 0
    """How many other nodes were serving at the start."""
    exit_code: int | None = None
    runs_tasks: bool = True
    """False if another node is known to be the runner of the quiet realm's tasks."""
    loses_disk: bool = False


@dataclasses.dataclass(frozen=True)
class LoggedError:
    node: str
    text: str
    time: float = NEVER


@dataclasses.dataclass
class Ledger:
    """Everything that the rules judge."""

    quiet: Traffic = dataclasses.field(default_factory=Traffic)
    noisy: Traffic = dataclasses.field(default_factory=Traffic)
    absences: list[Absence] = dataclasses.field(default_factory=list)
    serving: list[tuple[float, int]] = dataclasses.field(default_factory=list)
    """Each change in the number of serving nodes."""
    grace_seconds: float | None = None
    heap_bytes: float = math.inf
    """Each node's heap, from which several limits follow."""
    link_seconds: float = 0
    """How long a message can wait for other realms' messages, each time that it crosses a throttled link."""
    busy_links: set[tuple[str, int]] = dataclasses.field(default_factory=set)
    """If all links are throttled: a node, and a second in which its link was busy."""
    missing: list[Request] = dataclasses.field(default_factory=list)
    """Acknowledged requests whose items the cluster did not have at the end."""
    unfollowed: list[tuple[str, Request]] = dataclasses.field(default_factory=list)
    """A shipped client, and a durable event that the cluster has but that this client's subscription did not get."""
    logged_errors: list[LoggedError] = dataclasses.field(default_factory=list)
    crashes: list[str] = dataclasses.field(default_factory=list)
    unrest: list[str] = dataclasses.field(default_factory=list)
    """Missing replicas and alarms at the end."""
    obstacles: list[str] = dataclasses.field(default_factory=list)
    """Why a step of the episode could not be completed."""
    timeline: list[tuple[float, str]] = dataclasses.field(default_factory=list)
