"""What publishers were promised, and what readers got. Events are numbered in the order in which they were sent."""

import dataclasses
import threading


@dataclasses.dataclass
class Account:
    """The events that one follower, consumer or bridge is owed."""

    name: str
    first: int | None = None  # None: it is owed nothing
    received: set[int] = dataclasses.field(default_factory=set)


class Ledger:
    """Knows nothing of how the product works. Any thread may use it."""

    def __init__(self) -> None:
        self.sent = 0
        self.acknowledged: set[int] = set()
        self.released: set[int] = set()  # destroyed on request, or sent while no history existed
        self.deleted_from_history: set[int] = set()
        self.deleted_with_realm: set[int] = set()
        self._lock = threading.Lock()

    def send(self) -> int:
        """Returns the number of a new event."""
        with self._lock:
            self.sent += 1
            return self.sent - 1

    def open(self, account: Account) -> None:
        """The reader is owed the events that are sent from now on, and no earlier ones."""
        account.first = self.sent

    def release(self, kept: frozenset[int] = frozenset()) -> None:
        """Of the events that have been sent so far, readers are owed only the kept ones."""
        self.released |= set(range(self.sent)) - kept

    def missing(self, account: Account, before: int) -> list[int]:
        """The acknowledged events below a number that a reader is owed and has not received."""
        if account.first is None:
            return []
        return sorted((set(range(account.first, before)) & self.acknowledged) - self.released - account.received)
