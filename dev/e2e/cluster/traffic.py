"""Clients that publish and follow all the time, whatever becomes of their servers, and what they have seen."""

import collections
import contextlib
import random
import threading
import time

from harness.wire import Closed

ATTEMPT = 3  # seconds that a server has to answer
BROKEN = (Closed, OSError, AssertionError)  # what a client sees of a server in trouble
OPEN = 32  # the most publications that wait for an answer
BYTES = 256
VISIT = 1  # seconds after which a client tries its own server again


class Regular(threading.Thread):
    """A client of one server. It goes to another one while that does not work."""

    def __init__(self, home, servers):
        super().__init__(name=home.name, daemon=True)
        self.home, self.servers = home, servers
        self.connections = 0
        self.choices = random.Random(random.random())  # Threads would draw from a shared generator in any order.
        self.ends = threading.Event()

    def run(self):
        while not self.ends.is_set():
            self._visit(self.home, float('inf'))
            self._visit(self.choices.choice([server for server in self.servers if server is not self.home]), time.monotonic() + VISIT)
            self.ends.wait(0.05)

    def _visit(self, server, until):
        with contextlib.suppress(*BROKEN), server.client() as client:
            self.connections += 1
            self.work(client, server, lambda: time.monotonic() < until and not self.ends.is_set())


class Publisher(Regular):
    """Publishes 1, 2, 3, ... and repeats what has no answer when a connection breaks. What is refused it gives up."""

    def __init__(self, home, servers, rate):
        super().__init__(home, servers)
        self.acknowledged = []
        self.at_home = 0  # how many of them its own server has acknowledged
        self.refused = collections.Counter()
        self._rate, self._sent, self._open = rate, 0, []
        self._hurry = threading.Semaphore(0)

    def hurry(self):
        """Leaves out some pauses, so that what happens next happens in the middle of publications."""
        self._hurry.release(8)

    def work(self, client, server, stays):
        while stays():
            if not self._open:
                self._open = [f'{self.name}-{self._sent + number}' for number in range(self.choices.randint(1, OPEN))]
                self._sent += len(self._open)
            pause = len(self._open) / self._rate
            for name in self._open:
                client.publish(name, f'{name} {self.connections} '.ljust(BYTES, '.'))
            while self._open:
                self._answered(server, *client.answer())
            self._hurry.acquire(timeout=min(pause, ATTEMPT / 2))

    def _answered(self, server, name, refusal):
        self._open.remove(name)
        if refusal:
            self.refused[refusal] += 1
        else:
            self.acknowledged.append(name)
            self.at_home += server is self.home


class Reading:
    """What somebody has read, in which order."""

    def __init__(self):
        self.names = set()
        self.twice = 0  # publications that were repeated, and not recognised
        self.again = 0  # events that came once more
        self.late = []  # behind a later one of their publisher
        self.disordered = []  # behind a later one that went through the same connection
        self._ids, self._latest = set(), collections.defaultdict(int)

    def take(self, text, event_id):
        name, connection, padding = text.split()
        assert len(text) == BYTES and not padding.strip('.'), text
        if event_id in self._ids:
            self.again += 1
        elif name in self.names:
            self.twice += 1
        else:
            publisher, number = name.split('-')
            for source, early in ((publisher, self.late), ((publisher, connection), self.disordered)):
                if int(number) < self._latest[source]:
                    early.append(name)
                self._latest[source] = max(int(number), self._latest[source])
        self._ids.add(event_id)
        self.names.add(name)


class Follower(Regular):
    """Reads all events, and goes on behind the last one when a connection breaks."""

    def __init__(self, home, servers):
        super().__init__(home, servers)
        self.reading = Reading()
        self._place = None

    def work(self, client, _, stays):
        for text, event_id, place in client.follow(self._place):
            self.reading.take(text, event_id)
            self._place = place
            if not stays():
                return
