"""Measures a quiet client's longest wait while other clients send a burst of requests.

The quiet client is in another realm, and calls a callee on another connection once per millisecond. The figures are medians of the rounds.
The node comes from STARLING_HOME or ./mvnw package. Use an idle machine.
"""

import argparse
import contextlib
import dataclasses
import json
import os
import selectors
import statistics
import time
from collections.abc import Callable

from durable import DEVICES, HISTORIES, REALM
from e2e.cluster.load.cluster import Host
from harness.cpu import seconds_without_compiler
from harness.wire import CALL, MSGPACK, RESULT, SUBSCRIBE, SUBSCRIBED, RawSocket, Session
from latency import DEADLINE, PROBED_REALM, Exchange, in_background, starling_exchanges

PAUSE_SECONDS = 0.001
REST_SECONDS = 0.2
FRAME_HEADER = 4


@dataclasses.dataclass(frozen=True)
class Burst:
    connections: int
    requests: int
    request: Callable[[int, int], list[object]]
    """Returns a message for the numbers of the connection and the request."""
    response: int
    setup: 'Burst | None' = None


def subscriptions(connections: int, prefix: str, **options: str) -> Burst:
    return Burst(connections, 1_000, lambda client, number: [SUBSCRIBE, number, options, f'{prefix}{client}.{number}'], SUBSCRIBED)


BURSTS = {
    'subscriptions': subscriptions(100, 'com.example.topic.'),
    'meta': Burst(20, 100, lambda _, number: [CALL, number, {}, 'wamp.subscription.list'], RESULT, subscriptions(5, 'com.example.topic.')),
    'durable': subscriptions(100, DEVICES, x_after='now'),
}


def await_responses(connections: list[RawSocket], burst: Burst) -> None:
    """Checks only the type of each response, because decoding would take longer than the burst."""
    missing = burst.connections * burst.requests
    with selectors.DefaultSelector() as selector:
        for connection in connections:
            selector.register(connection.socket, selectors.EVENT_READ, (connection.socket, bytearray()))
        while missing:
            if not (ready := selector.select(DEADLINE)):
                raise TimeoutError(f'{missing} responses are missing')
            for key, _ in ready:
                socket, data = key.data
                if not (more := socket.recv(1 << 20)):
                    raise ConnectionError('the node has closed a connection')
                data += more
                while len(data) >= (end := FRAME_HEADER + int.from_bytes(data[1:FRAME_HEADER])):
                    if data[FRAME_HEADER + 1] != burst.response:
                        raise ValueError(f'unexpected response: {MSGPACK.decode(data[FRAME_HEADER:end])}')
                    del data[:end]
                    missing -= 1


def prepare(stack: contextlib.ExitStack, host: Host, burst: Burst) -> Callable[[], None]:
    """Connects the clients, and returns a function that sends the burst and waits for the responses."""
    if burst.setup:
        prepare(stack, host, burst.setup)()
    sessions = [stack.enter_context(Session(RawSocket(host.node.address('raw-tcp'), MSGPACK), REALM)) for _ in range(burst.connections)]
    inputs = {}
    for client, session in enumerate(sessions):
        inputs[session.connection] = b''.join(session.connection.encode(burst.request(client, number + 1)) for number in range(burst.requests))

    def send() -> None:
        for connection, data in inputs.items():
            connection.write(data)
        await_responses(list(inputs), burst)

    return send


def await_rest(pid: int) -> None:
    """Waits until the node has cleaned up after the previous round."""
    previous, end = -1.0, time.monotonic() + DEADLINE
    while (used := seconds_without_compiler(pid)) - previous > REST_SECONDS / 20 and time.monotonic() < end:
        previous = used
        time.sleep(REST_SECONDS)


def measure(host: Host, call: Exchange, burst: Burst) -> list[float]:
    wait = 0.0
    with contextlib.ExitStack() as stack:
        send = prepare(stack, host, burst)
        await_rest(host.node.pid)
        began, cpu = time.perf_counter(), seconds_without_compiler(host.node.pid)
        with in_background(send, policy=os.SCHED_OTHER) as is_over:
            while not is_over():
                time.sleep(PAUSE_SECONDS)
                sent = time.perf_counter()
                call(1)
                wait = max(wait, time.perf_counter() - sent)
        length = time.perf_counter() - began
        return [wait * 1e3, length * 1e3, wait / length * 100, (seconds_without_compiler(host.node.pid) - cpu) * 1e3]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--bursts', nargs='+', choices=BURSTS, default=list(BURSTS), help='the bursts to send (default: all)')
    parser.add_argument('--rounds', type=int, default=5, help='measurements of each burst (default: 5)')
    parser.add_argument('--warm-up', type=int, default=2, help='rounds before these (default: 2)')
    parser.add_argument('--loops', type=int, default=1, help='event loops of the node (default: 1)')
    options = parser.parse_args()

    host = Host('bursts', transport__loops=str(options.loops))
    host.node.settings['realms'] = json.dumps([
        {'uri': PROBED_REALM, 'security_enabled': False}, {'uri': REALM, 'security_enabled': False, 'event_history': HISTORIES}])
    with host.node, contextlib.ExitStack() as stack:
        call = starling_exchanges(stack, host)['calls']
        print('| burst | longest wait, ms | burst, ms | wait, % of the burst | CPU without the JIT, ms |')
        print('|---|--:|--:|--:|--:|')
        for name in options.bursts:
            rounds = [measure(host, call, BURSTS[name]) for _ in range(options.warm_up + options.rounds)][options.warm_up:]
            print(f'| {name} |', *(f'{statistics.median(column):.0f} |' for column in zip(*rounds, strict=True)), flush=True)


if __name__ == '__main__':
    main()
