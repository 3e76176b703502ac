#!/usr/bin/env python3
"""Follows the README on a minimal Debian system that has only what the README names. It needs root, debootstrap and a network.

An ordinary user clones a commit into a path with a space, and runs the pages' own commands. The stages are:

    quick-start   builds and starts the router, and calls a procedure
    tests         runs the README's test command
    example       installs what examples/delivery names, starts it, and waits until an order is delivered
    workflow      runs the steps of .github/workflows/ci.yml in a second system; only if you name it

The systems share this machine's network and trusted certificates, so the default ports must be free. They are deleted afterward, and the
logs remain in target/fresh-machine.
"""

import argparse
import contextlib
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence

ROOT = pathlib.Path(__file__).resolve().parents[2]
LOGS = ROOT / 'target/fresh-machine'
CHECKOUT = '/home/ada/my projects/starling'
STAGES = ('quick-start', 'tests', 'example', 'workflow')
DEADLINE = 2 * 3600
CERTIFICATES = '/etc/ssl/certs/ca-certificates.crt'

# The mounts and all processes end with the command, because it has its own namespaces.
ENTER = ('unshare', '--mount', '--pid', '--kill-child', 'sh', '-ec', '''
  mount --bind "$0" "$0" && cd "$0"
  mount -t proc proc proc && mount --rbind /dev dev && mount --rbind /sys sys
  pivot_root . mnt && umount --lazy /mnt
  chroot "$@"''')


class System:
    """A new Debian installation in a folder."""

    def __init__(self, folder: pathlib.Path, release: str) -> None:
        self.folder = folder
        self.environment = {'PATH': '/usr/local/bin:/usr/sbin:/usr/bin', 'DEBIAN_FRONTEND': 'noninteractive',
                            **dict.fromkeys(('NODE_EXTRA_CA_CERTS', 'PIP_CERT', 'SSL_CERT_FILE'), CERTIFICATES)}
        with started(f'debootstrap-{release}', ['unshare', '--mount', 'debootstrap', '--variant=minbase', release, str(folder)]) as process:
            process.finish()
        self.copy('/usr/local/share/ca-certificates', '/usr/local/share/ca-certificates')
        shutil.copy('/etc/hosts', folder / 'etc/hosts')
        no_services = folder / 'usr/sbin/policy-rc.d'
        no_services.write_text('#!/bin/sh\nexit 101\n')
        no_services.chmod(0o755)

    def copy(self, source: str, target: str) -> None:
        if os.path.isdir(source):
            shutil.copytree(source, self.folder / target.lstrip('/'), dirs_exist_ok=True)

    def start(self, name: str, command: str, user: str = 'ada', directory: str = CHECKOUT) -> contextlib.AbstractContextManager['Process']:
        variables = {**self.environment, 'HOME': '/root' if user == 'root' else f'/home/{user}'}
        return started(name, [*ENTER, str(self.folder), f'--userspec={user}', '/', 'env', '-i', f'--chdir={directory}',
                              *(f'{key}={value}' for key, value in variables.items()), 'bash', '-ec', command])

    def run(self, name: str, command: str, user: str = 'ada', directory: str = CHECKOUT) -> str:
        with self.start(name, command, user, directory) as process:
            return process.finish()

    def install_prerequisites(self, name: str, page: str, unnamed: str) -> None:
        """Installs the packages of a page's apt command. Older pages have none, and name only the programs."""
        named = re.search(r'`sudo apt install ([^`]+)`', page)
        packages = ' '.join(named[1].split()) if named else unnamed
        self.run(name, f'apt-get update && apt-get install --yes --no-install-recommends {packages}', 'root', '/')

    def clone(self, commit: str, user: str, directory: str) -> None:
        repository = str(self.folder / 'srv/starling.git')
        git('init', '--bare', '--initial-branch=main', repository)
        git('push', '--quiet', repository, f'{commit}:refs/heads/main')
        self.run('owner', f'chown -R {user} /srv/starling.git', 'root', '/')
        self.run('clone', f'git clone file:///srv/starling.git "{directory}"', user, '/')


class Process:
    def __init__(self, process: subprocess.Popen[bytes], log: pathlib.Path) -> None:
        self.process = process
        self.log = log

    def output(self) -> str:
        return self.log.read_text(encoding='utf-8', errors='replace')

    def require(self, condition: bool, problem: str) -> None:
        if not condition:
            sys.exit('\n'.join([*self.output().splitlines()[-30:], f'FAILED: {self.log.stem} {problem}. See {self.log}.']))

    def finish(self) -> str:
        self.require(self.process.wait(DEADLINE) == 0, f'has exited with {self.process.returncode}')
        return self.output()

    def await_output(self, text: str, seconds: float = DEADLINE) -> None:
        end = time.monotonic() + seconds
        while True:
            is_running = self.process.poll() is None
            if text in self.output():
                return
            self.require(is_running and time.monotonic() < end, f'has not printed {text}')
            time.sleep(1)


