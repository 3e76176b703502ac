"""Measures presence on three nodes: 100,000 members in 10,000 rooms, and 10,000 members in one room.

    dev/run presence [WATCHERS]

In the small rooms, every member is also a watcher. The large room has WATCHERS additional watchers (default 1,000), and all its
members then reconnect. Each phase ends when the watchers' lists equal the true members. It needs WATCHERS + 10,000 open files.
The environment variable SESSIONS (10000, at least 10) sets the number of small rooms, and of members in the large room.
"""

import asyncio
import collections
import json
import os
import resource
import sys
import time
from collections.abc import Awaitable, Callable
from typing import Any

from harness.memory import live_heap
from harness.node import Node
from harness.wire import CALL, EVENT, HELLO, RESULT, SUBSCRIBE, SUBSCRIBED, WELCOME
from local_cluster import LocalCluster, cpu_seconds, print_table

SESSIONS = int(os.environ.get('SESSIONS', 10_000))
ROOMS_PER_SESSION = 10
STATE = {'name': 'Ada Lovelace', 'color': '#3366cc'}
JAVA_OPTIONS = '-Xmx1g -XX:TieredStopAtLevel=1'
DEADLINE_SECONDS = 900
CONNECTS_AT_ONCE = 250
RAW_SOCKET_JSON = bytes([0x7F, 0xF1, 0, 0])

received: collections.Counter[str] = collections.Counter()


