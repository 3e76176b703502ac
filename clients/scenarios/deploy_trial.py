"""Deploys services and restarts nodes under constant load, on three packaged nodes. dev/scripts/deploy-trial describes the parts."""

import asyncio
import collections
import contextlib
import functools
import itertools
import logging
import pathlib
import re
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable, Mapping

from autobahn.wamp.exception import ApplicationError

from deploy_clients import WORK, AutobahnClient, Client, StarlingClient
from deploy_cluster import load_policies, start_nodes
from driver import Driver
from harness.node import Node
from runner import DRIVERS

OURS = ('java', 'node', 'python')
AUTOBAHN = 'autobahn'
DRAINING_AUTOBAHN = 'autobahn_draining'
WORK_SECONDS = 0.02
_SETTLING_SECONDS = 1
"""A registration reaches the other nodes a moment after it is confirmed."""
BROKEN = 'app.error.database'
POLICIES = [
    {'name': 'waiting', 'uri': 'app.waiting.', 'match': 'prefix', 'wait': '30s'},
    {'name': 'canary', 'uri': 'app.canary', 'split': {'label': 'version', 'weights': {'v1': 95, 'v2': 5}}},
    {'name': 'ejection', 'uri': 'app.ejection', 'eject': {'errors': [BROKEN]}},
    {'name': 'overload', 'uri': 'app.overload', 'wait': '1s'},
]


class Tally:
    """The outcomes of calls, by the libraries of caller and callee."""

    def __init__(self) -> None:
        self.calls: collections.Counter[tuple[str, str]] = collections.Counter()
        self.errors: collections.Counter[tuple[str, str, str]] = collections.Counter()

    def add(self, caller: str, callee: str, error: str | None) -> None:
        self.calls[caller, callee] += 1
        if error:
            self.errors[caller, callee, error[:110]] += 1

    def report(self) -> bool:
        """Prints the failures, and returns whether there were none between Starling's clients."""
        groups: dict[tuple[str, str], list[int]] = collections.defaultdict(lambda: [0, 0])
        for (caller, callee), calls in self.calls.items():
            group = groups[_family(caller), _family(callee)]
            group[0] += sum(count for key, count in self.errors.items() if key[:2] == (caller, callee))
            group[1] += calls
        for (caller, callee), (failed, calls) in sorted(groups.items()):
            print(f'  {caller} calls {callee}: {failed} of {calls} calls failed')
        for (caller, callee, error), count in sorted(self.errors.items()):
            print(f'    {count} from {caller} to {callee}: {error}')
        failed, calls = groups['starling', 'starling']
        return calls > 0 and failed == 0


def _family(library: str) -> str:
    return 'starling' if library in OURS else library


