"""Gives a node a disk that can really fill up: a tmpfs in the node's own user namespace, which needs no privileges and ends with the node."""

import contextlib
import errno
import os
import pathlib
import shutil
import subprocess
import tempfile
from collections.abc import Iterator

from harness.node import Node

DISK_MEBIBYTES = 768
"""Enough for the largest burst, and for the 256 MiB that a node keeps free."""


def refusal() -> str | None:
    """Returns why this machine cannot mount such a disk."""
    with tempfile.TemporaryDirectory() as folder:
        try:
            attempt = subprocess.run([*_wrapper(folder), 'true'], capture_output=True, text=True, check=False)
        except FileNotFoundError as missing:
            return str(missing)
    return (attempt.stderr.strip() or 'the mount failed') if attempt.returncode else None


def attach(node: Node) -> None:
    """The node must not have started yet."""
    disk = node.directory / 'disk'
    disk.mkdir()
    node.data, node.wrapper = disk / 'data', _wrapper(str(disk))


@contextlib.contextmanager
def filled(node: Node) -> Iterator[None]:
    filler = pathlib.Path(f'/proc/{node.pid}/root{node.data.parent}/filler')
    with filler.open('wb') as file:
        while free := shutil.disk_usage(filler).free:
            try:
                os.posix_fallocate(file.fileno(), filler.stat().st_size, min(free, 64 * 2**20))
            except OSError as failure:
                if failure.errno != errno.ENOSPC:  # The node may just have taken some of the space.
                    raise
    yield
    filler.unlink()


def _wrapper(folder: str) -> list[str]:
    return ['unshare', '--map-root-user', '--mount', 'sh', '-c', f'mount -t tmpfs -o size={DISK_MEBIBYTES}m tmpfs "$0" && exec "$@"', folder]
