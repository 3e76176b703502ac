"""Shows how throughput grows with the number of nodes, if each node has a fixed share of a core.

    dev/run linear-scaling [--share CORES] [NODES...]      0.1 cores, and 1, 2, 4 and 8 nodes by default

Each node has four callers. Their callees are first on the same node, and then on other nodes. A control group limits each node's CPU
time, which needs root. The shares and this script must together fit into the machine's free cores.
"""

import argparse
import contextlib
import itertools
import os
import pathlib
import socket
import threading
import time
from collections.abc import Iterator

from harness.node import Node
from harness.wire import RawSocket, Session
from local_cluster import LocalCluster, cpu_seconds, print_table

CALLERS_PER_NODE = 4
BATCH = 250
WARM_UP_SECONDS = 2
MEASURED_SECONDS = 6
DEADLINE_SECONDS = 600
PERIOD_MICROSECONDS = 50_000
CGROUPS = pathlib.Path('/sys/fs/cgroup')

# The generator counts messages by this byte instead of parsing them. No frame is so short that its length is the same byte.
MARK = b'!'
PAYLOAD = b'["' + MARK + b'x' * 99 + b'"]'


class Pair(threading.Thread):
    """A caller and its callee, which exchange one batch of calls after another."""

    procedures = itertools.count()

    def __init__(self, caller: Node, callee: Node, listener: str = 'raw-tcp') -> None:
        super().__init__(daemon=True)
        self.procedure = f'bench.p{next(self.procedures)}'
        self.caller, self.callee = (Session(RawSocket(node.address(listener))) for node in (caller, callee))
        self.callee.register(self.procedure)
        self.calls = 0
        self.stopping = threading.Event()

    def run(self) -> None:
        caller, callee = self.caller.connection.socket, self.callee.connection.socket
        call = b'[48,%d,{},"' + self.procedure.encode() + b'",' + PAYLOAD + b']'
        while not self.stopping.is_set():
            self.relay(call, caller, callee)
            self.relay(b'[70,%d,{},' + PAYLOAD + b']', callee, caller)
            self.calls += BATCH

    def relay(self, template: bytes, sender: socket.socket, receiver: socket.socket) -> None:
        messages = [template % request for request in range(self.calls + 1, self.calls + BATCH + 1)]
        sender.sendall(b''.join([len(message).to_bytes(4) + message for message in messages]))
        missing = BATCH
        while missing:
            received = receiver.recv(1 << 16)
            if not received:
                raise ConnectionError('a node closed a connection')
            missing -= received.count(MARK)

    def close(self) -> None:
        self.stopping.set()
        self.join()
        self.caller.close()
        self.callee.close()


@contextlib.contextmanager
def limited(node: Node, share: float) -> Iterator[None]:
    """Moves a node into a control group of its own, below the one that it is in."""
    lines = pathlib.Path(f'/proc/{node.pid}/cgroup').read_text(encoding='utf-8').splitlines()
    paths = {name: path.lstrip('/') for _, names, path in (line.split(':', 2) for line in lines) for name in names.split(',')}
    is_version_1 = 'cpu' in paths
    home = CGROUPS / 'cpu' / paths['cpu'] if is_version_1 else CGROUPS / paths['']
    # Version 2 gives no controllers to the children of a group that has processes.
    group = (home if is_version_1 else CGROUPS) / f'starling-bench-{node.pid}'
    quota = round(share * PERIOD_MICROSECONDS)
    limits = {'cpu.cfs_period_us': PERIOD_MICROSECONDS, 'cpu.cfs_quota_us': quota} if is_version_1 else {'cpu.max': f'{quota} {PERIOD_MICROSECONDS}'}
    group.mkdir()
    try:
        for name, value in {**limits, 'cgroup.procs': node.pid}.items():
            (group / name).write_text(str(value), encoding='utf-8')
        yield
    finally:
        (home / 'cgroup.procs').write_text(str(node.pid), encoding='utf-8')
        group.rmdir()


def throughput(nodes: list[Node], share: float, distances: list[int]) -> tuple[float, float]:
    """Returns calls per second, and the part of their shares that the nodes used. Each distance leads from a caller to its callee."""
    pairs = [Pair(node, nodes[(index + distance) % len(nodes)]) for index, node in enumerate(nodes) for distance in distances]
    time.sleep(1)  # The registrations reach the other nodes.
    with contextlib.ExitStack() as stack:
        for pair in pairs:
            pair.start()
            stack.callback(pair.close)
        time.sleep(WARM_UP_SECONDS)
        for node in nodes:
            stack.enter_context(limited(node, share))
        time.sleep(1)
        began, calls, cpu = time.monotonic(), sum(pair.calls for pair in pairs), cpu_seconds(nodes)
        time.sleep(MEASURED_SECONDS)
        seconds = time.monotonic() - began
        if not all(pair.is_alive() for pair in pairs):
            raise SystemExit('calls have failed')
        return (sum(pair.calls for pair in pairs) - calls) / seconds, (cpu_seconds(nodes) - cpu) / seconds / share / len(nodes)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--share', type=float, default=0.1)
    parser.add_argument('nodes', nargs='*', type=int, default=[1, 2, 4, 8])
    arguments = parser.parse_args()
    if os.getuid() != 0:
        parser.error('control groups need root')
    columns = []
    single = 0.0
    with LocalCluster(DEADLINE_SECONDS) as cluster:
        for size in sorted({1, *arguments.nodes}):
            cluster.grow_to(size)
            column = {'nodes': str(size)}
            remote = [1 + caller % max(1, size - 1) for caller in range(CALLERS_PER_NODE)]
            for label, distances in (('local callees', [0] * CALLERS_PER_NODE), ('remote callees', remote)):
                cells = ['', '', '']
                if size > 1 or not single:
                    rate, used = throughput(cluster.nodes, arguments.share, distances)
                    single = single or rate
                    cells = [f'{rate:,.0f}', f'{rate / size / single:.2f}', f'{used:.0%}']
                column |= dict(zip((f'{label}: {row}' for row in ('calls/s', 'part of linear', 'share used')), cells, strict=True))
            columns.append(column)
    print_table(columns)


if __name__ == '__main__':
    main()
