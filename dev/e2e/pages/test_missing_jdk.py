"""mvnw finds a JDK 25, or says how to install one."""

import os
import re
import shutil
import subprocess

import pytest

from harness.snippets import ROOT


def write_jdk(home, version):
    (home / 'bin').mkdir(parents=True)
    (home / 'bin/javac').touch(0o755)
    (home / 'release').write_text(f'JAVA_VERSION="{version}"\n')
    return home


@pytest.fixture
def run(tmp_path):
    """Runs a command in a copy of the wrapper that does not search the folders of this machine."""
    shutil.copy(ROOT / 'mvnw', tmp_path)
    script = shutil.copytree(ROOT / '.mvn', tmp_path / '.mvn') / 'find-jdk.sh'
    script.write_text(re.sub(r' /(usr|opt|Library)/(?=\S*\*)', r' /missing/\1/', script.read_text()))
    (tmp_path / 'bin').mkdir()
    for program in 'dirname', 'cat', 'env', 'grep', 'readlink', 'sed', 'sh':
        os.symlink(shutil.which(program), tmp_path / 'bin' / program)
    return lambda *command, **variables: subprocess.run(
        command, cwd=tmp_path, env={'HOME': str(tmp_path), 'PATH': str(tmp_path / 'bin'), **variables}, capture_output=True, text=True, timeout=60)


@pytest.mark.parametrize('version', [None, '17.0.15', '26'])
def test_one_message_says_what_to_install(run, tmp_path, version):
    variables = {'JAVA_HOME': str(write_jdk(tmp_path / 'jdk', version))} if version else {}

    ended = run('./mvnw', '-B', 'package', '-DskipTests', **variables)

    assert (ended.returncode, ended.stdout) == (1, '')
    assert ended.stderr.startswith('Starling needs JDK 25')
    assert len(ended.stderr.splitlines()) < 20
    assert [word for word in ('JAVA_HOME', '/usr/lib/jvm', 'Debian', 'Ubuntu', 'Fedora', 'macOS') if word not in ended.stderr] == []


def test_a_jdk_is_found_where_mavens_toolchains_find_it(run, tmp_path):
    home = write_jdk(tmp_path / 'my jdk', '25.0.1')
    assert run('sh', '.mvn/find-jdk.sh', JAVA25_HOME=str(home)).stdout == f'{home}\n'

    (tmp_path / '.m2').mkdir()
    (tmp_path / '.m2/toolchains.xml').write_text(f'<toolchains>\n  <jdkHome>/missing</jdkHome>\n  <jdkHome>{home}</jdkHome>\n</toolchains>\n')
    assert run('sh', '.mvn/find-jdk.sh').stdout == f'{home}\n'


def test_a_jdk_is_found_behind_the_shim_of_a_version_manager(run, tmp_path):
    """As with mise or jenv, the `java` on the PATH is a script, and JAVA_HOME is not set."""
    home = write_jdk(tmp_path / 'my jdk', '25.0.1')
    shim = tmp_path / 'bin/java'
    shim.write_text(f'#!/bin/sh\n[ "$1" != -XshowSettings:properties ] || echo "    java.home = {home}" >&2\n')
    shim.chmod(0o755)

    assert run('sh', '.mvn/find-jdk.sh', '--required').stdout == f'{home}\n'
