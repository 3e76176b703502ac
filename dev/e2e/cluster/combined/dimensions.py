"""The values that define an episode, and how a seed draws them."""

import dataclasses
import enum
import random
from collections.abc import Iterator, Sequence
from typing import TypeVar

Value = TypeVar('Value')

MB = 1_000_000
DELIVERIES_MAX = 600_000
SENT_BYTES_MAX = 100 * MB
DELIVERED_BYTES_MAX = 500 * MB
REPLICA_BATCH_BYTES = 4 * 2**20
BUFFERED_BYTES = (256 + 64 + 128) * 1024
"""No message can overtake the bytes that a data connection has in its channel, in the kernel and in the throttle's proxy."""
BACKLOG_SECONDS_MAX = 12
"""How long a burst may occupy a throttled link. With more stored data, /ready would be late for a good reason."""
SLOW_LINK = 1
"""The speed of a sick node's link, in MB per second."""


class Settings(enum.StrEnum):
    DEFAULTS = 'defaults'
    SYSTEMD = 'systemd'
    CHART = 'chart'
    COMPOSE = 'compose'
    COMPOSE_PERSISTENT = 'compose-persistent'


class Load(enum.StrEnum):
    EVENTS = 'events'
    DURABLE = 'durable'
    RETAINED = 'retained'
    RESULTS = 'results'
    ARGUMENTS = 'arguments'
    TASKS = 'tasks'
    SLOW_CALLS = 'slow-calls'


class Operation(enum.StrEnum):
    RESTART = 'restart'
    KILL = 'kill'
    PAUSE = 'pause'
    ADD = 'add'
    REPLACE = 'replace'
    LOSE_DISK = 'lose-disk'
    REMOVE = 'remove'
    LEAVE = 'leave'
    OVERLAP = 'overlap'


class Sickness(enum.StrEnum):
    NONE = 'none'
    SLOW_LINK = 'slow-link'
    FULL_DISK = 'full-disk'


class Placement(enum.StrEnum):
    """Where the crowd connects. The publishers and the callee of the load are always on the first node."""

    FIRST = 'first'
    LAST = 'last'
    SPREAD = 'spread'


class Transport(enum.StrEnum):
    RAW = 'raw'
    BROWSER = 'browser'


EVENT_LOADS = frozenset({Load.EVENTS, Load.DURABLE, Load.RETAINED})
STORED_LOADS = frozenset({Load.DURABLE, Load.TASKS})
NEED_ANOTHER_NODE = frozenset({Operation.REPLACE, Operation.LOSE_DISK, Operation.REMOVE, Operation.LEAVE, Operation.OVERLAP})
START_AN_EMPTY_NODE = frozenset({Operation.ADD, Operation.REPLACE, Operation.LOSE_DISK, Operation.OVERLAP})
_GROWTH = {Operation.ADD: 1, Operation.REMOVE: -1, Operation.LEAVE: -1}
_MESSAGES_MAX = {Load.RESULTS: 2_000, Load.ARGUMENTS: 2_000, Load.TASKS: 200, Load.SLOW_CALLS: 300}


@dataclasses.dataclass(frozen=True)
class Combination:
    """Each field is also an option of the command."""

    nodes: int = 2
    loops: int = 1
    heap: int = 256
    """In MiB."""
    settings: Settings = Settings.DEFAULTS
    link: int = 0
    """In MB per second, or 0 for direct connections."""
    crowd: int = 5
    """The noisy realm's clients. They subscribe to its events, and make its calls."""
    transport: Transport = Transport.RAW
    placement: Placement = Placement.LAST
    resume: bool = False
    """Whether each client of the crowd resumes its session through the next node."""
    deaf: int = 0
    """Additional subscribers that never read."""
    loads: tuple[Load, ...] = (Load.EVENTS,)
    histories: int = 1
    """The durable events use this many histories in turn. Each history chooses its own replicas."""
    sizes: tuple[int, ...] = (16,)
    """The payload sizes in bytes, which a burst uses in turn."""
    burst: int = 2
    """The messages of each load. A burst precedes each operation."""
    operations: tuple[Operation, ...] = ()
    sickness: Sickness = Sickness.NONE
    """What one node of three suffers from, in an episode without operations."""
    target: int = 0
    """The position of the node with the slow link, or of the first operation's node. Each further operation takes the next node."""
    delay: int = 0
    """The seconds between a burst and its operation."""
    same_name: bool = False
    """Whether the empty node of a `replace` takes the stopped node's name."""
    accident: bool = False
    """Whether the first start of each empty node is killed."""
    alarms: bool = False
    """Whether the episode waits for the alarms to clear."""

    def messages(self, load: Load) -> int:
        return min(self.burst, _MESSAGES_MAX.get(load, self.burst))

    def size(self, message: int) -> int:
        return self.sizes[message % len(self.sizes)]

    def burst_bytes(self, load: Load) -> int:
        return sum(map(self.size, range(self.messages(load))))

    def link_seconds(self) -> float:
        """Returns how long a node's throttled link needs for the buffers and one message of each data connection, and one batch of replicas to each node."""
        stored = sum(map(self.burst_bytes, STORED_LOADS.intersection(self.loads))) * max(1, len(self.operations))
        peers = self.nodes - 1 + self.operations.count(Operation.ADD)
        buffered = min(sum(map(self.burst_bytes, self.loads)) * (self.crowd if self.resume else 1), self.loops * BUFFERED_BYTES)
        speed = SLOW_LINK if self.sickness is Sickness.SLOW_LINK else self.link
        return peers * (buffered + self.loops * max(self.sizes) + min(stored, REPLICA_BATCH_BYTES)) / (speed * MB) if speed else 0

    def steps(self) -> Iterator[tuple[Operation, int]]:
        """Yields each operation with the number of nodes before it."""
        nodes = self.nodes
        for operation in self.operations:
            yield operation, nodes
            nodes += _GROWTH.get(operation, 0)

    def impossibility(self) -> str | None:
        """Returns why no episode can have these values."""
        if min(self.nodes, self.loops, self.heap, self.crowd, self.histories, self.burst) < 1 or not self.loads or not self.sizes:
            return 'nodes, loops, heap, crowd, histories and burst must be positive, and there must be a load and a size'
        if min(self.link, self.deaf, self.target, self.delay, *self.sizes) < 0:
            return 'link, deaf, target, delay and sizes cannot be negative'
        if self.resume and self.nodes == 1:
            return 'sessions that resume elsewhere need at least two nodes'
        if self.sickness is not Sickness.NONE and (self.nodes < 3 or self.operations):
            return 'a sickness needs at least three nodes, and no operations'
        for operation, nodes in self.steps():
            if nodes == 1 and operation in NEED_ANOTHER_NODE:
                return f'the operation {operation} needs at least two nodes'
        return None

    def options(self) -> str:
        """Returns the command's options for exactly these values."""
        words = []
        for name, value in dataclasses.asdict(self).items():
            if isinstance(value, bool):
                words.append(('--' if value else '--no-') + name.replace('_', '-'))
            else:
                words.append(f'--{name}={",".join(map(str, value)) if isinstance(value, tuple) else value}')
        return ' '.join(words)


