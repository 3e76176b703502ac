"""Shows how long five nodes that are short of CPU time take to heal a network partition.

The reference is a node's start with the same share, calculated from its CPU time in this run. The command fails if healing takes more than
half as long.

Each node runs in its own network namespace, and a control group limits its CPU time. Both need root. The partition separates two nodes
from the other three, and each side adds a user and a registration. The partition has healed when every node has a working link to all
others, has both users, and can call both procedures. In the second half, local calls use up each node's share.
"""

import argparse
import concurrent.futures
import contextlib
import json
import os
import sys
import threading
import time
from collections.abc import Iterator
from typing import Any

from cluster_size import POLL_SECONDS, REALM, await_all_up, await_view, client, has_user
from e2e.network.hosts import CLUSTER_PORT, Host, Network
from harness.admin import MASTER_REALM, administer, administrator
from harness.wire import RESULT, YIELD
from linear_scaling import Pair, limited
from local_cluster import LocalCluster, cpu_seconds, print_table

SIDES = ['a', 'b'], ['c', 'd', 'e']
PARTITION_SECONDS = 10, 150
"""The second partition lasts until the pauses between connection attempts have reached their maximum."""

GOAL_RATIO = 0.5
DEADLINE_SECONDS = 900


@contextlib.contextmanager
def cluster() -> Iterator[tuple[Network, list[Any]]]:
    with LocalCluster(DEADLINE_SECONDS) as stack:
        network = Network('healing')
        stack.callback(network.remove)
        names = [name for side in SIDES for name in side]
        for name in names:
            network.add(name)
        hosts = [Host(network, name, [f'{network.address(other)}:{CLUSTER_PORT}' for other in names]) for name in names]
        for host in hosts:
            stack.callback(host.remove)
            host.settings['realms'] = json.dumps([MASTER_REALM, *({'uri': uri, 'security_enabled': False} for uri in (REALM, 'realm1'))])
            # The JIT compiler competes for the share, so the test suites' options do not apply.
            host.java_options = f"-Xmx192m {os.environ.get('STARLING_JAVA_OPTS', '')}"
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Host.start, hosts))
        yield network, hosts


def serve(callee: Any, procedure: str) -> None:
    """Answers calls on a thread, until the session is closed."""
    callee.register(procedure)

    def answer() -> None:
        with contextlib.suppress(Exception):
            while True:
                callee.send(YIELD, callee.receive(DEADLINE_SECONDS)[1], {})

    threading.Thread(target=answer, daemon=True).start()


def can_call(caller: Any, procedure: str) -> bool:
    caller.call(procedure)
    return bool(caller.receive()[0] == RESULT)


def heal(network: Network, hosts: list[Any], name: str, partition_seconds: int) -> float:
    """Returns the seconds from the end of a partition until all nodes agree."""
    with contextlib.ExitStack() as stack:
        roots = [stack.enter_context(administrator(host)) for host in hosts]
        clients = [stack.enter_context(client(host)) for host in hosts]
        for root in roots:
            await_all_up(root, hosts)
            has_user(root, name)  # The first request loads classes, which is not part of healing.
        network.separates(*SIDES)
        end = time.monotonic() + partition_seconds
        changes = {0: f'{name}.first', -1: f'{name}.last'}
        for node, change in changes.items():
            await_view(roots[node], lambda others: sum(other['state'] == 'down' for other in others) >= len(SIDES[0]))
            administer(roots[node], 'user.add', REALM, {'username': change})
            serve(stack.enter_context(client(hosts[node])), change)
        time.sleep(max(0, end - time.monotonic()))

        def await_agreement(root: Any, session: Any) -> None:
            await_all_up(root, hosts)
            while not all(has_user(root, change) and can_call(session, change) for change in changes.values()):
                time.sleep(POLL_SECONDS)

        network.repair()
        began = time.monotonic()
        # A throttled node needs about a second to answer these requests. Asking in turn would add up those seconds.
        with concurrent.futures.ThreadPoolExecutor(len(hosts)) as pool:
            list(pool.map(await_agreement, roots, clients))
        return time.monotonic() - began


def column(network: Network, hosts: list[Any], share: float, load: str, durations: list[int]) -> dict[str, float]:
    with contextlib.ExitStack() as stack:
        for host in hosts:
            if load == 'saturated':
                pair = Pair(host, host, 'raw-unix')
                pair.start()
                stack.callback(pair.close)
            stack.enter_context(limited(host, share))
        began, cpu = time.monotonic(), cpu_seconds(hosts)
        cells = {f'seconds to heal after {seconds} s': heal(network, hosts, f'{load}.after{seconds}', seconds) for seconds in durations}
        print(f'{load} nodes used {(cpu_seconds(hosts) - cpu) / (time.monotonic() - began) / len(hosts) / share:.0%} of their shares', file=sys.stderr)
        return cells


def main() -> None:
    parser = argparse.ArgumentParser(prog='dev/run partition-healing', description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--share', type=float, default=0.1, help='the cores for each node (default: 0.1)')
    parser.add_argument('--seconds', type=int, nargs='+', default=list(PARTITION_SECONDS), help='the duration of each partition (default: 10 150)')
    options = parser.parse_args()
    if os.getuid() != 0:
        parser.error('network namespaces and control groups need root')
    with cluster() as (network, hosts):
        start = cpu_seconds(hosts) / len(hosts) / options.share
        columns = {load: column(network, hosts, options.share, load, options.seconds) for load in ('idle', 'saturated')}
    print_table([
        {'nodes': load} | {row: f'{seconds:.1f} ({seconds / start:.2f} of a start)' for row, seconds in cells.items()}
        for load, cells in columns.items()])
    if any(seconds > GOAL_RATIO * start for cells in columns.values() for seconds in cells.values()):
        sys.exit(f'a partition took more than {GOAL_RATIO} of a start ({start:.1f} s) to heal')


if __name__ == '__main__':
    main()