class Trial:
    def __init__(self, nodes: list[Node], drivers: Mapping[str, Driver]) -> None:
        self._nodes = nodes
        self._drivers = drivers
        self._turns = itertools.count()
        self._clients: set[Client] = set()

    async def run(self, part: str) -> bool:
        print(f'{part}:', flush=True)
        try:
            self._callers = {library: await self._connect(library) for library in (*OURS, AUTOBAHN)}
            has_passed: bool = await getattr(self, f'part_{part}')()
        finally:
            await asyncio.gather(*map(self._close, list(self._clients)))
        print('  passed' if has_passed else '  FAILED', flush=True)
        return has_passed

    async def part_restart(self) -> bool:
        procedures = {library: f'app.waiting.{library}' for library in (*OURS, AUTOBAHN, DRAINING_AUTOBAHN)}

        async def restart(library: str, callee: Client) -> None:
            for _ in range(5):
                await asyncio.sleep(1)
                await self._close(callee)
                await asyncio.sleep(1)
                callee = await self._serve(library, procedures[library])

        await self._offer_work()
        callees = {library: await self._serve(library, procedure) for library, procedure in procedures.items()}
        async with self._load(procedures) as tally:
            await asyncio.gather(*itertools.starmap(restart, callees.items()))
        return tally.report()

    async def part_replace(self) -> bool:
        procedures = {library: f'app.pool.{library}' for library in (*OURS, AUTOBAHN, DRAINING_AUTOBAHN)}

        async def replace(library: str, pool: list[Client]) -> None:
            for old in pool:
                await self._serve(library, procedures[library], 'roundrobin')
                await self._close(old)
                await asyncio.sleep(1)

        await self._offer_work()
        pools = {library: [await self._serve(library, procedure, 'roundrobin') for _ in range(10)] for library, procedure in procedures.items()}
        async with self._load(procedures) as tally:
            await asyncio.gather(*itertools.starmap(replace, pools.items()))
        return tally.report()

    async def part_nodes(self) -> bool:
        # Each procedure has one callee. Only Autobahn's needs a policy, because it cannot register elsewhere before it leaves.
        procedures = {library: f'app.single.{library}' for library in OURS} | {AUTOBAHN: 'app.waiting.autobahn'}
        worker = await self._connect('node')
        assert isinstance(worker, StarlingClient)
        await worker.echo(WORK)
        for library, procedure in procedures.items():
            await self._serve(library, procedure)
        async with self._load(procedures) as tally:
            for node in self._nodes:
                await asyncio.sleep(2)
                began = time.monotonic()
                node.terminate()
                await asyncio.to_thread(node.wait)
                print(f"  node {node.settings['node.name']} stopped in {time.monotonic() - began:.1f} s", flush=True)
                await asyncio.to_thread(node.start)
            await asyncio.sleep(2)
        return tally.report()

    async def part_canary(self) -> bool:
        served: collections.Counter[str] = collections.Counter()

        async def answer(version: str, _: str, value: object) -> object:
            served[version] += 1
            return value

        for version in ('v1', 'v1', 'v1', 'v2'):
            await self._register(version, 'app.canary', functools.partial(answer, version))
        numbers = iter(range(100_000))
        errors = await self._saturate('app.canary', numbers, 25)
        share = 100 * served['v2'] / served.total()
        print(f"  the canary got {served['v2']} of {served.total()} calls ({share:.2f}%); errors: {dict(errors)}")
        return 4 <= share <= 6 and not errors

    async def part_ejection(self) -> bool:
        async def fail(*_: object) -> object:
            raise ApplicationError(BROKEN, 'this instance has lost its database')

        for function in (fail, *[_work] * 4):
            await self._register(AUTOBAHN, 'app.ejection', function)
        outcomes = await self._call_at_rate('app.ejection', 200, 60)
        failed = sum(error is not None for error, _ in outcomes)
        print(f'  {failed} of {len(outcomes)} calls failed in a minute ({100 * failed / len(outcomes):.2f}%)')
        return failed < len(outcomes) / 100

    async def part_overload(self) -> bool:
        work_seconds, slots = 0.5, 25  # A slot is also in use while messages travel. Long calls keep that share small.

        async def slow(_: str, value: object) -> object:
            await asyncio.sleep(work_seconds)
            return value

        for _ in range(4):
            await self._register(AUTOBAHN, 'app.overload', slow, concurrency=slots)
            await self._register(AUTOBAHN, 'app.unlimited', slow)
        capacity, seconds = 4 * slots / work_seconds, 30
        began = time.monotonic()
        await self._saturate('app.unlimited', iter(range(2000)), slots)
        reachable = 2000 / (time.monotonic() - began - _SETTLING_SECONDS)
        print(f'  for comparison, {4 * slots} calls at a time without a policy reach {100 * reachable / capacity:.0f}% of the capacity')
        before = self._resident_mebibytes()
        began = time.monotonic()
        outcomes = await self._call_at_rate('app.overload', 2 * capacity, seconds)
        elapsed = time.monotonic() - began - _SETTLING_SECONDS  # A busy machine sends the calls later than planned.
        latencies = sorted(latency for error, latency in outcomes if error is None)
        slowest = max(latency for _, latency in outcomes)
        share = 100 * len(latencies) / (capacity * elapsed)
        print(f'  {len(latencies)} of {len(outcomes)} calls succeeded in {elapsed:.0f} s, which is {share:.0f}% of the capacity of {capacity:.0f} a second')
        print(f'  median {latencies[len(latencies) // 2]:.2f} s, 99th percentile {latencies[len(latencies) * 99 // 100]:.2f} s, slowest answer {slowest:.2f} s')
        print(f'  resident memory of the nodes: {before} MiB before, {self._resident_mebibytes()} MiB after')
        return share > 90 and slowest < 5

    async def _connect(self, library: str, user: str = AUTOBAHN) -> Client:
        """Clients take turns on the nodes."""
        client = StarlingClient(self._drivers[library]) if library in OURS else AutobahnClient(user, drains=library == DRAINING_AUTOBAHN)
        first = next(self._turns) % len(self._nodes)
        await client.connect([node.url for node in self._nodes[first:] + self._nodes[:first]])
        self._clients.add(client)
        return client

    async def _close(self, client: Client) -> None:
        self._clients.remove(client)
        await client.close()

    async def _serve(self, library: str, procedure: str, invoke: str = 'single') -> Client:
        client = await self._connect(library)
        await client.serve(procedure, invoke)
        return client

    async def _register(self, user: str, procedure: str, function: Callable[..., Awaitable[object]], **options: object) -> None:
        client = await self._connect(AUTOBAHN, user)
        assert isinstance(client, AutobahnClient)
        await client.register(procedure, function, invoke='roundrobin', **options)

    async def _offer_work(self) -> None:
        await self._register(AUTOBAHN, WORK, _work)

    @contextlib.asynccontextmanager
    async def _load(self, procedures: Mapping[str, str]) -> AsyncIterator[Tally]:
        """Within the block, each caller calls each procedure 20 times a second, and never retries."""
        tally = Tally()

        async def call(caller: str, callee: str, number: int) -> None:
            tally.add(caller, callee, await self._callers[caller].call(procedures[callee], number))

        async def keep_calling(calls: asyncio.TaskGroup) -> None:
            for number in itertools.count():
                for caller, callee in itertools.product(self._callers, procedures):
                    calls.create_task(call(caller, callee, number))
                await asyncio.sleep(0.05)

        await asyncio.sleep(_SETTLING_SECONDS)
        async with asyncio.TaskGroup() as calls:
            load = calls.create_task(keep_calling(calls))
            yield tally
            load.cancel()

    async def _saturate(self, procedure: str, numbers: Iterable[int], open_calls: int) -> collections.Counter[str]:
        errors: collections.Counter[str] = collections.Counter()

        async def keep_calling(caller: Client) -> None:
            for number in numbers:
                if error := await caller.call(procedure, number):
                    errors[error] += 1

        await asyncio.sleep(_SETTLING_SECONDS)
        await asyncio.gather(*(keep_calling(caller) for caller in self._callers.values() for _ in range(open_calls)))
        return errors

    async def _call_at_rate(self, procedure: str, rate: float, seconds: float) -> list[tuple[str | None, float]]:
        """Returns the error and the duration of each call. The rate does not depend on the answers."""
        async def call(caller: Client, number: int) -> tuple[str | None, float]:
            sent = time.monotonic()
            return await caller.call(procedure, number), time.monotonic() - sent

        await asyncio.sleep(_SETTLING_SECONDS)
        began, calls = time.monotonic(), []
        for number, caller in zip(range(int(rate * seconds)), itertools.cycle(self._callers.values())):
            await asyncio.sleep(began + number / rate - time.monotonic())
            calls.append(asyncio.create_task(call(caller, number)))
        return await asyncio.gather(*calls)

    def _resident_mebibytes(self) -> list[int]:
        statuses = [pathlib.Path(f'/proc/{node.pid}/status').read_text(encoding='ascii') for node in self._nodes]
        return [int(re.findall(r'VmRSS:\s*(\d+)', status)[0]) // 1024 for status in statuses]


async def _work(*args: object) -> object:
    await asyncio.sleep(WORK_SECONDS)
    return args[-1]


async def _run(nodes: list[Node], parts: list[str]) -> bool:
    drivers = {name: Driver(name, DRIVERS[name]) for name in OURS}
    async with contextlib.AsyncExitStack() as cleanup:
        for driver in drivers.values():
            await driver.start()
            cleanup.push_async_callback(driver.stop)
        trial = Trial(nodes, drivers)
        return all([await trial.run(part) for part in parts])


def main() -> None:
    known = [name.removeprefix('part_') for name in vars(Trial) if name.startswith('part_')]
    parts = sys.argv[1:] or known
    if unknown := set(parts) - set(known):
        sys.exit(f"unknown part {', '.join(sorted(unknown))}; the parts are {', '.join(known)}")
    logging.disable()  # Autobahn logs a stack trace for each invocation that loses its session.
    with contextlib.ExitStack() as cleanup:
        nodes = start_nodes(cleanup, (*OURS, AUTOBAHN, 'v1', 'v2'))
        load_policies(nodes[0], POLICIES)
        sys.exit(0 if asyncio.run(_run(nodes, parts)) else 1)


if __name__ == '__main__':
    main()
