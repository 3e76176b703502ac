"""The command line of dev/run release-check."""

import argparse
import os
import subprocess
import sys
from collections.abc import Collection, Sequence

from runner.long.execution import exit_on_signals, run_steps
from runner.long.needs import SETUP
from runner.long.release_steps import ENVIRONMENT, FILES, OUTPUT, STEPS, record
from runner.long.step import Step
from runner.tool import ROOT

DESCRIPTION = f"""Checks that the last commit can be released, beyond what .ci/run checks. It builds a release in a clone, and tests
its files, Compose, the chart, the starters, stored samples, a rolling upgrade from the last release, and fresh seeds.

It needs root on Debian, a checkout without changes, and the programs of `{SETUP}`.

The run continues after a failure, and a skipped step or test counts as failed. The exit code is 0 only if every step
has passed for this commit. The release's files are in {FILES}, and each step's output is in {OUTPUT}/STEP.txt."""


def _git(*arguments: str) -> str:
    return subprocess.run(['git', *arguments], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout.rstrip()


def _changes() -> str:
    """The tests run from the checkout, so it must equal the commit."""
    return _git('status', '--porcelain', '--untracked-files=normal')


def _remaining(commit: str) -> list[str]:
    return [name for name, step in STEPS.items() if not record(step).exists() or record(step).read_text(encoding='utf-8') != commit]


def _discard_results(names: Collection[str]) -> None:
    """Includes the steps that have used the output of the named ones."""
    for name, step in STEPS.items():
        if name in names or any(need.provider and not need.is_met() for need in step.needs):
            record(step).unlink(missing_ok=True)


def _check(commit: str, names: Collection[str], jobs: int) -> int:
    def record_pass(step: Step) -> None:
        is_unchanged = _git('rev-parse', 'HEAD') == commit and not _changes()
        if not is_unchanged:
            print(f'The checkout has changed, so the result of {step.name} does not count.')
        record(step).write_text(commit if is_unchanged else '', encoding='utf-8')

    print(f'Checking commit {commit}.', flush=True)
    os.environ.update(ENVIRONMENT)
    exit_on_signals()
    _discard_results(names)
    run_steps([step for name, step in STEPS.items() if name in names], ROOT, OUTPUT, jobs, record_pass)
    if remaining := _remaining(commit):
        print(f'Commit {commit} has NOT passed. To run the remaining steps:\n    dev/run release-check --step', *remaining)
        return 1
    print(f'Commit {commit} has passed all {len(STEPS)} steps.')
    return 0


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog='dev/run release-check', description=DESCRIPTION, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--list', action='store_true', help='print the names of the steps')
    parser.add_argument('--step', nargs='+', action='extend', choices=STEPS, metavar='STEP', help='run only these steps, with the files of the last run')
    parser.add_argument('--jobs', type=int, default=3, help='the number of steps that run at once (default: %(default)s)')
    options = parser.parse_args(arguments)
    if options.jobs < 1:
        parser.error('--jobs must be at least 1')
    if options.list:
        print(*STEPS, sep='\n')
        return 0
    if changes := _changes():
        sys.exit(f'dev/run release-check: commit or remove these changes first:\n{changes}')
    return _check(_git('rev-parse', 'HEAD'), options.step or STEPS, options.jobs)
