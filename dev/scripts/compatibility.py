"""Runs a release's programs against today's node, and today's clients against that release's node.

The release's programs are its own end-to-end suites, its example and its packaged clients. The first run builds the release in
target/compatibility. Today's node must be built already.

Each failure must be repaired, or listed with its reason in dev/e2e/compatibility/COMMIT.toml.
"""

import argparse
import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Sequence

from e2e import report

ROOT = pathlib.Path(__file__).resolve().parents[2]
TREE = 'distribution/target/starling'
CLIENT_SUITES = ('client-python', 'client-typescript', 'scenarios')
PACKAGING_SUITES = ('chart', 'docker', 'kubernetes', 'containers', 'packages', 'site')  # They test files of their own commit, and not a node.


@dataclasses.dataclass(frozen=True)
class Direction:
    name: str
    """The key of its known differences."""
    programs: pathlib.Path
    """The checkout whose suites and clients run."""
    node: pathlib.Path
    """The checkout whose `starling` command they start."""
    suites: Sequence[str]


def build(commit: str, checkout: pathlib.Path) -> None:
    finished = checkout / 'target/built'
    if finished.exists():
        return
    if not checkout.exists():
        subprocess.run(['git', 'clone', '--quiet', '--no-checkout', ROOT, checkout], check=True)
    for command in (['git', 'checkout', '--quiet', '--detach', commit], ['dev/e2e/setup.sh'],
                    ['./mvnw', '-B', '-q', 'package', '-DskipTests', '-P-minimal']):
        subprocess.run(command, cwd=checkout, stdin=subprocess.DEVNULL, check=True)
    finished.parent.mkdir(exist_ok=True)
    finished.touch()


def suites_of(checkout: pathlib.Path) -> list[str]:
    table = checkout / 'dev/e2e/suites.txt'
    if table.exists():
        return [suite for suite in re.findall(r'^[a-z]\S*', table.read_text(encoding='utf-8'), re.MULTILINE) if suite not in PACKAGING_SUITES]
    lists = re.findall(r'^(?:isolated|on_host)=\((.*?)\)', (checkout / 'dev/e2e/run.sh').read_text(encoding='utf-8'), re.MULTILINE)
    if not lists:
        sys.exit(f'{checkout}/dev/e2e/run.sh does not list its suites')
    return [suite for suite in ' '.join(lists).split() if suite not in PACKAGING_SUITES]


def run(direction: Direction, suite: str, results: pathlib.Path) -> None:
    """Gives the suite its own clients and jars, but the other version's command, which finds its own jars through the link."""
    with tempfile.TemporaryDirectory(prefix='starling-') as folder:
        home = pathlib.Path(folder)
        (home / 'bin').mkdir()
        (home / 'bin/starling').symlink_to(direction.node / TREE / 'bin/starling')
        for entry in (direction.programs / TREE).iterdir():
            if entry.name != 'bin':
                (home / entry.name).symlink_to(entry)
        # With CI, a suite that lacks a program fails instead of being skipped. Without PYTHONPATH, it imports only its own harness.
        environment = {**os.environ, 'STARLING_HOME': folder, 'CI': 'true', 'PYTHONPATH': ''}
        subprocess.run([direction.programs / 'dev/e2e/run.sh', suite], env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=False)
    shutil.rmtree(results, ignore_errors=True)
    shutil.move(direction.programs / 'dev/e2e/target/results', results)


def known_differences(commit: str, direction: Direction) -> list[str]:
    """Returns the parts of test names that are listed with a reason."""
    file = ROOT / f'dev/e2e/compatibility/{commit}.toml'
    entries = tomllib.loads(file.read_text(encoding='utf-8')).get(direction.name, []) if file.exists() else []
    if not all(entry.get('reason') and entry.get('tests') for entry in entries):
        sys.exit(f'{file}: each entry needs a reason and tests')
    return [test for entry in entries for test in entry['tests']]


def is_compatible(results: pathlib.Path, known: Sequence[str]) -> bool:
    found = [result for file in results.rglob('*.xml') for result in report.results(file)]
    failed = [result for result in found if result.outcome == 'failed']
    unexplained = [result for result in failed if not any(part in result.name for part in known)]
    passed = sum(result.outcome == 'passed' for result in found)
    report.print_failures(unexplained)
    print(f'{results.name}: {passed} passed, {len(unexplained)} failed, {len(failed) - len(unexplained)} known differences', flush=True)
    return passed > 0 and not unexplained


def main() -> int:
    parser = argparse.ArgumentParser(prog='dev/run compatibility', description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('commit', metavar='COMMIT', help='the release, as a commit or a tag')
    parser.add_argument('suites', metavar='SUITE', nargs='*', help='run only these suites of dev/e2e/run.sh')
    parser.add_argument('--recount', action='store_true', help='run nothing, and compare the last reports with the list again')
    parser.add_argument('--build-only', action='store_true', help='build the release, and run no suite')
    arguments = parser.parse_args()
    commit = subprocess.run(['git', 'rev-parse', '--quiet', '--verify', f'{arguments.commit}^{{commit}}'],
                            cwd=ROOT, stdout=subprocess.PIPE, text=True, check=False).stdout[:8]
    if not commit:
        parser.error(f'{arguments.commit} is not a commit of this repository')
    if not arguments.build_only and not (ROOT / TREE).exists():
        parser.error('build the node first: ./mvnw -B package -DskipTests -P-minimal')
    release = ROOT / 'target/compatibility' / commit
    reports = release.with_name(f'{commit}-reports')
    build(commit, release)
    if arguments.build_only:
        return 0
    directions = [Direction('released-programs', release, ROOT, suites_of(release)), Direction('released-node', ROOT, release, CLIENT_SUITES)]
    if unknown := set(arguments.suites).difference(*(direction.suites for direction in directions)):
        parser.error(f'unknown suite: {", ".join(sorted(unknown))}')
    reports.mkdir(exist_ok=True)
    verdicts = []
    for direction in directions:
        for suite in direction.suites:
            if suite in (arguments.suites or direction.suites):
                results = reports / f'{direction.name}-{suite}'
                if not arguments.recount:
                    run(direction, suite, results)
                verdicts.append(is_compatible(results, known_differences(commit, direction)))
    print(f'The reports are in {reports}.')
    return 0 if all(verdicts) else 1


if __name__ == '__main__':
    sys.exit(main())
