"""Measures what an open overview of the console costs a node at full load.

    dev/run console-load [ROUNDS [OVERVIEWS]]

`starling bench rpc` calls as fast as the node answers. What one overview adds to this is less than the noise, so the requests of 100 are made,
evenly spread. Each of 40 rounds takes the node's processor time for a call during two seconds with them and two without.
"""

import contextlib
import itertools
import re
import statistics
import subprocess
import sys
import time
import urllib.request

from console import REALM, call, processor_seconds, start
from harness.cluster import Cluster
from harness.node import COMMAND

# What an overview asks for, each once in so many seconds.
ASKED = 'alarm.list', 'cluster.overview', 'cluster.status', 'cluster.members'
INTERVAL = 10

TURN = 2
WARMUP = 30


def calls(node):
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{node.ready['listeners']['admin-http']}/metrics") as response:
        return sum(map(float, re.findall(r'^starling_calls_total\S* (\S+)', response.read().decode(), re.MULTILINE)))


def turn(node, seconds, overviews):
    """Returns the calls a second, and the processor's seconds for each."""
    first, used, begin = calls(node), processor_seconds(node), time.monotonic()
    requests = overviews * len(ASKED) * seconds // INTERVAL
    for i, procedure in zip(range(requests), itertools.cycle(ASKED)):
        time.sleep(max(0, begin + seconds * i / requests - time.monotonic()))
        call(node, procedure, **({'seconds': 3 * INTERVAL} if procedure == 'cluster.overview' else {}))
    time.sleep(max(0, begin + seconds - time.monotonic()))
    made = calls(node) - first
    return made / (time.monotonic() - begin), (processor_seconds(node) - used) / made


def measure(stack, rounds=40, overviews=100):
    node = start(stack.enter_context(Cluster()), 'a')
    load = stack.enter_context(subprocess.Popen(
        [COMMAND, 'bench', 'rpc', f"--url=rs://{node.ready['listeners']['raw-tcp']}", f'--realm={REALM}', '--callers=4', '--callees=4',
         f'--duration={3 * (WARMUP + 2 * TURN * rounds)}s'], stdout=subprocess.DEVNULL))
    stack.callback(load.terminate)
    turn(node, WARMUP, overviews)
    pairs = [(turn(node, TURN, 0), turn(node, TURN, overviews)) for _ in range(rounds)]
    rate, cost = (statistics.median(each) for each in zip(*(without for without, _ in pairs)))
    print(f'without an overview: {rate:,.0f} calls a second, {rate * cost:.2f} processors')
    low, middle, high = statistics.quantiles(watched / alone - 1 for (_, alone), (_, watched) in pairs)
    print(f'{overviews} overviews add {middle:.1%} to the processor time of a call (quartiles {low:.1%} to {high:.1%}): {middle / overviews:.2%} each')


if __name__ == '__main__':
    with contextlib.ExitStack() as things:
        measure(things, *map(int, sys.argv[1:]))
