"""Starts a command, and stops the processes that it leaves. It needs Linux."""

import contextlib
import os
import pathlib
import signal
import subprocess
import time
from collections.abc import Iterator

GRACE_SECONDS = 30
POLL_SECONDS = 0.1


@contextlib.contextmanager
def started(command: str, directory: pathlib.Path, log: pathlib.Path) -> Iterator[subprocess.Popen[bytes]]:
    with log.open('wb') as output, contextlib.ExitStack() as stack:
        with _signals_deferred():
            leader = stack.enter_context(subprocess.Popen(
                ['bash', '-c', command], cwd=directory, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT, start_new_session=True))
            stack.callback(_stop, leader.pid)
        yield leader


@contextlib.contextmanager
def _signals_deferred() -> Iterator[None]:
    """A handler that exits while a process starts would leave it running. A signal mask is no remedy, because children inherit it."""
    received: list[int] = []
    handled = [number for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM) if callable(signal.getsignal(number))]
    handlers = {number: signal.signal(number, lambda caught, _: received.append(caught)) for number in handled}
    try:
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
        if received:
            signal.raise_signal(received[0])


def _stop(session: int) -> None:
    """Starts with SIGTERM, on which trials remove their containers, mounts and namespaces."""
    deadline = time.monotonic() + GRACE_SECONDS
    try:
        _send(session, signal.SIGTERM)
        while _groups(session) and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)
    finally:
        _send(session, signal.SIGKILL)


def _send(session: int, number: signal.Signals) -> None:
    for group in _groups(session):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(group, number)


def _groups(session: int) -> set[int]:
    """Returns the session's live process groups. There can be several, because the program `timeout` creates its own."""
    groups = set()
    for pid in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError):  # A process can exit at any time.
            state, _, group, its_session = pathlib.Path('/proc', pid, 'stat').read_bytes().rpartition(b')')[2].split()[:4]
            if int(its_session) == session and state != b'Z':
                groups.add(int(group))
    return groups
