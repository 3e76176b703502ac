"""The memory of a JVM, for benchmarks and trials."""

import pathlib
import subprocess

from harness.toolchain import jdk


def class_histogram(pid: int) -> str:
    return subprocess.check_output([jdk().with_name('jcmd'), str(pid), 'GC.class_histogram'], text=True)


def live_heap(pid: int) -> int:
    """Returns the bytes that survive a full garbage collection."""
    return int(class_histogram(pid).split()[-1])


def resident_mebibytes(pid: int) -> float:
    return _status_mebibytes(pid, 'VmRSS:')


def peak_resident_mebibytes(pid: int) -> float:
    return _status_mebibytes(pid, 'VmHWM:')


def _status_mebibytes(pid: int, field: str) -> float:
    return int(pathlib.Path(f'/proc/{pid}/status').read_text(encoding='utf-8').split(field)[1].split()[0]) / 1024
