"""dev/run long covers every tool and slow suite, and reports each step."""

import os
import re
import select
import shutil
import signal
import subprocess

import pytest

from harness.snippets import ROOT
from runner.catalog import TOOLS
from runner.long import process
from runner.long.execution import run_steps
from runner.long.parts import PARTS, STEPS, SUITES, with_providers
from runner.long.step import IN_FULL_TIER, PART_MINUTES_MAX, CoveredBy, Prerequisite, Step

DEADLINE = 60


@pytest.fixture
def execute(tmp_path, capsys):
    """Runs steps, and returns the exit code and the output."""
    return lambda *steps: (run_steps(steps, tmp_path), capsys.readouterr().out)


@pytest.fixture
def read_pipe(tmp_path):
    """Reads from the named pipe `pipe`. The result is empty when all writers have exited."""
    def read():
        assert select.select([pipe], [], [], DEADLINE)[0]
        return os.read(pipe, 100)

    os.mkfifo(tmp_path / 'pipe')
    pipe = os.open(tmp_path / 'pipe', os.O_RDONLY | os.O_NONBLOCK)
    yield read
    os.close(pipe)


def test_every_tool_is_a_step_or_is_covered_by_one():
    covered = {IN_FULL_TIER, *map(CoveredBy, STEPS)}
    for name, tool in TOOLS.items():
        if isinstance(tool.smallest, CoveredBy):
            assert tool.smallest in covered, name
        else:
            assert f'dev/run {name}' in STEPS[name].command


def test_every_suite_is_in_one_part():
    listed = re.findall(r'^[a-z]\S*', (ROOT / 'dev/e2e/suites.txt').read_text(encoding='utf-8'), re.MULTILINE)
    assert sorted(suite for suites in SUITES.values() for suite in suites) == sorted(listed), 'update SUITES in dev/runner/long/parts.py'


def test_every_part_fits_its_budget():
    assert [part for part, steps in PARTS.items() if sum(step.minutes for step in steps) > PART_MINUTES_MAX] == []


def test_a_provider_runs_once_and_first():
    steps = with_providers([STEPS['upgrade'], STEPS['rolling-upgrade']])
    assert [step.name for step in steps] == ['build-last-release', 'upgrade', 'rolling-upgrade']


def test_the_workflow_can_list_the_parts():
    assert subprocess.check_output([ROOT / 'dev/run', 'long', '--list-parts'], text=True, timeout=DEADLINE).splitlines() == list(PARTS)


@pytest.mark.parametrize('arguments', [['missing'], ['--step', 'missing']])
def test_an_unknown_name_is_refused(arguments):
    refused = subprocess.run([ROOT / 'dev/run', 'long', *arguments], capture_output=True, text=True, timeout=DEADLINE)
    assert refused.returncode == 2
    assert "'missing'. Run dev/run long --list" in refused.stderr


@pytest.mark.parametrize('command,reason', [('exit 3', 'exited with 3'), ('echo failed: warm', 'failed: warm')])
def test_the_run_continues_after_a_failure_without_a_retry(execute, tmp_path, command, reason):
    exit_code, output = execute(Step('first', f'echo attempt >>attempts; {command}', 1), Step('second', 'test -d {work}', 1))
    assert exit_code == 1
    assert re.search(rf'FAILED +\d+ s wall +\d+ s CPU  first: {reason}', output)
    assert output.endswith('\n1 passed, 1 failed\n')
    assert (tmp_path / 'attempts').read_text() == 'attempt\n'


@pytest.mark.parametrize('ci,expected,counts', [('', 0, '0 failed, 2 skipped'), ('true', 1, '2 failed')])
def test_a_missing_prerequisite_fails_only_in_ci(execute, monkeypatch, ci, expected, counts):
    monkeypatch.setenv('CI', ci)
    exit_code, output = execute(Step('tool', 'true', 1, [Prerequisite('wrk', lambda: False)]), Step('site', 'echo suite site SKIPPED: no npm', 1))
    assert exit_code == expected
    assert 'tool: needs wrk' in output and 'site: no npm' in output
    assert output.endswith(f'\n0 passed, {counts}\n')


@pytest.mark.parametrize('outcome,expected', [
    ('<skipped message="io_uring is not available"/>', 0), ('<skipped message="no broker"/>', 1), ('<failure/>', 1), ('<error/>', 1)])
def test_a_java_step_fails_on_a_failed_test_or_an_unlisted_skip(execute, tmp_path, monkeypatch, outcome, expected):
    monkeypatch.setenv('CI', 'true')
    (tmp_path / 'dev').symlink_to(ROOT / 'dev')
    (tmp_path / 'TEST-Earlier-long.xml').write_text('<testcase><failure/></testcase>')
    (tmp_path / 'TEST-New-long.xml').write_text(f'<testcase classname="io.starling.transport.New">{outcome}</testcase>')
    (tmp_path / 'mvnw').write_text('#!/bin/sh\ntouch -d tomorrow TEST-New-long.xml\n')
    (tmp_path / 'mvnw').chmod(0o755)
    assert execute(STEPS['volumes'])[0] == expected


@pytest.mark.parametrize('position', range(3))
def test_a_step_can_run_alone(tmp_path, capsys, position):
    steps = [Step(name, f'true {name}', 1) for name in ('one', 'two')]
    steps.insert(position, Step('alone', 'true alone', 1, runs_alone=True))
    assert run_steps(steps, tmp_path, jobs=3) == 0
    starts_and_ends = [line.split()[-1] for line in capsys.readouterr().out.splitlines()[:6]]
    assert ['alone', 'alone'] in (starts_and_ends[:2], starts_and_ends[4:])


def test_a_step_that_hangs_times_out(execute, monkeypatch):
    monkeypatch.setattr(Step, 'timeout_seconds', 0.1)
    exit_code, output = execute(Step('hanging', 'sleep 100', 1))
    assert exit_code == 1
    assert 'hanging: timed out' in output


def test_a_child_in_another_group_that_ignores_sigterm_is_killed(execute, monkeypatch, read_pipe):
    monkeypatch.setattr(process, 'GRACE_SECONDS', 0.1)
    execute(Step('untidy', 'exec >pipe; set -m; trap "" TERM; sleep 100 &', 1))
    assert read_pipe() == b''


def test_a_signal_during_the_start_of_a_step_stops_it(tmp_path, monkeypatch):
    started, start = [], subprocess.Popen

    def interrupted_start(*arguments, **options):
        started.append(start(*arguments, **options))
        signal.raise_signal(signal.SIGTERM)
        return started[0]

    monkeypatch.setattr(subprocess, 'Popen', interrupted_start)
    handler = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt), process.started('sleep 100', tmp_path, tmp_path / 'log'):
            pass
    finally:
        signal.signal(signal.SIGTERM, handler)
    assert started[0].poll() is not None


def test_a_terminated_run_stops_its_step(tmp_path, read_pipe):
    shutil.copytree(ROOT / 'dev/runner', tmp_path / 'dev/runner')
    (tmp_path / 'mvnw').write_text('#!/bin/sh\nexec >pipe\necho "$@"\nsleep 100\n')
    (tmp_path / 'mvnw').chmod(0o755)
    with subprocess.Popen([shutil.copy(ROOT / 'dev/run', tmp_path / 'dev'), 'long', '--step', 'sweeps']) as run:
        assert read_pipe() == b'-B -Plong verify -Dmaven.test.failure.ignore -Dgroups=sweep\n'
        run.terminate()
        assert read_pipe() == b''
    assert run.returncode == 143
