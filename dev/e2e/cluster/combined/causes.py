"""Which nodes the operator had disturbed, and when."""

from collections.abc import Collection

from e2e.cluster.combined.ledger import Cause, Ledger, Request

RECOVERY_SECONDS = 7
"""A cause keeps its effect for this long after its end."""
EDGE_SECONDS = 3
"""A session is owed nothing in its last seconds, and no events from other nodes in its first ones."""
FAILURES = (Cause.KILL, Cause.PAUSE)


def is_affected(ledger: Ledger, kinds: Collection[Cause], nodes: Collection[str], start: float, end: float) -> bool:
    """Returns whether the time touches such a cause on one of the nodes, or the recovery from it."""
    return any(each.cause in kinds and each.node in nodes and each.start <= end and start <= each.end + RECOVERY_SECONDS for each in ledger.absences)


def precedes_disk_loss(ledger: Ledger, request: Request) -> bool:
    losses = (absence for absence in ledger.absences if absence.loses_disk and absence.node == request.visit.node)
    return any(request.sent <= loss.end and loss.start <= request.answered + EDGE_SECONDS for loss in losses)


def lacked_nodes(ledger: Ledger, needed: int, start: float, end: float) -> bool:
    """Returns whether too few nodes were working in this time, or shortly before. A node outside a cluster needs no other."""
    def working(time: float) -> int:
        serving = [0, *(count for since, count in ledger.serving if since <= time)][-1]
        return serving - sum(pause.start <= time <= pause.end for pause in pauses)

    start -= RECOVERY_SECONDS
    pauses = [absence for absence in ledger.absences if absence.cause is Cause.PAUSE]
    changes = [*(since for since, _ in ledger.serving), *(pause.start for pause in pauses)]
    fewest = min(working(time) for time in [start, *changes] if start <= time <= end)
    return fewest < min(needed, max((count for _, count in ledger.serving), default=0))
