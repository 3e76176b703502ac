"""The publisher and the measurement that durable.py uses for both Starling and JetStream."""

import math
import socket
import statistics
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from harness.cpu import compiler_seconds, cpu_seconds

IN_FLIGHT = 64
PAYLOAD_BYTES = 256
QUIET_JIT_SHARE = 0.05


class Cost(NamedTuple):
    rate: float
    """Operations per second."""
    cpu: float
    """CPU seconds per operation, without the JIT compiler."""
    jit: float
    """The compiler's CPU seconds per operation."""


def measure(title: str, pids: Sequence[int], one_round: Callable[[], int], rounds: int, warm_up: int) -> Cost:
    """Prints and returns the median cost of the operations that `one_round` performs and counts.

    Up to `warm_up` rounds come first, until the JIT compiler is quiet.
    """
    def play() -> Cost:
        begin, used, compiled = time.monotonic(), cpu_seconds(pids), compiler_seconds(pids)
        operations = one_round()
        jit = compiler_seconds(pids) - compiled
        return Cost(operations / (time.monotonic() - begin), (cpu_seconds(pids) - used - jit) / operations, jit / operations)

    costs: list[Cost] = []
    for _ in range(warm_up):
        costs.append(play())
        if costs[-1].jit <= QUIET_JIT_SHARE * costs[-1].cpu:
            break
    costs.extend(play() for _ in range(rounds))
    cold, median = costs[0], Cost(*map(statistics.median, zip(*costs[-rounds:], strict=True)))
    print(
        f'{title}: {median.rate:,.0f}/s, {median.cpu * 1e6:,.1f} µs of CPU each, plus {median.jit * 1e6:,.1f} for the JIT compiler'
        f' (first round: {cold.cpu * 1e6:,.1f} plus {cold.jit * 1e6:,.1f})', flush=True)
    return median


def pump(
        connection: socket.socket, frame: Callable[[int], bytes], acknowledgements: Iterator[int], *,
        events: int = sys.maxsize, seconds: float = math.inf, in_flight: int = IN_FLIGHT) -> int:
    """Sends numbered frames until one of the limits is reached, and returns their number when all are acknowledged."""
    end, sent, acknowledged = time.monotonic() + seconds, 0, 0
    while True:
        until = min(acknowledged + in_flight, events) if time.monotonic() < end else sent
        connection.sendall(b''.join(map(frame, range(sent + 1, until + 1))))
        sent = until
        if acknowledged == sent:
            return sent
        acknowledged += next(acknowledgements)
