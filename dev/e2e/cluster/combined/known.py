"""Faults of the product that are not repaired yet. The trial reports them by name, and does not fail. Delete each with its repair."""

import dataclasses
import functools
import re
from collections.abc import Callable

from e2e.cluster.combined.dimensions import DELIVERIES_MAX, EVENT_LOADS, MB, Combination, Operation
from e2e.cluster.combined.ledger import Absence, Cause, Ledger
from e2e.cluster.combined.rules import EDGE_SECONDS, Breach, Finding

DIRECT_MB_PER_SECOND = 16
BACKLOG_MARGIN = 3
"""A burst can cross a link as events and as replicas, and other data waits with it."""


@dataclasses.dataclass(frozen=True)
class Occasion:
    """One breach in its episode."""

    combination: Combination
    ledger: Ledger
    breach: Breach

    def is_between(self, start: float, end: float) -> bool:
        """A breach without a time may have happened at any time."""
        return self.breach.time is None or start <= self.breach.time <= end

    def absences(self, cause: Cause) -> list[Absence]:
        return [absence for absence in self.ledger.absences if absence.cause is cause]

    def backlogs(self) -> list[tuple[float, float]]:
        """Returns when a request could have waited behind a burst between two nodes."""
        seconds = _backlog_seconds(self.combination)
        return [(burst.start - EDGE_SECONDS, burst.start + seconds) for burst in self.ledger.noisy.bursts if seconds]


@dataclasses.dataclass(frozen=True)
class KnownFailure:
    name: str
    can_occur: Callable[[Occasion], bool]
    symptom: str
    """A regular expression for `RULE: WHAT`."""


@functools.cache
def _backlog_seconds(combination: Combination) -> float:
    """Returns 0 unless a burst can occupy a link, or the node at its end, for about a second."""
    sending = sum(map(combination.burst_bytes, combination.loads)) / ((combination.link or DIRECT_MB_PER_SECOND) * MB)
    delivering = combination.crowd * combination.burst * len(EVENT_LOADS.intersection(combination.loads)) / DELIVERIES_MAX
    is_cluster = combination.nodes > 1 or Operation.ADD in combination.operations
    return BACKLOG_MARGIN * (sending + delivering) + EDGE_SECONDS if is_cluster and (sending >= 1 or delivering > 1) else 0


def _is_during_backlog(occasion: Occasion) -> bool:
    return any(occasion.is_between(start, end) for start, end in occasion.backlogs())


_LOST_DATA = r'^acknowledged-data-survives: an acknowledged'

KNOWN_FAILURES = [
    KnownFailure(
        'realms share the queue between two nodes', _is_during_backlog,
        f'^quiet-requests-succeed|^events-arrive: a quiet|OutOfMemoryError|{_LOST_DATA} retained event'),
]


def name_of(finding: Finding, combination: Combination, ledger: Ledger) -> str | None:
    """Returns the names of the faults behind a finding, or None if one of its breaches fits no fault."""
    candidates = [known for known in KNOWN_FAILURES if re.search(known.symptom, f'{finding.rule}: {finding.what}')]
    occasions = (Occasion(combination, ledger, breach) for breach in finding.breaches)
    names = [next((known.name for known in candidates if known.can_occur(occasion)), '') for occasion in occasions]
    return '; '.join(dict.fromkeys(names)) if all(names) else None
