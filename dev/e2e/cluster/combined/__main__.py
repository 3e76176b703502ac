"""Combines load, operations and the shipped settings on packaged nodes, and judges each episode by general rules.

    dev/run combined-trial --list                   the fixed list, in about 25 minutes
    dev/run combined-trial --case stop-after-burst  one episode of that list
    dev/run combined-trial --fresh 20               twenty new seeds
    dev/run combined-trial --seed 7 --heap 128      one seed, with one value replaced

A seed fixes the combination, but not the timing. The nodes come from STARLING_HOME or ./mvnw package, and their logs are copied to
target/combined-trial. The exit code is 1 if an episode fails. See dev/e2e/cluster/combined/README.md.
"""

import argparse
import collections
import dataclasses
import pathlib
import random
import resource
import signal
import sys
from collections.abc import Callable
from typing import Any

from e2e.cluster.combined import comparison, episode, fixed, small_disk
from e2e.cluster.combined.dimensions import Combination, Load, Operation, Placement, Settings, Sickness, Transport, draw
from e2e.cluster.combined.report import Outcome
from e2e.cluster.combined.shipped import ROOT, Version
from harness.node import COMMAND
from runner.long.needs import LAST_RELEASE

LOGS = ROOT / 'target/combined-trial'


def _several(kind: Callable[[str], object]) -> Callable[[str], tuple[object, ...]]:
    def comma_separated(text: str) -> tuple[object, ...]:
        return tuple(kind(word) for word in text.split(',') if word)
    return comma_separated


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog='dev/run combined-trial', description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    chosen = parser.add_mutually_exclusive_group()
    chosen.add_argument('--list', nargs='?', const='1/1', metavar='PART/PARTS', help='run the fixed list, or a part of it such as 1/2')
    chosen.add_argument('--case', nargs='+', metavar='NAME', help='run these episodes of the fixed list')
    chosen.add_argument('--seed', nargs='+', type=int, help='run the combinations of these seeds')
    chosen.add_argument('--fresh', type=int, metavar='COUNT', help='run this many new seeds')
    parser.add_argument('--show', action='store_true', help='only print the combinations')
    parser.add_argument('--compare', nargs='?', type=pathlib.Path, const=ROOT / 'target/compatibility' / LAST_RELEASE, metavar='CHECKOUT',
                        help='replay each episode on the last release, or on the build in another checkout, and fail if that does clearly better')
    values = parser.add_argument_group('values', 'Each replaces a value of the chosen episodes. Alone, they describe one episode.')
    values.add_argument('--nodes', type=int)
    values.add_argument('--loops', type=int)
    values.add_argument('--heap', type=int, help='in MiB')
    values.add_argument('--settings', type=Settings, choices=list(Settings))
    values.add_argument('--link', type=int, help='in MB per second, or 0 for direct connections')
    values.add_argument('--crowd', type=int, help="the number of the noisy realm's clients")
    values.add_argument('--transport', type=Transport, choices=list(Transport))
    values.add_argument('--placement', type=Placement, choices=list(Placement), help="the crowd's nodes; publishers and callees are on the first")
    values.add_argument('--resume', action=argparse.BooleanOptionalAction, help="resume the crowd's sessions through the next node")
    values.add_argument('--deaf', type=int, help='the number of subscribers that never read')
    values.add_argument('--loads', type=_several(Load), help=f'comma-separated: {", ".join(Load)}')
    values.add_argument('--histories', type=int, help='the number of histories for the durable events')
    values.add_argument('--sizes', type=_several(int), help='comma-separated payload sizes in bytes, which a burst uses in turn')
    values.add_argument('--burst', type=int, help='the messages of each load before each operation')
    values.add_argument('--operations', type=_several(Operation), help=f'comma-separated: {", ".join(Operation)}')
    values.add_argument('--sickness', type=Sickness, choices=list(Sickness), help='what one node of three suffers from, instead of operations')
    values.add_argument('--target', type=int, help="the position of the first operation's node, or of the node with the slow link, from 0")
    values.add_argument('--delay', type=int, help='the seconds between a burst and its operation')
    values.add_argument('--same-name', action=argparse.BooleanOptionalAction, help="replace a node under its own name")
    values.add_argument('--accident', action=argparse.BooleanOptionalAction, help='kill the first start of each empty node')
    values.add_argument('--alarms', action=argparse.BooleanOptionalAction, help='wait for the alarms to clear')
    return parser


