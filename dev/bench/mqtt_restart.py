"""Measures how long a fleet of MQTT devices needs to come back after its node was killed.

    dev/run mqtt-restart [DEVICES]

Each of the DEVICES (default 15,000) has its own user and device secret, and subscribes to its own topic. The node has default
settings. The devices share two loopback addresses with 100 others that keep trying an old secret. The trial fails after 60 s.
"""

import asyncio
import contextlib
import json
import random
import resource
import sys
import time

from harness.cpu import cpu_seconds
from harness.mqtt_packets import connect, subscribe
from harness.node import Node, run_command

GOAL_SECONDS = 60
OUTDATED_DEVICES = 100
# Without a bound, this process opens all sockets before it writes to the first, and misses `limits.hello-timeout`.
LOGINS_AT_ONCE = asyncio.Semaphore(1000)
ACCEPTED_AND_SUBSCRIBED = bytes([0x20, 2, 0, 0, 0x90, 3, 0, 1, 1])


def realm(secrets: list[str]) -> dict[str, object]:
    return {
        'uri': 'fleet',
        'authmethods': ['password'],
        'users': [{'username': f'device{number}', 'password': secret} for number, secret in enumerate(secrets)],
        'sources': [{'usernames': 'all', 'authmethod': 'password'}],
        'grants': [{'permissions': ['wamp.subscribe'], 'roles': ['all'], 'resources': [{'uri': 'devices.{authid}.', 'match': 'prefix'}]}],
    }


async def log_in(port: int, number: int, secret: str) -> asyncio.StreamWriter:
    """Retries after one to two seconds, like a device, until it is subscribed."""
    while True:
        with contextlib.suppress(OSError, asyncio.IncompleteReadError):
            async with LOGINS_AT_ONCE:
                return await attempt(port, number, secret)
        await asyncio.sleep(1 + random.random())


async def attempt(port: int, number: int, secret: str) -> asyncio.StreamWriter:
    name = f'device{number}'
    reader, writer = await asyncio.open_connection('127.0.0.1', port, local_addr=(f'127.0.0.{2 + number % 2}', 0))
    with contextlib.ExitStack() as unless_subscribed:
        unless_subscribed.callback(writer.close)
        writer.write(connect(name, name, secret) + subscribe(f'devices/{name}/set'))
        if await reader.readexactly(len(ACCEPTED_AND_SUBSCRIBED)) != ACCEPTED_AND_SUBSCRIBED:
            raise ConnectionRefusedError
        unless_subscribed.pop_all()
    return writer


async def connect_all(node: Node, secrets: list[str], old_secret: str) -> list[asyncio.StreamWriter]:
    port = int(node.ready['listeners']['mqtt'].rpartition(':')[2])
    outdated = [asyncio.create_task(log_in(port, number, old_secret)) for number in range(OUTDATED_DEVICES)]
    devices = [asyncio.create_task(log_in(port, number, secret)) for number, secret in enumerate(secrets)]
    _, missing = await asyncio.wait(devices, timeout=GOAL_SECONDS)
    for device in (*outdated, *missing):
        device.cancel()
    if missing:
        raise AssertionError(f'{len(missing)} devices are missing, after {cpu_seconds([node.pid]):.1f} s of CPU:\n{node.log()[-2000:]}')
    return [device.result() for device in devices]


async def main(devices: int) -> None:
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    old_secret, *secrets = run_command('user', 'secret', '--count', devices + 1, check=True).stdout.split()
    with Node(listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='fleet') as node:
        file = node.directory / 'fleet.json'
        file.write_text(json.dumps([realm(secrets)]), encoding='utf-8')
        node.administer('apply', file)
        connections = await connect_all(node, secrets, old_secret)

        node.kill()
        for connection in connections:
            connection.close()
        began = time.monotonic()
        await asyncio.to_thread(node.start)
        print(f'node ready after {time.monotonic() - began:.1f} s, with {cpu_seconds([node.pid]):.1f} s of CPU')
        connections = await connect_all(node, secrets, old_secret)
        seconds = time.monotonic() - began
        print(f'{len(connections)} devices subscribed after {seconds:.1f} s, with {cpu_seconds([node.pid]):.1f} s of CPU')
        for connection in connections:
            connection.close()
    if seconds > GOAL_SECONDS:
        sys.exit(f'the goal is {GOAL_SECONDS} s')


if __name__ == '__main__':
    asyncio.run(main(int(sys.argv[1]) if len(sys.argv) > 1 else 15_000))
