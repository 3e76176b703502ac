"""Brokers that we did not write, each in a process on loopback. Neither keeps anything when it is killed."""

import pathlib
import socket
import subprocess
import tempfile
from typing import Self

from harness.polling import until
from harness.terminal import free_ports


class BrokerProcess:
    def __init__(self) -> None:
        self.port: int = free_ports(1)[0]
        self._folder = tempfile.TemporaryDirectory(prefix='broker-')
        self.folder = pathlib.Path(self._folder.name)
        self.process: subprocess.Popen[bytes] | None = None

    def command(self) -> list[str]:
        raise NotImplementedError

    def start(self) -> None:
        self.process = subprocess.Popen(self.command(), stdin=subprocess.DEVNULL)
        until(self._listens, 'the broker listens')

    def _listens(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(('127.0.0.1', self.port)) == 0

    def kill(self) -> None:
        assert self.process
        self.process.kill()
        self.process.wait()

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()
        self._folder.cleanup()


class Mosquitto(BrokerProcess):
    """Its queues have no limit. `settings` are further lines of its configuration."""

    def __init__(self, settings: str = '') -> None:
        super().__init__()
        self.settings = settings

    def command(self) -> list[str]:
        file = self.folder / 'mosquitto.conf'
        file.write_text(
            'per_listener_settings true\nuser root\nlog_dest none\nset_tcp_nodelay true\nmax_queued_messages 0\n'
            f'listener {self.port} 127.0.0.1\nallow_anonymous true\n{self.settings}', encoding='utf-8')
        return ['/usr/sbin/mosquitto', '-c', str(file)]


class Aedes(BrokerProcess):
    """It speaks only MQTT 3.1.1, and disconnects a client that publishes on a topic with the word `forbidden`."""

    def command(self) -> list[str]:
        return ['node', str(pathlib.Path(__file__).parents[1] / 'js/lib/aedes-broker.mjs'), str(self.port)]


class Nats(BrokerProcess):
    """It speaks only MQTT 3.1.1, and disconnects a client that publishes on a topic with a space."""

    def command(self) -> list[str]:
        file = self.folder / 'nats.conf'
        file.write_text(
            f'server_name: test\nlisten: 127.0.0.1:{free_ports(1)[0]}\njetstream {{store_dir: "{self.folder}"}}\n'
            f'log_file: "{self.folder}/log"\nmqtt {{listen: 127.0.0.1:{self.port}}}\n', encoding='utf-8')
        return ['nats-server', '-c', str(file)]
