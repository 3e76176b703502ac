"""Every test file belongs to a tier, and CI accepts only the listed skips."""

import os
import pathlib
import re
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]
E2E = ROOT / 'dev/e2e'
JUNIT_TEST = re.compile(r'^ +@(Test|ParameterizedTest|TestFactory|RepeatedTest|ArchTest)\b', re.MULTILINE)

# Test files that another file starts, and a word by which that file names them.
STARTED_BY = {
    'dev/e2e/js/accounts/recipe.test.mjs': ('dev/e2e/postgres/test_accounts_recipe.py', 'recipe.test.mjs'),
    'dev/e2e/js/accounts/server.test.mjs': ('dev/e2e/postgres/test_accounts_recipe.py', 'server.test.mjs'),
    **{str(path.relative_to(ROOT)): ('dev/e2e/cluster/test_console.py', '*.test.mjs') for path in E2E.glob('js/console/*.test.mjs')},
    'dev/e2e/js/console/counterparts.test.mjs': ('dev/e2e/cluster/test_console_counterparts.py', 'counterparts.test.mjs'),
    'dev/e2e/js/console/outbox.test.mjs': ('dev/e2e/postgres/test_failed_rows.py', 'outbox.test.mjs'),
    'dev/e2e/js/openid/openid.test.mjs': ('dev/e2e/cluster/test_openid.py', 'openid.test.mjs'),
    'dev/e2e/frameworks/projects/javascript/jest/shop.test.js': ('dev/e2e/frameworks/test_javascript.py', 'jest'),
    'dev/e2e/testcontainers/ConfiguredTest.java': ('dev/e2e/containers/test_testcontainers.py', 'ConfiguredTest'),
    'dev/release/hello/src/test/java/HelloTest.java': ('dev/release/test_installed.py', "HERE / 'hello'"),
    'dev/release/test_installed.py': ('dev/release/try', 'test_installed.py'),
    'distribution/src/main/dist/starter/common/test/post.test.ts': ('dev/e2e/js/examples/starter.test.mjs', 'passes its test'),
    'distribution/src/main/dist/starter/postgres/common/test/post.test.ts': ('dev/e2e/js/examples/starter.test.mjs', 'initWithPostgres'),
    'distribution/src/main/dist/starter/accounts/common/test/post.test.ts': ('dev/e2e/js/accounts/starter.test.mjs', 'passes its test'),
    'distribution/src/main/dist/starter/java/service/src/test/java/app/MessagesTest.java': ('dev/e2e/js/examples/spring.test.mjs', 'JUnit test'),
    'distribution/src/main/dist/starter/postgres/java/service/src/test/java/app/MessagesTest.java': ('dev/e2e/js/examples/spring.test.mjs', 'postgres/java'),
    'docker/monitoring/rules/starling.test.yml': ('dev/e2e/containers/test_monitoring.py', 'starling.test.yml'),
}


def read(path):
    return path.read_text(encoding='utf-8')


def has_tests(path):
    if path.suffix == '.java':
        source = read(path)
        return bool(JUNIT_TEST.search(source)) and not re.search(r'^(public )?abstract class', source, re.MULTILINE)
    return bool(re.fullmatch(r'test_.*\.py|.*_test\.py|.*\.(test|spec)\.\w+', path.name))


def files_of_suites():
    for line in re.findall(r'^[a-z].*', read(E2E / 'suites.txt'), re.MULTILINE):
        suite, tier, network, folder, *patterns = line.split()
        assert tier in ('full', 'long') and network in ('own', 'host'), suite
        for pattern in patterns:
            files = list((E2E / folder).resolve().glob(pattern))
            assert files, f'{pattern} of the suite {suite} matches no file'
            yield from files


def files_of_maven():
    for module in re.findall(r'<module>(.+)</module>', read(ROOT / 'pom.xml')):
        yield from (ROOT / module).glob('src/test/java/**/*Test.java')
        if 'maven-failsafe-plugin' in read(ROOT / module / 'pom.xml'):
            yield from (ROOT / module).glob('src/test/java/**/*IT.java')


def test_every_test_file_belongs_to_a_tier():
    listed = subprocess.check_output(['git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard'], cwd=ROOT, text=True)
    tests = {ROOT / name for name in listed.split('\0') if (ROOT / name).is_file() and has_tests(ROOT / name)}
    orphans = tests - {*files_of_suites(), *files_of_maven()}
    assert {str(path.relative_to(ROOT)) for path in orphans} == set(STARTED_BY), 'add the file to dev/e2e/suites.txt, or name the class *Test'
    for test, (starter, word) in STARTED_BY.items():
        assert word in read(ROOT / starter), test


def test_the_help_lists_every_suite():
    printed = subprocess.check_output([E2E / 'run.sh', '--help'], text=True)
    assert 'dev/e2e/run.sh SUITE...' in printed
    assert set(re.findall(r'^[a-z]\S*', read(E2E / 'suites.txt'), re.MULTILINE)) <= set(printed.split())


@pytest.mark.parametrize('ci,reason,totals', [
    ('true', 'no disks can be made here', '0 passed, 1 failed'),
    ('true', 'TestAbortedException:&#10;io_uring is not available', '0 passed, 0 failed, 1 skipped'),
    ('', 'no disks can be made here', '0 passed, 0 failed, 1 skipped'),
])
def test_ci_fails_on_an_unlisted_skip(tmp_path, ci, reason, totals):
    (tmp_path / 'report.xml').write_text(
        f'<testsuite><testcase classname="io.starling.transport.SomeTest" name="test"><skipped message="{reason}"/></testcase></testsuite>')
    report = subprocess.run([E2E / 'report.py', tmp_path], env={**os.environ, 'CI': ci}, capture_output=True, text=True)
    assert report.stdout.splitlines()[-1] == totals
    assert report.returncode == ('1 failed' in totals)
