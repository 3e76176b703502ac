"""Containers of podman, and a deadline for all that they do."""

import os
import pathlib
import subprocess
import time
import uuid

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
TREE = pathlib.Path(os.environ.get('STARLING_HOME', ROOT / 'distribution/target/starling')).resolve()
IMAGE = 'localhost/starling-e2e'
DEADLINE = 120


def podman(*arguments, check=True):
    """Runs podman, and returns what it has printed."""
    ended = subprocess.run(
        ['podman', *map(str, arguments)], env={**os.environ, 'CONTAINERS_CONF': str(HERE / 'containers.conf')},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=DEADLINE, check=False)
    if check and ended.returncode:
        raise AssertionError(f'podman {" ".join(map(str, arguments))}: {ended.returncode}\n{ended.stdout}{ended.stderr}')
    return ended.stdout if check else ended


def build_image():
    """The image as users get it, without a network: the tree is built."""
    subprocess.run(
        [ROOT / 'docker/build', IMAGE], check=True, timeout=DEADLINE, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
        env={**os.environ, 'CONTAINERS_CONF': str(HERE / 'containers.conf'), 'BUILDER': 'podman'})


class Container:
    """A node in a container that may do nothing that it need not."""

    RESTRICTED = ('--read-only', '--read-only-tmpfs=false', '--cap-drop=all', '--security-opt=no-new-privileges')

    def __init__(self, *options, name=None, arguments=()):
        self.name = name or f'starling-e2e-{uuid.uuid4().hex[:8]}'
        self._options, self._arguments = options, arguments
        self._starts = 0

    def __enter__(self):
        podman('run', '--detach', '--name', self.name, *self.RESTRICTED, *self._options, IMAGE, *self._arguments)
        return self

    def __exit__(self, *_):
        podman('rm', '--force', '--time=0', '--volumes', self.name, check=False)

    def starling(self, *arguments, check=True):
        """Runs the command in the container."""
        return podman('exec', self.name, 'starling', *arguments, check=check)

    def await_ready(self):
        """Waits for what the node prints last; after a restart, for it once more."""
        deadline = time.monotonic() + DEADLINE
        self._starts += 1
        while self.logs().count('Ready. Stop with Ctrl-C.') < self._starts:
            time.sleep(0.2)
            state = podman('inspect', '--format={{.State.Status}}', self.name).strip()
            assert state == 'running' and time.monotonic() < deadline, f'{state}, not ready\n{self.logs()}'

    def logs(self):
        ended = podman('logs', self.name, check=False)
        return ended.stdout + ended.stderr
