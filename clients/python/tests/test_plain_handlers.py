"""A plain event handler gets many events in one turn of its thread, and must see what a coroutine function sees."""

import asyncio
import contextvars
import math
import random
import threading
from collections.abc import Awaitable, Callable
from typing import Any

import pytest
from opentelemetry import trace

from starling_wamp import Client, Event, Gap, Limits, Topic, _events, _threads, connect
from starling_wamp.testing import Node

COUNT = 120
leftover = contextvars.ContextVar('leftover', default=False)

Step = Callable[[Event], Awaitable[object] | None]


def as_handler(kind: str, step: Step) -> Callable[[Event], object]:
    """Returns a handler that runs `step`, and waits for what it returns."""
    loop = asyncio.get_running_loop()

    async def wait(result: Awaitable[object] | None) -> None:
        if result is not None:
            await result

    async def coroutine(event: Event) -> None:
        await wait(step(event))

    def blocking(event: Event) -> None:
        if (result := step(event)) is not None:
            asyncio.run_coroutine_threadsafe(wait(result), loop).result()

    return {'coroutine': coroutine, 'blocking': blocking, 'returning': step}[kind]


def trace_id() -> int:
    return trace.get_current_span().get_span_context().trace_id


@pytest.mark.parametrize('seed', range(8))
async def test_all_kinds_of_handler_see_the_same(
    starling_node: Node, peer: Client, name: str, monkeypatch: pytest.MonkeyPatch, seed: int
) -> None:
    chance, topic = random.Random(seed), f'durable.{name}'
    monkeypatch.setattr(_events, 'TURN', [math.inf, 0.0001][seed // 4])
    limits = Limits(backlog_count=[10_000, 16][seed // 2 % 2])
    actions = chance.choices(['none', 'raise', 'wait', 'set'], [20, 1, 1, 3], k=COUNT)
    last = chance.randrange(COUNT // 2, COUNT - 1)
    actions[last] = ['unsubscribe', 'close'][seed % 2]
    traces = [chance.choice([0, number + 1]) for number in range(COUNT)]
    parents = [{'_traceparent': f'00-{each:032x}-{1:016x}-01'} if each else {} for each in traces]
    await asyncio.gather(*(peer.publish(Topic(topic, options=each), n) for n, each in enumerate(parents)))

    async def observe(kind: str) -> list[Any]:
        seen, positions, errors, ended = [], [], [], asyncio.Event()

        async def act(number: int) -> None:
            assert trace_id() == traces[number]
            if actions[number] == 'wait':
                await app.call('wamp.session.count')
            else:
                await (subscription.unsubscribe() if actions[number] == 'unsubscribe' else app.close())
                ended.set()

        def step(event: Event) -> Awaitable[None] | None:
            number = event.args[0]
            seen.append((number, trace_id(), leftover.get(), not positions or subscription.position == positions[-1]))
            positions.append(event.position)
            if actions[number] == 'raise':
                raise ValueError(number)
            if actions[number] == 'set' and kind != 'coroutine':  # A coroutine's events share their task's context.
                leftover.set(True)
            return None if actions[number] in ('none', 'set') else act(number)

        async with connect(starling_node.url, realm='realm1', limits=limits, on_error=errors.append) as app:
            subscription = await app.subscribe(topic, as_handler(kind, step), after='earliest')
            await ended.wait()
        assert subscription.position == positions[-1]
        # Closing also handles the events that happen to have arrived.
        assert len(seen) == last + 1 or actions[last] == 'close'
        assert seen == [(number, traces[number], False, True) for number in range(len(seen))]
        assert [error.args[0] for error in errors] == [n for n in range(len(seen)) if actions[n] == 'raise']
        return positions[: last + 1]

    assert await observe('coroutine') == await observe('blocking') == await observe('returning')


@pytest.mark.parametrize('kind', ['coroutine', 'blocking'])
async def test_a_slow_handler_frees_the_backlog_event_by_event(
    starling_node: Node, name: str, monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    monkeypatch.setattr(_events, 'TURN', math.inf)
    own, seen, stalled, proceed = Topic(name, exclude_me=False), [], asyncio.Semaphore(0), asyncio.Semaphore(0)

    async def stall() -> None:
        stalled.release()
        await proceed.acquire()

    def step(event: Event) -> Awaitable[None] | None:
        seen.append(event.args[0])
        return stall() if event.args[0] in (0, 5) else None

    async with connect(starling_node.url, realm='realm1', limits=Limits(backlog_count=8)) as app:
        await app.subscribe(name, as_handler(kind, step), on_gap=seen.append)
        async with app.events(name) as received:
            for numbers in range(8), range(8, 20):
                for number in numbers:
                    await app.publish(own, number)
                    await anext(received)
                proceed.release()
                if numbers[0] == 0:
                    await stalled.acquire()
                    await stalled.acquire()
    assert seen == [*range(13), Gap(name, 'overflow', 7)]


async def test_a_busy_subscription_shares_the_only_thread(
    starling_node: Node, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_events, 'TURN', -1)
    order, release = [], threading.Event()

    async def let_go() -> None:
        release.set()

    async with connect(starling_node.url, realm='realm1', limits=Limits(threads=1)) as app:
        await app.subscribe(name, lambda _: release.wait(60) and order.append('busy'))
        await app.subscribe(f'{name}.other', lambda _: order.append('other'))
        await app.register(name, lambda: order.append('call'))
        await app.register(f'{name}.go', let_go)
        async with app.events(f'{name}.other') as received:
            for topic in [name] * 10 + [f'{name}.other']:
                await app.publish(Topic(topic, exclude_me=False))
            await anext(received)
        await asyncio.gather(app.call(name), app.call(f'{name}.go'))
    assert len(order) == 12 and order[-5:] == ['busy'] * 5


async def test_a_handler_that_outlasts_closing_gets_no_further_event(
    starling_node: Node, peer: Client, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_events, 'TURN', math.inf)
    topic, seen, threads, started, release = f'durable.{name}', [], [], threading.Event(), threading.Event()

    def handle(event: Event) -> None:
        seen.append(event)
        if event.args[0] == 3:
            threads.append(threading.current_thread())
            started.set()
            release.wait(60)

    await asyncio.gather(*(peer.publish(topic, number) for number in range(10)))
    async with connect(starling_node.url, realm='realm1', limits=Limits(drain_timeout=0.05)) as app:
        subscription = await app.subscribe(topic, handle, after='earliest')
        await asyncio.to_thread(started.wait)
    release.set()
    await asyncio.to_thread(threads[0].join)
    assert (len(seen), subscription.position) == (4, seen[2].position)


async def test_an_event_that_gets_no_thread_fails_once(
    starling_node: Node, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    seen, errors, refusals, worker = [], [], [RuntimeError("can't start new thread")] * 2, _threads._Worker

    def start_worker() -> object:
        if refusals:
            raise refusals.pop()
        return worker()

    async def on_error(error: Exception) -> None:
        errors.append(error)

    async with connect(starling_node.url, realm='realm1', on_error=on_error) as app:
        monkeypatch.setattr(_threads, '_Worker', start_worker)
        await app.subscribe(name, lambda event: seen.append(event.args[0]))
        async with app.events(name) as received:
            for number in range(3):
                await app.publish(Topic(name, exclude_me=False), number)
                await anext(received)
    assert (seen, len(errors)) == ([2], 2)