class Session:
    """Unlike the harness's blocking session, thousands of these read at once. Only one that keeps lists parses its events."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, keeps_lists: bool) -> None:
        self.writer = writer
        self.user = ''
        self.lists: dict[str, set[str]] = collections.defaultdict(set)
        self.events = 0
        self._keeps_lists = keeps_lists
        self._requests = 0
        self._answers: asyncio.Queue[list[Any]] = asyncio.Queue()
        self._reading = asyncio.create_task(self._read(reader))

    async def _read(self, reader: asyncio.StreamReader) -> None:
        await reader.readexactly(len(RAW_SOCKET_JSON))
        while True:
            header = await reader.readexactly(4)
            body = await reader.readexactly(int.from_bytes(header[1:]))
            if header[0] == 1:
                self.writer.write(b'\2' + header[1:] + body)
            elif body.startswith(b'[%d,' % EVENT):
                self._count(body)
            else:
                self._answers.put_nowait(json.loads(body))

    def _count(self, event: bytes) -> None:
        self.events += 1
        received.update(events=1, bytes=len(event))
        if self._keeps_lists:
            batch = json.loads(event)[4][0]
            users = self.lists[batch['topic']]
            users.update(entry['user'] for entry in batch['joined'])
            users.difference_update(batch['left'])

    async def ask(self, message: list[object], expected: int) -> list[Any]:
        body = json.dumps(message).encode()
        self.writer.write(len(body).to_bytes(4) + body)
        answer = await self._answers.get()
        assert answer[0] == expected, answer
        return answer

    async def watch(self, room: str) -> None:
        """The room must be empty, because this takes no snapshot."""
        self._requests += 1
        await self.ask([SUBSCRIBE, self._requests, {}, f'starling.presence.room.{room}'], SUBSCRIBED)

    async def join(self, room: str) -> None:
        self._requests += 1
        await self.ask([CALL, self._requests, {}, 'starling.presence.join', [room, STATE]], RESULT)

    def close(self) -> None:
        self._reading.cancel()
        self.writer.close()


async def connect(nodes: list[Node], count: int, keeping_lists: int) -> list[Session]:
    slots = asyncio.Semaphore(CONNECTS_AT_ONCE)

    async def one(number: int) -> Session:
        host, port = nodes[number % len(nodes)].ready['listeners']['raw-tcp'].split(':')
        async with slots:
            reader, writer = await asyncio.open_connection(host, port)
            writer.write(RAW_SOCKET_JSON)
            session = Session(reader, writer, number < keeping_lists)
            welcome = await session.ask([HELLO, 'realm1', {'roles': {'caller': {}, 'subscriber': {}}}], WELCOME)
        session.user = welcome[2]['authid']
        return session

    return await asyncio.gather(*map(one, range(count)))


async def until(condition: Callable[[], bool]) -> None:
    while not condition():  # noqa: ASYNC110 - thousands of sessions change the condition
        await asyncio.sleep(0.2)


async def measure(title: str, nodes: list[Node], watchers: int, phase: Awaitable[None]) -> dict[str, str]:
    heap, cpu, start = live_heap(nodes[0].pid), cpu_seconds(nodes), time.monotonic()
    received.clear()
    await phase
    return {
        '': title,
        'watchers': f'{watchers:,}',
        'time until the lists are right': f'{time.monotonic() - start:.1f} s',
        'CPU time of the three nodes': f'{cpu_seconds(nodes) - cpu:.1f} s',
        'events per watcher': f'{received["events"] / watchers:.1f}',
        'data per watcher': f'{received["bytes"] / watchers / 1000:,.1f} kB',
        'heap growth of one node': f'{(live_heap(nodes[0].pid) - heap) / 2**20:.1f} MiB',
    }


async def many_rooms(nodes: list[Node]) -> dict[str, str]:
    sessions = await connect(nodes, SESSIONS, keeping_lists=SESSIONS)
    rooms = {session: [f'room.{(number + i) % SESSIONS}' for i in range(ROOMS_PER_SESSION)] for number, session in enumerate(sessions)}
    members = collections.defaultdict(set)
    for session in sessions:
        for room in rooms[session]:
            members[room].add(session.user)

    async def in_each_room(action: Callable[[Session, str], Awaitable[None]]) -> None:
        for i in range(ROOMS_PER_SESSION):
            await asyncio.gather(*(action(session, rooms[session][i]) for session in sessions))

    async def join_all() -> None:
        await in_each_room(Session.join)
        await until(lambda: all(session.lists[room] == members[room] for session in sessions for room in rooms[session]))

    await in_each_room(Session.watch)
    result = await measure(f'{SESSIONS * ROOMS_PER_SESSION:,} join {SESSIONS:,} rooms', nodes, SESSIONS * ROOMS_PER_SESSION, join_all())
    for session in sessions:
        session.close()
    return result


async def one_room(nodes: list[Node], watcher_count: int) -> list[dict[str, str]]:
    watchers = await connect(nodes, watcher_count, keeping_lists=len(nodes))
    await asyncio.gather(*(watcher.watch('hall') for watcher in watchers))
    members = await connect(nodes, SESSIONS, keeping_lists=0)

    async def join_all() -> None:
        await asyncio.gather(*(member.join('hall') for member in members))
        users = {member.user for member in members}
        await until(lambda: all(watcher.lists['hall'] == users for watcher in watchers[:len(nodes)]))
        # The other watchers get the same events as the one that keeps a list on their node.
        await until(lambda: all(watcher.events == watchers[i % len(nodes)].events for i, watcher in enumerate(watchers)))

    async def reconnect_all() -> None:
        for member in members:
            member.close()
        members[:] = await connect(nodes, SESSIONS, keeping_lists=0)
        await join_all()

    return [
        await measure(f'{SESSIONS:,} join one room', nodes, watcher_count, join_all()),
        await measure(f'all {SESSIONS:,} reconnect', nodes, watcher_count, reconnect_all()),
    ]


def on_new_cluster(scenario: Callable[[list[Node]], Any]) -> Any:
    with LocalCluster(DEADLINE_SECONDS, JAVA_OPTIONS, {'realms': '[{uri: realm1, security_enabled: false}]'}) as cluster:
        for _ in range(3):
            cluster.add_next().start()
        return asyncio.run(scenario(cluster.nodes))


def main(watchers: int) -> None:
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    print_table([on_new_cluster(many_rooms), *on_new_cluster(lambda nodes: one_room(nodes, watchers))])


if __name__ == '__main__':
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 1000)
