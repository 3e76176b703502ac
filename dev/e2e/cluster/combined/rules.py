"""The rules that judge every episode. A rule sees only the ledger, and knows neither the combination nor any particular fault."""

import bisect
import collections
import dataclasses
import itertools
import re
from collections.abc import Callable, Iterator, Sequence

from e2e.cluster.combined.backlog import Backlogs
from e2e.cluster.combined.ledger import NEVER, Action, Cause, Ledger, Realm, Request, Traffic, Visit

RECOVERY_SECONDS = 7
"""After a kill or a pause, requests can fail for this long."""
EDGE_SECONDS = 3
"""A session is owed nothing in its last seconds, and no events from other nodes in its first ones."""
SILENCE_SECONDS = 0.25
"""A draining node ends a session that has been at rest for this long."""
WAIT_SECONDS_MAX = 8
"""Many of the node's timeouts are 10 s, and a request must not succeed only because one of them has expired."""
HOPS, TASK_HOPS = 2, 4
"""How often a request and its response cross a link. A task's start goes to the runner, and on to a replica."""
TIMEOUT_ERRORS = {Action.TASK: 'wamp.error.unavailable', Action.DURABLE_EVENT: 'starling.error.deferred'}
NO_CALLEE_ERRORS = ('wamp.error.no_available_callee', 'wamp.error.no_such_procedure')
"""A call gets the first while its callee is leaving, and the second once the callee has left."""
LOST_SESSION_ERRORS = ('wamp.error.network_failure', 'wamp.close.system_shutdown')
LONE_STOP_SECONDS_MAX = 15
CROWD_SHARE_MIN = 0.9
OUTBOUND_SOFT_BYTES = 8 * 2**20
OUTBOUND_HARD_BYTES = 16 * 2**20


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
        # A retained event is acknowledged before it is stored or replicated.
        if not (request.action is Action.RETAINED_EVENT and _precedes_kill(ledger, request)):
            yield Breach(f'an acknowledged {request.action} of {request.visit.node or request.visit.client} is missing', request.sent)
    for client, request in ledger.unfollowed:
        yield Breach(f'{client} did not get a stored durable event', request.sent)


@rule
def events_arrive(ledger: Ledger) -> Iterator[Breach]:
    """A loss needs a gap notice. It also needs a reason: a failed node, or a backlog of this subscriber at the soft limit."""
    for traffic in (ledger.quiet, ledger.noisy):
        backlogs = Backlogs(traffic)
        for stream, events in traffic.streams.items():
            sent = [event.sent for event in events]
            for visit in traffic.visits:
                for first, last in _holes(visit, stream, sent):
                    if lost := [event for event in events[first:last] if event.is_acknowledged]:
                        yield from _judge_loss(ledger, visit, lost, backlogs)


def _judge_loss(ledger: Ledger, visit: Visit, lost: list[Request], backlogs: Backlogs) -> Iterator[Breach]:
    # The noisy realm's events can wait in its own backlog for any time, and are lost with a connection or a node.
    if visit.realm is Realm.NOISY and visit.ended < NEVER:
        return
    in_flight = NEVER if visit.realm is Realm.NOISY else EDGE_SECONDS
    if not visit.gap_notices:
        yield Breach(f'a {visit.realm} subscriber missed an event without a gap notice', lost[0].sent, len(lost))
    else:
        publisher = lost[0].visit.node
        for second, together in itertools.groupby(lost, lambda event: int(event.sent)):
            if backlogs.bytes_around(visit, second) >= OUTBOUND_SOFT_BYTES:
                continue
            if unexplained := [event for event in together if not _is_disturbed(ledger, event.sent, event.sent + in_flight, publisher, visit.node)]:
                yield Breach(f'a {visit.realm} subscriber missed an event, although its backlog reached no limit', unexplained[0].sent, len(unexplained))


@rule
def events_keep_their_order(ledger: Ledger) -> Iterator[Breach]:
    for visit in _visits(ledger):
        for runs in visit.received.values():
            if any(later[0] <= earlier[1] for earlier, later in itertools.pairwise(runs)):
                yield Breach(f'a {visit.realm} subscriber got an event twice, or after a later one')


@rule
def readers_stay_connected(ledger: Ledger) -> Iterator[Breach]:
    """A client that keeps reading is not slow, unless it has been sent more than its queue may hold."""
    for traffic in (ledger.quiet, ledger.noisy):
        backlogs = Backlogs(traffic)
        for visit in traffic.visits:
            is_taken_away = any(absence.node == visit.node and absence.start <= visit.ended <= absence.end + RECOVERY_SECONDS for absence in ledger.absences)
            if visit.ended < NEVER and not is_taken_away and not _was_too_far_behind(ledger, visit, backlogs):
                yield Breach(f'a node disconnected a {visit.realm} client that kept reading {visit.farewell}'.strip(), visit.ended)


