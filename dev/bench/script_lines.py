"""Compares the CPU time of a further line of `starling -` with that of a whole command, both with a password login.

The time is the sum for the command and the node, without their JIT compilers. A script's first line is not counted. The cases take turns, and
the table shows the medians.
"""

import argparse
import json
import pathlib
import signal
import statistics
import subprocess

from harness.cpu import JAVA_OPTION, seconds_without_compiler
from harness.node import COMMAND, Node

PASSWORD = 'a-password-for-this-benchmark'
REALM = {
    'uri': 'shop', 'authmethods': ['wampcra'], 'users': [{'username': 'ann', 'password': PASSWORD}],
    'sources': [{'usernames': 'all', 'authmethod': 'wampcra'}],
    'grants': [{'roles': ['ann'], 'permissions': ['wamp.publish'], 'uri': 'shop.', 'match': 'prefix'}]}
CASES = {
    'user add': 'user add shop user-{number} --authid admin',
    'publish': 'publish shop.sold {number} --realm shop --authid ann',
}


def seconds(node: Node, command: pathlib.Path, lines: list[str]) -> float:
    """Runs a script. Its last line, `version`, shows that the others are done, while the process can still be measured."""
    script = ''.join(f'{line} --url {node.url} --secret {PASSWORD}\n' for line in lines) + 'version\n'
    file = node.directory / 'script.txt'
    file.write_text(script, encoding='utf-8')
    before = seconds_without_compiler(node.pid)
    with (subprocess.Popen(['cat', file, '-'], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as feeder,
          subprocess.Popen([command, '-'], stdin=feeder.stdout, stdout=subprocess.PIPE, text=True) as process):
        assert feeder.stdin and process.stdout
        with feeder.stdin:
            assert any(line.startswith('starling ') for line in process.stdout), 'the script failed'
            return seconds_without_compiler(process.pid) + seconds_without_compiler(node.pid) - before


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--rounds', type=int, default=3)
    parser.add_argument('--lines', type=int, default=500, help='the number of further lines')
    parser.add_argument('--command', type=pathlib.Path, default=COMMAND, help='the `starling` of another version')
    options = parser.parse_args()
    node = Node(realms=json.dumps([REALM]))
    node.java_options += f' {JAVA_OPTION}'
    wholes: dict[str, list[float]] = {case: [] for case in CASES}
    furthers: dict[str, list[float]] = {case: [] for case in CASES}
    with node:
        file = node.directory / 'password.txt'
        file.write_text(PASSWORD, encoding='utf-8')
        node.administer('user', 'add', 'starling.master', 'admin', '--group', 'administrators', '--password-file', file)
        for turn in range(options.rounds):
            for case, line in CASES.items():
                first, *script = (line.format(number=f'{turn}-{number}') for number in range(options.lines + 2))
                wholes[case].append(seconds(node, options.command, [first]))
                furthers[case].append((seconds(node, options.command, script) - wholes[case][-1]) / options.lines)
    print('| command | whole command | further line | ratio |\n|---|--:|--:|--:|')
    for case in CASES:
        whole, further = statistics.median(wholes[case]), statistics.median(furthers[case])
        print(f'| `{case}` | {whole * 1000:,.0f} ms | {further * 1000:.1f} ms | 1/{whole / further:.0f} |')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main()
