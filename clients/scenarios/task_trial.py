"""Runs background jobs through an outage, deployments, node restarts and worker crashes. dev/bench/tasks.py describes the trial."""

import asyncio
import collections
import contextlib
import functools
import logging
import os
import signal
import time
from collections.abc import Awaitable, Callable, Iterable
from typing import Literal

import starling_wamp
from starling_wamp import logins

from actor import Json
from deploy_clients import PASSWORD, REALM, StarlingClient
from deploy_cluster import load_policies, start_nodes
from driver import Driver
from harness.node import Node
from runner import DRIVERS

JOBS = int(os.environ.get('JOBS', 10_000))
OUTAGE_SECONDS = int(os.environ.get('OUTAGE', 60))
LANGUAGES = ('java', 'node', 'python')
DEPLOYMENTS = 5
SLOTS = 10
JOB, MAIL = 'app.job', 'app.mail'
POISON = 0
"""The number of the job that crashes its worker."""
# The pauses add up to about twice the outage.
BACKOFF = ['1s', f'{max(1, OUTAGE_SECONDS // 3)}s']
POLICY = {'name': 'jobs', 'uri': JOB, 'durable': True, 'tasks': {'retry_errors': True, 'attempts': 8, 'backoff': BACKOFF}}
_MAIL_SECONDS = 0.2
_DEADLINE = 900
_ALARM_DEADLINE = 90


class MailService:
    """The service that each job calls."""

    def __init__(self) -> None:
        self.is_down = False
        self.is_poison_fixed = False
        self.sent: collections.Counter[int] = collections.Counter()
        self.refused = 0

    async def send(self, number: int) -> None:
        if number == POISON and not self.is_poison_fixed:
            await asyncio.Event().wait()  # Its worker is about to be killed.
        await asyncio.sleep(_MAIL_SECONDS)
        if self.is_down:
            self.refused += 1
            raise starling_wamp.WampError('app.error.mail', 'the mail server is down')
        self.sent[number] += 1


class Worker:
    """A worker process under a supervisor. It is killed when it gets the poison job, and then restarted."""

    def __init__(self, language: str, urls: list[str], mail: MailService) -> None:
        self.driver = Driver(language, DRIVERS[language])
        self.invocations = 0
        self.crashes = 0
        self._urls = urls
        self._mail = mail
        self._is_poisoned = asyncio.Event()
        self._is_outdated = asyncio.Event()
        self._is_deployed = asyncio.Event()

    async def supervise(self) -> None:
        while True:
            async with asyncio.TaskGroup() as process:
                serving = process.create_task(self._serve())
                await self._is_poisoned.wait()
                serving.cancel()
            self.crashes += 1
            await self.driver.reload()
            self._is_poisoned.clear()
            self._is_outdated.set()

    async def deploy(self) -> None:
        """Starts a new client, and then closes the previous one."""
        self._is_deployed.clear()
        self._is_outdated.set()
        await self._is_deployed.wait()

    async def _serve(self) -> None:
        previous = None
        while await self._is_outdated.wait():
            client = StarlingClient(self.driver, self._on_notice)
            await client.connect(self._urls)
            await client.serve(JOB, 'roundrobin', concurrency=SLOTS)
            if previous:
                await previous.close()
            previous = client
            self._is_outdated.clear()
            self._is_deployed.set()

    def _on_notice(self, notice: Json) -> None:
        if notice['type'] == 'invoked':
            self.invocations += 1
            if notice['args'] == [MAIL, POISON] and not self._mail.is_poison_fixed:
                self._is_poisoned.set()


