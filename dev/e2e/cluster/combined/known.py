"""Faults of the product that are not repaired yet. The trial reports them by name, and does not fail. Delete each with its repair."""

import dataclasses
import re
from collections.abc import Callable

from e2e.cluster.combined.dimensions import DELIVERIES_MAX, EVENT_LOADS, MB, Combination, Operation, Settings
from e2e.cluster.combined.rules import Finding


@dataclasses.dataclass(frozen=True)
class KnownFailure:
    name: str
    can_occur: Callable[[Combination], bool]
    symptom: str
    """A regular expression for `RULE: WHAT`."""


def _continues_after(operation: Operation) -> Callable[[Combination], bool]:
    return lambda combination: operation in combination.operations[:-1]


def _moves_data_before_clients(combination: Combination) -> bool:
    stops = {Operation.RESTART, Operation.REPLACE, Operation.REMOVE, Operation.OVERLAP} if combination.settings is Settings.COMPOSE else set()
    return not {Operation.LEAVE, *stops}.isdisjoint(combination.operations)


def _has_long_drain_timeout(combination: Combination) -> bool:
    return combination.settings is not Settings.DEFAULTS


def _restarts_only_member(combination: Combination) -> bool:
    return (Operation.RESTART, 1) in combination.steps()


def _has_backlog_between_nodes(combination: Combination) -> bool:
    """Returns whether a burst can occupy a link, or the node at its end, for about a second."""
    sent_bytes = sum(map(combination.burst_bytes, combination.loads))
    deliveries = combination.crowd * combination.burst * len(EVENT_LOADS.intersection(combination.loads))
    is_cluster = combination.nodes > 1 or Operation.ADD in combination.operations
    return is_cluster and (sent_bytes >= (combination.link or 16) * MB or deliveries > DELIVERIES_MAX)


_LOST_DATA = r'^acknowledged-data-survives: an acknowledged'
_REFUSED_FORGET = r'^procedures-work: .*cluster forget.* could lose data'

KNOWN_FAILURES = [
    KnownFailure('a draining node counts as a replica', _continues_after(Operation.OVERLAP), f'{_LOST_DATA}|{_REFUSED_FORGET}'),
    KnownFailure(
        'a node that hands over its data refuses its waiting clients', _moves_data_before_clients,
        r'^quiet-requests-succeed: the (durable event|task) .* failed: wamp.error.unavailable|^quiet-requests-succeed: the MQTT message'),
    KnownFailure('a lone node drains as long as one in a cluster', _has_long_drain_timeout, r'^stops-end-in-time: a lone node'),
    KnownFailure(
        "a cluster's only member holds back publications after its start", _restarts_only_member,
        r'^quiet-requests-succeed: the (durable |retained )?event .* took more than'),
    KnownFailure('data seems unreachable after a first start is killed', lambda combination: combination.accident, f'{_REFUSED_FORGET}|data_unreachable'),
    KnownFailure('a late batch logs an error at a stop', lambda combination: bool(combination.operations), 'replica that cannot be opened'),
    KnownFailure("a replica that waits behind another realm's burst is given up", _has_backlog_between_nodes, _LOST_DATA),
    KnownFailure('realms share the queue between two nodes', _has_backlog_between_nodes, r'^quiet-requests-succeed|^events-arrive: a quiet|OutOfMemoryError'),
    KnownFailure(
        'a node that has left serves its waiting clients without links to new nodes', _continues_after(Operation.LEAVE),
        f'{_LOST_DATA} retained event|^events-arrive: a quiet|^quiet-requests-succeed'),
]


def name_of(finding: Finding, combination: Combination) -> str | None:
    text = f'{finding.rule}: {finding.what}'
    return next((known.name for known in KNOWN_FAILURES if known.can_occur(combination) and re.search(known.symptom, text)), None)
