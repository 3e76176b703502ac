"""The rules that judge every episode. A rule sees only the ledger, and knows neither the combination nor any particular fault."""

import bisect
import collections
import itertools
import re
from collections.abc import Callable, Iterator, Sequence

from e2e.cluster.combined import causes
from e2e.cluster.combined.capacity import Capacity
from e2e.cluster.combined.causes import EDGE_SECONDS, FAILURES
from e2e.cluster.combined.excuses import WAIT_SECONDS_MAX, excuses_noisy, excuses_quiet
from e2e.cluster.combined.findings import Breach, Finding
from e2e.cluster.combined.ledger import MQTT_CLIENT, NEVER, Action, Cause, Ledger, Realm, Request, Traffic, Visit

LONE_STOP_SECONDS_MAX = 15
CROWD_SHARE_MIN = 0.9
WILL_WAIT_SECONDS = 2
"""How long a connection's messages wait for the will of its predecessor."""

Rule = Callable[[Ledger], Iterator[Breach]]
RULES: dict[str, Rule] = {}


def rule(check: Rule) -> Rule:
    RULES[check.__name__.replace('_', '-')] = check
    return check


def judge(ledger: Ledger) -> list[Finding]:
    findings: list[Finding] = []
    for name, check in RULES.items():
        equal: dict[str, list[Breach]] = collections.defaultdict(list)
        for breach in check(ledger):
            equal[breach.what].append(breach)
        findings += [Finding(name, what, breaches) for what, breaches in equal.items()]
    return findings


@rule
def acknowledged_data_survives(ledger: Ledger) -> Iterator[Breach]:
    for request in ledger.missing:
        # A retained event is acknowledged before it is replicated.
        if not (request.action is Action.RETAINED_EVENT and causes.precedes_disk_loss(ledger, request)):
            yield Breach(f'an acknowledged {request.action} of {request.visit.node or request.visit.client} is missing', request.sent)
    for client, request in ledger.unfollowed:
        yield Breach(f'{client} did not get a stored durable event', request.sent)
    for panel in ledger.noisy.panels:
        if panel.visit.ended == NEVER:
            yield from (Breach('a connected MQTT subscriber did not get an acknowledged message', command.sent) for command in panel.missing_commands)


@rule
def events_arrive(ledger: Ledger) -> Iterator[Breach]:
    """A loss needs a gap notice. It also needs a reason: a failed node, or a full queue on the way to this subscriber."""
    for traffic in (ledger.quiet, ledger.noisy):
        capacity = Capacity(ledger, traffic)
        for stream, events in traffic.streams.items():
            sent = [event.sent for event in events]
            for visit in traffic.visits:
                for first, last in _holes(visit, stream, sent):
                    if lost := [event for event in events[first:last] if event.is_acknowledged]:
                        yield from _judge_loss(ledger, visit, lost, visit.passed(stream, first), capacity)


def _judge_loss(ledger: Ledger, visit: Visit, lost: list[Request], overtaken: float, capacity: Capacity) -> Iterator[Breach]:
    def was_lost_in_a_failure(event: Request) -> bool:
        in_flight_until = overtaken if visit.realm is Realm.NOISY else event.sent + EDGE_SECONDS
        return causes.is_affected(ledger, FAILURES, event.visit.nodes | visit.nodes, event.sent, in_flight_until)

    # The noisy realm's events can wait in its own backlog for any time, and are lost with a connection or a node.
    if visit.realm is Realm.NOISY and visit.ended < NEVER:
        return
    if not visit.gap_notices:
        yield Breach(f'a {visit.realm} subscriber missed an event without a gap notice', lost[0].sent, len(lost))
        return
    for second, together in itertools.groupby(lost, lambda event: int(event.sent)):
        if not capacity.may_drop_events(lost[0].visit, visit, second) and (unexplained := list(itertools.filterfalse(was_lost_in_a_failure, together))):
            yield Breach(f'a {visit.realm} subscriber missed an event, although no queue reached its limit', unexplained[0].sent, len(unexplained))


@rule
def events_keep_their_order(ledger: Ledger) -> Iterator[Breach]:
    for visit in _visits(ledger):
        for runs in visit.received.values():
            if any(later[0] <= earlier[1] for earlier, later in itertools.pairwise(runs)):
                yield Breach(f'a {visit.realm} subscriber got an event twice, or after a later one')


@rule
def mqtt_keeps_its_order(ledger: Ledger) -> Iterator[Breach]:
    for panel in ledger.noisy.panels:
        for earlier, later in itertools.pairwise(dict.fromkeys(panel.shown_commands)):  # QoS 1 allows a repetition.
            if later < earlier:
                yield Breach("an MQTT message arrived after a later one of its publisher's", panel.commands[later].sent)
        change = panel.change if panel.is_outdated and panel.visit.ended == NEVER else None
        if change and not causes.is_affected(ledger, FAILURES, change.visit.nodes | panel.visit.nodes, change.sent, change.answered):
            yield Breach('a new persistent subscription kept an outdated retained value', change.sent)
        if (True, False) in itertools.pairwise(panel.shown_online) and panel.online_seconds < WILL_WAIT_SECONDS:
            yield Breach("a will arrived after a message from its client's next connection")


