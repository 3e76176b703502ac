"""Compares the Python client's calls per CPU second with Autobahn|Python's: dev/run python-client [CALLS]

Each library runs in a process of its own, with one caller session and one callee session, over WebSocket with JSON. The callee adds two
integers. The libraries take turns for five rounds of CALLS (20000), with 1 and with 64 calls in flight, and the medians are printed. Only the
client process's CPU time counts. Needs a packaged tree, and the environment that dev/e2e/setup.sh creates. PYTHON selects another interpreter.
"""

import asyncio
import contextlib
import os
import pathlib
import statistics
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable

from harness.node import Node

REPOSITORY = pathlib.Path(__file__).resolve().parents[2]
ROUNDS = 5
PROCEDURE = 'com.example.add'

Call = Callable[[str, int, int], Awaitable[int]]


async def add(a: int, b: int) -> int:
    return a + b


@contextlib.asynccontextmanager
async def starling_sessions(url: str) -> AsyncIterator[Call]:
    import starling_wamp

    async with starling_wamp.connect(url, realm='realm1') as callee, starling_wamp.connect(url, realm='realm1') as caller:
        await callee.register(PROCEDURE, add)
        yield caller.call


@contextlib.asynccontextmanager
async def autobahn_sessions(url: str) -> AsyncIterator[Call]:
    from autobahn.asyncio.wamp import ApplicationRunner, ApplicationSession
    from autobahn.wamp.serializer import JsonSerializer
    from autobahn.wamp.types import ComponentConfig

    async def join() -> ApplicationSession:
        joined = asyncio.Event()
        session = ApplicationSession(ComponentConfig('realm1'))
        session.on('join', lambda *_: joined.set())
        await ApplicationRunner(url, 'realm1', serializers=[JsonSerializer()]).run(lambda _: session, start_loop=False)
        await joined.wait()
        return session

    callee, caller = await join(), await join()
    registration = await callee.register(add, PROCEDURE)
    yield caller.call
    await registration.unregister()


LIBRARIES = {'starling-wamp': starling_sessions, 'Autobahn': autobahn_sessions}


async def measure(library: str, url: str, calls: int, in_flight: int) -> float:
    async with LIBRARIES[library](url) as call:
        async def keep_calling(count: int) -> None:
            for number in range(count):
                assert await call(PROCEDURE, number, 1) == number + 1

        await keep_calling(200)
        start = time.process_time()
        await asyncio.gather(*(keep_calling(calls // in_flight) for _ in range(in_flight)))
        return calls // in_flight * in_flight / (time.process_time() - start)


def compare(calls: int) -> None:
    python = os.environ.get('PYTHON', str(REPOSITORY / 'dev/e2e/target/python-client/bin/python'))
    os.environ['PYTHONPATH'] += f'{os.pathsep}{REPOSITORY}/clients/python/src'
    with Node() as node:
        for in_flight in 1, 64:
            rates: dict[str, list[float]] = {library: [] for library in LIBRARIES}
            for _ in range(ROUNDS):
                for library, results in rates.items():
                    output = subprocess.check_output([python, __file__, '--measure', library, node.url, str(calls), str(in_flight)], text=True)
                    results.append(float(output.split()[-1]))
            ours, theirs = map(statistics.median, rates.values())
            print(f'{in_flight:2} in flight: starling-wamp {ours:,.0f}, Autobahn {theirs:,.0f} calls per CPU second ({ours / theirs:.1f} times)')


if __name__ == '__main__':
    match sys.argv[1:]:
        case ['--measure', library, url, calls, in_flight]:
            print(asyncio.run(measure(library, url, int(calls), int(in_flight))))
        case arguments:
            compare(int(arguments[0]) if arguments else 20000)
