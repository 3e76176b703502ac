"""Prints the README's figures: CPU time per message compared with NATS, and the memory of an idle client.

    dev/run headline

It takes about 11 minutes, and needs an idle machine with nats-server on the PATH or in NATS_SERVER. For a shorter run, set REPETITIONS (5),
DURATION (3) and WARMUP (2). SESSIONS (19000) must be below the limit of open files.
"""

import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
from typing import Any

import durable_nats
from load_result import read_run

CASES = {
    'records-w64': 'calls with 256 bytes of records, one pair of clients, 64 open',
    'records-64x64': 'calls with 256 bytes of records, 64 pairs of clients, one open each',
    'records-4k': 'calls with 4 KiB of records',
    'passthru-4k': 'the same as a passthru payload',
    'records-1m': 'calls with 1 MB of records, 4 open',
    'rpc-4k': 'calls with a string of 4 KiB',
    'pubsub-1-100': 'events with a string of 256 bytes, 100 subscribers',
}
PEERS = ('starling|rs:msgpack', 'starling|rs:json', 'nats|')
Runs = list[dict[str, Any]]


def measure(script: str, **variables: str) -> Runs:
    with tempfile.NamedTemporaryFile('r', encoding='utf-8') as results:
        command = [str(pathlib.Path(__file__).with_name(script)), results.name]
        if subprocess.run(command, env=os.environ | variables, stdout=subprocess.DEVNULL, check=False).returncode:
            sys.exit(f'{script} failed')
        return [read_run(line) for line in results]


def median(runs: Runs, label: str, figure: str, count: int = 1) -> float:
    """Returns a figure's median. Exits unless all of the label's runs have finished."""
    matching = [run for run in runs if run['label'] == label]
    if len(matching) < count:
        sys.exit(f'{label}: only {len(matching)} of {count} runs finished')
    return statistics.median(float(run[figure]) for run in matching)


def print_cost_per_message() -> None:
    version = durable_nats.version()
    repetitions = os.environ.get('REPETITIONS') or '5'
    runs = measure('compare.sh', CASES=' '.join(CASES), TRANSPORTS='rs:msgpack rs:json', REPETITIONS=repetitions)
    print('CPU time per message in microseconds, over raw sockets, without the JIT compiler:\n')
    print(f'| case | MessagePack | JSON | nats-server {version} | MessagePack / NATS | JSON / NATS |')
    print('|---|--:|--:|--:|--:|--:|')
    for case, title in CASES.items():
        msgpack, json, nats = (median(runs, f'{case}|{peer}', 'cpu_us_per_msg', int(repetitions)) for peer in PEERS)
        print(f'| {title} | {msgpack:,.2f} | {json:,.2f} | {nats:,.2f} | {msgpack / nats:.2f} | {json / nats:.2f} |', flush=True)
    measured = [run for run in runs if '|starling|' in run['label']]
    print(f"\nThe JIT compiler added {statistics.mean(run['jit_us_per_msg'] / run['cpu_us_per_msg'] for run in measured):.1%} on average.")


def print_memory_per_client() -> None:
    runs = measure('sessions.sh', PARTS='memory', TRANSPORTS='rs')
    heap = median(runs, 'node|rs', 'live_bytes') / 1024
    kernel = median(runs, 'memory|rs', 'slab_kb_per_pair') / 2
    print(f'\nAn idle client needs {heap + kernel:.1f} KiB: {heap:.1f} KiB of live heap and {kernel:.1f} KiB in the kernel.')


if __name__ == '__main__':
    if sys.argv[1:]:
        sys.exit('dev/run headline takes no arguments. See dev/run headline --help.')
    if not shutil.which(durable_nats.COMMAND):
        sys.exit(f'{durable_nats.COMMAND} was not found. Set NATS_SERVER, or install it, for example with: apt install nats-server')
    print_cost_per_message()
    print_memory_per_client()
