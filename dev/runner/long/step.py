"""The description of one step of the long tier."""

import dataclasses
from collections.abc import Callable, Sequence

PART_MINUTES_MAX = 30


@dataclasses.dataclass(frozen=True)
class Prerequisite:
    description: str
    is_met: Callable[[], bool]
    provider: 'Step | None' = None
    """A step that runs once, before the first step with this prerequisite."""


@dataclasses.dataclass(frozen=True)
class Step:
    name: str
    command: str
    """A shell command that runs in the repository's root. `{work}` stands for an empty folder."""
    minutes: float
    """The expected wall time on two slow cores."""
    needs: Sequence[Prerequisite] = ()
    runs_alone: bool = False
    """For a step with time limits, which other steps could make it miss."""

    @property
    def timeout_seconds(self) -> float:
        """Allows for a busy machine, because the timeout only has to stop a step that hangs."""
        return 60 * min(5 + 3 * self.minutes, PART_MINUTES_MAX)


@dataclasses.dataclass(frozen=True)
class Smallest:
    """The smallest useful run of a tool, and the part of the long tier that contains it. See `Step` for the other fields."""

    part: str
    arguments: str
    minutes: float
    variables: str = ''
    needs: Sequence[Prerequisite] = ()

    def step(self, tool: str) -> Step:
        return Step(tool, f'{self.variables} dev/run {tool} {self.arguments}'.strip(), self.minutes, self.needs)


@dataclasses.dataclass(frozen=True)
class CoveredBy:
    """Replaces `Smallest` for a tool that needs no step, because other tests already run its code at a small size."""

    step: str | None
    """The step with these tests, or None if they are in the full tier."""


IN_FULL_TIER = CoveredBy(None)
