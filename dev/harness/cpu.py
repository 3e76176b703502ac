"""The CPU time of a JVM, for benchmarks."""

import os
import pathlib
import time
from collections.abc import Iterable

JAVA_OPTION = '-XX:-UseDynamicNumberOfCompilerThreads'
"""Keeps the compiler threads alive, so that their time can be subtracted."""


def cpu_seconds(pids: Iterable[int]) -> float:
    """Returns the CPU time of these processes, from the scheduler's exact count. The ticks in /proc are too coarse for idle nodes."""
    return sum(time.clock_gettime(~pid << 3 | 2) for pid in pids)  # Linux's clock_getcpuclockid, which Python lacks


def _seconds(stat: pathlib.Path) -> float:
    fields = stat.read_text(encoding='utf-8').rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def seconds_without_compiler(pid: int) -> float:
    """Returns the user and system time of all threads, including the garbage collector's, but not the JIT compiler's."""
    process = pathlib.Path(f'/proc/{pid}')
    compiling = 0.0
    for thread in (process / 'task').iterdir():
        try:
            if 'CompilerThre' in (thread / 'comm').read_text(encoding='utf-8'):
                compiling += _seconds(thread / 'stat')
        except (FileNotFoundError, ProcessLookupError):
            continue  # Another thread has just ended.
    return _seconds(process / 'stat') - compiling