def _was_too_far_behind(ledger: Ledger, visit: Visit, backlogs: Backlogs) -> bool:
    """Looks back a few seconds, because a client reads what is on its way before it sees the end."""
    for second in range(int(visit.ended) - RECOVERY_SECONDS, int(visit.ended)):
        own = backlogs.bytes_around(visit, second)
        if own >= OUTBOUND_HARD_BYTES:
            return True
        if own >= OUTBOUND_SOFT_BYTES and backlogs.bytes_on_node(visit.node, second) >= ledger.outbound_size:
            return True
    return False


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
        end = min(request.answered, request.visit.ended)
        if end < NEVER and not _is_excused(ledger, request, end):
            client = request.visit.client
            if request.error:
                yield Breach(f'the {request.action} of {client} failed: {_without_numbers(request.error)[:200]}', request.sent)
            elif request.answered == NEVER:
                yield Breach(f'the {request.action} of {client} was still open when its session ended', request.sent)
            elif end - request.sent > WAIT_SECONDS_MAX:
                yield Breach(f'the {request.action} of {client} took more than {WAIT_SECONDS_MAX} s', request.sent)


def _is_excused(ledger: Ledger, request: Request, end: float) -> bool:
    sessions = [request.visit, *([request.callee] if request.callee else [])]
    # A shipped client waits for a node, and a cluster stores MQTT messages only while it has two.
    nodes_needed = 1 if request.visit.node is None else 2 if request.action is Action.MQTT_MESSAGE and ledger.absences else 0
    return (any(request.sent > session.ended - EDGE_SECONDS for session in sessions)
            or _is_disturbed(ledger, request.sent, end)
            or _fewest_nodes(ledger, request.sent - RECOVERY_SECONDS, end) < nodes_needed
            or _waited_for_large_messages(ledger, request)
            or _was_cut_off_by_stop(ledger, request, end)
            or _found_callee_finishing(ledger, request))


def _was_cut_off_by_stop(ledger: Ledger, request: Request, end: float) -> bool:
    """A draining node takes a client that waits for PUBLISHED to be at rest."""
    stops = (absence for absence in ledger.absences if absence.cause is Cause.STOP and request.visit.node in (None, absence.node))
    return (request.action is Action.DURABLE_EVENT
            and SILENCE_SECONDS <= end - request.sent <= WAIT_SECONDS_MAX + HOPS * ledger.link_seconds
            and (request.answered == NEVER or (request.error or '').startswith(LOST_SESSION_ERRORS))
            and any(stop.start <= end <= stop.end + EDGE_SECONDS for stop in stops))


def _found_callee_finishing(ledger: Ledger, call: Request) -> bool:
    """At the end of a drain, a session gets no more calls. It stays open until it has had a pause between its own requests."""
    if not call.callee or not (call.error or '').startswith(NO_CALLEE_ERRORS) or call.answered - call.sent > WAIT_SECONDS_MAX:
        return False
    busy_until = call.answered  # A busy node can read a call seconds after it was sent.
    for request in ledger.quiet.requests:
        if request.visit is call.callee and request.sent <= busy_until + SILENCE_SECONDS:
            busy_until = max(busy_until, request.answered)
    return busy_until > call.callee.ended - EDGE_SECONDS


def _waited_for_large_messages(ledger: Ledger, request: Request) -> bool:
    """Nodes never split a message. A task that waits too long for its runner, or a durable event for its replica, gets a temporary error."""
    hops = TASK_HOPS if request.action is Action.TASK else HOPS
    return (0 < request.answered - request.sent - WAIT_SECONDS_MAX <= hops * ledger.link_seconds
            and (request.error is None or request.error.startswith(TIMEOUT_ERRORS.get(request.action, ()))))


@rule
def nodes_stay_healthy(ledger: Ledger) -> Iterator[Breach]:
    yield from (Breach(f'a node ended by itself: {crash}') for crash in ledger.crashes)
    yield from (Breach(f'a node logged an error: {error}') for error in ledger.logged_errors)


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


def _is_disturbed(ledger: Ledger, start: float, end: float, *nodes: str | None) -> bool:
    """Returns whether the time touches a kill or a pause, or its recovery. Without `nodes`, any node counts."""
    failures = (absence for absence in ledger.absences if absence.cause is not Cause.STOP)
    return any(failure.start <= end and start <= failure.end + RECOVERY_SECONDS and (not nodes or failure.node in nodes) for failure in failures)


def _precedes_kill(ledger: Ledger, request: Request) -> bool:
    kills = (absence for absence in ledger.absences if absence.cause is Cause.KILL and absence.node == request.visit.node)
    return any(request.sent <= kill.end and kill.start <= request.answered + EDGE_SECONDS for kill in kills)


def _fewest_nodes(ledger: Ledger, start: float, end: float) -> int:
    before = [count for time, count in ledger.serving if time <= start][-1:]
    return min(before + [count for time, count in ledger.serving if start < time <= end], default=0)
