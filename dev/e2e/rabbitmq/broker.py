"""A RabbitMQ broker from conda-forge, on loopback, with its own ports, files and epmd."""

import contextlib
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import tempfile
from collections.abc import Callable
from typing import Any, Self, TypeVar

import pika

from harness import polling

INSTALLATION = pathlib.Path(os.environ.get('RABBITMQ_INSTALLATION', pathlib.Path(__file__).resolve().parents[1] / 'target/rabbitmq'))
DEADLINE = 240  # seconds; generous, because the machine may be busy
MESSAGE_SIZE = 1_000_000
ERLANG = '-kernel inet_dist_use_interface {127,0,0,1} +S 1 +sbwt none +sbwtdcpu none +sbwtdio none'

Value = TypeVar('Value')


def until(condition: Callable[[], Value], what: str) -> Value:
    return polling.until(condition, what, DEADLINE, pause=0.2)


def _reserve_port() -> socket.socket:
    """Keeps the kernel from giving a port to other programs. The broker can still listen on it, because this socket does not."""
    reserved = socket.socket()
    reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reserved.bind(('127.0.0.1', 0))
    return reserved


class Broker:
    """As a context manager, starts the broker on entry, and kills it and removes its files on exit."""

    def __init__(self) -> None:
        self.home = pathlib.Path(tempfile.mkdtemp(prefix='rabbitmq-'))
        self._reserved = [_reserve_port() for _ in range(4)]
        self.port, self.tls_port, distribution, self._epmd_port = (each.getsockname()[1] for each in self._reserved)
        self.url = f'amqp://127.0.0.1:{self.port}'
        self.certificate = self.home / 'certificate.pem'
        self._environment = {
            **os.environ,
            'HOME': str(self.home),
            'PATH': f'{INSTALLATION}/bin:{os.environ["PATH"]}',
            'LANG': 'C.UTF-8',
            'ERL_EPMD_ADDRESS': '127.0.0.1',
            'ERL_EPMD_PORT': str(self._epmd_port),
            'ERL_CRASH_DUMP_SECONDS': '0',
            'RABBITMQ_NODENAME': 'rabbit@localhost',
            'RABBITMQ_DIST_PORT': str(distribution),
            'RABBITMQ_CONFIG_FILE': str(self.home / 'rabbitmq.conf'),
            'RABBITMQ_ENABLED_PLUGINS_FILE': str(self.home / 'plugins'),
            'RABBITMQ_MNESIA_BASE': str(self.home / 'data'),
            'RABBITMQ_LOG_BASE': str(self.home / 'log'),
            'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS': ERLANG,
            'RABBITMQ_CTL_ERL_ARGS': ERLANG,
        }
        self._epmd: subprocess.Popen[bytes] | None = None
        self._server: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> Self:
        try:
            self._configure()
            self._epmd = self._spawn('epmd', '-port', str(self._epmd_port))
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        for process in (self._server, self._epmd):
            self._kill(process)
        for each in self._reserved:
            each.close()
        shutil.rmtree(self.home, ignore_errors=True)

    def _configure(self) -> None:
        key = self.home / 'key.pem'
        subprocess.run(
            ['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=localhost',
             '-addext', 'subjectAltName=DNS:localhost', '-keyout', key, '-out', self.certificate], check=True, capture_output=True)
        (self.home / 'plugins').write_text('[].\n', encoding='utf-8')
        (self.home / 'rabbitmq.conf').write_text(
            f'listeners.tcp.1 = 127.0.0.1:{self.port}\nlisteners.ssl.1 = 127.0.0.1:{self.tls_port}\n'
            f'ssl_options.certfile = {self.certificate}\nssl_options.keyfile = {key}\nssl_options.verify = verify_none\n'
            f'ssl_options.fail_if_no_peer_cert = false\nmax_message_size = {MESSAGE_SIZE}\n', encoding='utf-8')

    def _spawn(self, program: str, *arguments: str) -> subprocess.Popen[bytes]:
        with open(self.home / 'output.txt', 'ab') as output:
            return subprocess.Popen(
                [INSTALLATION / 'bin' / program, *arguments], env=self._environment, cwd=self.home, stdin=subprocess.DEVNULL, stdout=output,
                stderr=subprocess.STDOUT, start_new_session=True)

    @staticmethod
    def _kill(process: subprocess.Popen[bytes] | None) -> None:
        if process and process.returncode is None:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()

    def start(self) -> None:
        server = self._server = self._spawn('rabbitmq-server')

        def is_ready() -> bool:
            assert server.poll() is None, (self.home / 'output.txt').read_text(encoding='utf-8')
            with contextlib.suppress(OSError), socket.create_connection(('127.0.0.1', self.port)):
                return True
            return False
        until(is_ready, 'RabbitMQ starts')

    def kill(self) -> None:
        self._kill(self._server)

    def control(self, *arguments: str) -> None:
        """Runs rabbitmqctl."""
        subprocess.run([INSTALLATION / 'bin/rabbitmqctl', *arguments], env=self._environment, check=True, capture_output=True, timeout=DEADLINE)

    def channel(self) -> Any:
        """Returns a channel of a new pika connection."""
        return pika.BlockingConnection(pika.ConnectionParameters('127.0.0.1', self.port, heartbeat=0)).channel()
