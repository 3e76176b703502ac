"""Containers of podman, and a deadline for all that they do."""

import os
import pathlib
import subprocess
import uuid

from harness.polling import until

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TREE = pathlib.Path(os.environ.get('STARLING_HOME', ROOT / 'distribution/target/starling')).resolve()
EXISTING_IMAGE = os.environ.get('STARLING_E2E_IMAGE')
"""An image of TREE, without a tag. The suites test it instead of building their own."""
IMAGE = EXISTING_IMAGE or 'localhost/starling-e2e'
# All of Podman's containers share one control group, which can get as little CPU time as one thread of the tests outside it.
# Installing the package needs about 30 s of CPU time.
DEADLINE = 600
# Most tests end before the optimizing JIT pays off.
QUICK_START = ('--env=JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1',)


def podman(*arguments, check=True, deadline=DEADLINE):
    """Runs podman, and returns what it has printed."""
    ended = subprocess.run(
        ['podman', *map(str, arguments)], env={**os.environ, 'CONTAINERS_CONF': str(HERE / 'containers.conf')},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=deadline, check=False)
    if check and ended.returncode:
        raise AssertionError(f'podman {" ".join(map(str, arguments))}: {ended.returncode}\n{ended.stdout}{ended.stderr}')
    return ended.stdout if check else ended


def starling_command(*arguments: object) -> tuple[object, ...]:
    """Returns a `starling` command line that waits long enough for its login.

    A container with a tenth of a core needs more than the default of 10 seconds.
    """
    connects = arguments[:2] != ('config', 'show')
    return ('starling', *arguments, f'--timeout={DEADLINE}s') if connects else ('starling', *arguments)


def build_image():
    """Builds the image of the packaged tree, as a release does. test_dockerfiles.py builds it from the sources."""
    subprocess.run(
        [ROOT / 'docker/build', IMAGE], check=True, timeout=4 * DEADLINE, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
        env={**os.environ, 'CONTAINERS_CONF': str(HERE / 'containers.conf'), 'BUILDER': 'podman'})


class Container:
    """A node in a container that may do nothing that it need not."""

    RESTRICTED = ('--read-only', '--read-only-tmpfs=false', '--cap-drop=all', '--security-opt=no-new-privileges')

    def __init__(self, *options, name=None, arguments=(), image=IMAGE):
        self.name = name or f'starling-e2e-{uuid.uuid4().hex[:8]}'
        self._options, self._image, self._arguments = options, image, arguments
        self._starts = 0

    def __enter__(self):
        podman('run', '--detach', '--name', self.name, *self.RESTRICTED, *self._options, self._image, *self._arguments)
        return self

    def __exit__(self, *_):
        podman('rm', '--force', '--time=0', '--volumes', self.name, check=False)

    def starling(self, *arguments, check=True):
        """Runs the command in the container."""
        return podman('exec', self.name, *starling_command(*arguments), check=check)

    def await_ready(self):
        """Waits for what the node prints last; after a restart, for it once more."""
        self._starts += 1
        pid, log = podman('inspect', '--format={{.State.Pid}} {{.HostConfig.LogConfig.Path}}', self.name).split()

        def is_ready():
            """Reads the log file, because each podman command costs 0.1 s of CPU time. A record is: time, stream, tag, text."""
            assert pathlib.Path('/proc', pid).exists(), f'the node has exited\n{self.logs()}'
            records = pathlib.Path(log).read_text(encoding='utf-8', errors='replace').splitlines()
            return ''.join(record.split(' ', 3)[-1] for record in records).count('Ready. Stop with Ctrl-C.') >= self._starts

        until(is_ready, lambda: f'a ready node\n{self.logs()}', DEADLINE)

    def await_healthy(self):
        """Repeats the image's health check, as a supervisor does. On a busy machine, a single check can exceed its timeout."""
        until(lambda: podman('healthcheck', 'run', self.name, check=False).returncode == 0,
              lambda: f'a healthy node\n{podman("inspect", "--format={{json .State.Health}}", self.name)}\n{self.logs()}', DEADLINE, pause=1)

    def uses_class_cache(self):
        pid = podman('inspect', '--format={{.State.Pid}}', self.name).strip()
        return '/lib/node.aot' in pathlib.Path('/proc', pid, 'maps').read_text(encoding='utf-8')

    def logs(self):
        ended = podman('logs', self.name, check=False)
        return ended.stdout + ended.stderr
