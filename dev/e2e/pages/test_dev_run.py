"""dev/run lists every benchmark and trial, and starts it."""

import fnmatch
import os
import re
import shutil
import subprocess

import pytest

from harness.snippets import ROOT
from runner.catalog import TOOLS
from runner.java_tests import JavaTests
from runner.script import Script

RUN = ROOT / 'dev/run'
SCRIPTS = [tool for tool in TOOLS.values() if isinstance(tool, Script)]
JAVA_TESTS = [tool for tool in TOOLS.values() if isinstance(tool, JavaTests)]

# Only other scripts use these files.
SUPPORTING = {
    'bench': {
        'JavaClientLoad.java',
        'README.md', 'browser_socket.py', 'cluster_table.py', 'durable_load.py', 'durable_nats.py', 'flags_table.py', 'live_snapshots.py', 'load.sh',
        'load_result.py', 'local_cluster.py', 'logins.py', 'node.sh', 'pom.xml', 'run.sh', 'sessions_table.py', 'table.py', 'tasks.mjs'},
    'scripts': {
        'AgentLoad.java', 'BrokerAndNodes.java', 'ConsumerTrial.java', 'KafkaTrial.java', 'library_models.py', 'limited-node.sh', 'linters.sh'},
}


def run(*arguments, program=RUN, **options):
    return subprocess.run([program, *arguments], capture_output=True, text=True, timeout=120, **options)


def write_script(path, body):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f'#!/bin/sh\n{body}\n', encoding='utf-8')
    path.chmod(0o755)


@pytest.fixture
def copy(tmp_path):
    """A copy of dev/run in an otherwise empty repository."""
    shutil.copytree(ROOT / 'dev/runner', tmp_path / 'dev/runner')
    return shutil.copy(RUN, tmp_path / 'dev')


def test_every_script_is_listed():
    scripts = {
        f'{folder}/{path.name}' for folder, supporting in SUPPORTING.items() for path in (ROOT / 'dev' / folder).glob('[!.]*')
        if path.is_file() and path.name not in supporting}
    assert {tool.file for tool in SCRIPTS} == scripts, 'add each new script to dev/runner/catalog, or to SUPPORTING'
    assert re.findall(r'^  (\S+) +\S', run().stdout, re.MULTILINE) == list(TOOLS)


def test_every_script_can_be_started():
    assert [tool.name for tool in SCRIPTS if tool.path.suffix != '.py' and not os.access(tool.path, os.X_OK)] == []


def test_pages_and_comments_use_existing_names():
    mentions = run('grep', '-hoIE', r'(`|^ +|@code )dev/run [a-z][a-z-]*', program='git', cwd=ROOT, check=True).stdout
    names = {mention.split()[-1] for mention in mentions.splitlines()}
    assert names
    assert names <= {*TOOLS, 'long', 'release-check'}


@pytest.mark.parametrize('name,suggestion', [('durabilty', 'durability'), ('kafka', 'kafka-bridge or kafka-trial')])
def test_an_unknown_name_gets_a_suggestion(name, suggestion):
    refused = run(name)
    assert refused.returncode == 2
    assert f"unknown name '{name}'. Did you mean {suggestion}?" in refused.stderr


@pytest.mark.parametrize('name,usage', [('kill-daemon', 'dev/run kill-daemon ['), ('jcstress', '[JCSTRESS OPTIONS]'), ('start', '[RUNS [JVM_OPTIONS...]]')])
def test_help_describes_a_script(name, usage):
    assert usage in run(name, '--help').stdout


def test_a_script_gets_the_arguments_and_directory_and_returns_its_exit_code(copy, tmp_path):
    write_script(tmp_path / 'dev/scripts/jcstress', 'printf "%s\\n" "$(pwd -P)" "$@"; exit 7')
    finished = run('jcstress', 'two words', '-f', program=copy, cwd=tmp_path / 'dev')
    assert finished.stdout.splitlines() == [str((tmp_path / 'dev').resolve()), 'two words', '-f']
    assert finished.returncode == 7


def test_a_script_that_needs_a_jdk_gets_one(copy, tmp_path):
    write_script(tmp_path / '.mvn/find-jdk.sh', 'echo /opt/jdk')
    write_script(tmp_path / 'dev/scripts/fuzz', 'echo "$JAVA_HOME" "${PATH%%:*}"')
    assert run('fuzz', program=copy).stdout == '/opt/jdk /opt/jdk/bin\n'


def test_a_missing_jdk_is_reported(copy, tmp_path):
    write_script(tmp_path / '.mvn/find-jdk.sh', 'true')
    refused = run('fuzz', program=copy)
    assert refused.returncode == 2
    assert 'fuzz needs a JDK 25' in refused.stderr


def test_every_named_module_class_and_method_exists():
    files = [ROOT / file for file in run('ls-files', '*/src/test/java/*.java', program='git', cwd=ROOT, check=True).stdout.splitlines()]
    for tool in JAVA_TESTS:
        assert (ROOT / tool.module / 'pom.xml').exists(), tool.name
        for test in ','.join([tool.tests, *tool.subsets.values()]).split(','):
            name, _, method = test.partition('#')
            sources = [file.read_text(encoding='utf-8') for file in files if fnmatch.fnmatch(file.stem, name)]
            assert fnmatch.filter(re.findall(r' (\w+)\(', ''.join(sources)), method or '*'), f'{tool.name} names {test}, which does not exist'


@pytest.mark.parametrize('name,arguments,expected', [
    ('kill-store', [], 'base/store -am test -Dtest=KillTest -Dkills=200'),
    ('kill-daemon', ['3'], 'distribution -am verify -Dtest=none -Dit.test=KillIT -Dkills=3 -Dseed=7'),
    ('power-cuts', ['', 'store'], 'platform/kit -am test -Dtest=PowerCutTest -Dstarling.jit-level=4 -Dseeds=100000'),
    ('kill-store', ['-Dkills=1', '-o'], 'base/store -am test -Dtest=KillTest -o -Dkills=1'),
])
def test_arguments_and_variables_become_properties(name, arguments, expected):
    assert TOOLS[name].commands(arguments, {'SEED': '7'}) == [f'./mvnw -B -q -pl {expected}'.split()]


@pytest.mark.parametrize('arguments', [('power-cuts', '1', 'disks'), ('simulate-replacement', 'many')])
def test_invalid_arguments_are_refused(copy, arguments):
    assert run(*arguments, program=copy).returncode == 2


def test_batches_of_seeds_continue_after_a_failure(copy, tmp_path):
    write_script(tmp_path / 'mvnw', 'echo "$@"; case "$*" in *-Dseed=5) exit 1; esac')
    finished = run('simulate-replacement', '130', '5', program=copy)
    assert re.findall(r'-Dseeds=(\d+) -Dseed=(\d+)', finished.stdout) == [('100', '5'), ('30', '105')]
    assert finished.returncode == 1


def test_a_report_is_printed_only_after_a_successful_run(copy, tmp_path):
    write_script(tmp_path / 'mvnw', 'mkdir -p distribution/target; echo survived >distribution/target/kill.txt')
    assert run('kill-daemon', program=copy).stdout == 'survived\n'
    write_script(tmp_path / 'mvnw', 'exit 1')
    assert run('kill-daemon', program=copy).stdout == ''
