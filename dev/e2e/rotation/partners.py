"""Servers that accept two generations of credentials, until the old one is revoked. Each broker and the database also demand a client certificate."""

import base64
import contextlib
import hmac
import http.server
import json
import pathlib
import socket
import subprocess
import threading

import pika

from e2e.postgres.database import Database
from e2e.rabbitmq.broker import Broker
from e2e.rotation.generation import Generation, authorities
from harness import kafka_broker
from harness.polling import until
from harness.terminal import free_ports

KAFKA = '''
listeners=PLAINTEXT://127.0.0.1:{0},CONTROLLER://127.0.0.1:{1},STEADY://127.0.0.1:{2},RENAMED://127.0.0.1:{3}
advertised.listeners=PLAINTEXT://127.0.0.1:{0},STEADY://localhost:{2},RENAMED://localhost:{3}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,STEADY:SASL_SSL,RENAMED:SASL_SSL
offsets.topic.num.partitions=1
sasl.enabled.mechanisms=PLAIN
ssl.keystore.type=PEM
ssl.keystore.location=server.pem
ssl.truststore.type=PEM
ssl.truststore.location=clients.pem
listener.name.steady.ssl.client.auth=required
listener.name.renamed.ssl.client.auth=required
listener.name.steady.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_steady="{password}";
listener.name.renamed.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required {users};
'''
ESTABLISHED = '01'


class RotatingKafka:
    """One listener has a user for each generation. The other has the user `steady`, whose password changes at the revocation."""

    def __init__(self, folder: pathlib.Path, old: Generation, new: Generation) -> None:
        self._folder, self._new = folder, new
        self._ports = free_ports(4)
        self.ports = {'steady': self._ports[2], 'renamed': self._ports[3]}
        self._command = kafka_broker.prepare(folder, self._ports[0], self._ports[1])
        self._process = self._start(old, new)

    def _start(self, *accepted: Generation) -> subprocess.Popen[bytes]:
        users = ' '.join(f'user_{each.user}="{each.password}"' for each in accepted)
        with open(self._folder / 'server.properties', 'a', encoding='utf-8') as properties:
            properties.write(KAFKA.format(*self._ports, password=accepted[0].password, users=users))
        (self._folder / 'server.pem').write_text(accepted[0].read('server.key') + accepted[0].read('server.crt'), encoding='utf-8')
        (self._folder / 'clients.pem').write_text(authorities(*accepted), encoding='utf-8')
        with open(self._folder / 'kafka.log', 'ab') as log:
            return subprocess.Popen(self._command, cwd=self._folder, stdout=log, stderr=log)

    def await_start(self) -> None:
        def is_ready() -> bool:
            assert self._process.poll() is None, (self._folder / 'kafka.log').read_text(encoding='utf-8')
            with contextlib.suppress(OSError), socket.create_connection(('127.0.0.1', self._ports[0])):
                return True
            return False
        until(is_ready, 'Kafka starts')

    def clients(self, listener: str) -> set[str]:
        """Returns the addresses of the open connections."""
        rows = [line.split() for table in pathlib.Path('/proc/net').glob('tcp*') for line in table.read_text(encoding='utf-8').splitlines()]
        return {row[2] for row in rows if row[1].endswith(f':{self.ports[listener]:04X}') and row[3] == ESTABLISHED}

    def revoke(self) -> None:
        """Restarts the broker, with a certificate from the new authority."""
        self._process.terminate()
        self._process.wait(120)
        self._process = self._start(self._new)
        self.await_start()

    def close(self) -> None:
        self._process.kill()
        self._process.wait()


class RotatingRabbit(Broker):
    """Copies each body from the queue `out` to the queue `back`, because a node skips its own messages."""

    def __init__(self, old: Generation, new: Generation) -> None:
        super().__init__()
        self._old, self._new = old, new

    def start(self) -> None:
        (self.home / 'clients.pem').write_text(authorities(self._old, self._new), encoding='utf-8')
        file = self.home / 'rabbitmq.conf'
        strict = file.read_text(encoding='utf-8').replace('verify_none', 'verify_peer').replace('peer_cert = false', 'peer_cert = true')
        file.write_text(f'{strict}ssl_options.cacertfile = {self.home}/clients.pem\n', encoding='utf-8')
        super().start()
        self.control('await_startup')
        for each in (self._old, self._new):
            self.control('add_user', each.user, each.password)
            self.control('set_permissions', each.user, '.*', '.*', '.*')
        channel = self.channel()
        for queue in ('out', 'back'):
            channel.queue_declare(queue, durable=True)

        def echo() -> None:
            with contextlib.suppress(pika.exceptions.AMQPConnectionError):  # The broker is killed at the end.
                for _, _, body in channel.consume('out', auto_ack=True):
                    channel.basic_publish('', 'back', body)
        threading.Thread(target=echo, daemon=True).start()

    def revoke(self) -> None:
        (self.home / 'clients.pem').write_text(authorities(self._new), encoding='utf-8')
        self.control('eval', 'ssl:clear_pem_cache().')
        self.control('delete_user', self._old.user)


class RotatingDatabase(Database):
    """A user's certificate must have that user's name."""

    def __init__(self, old: Generation, new: Generation) -> None:
        super().__init__()
        self._old, self._new = old, new

    def start(self) -> None:
        with open(self.directory / 'data/server.crt', 'a', encoding='utf-8') as trusted, open(self.directory / 'hba', 'a', encoding='utf-8') as hba:
            trusted.write(authorities(self._old, self._new))
            hba.write('hostssl all all 127.0.0.1/32 scram-sha-256 clientcert=verify-full\n')
        super().start()
        self.create_outbox('starling_outbox')
        for each in (self._old, self._new):
            self.sql(f"CREATE USER {each.user} SUPERUSER PASSWORD '{each.password}'")
            each.write('database', f'postgresql://{each.user}@localhost:{self.port}/postgres')

    def revoke(self) -> None:
        self.sql(f'ALTER USER {self._old.user} NOLOGIN')
        self.sql(f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{self._old.user}'")


class RotatingService(http.server.ThreadingHTTPServer):
    """Takes a connector's GET requests with a bearer token, and a webhook's signed POST requests."""

    def __init__(self, old: Generation, new: Generation) -> None:
        super().__init__(('127.0.0.1', 0), _Handler)
        self.url = f'http://127.0.0.1:{self.server_port}'
        self.accepted = [old, new]
        self.delivered: list[int] = []
        self.refused: list[str] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def revoke(self) -> None:
        self.accepted = self.accepted[1:]

    def close(self) -> None:
        self.shutdown()
        self.server_close()


class _Handler(http.server.BaseHTTPRequestHandler):
    server: RotatingService

    def do_GET(self) -> None:
        self._respond(any(self.headers['Authorization'] == f'Bearer {each.password}' for each in self.server.accepted))

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers['Content-Length']))
        signed = f'{self.headers["webhook-id"]}.{self.headers["webhook-timestamp"]}.'.encode() + body
        valid = [f'v1,{base64.b64encode(hmac.digest(each.signing_key, signed, "sha256")).decode()}' for each in self.server.accepted]
        self.server.delivered.append(json.loads(body)['data']['args'][0])
        self._respond(self.headers['webhook-signature'] in valid)

    def _respond(self, is_accepted: bool) -> None:
        if not is_accepted:
            self.server.refused.append(self.requestline)
        self.send_response(204 if is_accepted else 401)
        self.end_headers()

    def log_message(self, *_: object, **__: object) -> None:
        pass
