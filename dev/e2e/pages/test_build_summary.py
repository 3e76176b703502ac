"""The summary that mvnw prints after Maven, with a Maven that only writes a report."""

import pathlib
import shutil
import signal
import subprocess
import sys

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
REPORT = """<testsuite>
  <testcase name="routes(Topology)[1]" classname="io.starling.router.RpcTest" time="0.1"/>
  <testcase name="cancels" classname="io.starling.router.RpcTest(full)" time="0.1"/>
  <testcase name="nested" classname="io.starling.router.OuterTest$Inner" time="0">
    <skipped/>
  </testcase>
</testsuite>
"""
WAITING_MAVEN = """
import os, signal
signal.alarm(60)
print(os.getpid(), input(), signal.getsignal(signal.SIGINT) is signal.SIG_IGN, flush=True)
signal.pause()
"""


@pytest.fixture
def build(tmp_path):
    shutil.copytree(ROOT / '.mvn', tmp_path / '.mvn')
    reports = tmp_path / 'core/target/surefire-reports'
    reports.mkdir(parents=True)
    (reports / 'TEST-new.xml').write_text(REPORT)
    (reports / 'TEST-old.xml').write_text(REPORT.replace('RpcTest', 'EarlierTest'))

    def run(*arguments, status=0):
        maven = tmp_path / 'mvn'
        maven.write_text(f'#!/bin/sh\ntouch -d tomorrow {reports}/TEST-new.xml\nexit {status}\n')
        maven.chmod(0o755)
        return subprocess.run(['sh', tmp_path / '.mvn/with-summary.sh', maven, *arguments], capture_output=True, text=True)
    return run


def test_verify_ends_with_its_own_totals_and_the_next_tier(build):
    totals, advice = build('-B', 'verify').stdout.splitlines()[-2:]
    assert totals == 'All modules: 2 passed, 0 failed, 1 skipped'
    assert '.ci/run' in advice


def test_a_regular_expression_fails_if_no_test_has_run(build, tmp_path):
    assert build('test', '-Dtest=%regex[.*Rpc.*]').returncode == 0
    (tmp_path / 'core/target/surefire-reports/TEST-new.xml').write_text('')
    assert build('test', '-Dtest=%regex[.*Typo.*]').returncode == 1


def test_a_failure_of_maven_stays_a_failure(build):
    assert build('verify', status=3).returncode == 3


@pytest.mark.parametrize('names', [
    'RpcTest', 'Rpc*', 'RpcTest#routes+can*', '#routes', 'RpcTest, OuterTest', 'io.starling.router.RpcTest', 'io/starling/router/**',
    '**/RpcTest.java', '*Test,!OtherTest', 'none'])
def test_names_that_match_pass(build, names):
    assert build('-q', 'test', f'-Dtest={names}').returncode == 0


@pytest.mark.parametrize('option', [
    '-Dtest=RcpTest', '-Dtest=Rpc', '-Dtest=RpcTest,RcpTest', '-Dtest=RpcTest#routes+cancel', '-Dtest=EarlierTest', '-Dit.test=RpcIT'])
def test_a_name_that_matches_nothing_fails(build, option):
    result = build('-q', 'verify', option)
    assert result.returncode == 1
    assert 'No test has matched' in result.stderr


@pytest.mark.parametrize('stop', [signal.SIGTERM, signal.SIGINT, signal.SIGHUP])
def test_a_signal_stops_maven(stop: signal.Signals) -> None:
    command = ['env', '--default-signal', 'sh', str(ROOT / '.mvn/with-summary.sh'), sys.executable, '-c', WAITING_MAVEN, 'verify']
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as wrapper:
        assert wrapper.stdout
        print('input', file=wrapper.stdin, flush=True)
        maven, line, ignores_interrupts = wrapper.stdout.readline().split()
        wrapper.send_signal(stop)
        status = wrapper.wait(30)  # Less than Maven's own limit.
    assert not pathlib.Path('/proc', maven).exists()
    assert (status, line, ignores_interrupts) == (128 + stop, 'input', 'False')
