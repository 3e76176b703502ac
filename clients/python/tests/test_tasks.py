"""Task handles. The shared scenarios cover lost sessions and nodes."""

import asyncio
import dataclasses
import queue
import threading

import pytest

from starling_wamp import (
    ClientClosed,
    Invocation,
    Limits,
    Procedure,
    TaskRequest,
    WampError,
    WithCheckpoint,
    blocking,
    connect,
)
from starling_wamp.typed import TypedError, TypedProcedure


@dataclasses.dataclass
class Report:
    rows: int


class Full(TypedError):
    URI = 'shop.error.full'


@pytest.fixture(scope='module')
def policy(starling_node, tmp_path_factory):
    file = tmp_path_factory.mktemp('policy') / 'tasks.yaml'
    file.write_text('{name: tasks, uri: tasks., match: prefix, durable: true}')
    starling_node.run('policy', 'load', 'realm1', str(file))


@pytest.fixture
def name(name, policy):
    return f'tasks.{name}'


async def test_a_typed_worker_continues_from_its_checkpoint_and_fails_with_a_named_error(app, peer, name):
    export = TypedProcedure(name, positional=['table'], errors=[Full])

    async def work(arguments, call):
        task = call.invocation.task
        if task.attempt == 1:
            await call.progress(arguments['table'], checkpoint=0)
            await call.progress('discarded')
            raise WampError('wamp.error.unavailable')
        await call.progress([task.id, task.checkpoint])
        raise Full({'free': 3})

    await export.register(peer, work)
    task = await export.start(app, {'table': 'orders'})
    shown = []
    with pytest.raises(Full) as raised:
        async for update in task.follow():
            shown[update.kept :] = update.output[update.kept :]
    assert (shown, update.state, raised.value.details) == (['orders', [task.id, 0]], 'failed', {'free': 3})


async def test_the_options_of_an_ordinary_call_get_a_clear_error(app, name):
    with pytest.raises(TypeError, match='needs a URI or a TaskRequest, not Procedure'):
        await app.start_task(Procedure(name, timeout=5))


async def test_values_keep_their_meaning_and_ordinary_callers_see_no_checkpoint(app, peer, name):
    values = [2**53, 12345678.5, 0.0005, b'\x00\xff', None, [], 'a\x00ü']

    def echo(*values):
        for value in values:
            yield WithCheckpoint(value, 1)

    await peer.register(name, echo)
    task = await app.start_task(name, *values)
    assert list([update async for update in task.follow()][-1].output) == values
    assert await app.call(name, *values) == values
    assert [value async for value in app.stream(name, *values)] == values


async def test_a_canceled_step_loses_nothing_and_a_result_is_converted(app, peer, name):
    task = (await app.start_task(name, key=3)).typed(Report, Report)
    updates = task.follow()
    assert (await anext(updates)).state == 'waiting'
    step = asyncio.ensure_future(anext(updates))
    await task.status()
    step.cancel()

    async def work(key: int, *, call: Invocation) -> Report:
        await call.progress(Report(1))
        return Report(key)

    await peer.register(name, work)
    assert [update async for update in updates][-1].output == (Report(1),)
    assert await task.result() == Report(3)


async def test_a_wait_outlasts_the_queue_and_ends_with_the_client(starling, name):
    async with connect(starling.url, realm='realm1', resume=False, limits=Limits(queue_age=0.01)) as app:
        waiting = asyncio.create_task((await app.start_task(name)).result())
        with starling.offline():
            with pytest.raises(TimeoutError):
                await app.start_task(TaskRequest(name, start_timeout=0.2))
            assert not waiting.done()
    with pytest.raises(ClientClosed):
        await waiting


def test_the_blocking_client(starling, name):
    with blocking.connect(starling.url, realm='realm1') as app:
        app.register(name, lambda: 7)
        later = app.start_task(TaskRequest(name, delay=3600))
        now = TypedProcedure(name).start_blocking(app, {})
        assert list(now.follow())[-1].state == 'completed'
        assert app.attach_task(now.id).result() == 7
        with pytest.raises(TimeoutError):
            later.result(timeout=0.01)
        assert later.status().details['waiting']['reason'] == 'delayed'
        first = app.list_tasks(procedure=name, limit=1)
        second = app.list_tasks(procedure=name, after=first.next)
        assert [task.id for task in first.tasks + second.tasks] == [now.id, later.id]
        assert later.cancel().state == 'canceled'


@pytest.mark.parametrize('is_canceled', [False, True])
async def test_a_task_waits_in_the_router_for_a_free_thread(starling_node, peer, name, is_canceled):
    calls, may_return = queue.Queue(), threading.Event()

    def work(*, call: Invocation):
        calls.put(call)
        return may_return.wait(60)

    async with connect(starling_node.url, realm='realm1', limits=Limits(threads=1)) as worker:
        await worker.register(name, work)
        first = await peer.start_task(name)
        call = await asyncio.to_thread(calls.get, timeout=60)
        if is_canceled:
            await first.cancel()
            assert await asyncio.to_thread(call.interrupted.wait, 60)
        second = await peer.start_task(name)
        while (status := await second.status()).details.get('waiting', {}).get('reason') != 'workers_busy':
            assert status.state != 'completed'
        may_return.set()
        assert await second.result()
