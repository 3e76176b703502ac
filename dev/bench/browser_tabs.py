"""Measures a node's memory with many browser tabs, with and without compression.

Each simulated tab logs in with a token, subscribes to one topic, publishes 40 KiB, and stays connected. The JVM is sized as on a machine
with the given memory. The figures for one tab exclude the first tenth of the tabs, which warm the node up.
"""

import argparse
import contextlib
import functools
import pathlib
import resource
from concurrent.futures import ThreadPoolExecutor

from browser_socket import BrowserSocket, log_in, records, secured_node, trust
from harness.memory import live_heap, peak_resident_mebibytes, resident_mebibytes
from harness.node import COMMAND
from harness.wire import PUBLISH, PUBLISHED, SUBSCRIBE, SUBSCRIBED

CONCURRENT_LOGINS = 32
G1_FROM_MEBIBYTES = 1792
PAYLOAD = records(10 << 10)
PUBLICATIONS = 4


def use(tab: BrowserSocket, number: int) -> BrowserSocket:
    tab.send(b'[%d,1,{},"bench.user%d"]' % (SUBSCRIBE, number))
    tab.expect(SUBSCRIBED)
    for request in range(2, 2 + PUBLICATIONS):
        tab.send(b'[%d,%d,{"acknowledge":true},"bench.edits",%s]' % (PUBLISH, request, PAYLOAD))
        tab.expect(PUBLISHED)
    return tab


def measure(command: pathlib.Path, engine: str, mebibytes: int, count: int, compresses: bool) -> str:
    node = secured_node(engine)
    node.command = command
    node.java_options = f"-XX:MaxRAM={mebibytes}m -XX:+Use{'G1' if mebibytes >= G1_FROM_MEBIBYTES else 'Serial'}GC"
    with node, contextlib.ExitStack() as tabs, ThreadPoolExecutor(CONCURRENT_LOGINS) as users:
        join = functools.partial(log_in, node, trust(node), compresses=compresses)

        def open_tabs(numbers: range) -> tuple[float, float]:
            """Returns the live heap and the resident memory afterwards, in KiB."""
            for tab in users.map(lambda number: use(join(f'user{number}'), number), numbers):
                tabs.callback(tab.close)
            return live_heap(node.pid) / 1024, resident_mebibytes(node.pid) * 1024

        measured = range(count // 10, count)
        before, after = open_tabs(range(measured.start)), open_tabs(measured)
        if node.metric('starling_connections_evicted_total', 'starling_memory_reliefs_total'):
            raise MemoryError(f'the node has shed load:\n{node.log()}')
        heap, resident = ((now - then) / len(measured) for now, then in zip(after, before, strict=True))
        return f"| {'on' if compresses else 'off'} | {heap:.1f} | {resident:.1f} | {peak_resident_mebibytes(node.pid):.0f} |"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--tabs', type=int, default=10_000, help='must be below the limit of open files (default: 10000)')
    parser.add_argument('--memory', type=int, default=512, help="the machine's MiB (default: 512)")
    parser.add_argument('--tls', choices=['plain', 'jdk', 'openssl'], default='plain', help='the TLS engine (default: plain)')
    parser.add_argument('--compression', choices=['on', 'off'], help='measures only this case')
    parser.add_argument('--tree', type=pathlib.Path, default=COMMAND.parents[1], help='another packaged node')
    options = parser.parse_args()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))

    print('| compression | live heap per tab, KiB | resident per tab, KiB | peak resident, MiB |')
    print('|---|--:|--:|--:|')
    for case in [options.compression] if options.compression else ['off', 'on']:
        print(measure(options.tree.resolve() / 'bin/starling', options.tls, options.memory, options.tabs, case == 'on'), flush=True)


if __name__ == '__main__':
    main()
