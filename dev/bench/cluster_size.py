"""Shows how the cost of idling and of each change to a cluster grows with its size.

    dev/run cluster-size [NODES...]      10 and 40 by default

Each size gets a new cluster with a durable history, a consumer and a retained event. Each node has 192 MiB of heap, and publishes one
durable event. The cold start starts four nodes at a time. The join adds one more node, which the partition then cuts off. Before
the stressed restart, one event goes to all nodes, and 2,000 subscriptions are made and dropped.

The script runs in its own network namespace, so traffic is everything that crosses the loopback interface, with all headers. Clients use
Unix sockets. The cost of an operation excludes idling, except for the cold start. The partition needs root and iptables.
"""

import argparse
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from e2e.cluster.load.cluster import expect
from harness.admin import MASTER_REALM, administer, administrator
from harness.node import Node
from harness.wire import EVENT, INVOCATION, RESULT, YIELD, RawSocket, Session
from local_cluster import LocalCluster, cpu_seconds, enter_namespace, print_table

CAN_PARTITION = 'STARLING_BENCH_CAN_PARTITION'
"""Is set inside the namespace, where every user appears to be root."""

REALM = 'bench'
TOPIC = 'bench.orders'
WORKER = 'bench.work'
SETTLE_SECONDS = 2
IDLE_SECONDS = 10
FULL_MESH_NODES_MAX = 17
UNUSED_LINK_SECONDS = 33
"""A larger cluster has closed its unused connections after this time."""

CHANGES = 50
CHANGES_PER_SECOND = 50
BURST_SUBSCRIPTIONS = 2000
POLL_SECONDS = 0.25
DEADLINE_SECONDS = 600
ESTABLISHED = '01'


class Cost(NamedTuple):
    seconds: float
    traffic: float
    cpu: float
    """The average of the measured nodes."""

    def beyond(self, idle: 'Cost') -> 'Cost':
        share = self.seconds / idle.seconds
        return Cost(self.seconds, self.traffic - share * idle.traffic, self.cpu - share * idle.cpu)


class IsolableNode(Node):
    """Runs with a group id of its own, by which iptables recognises its packets."""

    GROUP = '4242'

    def __init__(self) -> None:
        super().__init__()
        self.wrapper = ['setpriv', '--regid', self.GROUP, '--keep-groups']

    @contextlib.contextmanager
    def cut_off(self) -> Iterator[None]:
        """Drops the node's outgoing packets, which stalls its connections in both directions."""
        rule = ['OUTPUT', '-m', 'owner', '--gid-owner', self.GROUP, '-j', 'DROP']
        subprocess.run(['iptables', '--append', *rule], check=True)
        try:
            yield
        finally:
            subprocess.run(['iptables', '--delete', *rule], check=True)


def loopback_bytes() -> int:
    lines = pathlib.Path('/proc/net/dev').read_text(encoding='utf-8').splitlines()
    return next(int(line.split()[1]) for line in lines if line.split()[0] == 'lo:')


def connection_ends() -> int:
    tables = [path.read_text(encoding='utf-8') for path in map(pathlib.Path, ('/proc/net/tcp', '/proc/net/tcp6')) if path.exists()]
    return sum(line.split()[3] == ESTABLISHED for table in tables for line in table.splitlines())


def measure(nodes: list[Node], operation: Callable[[], object]) -> Cost:
    def totals() -> Cost:
        return Cost(time.monotonic(), loopback_bytes(), cpu_seconds(nodes) / len(nodes))

    before = totals()
    operation()
    return Cost(*(end - start for start, end in zip(before, totals(), strict=True)))


def client(node: Node) -> Any:
    return Session(RawSocket(node.address('raw-unix')), REALM)


def await_view(root: Any, is_expected: Callable[[list[dict[str, Any]]], bool]) -> None:
    """Waits until a node's view of the other nodes meets a condition."""
    while not is_expected([node for node in administer(root, 'cluster.status')['nodes'] if not node['self']]):
        time.sleep(POLL_SECONDS)


def await_all_up(root: Any, nodes: list[Node]) -> None:
    await_view(root, lambda others: sum(node['state'] == 'up' for node in others) == len(nodes) - 1)


def has_user(root: Any, name: str) -> bool:
    root.call('starling.user.get', [REALM, name])
    return bool(root.receive()[0] == RESULT)


def cold_start(cluster: LocalCluster, size: int) -> Cost:
    began, traffic = time.monotonic(), loopback_bytes()
    first = cluster.add_next()
    first.settings['realms'] = json.dumps([MASTER_REALM])
    with administrator(first.start()) as root:
        administer(root, 'realm.create', {'uri': REALM, 'security_enabled': False})
        administer(root, 'history.set', REALM, {'uri': TOPIC, 'durable': True})
        administer(root, 'consumer.create', REALM, {'name': 'billing', 'topic': TOPIC, 'procedure': WORKER, 'start': 'earliest'})
        with client(first) as publisher:
            publisher.publish('bench.state', ['on'], retain=True)
        cluster.grow_to(size)
        await_all_up(root, cluster.nodes)
    return Cost(time.monotonic() - began, loopback_bytes() - traffic, cpu_seconds(cluster.nodes) / size)


def process_events(nodes: list[Node], worker: Any) -> None:
    """Publishes a durable event on each node, and returns when the consumer has delivered them all."""
    for number, node in enumerate(nodes):
        with client(node) as publisher:
            publisher.publish(TOPIC, [number])
    worker.register(WORKER)
    missing = set(range(len(nodes)))
    while missing:
        invocation = expect(worker, INVOCATION)
        worker.send(YIELD, invocation[1], {})
        missing.discard(invocation[4][0])


