"""The loads of the busy realms. Several busy realms divide a load among themselves."""

import asyncio
import contextlib
import dataclasses
import json
import math
import os
import pathlib
from collections.abc import Sequence

from isolation.clients import HISTORIES, HISTORY_EVENT_BYTES, PAGE_EVENTS, RefusalError
from isolation.pairs import Pair

GENERATOR = pathlib.Path(__file__).parents[1] / 'load.sh'
GENERATOR_JAVA_OPTIONS = '-Xms32m -XX:TieredStopAtLevel=1'
MB = 1_000_000
DRAIN_SECONDS = 20
"""How long a load waits for the messages that are still on their way."""
SETUP_SECONDS = 120


@dataclasses.dataclass(frozen=True)
class Load:
    clients: int
    largest_message: int
    scenario: str | None
    """The load generator's arguments; None for the replay."""


LOADS = {
    'fan-out': Load(1_000, 100, 'pubsub --url {first} --url2 {second} --subscribers {clients} --window 5000 --payload 100'),
    'large-events': Load(12, MB, f'pubsub --url {{first}} --url2 {{second}} --topics {{clients}} --window {{clients}} --payload {MB}'),
    'large-results': Load(150, MB, f'rpc --url {{second}} --url2 {{first}} --callers {{clients}} --result-payload {MB}'),
    'replay': Load(len(HISTORIES), PAGE_EVENTS * HISTORY_EVENT_BYTES, None),
}


@dataclasses.dataclass(frozen=True)
class BusyRealms:
    """Runs in a process of its own."""

    pair: Pair
    realms: Sequence[str]

    async def give_way(self) -> None:
        """The busy clients share the machine's cores with the nodes and the quiet realm's clients, and must not delay them."""
        os.nice(10)

    async def prepare(self, load: Load) -> None:
        if load.scenario is None:
            async with asyncio.timeout(SETUP_SECONDS):
                for realm in self.realms:
                    async with self.pair.client.joined(self.pair.hosts[0], realm) as client:
                        for history in HISTORIES[:self._clients_per_realm(load)]:
                            await client.fill_history(history)

    async def run(self, load: Load, seconds: float) -> int:
        """Returns how many events or results the realms have received per second."""
        clients = self._clients_per_realm(load)
        if load.scenario is None:
            rates = await asyncio.gather(*(self._replay(realm, history, seconds) for realm in self.realms for history in HISTORIES[:clients]))
        else:
            scenario = load.scenario.format(first=self.pair.url(0), second=self.pair.url(1), clients=clients)
            rates = await asyncio.gather(*(_generate(f'{scenario} --realm {realm} --duration {seconds}') for realm in self.realms))
        return math.ceil(sum(rates))

    def _clients_per_realm(self, load: Load) -> int:
        return math.ceil(load.clients / len(self.realms))

    async def _replay(self, realm: str, history: str, seconds: float) -> float:
        sizes: list[int] = []
        async with self.pair.client.joined(self.pair.hosts[1], realm) as client:
            with contextlib.suppress(TimeoutError, RefusalError):
                async with asyncio.timeout(seconds):
                    while True:
                        await client.replay(history, lambda text: sizes.append(len(text)))
        return len(sizes) / seconds


async def _generate(arguments: str) -> float:
    """A busy realm may lose messages and get errors. If none of its operations succeeds, the generator says why."""
    generator = await asyncio.create_subprocess_exec(
        GENERATOR, *arguments.split(), '--ser=msgpack', '--warmup=0', f'--setup-timeout={DRAIN_SECONDS}',
        stdout=asyncio.subprocess.PIPE, env={**os.environ, 'LOAD_JAVA_OPTS': GENERATOR_JAVA_OPTIONS})
    output, _ = await generator.communicate()
    return float(json.loads(output)['ops_s']) if generator.returncode == 0 else 0
