"""Stops one of three nodes that has many clients, and counts their departures in each second. The nodes have the settings of
docker/compose.yaml, with a longer drain timeout if the clients need it.

Most clients are idle, and reconnect to another node when their connection closes. Every tenth one serves a procedure and follows the
handover, as Starling's clients do. A client of another node calls these procedures, and a waiting client of the stopping node publishes
durable events and starts tasks. Neither retries. Exits with code 1 if a request fails, if an acknowledged event or task is missing after
the node's exit, or if a second has more than twice the configured departures.
"""

import argparse
import bisect
import concurrent.futures
import contextlib
import itertools
import json
import os
import resource
import selectors
import sys
import time
from collections.abc import Callable
from typing import Any

from e2e.cluster.combined import shipped
from e2e.cluster.combined.dimensions import Settings
from harness.cluster import Cluster
from harness.node import Node
from harness.polling import until
from harness.wire import ERROR, EVENT, GOODBYE, HELLO, INVOCATION, RESULT, ROLES, WELCOME, YIELD, Closed, RawSocket, Session

CALLEE_EVERY = 10
DURABLE, WORK, ENDLESS = 'shop.orders', 'shop.work', 'shop.endless'
REALM = {
    'uri': 'realm1',
    'security_enabled': False,
    'event_history': [{'uri': DURABLE, 'durable': True}],
    'policies': [{'name': 'work', 'uri': WORK, 'durable': True}],
}
WRITE_PAUSE_SECONDS = 0.1
SHIPPED_RATE, SHIPPED_TIMEOUT_SECONDS = 200, 60


def compose_node(rate: int, timeout: int) -> Node:
    compose = shipped.read(Settings.COMPOSE, shipped.ROOT, nodes=3)
    node = Node(limits__connections_per_address=0)
    node.environment = {**os.environ, **compose.environment}
    node.config_file = node.directory / 'starling.yaml'
    node.config_file.write_text(json.dumps({**compose.config, 'cluster': {}, 'realms': [REALM]}), encoding='utf-8')
    if (rate, timeout) != (SHIPPED_RATE, SHIPPED_TIMEOUT_SECONDS):
        node.settings |= {'limits.drain-rate': rate, 'limits.drain-timeout': f'{timeout}s'}
    return node


def join(node: Node, *, hands_over: bool = False) -> Session:
    session = Session(RawSocket(node.address('raw-tcp')), join=False)
    session.send(HELLO, 'realm1', {'roles': ROLES, 'x_handover': hands_over})
    session.expect(WELCOME)
    return session


class Crowd(contextlib.ExitStack):
    """The clients, on one thread. Each session is registered with its procedure, or with None."""

    def __init__(self, others: list[Node]) -> None:
        super().__init__()
        self.others = itertools.cycle(others)
        self.selector = self.enter_context(selectors.DefaultSelector())
        self.departures: list[float] = []
        self.procedures: list[str] = []
        self.caller = self.add(others[0], None)
        self.is_calling = False
        self.calls = 0
        self.failures: list[Any] = []

    def add(self, node: Node, procedure: str | None) -> Session:
        session = join(node, hands_over=procedure is not None)
        self.callback(session.close)
        if procedure is not None:
            session.register(procedure)
        self.selector.register(session.connection.socket, selectors.EVENT_READ, (session, procedure))
        if session.connection.has_buffered():
            self.read(session, procedure)
        return session

    def step(self) -> None:
        if not self.is_calling:
            self.is_calling = True
            self.caller.call(self.procedures[self.calls * 7 % len(self.procedures)])
        for key, _ in self.selector.select(timeout=0.1):
            self.read(*key.data)

    def read(self, session: Session, procedure: str | None) -> None:
        try:
            self.handle(session, procedure, session.receive())
            while session.connection.has_buffered():
                self.handle(session, procedure, session.receive())
        except Closed:
            self.selector.unregister(session.connection.socket)
            session.close()
            if procedure is None:
                self.departures.append(time.monotonic())
                self.add(next(self.others), None)

    def handle(self, session: Session, procedure: str | None, message: list[Any]) -> None:
        if session is self.caller:
            self.is_calling = False
            self.calls += 1
            if message[0] != RESULT:
                self.failures.append(message)
        elif message[0] == INVOCATION:
            session.send(YIELD, message[1], {})
        elif message == [GOODBYE, {}, 'starling.close.handover']:
            self.departures.append(time.monotonic())
            self.add(next(self.others), procedure)
            session.call('starling.session.drain_self', [], {'moved': True})
        elif message[0] == ERROR:
            self.failures.append(message)

    def busiest_second(self) -> int:
        return max(bisect.bisect_left(self.departures, start + 1) - index for index, start in enumerate(self.departures))


