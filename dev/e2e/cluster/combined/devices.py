"""The quiet realm's persistent MQTT session, which sleeps until the episode ends."""

import asyncio
import contextlib

from e2e.cluster.combined.addresses import Endpoint, Port
from e2e.cluster.combined.mqtt_client import connect

TOPIC = 'quiet/device'


async def create_session(node: Endpoint) -> None:
    with contextlib.closing(await connect(node, Port.MQTT, 'sleeper', persistent=True)) as device:
        await device.subscribe(TOPIC)


async def read_session(node: Endpoint, found: set[str]) -> None:
    """Adds the session's messages to `found`, until it is canceled."""
    while True:
        with contextlib.suppress(OSError), contextlib.closing(await connect(node, Port.MQTT, 'sleeper', persistent=True)) as device:
            while True:
                if message := await device.receive_message():
                    found.add(message.payload)
        await asyncio.sleep(1)