def draw(seed: int) -> Combination:
    choices = random.Random(seed)
    while True:
        combination = _draw_once(choices)
        if not combination.impossibility() and (bounded := _with_affordable_burst(combination)):
            return _with_variations(bounded, choices)


def _extreme(choices: random.Random, values: Sequence[Value]) -> Value:
    """Prefers the first and the last value, because even draws find little."""
    return choices.choice([values[0], *values, values[-1]])


def _draw_once(choices: random.Random) -> Combination:
    nodes = choices.choice((1, 2, 2, 2, 3, 3))
    first = choices.choice(list(Operation))
    second = choices.choice((first, choices.choice(list(Operation)), choices.choice(list(Operation))))
    operations = (first, second)[:choices.choice((0, 1, 2, 2, 2))]
    return Combination(
        nodes=nodes,
        loops=_extreme(choices, (1, 2, 4)),
        heap=_extreme(choices, (128, 256, 512)),
        settings=choices.choice(list(Settings)),
        link=_extreme(choices, (0, 12, 1)) if nodes > 1 else 0,
        crowd=choices.choice((5, 1_500, 1_500, 8_000)),
        transport=choices.choice(list(Transport)),
        placement=choices.choice(list(Placement)),
        deaf=choices.choice((0, 0, 20)),
        loads=tuple(choices.sample(list(Load), 2)),
        sizes=tuple(_extreme(choices, (16, 1_000, 60_000, MB)) for _ in range(2)),
        burst=choices.choice((2, 20_000, 20_000)),
        operations=operations,
        target=choices.choice((0, nodes - 1)),
        delay=choices.choice((0, 0, 5)),
        accident=not START_AN_EMPTY_NODE.isdisjoint(operations) and choices.random() < 0.25,
        alarms=choices.random() < 0.2)


def _with_variations(combination: Combination, choices: random.Random) -> Combination:
    """Draws the values that only some combinations can have."""
    can_be_sick = combination.nodes == 3 and not combination.operations
    return dataclasses.replace(
        combination,
        same_name=Operation.REPLACE in combination.operations and choices.random() < 0.5,
        resume=combination.nodes > 1 and combination.crowd < 8_000 and choices.random() < 0.2,
        histories=choices.choice((1, 8)) if Load.DURABLE in combination.loads else 1,
        sickness=choices.choice((Sickness.SLOW_LINK, Sickness.FULL_DISK)) if can_be_sick else Sickness.NONE)


def _with_affordable_burst(combination: Combination) -> Combination | None:
    """Shortens the burst to what two cores handle in a few seconds. Returns None if even two messages are too much."""
    size = sum(combination.sizes) / len(combination.sizes)
    sent_bytes = min(SENT_BYTES_MAX, combination.link * MB * BACKLOG_SECONDS_MAX or SENT_BYTES_MAX)
    bounds = [combination.burst, sent_bytes / size / len(combination.loads)]
    if receivers := (combination.crowd + combination.deaf) * len(EVENT_LOADS.intersection(combination.loads)):
        bounds += [DELIVERIES_MAX / receivers, DELIVERED_BYTES_MAX / receivers / size]
    burst = int(min(bounds))
    return dataclasses.replace(combination, burst=burst) if burst >= 2 else None
