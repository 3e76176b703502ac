"""Empties the disks of three packaged nodes in turn, guided only by /ready, and checks that all durable events remain.

Each node has 256 MiB of heap. For each disk, it prints the time until /ready, the time that cp and sync take for the lost events folder,
and the latency of calls on another node. The data is in TMPDIR. The nodes come from STARLING_HOME or ./mvnw package.
"""

import argparse
import contextlib
import os
import shutil
import statistics
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Callable

from durable import ORDERS, cluster, join, publish, read_back
from e2e.cluster.load.cluster import Host
from harness.wire import RESULT

EVENT_BYTES = 100_000
DEADLINE = 1800


def is_ready(host: Host) -> bool:
    with contextlib.suppress(urllib.error.HTTPError), urllib.request.urlopen(f"http://{host.node.ready['listeners']['admin-http']}/ready"):
        return True
    return False


def call_until(host: Host, is_done: Callable[[], bool]) -> str:
    """Calls a built-in procedure until a condition holds, and describes the latency."""
    millis: list[float] = []
    deadline = time.monotonic() + DEADLINE
    with join(host) as session:
        while not millis or not is_done():
            start = time.monotonic()
            if start > deadline:
                raise TimeoutError('the node has not become ready')
            session.expect(RESULT, session.call('wamp.registration.lookup', [ORDERS]))
            millis.append(1000 * (time.monotonic() - start))
            time.sleep(0.02)
    return f'calls took {statistics.median(millis):.1f} ms in the median, and at most {max(millis):.1f} ms'


def replace_disk(host: Host, other: Host) -> None:
    host.kill()
    events, copy = host.node.data / 'events', host.node.data / 'copy'
    events.mkdir(exist_ok=True)
    size = sum(file.stat().st_size for file in events.rglob('*'))
    start = time.monotonic()
    subprocess.run(['cp', '-r', '--reflink=never', events, copy], check=True)
    subprocess.run(['sync', copy, *copy.rglob('*')], check=True)
    copying = time.monotonic() - start
    shutil.rmtree(host.node.data)

    host.node.settings['cluster.join'] = other.node.ready['listeners']['cluster']
    start = time.monotonic()
    host.start()
    latency = call_until(other, lambda: is_ready(host))
    print(f'{host.name}: {size / 1e6:.0f} MB, ready after {time.monotonic() - start:.1f} s; cp took {copying:.1f} s; {latency}', flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--megabytes', type=int, default=5000, help='the size of the history')
    parser.add_argument('--disks', type=int, default=3, help='the number of replacements')
    options = parser.parse_args()
    events = options.megabytes * 1_000_000 // EVENT_BYTES
    os.environ['STARLING_JAVA_OPTS'] = '-Xmx256m'
    with cluster(3) as hosts:
        publish(hosts[0], [ORDERS], events=events, payload_bytes=EVENT_BYTES)
        end = time.monotonic() + 3
        print('idle:', call_until(hosts[1], lambda: time.monotonic() > end))
        for number in range(options.disks):
            replace_disk(hosts[number % 3], hosts[(number + 1) % 3])
        try:
            print(f'all {read_back(hosts[0], ORDERS, events)} events remain')
        except TimeoutError:
            sys.exit('events were lost')


if __name__ == '__main__':
    main()
