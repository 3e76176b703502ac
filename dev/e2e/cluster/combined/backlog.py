"""How much a realm had sent to one of its clients, and the client had not read yet. A node's queue for that client holds at most this much."""

import bisect
import collections
import itertools

from e2e.cluster.combined.ledger import Action, Request, Traffic, Visit

MESSAGE_OVERHEAD_BYTES = 100
SILENCE_SECONDS = 10
"""If a reader has got no event for this long, the older ones have been dropped, and are in no queue."""


class Backlogs:
    def __init__(self, traffic: Traffic) -> None:
        self._streams, self._visits = traffic.streams, traffic.visits
        events = sorted(itertools.chain(*traffic.streams.values()), key=lambda event: event.sent)
        self._sent = [event.sent for event in events]
        self._totals = list(itertools.accumulate((event.size + MESSAGE_OVERHEAD_BYTES for event in events), initial=0))
        self._calls: dict[Visit, list[Request]] = collections.defaultdict(list)
        for request in traffic.requests:
            if request.action in (Action.CALL, Action.TASK):
                self._calls[request.callee or request.visit].append(request)

    def bytes_around(self, reader: Visit, second: int) -> int:
        """Counts what was sent by the end of the next second, and was unread at the start of this one."""
        start, end = second, second + 2
        calls = (call for call in self._calls.get(reader, []) if call.sent <= end and start <= _unread_until(call))
        return self._event_bytes(reader, start, end) + sum(call.size + MESSAGE_OVERHEAD_BYTES for call in calls)

    def bytes_on_node(self, node: str | None, second: int) -> int:
        return sum(self.bytes_around(visit, second) for visit in self._visits if visit.node == node and visit.ended >= second)

    def _event_bytes(self, reader: Visit, start: int, end: int) -> int:
        unread_since = max(reader.subscribed, start - SILENCE_SECONDS)
        if recent := [second for second in range(start - SILENCE_SECONDS, start) if second in reader.progress]:
            stream, number = reader.progress[recent[-1]]
            unread_since = self._streams[stream][number].sent
        return max(0, self._totals[bisect.bisect(self._sent, end)] - self._totals[bisect.bisect(self._sent, unread_since)])


def _unread_until(call: Request) -> float:
    if call.callee and call.has_taken_effect:
        return call.invoked  # A task is acknowledged before that.
    return min(call.answered, call.visit.ended)