class Writer:
    """A client of the stopping node. Its open call keeps it there until the other clients have left."""

    def __init__(self, stopping: Node, other: Node) -> None:
        self.session, self.callee = join(stopping), join(other)
        self.events = 0
        self.tasks: list[str] = []
        self.callee.register(ENDLESS)
        until(lambda: self.ask('wamp.registration.lookup', ENDLESS), 'the stopping node knows the callee')
        self.session.call(ENDLESS)
        self.callee.expect(INVOCATION)

    def ask(self, procedure: str, *args: object) -> Any:
        return self.session.expect(RESULT, self.session.call(procedure, args))[3][0]

    def write_while(self, condition: Callable[[], bool]) -> None:
        with self.session, self.callee:
            while condition():
                self.session.publish(DURABLE, [self.events])
                self.events += 1
                self.tasks.append(self.ask('starling.task.start', WORK)['id'])
                time.sleep(WRITE_PAUSE_SECONDS)

    def check(self, survivor: Node) -> None:
        """Fails if the node lacks an event or a task."""
        with join(survivor) as self.session:
            for task in self.tasks:
                self.ask('starling.task.get', task)
            self.session.subscribe(DURABLE, x_after='earliest')
            for number in range(self.events):
                event = self.session.expect(EVENT)
                assert event[4] == [number], f'expected the durable event {number}, got {event}'


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--clients', type=int, default=10_000, help='must be below the limit of open files (default: 10000)')
    parser.add_argument('--rate', type=int, default=SHIPPED_RATE, help=f'limits.drain-rate (default: {SHIPPED_RATE})')
    options = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    timeout = max(SHIPPED_TIMEOUT_SECONDS, 2 * options.clients // options.rate + 20)

    with concurrent.futures.ThreadPoolExecutor() as threads, Cluster() as cluster:
        stopping, *others = [cluster.add(name, compose_node(options.rate, timeout)) for name in 'abc']
        cluster.start()
        until(lambda: all(node.metric('starling_cluster_links') == 2 for node in cluster.nodes), 'the nodes are linked')
        with Crowd(others) as crowd:
            crowd.procedures = [f'crowd.device{number}' for number in range(options.clients // CALLEE_EVERY)]
            for procedure in crowd.procedures:
                for each in [procedure, *[None] * (CALLEE_EVERY - 1)]:
                    crowd.add(stopping, each)
            writer = Writer(stopping, others[0])
            started = time.monotonic()
            stopping.terminate()
            writing = threads.submit(writer.write_while, lambda: len(crowd.departures) < len(crowd.procedures) * CALLEE_EVERY - options.rate)
            while len(crowd.departures) < len(crowd.procedures) * CALLEE_EVERY or stopping.is_running():
                if time.monotonic() - started > timeout + 60:
                    sys.exit(f'only {len(crowd.departures)} clients have left:\n{stopping.log()}')
                crowd.step()
            print(f'{len(crowd.departures)} clients left in {crowd.departures[-1] - started:.1f} s, at most {crowd.busiest_second()} in one second')
            print(f'{len(crowd.failures)} of {crowd.calls} calls failed', *crowd.failures[:3], sep='\n')
            writing.result()
            writer.check(others[-1])
            print(f'{writer.events} durable events and {len(writer.tasks)} tasks were accepted during the drain, and all were kept')
            assert 'the node has handed its data over' in stopping.log(), stopping.log()
            sys.exit(1 if crowd.failures or crowd.busiest_second() > 2 * options.rate else 0)


if __name__ == '__main__':
    main()
