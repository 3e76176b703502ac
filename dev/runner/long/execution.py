"""Runs steps, and reports their results."""

import collections
import contextlib
import os
import pathlib
import re
import shutil
import signal
import sys
import time
from collections.abc import Callable, Generator, Iterable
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


class _Run:
    """A step in progress. One thread polls all steps, because only the main thread receives signals."""

    def __init__(self, step: Step, root: pathlib.Path, folder: str) -> None:
        self.step = step
        self._progress = _execute(step, root, folder)
        self._began = time.monotonic()
        self._cpu = 0.0

    def poll(self) -> Result | None:
        before = _cpu_seconds()
        result = next(self._progress)
        self._cpu += _cpu_seconds() - before
        return result

    def times(self) -> str:
        return f'{time.monotonic() - self._began:5.0f} s wall {self._cpu:5.0f} s CPU'

    def close(self) -> None:
        self._progress.close()


def exit_on_signals() -> None:
    """A step has its own session and does not receive these signals. The exit stops it."""
    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
        if signal.getsignal(number) != signal.SIG_IGN:
            signal.signal(number, lambda received, _: sys.exit(128 + received))


def run_steps(steps: Iterable[Step], root: pathlib.Path, folder: str = OUTPUT, jobs: int = 1, on_pass: Callable[[Step], None] = lambda _: None) -> int:
    """Returns the exit code of the whole run."""
    counts: collections.Counter[str] = collections.Counter()
    lines = []
    with contextlib.closing(_schedule(steps, root, folder, jobs)) as results:
        for run, (outcome, reason) in results:
            if outcome == 'passed':
                on_pass(run.step)
            elif os.environ.get('CI') == 'true':
                outcome = 'failed'
            counts[outcome] += 1
            lines.append(f'{outcome.upper():7} {run.times()}  {run.step.name}' + (f': {reason}' if reason else ''))
            print(lines[-1], flush=True)
    print('\n== results', *lines, sep='\n')
    print(f'{counts["passed"]} passed, {counts["failed"]} failed' + (f', {counts["skipped"]} skipped' if counts['skipped'] else ''))
    return 1 if counts['failed'] else 0


def _schedule(steps: Iterable[Step], root: pathlib.Path, folder: str, jobs: int) -> Generator[tuple[_Run, Result], None, None]:
    """Starts the steps in their order, but each only after its providers have ended. A step that runs alone waits until no other runs."""
    unfinished = {step.name: step for step in steps}
    running: dict[str, _Run] = {}
    with contextlib.ExitStack() as stack:
        while unfinished:
            for name, step in unfinished.items():
                must_wait = any(need.provider and need.provider.name in unfinished for need in step.needs)
                has_room = not running or (len(running) < jobs and not step.runs_alone and not any(run.step.runs_alone for run in running.values()))
                if name not in running and has_room and not must_wait:
                    running[name] = stack.enter_context(contextlib.closing(_Run(step, root, folder)))
            for name, run in list(running.items()):
                if result := run.poll():
                    del running[name], unfinished[name]
                    yield run, result
            time.sleep(process.POLL_SECONDS)


def _cpu_seconds() -> float:
    """Omits processes that their parents did not wait for, such as those in containers."""
    times = os.times()
    return times.children_user + times.children_system


def _execute(step: Step, root: pathlib.Path, folder: str) -> Generator[Result | None, None, None]:
    """Yields None while the step runs, and then its result."""
    work, log = f'{folder}/{step.name}', f'{folder}/{step.name}.txt'
    command = step.command.replace('{work}', work)
    print(f'== {command}', flush=True)
    if missing := [need.description for need in step.needs if not need.is_met()]:
        yield Result('skipped', f'needs {"; ".join(missing)}')
        return
    shutil.rmtree(root / work, ignore_errors=True)
    (root / work).mkdir(parents=True, exist_ok=True)
    deadline = time.monotonic() + step.timeout_seconds
    with process.started(command, root, root / log) as leader:
        while (exit_code := leader.poll()) is None and time.monotonic() < deadline:
            yield None
    yield _result(step, exit_code, root, log)


def _result(step: Step, exit_code: int | None, root: pathlib.Path, log: str) -> Result:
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
