"""Checks that a backup and its restore need constant memory: dev/run large-backup [MEBIBYTES]

A node with 96 MiB of heap backs up MEBIBYTES (1024) of events, a command with 32 MiB loads them, and a new node must deliver all of them.
"""

import os
import signal
import sys

from durable import ORDERS, REALMS, publish, read_back
from e2e.cluster.load.cluster import Host
from harness.node import run_command
from harness.wire import RESULT

EVENTS_PER_MEBIBYTE = 16
DEADLINE = 600


def main(mebibytes: int) -> None:
    events = mebibytes * EVENTS_PER_MEBIBYTE
    source, target = Host('source'), Host('target')
    for host in source, target:
        host.node.settings['realms'] = REALMS
        host.node.java_options = '-Xmx96m'
    with source.node, source.join('starling.master', 'root') as root:
        publish(source, [ORDERS], events=events, in_flight=EVENTS_PER_MEBIBYTE, payload_bytes=2**20 // EVENTS_PER_MEBIBYTE)
        root.call('starling.backup.create', [{'filename': 'all', 'events': True}])
        reply = root.receive(DEADLINE)
        assert reply[0] == RESULT, reply
        run_command(
            'backup', 'load', source.node.data / 'backups/all', '--data-dir', target.node.data,
            deadline=DEADLINE, env={**os.environ, 'STARLING_JAVA_OPTS': '-Xmx32m'}, check=True)
    with target.node:
        print(f'the restored node has delivered all {read_back(target, ORDERS, events):,} events')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(int(sys.argv[1]) if sys.argv[1:] else 1024)
