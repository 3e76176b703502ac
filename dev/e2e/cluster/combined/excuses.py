"""Why a request may fail, or take long. Each excuse applies only to the nodes and the time of its cause."""

from collections.abc import Iterator

from e2e.cluster.combined import causes
from e2e.cluster.combined.capacity import Capacity
from e2e.cluster.combined.causes import EDGE_SECONDS, RECOVERY_SECONDS
from e2e.cluster.combined.ledger import NEVER, Absence, Action, Cause, Ledger, Realm, Request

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
NEED_THE_OWN_DISK = (Action.DURABLE_EVENT, Action.RETAINED_EVENT, Action.MQTT_MESSAGE)


def excuses_quiet(ledger: Ledger, request: Request) -> bool:
    # A shipped client waits for a node, and a cluster stores MQTT messages only while it has two.
    nodes_needed = 1 if request.visit.node is None else 2 if request.action is Action.MQTT_MESSAGE else 0
    return (any(request.sent > session.ended - EDGE_SECONDS for session in request.sessions)
            or _met_a_failure(ledger, request)
            or _met_a_full_disk(ledger, request)
            or causes.lacked_nodes(ledger, nodes_needed, request.sent, request.ended)
            or _waited_for_large_messages(ledger, request)
            or _was_cut_off_by_stop(ledger, request)
            or _found_callee_finishing(ledger, request))


def excuses_noisy(ledger: Ledger, request: Request, capacity: Capacity) -> bool:
    """A noisy request can wait in its own realm's backlog for any time, so only errors need an excuse."""
    return (any(request.answered > session.ended - EDGE_SECONDS for session in request.sessions)
            or _met_a_failure(ledger, request)
            or _met_a_full_disk(ledger, request)
            or _found_callee_stopping(ledger, request)
            or (request.answered - request.sent > WAIT_SECONDS_MAX and _has_timed_out(request) and _met_a_busy_link(ledger, request))
            or capacity.is_exceeded_by(request))


def _absences_of_its_nodes(ledger: Ledger, request: Request, *kinds: Cause) -> Iterator[Absence]:
    """A request needs the nodes of its sessions, and a task also needs its runner. A replica's node can be replaced by another."""
    nodes = {node for session in request.sessions for node in session.nodes}
    for absence in ledger.absences:
        is_runner = request.action is Action.TASK and (absence.runs_tasks or request.visit.realm is Realm.NOISY)
        if absence.cause in kinds and (absence.node in nodes or request.visit.node is None or is_runner):
            yield absence


def _falls_into(ledger: Ledger, request: Request, start: float, end: float) -> bool:
    """Returns whether the request was open in this time. It must not be overdue at the start, nor stay open for long after the end."""
    patience = WAIT_SECONDS_MAX + _hops(request) * ledger.link_seconds
    was_overdue = request.visit.realm is Realm.QUIET and request.sent < start - patience
    return not was_overdue and request.sent <= end and start <= request.ended <= end + patience


def _met_a_failure(ledger: Ledger, request: Request) -> bool:
    failures = _absences_of_its_nodes(ledger, request, *causes.FAILURES)
    return any(_falls_into(ledger, request, failure.start, failure.end + RECOVERY_SECONDS) for failure in failures)


def _met_a_full_disk(ledger: Ledger, request: Request) -> bool:
    """The node refuses to store its own clients' messages. Its tasks move to another runner."""
    for full in _absences_of_its_nodes(ledger, request, Cause.FULL_DISK):
        if request.action in NEED_THE_OWN_DISK and _falls_into(ledger, request, full.start, full.end + RECOVERY_SECONDS):
            return True
        if request.action is Action.TASK and _falls_into(ledger, request, full.start, full.start + RECOVERY_SECONDS):
            return True
    return False


def _was_cut_off_by_stop(ledger: Ledger, request: Request) -> bool:
    """A draining node takes a client that waits for PUBLISHED to be at rest."""
    return (request.action is Action.DURABLE_EVENT
            and SILENCE_SECONDS <= request.ended - request.sent <= WAIT_SECONDS_MAX + HOPS * ledger.link_seconds
            and (request.answered == NEVER or (request.error or '').startswith(LOST_SESSION_ERRORS))
            and any(stop.start <= request.ended <= stop.end + EDGE_SECONDS for stop in _absences_of_its_nodes(ledger, request, Cause.STOP)))


def _found_callee_finishing(ledger: Ledger, call: Request) -> bool:
    """At the end of a drain, a session gets no more calls. It stays open until it has had a pause between its own requests."""
    if not call.callee or not (call.error or '').startswith(NO_CALLEE_ERRORS) or call.answered - call.sent > WAIT_SECONDS_MAX:
        return False
    busy_until = call.answered  # A busy node can read a call seconds after it was sent.
    for request in ledger.quiet.requests:
        if request.visit is call.callee and request.sent <= busy_until + SILENCE_SECONDS:
            busy_until = max(busy_until, request.answered)
    return busy_until > call.callee.ended - EDGE_SECONDS


def _found_callee_stopping(ledger: Ledger, call: Request) -> bool:
    """The noisy callee can have open invocations for the whole drain."""
    stops = (stop for stop in ledger.absences if stop.cause is Cause.STOP and call.callee and stop.node == call.callee.node)
    return (call.error or '').startswith(NO_CALLEE_ERRORS) and any(stop.start <= call.answered <= stop.end for stop in stops)


def _waited_for_large_messages(ledger: Ledger, request: Request) -> bool:
    """Nodes never split a message. A task that waits too long for its runner, or a durable event for its replica, gets a temporary error."""
    return (0 < request.answered - request.sent - WAIT_SECONDS_MAX <= _hops(request) * ledger.link_seconds
            and (request.error is None or _has_timed_out(request))
            and _met_a_busy_link(ledger, request))


def _met_a_busy_link(ledger: Ledger, request: Request) -> bool:
    """If all links are throttled, a stored message can meet any of them. One slow link must not hold up the other nodes."""
    if any(slow.start <= request.answered and request.sent <= slow.end for slow in _absences_of_its_nodes(ledger, request, Cause.SLOW_LINK)):
        return True
    nodes = {node for session in request.sessions for node in session.nodes}
    is_direct = request.action is Action.CALL and request.visit.node is not None
    return any(request.sent - 1 < second <= request.answered and (node in nodes or not is_direct) for node, second in ledger.busy_links)


def _has_timed_out(request: Request) -> bool:
    return (request.error or '').startswith(TIMEOUT_ERRORS.get(request.action, ()))


def _hops(request: Request) -> int:
    return TASK_HOPS if request.action is Action.TASK else HOPS
