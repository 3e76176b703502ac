"""Numbered events that are published on one node and counted on others, on bare sockets: a library would take the nodes' processors."""

import concurrent.futures
import threading
import time

from e2e.network.hosts import REALM
from e2e.network.sites import DURABLE, until
from harness.wire import EVENT, MSGPACK, PING, PONG, PUBLISH, PUBLISHED, RawSocket, Session
from e2e.network.work import ANSWER_DEADLINE

FILLING = 'x' * 64
TICK = 0.02
OUTAGE_MAX = 24 * 3600
BURST = 1000  # the most events that are sent at once


class PatientSocket(RawSocket):
    """Answers pings while it waits."""

    def read_frame(self, deadline=ANSWER_DEADLINE):
        while (frame := super().read_frame(max(deadline, ANSWER_DEADLINE)))[0] == PING:
            self.write(self.frame(frame[1], PONG))
        return frame


def client(host):
    return Session(PatientSocket(host.address('raw-unix'), MSGPACK), REALM)


def publish(session, topic, numbers):
    """Publishes at once; returns when events of a durable topic are on disk."""
    options = {'acknowledge': True} if topic.startswith(DURABLE) else {}
    session.connection.write(b''.join(session.connection.encode([PUBLISH, session.next(), options, topic, [it, FILLING]]) for it in numbers))
    for _ in numbers if options else ():
        answer = session.receive()
        assert answer[0] == PUBLISHED or answer[4] == 'starling.error.deferred', answer


def _beside(work, *arguments):
    """Returns the future of work on a thread that does not hold up the end of the process."""
    future = concurrent.futures.Future()

    def run():
        try:
            future.set_result(work(*arguments))
        except Exception as failure:
            future.set_exception(failure)
    threading.Thread(target=run, daemon=True).start()
    return future


class Tally:
    """What a subscriber gets of the numbers 1, 2, 3, ..."""

    def __init__(self, host, topic):
        self.name = host.name
        self.latest = self.skipped = self.twice = 0
        self._is_durable = topic.startswith(DURABLE)
        session = client(host)
        session.subscribe(topic, **{'x_after': 'now'} if self._is_durable else {})
        self._counting = _beside(self._count, session)

    def _count(self, session):
        with session:
            while True:
                message = session.receive(OUTAGE_MAX)
                assert message[0] == EVENT, message
                number = message[4][0]
                if number <= self.latest:
                    self.twice += 1
                else:
                    if self.latest or self._is_durable:  # Live events come once the other nodes know of the subscriber.
                        self.skipped += number - self.latest - 1
                    self.latest = number

    def has(self, number):
        if self._counting.done():
            self._counting.result()
        return self.latest >= number


class Stream:
    """Publishes so many events a second on a node, which have to arrive on others."""

    def __init__(self, topic, rate, source, *destinations):
        self.topic, self.sent = topic, 0
        self.tallies = [Tally(host, topic) for host in destinations]
        self._ends = threading.Event()
        self._publishing = _beside(self._publish, client(source), rate)

    def _publish(self, session, rate):
        with session:
            begun = time.monotonic()
            while not self._ends.wait(TICK):
                due = min(int((time.monotonic() - begun) * rate), self.sent + BURST)
                publish(session, self.topic, range(self.sent + 1, due + 1))
                self.sent = due

    def flows(self, deadline=3 * ANSWER_DEADLINE):
        """Waits until an event that is published from now on has arrived everywhere; returns how many seconds that took."""
        return self._arrival(self.sent + 1, deadline)

    def _arrival(self, number, deadline):
        def has_arrived():
            if self._publishing.done():
                self._publishing.result()
            return all(tally.has(number) for tally in self.tallies)
        return until(has_arrived, f'event {number} of {self.topic}', deadline)

    def end(self, deadline=3 * ANSWER_DEADLINE, may_repeat=False):
        """Fails unless all events arrive everywhere, in order and once; returns a line that tells so."""
        self._ends.set()
        self._publishing.result()
        self._arrival(self.sent, deadline)
        skipped, twice = sum(tally.skipped for tally in self.tallies), sum(tally.twice for tally in self.tallies)
        assert not skipped and (may_repeat or not twice), f'of {self.sent} events of {self.topic}, {skipped} were skipped, and {twice} came twice or late'
        return f"{self.topic}: all {self.sent:,} events arrived at {', '.join(tally.name for tally in self.tallies)}, in order, {twice or 'none'} twice"
