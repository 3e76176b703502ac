"""A Kafka broker from the class path that the build leaves."""

import contextlib
import os
import pathlib
import socket
import subprocess
import tempfile
from collections.abc import Iterator

_BUILT_CHECKOUT = pathlib.Path(os.environ.get('STARLING_E2E_BUILD', pathlib.Path(__file__).resolve().parents[2]))
CLASS_PATH = _BUILT_CHECKOUT / 'kafka-bridge/target/broker.classpath'
PROPERTIES = '''
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:{controller}
listeners=PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller}
advertised.listeners=PLAINTEXT://127.0.0.1:{port}
controller.listener.names=CONTROLLER
offsets.topic.replication.factor=1
group.initial.rebalance.delay.ms=0
log.dirs=broker
'''


def prepare(folder: pathlib.Path, port: int, controller: int) -> list[str]:
    """Writes the broker's files, and returns the command that starts it in that folder."""
    (folder / 'broker').mkdir()
    (folder / 'broker/meta.properties').write_text('version=1\ncluster.id=c3RhcmxpbmctcGFnZXMtMQ\nnode.id=1\n', encoding='utf-8')
    (folder / 'server.properties').write_text(PROPERTIES.format(port=port, controller=controller), encoding='utf-8')
    classes = CLASS_PATH.read_text(encoding='utf-8').strip()
    return ['java', '-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', classes, 'kafka.Kafka', 'server.properties']


@contextlib.contextmanager
def running() -> Iterator[str]:
    """Starts a broker in a temporary folder, and returns its address. Clients wait until it listens."""
    with tempfile.TemporaryDirectory() as folder:
        with socket.create_server(('127.0.0.1', 0)) as clients, socket.create_server(('127.0.0.1', 0)) as controller:
            port = clients.getsockname()[1]
            command = prepare(pathlib.Path(folder), port, controller.getsockname()[1])
        with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as broker:
            try:
                yield f'127.0.0.1:{port}'
            finally:
                broker.kill()
