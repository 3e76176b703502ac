"""Compares a warm node's CPU time per message with that of an earlier version.

A virtual machine's speed can change by half from one second to the next. So both nodes route at the same time on one core, with their
generators on another, and are sampled at the same moments. The measurement begins when both JIT compilers are quiet.

Two processes of one version can differ by a tenth, so each round starts new nodes. Pass this version's own tree to see that error.
"""

import argparse
import contextlib
import os
import pathlib
import statistics
import subprocess
import sys
import time
from collections.abc import Sequence
from typing import NamedTuple

from harness.cluster import Cluster
from harness.cpu import JAVA_OPTION, compiler_seconds, seconds_without_compiler
from harness.node import COMMAND, Node

GENERATOR = pathlib.Path(__file__).with_name('load.sh')
CASES = {
    'calls, 1,024 open': 'rpc --window 1024',
    'calls, 64 open': 'rpc --window 64',
    'events, 100 subscribers': 'pubsub --subscribers 100 --window 8',
}
QUIET_COMPILER_SHARE = 0.1
WINDOWS_MAX = 30


class Sample(NamedTuple):
    cpu: float
    compiler: float
    messages: float

    def since(self, earlier: 'Sample') -> 'Sample':
        return Sample(*(now - then for now, then in zip(self, earlier, strict=True)))

    def is_warm(self) -> bool:
        return self.messages > 0 and self.compiler < QUIET_COMPILER_SHARE * self.cpu


def sample(nodes: Sequence[Node]) -> Sample:
    pids = [node.pid for node in nodes]
    messages = sum(node.metric('starling_results_total', 'starling_events_total') for node in nodes)
    return Sample(sum(map(seconds_without_compiler, pids)), compiler_seconds(pids), messages)


def start_nodes(stack: contextlib.ExitStack, command: pathlib.Path, count: int, core: int) -> list[Node]:
    nodes = [Node(transport__loops=1, limits__pending_calls=10_000) for _ in range(count)]
    cluster = stack.enter_context(Cluster('bench'))
    for number, node in enumerate(nodes):
        node.command = command
        node.java_options += f' {JAVA_OPTION}'
        if count == 1:
            stack.enter_context(node)
        else:
            cluster.add(f'n{number}', node).start()
        for thread in pathlib.Path(f'/proc/{node.pid}/task').iterdir():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # The thread has just ended.
                if (thread / 'comm').read_text(encoding='utf-8').startswith('starling-loop'):
                    os.sched_setaffinity(int(thread.name), {core})
    return nodes


def measure(versions: Sequence[Sequence[Node]], scenario: str, core: int, warm_up: float, seconds: float) -> float:
    """Returns the second version's CPU time per successful operation, divided by the first version's."""
    with contextlib.ExitStack() as stack:
        for nodes in versions:
            urls = [f"{option}=rs://{node.ready['listeners']['raw-tcp']}" for option, node in zip(('--url', '--url2'), nodes, strict=False)]
            generator = stack.enter_context(subprocess.Popen([
                'taskset', '--cpu-list', str(core), str(GENERATOR), *scenario.split(), '--ser=msgpack', '--payload=256',
                *urls, f'--warmup={warm_up + 2 * WINDOWS_MAX * seconds}']))
            stack.callback(generator.kill)
        time.sleep(warm_up)
        after = [sample(nodes) for nodes in versions]
        for _ in range(WINDOWS_MAX):
            time.sleep(seconds)
            before, after = after, [sample(nodes) for nodes in versions]
            old, new = map(Sample.since, after, before)
            if old.is_warm() and new.is_warm():
                return (new.cpu / new.messages) / (old.cpu / old.messages)
    sys.exit(f'{scenario}: the nodes did not become warm; their last samples are {old} and {new}')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('old_tree', type=pathlib.Path, metavar='OLD_TREE', help='the packaged tree of the earlier version')
    parser.add_argument('--nodes', type=int, choices=(1, 2), default=1, help='2 puts callees and subscribers on a second node (default: 1)')
    parser.add_argument('--rounds', type=int, default=5, help='measurements of each case (default: 5)')
    parser.add_argument('--warm-up', type=float, default=10, help='seconds of load before each of them, at least (default: 10)')
    parser.add_argument('--seconds', type=float, default=5, help='the length of a measurement (default: 5)')
    options = parser.parse_args()
    if len(cores := sorted(os.sched_getaffinity(0))) < 2:
        parser.error('this benchmark needs two cores')

    ratios: dict[str, list[float]] = {title: [] for title in CASES}
    for _ in range(options.rounds):
        with contextlib.ExitStack() as stack:
            versions = [start_nodes(stack, command, options.nodes, cores[0]) for command in (options.old_tree.resolve() / 'bin/starling', COMMAND)]
            for title, scenario in CASES.items():
                ratios[title].append(measure(versions, scenario, cores[1], options.warm_up, options.seconds))
                print(f'{title}: {ratios[title][-1]:.2f}', file=sys.stderr)
    print('| case | CPU time per message, new / old | range of the rounds |')
    print('|---|--:|--:|')
    for title, rounds in ratios.items():
        print(f'| {title} | {statistics.median(rounds):.2f} | {min(rounds):.2f} to {max(rounds):.2f} |')


if __name__ == '__main__':
    main()