def _choose(given: argparse.Namespace) -> dict[str, Combination]:
    """Raises ValueError if the options describe no possible episodes."""
    values: dict[str, Any] = {field.name: value for field in dataclasses.fields(Combination) if (value := getattr(given, field.name)) is not None}
    if given.list:
        chosen = fixed.part(given.list)
    elif given.case:
        if unknown := set(given.case) - fixed.episodes().keys():
            raise ValueError(f'the fixed list has no episode {min(unknown)}; --list --show prints the names')
        chosen = {name: fixed.episodes()[name] for name in given.case}
    elif given.seed or given.fresh:
        chosen = {f'seed-{seed}': draw(seed) for seed in given.seed or random.sample(range(10**9), given.fresh)}
    elif values:
        chosen = {'custom': Combination()}
    else:
        raise ValueError('choose episodes with --list, --case, --seed or --fresh, or give values')
    chosen = {name: dataclasses.replace(combination, **values) for name, combination in chosen.items()}
    for name, combination in chosen.items():
        if reason := combination.impossibility():
            raise ValueError(f'{name}: {reason}')
    return chosen


def _play(name: str, combination: Combination, version: Version) -> Outcome:
    try:
        outcome = Outcome(name, combination, episode.run(combination, version, LOGS / name))
    except Exception as failure:
        failure.add_note(f'to repeat {name}: dev/run combined-trial {combination.options()}')
        raise
    lines = list(outcome.lines())
    (LOGS / name / 'report.txt').write_text('\n'.join([*lines, '']), encoding='utf-8')
    print(*(lines if outcome.findings else lines[:1]), sep='\n', flush=True)
    return outcome


def _run(name: str, combination: Combination, release: Version | None) -> str:
    if combination.sickness is Sickness.FULL_DISK and (refusal := small_disk.refusal()):
        print(f'SKIPPED {name}: a full disk needs a tmpfs in a user namespace: {refusal}', flush=True)
        return 'SKIPPED'
    outcome = _play(name, combination, Version(ROOT, COMMAND))
    if not release:
        return outcome.verdict
    released = _play(f'{name}-released', combination, release)
    for line in comparison.lines(outcome, released):
        print(line, flush=True)
    return 'FAILED' if comparison.is_worse(outcome, released) else outcome.verdict


def main() -> int:
    parser = _parser()
    given = parser.parse_args()
    try:
        chosen = _choose(given)
    except ValueError as mistake:
        parser.error(str(mistake))
    if given.show:
        print(*(f'{name}: {combination.options()}' for name, combination in chosen.items()), sep='\n')
        return 0
    release = Version.built_in(given.compare.resolve()) if given.compare else None
    if not COMMAND.exists():
        parser.error(f'{COMMAND} is missing; run ./mvnw -B package -DskipTests')
    if release and not release.command.exists():
        parser.error(f'{release.command} is missing; to build the last release, run dev/run compatibility {LAST_RELEASE} --build-only')
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # Stops the nodes as well.
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    verdicts = collections.Counter(_run(name, combination, release) for name, combination in chosen.items())
    print(f'{verdicts["passed"]} episodes passed, {verdicts["FAILED"]} failed, {verdicts["SKIPPED"]} skipped')
    return 1 if verdicts['FAILED'] else 0


if __name__ == '__main__':
    sys.exit(main())
