"""Looks for the quiet realm's acknowledged items at the end of an episode."""

import asyncio
import time
from collections.abc import Collection, Sequence

from e2e.cluster.combined import devices
from e2e.cluster.combined.addresses import Endpoint
from e2e.cluster.combined.client import PlainClient
from e2e.cluster.combined.framing import RawFraming
from e2e.cluster.combined.ledger import Action, Realm, Request, Traffic
from harness import wire

DURABLE, RETAINED = 'quiet.durable', 'quiet.retained.'
IDLE_SECONDS = 15
"""An item counts as missing when none has been found for this long. A shipped client pauses up to 10 s between its attempts."""
POLL_SECONDS = 0.1


async def missing(node: Endpoint, stored: Sequence[Request]) -> list[Request]:
    found: set[str] = set()
    client = PlainClient(Traffic(), Realm.QUIET, node, RawFraming())
    client.on_event = found.add
    assert await client.join(), f'the audit cannot log in to {node.name}'
    client.ask(wire.SUBSCRIBE, {'x_after': 'earliest'}, DURABLE)
    tasks = {request.item for request in stored if request.item and request.action is Action.TASK}
    readers = [asyncio.create_task(_read_retained_events(client)), asyncio.create_task(_read_tasks(client, tasks, found))]
    if any(request.action is Action.MQTT_MESSAGE for request in stored):
        readers.append(asyncio.create_task(devices.read_session(node, found)))
    try:
        return await await_items(stored, found)
    finally:
        for reader in readers:
            reader.cancel()


async def await_items(requests: Sequence[Request], found: Collection[str]) -> list[Request]:
    """Waits while other tasks add to `found`. Returns the requests whose items have not appeared."""
    waiting, idle_since = list(requests), time.monotonic()
    while waiting and time.monotonic() - idle_since < IDLE_SECONDS:
        await asyncio.sleep(POLL_SECONDS)
        if len(remaining := [request for request in waiting if request.item not in found]) < len(waiting):
            waiting, idle_since = remaining, time.monotonic()
    return waiting


async def _read_retained_events(client: PlainClient) -> None:
    """A node that was cut off fetches the retained events that it has missed, and sends them only to later subscriptions."""
    while await client.ask(wire.SUBSCRIBE, {'match': 'prefix', 'get_retained': True}, RETAINED):
        await asyncio.sleep(1)


async def _read_tasks(client: PlainClient, tasks: set[str], found: set[str]) -> None:
    """A task counts as found once it has completed."""
    while unfinished := tasks - found:
        for task in unfinished:
            response = await client.ask(wire.CALL, {}, 'starling.task.get', [task])
            if response and response[0] == wire.RESULT and response[3][0]['state'] == 'completed':
                found.add(task)
        await asyncio.sleep(1)
