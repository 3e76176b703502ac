"""The quiet realm: a few clients that make every kind of request, with pauses, on every node."""

import asyncio
import contextlib
import logging
import pathlib
import random
import time
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from typing import Any

import starling_wamp

from e2e.cluster.combined import audit, devices, mqtt_client
from e2e.cluster.combined.addresses import Endpoint, Port
from e2e.cluster.combined.client import PlainClient, Response, repeat_login
from e2e.cluster.combined.framing import RawFraming
from e2e.cluster.combined.ledger import MQTT_CLIENT, Action, Ledger, Realm, Request, Traffic, Visit
from e2e.cluster.combined.typescript import TypeScriptClient
from harness import wire

LIVE, ECHO, WORK, SERVICE = 'quiet.live.', 'quiet.echo.', 'quiet.work', 'quiet.service'
REALM = {
    'uri': Realm.QUIET,
    'security_enabled': False,
    'event_history': [{'uri': audit.DURABLE, 'durable': True}],
    'policies': [{'name': 'work', 'uri': WORK, 'durable': True}],
}
PAUSE_SECONDS = 0.5
"""A draining node sends a client away only after it has been silent for 250 ms."""
ROUND_SECONDS = 1
ROUTE_SECONDS = 1
RESPONSE_SECONDS = 15
PYTHON, TYPESCRIPT = 'the Python client', 'the TypeScript client'


