"""Shows what ten times the histories, consumers, followers and traces cost a packaged node, and what a large backup costs.

Each kind gets a new node, and a new realm for a warm-up, for the small number and for the large number. Every item has its own topic.
The table has the node's CPU time to create the items, to deliver a fixed number of events, and to idle, and the live heap that
deleting the realm frees.
The node runs only the first JIT tier, so that compilation does not favor the later measurement. Needs jcmd from JAVA_HOME or the PATH.
"""

import argparse
import contextlib
import json
import os
import resource
import time
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from e2e.cluster.load.cluster import Host, expect
from harness.admin import MASTER_REALM
from harness.cpu import cpu_seconds
from harness.memory import live_heap
from harness.node import run_command
from harness.wire import EVENT, INVOCATION, MSGPACK, PUBLISH, PUBLISHED, RESULT, YIELD, RawSocket, Session

PREFIX = 'com.example.'
SHARED_HISTORY = {'uri': PREFIX, 'match': 'prefix', 'durable': True, 'size': '64GiB'}
EVENTS, BATCH, IDLE_SECONDS, DEADLINE = 4_000, 100, 5, 600


class Trial(NamedTuple):
    host: Host
    realm: str
    topics: list[str]
    root: Any
    """The administrator's session."""
    reader: Any
    """A session in the realm, which receives the events."""

    def administer(self, procedure: str, *args: object) -> None:
        self.root.call(f'starling.{procedure}', [self.realm, *args])
        expect(self.root, RESULT)


Receive = Callable[[], None]


def histories(trial: Trial) -> Receive:
    for topic in trial.topics:
        trial.administer('history.set', {'uri': topic, 'durable': True})
    return lambda: None


def consumers(trial: Trial) -> Receive:
    def work() -> None:
        trial.reader.send(YIELD, expect(trial.reader, INVOCATION)[1], {})

    trial.administer('history.set', SHARED_HISTORY)
    trial.reader.register('com.work')
    for number, topic in enumerate(trial.topics):
        trial.administer('consumer.create', {'name': f'c{number}', 'topic': topic, 'procedure': 'com.work'})
    return work


def followers(trial: Trial) -> Receive:
    def read() -> None:
        expect(trial.reader, EVENT)

    trial.administer('history.set', SHARED_HISTORY)
    for topic in trial.topics:
        trial.reader.subscribe(topic, x_after='now')
    return read


def traces(trial: Trial) -> Receive:
    """The traces match no message, but each of them has to look at all."""
    for topic in trial.topics:
        trial.root.call('starling.trace', [trial.realm], {'uri': f'{topic}.never', 'seconds': DEADLINE}, receive_progress=True)
    trial.administer('history.list')  # Fails if a trace was refused.
    return lambda: None


KINDS: dict[Callable[[Trial], Receive], int] = {histories: 100, consumers: 100, followers: 100, traces: 16}


def join(host: Host, realm: str) -> Any:
    session = Session(RawSocket(host.node.address('raw-tcp'), MSGPACK), realm)
    session.connection.socket.settimeout(DEADLINE)
    return session


def publish(publisher: Any, topics: list[str], payload: str) -> None:
    for topic in topics:
        publisher.send(PUBLISH, publisher.next(), {'acknowledge': True}, topic, [payload])
    for _ in topics:
        expect(publisher, PUBLISHED)


def costs(host: Host, kind: Callable[[Trial], Receive], realm: str, count: int) -> dict[str, float]:
    found: dict[str, float] = {}

    @contextlib.contextmanager
    def cpu(name: str) -> Iterator[None]:
        before = cpu_seconds([host.node.pid])
        yield
        found[f'{name}, ms'] = 1e3 * (cpu_seconds([host.node.pid]) - before)

    host.call('realm.create', {'uri': realm, 'security_enabled': False})
    with host.join('starling.master', 'root') as root, join(host, realm) as reader, join(host, realm) as publisher:
        trial = Trial(host, realm, [f'{PREFIX}{number}.news' for number in range(count)], root, reader)
        with cpu('create'):
            receive = kind(trial)
        with cpu(f'{EVENTS:,} events'):
            for first in range(0, EVENTS, BATCH):
                publish(publisher, [trial.topics[number % count] for number in range(first, first + BATCH)], 'x' * 256)
                for _ in range(BATCH):
                    receive()
        time.sleep(2)  # Progress is saved once a second.
        with cpu(f'{IDLE_SECONDS} s idle'):
            time.sleep(IDLE_SECONDS)
        heap = live_heap(host.node.pid)
    host.call('realm.delete', realm, force=True)
    time.sleep(2)  # The realm's files and memory are released in the background.
    found['heap, KiB'] = (heap - live_heap(host.node.pid)) / 1024
    return found


def compare(kind: Callable[[Trial], Receive], count: int) -> None:
    host = Host('node', limits__traces_per_realm='1000')
    host.node.java_options = '-XX:TieredStopAtLevel=1'
    with host.node:
        costs(host, kind, 'warm', count)
        small, large = costs(host, kind, 'small', count), costs(host, kind, 'large', 10 * count)
    print(f'{kind.__name__:<20}{count:>10,}{10 * count:>10,}{"ratio":>8}')
    for name, few in small.items():
        print(f'  {name:<18}{few:>10,.0f}{large[name]:>10,.0f}{large[name] / few if few > 0 else float("nan"):>8.1f}', flush=True)


def backup(mebibytes: int) -> None:
    """Backs up, loads and reads events of 64 KiB, with a heap that is much smaller than they are."""
    realms = json.dumps([MASTER_REALM, {'uri': 'shop', 'security_enabled': False, 'event_history': [SHARED_HISTORY]}])
    source, target = Host('source'), Host('target')
    for host in source, target:
        host.node.settings['realms'] = realms
        host.node.java_options = '-Xmx96m'
    with source.node, join(source, 'shop') as publisher, source.join('starling.master', 'root') as root:
        for _ in range(mebibytes):
            publish(publisher, [f'{PREFIX}orders'] * 16, 'x' * (64 << 10))
        before = cpu_seconds([source.node.pid])
        root.call('starling.backup.create', [{'filename': 'all', 'events': True}])
        created = root.receive(DEADLINE)[3][0]
        print(f'backup of {created["bytes"] >> 20:,} MiB with 96 MiB of heap: {cpu_seconds([source.node.pid]) - before:.1f} s of CPU')
        before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
        loaded = run_command(
            'backup', 'load', source.node.data / 'backups/all', '--data-dir', target.node.data,
            deadline=DEADLINE, env={**os.environ, 'STARLING_JAVA_OPTS': '-Xmx32m'}, check=True)
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        print(f'load with 32 MiB of heap: {usage.ru_utime - before:.1f} s of user CPU, {usage.ru_maxrss >> 10} MiB resident; {loaded.stdout.splitlines()[0]}')
    with target.node, join(target, 'shop') as reader:
        reader.subscribe(f'{PREFIX}orders', x_after='earliest')
        for _ in range(16 * mebibytes):
            expect(reader, EVENT)
        print(f'the restored node has delivered all {16 * mebibytes:,} events')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--only', choices=[kind.__name__ for kind in KINDS] + ['backup'], action='append', help='run only this part')
    parser.add_argument('--mebibytes', type=int, default=1024, help='size of the backup')
    options = parser.parse_args()
    for kind, count in KINDS.items():
        if not options.only or kind.__name__ in options.only:
            compare(kind, count)
    if not options.only or 'backup' in options.only:
        backup(options.mebibytes)


if __name__ == '__main__':
    main()
