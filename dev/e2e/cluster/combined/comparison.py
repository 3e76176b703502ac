"""Compares an episode with its replay on another version. The figures ignore the rules' excuses, which can hide a regression."""

import dataclasses
from collections.abc import Iterator

from e2e.cluster.combined.ledger import NEVER, Ledger
from e2e.cluster.combined.report import Outcome

SHARE_MIN = 0.75
"""Fewer deliveries than this share of the other version's are clearly worse."""
WAIT_FACTOR, WAIT_MARGIN_SECONDS = 2, 3


@dataclasses.dataclass(frozen=True)
class Figure:
    name: str
    own: float
    released: float
    is_worse: bool


def is_worse(outcome: Outcome, released: Outcome) -> bool:
    return any(figure.is_worse for figure in _figures(outcome.ledger, released.ledger))


def lines(outcome: Outcome, released: Outcome) -> Iterator[str]:
    """Says for each broken rule whether the release breaks it too, and shows both versions' figures."""
    broken_before = {finding.rule for finding in released.findings}
    otherwise = 'undecided, because the replay on the release ended early' if released.ledger.obstacles else 'NEW, the release kept this rule in one replay'
    for name in dict.fromkeys(finding.rule for finding in outcome.findings):
        yield f'  {name}: ' + ('the release breaks this rule too' if name in broken_before else otherwise)
    for figure in _figures(outcome.ledger, released.ledger):
        verdict = ': clearly WORSE' if figure.is_worse else ''
        yield f'  {figure.name}: {round(figure.own, 1)}, against {round(figure.released, 1)} on the release{verdict}'


def _figures(ledger: Ledger, released: Ledger) -> Iterator[Figure]:
    """An episode that ended early has no comparable figures."""
    if ledger.obstacles or released.obstacles:
        return
    for name, count in (('events of bursts that arrived', _arrived_events), ('requests of bursts that succeeded', _acknowledged_requests)):
        own, before = count(ledger), count(released)
        yield Figure(name, own, before, own < SHARE_MIN * before)
    wait, wait_before = _longest_wait(ledger), _longest_wait(released)
    yield Figure("seconds of the quiet realm's longest wait", wait, wait_before, wait > WAIT_FACTOR * wait_before + WAIT_MARGIN_SECONDS)


def _arrived_events(ledger: Ledger) -> int:
    """A stream starts with a varying number of events that only check the routes."""
    in_bursts = {id(request) for burst in ledger.noisy.bursts for requests in burst.requests.values() for request in requests}
    starts = {stream: sum(id(event) not in in_bursts for event in events) for stream, events in ledger.noisy.streams.items()}
    runs = ((max(first, starts[stream]), last) for visit in ledger.noisy.visits for stream, runs in visit.received.items() for first, last in runs)
    return sum(max(0, last - first + 1) for first, last in runs)


def _acknowledged_requests(ledger: Ledger) -> int:
    return sum(request.is_acknowledged for burst in ledger.noisy.bursts for requests in burst.requests.values() for request in requests)


def _longest_wait(ledger: Ledger) -> float:
    return max((request.ended - request.sent for request in ledger.quiet.requests if request.ended < NEVER), default=0)
