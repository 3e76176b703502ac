"""Checks that a backup and its restore need constant memory: dev/run large-backup [MEBIBYTES]

A node with 96 MiB of heap backs up MEBIBYTES (1024) of events, a command with 32 MiB loads them, and a new node must deliver all of them.
The command also runs with its default heap. Its CPU time, with the JIT compiler, is compared with that of a copy with SHA-256.
"""

import hashlib
import os
import pathlib
import signal
import sys
import time

from durable import ORDERS, REALMS, publish, read_back
from e2e.cluster.load.cluster import Host
from harness.node import run_command
from harness.wire import RESULT

EVENTS_PER_MEBIBYTE = 16
DEADLINE = 600


def copy_seconds(file: pathlib.Path) -> float:
    """Returns the CPU time of a synced copy with SHA-256."""
    start, digest = time.process_time(), hashlib.sha256()
    with file.open('rb') as original, file.with_name('copy').open('wb') as copy:
        while block := original.read(2**20):
            digest.update(block)
            copy.write(block)
        os.fsync(copy.fileno())
    return time.process_time() - start


def load_seconds(file: pathlib.Path, data: pathlib.Path, java_options: str) -> float:
    """Loads a backup, and returns the command's CPU time."""
    before = os.times()
    run_command('backup', 'load', file, '--data-dir', data, deadline=DEADLINE, env={**os.environ, 'STARLING_JAVA_OPTS': java_options}, check=True)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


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
        backup = source.node.data / 'backups/all'
        usual = load_seconds(backup, backup.with_name('loaded'), '')
        small = load_seconds(backup, target.node.data, '-Xmx32m')
        copy = min(copy_seconds(backup) for _ in range(3))
        print(f'a copy with SHA-256: {copy:.2f} s; backup load: {usual / copy:.1f} times that, and {small / copy:.1f} times with 32 MiB of heap')
    with target.node:
        print(f'the restored node has delivered all {read_back(target, ORDERS, events):,} events')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(int(sys.argv[1]) if sys.argv[1:] else 1024)
