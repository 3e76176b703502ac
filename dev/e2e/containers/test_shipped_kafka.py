"""The Kafka bridge under the shipped limits, with a real broker, and with kcat as the other application."""

import json
import pathlib
import random
import subprocess
from collections.abc import Iterable, Iterator

import pytest

from e2e.containers.shipped import ShippedNode, next_value, receive_all
from harness import kafka_broker
from harness.admin import DEADLINE
from harness.polling import until
from harness.terminal import free_ports
from harness.toolchain import jdk

pytestmark = pytest.mark.usefixtures('image')

CODECS = ('none', 'gzip', 'snappy', 'lz4', 'zstd')  # In the order of their ids in a record batch.
CODEC_OFFSET, CODEC_MASK = 22, 0b111
PARTITIONS = 24
RECORD_SIZE = 4000


class Kafka:
    def __init__(self, folder: pathlib.Path, port: int) -> None:
        self.folder = folder
        self.address = f'127.0.0.1:{port}'

    def kcat(self, *arguments: str, text: str = '', check: bool = True) -> str:
        return subprocess.run(['kcat', '-b', self.address, *arguments], input=text, stdout=subprocess.PIPE, text=True, timeout=DEADLINE, check=check).stdout

    def create(self, topic: str) -> None:
        until(lambda: self.kcat('-L', '-t', topic, check=False).count('leader 1') == PARTITIONS, f'the topic {topic}', DEADLINE, pause=1)

    def write(self, topic: str, codec: str, values: Iterable[object]) -> None:
        """Spreads the values over all partitions, in large batches."""
        self.create(topic)
        lines = ''.join(f'{key}|{json.dumps(value)}\n' for key, value in enumerate(values))
        self.kcat('-P', '-t', topic, '-z', codec, '-K|', '-Xlinger.ms=1000', text=lines)
        assert self.codecs(topic) == {codec}

    def codecs(self, topic: str) -> set[str]:
        """Reads the first batch of each partition from the broker's files, because a producer can silently skip compression."""
        logs = (file.read_bytes() for file in self.folder.glob(f'broker/{topic}-*/*.log'))
        return {CODECS[log[CODEC_OFFSET] & CODEC_MASK] for log in logs if log}


@pytest.fixture(scope='module')
def kafka(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Kafka]:
    folder = tmp_path_factory.mktemp('kafka')
    port, controller = free_ports(2)
    _, *arguments = kafka_broker.prepare(folder, port, controller)
    command = [jdk(), *arguments, '--override', f'num.partitions={PARTITIONS}']
    with (folder / 'log.txt').open('w') as log, subprocess.Popen(command, cwd=folder, stdout=log, stderr=log) as broker:
        try:
            yield Kafka(folder, port)
        finally:
            broker.kill()


def consumer(topic: str) -> dict[str, object]:
    return {'topics': [topic], 'group': topic, 'start': 'earliest', 'action': {'realm': 'shop', 'topic': 'com.in'}}


@pytest.mark.parametrize('codec', CODECS)
def test_a_codec_works_in_both_directions(kafka: Kafka, tmp_path: pathlib.Path, codec: str) -> None:
    value, incoming, outgoing = 'tea ' * 1000, f'in.{codec}', f'out.{codec}'
    kafka.write(incoming, codec, [value])
    kafka.create(outgoing)
    client = {'brokers': [kafka.address], 'properties': {'compression.type': codec}}
    subscription = {'match': {'realm': 'shop', 'topic': 'com.out'}, 'action': {'topic': outgoing}}

    with ShippedNode(tmp_path, kafka={'clients': {'default': client}}) as node, node.session() as session:
        session.subscribe('com.in')
        node.call('kafka.load', {'id': codec, 'consumers': [consumer(incoming)], 'subscriptions': [subscription]})
        assert next_value(session) == value

        session.publish('com.out', [value])
        assert json.loads(kafka.kcat('-C', '-q', '-t', outgoing, '-c1'))['args'] == [value]
        assert kafka.codecs(outgoing) == {codec}


@pytest.mark.parametrize(('name', 'codecs', 'repeats'), [('plain', ['none'] * 3, 1), ('mixed', CODECS * 2, 1), ('repetitive', CODECS[1:], 200)])
def test_a_backlog_of_twice_the_heap_arrives(kafka: Kafka, tmp_path: pathlib.Path, name: str, codecs: list[str], repeats: int) -> None:
    noise = random.Random(1)
    topics = [f'{name}.{index}' for index in range(len(codecs))]

    def record(number: int) -> object:
        return {'number': number, 'text': noise.randbytes(RECORD_SIZE // 4 // repeats).hex() * 2 * repeats}

    with ShippedNode(tmp_path, kafka={'clients': {'default': {'brokers': [kafka.address]}}}) as node:
        numbers = node.backlog(RECORD_SIZE)
        for index, topic in enumerate(topics):
            kafka.write(topic, codecs[index], map(record, numbers[index::len(topics)]))

        with node.session() as subscriber:
            subscriber.subscribe('com.in')
            node.call('kafka.load', {'id': name, 'consumers': [consumer(topic) for topic in topics]})
            receive_all(subscriber, numbers)
