"""dev/run release-check passes a commit only if all its steps have passed for that commit."""

import re
import shutil
import subprocess

import pytest
import yaml

from harness.snippets import ROOT
from runner.long import parts
from runner.long.release_steps import STEPS

DEADLINE = 60
# Each step runs the script of its name, which Git ignores.
SMALL_STEPS = '''
build = Step('build', '. target/build', 1)
STEPS = {'build': build, 'use': Step('use', '. target/use', 1, [passed(build)]), 'other': Step('other', '. target/other', 1, [ended(build)])}
'''
COMMIT = 'git add . && git -c user.name=Ada -c user.email=ada@example.com -c commit.gpgsign=false commit --quiet --allow-empty --message=change'


@pytest.fixture
def shell(tmp_path):
    """Runs a command in a repository with the small steps, and returns its exit code and output."""
    def run(command):
        ended = subprocess.run(['sh', '-c', command], cwd=tmp_path, capture_output=True, text=True, timeout=DEADLINE)
        return ended.returncode, ended.stdout + ended.stderr

    shutil.copytree(ROOT / 'dev/runner', tmp_path / 'dev/runner')
    for file in ('dev/run', '.gitignore'):
        shutil.copy(ROOT / file, tmp_path / file)
    with (tmp_path / 'dev/runner/long/release_steps.py').open('a') as steps:
        steps.write(SMALL_STEPS)
    assert run(f'mkdir target && touch target/build target/use target/other && git init --quiet && {COMMIT}')[0] == 0
    return run


def remaining(result):
    exit_code, output = result
    assert exit_code == 1, output
    return output.rpartition('--step')[2].split()


def test_a_changed_checkout_is_refused(shell):
    assert shell('touch new; dev/run release-check') == (1, 'dev/run release-check: commit or remove these changes first:\n?? new\n')


@pytest.mark.parametrize('change', ['touch new', COMMIT])
def test_results_after_a_change_of_the_checkout_do_not_count(shell, change):
    assert remaining(shell(f"echo '{change}' >target/use; dev/run release-check --jobs 1")) == ['use', 'other']


@pytest.mark.parametrize('script', ['false', 'echo SKIPPED: no podman'])
def test_only_the_steps_that_did_not_pass_must_be_repeated(shell, script):
    assert remaining(shell(f'echo {script} >target/build; CI= dev/run release-check')) == ['build', 'use']

    exit_code, output = shell('echo >target/build; dev/run release-check --step use build')
    assert exit_code == 0
    assert output.endswith(f'2 passed, 0 failed\nCommit {shell("git rev-parse HEAD")[1].strip()} has passed all 3 steps.\n')


def test_results_for_another_commit_or_an_earlier_build_do_not_count(shell):
    assert remaining(shell(f'dev/run release-check && {COMMIT} && dev/run release-check --step use other')) == ['build']
    assert remaining(shell('dev/run release-check --step build')) == ['use']


def test_independent_steps_run_at_once(shell):
    assert shell('mkfifo target/pipe; echo "echo >target/pipe" >target/use; echo "cat target/pipe" >target/other; dev/run release-check')[0] == 0


def test_the_combined_trial_runs_alone():
    assert STEPS['combined-trial'].runs_alone


def test_the_named_suites_and_tools_exist():
    commands = '\n'.join(step.command for step in STEPS.values())
    assert {*(name for name in STEPS if name.startswith('suite-')), *re.findall(r'dev/run (\S+)', commands)} <= set(parts.STEPS)


def test_the_workflow_publishes_nothing_before_the_checks():
    jobs = yaml.safe_load((ROOT / '.github/workflows/release.yml').read_bytes())['jobs']
    checks = {'test', 'release-check', 'arm64'}
    assert {name for name, job in jobs.items() if set(job.get('needs', [])) != checks} == checks
