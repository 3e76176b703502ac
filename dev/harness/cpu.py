"""The CPU time of a JVM, for benchmarks."""

import contextlib
import pathlib
import time
from collections.abc import Iterable

JAVA_OPTION = '-XX:-UseDynamicNumberOfCompilerThreads'
"""Keeps the compiler threads alive, so that their time can be subtracted."""


def cpu_seconds(pids: Iterable[int]) -> float:
    """Returns the CPU time of these processes, from the scheduler's exact count. The ticks in /proc are too coarse for idle nodes."""
    return sum(time.clock_gettime(~pid << 3 | 2) for pid in pids)  # Linux's clock_getcpuclockid, which Python lacks


def thread_seconds(pids: Iterable[int], name: bytes) -> float:
    """Returns the CPU time of their live threads whose name contains `name`. Linux keeps 15 bytes of a name."""
    nanoseconds = 0
    for thread in (thread for pid in pids for thread in pathlib.Path(f'/proc/{pid}/task').iterdir()):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # The thread has just ended.
            if name in (thread / 'comm').read_bytes():
                nanoseconds += int((thread / 'schedstat').read_bytes().split()[0])
    return nanoseconds / 1e9


def compiler_seconds(pids: Iterable[int]) -> float:
    """Returns the part of their CPU time that JIT compilers have used."""
    return thread_seconds(pids, b'CompilerThre')


def seconds_without_compiler(pid: int) -> float:
    """Returns the user and system time of all threads, including the garbage collector's, but not the JIT compiler's."""
    return cpu_seconds([pid]) - compiler_seconds([pid])
