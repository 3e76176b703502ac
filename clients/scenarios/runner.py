"""Plays scenarios against several drivers at once, on one cluster."""

import asyncio
import contextlib
import pathlib
import signal
from collections.abc import Collection, Mapping

import yaml

from actor import Json
from cluster import running_cluster
from driver import Driver
from harness.node import Node
from play import Play

_HERE = pathlib.Path(__file__).resolve().parent
SCENARIOS: list[Json] = yaml.safe_load((_HERE / 'scenarios.yaml').read_text(encoding='utf-8'))
DRIVERS: dict[str, list[str]] = yaml.safe_load((_HERE / 'drivers.yaml').read_text(encoding='utf-8'))
_WARM_UP: Json = {'name': 'warm_up', 'steps': [{'connect': {}}]}
_WARM_UP_ATTEMPTS = 3

Pair = tuple[str, str]
"""The names of a scenario and a driver."""


def run(pairs: Collection[Pair]) -> dict[Pair, Play]:
    """Returns the finished plays. A pair is absent if its driver lacks a capability that the scenario needs."""
    drivers = [Driver(name, arguments) for name, arguments in DRIVERS.items() if any(name == driver for _, driver in pairs)]
    with running_cluster(driver.name for driver in drivers) as nodes:
        plays = asyncio.run(_run(pairs, drivers, nodes))
    return {(play.scenario['name'], play.driver.name): play for play in plays}


async def _run(pairs: Collection[Pair], drivers: list[Driver], nodes: Mapping[str, Node]) -> list[Play]:
    async with contextlib.AsyncExitStack() as cleanup:
        for driver in drivers:
            await asyncio.wait_for(driver.start(), Node.startup_deadline)
            cleanup.push_async_callback(driver.stop)
            await _warm_up(driver, nodes)
        plays = [Play(scenario, driver, nodes) for scenario in SCENARIOS for driver in drivers
                 if (scenario['name'], driver.name) in pairs and scenario.get('needs') not in driver.lacks]
        await asyncio.gather(*(_play_together([play], nodes) for play in plays if not play.scenario.get('alone')))
        for scenario in SCENARIOS:
            if scenario.get('alone') and (group := [play for play in plays if play.scenario is scenario]):
                await _play_together(group, nodes)
    return plays


async def _warm_up(driver: Driver, nodes: Mapping[str, Node]) -> None:
    """Lets a driver load its code. On a busy machine, that takes longer than a login may."""
    for _ in range(_WARM_UP_ATTEMPTS):
        play = Play(_WARM_UP, driver, nodes)
        await _play_together([play], nodes)
        if not play.failure:
            return


async def _play_together(plays: list[Play], nodes: Mapping[str, Node]) -> None:
    """Plays one scenario step by step, so that a node fails once for all drivers."""
    await asyncio.gather(*(play.open() for play in plays))
    try:
        for number, step in enumerate(plays[0].scenario['steps'], start=1):
            if stop := step.get('stop_node'):
                node = nodes[stop['node']]
                node.send_signal(signal.Signals[stop['signal']])
                if stop.get('wait', True):
                    await asyncio.to_thread(node.wait, Node.startup_deadline)
            elif name := step.get('await_exit'):
                await asyncio.to_thread(nodes[name].wait, Node.startup_deadline)
            else:
                await asyncio.gather(*(play.perform(number, step) for play in plays))
    finally:
        await asyncio.gather(*(play.close() for play in plays))
