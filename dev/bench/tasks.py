"""Compares small tasks with BullMQ, measures waiting and finished tasks in 256 MiB of heap, and runs jobs through outages.

    dev/run tasks [throughput|memory|finished|outages]

One Node.js process keeps 100 starts in flight, and runs 100 tasks at a time. Both servers sync before they acknowledge, and keep the
results. It needs Debian's redis-server, and installs BullMQ in target/bench.

In `outages`, three nodes and workers in Java, TypeScript and Python meet an outage of their mail service, five deployments, a rolling
restart and a job that crashes its worker. Only that job may fail, an alarm must name it, and one command must repair it.

The environment variable TASKS sets the number of tasks per round (20000), of waiting tasks (100000) and of finished ones (500000).
JOBS sets the number of jobs (10000), and OUTAGE the seconds of the outage (60).
"""

import contextlib
import os
import pathlib
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

from harness.memory import live_heap
from harness.node import COMMAND, Node
from local_cluster import cpu_seconds, print_table

ROOT = pathlib.Path(__file__).resolve().parents[2]
BULLMQ = 'bullmq@5.81.6'
TASKS_PER_ROUND = int(os.environ.get('TASKS', 20_000))
WARM_UP_ROUNDS = 2
ROUNDS = 3
WAITING = int(os.environ.get('TASKS', 100_000))
FINISHED = int(os.environ.get('TASKS', 500_000))
FINISHED_PER_ROUND = 5_000
CONFIG = """
listeners: {{http: {{bind: '127.0.0.1:0'}}, raw-tcp: {{enabled: false}}, admin-http: {{bind: '127.0.0.1:0'}}}}
realms: [{{uri: bench, security_enabled: false}}]
"""


@contextlib.contextmanager
def starling(heap: str) -> Iterator[Node]:
    node = Node(CONFIG)
    node.java_options = f'-Xmx{heap}'
    with node:
        policy = node.directory / 'policy.yaml'
        policy.write_text('name: bench\nuri: bench.work\ndurable: true\n', encoding='utf-8')
        node.administer('policy', 'load', 'bench', policy)
        yield node


@contextlib.contextmanager
def redis(directory: str) -> Iterator[str]:
    with socket.create_server(('127.0.0.1', 0)) as free:
        port = str(free.getsockname()[1])
    command = ['redis-server', '--bind', '127.0.0.1', '--port', port, '--appendonly', 'yes', '--appendfsync', 'always', '--save', '']
    with subprocess.Popen(command, cwd=directory, stdout=subprocess.DEVNULL) as server:
        try:
            yield port
        finally:
            server.kill()


def load(system: str, address: str, start: int, finish: int, modules: str = '.') -> float:
    """Returns the seconds that the load took."""
    command = ['node', str(ROOT / 'dev/bench/tasks.mjs'), system, address, modules, str(start), str(finish)]
    return float(subprocess.run(command, stdout=subprocess.PIPE, check=True, timeout=300).stdout)


def throughput() -> None:
    modules = ROOT / 'target/bench' / BULLMQ
    if not (modules / 'package-lock.json').exists():
        subprocess.run(['npm', 'install', '--silent', '--ignore-scripts', '--prefix', modules, BULLMQ], check=True)
    with tempfile.TemporaryDirectory() as directory, redis(directory) as port, starling('1g') as node:
        rates: dict[str, list[float]] = {'starling': [], 'bullmq': []}
        for _ in range(WARM_UP_ROUNDS + ROUNDS):
            for system, address in (('starling', node.url), ('bullmq', port)):
                rates[system].append(TASKS_PER_ROUND / load(system, address, TASKS_PER_ROUND, TASKS_PER_ROUND, str(modules)))
    print_table([{
        '': system,
        'tasks per second, median after warm-up': f'{statistics.median(rounds[WARM_UP_ROUNDS:]):,.0f}',
        'all rounds': ' '.join(f'{rate:,.0f}' for rate in rounds),
    } for system, rounds in rates.items()])


def memory() -> None:
    with starling('256m') as node:
        load('starling', node.url, 100, 100)
        empty = live_heap(node.pid)

        def measure(title: str, start: int, finish: int) -> dict[str, str]:
            cpu, began = cpu_seconds([node]), time.monotonic()
            load('starling', node.url, start, finish)
            row = {'': title, 'seconds': f'{time.monotonic() - began:.1f}', 'CPU seconds': f'{cpu_seconds([node]) - cpu:.1f}'}
            heap = live_heap(node.pid)
            return {**row, 'live heap': f'{heap / 2**20:.0f} MiB', 'bytes per task': f'{(heap - empty) / WAITING:.0f}'}

        waiting = measure(f'start {WAITING:,} tasks without a worker', WAITING, 0)
        node.kill()
        node.start()
        print_table([waiting, measure('run them after a kill', 0, WAITING)])


def finished() -> None:
    with starling('256m') as node:
        load('starling', node.url, 100, 100)
        empty = live_heap(node.pid)
        # A backlog takes more memory than finished tasks, so the rounds are short.
        for done in range(0, FINISHED, FINISHED_PER_ROUND):
            count = min(FINISHED_PER_ROUND, FINISHED - done)
            load('starling', node.url, count, count)
        heap = live_heap(node.pid)
    print_table([{'': f'{FINISHED:,} finished tasks', 'live heap': f'{heap / 2**20:.0f} MiB', 'bytes per task': f'{(heap - empty) / FINISHED:.0f}'}])


def outages() -> None:
    python = os.environ.get('PYTHON', ROOT / 'dev/e2e/target/python-client/bin/python')
    environment = {**os.environ, 'STARLING_HOME': str(COMMAND.parents[1]), 'PYTHONDONTWRITEBYTECODE': '1'}
    environment['PYTHONPATH'] += f'{os.pathsep}{ROOT}/clients/python/src'
    subprocess.run([python, ROOT / 'clients/scenarios/task_trial.py'], env=environment, check=True)


if __name__ == '__main__':
    subprocess.run([ROOT / 'clients/typescript/pack', ROOT / 'clients/typescript/target'], check=True)
    for part in sys.argv[1:] or ['throughput', 'memory', 'finished', 'outages']:
        {'throughput': throughput, 'memory': memory, 'finished': finished, 'outages': outages}[part]()
