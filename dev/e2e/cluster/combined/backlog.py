"""How much a realm had sent, and its receivers had not read yet. The nodes' queues hold at most this much.

Each figure counts what was sent by the end of the next second, and was unread at the start of the given one.
"""

import bisect
import collections
import itertools
from collections.abc import Collection, Iterator

from e2e.cluster.combined.ledger import Action, Request, Traffic, Visit

MESSAGE_OVERHEAD_BYTES = 200
SILENCE_SECONDS = 10
"""If a reader has got no event for this long, the older ones have been dropped, and are in no queue."""
STORED = (Action.DURABLE_EVENT, Action.RETAINED_EVENT, Action.TASK)

Link = tuple[str | None, str | None]
"""The sending and the receiving node."""


class Backlogs:
    def __init__(self, traffic: Traffic) -> None:
        self._streams, self._visits = traffic.streams, traffic.visits
        self._events = sorted(itertools.chain(*traffic.streams.values()), key=lambda event: event.sent)
        self._sent = [event.sent for event in self._events]
        self._totals = list(itertools.accumulate((event.size + MESSAGE_OVERHEAD_BYTES for event in self._events), initial=0))
        self._stored = [request for request in traffic.requests if request.action in STORED]
        self._calls: dict[Visit, list[Request]] = collections.defaultdict(list)
        for request in traffic.requests:
            if request.callee:
                self._calls[request.visit if request.result_size else request.callee].append(request)

    def of_reader(self, reader: Visit, second: int) -> int:
        return self._event_bytes(reader, second) + sum(map(_bytes, self._unread_calls(reader, second)))

    def of_node(self, node: str | None, second: int) -> int:
        return sum(self.of_reader(visit, second) for visit in self._visits if node in visit.nodes and visit.ended >= second)

    def of_relay(self, link: Link, second: int) -> int:
        """The sessions that one link relays share each waiting event's payload."""
        readers = [visit for visit in self._visits if (visit.node, visit.relay) == link and visit.ended >= second]
        shared = max((self._event_bytes(reader, second) for reader in readers), default=0)
        deliveries = sum(len(self._unread_events(reader, second)) for reader in readers)
        return shared + deliveries * MESSAGE_OVERHEAD_BYTES + sum(_bytes(call) for reader in readers for call in self._unread_calls(reader, second))

    def of_links(self, nodes: Collection[str | None], second: int) -> dict[Link, int]:
        """An event crosses a link once for all subscribers of a node, but once more for each relayed one, and for its replica."""
        links: dict[Link, int] = collections.defaultdict(int)
        events: dict[str | None, int] = collections.defaultdict(int)
        for reader in (visit for visit in self._visits if visit.ended >= second):
            events[reader.node] = max(events[reader.node], self._event_bytes(reader, second))
            if reader.relay:
                links[reader.node, reader.relay] += self.of_reader(reader, second)
            for call in self._unread_calls(reader, second):
                sender = call.sessions[-1] if call.result_size else call.visit
                links[sender.node, reader.node] += _bytes(call)
                if sender.relay:
                    links[sender.relay, sender.node] += _bytes(call)
        for latest in self._events[:bisect.bisect(self._sent, second + 2)][-1:]:
            for node, size in events.items():
                links[latest.visit.node, node] += size
        for request in self._stored:
            if request.sent <= second + 2 and second <= max(request.ended, request.sent + SILENCE_SECONDS):
                for link in itertools.product(nodes if request.action is Action.TASK else [request.visit.node], nodes):  # Any node can be the runner.
                    links[link] += _bytes(request)
        return {(sender, receiver): size for (sender, receiver), size in links.items() if sender != receiver}

    def of_store(self, action: Action, second: int) -> int:
        """Tasks and retained events stay in memory, and durable events only until they are on disk."""
        kept = (request for request in self._stored if request.action is action and request.sent <= second + 2)
        return sum(_bytes(request) for request in kept if action is not Action.DURABLE_EVENT or second <= request.ended)

    def _unread_calls(self, reader: Visit, second: int) -> Iterator[Request]:
        return (call for call in self._calls.get(reader, []) if call.sent <= second + 2 and second <= _unread_until(call))

    def _event_bytes(self, reader: Visit, second: int) -> int:
        unread = self._unread_events(reader, second)
        return max(0, self._totals[unread.stop] - self._totals[unread.start])

    def _unread_events(self, reader: Visit, second: int) -> range:
        unread_since = max(reader.subscribed, second - SILENCE_SECONDS)
        if recent := [earlier for earlier in range(second - SILENCE_SECONDS, second) if earlier in reader.progress]:
            stream, number = reader.progress[recent[-1]]
            unread_since = self._streams[stream][number].sent
        return range(bisect.bisect(self._sent, unread_since), bisect.bisect(self._sent, second + 2))


def _bytes(request: Request) -> int:
    return request.size + request.result_size + MESSAGE_OVERHEAD_BYTES


def _unread_until(call: Request) -> float:
    if call.has_taken_effect and not call.result_size:
        return call.invoked  # A task is acknowledged before that.
    return call.ended
