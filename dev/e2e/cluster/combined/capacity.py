"""The limits that the manual documents, with their default values. Below them, even a busy realm loses nothing."""

import functools

from e2e.cluster.combined.backlog import STORED, Backlogs, Link
from e2e.cluster.combined.causes import RECOVERY_SECONDS
from e2e.cluster.combined.ledger import Ledger, Request, Traffic, Visit

OUTBOUND_SOFT_BYTES = 8 * 2**20
OUTBOUND_HARD_BYTES = 16 * 2**20
MAILBOX_BYTES = 64 * 2**20
LINK_QUEUE_BYTES = 16 * 2**20
RESULT_QUEUE_BYTES = 4 * LINK_QUEUE_BYTES
OUTBOUND_SHARE, LINK_POOL_SHARE, STORE_SHARE = 1 / 4, 1 / 3, 3 / 32
"""Shares of the heap: for all queues to clients, for all queues between nodes, and for the smallest holder of stored messages."""
QUEUE_SHARE = 3 / 4
"""A queue between nodes can take this much of what the other queues leave."""
REFUSALS = ('wamp.error.unavailable', 'starling.error.limit_exceeded')


class Capacity:
    """Says whether one realm's traffic had reached a limit."""

    def __init__(self, ledger: Ledger, traffic: Traffic) -> None:
        self._ledger, self._backlogs = ledger, Backlogs(traffic)
        self._of_reader = functools.cache(self._backlogs.of_reader)
        self._of_node = functools.cache(self._backlogs.of_node)
        self._of_relay = functools.cache(self._backlogs.of_relay)
        self._of_store = functools.cache(self._backlogs.of_store)
        self._of_links = functools.cache(self._count_links)

    def may_drop_events(self, publisher: Visit, reader: Visit, second: int) -> bool:
        """A relayed session counts the waiting messages of all sessions on its link as its own backlog."""
        own = self._of_relay((reader.node, reader.relay), second) if reader.relay else self._of_reader(reader, second)
        return ((reader.has_overflowed and own >= OUTBOUND_SOFT_BYTES)
                or own >= MAILBOX_BYTES
                or self._is_full((publisher.node, reader.node), second, LINK_QUEUE_BYTES))

    def may_disconnect(self, reader: Visit) -> bool:
        """Looks back a few seconds, because a client reads what is on its way before it sees the end."""
        for second in range(int(reader.ended) - RECOVERY_SECONDS, int(reader.ended)):
            own = self._of_reader(reader, second)
            if own >= OUTBOUND_HARD_BYTES:
                return True
            if own >= OUTBOUND_SOFT_BYTES and self._of_node(reader.node, second) >= OUTBOUND_SHARE * self._ledger.heap_bytes:
                return True
        return False

    def is_exceeded_by(self, request: Request) -> bool:
        return any(self._may_fail(request, second) for second in range(int(request.sent), int(request.answered) + 1))

    def _may_fail(self, request: Request, second: int) -> bool:
        if request.action in STORED:
            is_short = self._of_store(request.action, second) >= STORE_SHARE * self._ledger.heap_bytes
            return (is_short and (request.error or '').startswith(REFUSALS)) or self._are_all_full(request.visit.node, second)
        caller, callee = request.visit, request.callee
        return callee is not None and (
            self._of_reader(callee, second) >= OUTBOUND_SOFT_BYTES
            or any(self._is_full(link, second, LINK_QUEUE_BYTES) for link in [(caller.relay, caller.node), (caller.node, callee.node)])
            or any(self._is_full(link, second, RESULT_QUEUE_BYTES) for link in [(callee.node, caller.node), (caller.node, caller.relay)]))

    def _are_all_full(self, sender: str | None, second: int) -> bool:
        links = [link for link in self._of_links(second) if link[0] == sender]
        return bool(links) and all(self._is_full(link, second, LINK_QUEUE_BYTES) for link in links)

    def _is_full(self, link: Link, second: int, limit: int) -> bool:
        links = self._of_links(second)
        if link not in links:
            return False
        others = max(sum(size for other, size in links.items() if node in other and other != link) for node in link)
        return links[link] >= min(limit, QUEUE_SHARE * (LINK_POOL_SHARE * self._ledger.heap_bytes - others))

    def _count_links(self, second: int) -> dict[Link, int]:
        """The quiet realm has a client on every node."""
        nodes = {visit.node for visit in self._ledger.quiet.visits if visit.ended >= second}
        return self._backlogs.of_links(nodes, second)
