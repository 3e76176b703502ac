"""Measures how long the packaged node takes from its start to ready, and what memory it then has.

    dev/run start [RUNS [JVM_OPTIONS...]]

Each set of options, such as "-XX:+UseSerialGC -Xms32m", is a variant; without any they are: as packaged, and without the AOT cache. The
variants take turns. Ready is when the ready file is there; it is looked for every millisecond. Memory is VmRSS two seconds later.
"""

import statistics
import sys
import time

from harness.memory import resident_mebibytes
from harness.node import Node


def seconds_to_ready(node):
    """Starts a node with the default set of listeners."""
    node.settings.pop("listeners.raw-unix.bind", None)
    node.poll_seconds = 0.001
    begun = time.monotonic()
    node.start()
    return time.monotonic() - begun


def start(options):
    """Starts and stops a node; returns its seconds to ready and its memory in MiB."""
    node = Node()
    node.java_options = options
    try:
        seconds = seconds_to_ready(node)
        time.sleep(2)
        return seconds, resident_mebibytes(node.pid)
    finally:
        node.remove()


def main(runs, variants):
    """Prints a table with a row for each variant."""
    results = {variant: [] for variant in variants}
    for _ in range(runs):
        for variant, measured in results.items():
            measured.append(start(variant))
    print("| JVM options | seconds to ready: median (fastest, slowest) | idle RSS, MiB | runs |")
    print("|---|---|---|---|")
    for variant, measured in results.items():
        seconds, memory = zip(*measured)
        spread = f"{statistics.median(seconds):.2f} ({min(seconds):.2f}, {max(seconds):.2f})"
        print(f"| {variant or 'as packaged'} | {spread} | {statistics.median(memory):.0f} | {runs} |")


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 7, sys.argv[2:] or ["", "-XX:AOTMode=off"])
