"""The prerequisites of the long tier's steps."""

import os
import shutil
import subprocess

from runner.long.step import Prerequisite, Step
from runner.script import PYTHON
from runner.tool import ROOT

LAST_RELEASE = '6de60fab'
"""The first eight digits of its commit, which dev/run compatibility uses as a folder name."""
TREE = 'distribution/target/starling'
RELEASED_TREE = f'target/compatibility/{LAST_RELEASE}/{TREE}'
BUILD = './mvnw -B package -DskipTests -P-minimal'
SETUP = 'dev/e2e/setup.sh long'


def program(name: str) -> Prerequisite:
    return Prerequisite(f'{name} (run {SETUP})', lambda: shutil.which(name) is not None)


def _file(pattern: str, command: str, provider: Step | None = None) -> Prerequisite:
    return Prerequisite(f'{pattern} (run {command})', lambda: any(ROOT.glob(pattern)), provider)


def _output(pattern: str, provider: Step) -> Prerequisite:
    return _file(pattern, provider.command, provider)


def _succeeds(*command: str) -> bool:
    return shutil.which(command[0]) is not None and subprocess.run(command, cwd=ROOT, capture_output=True, check=False).returncode == 0


NODE = _file(f'{TREE}/bin/starling', BUILD)
GENERATOR = _file('dev/bench/target/starling-bench-*.jar', BUILD)
KAFKA = _file('kafka-bridge/target/broker.classpath', BUILD)

SUPERUSER = Prerequisite('root', lambda: os.geteuid() == 0)
NAMESPACES = Prerequisite('root, network namespaces and iptables', lambda: _succeeds('unshare', '--net', 'iptables', '--version'))
CPU_LIMITS = Prerequisite(
    'writable control groups', lambda: any(os.access(f'/sys/fs/cgroup/{file}', os.W_OK) for file in ('cgroup.procs', 'cpu/cgroup.procs')))

NATS = program('nats-server')
MOSQUITTO = program('/usr/sbin/mosquitto')
NPM = _file('dev/e2e/js/node_modules', SETUP)
NODEJS_24 = _file('dev/e2e/target/node24/bin/node', SETUP)
PYTHON_CLIENT = _file('dev/e2e/target/python-client/bin/python', SETUP)
LINTERS = _file('dev/e2e/target/linters/bin/mypy', SETUP)
RABBITMQ = _file('dev/e2e/target/rabbitmq/bin/rabbitmq-server', SETUP)
LIBRARIES = Prerequisite(
    f"Debian's Python libraries (run {SETUP})", lambda: _succeeds(PYTHON, '-c', 'import autobahn, cbor2, cryptography, msgpack, paho.mqtt, pika'))
HELM = Prerequisite(f'helm (run {SETUP})', lambda: shutil.which('helm') is not None or (ROOT / 'dev/e2e/target/helm/bin/helm').exists())
COMBINED_TRIAL = (NODE, PYTHON_CLIENT, HELM, program('node'))

_HISTORY = Prerequisite(f'commit {LAST_RELEASE} (run git fetch --unshallow)', lambda: _succeeds('git', 'cat-file', '-e', LAST_RELEASE))
RELEASE = _output(
    f'target/compatibility/{LAST_RELEASE}/target/built',
    Step('build-last-release', f'dev/run compatibility {LAST_RELEASE} --build-only', 9, [_HISTORY]))
BENCH_CLASS_PATH = _output(
    'dev/bench/target/analysis.classpath',
    Step('bench-class-path', './mvnw -B -q -pl dev/bench -am test-compile dependency:build-classpath -Dmdep.outputFile=target/analysis.classpath', 3))
CLIENT_CLASS_PATH = _output(
    'clients/java/target/analysis.classpath',
    Step('client-class-path', './mvnw -B -q -pl clients/java -am test-compile dependency:build-classpath -Dmdep.outputFile=target/analysis.classpath', 1))
