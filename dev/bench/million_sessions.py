"""Holds a million sessions on one node, and compares their cost with that of 100,000.

Each session logs in with a token, is resumable, and subscribes to its own topic and to a common one. The WebSockets share HTTP/2
connections on loopback, a hundred each, without TLS. The node has the settings of docs/scaling.md. A quiet client on its own connection
sends 20 requests per second, each of which is timed from when it was due.

One node holds each size in turn, the largest first, so the smaller ones get the warmest code. The node's first 100,000 logins, or half of
a smaller size, and the first broadcast of each size are not measured. CPU time includes the garbage collector, but not the JIT compiler.

The run fails if a login or an event is missing, or if a goal is missed. It needs python3-cryptography, 13 GiB of memory, and 20,000 open
files. STARLING_HOME selects the packaged node, and STARLING_JAVA_OPTS adds JVM options.
"""

import argparse
import collections
import contextlib
import dataclasses
import os
import pathlib
import select
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import logins
from harness import cpu
from harness.memory import live_heap, peak_resident_mebibytes
from harness.node import Node
from harness.polling import until
from harness.wire import PUBLISH, PUBLISHED, Session, WebSocket
from local_cluster import print_table

HEAP_BYTES_MAX = 6_000
COST_RATIO_MAX = 1.5

# Keep these equal to docs/scaling.md.
COLLECTORS = {'G1': '-Xmx10g', 'ZGC': '-Xmx12g -XX:+UseZGC'}
SETTINGS = {'limits.connections': 1_100_000, 'limits.connections-per-address': 0}

GENERATOR_OPTIONS = '-Xms128m -Xmx256m -Xmn32m -XX:+UseCompactObjectHeaders'
DEADLINE = 300
QUIET_PAUSE_SECONDS = 0.05
SIZE_STEP = 200
WARM_UP_LOGINS = 100_000
DELIVERIES_TO_MEASURE = 500_000
BROADCASTS_MIN = 2
BROADCASTS_MAX = 20  # The sessions acknowledge nothing, which a client must do after 64 messages.
PAYLOAD = 'x' * 64


@dataclasses.dataclass
class Step:
    """What one step has cost."""

    seconds: float = 0
    cpu_seconds: float = 0
    waits: list[float] = dataclasses.field(default_factory=list)

    def describe_waits(self) -> str:
        return f'{statistics.quantiles(self.waits, n=100, method="inclusive")[-1] * 1e3:,.0f} / {max(self.waits) * 1e3:,.0f}'


@dataclasses.dataclass(frozen=True)
class Figures:
    collector: str
    sessions: int
    heap_per_session: float
    login_seconds: float
    delivery_seconds: float
    details: dict[str, str]


def log_in(node: Node, user: str) -> Session:
    session: Session = Session.log_in(WebSocket(node.address('http')), 'realm1', user, 'oauth2', secret=logins.token(user), deadline=DEADLINE)
    return session


def publish(session: Session, topic: str, *arguments: object) -> None:
    request = session.next()
    session.send(PUBLISH, request, {'acknowledge': True}, topic, arguments)
    session.expect(PUBLISHED, request, deadline=DEADLINE)


def probe(session: Session, waits: list[float], is_over: threading.Event) -> None:
    """Sends each request when it is due, even if earlier ones have no response yet."""
    due: collections.deque[float] = collections.deque()
    next_due = time.monotonic()
    while (is_sending := not is_over.is_set() or len(waits) < 2) or due:
        pause = next_due - time.monotonic()
        if is_sending and pause <= 0:
            session.send(PUBLISH, session.next(), {'acknowledge': True}, 'bench.quiet')
            due.append(next_due)
            next_due += QUIET_PAUSE_SECONDS
        elif not is_sending or session.connection.has_buffered() or select.select([session.connection.socket], [], [], pause)[0]:
            session.expect(PUBLISHED, deadline=DEADLINE)
            waits.append(time.monotonic() - due.popleft())


@contextlib.contextmanager
def measured(node: Node, title: str) -> Iterator[Step]:
    """Measures a block while the quiet client is active."""
    step, is_over = Step(), threading.Event()
    with log_in(node, 'quiet') as quiet, ThreadPoolExecutor(1) as thread:
        probing = thread.submit(probe, quiet, step.waits, is_over)
        began, used = time.monotonic(), cpu.seconds_without_compiler(node.pid)
        try:
            yield step
            step.seconds, step.cpu_seconds = time.monotonic() - began, cpu.seconds_without_compiler(node.pid) - used
        finally:
            is_over.set()
        probing.result()
    print(f'{title}: {step.seconds:.1f} s, {step.cpu_seconds:.1f} s of CPU time, waits of {step.describe_waits()} ms', file=sys.stderr)


