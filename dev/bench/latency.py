"""Measures latency percentiles of calls and events at a fixed rate, beside NATS, and while the node has other work.

A message that cannot be sent on time is timed from when it was due, so a stall counts for every message that it delays. The other work
comes from processes that run only on an otherwise idle core. It still competes for the cores with the node's own threads, so each case is
repeated while the probe uses the idle NATS server. That control shows the delay that the machine causes.

The node comes from STARLING_HOME or ./mvnw package, and nats-server from NATS_SERVER or the PATH. Use an idle machine.
"""

import argparse
import collections
import contextlib
import itertools
import json
import multiprocessing
import os
import resource
import socket
import statistics
import subprocess
import time
import uuid
from collections.abc import Callable, Iterator

import durable_nats
from cold_start import device_logins, fleet_realm
from durable import HISTORIES, ORDERS, REALM, publish, read_back
from durable_load import PAYLOAD_BYTES
from e2e.cluster.load.cluster import Host
from harness.node import COMMAND
from harness.wire import CALL, EVENT, INVOCATION, MSGPACK, PUBLISH, RESULT, YIELD, RawSocket, Session

PROBED_REALM, URI = 'probe', 'com.example.probe'
PAYLOAD = 'x' * PAYLOAD_BYTES
STORED_EVENTS = 200_000
DEVICES = 5_000
LOGINS_AT_ONCE = 100
WARM_UP = 100_000
DEADLINE = 120
UNDISTURBED = 'undisturbed'

Exchange = Callable[[int], None]
"""Sends a number of calls or events, and returns when their results or the events have arrived."""

Samples = dict[str, list[float]]
"""Latencies in seconds, by the name of the exchange."""


def starling_exchanges(stack: contextlib.ExitStack, host: Host) -> dict[str, Exchange]:
    sender, receiver = (stack.enter_context(Session(RawSocket(host.node.address('raw-tcp'), MSGPACK), PROBED_REALM)) for _ in range(2))
    receiver.register(URI)
    receiver.subscribe(URI)

    def call(count: int) -> None:
        for _ in range(count):
            sender.send(CALL, sender.next(), {}, URI, [PAYLOAD])
        for _ in range(count):
            receiver.send(YIELD, receiver.expect(INVOCATION)[1], {}, [PAYLOAD])
        for _ in range(count):
            sender.expect(RESULT)

    def event(count: int) -> None:
        for _ in range(count):
            sender.send(PUBLISH, sender.next(), {}, URI, [PAYLOAD])
        for _ in range(count):
            receiver.expect(EVENT)

    return {'calls': call, 'events': event}


