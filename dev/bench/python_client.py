"""Measures the Python client's CPU time for each call or event: dev/run python-client [COUNT [CASE...]]

    call, calls    a call that adds two integers, with 1 and with 64 in flight, against Autobahn|Python
    catch-up       an event of a durable history in a plain function, against a coroutine function
    dataclasses    a call that sends and returns 200 dataclasses, against dictionaries
    publish        a loop of publications without an acknowledgement, against acknowledged ones

The two sides of a case take turns for five rounds, and the medians are printed. A round has COUNT (20000) small calls or publications, ten
times as many stored events, or a twentieth as many large calls. It runs in a process of its own, which is both caller and callee, over
WebSocket with JSON. Only that process's CPU time counts. Needs a packaged tree, and the environment that dev/e2e/setup.sh creates. PYTHON
selects another interpreter.
"""

import asyncio
import contextlib
import dataclasses
import os
import pathlib
import statistics
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from functools import partial
from typing import Any

from harness.node import Node

REPOSITORY = pathlib.Path(__file__).resolve().parents[2]
ROUNDS = 5
PROCEDURE = 'com.example.add'
HISTORY = 'com.example.stored'

Call = Callable[[str, int, int], Awaitable[int]]


@dataclasses.dataclass
class Item:
    id: int
    name: str
    price: float
    quantity: int
    available: bool
    tags: list[str]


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


async def small_calls(sessions: Callable[[str], contextlib.AbstractAsyncContextManager[Call]], in_flight: int, url: str, count: int) -> float:
    async with sessions(url) as call:
        async def keep_calling(calls: int) -> None:
            for number in range(calls):
                assert await call(PROCEDURE, number, 1) == number + 1

        await keep_calling(200)
        start = time.process_time()
        await asyncio.gather(*(keep_calling(count // in_flight) for _ in range(in_flight)))
        return (time.process_time() - start) / (count // in_flight * in_flight)


async def catch_up(is_plain: bool, url: str, count: int) -> float:
    from starling_wamp import Event, connect

    loop, done, events = asyncio.get_running_loop(), asyncio.Event(), 10 * count

    def plain(event: Event) -> None:
        if event.args[0] == events - 1:
            loop.call_soon_threadsafe(done.set)

    async def coroutine(event: Event) -> None:
        if event.args[0] == events - 1:
            loop.call_soon_threadsafe(done.set)

    async with connect(url, realm='realm1') as app, connect(url, realm='realm1') as publisher:
        if not (await app.history(HISTORY, last=1)).events:
            for first in range(0, events, 1000):
                await asyncio.gather(*(publisher.publish(HISTORY, number, 'x' * 100) for number in range(first, min(first + 1000, events))))
        start = time.process_time()
        await app.subscribe(HISTORY, plain if is_plain else coroutine, after='earliest')
        await asyncio.wait_for(done.wait(), 300)
        return (time.process_time() - start) / events


async def large_calls(is_typed: bool, url: str, count: int) -> float:
    from starling_wamp import Procedure, connect

    async def typed(items: list[Item]) -> list[Item]:
        return items

    async def untyped(items: Any) -> Any:
        return items

    items = [Item(number, f'article {number}', number + 0.99, number % 7, True, ['new', 'sale']) for number in range(200)]
    sent = items if is_typed else list(map(dataclasses.asdict, items))
    procedure: Procedure[Any] = Procedure(PROCEDURE, returns=list[Item] if is_typed else None)
    async with connect(url, realm='realm1') as callee, connect(url, realm='realm1') as caller:
        await callee.register(PROCEDURE, typed if is_typed else untyped)
        assert await caller.call(procedure, sent) == sent
        start = time.process_time()
        for _ in range(count // 20):
            await caller.call(procedure, sent)
        return (time.process_time() - start) / (count // 20)


async def publications(acknowledge: bool, url: str, count: int) -> float:
    from starling_wamp import Topic, connect

    topic = Topic('com.example.live', acknowledge=acknowledge)
    async with connect(url, realm='realm1') as app:
        start = time.process_time()
        for number in range(count):
            await app.publish(topic, number, 'x' * 100)
    return (time.process_time() - start) / count


CASES: dict[str, dict[str, Callable[[str, int], Coroutine[None, None, float]]]] = {
    'call': {'starling-wamp': partial(small_calls, starling_sessions, 1), 'Autobahn': partial(small_calls, autobahn_sessions, 1)},
    'calls': {'starling-wamp': partial(small_calls, starling_sessions, 64), 'Autobahn': partial(small_calls, autobahn_sessions, 64)},
    'catch-up': {'def': partial(catch_up, True), 'coroutine': partial(catch_up, False)},
    'dataclasses': {'dataclasses': partial(large_calls, True), 'dictionaries': partial(large_calls, False)},
    'publish': {'unacknowledged': partial(publications, False), 'acknowledged': partial(publications, True)},
}
"""Each side takes a URL and COUNT, and returns the CPU seconds of one operation."""


def compare(count: int, cases: list[str]) -> None:
    python = os.environ.get('PYTHON', str(REPOSITORY / 'dev/e2e/target/python-client/bin/python'))
    os.environ['PYTHONPATH'] += f'{os.pathsep}{REPOSITORY}/clients/python/src'
    with Node() as node:
        node.administer('history', 'set', 'realm1', HISTORY, '--durable')
        for case in cases:
            times: dict[str, list[float]] = {side: [] for side in CASES[case]}
            for _ in range(ROUNDS):
                for side, results in times.items():
                    output = subprocess.check_output([python, __file__, '--measure', case, side, node.url, str(count)], text=True)
                    results.append(1e6 * float(output.split()[-1]))
            medians = {side: statistics.median(results) for side, results in times.items()}
            ours, theirs = medians.values()
            print(f'{case}: {", ".join(f"{side} {median:,.1f} µs" for side, median in medians.items())}; ratio {ours / theirs:.2f}', flush=True)


if __name__ == '__main__':
    match sys.argv[1:]:
        case ['--measure', case, side, url, count]:
            print(asyncio.run(CASES[case][side](url, int(count))))
        case arguments:
            compare(int(arguments[0]) if arguments else 20000, arguments[1:] or list(CASES))