class Trial:
    def __init__(self, nodes: list[Node], app: starling_wamp.Client, mail: MailService, workers: list[Worker]) -> None:
        self._nodes = nodes
        self._app = app
        self._mail = mail
        self._workers = workers
        self._began = time.monotonic()

    async def run(self) -> None:
        await self._deploy()
        restarts = [functools.partial(self._restart, node) for node in self._nodes]
        incidents: list[Callable[[], Awaitable[None]]] = [self._outage, *[self._deploy] * DEPLOYMENTS, *restarts]
        poison = await self._app.start_task(starling_wamp.TaskRequest(JOB, delay=1), MAIL, POISON)
        for first, incident in enumerate(incidents, start=1):
            # Half of an incident's jobs are already stored when it begins.
            numbers = range(first, JOBS, len(incidents))
            await self._start(numbers[::2])
            await asyncio.gather(incident(), self._start(numbers[1::2]))

        failed = [task for task in await self._finished_tasks() if task.state != 'completed']
        self._say(f'{len(failed)} of {JOBS} jobs failed')
        assert [task.id for task in failed] == [poison.id], failed[:10]
        await self._await_alarm(poison.id, is_raised=True)

        self._mail.is_poison_fixed = True
        self._say(f"task retry --all: {await asyncio.to_thread(self._nodes[0].administer, 'task', 'retry', REALM, '--all')}".strip())
        assert {task.state for task in await self._finished_tasks()} == {'completed'}
        assert self._mail.sent.keys() == set(range(JOBS)), 'a completed job has not sent its mail'
        await self._await_alarm(poison.id, is_raised=False)
        self._say(f'all jobs completed; {self._mail.sent.total() - JOBS} mails were repeated')
        for worker in self._workers:
            self._say(f'{worker.driver.name}: {worker.invocations} invocations, {worker.crashes} crashes')
            assert worker.invocations

    async def _start(self, numbers: Iterable[int]) -> None:
        async def keep_starting() -> None:
            for number in remaining:
                await self._app.start_task(JOB, MAIL, number)

        remaining = iter(numbers)
        await asyncio.gather(*(keep_starting() for _ in range(50)))

    async def _outage(self) -> None:
        self._mail.is_down = True
        while not self._mail.refused:
            await asyncio.sleep(_MAIL_SECONDS)
        await asyncio.sleep(OUTAGE_SECONDS)
        self._mail.is_down = False
        self._say(f'the outage failed {self._mail.refused} attempts')

    async def _deploy(self) -> None:
        await asyncio.gather(*(worker.deploy() for worker in self._workers))
        self._say('deployed the workers')

    async def _restart(self, node: Node) -> None:
        node.terminate()
        await asyncio.to_thread(node.wait)
        await asyncio.to_thread(node.start)
        self._say(f"restarted node {node.settings['node.name']}")

    async def _finished_tasks(self) -> list[starling_wamp.TaskStatus]:
        """Waits until all tasks have ended. Listing them does not read their outcomes, which would prevent the alarm."""
        while True:
            try:
                if not (await self._has('waiting') or await self._has('running')):
                    tasks = await self._all_tasks()
                    assert len(tasks) == JOBS, f'{len(tasks)} tasks are stored'
                    if not any(task.state in ('waiting', 'running') for task in tasks):
                        return tasks
            except starling_wamp.WampError as error:
                if error.uri != 'wamp.error.unavailable':
                    raise
            await asyncio.sleep(1)

    async def _has(self, state: Literal['waiting', 'running']) -> bool:
        return bool((await self._app.list_tasks(state=state, limit=1)).tasks)

    async def _all_tasks(self) -> list[starling_wamp.TaskStatus]:
        pages = [await self._app.list_tasks()]
        while pages[-1].next:
            pages.append(await self._app.list_tasks(after=pages[-1].next))
        return [task for page in pages for task in page.tasks]

    async def _await_alarm(self, task: str, *, is_raised: bool) -> None:
        async with asyncio.timeout(_ALARM_DEADLINE):
            while (task in await asyncio.to_thread(self._nodes[0].administer, 'alarm', 'list', '--json')) != is_raised:
                await asyncio.sleep(10)
        self._say('an alarm names the failed job' if is_raised else 'the alarm has cleared')

    def _say(self, news: str) -> None:
        crashes = sum(worker.crashes for worker in self._workers)
        print(f'{time.monotonic() - self._began:4.0f} s, {len(self._mail.sent):5} sent, {crashes:2} crashes: {news}', flush=True)


async def _run(nodes: list[Node]) -> None:
    urls, mail = [node.url for node in nodes], MailService()
    workers = [Worker(language, urls[first:] + urls[:first], mail) for first, language in enumerate(LANGUAGES)]
    async with contextlib.AsyncExitStack() as cleanup:
        app = await cleanup.enter_async_context(starling_wamp.connect(urls, realm=REALM, login=logins.ticket('shop', PASSWORD)))
        await app.register(MAIL, mail.send)
        for worker in workers:
            await worker.driver.start()
            cleanup.push_async_callback(worker.driver.stop)
        async with asyncio.timeout(_DEADLINE), asyncio.TaskGroup() as group:
            supervisors = [group.create_task(worker.supervise()) for worker in workers]
            await Trial(nodes, app, mail, workers).run()
            for supervisor in supervisors:
                supervisor.cancel()


def main() -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # It then stops the nodes and drivers too.
    logging.disable(logging.WARNING)
    with contextlib.ExitStack() as cleanup:
        nodes = start_nodes(cleanup, (*LANGUAGES, 'shop'))
        load_policies(nodes[0], [POLICY])
        asyncio.run(_run(nodes))


if __name__ == '__main__':
    main()