class NatsClient:
    def __init__(self, stack: contextlib.ExitStack, port: int, subject: str) -> None:
        end = time.monotonic() + DEADLINE
        while True:
            try:
                self.socket = stack.enter_context(socket.create_connection(('127.0.0.1', port), DEADLINE))
                break
            except ConnectionRefusedError:
                if time.monotonic() > end:
                    raise
                time.sleep(durable_nats.POLL_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.lines = stack.enter_context(self.socket.makefile('rb'))
        self.socket.sendall(f'CONNECT {{"verbose": false}}\r\nSUB {subject} 1\r\nPING\r\n'.encode())
        self.skip_to(b'PONG')

    def skip_to(self, start: bytes) -> None:
        for line in self.lines:
            if line.startswith(start):
                return
            if line.startswith(b'PING'):
                self.socket.sendall(b'PONG\r\n')
        raise ConnectionError('nats-server has closed the connection')

    def send_to(self, other: 'NatsClient', subject: str, count: int) -> None:
        for _ in range(count):
            self.socket.sendall(durable_nats.request(subject, PAYLOAD))
        for _ in range(count):
            other.skip_to(b'x')


def nats_exchanges(stack: contextlib.ExitStack) -> dict[str, Exchange]:
    port, _ = stack.enter_context(durable_nats.servers(1, {}))
    sender, receiver = NatsClient(stack, port, 'reply'), NatsClient(stack, port, URI)

    def call(count: int) -> None:
        sender.send_to(receiver, URI, count)
        receiver.send_to(sender, 'reply', count)

    return {'calls': call, 'events': lambda count: sender.send_to(receiver, URI, count)}


def probe(exchanges: dict[str, Exchange], rate: int, is_over: Callable[[], bool], samples: Samples) -> None:
    """Performs each exchange at a fixed rate. Messages that become due during a stall are sent together."""
    began = time.perf_counter()
    due = {name: began + number / len(exchanges) / rate for number, name in enumerate(exchanges)}
    while not is_over():
        name = min(due, key=due.__getitem__)
        if (late := time.perf_counter() - due[name]) < 0:
            time.sleep(-late)
            starts = [time.perf_counter()]  # Oversleeping is not the server's latency.
        else:
            starts = [due[name] + number / rate for number in range(1 + int(late * rate))]
        exchanges[name](len(starts))
        end = time.perf_counter()
        samples[name] += [end - start for start in starts]
        due[name] += len(starts) / rate


class OtherWork:
    """What other realms and operators do on the node."""

    def __init__(self, host: Host) -> None:
        self.host = host
        self.secrets = self.run('user', 'secret', '--count', DEVICES).split()
        file = host.node.directory / 'fleet.json'
        file.write_text(json.dumps([fleet_realm(self.secrets)]), encoding='utf-8')
        self.host.node.administer('apply', file)
        publish(host, [ORDERS], events=STORED_EVENTS)

    @staticmethod
    def run(*arguments: object) -> str:
        return subprocess.run([str(COMMAND), *map(str, arguments)], stdout=subprocess.PIPE, text=True, check=True).stdout

    def replay(self) -> None:
        read_back(self.host, ORDERS, STORED_EVENTS)

    def backup(self) -> None:
        self.host.node.administer('backup', 'create', uuid.uuid4().hex, '--events')

    def logins(self) -> None:
        for _ in device_logins(self.host.node, self.secrets, LOGINS_AT_ONCE):
            pass


@contextlib.contextmanager
def in_background(*jobs: Callable[[], None], policy: int = os.SCHED_IDLE) -> Iterator[Callable[[], bool]]:
    """Runs each job in its own process, and yields a test for the end of all of them."""
    def run(job: Callable[[], None]) -> None:
        os.sched_setscheduler(0, policy, os.sched_param(0))
        job()

    processes = [multiprocessing.get_context('fork').Process(target=run, args=[job], daemon=True) for job in jobs]
    for process in processes:
        process.start()
    yield lambda: not any(process.is_alive() for process in processes)
    if any(process.exitcode for process in processes):
        raise ChildProcessError('the other work has failed')


def percentiles_ms(latencies: list[float]) -> list[float]:
    cuts = statistics.quantiles(latencies, n=1000, method='inclusive')
    return [cuts[thousandths - 1] * 1e3 for thousandths in (500, 990, 999)]


def report(ours: dict[str, Samples], control: dict[str, Samples]) -> None:
    print('| case | kind | p50, ms | p99 | p99.9 | NATS: p50 | p99 | p99.9 | p99 / undisturbed NATS |')
    print('|---|---|--:|--:|--:|--:|--:|--:|--:|')
    for case, samples in ours.items():
        for name, latencies in samples.items():
            own, of_nats, undisturbed = map(percentiles_ms, (latencies, control[case][name], control[UNDISTURBED][name]))
            cells = ' | '.join(f'{figure:.2f}' for figure in own + of_nats)
            print(f'| {case} | {name} | {cells} | {own[1] / undisturbed[1]:.1f} |')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--rate', type=int, default=1_000, help='calls per second, and as many events (default: 1000)')
    parser.add_argument('--seconds', type=float, default=3, help='the length of an undisturbed measurement (default: 3)')
    parser.add_argument('--rounds', type=int, default=3, help='how often each case runs (default: 3)')
    parser.add_argument('--warm-up', type=int, default=3, help='how often the other work runs before that (default: 3)')
    options = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))

    host = Host('latency', listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='fleet')
    host.node.settings['realms'] = json.dumps([
        {'uri': PROBED_REALM, 'security_enabled': False}, {'uri': REALM, 'security_enabled': False, 'event_history': HISTORIES}])
    with contextlib.ExitStack() as stack:
        stack.enter_context(host.node)
        work = OtherWork(host)
        starling, nats = starling_exchanges(stack, host), nats_exchanges(stack)
        for exchange in itertools.islice(itertools.cycle(starling.values()), WARM_UP):
            exchange(1)
        cases: dict[str, list[Callable[[], None]]] = {
            UNDISTURBED: [lambda: time.sleep(options.seconds)], 'during a replay': [work.replay], 'during a backup': [work.backup],
            f'during {DEVICES:,} logins': [work.logins], 'during all three': [work.replay, work.backup, work.logins]}
        for _ in range(options.warm_up):
            with in_background(work.replay, work.backup, work.logins) as is_over:
                probe(starling, options.rate, is_over, collections.defaultdict(list))
        ours: dict[str, Samples] = {title: collections.defaultdict(list) for title in cases}
        control: dict[str, Samples] = {title: collections.defaultdict(list) for title in cases}
        for _, title in itertools.product(range(options.rounds), cases):
            for exchanges, samples in (starling, ours), (nats, control):
                with in_background(*cases[title]) as is_over:
                    probe(exchanges, options.rate, is_over, samples[title])
        print(f'The control is nats-server {durable_nats.version()}.\n')
        report(ours, control)


if __name__ == '__main__':
    main()