@rule
def readers_stay_connected(ledger: Ledger) -> Iterator[Breach]:
    """A client that keeps reading is not slow, unless it has been sent more than its queue may hold."""
    for traffic in (ledger.quiet, ledger.noisy):
        capacity = Capacity(ledger, traffic)
        for visit in traffic.visits:
            if visit.ended < NEVER and not _has_lost_its_node(ledger, visit) and not capacity.may_disconnect(visit):
                kind = 'MQTT client' if visit.client == MQTT_CLIENT else 'client'
                yield Breach(f'a node disconnected a {visit.realm} {kind} that kept reading {visit.farewell}'.strip(), visit.ended)


def _has_lost_its_node(ledger: Ledger, visit: Visit) -> bool:
    kinds = (Cause.STOP, *FAILURES, *([Cause.FULL_DISK] if visit.client == MQTT_CLIENT else []))
    return causes.is_affected(ledger, kinds, visit.nodes, visit.ended, visit.ended)


@rule
def frames_are_whole(ledger: Ledger) -> Iterator[Breach]:
    for visit in _visits(ledger):
        yield from map(Breach, visit.violations)


@rule
def requests_are_answered(ledger: Ledger) -> Iterator[Breach]:
    for request in ledger.quiet.requests + ledger.noisy.requests:
        if request.answered == request.visit.ended == NEVER:
            yield Breach(f'a {request.visit.realm} {request.action} got no response', request.sent)


@rule
def quiet_requests_succeed(ledger: Ledger) -> Iterator[Breach]:
    for request in ledger.quiet.requests:
        if request.ended < NEVER and (problem := _problem(request)) and not excuses_quiet(ledger, request):
            place = f' on {request.visit.node}' if request.visit.node else ''
            yield Breach(f'the {request.action} of {request.visit.client}{place} {problem}', request.sent)


def _problem(request: Request) -> str | None:
    if request.error:
        return f'failed: {_without_numbers(request.error)[:200]}'
    if request.answered == NEVER:
        return 'was still open when its session ended'
    return f'took more than {WAIT_SECONDS_MAX} s' if request.answered - request.sent > WAIT_SECONDS_MAX else None


@rule
def noisy_requests_succeed(ledger: Ledger) -> Iterator[Breach]:
    """The crowd's logins are part of `procedures_work`."""
    capacity = Capacity(ledger, ledger.noisy)
    for request in ledger.noisy.requests:
        if request.error and request.action is not Action.LOGIN and not excuses_noisy(ledger, request, capacity):
            yield Breach(f'a noisy {request.action} on {request.visit.node} {_problem(request)}', request.sent)


@rule
def nodes_stay_healthy(ledger: Ledger) -> Iterator[Breach]:
    yield from (Breach(f'a node ended by itself: {crash}') for crash in ledger.crashes)
    for error in ledger.logged_errors:
        if not causes.is_affected(ledger, [Cause.FULL_DISK], {error.node}, error.time, error.time):
            yield Breach(f'{error.node} logged an error: {error.text}', error.time if error.time < NEVER else None)


@rule
def stops_end_in_time(ledger: Ledger) -> Iterator[Breach]:
    for stop in ledger.absences:
        if stop.cause is Cause.STOP:
            if stop.others == 0 and stop.end - stop.start > LONE_STOP_SECONDS_MAX:
                yield Breach(f'a lone node needed more than {LONE_STOP_SECONDS_MAX} s to stop', stop.start)
            elif stop.end - stop.start > (ledger.grace_seconds or NEVER):
                yield Breach('a node needed longer to stop than its supervisor waits', stop.start)
            elif stop.exit_code:
                yield Breach(f'a stopping node exited with {stop.exit_code}', stop.start)


@rule
def procedures_work(ledger: Ledger) -> Iterator[Breach]:
    yield from map(Breach, ledger.obstacles)
    if not ledger.obstacles and not (_has_published(ledger.quiet) and ledger.noisy.bursts):
        yield Breach('a realm had no traffic, so the episode shows nothing')
    for burst in ledger.noisy.bursts:
        if burst.crowd < CROWD_SHARE_MIN:
            yield Breach(f'the load did not happen: less than {CROWD_SHARE_MIN:.0%} of the crowd had subscribed', burst.start)
        for load, requests in burst.requests.items():
            if not any(request.has_taken_effect for request in requests):
                error = next((request.error for request in requests if request.error), 'no response')
                yield Breach(f'the load did not happen: all messages of {load} failed: {_without_numbers(error)[:200]}', burst.start)


@rule
def cluster_comes_to_rest(ledger: Ledger) -> Iterator[Breach]:
    yield from map(Breach, ledger.unrest)


def _without_numbers(text: str) -> str:
    return re.sub(r'\d+', 'N', text)


def _has_published(traffic: Traffic) -> bool:
    return any(event.is_acknowledged for events in traffic.streams.values() for event in events)


def _visits(ledger: Ledger) -> list[Visit]:
    return ledger.quiet.visits + ledger.noisy.visits


def _holes(visit: Visit, stream: str, sent: Sequence[float]) -> Iterator[tuple[int, int]]:
    """Yields the ranges of events that a subscriber is owed, and has not received."""
    runs = sorted(visit.received.get(stream, []))
    owed = min([bisect.bisect(sent, visit.subscribed + EDGE_SECONDS), *(first for first, _ in runs[:1])])
    end = bisect.bisect(sent, visit.ended - EDGE_SECONDS)
    for first, last in [*runs, [end, end]]:
        if owed < min(first, end):
            yield owed, min(first, end)
        owed = max(owed, last + 1)
