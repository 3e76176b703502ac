"""Lets the scenario runner control the client. clients/scenarios/README.md defines the protocol."""

import asyncio
import itertools
import json
import sys
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Any

import starling_wamp
from starling_wamp import logins

Json = dict[str, Any]


def emit(**message: object) -> None:
    print(json.dumps(message), flush=True)


def pick(command: Json, *keys: str) -> Json:
    return {key: command[key] for key in keys if key in command}


class Driver:
    """Each method `op_NAME` implements a command."""

    def __init__(self) -> None:
        self._clients: dict[str, starling_wamp.Client] = {}
        self._endings: dict[str, Callable[[], Awaitable[None]]] = {}
        self._pages: dict[str, starling_wamp.HistoryPage] = {}
        self._commands: dict[int, asyncio.Task[None]] = {}
        self._maps: dict[str, starling_wamp.LiveMap[Any]] = {}
        self._tasks: dict[str, starling_wamp.Task[Any, Any]] = {}
        self._token_requests = itertools.count(1)
        self._tokens: dict[int, asyncio.Future[str]] = {}

    async def run(self) -> None:
        lines = asyncio.StreamReader(limit=1 << 22)
        await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
        emit(type='ready')
        async for line in lines:
            command = json.loads(line)
            if command['op'] != 'token':
                self._commands[command['id']] = asyncio.create_task(self._perform(command))
            elif not (token := self._tokens.pop(command['request'])).cancelled():
                token.set_result(command['token'])

    async def _perform(self, command: Json) -> None:
        try:
            result = await getattr(self, f'op_{command["op"]}')(self._clients.get(command.get('client', '')), command)
            emit(id=command['id'], result=result or {})
        except starling_wamp.WampError as error:
            emit(id=command['id'], error={'uri': error.uri, 'message': error.message, 'dispatched': error.dispatched})
        except (Exception, asyncio.CancelledError) as error:
            emit(id=command['id'], error={'message': repr(error)})

    async def op_connect(self, _: None, command: Json) -> None:
        name, login = command['client'], command['login']

        async def token() -> str:
            request = next(self._token_requests)
            self._tokens[request] = asyncio.get_running_loop().create_future()
            emit(type='token', client=name, request=request)
            return await self._tokens[request]

        async def on_state(state: starling_wamp.State) -> None:
            emit(type='disconnected' if state.status == 'reconnecting' else state.status, client=name)

        credentials: Json = {'token': token}
        if login['method'] == 'cryptosign':
            credentials = {'login': logins.cryptosign(login['secret'], login['authid'])}
        elif login['method'] != 'token':
            credentials = {'login': getattr(logins, login['method'])(login['authid'], login['secret'])}
        options = credentials | pick(command, 'error_messages')
        client = starling_wamp.connect(command['urls'], realm=command['realm'], on_state=on_state, **options)
        self._clients[name] = await client.__aenter__()

    async def op_close(self, app: starling_wamp.Client | None, command: Json) -> None:
        if app is not None:
            last = command.get('publish', {'count': 0})
            published = asyncio.gather(*(app.publish(last['topic'], number + 1) for number in range(last['count'])))
            await app.__aexit__()
            await published

    async def op_state(self, app: starling_wamp.Client, _: Json) -> Json:
        return {'status': app.state.status, 'has_error': app.state.error is not None}

    async def op_subscribe(self, app: starling_wamp.Client, command: Json) -> None:
        async def on_event(event: starling_wamp.Event) -> None:
            emit(type='event', handle=command['handle'], topic=event.topic, args=event.args, position=event.position)
            if 'relay' in command:
                await app.call(command['relay'], event.args[0])

        async def on_gap(gap: starling_wamp.Gap) -> None:
            emit(type='gap', handle=command['handle'], missed=gap.missed)

        async def load() -> None:
            emit(type='loading', handle=command['handle'])
            await app.call(command['load'], 0)
            emit(type='loaded', handle=command['handle'])

        options = pick(command, 'match', 'after', 'retained')
        options['load'] = load if 'load' in command else None
        subscription = await app.subscribe(command['topic'], on_event, on_gap=on_gap, **options)
        self._endings[command['handle']] = subscription.unsubscribe

    async def op_history(self, app: starling_wamp.Client, command: Json) -> Json:
        return self._keep(command['handle'], await app.history(command['topic'], last=command['last']))

    async def op_older(self, _: starling_wamp.Client, command: Json) -> Json:
        return self._keep(command['handle'], await self._pages[command['handle']].older())

    async def op_follow(self, _: starling_wamp.Client, command: Json) -> None:
        async def on_event(event: starling_wamp.Event) -> None:
            emit(type='event', handle=command['handle'], args=event.args)

        await self._pages[command['handle']].follow(on_event)

    def _keep(self, handle: str, page: starling_wamp.HistoryPage) -> Json:
        self._pages[handle] = page
        return {'values': [event.args[0] for event in page.events], 'has_older': page.has_older}

    async def op_register(self, app: starling_wamp.Client, command: Json) -> None:
        handle, behavior = command['handle'], command['behavior']

        async def count(last: int) -> AsyncIterator[int]:
            emit(type='invoked', handle=handle, args=[last])
            for number in range(1, last + 1):
                yield number

        async def answer(*args: Any, call: starling_wamp.Invocation) -> Any:
            emit(type='invoked', handle=handle, args=args)
            if behavior == 'caller':
                return call.caller
            if behavior == 'fail':
                raise ValueError(args[0])
            if behavior == 'refuse':
                raise starling_wamp.RetryAfter(args[0]) if args else starling_wamp.Reject('never')
            if behavior == 'relay':
                return await app.call(*args)
            if behavior == 'resume':
                if call.task and call.task.checkpoint:
                    await call.progress('resumed')
                    return call.task.checkpoint
                await call.progress(starling_wamp.WithCheckpoint('saved', 7))
                await call.progress('discarded')
            if behavior in ('hang', 'resume'):
                try:
                    await asyncio.Event().wait()
                finally:
                    emit(type='interrupted', handle=handle)
            return args[0]

        function = count if behavior == 'count' else answer
        options = pick(command, 'invoke', 'match', 'concurrency', 'disclose_caller', 'options')
        registration = await app.register(command['procedure'], function, **options)
        self._endings[handle] = registration.unregister

    async def op_unsubscribe(self, _: starling_wamp.Client, command: Json) -> None:
        await self._endings.pop(command['handle'])()

    op_unregister = op_unsubscribe

    async def op_publish(self, app: starling_wamp.Client, command: Json) -> None:
        options = pick(command, 'retain', 'exclude_me', 'disclose_me', 'options')
        topic = starling_wamp.Topic(command['topic'], id=command.get('deduplication_id'), **options)
        await app.publish(topic, *command.get('args', []), **command.get('kwargs', {}))

    async def op_call(self, app: starling_wamp.Client, command: Json) -> Json:
        options = pick(command, 'idempotent', 'timeout', 'disclose_me', 'options')
        procedure = starling_wamp.Procedure[Any](command['procedure'], **options)
        args, kwargs = command.get('args', []), command.get('kwargs', {})
        if command.get('progress'):
            return {'progress': [value async for value in app.stream(procedure, *args, **kwargs)]}
        value = await app.call(procedure, *args, **kwargs)
        return {'value': next(iter(value.args), None) if isinstance(value, starling_wamp.Result) else value}

    async def op_cancel(self, _: starling_wamp.Client, command: Json) -> None:
        self._commands[command['call']].cancel()

    async def op_start_task(self, app: starling_wamp.Client, command: Json) -> None:
        request = starling_wamp.TaskRequest(command['procedure'], **pick(command, 'key', 'delay'))
        await app.start_task(request, *command.get('args', []))

    async def op_find_task(self, app: starling_wamp.Client, command: Json) -> Json:
        page = await app.list_tasks(procedure=command['procedure'])
        task = self._tasks[command['handle']] = app.attach_task(page.tasks[0].id)
        return {'count': len(page.tasks), 'state': (await task.status()).state}

    async def op_follow_task(self, _: starling_wamp.Client, command: Json) -> Json:
        task = self._tasks[command['handle']]
        async for update in task.follow():
            emit(type='task', handle=command['handle'], state=update.state, output=update.output)
        return {'value': await task.result()}

    async def op_cancel_task(self, _: starling_wamp.Client, command: Json) -> Json:
        return {'state': (await self._tasks[command['handle']].cancel()).state}

    async def op_watch(self, app: starling_wamp.Client, command: Json) -> None:
        values = self._maps[command['handle']] = await app.watch_map(command['topic'], match='prefix')

        async def on_change(_: object) -> None:
            emit(type='map', handle=command['handle'], status=values.status, values=values.copy())

        await values.on_change(on_change)

    async def op_write(self, app: starling_wamp.Client, command: Json) -> Json | None:
        topic, options = command['topic'], pick(command, 'revision', 'ttl', 'stored')
        if 'handle' not in command:
            write = app.set_retained if 'args' in command else app.delete_retained
            await write(topic, *command.get('args', []), **options)
            return None
        values = self._maps[command['handle']]
        await (values.set(topic, *command['args'], **options) if 'args' in command else values.delete(topic, **options))
        return {'value': values.get(topic)}

    async def op_enter(self, app: starling_wamp.Client, command: Json) -> None:
        async def on_change(change: starling_wamp.PresenceChange) -> None:
            users = {name: list(member.states.values()) for name, member in change.members.items()}
            emit(type='members', handle=command['handle'], users=users)

        await app.join(command['topic'], command['state'])
        await app.watch_presence(command['topic'], on_change)


if __name__ == '__main__':
    asyncio.run(Driver().run())