class Audience:
    """The load generator, which holds the sessions."""

    def __init__(self, node: Node, users: pathlib.Path) -> None:
        self._node = node
        arguments = f'audience --url {node.url} --sources 4 --resumable --positions --setup-timeout {DEADLINE} --users'.split()
        self._generator = subprocess.Popen(
            [pathlib.Path(__file__).with_name('load.sh'), *arguments, users], env={**os.environ, 'LOAD_JAVA_OPTS': GENERATOR_OPTIONS},
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def grow_to(self, size: int) -> None:
        self._ask(f'join {size}')

    def broadcast(self, numbers: range) -> None:
        """Publishes each event when all sessions have the previous one."""
        with log_in(self._node, 'publisher') as publisher:
            for number in numbers:
                publish(publisher, 'bench.all', number, PAYLOAD)
                self._ask(f'receive {number}')

    def _ask(self, command: str) -> None:
        assert self._generator.stdout
        print(command, file=self._generator.stdin, flush=True)
        if not self._generator.stdout.readline():
            sys.exit(f'{self._node.log()}\nthe generator failed at "{command}"')

    def close(self) -> None:
        """Closes all connections at once, without a goodbye."""
        with self._generator:
            self._generator.kill()


def await_sessions(node: Node, count: int) -> None:
    """Waits until so many sessions have a connection, besides the quiet client's."""
    def connected() -> float:
        return node.metric('starling_sessions') - node.metric('starling_sessions_detached') - 1

    until(lambda: connected() == count, lambda: f'{connected():.0f} sessions instead of {count}', DEADLINE, pause=0.5)


def measure(node: Node, users: pathlib.Path, collector: str, size: int, warm_up: int) -> Figures:
    print(f'{size:,} sessions with {collector}', file=sys.stderr)
    empty = live_heap(node.pid)
    with contextlib.closing(Audience(node, users)) as audience:
        audience.grow_to(warm_up)
        with measured(node, 'logins') as logging_in:
            audience.grow_to(size)

        count = min(BROADCASTS_MAX, max(BROADCASTS_MIN, DELIVERIES_TO_MEASURE // size))
        audience.broadcast(range(1, 2))
        with measured(node, 'broadcasts') as broadcasts:
            audience.broadcast(range(2, 2 + count))

        with measured(node, 'monitoring') as monitoring:
            await_sessions(node, size)
            node.administer('status')
        heap = live_heap(node.pid) - empty

        with measured(node, 'disconnects') as disconnects:
            audience.close()
            await_sessions(node, 0)
    return Figures(collector, size, heap / size, logging_in.cpu_seconds / (size - warm_up), broadcasts.cpu_seconds / (size * count), {
        'logins per second': f'{(size - warm_up) / logging_in.seconds:,.0f}',
        'one broadcast to all, s': f'{broadcasts.seconds / count:.1f}',
        "quiet client's p99 / longest wait during logins, ms": logging_in.describe_waits(),
        'during broadcasts': broadcasts.describe_waits(),
        'during `/metrics` and `starling status`': monitoring.describe_waits(),
        'while all clients disconnect at once': disconnects.describe_waits(),
    })


def run(collector: str, sizes: list[int], users: pathlib.Path) -> list[Figures]:
    """Returns the figures of one node, for the smallest size first."""
    node = Node(realms=logins.realms())
    node.settings.update(SETTINGS)
    node.java_options = f'{COLLECTORS[collector]} {cpu.JAVA_OPTION} {node.java_options}'
    largest, *others = sorted(sizes, reverse=True)
    with node:
        results = [measure(node, users, collector, largest, min(WARM_UP_LOGINS, largest // 2))]
        for size in others:
            until(lambda: node.metric('starling_sessions') == 0, 'the detached sessions expire', DEADLINE, pause=0.5)
            results.insert(0, measure(node, users, collector, size, 0))
        print(f'peak resident memory: {peak_resident_mebibytes(node.pid) / 1024:.1f} GiB', file=sys.stderr)
    return results


def column(figures: Figures, base: Figures) -> dict[str, str]:
    return {
        'sessions': f'{figures.sessions:,} with {figures.collector}',
        'live heap per session, kB': f'{figures.heap_per_session / 1e3:.1f}',
        'CPU time to log in and subscribe, µs': f'{figures.login_seconds * 1e6:.0f}',
        f'its ratio to {base.sessions:,} sessions': f'{figures.login_seconds / base.login_seconds:.2f}',
        'CPU time of a broadcast per session, µs': f'{figures.delivery_seconds * 1e6:.1f}',
        f'that ratio to {base.sessions:,} sessions': f'{figures.delivery_seconds / base.delivery_seconds:.2f}',
        **figures.details,
    }


def missed_goals(figures: Figures, base: Figures) -> list[str]:
    goals = {
        f'at most {HEAP_BYTES_MAX:,} bytes of heap per session': figures.heap_per_session <= HEAP_BYTES_MAX,
        f'at most {COST_RATIO_MAX} times the cost of a login': figures.login_seconds <= COST_RATIO_MAX * base.login_seconds,
        f'at most {COST_RATIO_MAX} times the cost of a delivery': figures.delivery_seconds <= COST_RATIO_MAX * base.delivery_seconds,
    }
    return [f'{figures.sessions:,} sessions with {figures.collector} missed the goal: {goal}' for goal, is_met in goals.items() if not is_met]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('sizes', nargs='*', type=int, default=[100_000, 1_000_000],
                        help='numbers of sessions, which are compared with the smallest (default: 100000 1000000)')
    parser.add_argument('--collector', action='append', choices=COLLECTORS, help='a garbage collector to measure (default: both)')
    parser.add_argument('--sessions-per-user', type=int, default=10,
                        help="sessions that share a token, whose signature the node then verifies only once (default: 10)")
    options = parser.parse_args()
    if any(size % SIZE_STEP or not 0 < size <= 1_000_000 for size in options.sizes):
        parser.error(f'a size must be a multiple of {SIZE_STEP}, up to 1,000,000')
    if options.sessions_per_user < 1:
        parser.error('a user needs at least one session')
    signal.signal(signal.SIGTERM, lambda *_: sys.exit('stopped before the end'))
    columns, missed = [], []
    with tempfile.TemporaryDirectory(prefix='starling-') as directory:
        users = logins.write(pathlib.Path(directory, 'users'), (session // options.sessions_per_user for session in range(max(options.sizes))))
        for collector in options.collector or COLLECTORS:
            runs = run(collector, options.sizes, users)
            columns += [column(figures, runs[0]) for figures in runs]
            missed += [goal for figures in runs for goal in missed_goals(figures, runs[0])]
    print_table(columns)
    sys.exit('\n'.join(missed) or None)


if __name__ == '__main__':
    main()
