#!/usr/bin/env python3
"""Runs a command, and stalls single threads of the Java processes that it starts. It needs Linux.

A busy machine can delay any thread while the others continue. This tool does so often, which exposes races in tests and in the product:

    dev/run stalls ./mvnw -o -q -pl cluster -am test -Dtest=RelayTest

It exits with the command's exit code.
"""

import argparse
import contextlib
import ctypes
import os
import pathlib
import random
import re
import subprocess
import sys
import time
from collections.abc import Iterator

PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT = 17, 0x4206, 0x4207
WAIT_FOR_THREADS = 0x40000000  # __WALL
# A stall of these stops either all threads or none that matters.
JVM_THREADS = re.compile(r'java$|VM |GC |G1 |C[12] Compiler|Reference Handl|Finalizer|Signal Dispatch|Service Thread|Monitor Deflati|Notification Th|Common-')

libc = ctypes.CDLL(None, use_errno=True)
libc.ptrace.argtypes = [ctypes.c_long] * 4


def java_threads(pid: int) -> Iterator[tuple[int, str]]:
    """Yields the ids and names of the threads of a process and its descendants."""
    with contextlib.suppress(OSError):  # Processes and threads can exit at any time.
        is_java = pathlib.Path(f'/proc/{pid}/exe').readlink().name == 'java'
        for thread in pathlib.Path(f'/proc/{pid}/task').iterdir():
            with contextlib.suppress(OSError):
                name = (thread / 'comm').read_text(errors='replace').strip()
                if is_java and int(thread.name) != pid and not JVM_THREADS.match(name):
                    yield int(thread.name), name
                for child in (thread / 'children').read_text().split():
                    yield from java_threads(int(child))


def stall(thread: int, seconds: float) -> bool:
    """Stops one thread as a debugger does, because a signal would stop its whole process."""
    if libc.ptrace(PTRACE_SEIZE, thread, 0, 0):
        return False
    libc.ptrace(PTRACE_INTERRUPT, thread, 0, 0)
    _, status = os.waitpid(thread, WAIT_FOR_THREADS)
    if not os.WIFSTOPPED(status):
        return False
    time.sleep(seconds)
    # If a signal stopped the thread first, it must still arrive: the JVM uses SIGSEGV for null checks.
    pending = 0 if status >> 16 else os.WSTOPSIG(status)
    if libc.ptrace(PTRACE_DETACH, thread, 0, pending):
        os.waitpid(thread, WAIT_FOR_THREADS)  # It was killed, and its process ends only when we have collected it.
    return True


def main() -> int:
    parser = argparse.ArgumentParser(prog='dev/run stalls', description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--longest', type=float, default=1, metavar='SECONDS', help='the longest stall (default: 1)')
    parser.add_argument('--threads', default='', metavar='REGEX', help='stall only threads with such a name; Linux keeps 15 characters of it')
    parser.add_argument('command', nargs=argparse.REMAINDER)
    arguments = parser.parse_args()
    if not arguments.command:
        parser.error('name a command')
    stalls = 0
    with subprocess.Popen(arguments.command) as command:
        while command.poll() is None:
            threads = [thread for thread, name in java_threads(command.pid) if re.search(arguments.threads, name)]
            if threads:
                stalls += stall(random.choice(threads), arguments.longest * random.random() ** 3)  # Most stalls are short.
            time.sleep(0.01)
    if not stalls:
        sys.exit('No thread was stalled. Check that the command starts Java, that --threads matches, and that this system allows ptrace.')
    print(f'{stalls} stalls', file=sys.stderr)
    return command.returncode


if __name__ == '__main__':
    sys.exit(main())
