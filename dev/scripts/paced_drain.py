"""Stops one of three nodes that has many clients, and counts their departures in each second.

Most clients are idle, and reconnect to another node when their connection closes. Every tenth one serves a procedure and follows the
handover, as Starling's clients do. A client of another node calls these procedures without retries. Exits with code 1 if a call fails,
or if a second has more than twice the configured departures.
"""

import argparse
import bisect
import contextlib
import itertools
import resource
import selectors
import sys
import time
from typing import Any

from harness.cluster import Cluster
from harness.node import Node
from harness.polling import until
from harness.wire import ERROR, GOODBYE, HELLO, INVOCATION, RESULT, ROLES, WELCOME, YIELD, Closed, RawSocket, Session

CONFIG = """
realms: [{{uri: realm1, security_enabled: false}}]
limits: {{connections-per-address: 0}}
listeners:
  http: {{bind: "127.0.0.1:0"}}
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{bind: "127.0.0.1:0"}}
"""
CALLEE_EVERY = 10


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


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--clients', type=int, default=10_000, help='must be below the limit of open files (default: 10000)')
    parser.add_argument('--rate', type=int, default=200, help='limits.drain-rate (default: 200)')
    options = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    timeout = 2 * options.clients // options.rate + 20

    with Cluster() as cluster:
        stopping, *others = [cluster.add(name, Node(CONFIG, limits__drain_rate=options.rate, limits__drain_timeout=f'{timeout}s')) for name in 'abc']
        cluster.start()
        until(lambda: all(node.metric('starling_cluster_links') == 2 for node in cluster.nodes), 'the nodes are linked')
        with Crowd(others) as crowd:
            crowd.procedures = [f'crowd.device{number}' for number in range(options.clients // CALLEE_EVERY)]
            for procedure in crowd.procedures:
                for each in [procedure, *[None] * (CALLEE_EVERY - 1)]:
                    crowd.add(stopping, each)
            started = time.monotonic()
            stopping.terminate()
            while len(crowd.departures) < len(crowd.procedures) * CALLEE_EVERY or stopping.is_running():
                if time.monotonic() - started > timeout + 60:
                    sys.exit(f'only {len(crowd.departures)} clients have left:\n{stopping.log()}')
                crowd.step()
            print(f'{len(crowd.departures)} clients left in {crowd.departures[-1] - started:.1f} s, at most {crowd.busiest_second()} in one second')
            print(f'{len(crowd.failures)} of {crowd.calls} calls failed', *crowd.failures[:3], sep='\n')
            sys.exit(1 if crowd.failures or crowd.busiest_second() > 2 * options.rate else 0)


if __name__ == '__main__':
    main()
