"""What the rules report."""

import dataclasses
from collections.abc import Sequence


@dataclasses.dataclass(frozen=True)
class Breach:
    what: str
    """Equal breaches are reported once, so it has no numbers that vary."""
    time: float | None = None
    count: int = 1


@dataclasses.dataclass(frozen=True)
class Finding:
    rule: str
    what: str
    breaches: Sequence[Breach]

    @property
    def count(self) -> int:
        return sum(breach.count for breach in self.breaches)

    @property
    def times(self) -> list[float]:
        return sorted(breach.time for breach in self.breaches if breach.time is not None)
