"""NATS servers with JetStream in place of the nodes of ``durability``, so that ``dev/run durability`` compares the two."""

import contextlib
import json
import os
import socket
import subprocess
import time

from e2e.cluster.traffic import ATTEMPT, BROKEN

COMMAND = os.environ.get('NATS_SERVER', 'nats-server')
STREAM, SUBJECT = 'ORDERS', 'com.example.orders'
CLIENT_PORT, CLUSTER_PORT = 4222, 6222
STARTUP_DEADLINE = 60


class Server:
    """One of the servers on some machines, with its default settings. It works when most of them have started."""

    def __init__(self, machine, machines):
        self.name, self.machine, self.process = machine.name, machine, None
        self._data = machine.disk.path / 'data'
        self._arguments = machine.command(
            COMMAND, '-js', '-sd', self._data, '-n', self.name, '-l', machine.log_file, '-a', machine.address, '-p', str(CLIENT_PORT),
            '--cluster_name', 'trial', '--cluster', f'nats://{machine.address}:{CLUSTER_PORT}',
            '--routes', ','.join(f'nats://{one.address}:{CLUSTER_PORT}' for one in machines))

    def start(self):
        self.process = subprocess.Popen(self._arguments, stdin=subprocess.DEVNULL)

    def ask(self, question, text):
        """Returns the answer to a question about JetStream."""
        with self.client() as connection:
            connection.send(f'$JS.API.{question}', text, 'asked')
            answer = json.loads(connection.receive()[2] or '{"error": "nobody is there"}')
            assert 'error' not in answer, answer
            return answer

    def is_whole(self):
        """Whether all servers have what was published."""
        state = self.ask(f'STREAM.INFO.{STREAM}', '')['cluster']
        return state.get('leader') and all(copy['current'] and not copy.get('offline') for copy in state['replicas'])

    def has_room_again(self):
        """It does not go on by itself after its disk was full."""
        self.kill()
        self.start()

    def files(self):
        """Those that messages are in."""
        return list(self._data.glob(f'jetstream/*/streams/{STREAM}/msgs/*'))

    @contextlib.contextmanager
    def client(self):
        with self.machine.within(lambda: socket.create_connection((self.machine.address, CLIENT_PORT), ATTEMPT)) as connection:
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            yield Client(connection)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def __exit__(self, *_):
        if self.process:
            self.kill()


def start(servers):
    """With a stream that has a copy on each, and takes a message that comes again within two minutes for the same."""
    for server in servers:
        server.start()
    stream = {'name': STREAM, 'subjects': [SUBJECT], 'num_replicas': 3, 'storage': 'file', 'duplicate_window': 120_000_000_000}
    deadline = time.monotonic() + STARTUP_DEADLINE
    while True:
        try:
            return servers[0].ask(f'STREAM.CREATE.{STREAM}', json.dumps(stream))
        except BROKEN:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.1)


class Client:
    """Publishes texts, or reads them."""

    def __init__(self, connection):
        self._socket, self._lines = connection, connection.makefile('rb')
        self.inbox = f'_INBOX.{id(self)}.{time.monotonic_ns()}'
        self.write('CONNECT {"verbose": false, "headers": true, "no_responders": true}', f'SUB {self.inbox}.* 1', 'PING')
        while (line := self._line()) != 'PONG':
            assert line.startswith('INFO'), line

    def write(self, *lines):
        self._socket.sendall(''.join(f'{line}\r\n' for line in lines).encode())

    def _line(self):
        line = self._lines.readline()
        if not line:
            raise ConnectionError('the server has closed the connection')
        return line.decode().rstrip()

    def send(self, subject, text, reply, name=''):
        header = f'NATS/1.0\r\nNats-Msg-Id: {name}\r\n\r\n' if name else 'NATS/1.0\r\n\r\n'
        self.write(f'HPUB {subject} {self.inbox}.{reply} {len(header)} {len(header) + len(text)}', header + text)

    def receive(self):
        """The subject of the next message, where to answer it, and its text."""
        while not (line := self._line()).startswith(('MSG', 'HMSG')):
            assert not line.startswith('-ERR'), line
            if line == 'PING':
                self.write('PONG')
        kind, subject, _, *reply, length = line.split()
        octets = self._lines.read(int(length) + 2)[:-2]
        header = int(reply.pop()) if kind == 'HMSG' else 0
        return subject, ''.join(reply), octets[header:].decode()

    def publish(self, name, text):
        self.send(SUBJECT, text, name, name)

    def answer(self):
        """The name of the next publication that was answered, and why it was refused, or None."""
        subject, _, text = self.receive()
        error = json.loads(text).get('error') if text else {'description': 'nobody is there'}
        return subject.rsplit('.', 1)[1], error and error['description']

    def follow(self, place):
        """Yields the texts behind a place, or all, each with its id and the place behind it."""
        return ((text, (number, text), number) for text, number, _ in self._read(place or 0))

    def stored(self):
        """Yields all texts that there are, each with its id."""
        for text, number, pending in self._read(0):
            yield text, number
            if not pending:
                return

    def _read(self, behind):
        """Yields texts with their numbers, and how many follow. It fails when one was lost on its way here."""
        here, expected = f'{self.inbox}.stored.here', 1
        self.write(f'SUB {here} 2')
        reader = {'deliver_subject': here, 'ack_policy': 'none', 'deliver_policy': 'by_start_sequence', 'opt_start_seq': behind + 1}
        self.send(f'$JS.API.CONSUMER.CREATE.{STREAM}', json.dumps({'stream_name': STREAM, 'config': reader}), 'asked')
        while True:
            subject, reply, text = self.receive()
            if subject != SUBJECT:
                assert text and 'error' not in json.loads(text), text
                continue
            number, delivered, _, pending = map(int, reply.split('.')[-4:])
            assert delivered == expected, reply
            expected += 1
            yield text, number, pending