class QuietRealm:
    def __init__(self, hosts: Sequence[str], typescript_program: pathlib.Path, *, has_mqtt: bool) -> None:
        self._hosts, self._has_mqtt = hosts, has_mqtt
        self._traffic = Traffic()
        self._callees: dict[str, PlainClient] = {}
        self._items = 0
        self._followed: set[str] = set()
        self._responses: list[Response] = []
        self._tasks: list[asyncio.Task[None]] = []
        self._is_working = True
        self._shipped: starling_wamp.Client
        self._typescript = TypeScriptClient(typescript_program)

    async def open(self, node: Endpoint) -> None:
        """Creates the sleeping MQTT session, and starts the shipped clients. Both follow the durable events, and the Python client runs the tasks."""
        if self._has_mqtt:
            await devices.create_session(node)
        logging.getLogger('starling_wamp').setLevel(logging.CRITICAL)
        urls = [f'ws://{host}:{Port.HTTP}/ws' for host in self._hosts]
        self._shipped = starling_wamp.connect(urls, realm=Realm.QUIET, proxy=False, connect_timeout=60)
        await self._shipped.__aenter__()
        for procedure in (WORK, SERVICE):
            await self._shipped.register(procedure, _echo, invoke='roundrobin')
        await self._shipped.subscribe(audit.DURABLE, lambda event: self._followed.add(event.args[0]), after='earliest')
        await self._typescript.open(urls, Realm.QUIET, audit.DURABLE)
        self._start(self._work_as_shipped_client(PYTHON, self._request_in_python))
        self._start(self._work_as_shipped_client(TYPESCRIPT, self._typescript.request))

    async def attach(self, nodes: Sequence[Endpoint]) -> None:
        """Adds a plain client to each node. It works until the node closes its connection."""
        for node in nodes:
            await repeat_login(self._add_plain_client, node)

    async def finish(self, node: Endpoint | None) -> Ledger:
        """Stops the requests, and looks for every acknowledged item on a node. Returns the quiet realm's part of the ledger."""
        self._is_working = False
        unfinished: list[asyncio.Future[Any]] = [*self._tasks, *self._responses]
        if unfinished:
            await asyncio.wait(unfinished, timeout=RESPONSE_SECONDS)
        for task in self._tasks:
            if task.done():
                task.result()
        ledger = Ledger(quiet=self._traffic)
        if node:
            stored = [request for request in self._traffic.requests if request.item and request.is_acknowledged]
            ledger.missing = await audit.missing(node, stored)
            lost = {request.item for request in ledger.missing}
            kept = [request for request in stored if request.action is Action.DURABLE_EVENT and request.item not in lost]
            for client, followed in ((PYTHON, self._followed), (TYPESCRIPT, self._typescript.followed)):
                ledger.unfollowed += [(client, request) for request in await audit.await_items(kept, followed)]
        return ledger

    async def _add_plain_client(self, node: Endpoint) -> bool:
        name = f'client{len(self._traffic.visits)}'
        client = PlainClient(self._traffic, Realm.QUIET, node, RawFraming())
        if has_joined := await client.join(LIVE, ECHO + name):
            self._callees[ECHO + name] = client
            self._start(self._work_as_plain_client(name, client))
        return has_joined

    def _start(self, work: Coroutine[Any, Any, None]) -> None:
        self._tasks.append(asyncio.create_task(work))

    def _new_item(self) -> str:
        self._items += 1
        return f'item{self._items}'

    async def _work_as_plain_client(self, name: str, client: PlainClient) -> None:
        if self._has_mqtt:
            self._start(self._work_as_device(name, client))
        while self._is_working and client.is_connected:
            durable, retained = (client.record(action, item=self._new_item()) for action in (Action.DURABLE_EVENT, Action.RETAINED_EVENT))
            responses = [
                client.publish_next(Action.EVENT, name, LIVE + name),
                client.ask(wire.PUBLISH, {'acknowledge': True}, audit.DURABLE, [durable.item], request=durable),
                client.ask(wire.PUBLISH, {'acknowledge': True, 'retain': True}, f'{audit.RETAINED}{retained.item}', [retained.item], request=retained),
                self._start_task(client),
                *self._call_another_client(client),
            ]
            self._responses += (await asyncio.wait(responses, timeout=ROUND_SECONDS))[1]
            await asyncio.sleep(PAUSE_SECONDS)

    @staticmethod
    def _start_task(client: PlainClient) -> Response:
        def keep_id(response: Response) -> None:
            if (result := response.result()) and request.is_acknowledged:
                request.item = result[3][0]['id']

        request = client.record(Action.TASK)
        response = client.ask(wire.CALL, {}, 'starling.task.start', [WORK, [0], {}], request=request)
        response.add_done_callback(keep_id)
        return response

    def _call_another_client(self, caller: PlainClient) -> list[Response]:
        """Prefers the clients of other nodes."""
        known = {procedure: callee for procedure, callee in self._callees.items()
                 if callee.is_connected and callee.visit.subscribed < time.monotonic() - ROUTE_SECONDS}
        procedures = [procedure for procedure, callee in known.items() if callee.node != caller.node] or list(known)
        if not procedures:
            return []
        procedure = random.choice(procedures)
        return [caller.ask(wire.CALL, {}, procedure, [0], request=caller.record(Action.CALL, callee=known[procedure].visit))]

    async def _work_as_device(self, name: str, companion: PlainClient) -> None:
        """Publishes for the sleeping MQTT session, on the node of a plain client."""
        visit = Visit(Realm.QUIET, companion.node.name, MQTT_CLIENT)
        with contextlib.suppress(OSError), contextlib.closing(await mqtt_client.connect(companion.node, Port.MQTT, name)) as device:
            while self._is_working:
                item = self._new_item()
                await self._record(Request(Action.MQTT_MESSAGE, visit, time.monotonic(), item=item), device.publish(devices.TOPIC, item))
                await asyncio.sleep(2 * PAUSE_SECONDS)
            return
        visit.ended = time.monotonic()
        self._traffic.visits.append(visit)

    async def _work_as_shipped_client(self, client: str, make_request: Callable[[str, str], Awaitable[str | None]]) -> None:
        visit = Visit(Realm.QUIET, None, client)
        while self._is_working:
            item = self._new_item()
            await self._record(Request(Action.DURABLE_EVENT, visit, time.monotonic(), item=item), make_request('publish', item))
            await self._record(Request(Action.CALL, visit, time.monotonic()), make_request('call', SERVICE))
            await asyncio.sleep(PAUSE_SECONDS)

    async def _record(self, request: Request, error: Awaitable[str | None]) -> None:
        self._traffic.requests.append(request)
        request.error = await error
        request.answered = time.monotonic()

    async def _request_in_python(self, name: str, argument: str) -> str | None:
        """Equals `TypeScriptClient.request`."""
        try:
            if name == 'publish':
                await self._shipped.publish(starling_wamp.Topic(audit.DURABLE, exclude_me=False), argument)
            else:
                await self._shipped.call(argument, 0)
        except starling_wamp.WampError as failure:
            return str(failure)
        return None


async def _echo(value: int) -> int:
    return value
