"""Measures a bridge and its baseline in turns, and prints the table."""

import argparse
import pathlib
import signal
import subprocess
from collections.abc import Callable, Iterable
from typing import NamedTuple

from bridges.clients import REALM
from bridges.orders import BURSTS, Burst
from bridges.programs import JavaProgram
from harness.admin import AdministeredNode
from harness.cpu import JAVA_OPTION, compiler_seconds, cpu_seconds, seconds_without_compiler
from harness.node import Node
from harness.toolchain import jdk

REALMS = [{'uri': REALM, 'security_enabled': False, 'event_history': [{'uri': 'durable.', 'match': 'prefix', 'durable': True}]}]
COLUMNS = """
The table shows CPU time per message in µs, without JIT compilers. "bridge" is the whole node while the bridge moves the messages. The baseline is
the "program" that moves them instead, plus "its node". Brokers, servers and the clients that make and check the messages count on neither side.
"""


class Route(NamedTuple):
    """Two ways to move a burst. Each returns when it has checked that all orders have arrived."""

    name: str
    bridged: Callable[[Burst], None]
    plain: Callable[[Burst], None]


def parse_options(description: str | None) -> argparse.Namespace:
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # A terminated benchmark still stops its processes.
    parser = argparse.ArgumentParser(description=f'{description}{COLUMNS}', formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--sizes', nargs='+', choices=BURSTS, default=list(BURSTS))
    parser.add_argument('--route', default='', help='measures only the routes whose name contains this')
    parser.add_argument('--warm-up', type=int, default=40, help='the number of bursts that do not count, for the first size; a quarter for the others')
    parser.add_argument('--bursts', type=int, default=20)
    parser.add_argument('--profile', type=pathlib.Path, metavar='FOLDER', help='also records the bridge of each row with JFR')
    return parser.parse_args()


def measured_node(**settings: object) -> AdministeredNode:
    """Returns a node whose topics are durable if they start with `durable.`."""
    node = AdministeredNode(REALMS, **settings)
    node.java_options += f' {JAVA_OPTION}'
    return node


def raw_socket_url(node: Node) -> str:
    """Returns the URL that costs a baseline the least."""
    return f"rs://{node.ready['listeners']['raw-tcp']}"


def compare(node: Node, program: JavaProgram, routes: Iterable[Route], options: argparse.Namespace) -> None:
    def seconds(move: Callable[[Burst], None], burst: Burst, *pids: int) -> list[float]:
        before = [seconds_without_compiler(pid) for pid in pids]
        move(burst)
        return [seconds_without_compiler(pid) - start for pid, start in zip(pids, before, strict=True)]

    pids = node.pid, program.pid
    print('| route | size | bridge | program | its node | ratio | ratio to the program alone | JIT share |\n|---|---|--:|--:|--:|--:|--:|--:|')
    for route in (route for route in routes if options.route in route.name):
        for index, size in enumerate(options.sizes):
            burst = BURSTS[size]
            for _ in range(options.warm_up // 4 if index else options.warm_up):
                route.bridged(burst)
                route.plain(burst)
            compiled, total = compiler_seconds(pids), cpu_seconds(pids)
            turns = [seconds(route.bridged, burst, node.pid) + seconds(route.plain, burst, program.pid, node.pid) for _ in range(options.bursts)]
            jit = (compiler_seconds(pids) - compiled) / (cpu_seconds(pids) - total)
            bridge, plain, its_node = (sum(column) * 1e6 / options.bursts / burst.count for column in zip(*turns, strict=True))
            print(
                f'| {route.name} | {size} | {bridge:,.1f} | {plain:,.1f} | {its_node:,.1f} | {bridge / (plain + its_node):.2f} | {bridge / plain:.2f} |'
                f' {jit:.0%} |', flush=True)
            if options.profile:
                _profile(node, route, burst, options.bursts, options.profile.resolve() / f'{route.name}-{size}.jfr'.replace(' ', '-'))


def _profile(node: Node, route: Route, burst: Burst, bursts: int, file: pathlib.Path) -> None:
    def jcmd(*arguments: str) -> None:
        subprocess.run([jdk().with_name('jcmd'), str(node.pid), *arguments, 'name=bridge'], check=True, stdout=subprocess.DEVNULL)

    file.parent.mkdir(parents=True, exist_ok=True)
    jcmd('JFR.start', 'settings=none', '+jdk.CPUTimeSample#enabled=true', '+jdk.CPUTimeSample#throttle=1ms', '+jdk.CPUTimeSample#stackTrace=true')
    for _ in range(bursts):
        route.bridged(burst)
    jcmd('JFR.stop', f'filename={file}')
