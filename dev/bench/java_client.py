"""Compares the Java client's CPU time per typed message with that of jnats and Jackson.

Each library runs in a JVM of its own, which holds both ends, and the libraries take turns. Only that JVM's CPU time counts, without its JIT
compiler. Needs a packaged tree, nats-server, and the class path that ./mvnw verify writes to dev/bench/target/analysis.classpath.
"""

import argparse
import contextlib
import json
import pathlib
import statistics
import subprocess
from typing import NamedTuple

import durable_nats
from harness.admin import MASTER_REALM
from harness.cpu import JAVA_OPTION, compiler_seconds, seconds_without_compiler
from harness.node import Node
from harness.toolchain import jdk

HERE = pathlib.Path(__file__).resolve().parent
REALMS = [MASTER_REALM, {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'com.example.orders', 'durable': True}]}]


class Load(NamedTuple):
    """A line of input for JavaClientLoad.java."""

    kind: str
    items: int
    window: int
    messages: int


CASES = {
    'call-20k': Load('call', 200, 8, 500),
    'call-1m': Load('call', 10_000, 2, 10),
    'catch-up': Load('catch-up', 10, 100, 20_000),
    'call-w1': Load('call', 1, 1, 2_000),
    'call-w64': Load('call', 1, 64, 10_000),
    'event': Load('event', 1, 500, 30_000),
}


def microseconds(client: subprocess.Popen[str], load: Load) -> float:
    assert client.stdin and client.stdout
    before = seconds_without_compiler(client.pid)
    print(*load, file=client.stdin, flush=True)
    assert client.stdout.readline(), 'the client has failed'
    return (seconds_without_compiler(client.pid) - before) * 1e6 / load.messages


def warm(client: subprocess.Popen[str], load: Load, rounds: int) -> None:
    """Runs the load until the JIT compiler adds less than a tenth to it."""
    for _ in range(rounds):
        before = compiler_seconds([client.pid])
        seconds = microseconds(client, load) * load.messages / 1e6
        if compiler_seconds([client.pid]) - before < seconds / 10:
            return


def compare(cases: list[str], warm_up: int, rounds: int) -> None:
    class_path = (HERE / 'target/analysis.classpath').read_text(encoding='utf-8').strip()
    java = [str(jdk()), JAVA_OPTION, '-Xms512m', '--enable-native-access=ALL-UNNAMED', '--sun-misc-unsafe-memory-access=allow', '-cp', class_path]
    with durable_nats.servers(1, {}) as (port, _), Node(realms=json.dumps(REALMS)) as node, contextlib.ExitStack() as stack:
        clients = []
        for url in node.url, f'nats://127.0.0.1:{port}':
            command = [*java, str(HERE / 'JavaClientLoad.java'), url]
            clients.append(stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)))
            stack.callback(clients[-1].kill)
        print('| case | Starling, µs | jnats, µs | ratio |\n|---|--:|--:|--:|')
        for case in cases:
            load = CASES[case]
            for client in clients:
                if load.kind == 'catch-up':
                    microseconds(client, load._replace(kind='store'))
                warm(client, load, warm_up)
            turns = [[microseconds(client, load) for client in clients] for _ in range(rounds)]
            ours, theirs = map(statistics.mean, zip(*turns, strict=True))
            print(f'| `{case}` | {ours:,.1f} | {theirs:,.1f} | {ours / theirs:.2f} |', flush=True)


if __name__ == '__main__':
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--cases', nargs='+', choices=CASES, default=list(CASES))
    parser.add_argument('--warm-up', type=int, default=30, help='the maximum number of rounds that do not count')
    parser.add_argument('--rounds', type=int, default=10)
    options = parser.parse_args()
    compare(options.cases, options.warm_up, options.rounds)
