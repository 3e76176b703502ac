"""The runner's own session, which is the other party of every scenario. It uses no client library, and has no faults."""

import asyncio
import itertools
import json
from collections.abc import Callable
from typing import Any

from websockets.asyncio.client import connect
from websockets.typing import Subprotocol

from actor import Json, Notices
from cluster import REALM, issue_token

HELLO, WELCOME, CHALLENGE, AUTHENTICATE, ERROR = 1, 2, 4, 5, 8
PUBLISH, SUBSCRIBE, SUBSCRIBED, EVENT = 16, 32, 33, 36
CALL, CANCEL, RESULT, REGISTER, REGISTERED, INVOCATION, INTERRUPT, YIELD = 48, 49, 50, 64, 65, 68, 69, 70

_FEATURES = {'features': {'call_canceling': True, 'progressive_call_results': True}}


class Peer:
    """Takes the driver commands `publish`, `subscribe`, `register`, `call` and `cancel`, and `release`, which ends its hanging invocations."""

    def __init__(self, notices: Notices) -> None:
        self._notices = notices
        self._requests = itertools.count(1)
        self._open: dict[int, tuple[Json, asyncio.Future[Json]]] = {}
        self._progress: dict[int, list[Any]] = {}
        self._subscriptions: dict[int, Json] = {}
        self._registrations: dict[int, Json] = {}
        self._hanging: dict[int, tuple[str, list[Any]]] = {}
        self._is_released = False
        self._outbox: asyncio.Queue[list[Any]] = asyncio.Queue()

    async def connect(self, url: str, user: str) -> None:
        self._socket = await connect(url, subprotocols=[Subprotocol('wamp.2.json')], proxy=None, open_timeout=None, ping_interval=None)
        roles = {'caller': _FEATURES, 'callee': _FEATURES, 'publisher': {}, 'subscriber': {}}
        for message, expected in ([HELLO, REALM, {'roles': roles, 'authmethods': ['oauth2']}], CHALLENGE), ([AUTHENTICATE, issue_token(user), {}], WELCOME):
            await self._socket.send(json.dumps(message))
            reply = json.loads(await self._socket.recv())
            assert reply[0] == expected, reply
        self._tasks = [asyncio.create_task(self._read()), asyncio.create_task(self._write())]

    async def close(self) -> None:
        for task in self._tasks:
            task.cancel()
        await self._socket.close()

    def command(self, op: str, keys: Json) -> asyncio.Future[Json]:
        reply: asyncio.Future[Json] = asyncio.get_running_loop().create_future()
        if op in ('cancel', 'release'):
            if op == 'cancel':
                self._outbox.put_nowait([CANCEL, keys['call'], {'mode': 'killnowait'}])
            else:
                self._is_released = keys.get('all', False)
                self._release()
            reply.set_result({'result': {}})
            return reply
        request = next(self._requests)
        self._open[request] = keys, reply
        payload = keys.get('args', []), keys.get('kwargs', {})
        publish_options = {'acknowledge': True, 'retain': keys.get('retain', False), 'exclude_me': keys.get('exclude_me', True)}
        call_options = {'receive_progress': keys.get('progress', False), 'x_idempotent': keys.get('idempotent', False), **keys.get('options', {})}
        messages: dict[str, Callable[[], list[Any]]] = {
            'publish': lambda: [PUBLISH, request, publish_options, keys['topic'], *payload],
            'subscribe': lambda: [SUBSCRIBE, request, {}, keys['topic']],
            'register': lambda: [REGISTER, request, {'invoke': keys.get('invoke', 'single')}, keys['procedure']],
            'call': lambda: [CALL, request, call_options, keys['procedure'], *payload],
        }
        self._outbox.put_nowait(messages[op]())
        return reply

    def id_of(self, reply: asyncio.Future[Json]) -> int:
        return next(request for request, (_, candidate) in self._open.items() if candidate is reply)

    def _release(self) -> None:
        for invocation, (_, args) in self._hanging.items():
            self._outbox.put_nowait([YIELD, invocation, {}, args])
        self._hanging.clear()

    async def _write(self) -> None:
        while True:
            await self._socket.send(json.dumps(await self._outbox.get()))

    async def _read(self) -> None:
        async for text in self._socket:
            kind, *fields = json.loads(text)
            if kind == EVENT:
                handle = self._subscriptions[fields[0]]['handle']
                args, kwargs = _optional(fields, 3, []), _optional(fields, 4, {})
                self._notices.add({'type': 'event', 'handle': handle, 'args': args, 'kwargs': kwargs, 'details': fields[2]})
            elif kind == INVOCATION:
                self._invoke(fields[0], self._registrations[fields[1]], fields[2], _optional(fields, 3, []))
            elif kind == INTERRUPT:
                if hanging := self._hanging.pop(fields[0], None):  # It can cross the answer.
                    self._notices.add({'type': 'interrupted', 'handle': hanging[0]})
            elif kind == ERROR:
                message, dispatched = _optional(_optional(fields, 4, []), 0, None), _optional(fields, 5, {}).get('dispatched')
                self._finish(fields[1], {'error': {'uri': fields[3], 'message': message, 'dispatched': dispatched}})
            elif kind == RESULT:
                self._result(fields[0], fields[1], _optional(_optional(fields, 2, []), 0, None))
            else:
                if kind in (SUBSCRIBED, REGISTERED):
                    (self._subscriptions if kind == SUBSCRIBED else self._registrations)[fields[1]] = self._open[fields[0]][0]
                self._finish(fields[0], {'result': {}})

    def _invoke(self, invocation: int, registration: Json, details: Json, args: list[Any]) -> None:
        self._notices.add({'type': 'invoked', 'handle': registration['handle'], 'args': args, 'details': details})
        match registration['behavior']:
            case 'echo':
                self._outbox.put_nowait([YIELD, invocation, {}, args])
            case 'allow':
                self._outbox.put_nowait([YIELD, invocation, {}, [True]])
            case 'fail':
                self._outbox.put_nowait([ERROR, INVOCATION, invocation, {}, 'app.error.refused', args])
            case 'decline':
                self._outbox.put_nowait([ERROR, INVOCATION, invocation, {}, 'wamp.error.unavailable'])
            case 'hang':
                self._hanging[invocation] = registration['handle'], args
                if self._is_released:
                    self._release()
            case 'count':
                for number in range(1, args[0] + 1):
                    self._outbox.put_nowait([YIELD, invocation, {'progress': True}, [number]])
                self._outbox.put_nowait([YIELD, invocation, {}])

    def _result(self, request: int, details: Json, value: object) -> None:
        if details.get('progress'):
            self._progress.setdefault(request, []).append(value)
        else:
            self._finish(request, {'result': {'value': value, 'progress': self._progress.pop(request, [])}})

    def _finish(self, request: int, reply: Json) -> None:
        _, waiting = self._open.pop(request)
        if not waiting.cancelled():
            waiting.set_result(reply)


def _optional(fields: list[Any], index: int, default: Any) -> Any:
    return fields[index] if index < len(fields) else default
