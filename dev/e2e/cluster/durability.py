"""Nodes with a topic on disk, and their clients, for ``trial``."""

import concurrent.futures
import contextlib
import os
import re

from harness.node import Node
from e2e.network.hosts import CLUSTER_PORT
from harness.toolchain import SMALL_NODE
from e2e.cluster.traffic import ATTEMPT
from harness.wire import ERROR, EVENT, PUBLISH, PUBLISHED, RESULT, RawSocket, Session, http_get

REALM, TOPIC = 'orders', 'com.example.orders'
USER, PASSWORD = 'shop', 'open sesame'
REALMS = f"""[{{uri: {REALM}, authmethods: [ticket], event_history: [{{uri: {TOPIC}, durable: true}}],
    users: [{{username: {USER}, password: {PASSWORD}}}], sources: [{{usernames: all, authmethod: ticket}}],
    grants: [{{permissions: [wamp.publish, wamp.subscribe, wamp.call], roles: all, uri: "", match: prefix}}]}}]"""
PAGE = 1_000


class Server(Node):
    """One of the nodes on some machines."""

    def __init__(self, machine, machines):
        super().__init__(
            data=machine.disk.path / 'data', realms=REALMS, node__name=machine.name, security__pbkdf_iterations=5_000, security__argon_memory='1MiB',
            cluster__name='trial', cluster__secret='for-the-machines-of-this-trial', cluster__join=f"[{', '.join(one.address for one in machines)}]",
            listeners__cluster__bind=f'{machine.address}:{CLUSTER_PORT}', cluster__link__silence='1s')
        self.name, self.machine, self.log_file, self._members = machine.name, machine, machine.log_file, len(machines)
        self.java_options, self.wrapper = os.environ.get('STARLING_JAVA_OPTS', SMALL_NODE), machine.command()

    def is_whole(self):
        """Whether it is linked to all others."""
        return float(re.search(rb'^starling_cluster_members\{.*state="up".*} (.+)', self._metrics(), re.MULTILINE)[1]) == self._members

    def has_copies(self):
        """Whether its events are on as many nodes as they shall be, for all it knows."""
        return not re.search(rb'^starling_alarm\{.*name="event_copies_missing"', self._metrics(), re.MULTILINE)

    def _metrics(self):
        return self.machine.within(lambda: http_get(self.address('admin-http'), '/metrics'))[2]

    def files(self):
        """Those that events are in."""
        return [file for file in (self.data / 'events').rglob('*') if re.fullmatch(r'(log|index)-\w+|superblock', file.name)]

    @contextlib.contextmanager
    def client(self):
        with RawSocket(self.settings['listeners.raw-unix.bind']) as connection:
            yield Client(connection)


def start(servers):
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(Server.start, servers))


class Client:
    """Publishes texts, or reads them."""

    def __init__(self, connection):
        self._session = Session.log_in(connection, REALM, USER, 'ticket', secret=PASSWORD, deadline=ATTEMPT)
        self._waiting = {}

    def publish(self, name, text):
        request = self._session.next()
        self._waiting[request] = name
        self._session.send(PUBLISH, request, {'acknowledge': True, 'x_id': name}, TOPIC, [text])

    def answer(self):
        """The name of the next publication that was answered, and why it was refused, or None."""
        answer = self._session.receive(ATTEMPT)
        if answer[0] == PUBLISHED:
            return self._waiting.pop(answer[1]), None
        assert answer[0] == ERROR, answer
        return self._waiting.pop(answer[2]), answer[4]

    def follow(self, place):
        """Yields the texts behind a place, or all, each with its id and the place behind it."""
        self._session.subscribe(TOPIC, x_after=place or 'earliest')
        while True:
            event = self._session.receive(ATTEMPT)
            assert event[0] == EVENT, event
            yield event[4][0], event[2], event[3]['x_place']

    def stored(self):
        """Yields all texts that there are, each with its id."""
        history, place = self._session.subscribe(TOPIC), 'earliest'
        while True:
            self._session.call('wamp.subscription.get_events', [history], {'limit': PAGE, 'after_place': place})
            while (answer := self._session.receive(30))[0] == EVENT:
                pass
            assert answer[0] == RESULT, answer
            if not answer[3][0]:
                return
            yield from ((event['args'][0], event['publication']) for event in answer[3][0])
            place = answer[4]['place']