def repeat(change: Callable[[str], object]) -> None:
    for number in range(CHANGES):
        change(f'bench.device{number}')
        time.sleep(1 / CHANGES_PER_SECOND)
    time.sleep(1)


def start(node: Node) -> float:
    """Returns the seconds until the node is ready."""
    began = time.monotonic()
    node.start()
    ready = time.monotonic() - began
    time.sleep(SETTLE_SECONDS)
    return ready


def restart(node: Node) -> float:
    node.settings['listeners.cluster.bind'] = node.ready['listeners']['cluster']
    node.stop()
    return start(node)


def burst(nodes: list[Node]) -> None:
    """Opens all links of the first node, and leaves the cluster busy with route changes."""
    with contextlib.ExitStack() as stack:
        publisher, *subscribers = (stack.enter_context(client(node)) for node in nodes)
        for subscriber in subscribers:
            subscriber.subscribe('bench.all')
        time.sleep(SETTLE_SECONDS)  # The subscriptions reach the publisher's node.
        publisher.publish('bench.all')
        for subscriber in subscribers:
            expect(subscriber, EVENT)
        for number in range(BURST_SUBSCRIPTIONS):
            publisher.subscribe(f'bench.burst{number}')


def heal_partition(nodes: list[Node], isolated: IsolableNode, root: Any) -> Cost:
    """Measures from the end of a partition until both sides agree. The isolated node has missed one change."""
    with administrator(isolated) as isolated_root:
        with isolated.cut_off():
            await_view(root, lambda others: any(node['state'] == 'down' for node in others))
            await_view(isolated_root, lambda others: all(node['state'] != 'up' for node in others))
            administer(root, 'user.add', REALM, {'username': 'missed'})
            time.sleep(SETTLE_SECONDS)

        def converge() -> None:
            await_all_up(isolated_root, nodes)
            await_all_up(root, nodes)
            while not has_user(isolated_root, 'missed'):
                time.sleep(POLL_SECONDS)
            time.sleep(SETTLE_SECONDS)

        return measure(nodes, converge)


def column(cluster: LocalCluster, size: int) -> dict[str, str]:
    cells = {'nodes': str(size)}

    def record(operation: str, cost: Cost, times: int = 1) -> None:
        cells[f'{operation}: traffic per node, kB'] = f'{cost.traffic / times / size / 1e3:.2f}'
        cells[f'{operation}: CPU per node, ms'] = f'{cost.cpu / times * 1e3:.2f}'

    def record_restart(operation: str) -> None:
        ready: list[float] = []
        restarted = measure(nodes[:-1], lambda: ready.append(restart(last))).beyond(idle)
        record(operation, restarted)
        cells[f'{operation}: total traffic, MB'] = f'{restarted.traffic / 1e6:.2f}'
        cells[f'{operation}: seconds until the node is ready'] = f'{ready[0]:.1f}'

    cold = cold_start(cluster, size)
    nodes = list(cluster.nodes)
    first, *_, last = nodes
    with administrator(first) as root, client(first) as worker, client(first) as device:
        process_events(nodes, worker)
        time.sleep(UNUSED_LINK_SECONDS if size > FULL_MESH_NODES_MAX else SETTLE_SECONDS)
        idle = measure(nodes, lambda: time.sleep(IDLE_SECONDS))
        cells['connections per node'] = f'{connection_ends() / size:.0f}'
        cells['idle traffic per node, kB/s'] = f'{idle.traffic / idle.seconds / size / 1e3:.1f}'
        cells['idle CPU per node, ms/s'] = f'{idle.cpu / idle.seconds * 1e3:.1f}'

        record('a subscription', measure(nodes, lambda: repeat(device.subscribe)).beyond(idle), CHANGES)
        record('a registration', measure(nodes, lambda: repeat(device.register)).beyond(idle), CHANGES)
        changed = measure(nodes, lambda: repeat(lambda name: administer(root, 'user.add', REALM, {'username': name})))
        record('an administrative change', changed.beyond(idle), CHANGES)

        record_restart('a restart')

        newcomer = cluster.add_next(IsolableNode if os.environ[CAN_PARTITION] else Node)
        record('a join', measure(nodes, lambda: start(newcomer)).beyond(idle))
        if isinstance(newcomer, IsolableNode):
            healed = heal_partition(cluster.nodes, newcomer, root)
            record('a healed partition', healed.beyond(idle))
            cells['a healed partition: seconds until both sides agree'] = f'{healed.seconds - SETTLE_SECONDS:.1f}'

        burst(nodes)
        record_restart('a stressed restart')
    record('a cold start', cold)
    cells['a cold start: seconds'] = f'{cold.seconds:.0f}'
    return cells


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('nodes', nargs='*', type=int, default=[10, 40])
    sizes = sorted(parser.parse_args().nodes)
    if sizes[0] < 2:
        parser.error('a cluster needs at least 2 nodes')
    os.environ.setdefault(CAN_PARTITION, 'yes' if os.getuid() == 0 and shutil.which('iptables') else '')
    enter_namespace()
    if not os.environ[CAN_PARTITION]:
        print('the partition is skipped, because it needs root and iptables', file=sys.stderr)
    columns = []
    for size in sizes:
        with LocalCluster(DEADLINE_SECONDS) as cluster:
            columns.append(column(cluster, size))
        print(columns[-1], file=sys.stderr)
    print_table(columns)


if __name__ == '__main__':
    main()