@contextlib.contextmanager
def started(name: str, command: Sequence[str]) -> Iterator[Process]:
    print(time.strftime('%X'), name, flush=True)
    log = LOGS / f'{name}.txt'
    with log.open('wb') as output, subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT) as process:
        try:
            yield Process(process, log)
        finally:
            process.kill()


def git(*arguments: str) -> str:
    return subprocess.run(['git', *arguments], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def follow_readme(system: System, commit: str, stages: Sequence[str]) -> None:
    readme = git('show', f'{commit}:README.md')
    build_and_start, register, call, test = re.findall(r'```sh\n(.*?)```', readme, re.DOTALL)
    export = build_and_start.splitlines()[0]
    system.install_prerequisites('prerequisites', readme, 'git openjdk-25-jdk-headless npm')
    system.run('user', 'useradd --create-home ada', 'root', '/')
    system.clone(commit, 'ada', CHECKOUT)
    with system.start('build-and-start', build_and_start) as router:
        router.await_output('Ready.')
        router.require(not re.search(r'\[WARNING]|(?i:omitted)', router.output()), 'has printed a warning, or omitted a part')
        with system.start('register', f'{export}\n{register}') as callee:
            callee.await_output('"registered"')
            with system.start('call', f'{export}\n{call}') as caller:
                caller.require(f'`{caller.finish().strip()}`' in readme, 'has not printed what the README says')
    if 'tests' in stages:
        system.run('tests', test)
    if 'example' in stages:
        deliver_order(system, git('show', f'{commit}:examples/delivery/README.md'))


def deliver_order(system: System, page: str) -> None:
    system.install_prerequisites('example-prerequisites', page, 'python3-venv')
    starling = 'distribution/target/starling/bin/starling'
    as_ada = '--realm delivery --authid ada --authmethod ticket --secret "open sesame"'
    with system.start('example', re.findall(r'^    (\S+)$', page, re.MULTILINE)[0]) as example:
        example.await_output('Ctrl-C stops everything.')
        with system.start('delivery', f'{starling} subscribe delivery.orders.ada.delivered {as_ada}') as subscriber:
            subscriber.await_output('"subscribed"')
            system.run('order', f'{starling} call delivery.place_order --kwarg id=first --kwarg dish=Pizza {as_ada}')
            subscriber.await_output('"args"', seconds=600)


def run_workflow(system: System, commit: str) -> None:
    """Like the workflow's actions, this puts the JDK, Node.js and micromamba outside the system's folders."""
    job = git('show', f'{commit}:.github/workflows/ci.yml').partition('\n  macos:')[0]
    first, *others = re.findall(r'^ +- run: (.+)$', job, re.MULTILINE)
    system.run('workflow-1', first, 'root', '/')
    jdk = subprocess.run(['sh', ROOT / '.mvn/find-jdk.sh'], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
    micromamba = shutil.which('micromamba')
    if not jdk or not micromamba:
        sys.exit('The workflow needs the JDK 25 and the micromamba of this machine.')
    system.copy(jdk, '/opt/jdk')
    shutil.copy(micromamba, system.folder / 'usr/local/bin')
    system.run('node', 'micromamba create --yes --prefix /opt/node --channel conda-forge nodejs=20', 'root', '/')
    workspace = '/srv/workspace'
    system.clone(commit, 'root', workspace)
    system.environment.update(CI='true', GITHUB_WORKSPACE=workspace, JAVA_HOME='/opt/jdk', PATH=f'/opt/jdk/bin:{system.environment["PATH"]}:/opt/node/bin')
    for number, command in enumerate(others, 2):
        system.run(f'workflow-{number}', command, 'root', workspace)


def main() -> None:
    parser = argparse.ArgumentParser(prog='dev/run fresh-machine', description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('stages', nargs='*', metavar='STAGE', default=STAGES[:-1], help='tests and example include quick-start')
    parser.add_argument('--commit', default='HEAD', help='default: HEAD')
    arguments = parser.parse_args()
    if unknown := set(arguments.stages) - set(STAGES):
        parser.error(f'unknown stage: {shlex.join(unknown)}')
    if os.geteuid() != 0 or not shutil.which('debootstrap'):
        parser.error('install debootstrap, and run this as root')
    commit = git('rev-parse', '--verify', f'{arguments.commit}^{{commit}}')
    LOGS.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix='starling-fresh-', dir='/var/tmp') as folder:
        if set(arguments.stages) != {'workflow'}:
            follow_readme(System(pathlib.Path(folder, 'user'), 'trixie'), commit, arguments.stages)
        if 'workflow' in arguments.stages:
            run_workflow(System(pathlib.Path(folder, 'workflow'), 'bookworm'), commit)
    print(time.strftime('%X'), 'passed:', ', '.join(arguments.stages))


if __name__ == '__main__':
    main()
