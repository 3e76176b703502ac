"""Runs steps in turn, and reports their results."""

import collections
import os
import pathlib
import re
import shutil
import time
from collections.abc import Iterable
from typing import Literal, NamedTuple

from runner.long import process
from runner.long.step import Step

OUTPUT = 'target/long'
FAILURE_LINES = 40
# The shell benchmarks continue after a failed measurement, and the suites and linters after a missing program. All then exit with 0.
REPORTED_FAILURE = re.compile(r'^failed: .*', re.MULTILINE)
REPORTED_SKIP = re.compile(r'^(?:suite \S+ )?SKIPPED: (.*)', re.MULTILINE)


class Result(NamedTuple):
    outcome: Literal['passed', 'failed', 'skipped']
    reason: str = ''


def run_steps(steps: Iterable[Step], root: pathlib.Path) -> int:
    """Returns the exit code of the whole run."""
    counts: collections.Counter[str] = collections.Counter()
    lines = []
    for step in steps:
        began, cpu = time.monotonic(), _cpu_seconds()
        outcome, reason = _run(step, root)
        if outcome == 'skipped' and os.environ.get('CI') == 'true':
            outcome = 'failed'
        counts[outcome] += 1
        times = f'{time.monotonic() - began:5.0f} s wall {_cpu_seconds() - cpu:5.0f} s CPU'
        lines.append(f'{outcome.upper():7} {times}  {step.name}' + (f': {reason}' if reason else ''))
        print(lines[-1], flush=True)
    print('\n== results', *lines, sep='\n')
    print(f'{counts["passed"]} passed, {counts["failed"]} failed' + (f', {counts["skipped"]} skipped' if counts['skipped'] else ''))
    return 1 if counts['failed'] else 0


def _cpu_seconds() -> float:
    """Omits processes that their parents did not wait for, such as those in containers."""
    times = os.times()
    return times.children_user + times.children_system


def _run(step: Step, root: pathlib.Path) -> Result:
    work, log = f'{OUTPUT}/{step.name}', f'{OUTPUT}/{step.name}.txt'
    command = step.command.replace('{work}', work)
    print(f'== {command}', flush=True)
    if missing := [need.description for need in step.needs if not need.is_met()]:
        return Result('skipped', f'needs {"; ".join(missing)}')
    shutil.rmtree(root / work, ignore_errors=True)
    (root / work).mkdir(parents=True, exist_ok=True)
    exit_code = process.run(command, root, root / log, step.timeout_seconds)
    output = (root / log).read_text(encoding='utf-8', errors='replace')
    if failure := _failure(step, exit_code, output):
        print(*output.splitlines()[-FAILURE_LINES:], sep='\n')
        return Result('failed', f'{failure}; see {log}')
    if skip := REPORTED_SKIP.search(output):
        return Result('skipped', skip[1])
    return Result('passed')


def _failure(step: Step, exit_code: int | None, output: str) -> str | None:
    if exit_code is None:
        return f'timed out after {step.timeout_seconds:.0f} s'
    if exit_code:
        return f'exited with {exit_code}'
    reported = REPORTED_FAILURE.search(output)
    return reported[0] if reported else None
