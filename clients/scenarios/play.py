"""One scenario, played against one driver. Each method `step_NAME` implements the step `NAME` of scenarios.yaml."""

import asyncio
import contextlib
import datetime
import itertools
import json
import secrets
import string
import time
from collections.abc import Mapping
from typing import Any

from actor import Actor, Json, Notices, matches
from cluster import REALM, STABLE_NODE, issue_token
from driver import Driver
from harness.node import Node
from peer import Peer
from proxy import FaultProxy

STEP_DEADLINE = 90
_EVENT_INTERVAL = 0.2
_POLL_INTERVAL = 0.1


class Play:
    def __init__(self, scenario: Json, driver: Driver, nodes: Mapping[str, Node]) -> None:
        self.scenario = scenario
        self.driver = driver
        self.failure: str | None = None
        self._name = f"{driver.name}_{scenario['name']}"
        """The name of the client and of its user, and a component of the play's URIs."""
        self._nodes = nodes
        self._proxy = FaultProxy({name: _address(nodes[name]) for name in scenario.get('nodes', [STABLE_NODE])})
        self._notices = {'client': Notices(), 'peer': Notices()}
        self._peer = Peer(self._notices['peer'])
        self._actors: dict[str, Actor] = {'client': driver, 'peer': self._peer}
        self._started: dict[str, asyncio.Future[Json]] = {}
        self._started_at: dict[str, float] = {}
        self._token_lifetime = 3600
        self._first_expiry: float | None = None
        self._withheld: list[Json] | None = None
        self._stream: asyncio.Task[None] | None = None
        self._published = 0
        self._last_number: int | None = None

    async def open(self) -> None:
        self.driver.listeners[self._name] = self._on_notice
        await self._proxy.start()
        await self._peer.connect(self._nodes[STABLE_NODE].url, 'peer')

    async def close(self) -> None:
        if self._stream:
            self._stream.cancel()
        await asyncio.wait([self.driver.command('close', {'client': self._name})], timeout=15)
        self._proxy.close()
        await self._peer.close()

    async def perform(self, number: int, step: Json) -> None:
        """Performs a step, unless an earlier one has failed. Records a failure instead of raising it."""
        if self.failure:
            return
        [(name, argument)] = self._substitute(step).items()
        try:
            async with asyncio.timeout(STEP_DEADLINE):
                actor, _, op = name.partition('.')
                await (self._act(actor, op, argument) if op else getattr(self, f'step_{name}')(argument))
        except (AssertionError, TimeoutError) as error:
            recent = '\n'.join(json.dumps(notice)[:200] for notice in self._notices['client'].all[-15:])
            self.failure = (f"step {number}, {step}: {str(error) or f'not finished within {STEP_DEADLINE} s'}\n"
                            f"The client's last notices:\n{recent}\nThe driver's standard error:\n{self.driver.errors()}")

    async def step_connect(self, keys: Json) -> None:
        await self._act('client', 'connect', {'urls': self._proxy.urls, 'realm': REALM, 'login': {'method': 'token'}} | keys)

    async def step_finish(self, keys: Json) -> None:
        reply = await self._started.pop(keys['command'])
        if not self._is_late(keys.get('unless_late')):
            _check(reply, keys)

    async def step_fault(self, name: str) -> None:
        getattr(self._proxy, name)()

    async def step_admit(self, nodes: list[str]) -> None:
        self._proxy.admit(nodes)

    async def step_await_refusals(self, attempts: int) -> None:
        await self._proxy.await_refusals(attempts)

    async def step_hide_realm(self, attempts: int) -> None:
        """The admin listener does not admit the realm, and answers as if it did not exist."""
        await self._proxy.divert(_address(self._nodes[STABLE_NODE], 'admin-http'), attempts)

    async def step_flood(self, keys: Json) -> None:
        for number in range(1, keys['events'] + 1):
            await self._act('peer', 'publish', {'topic': keys['topic'], 'args': [number], 'kwargs': {'padding': _padding(200_000)}})

    async def step_account_for(self, keys: Json) -> None:
        """Waits until each event has arrived or is in a gap. A lost session, as on a stalled machine, has a gap without a count."""
        notices, handle = self._notices['client'], self._qualify(keys['handle'])
        while not notices.matching({'type': 'disconnected'}):
            counts = [notice['missed'] if notice['type'] == 'gap' else 1 for notice in notices.matching({'handle': handle})]
            assert None not in counts and sum(counts) <= keys['events'], counts
            if sum(counts) == keys['events']:
                return
            await notices.arrival()

    async def step_race(self, keys: Json) -> None:
        topics = [f"{keys['prefix']}{number}" for number in range(keys['topics'])]
        for topic in topics:
            await asyncio.gather(self._act('client', 'write', {'handle': keys['handle'], 'topic': topic, 'args': ['client'], 'stored': False}),
                                 *(self._act('peer', 'publish', {'topic': topic, 'args': [turn], 'retain': True, 'exclude_me': False}) for turn in range(3)))
        while True:
            replies = [await self._peer.command('call', {'procedure': 'starling.topic.get', 'args': [topic]}) for topic in topics]
            retained = {topic: reply['result']['value']['args'][0] for topic, reply in zip(topics, replies, strict=True)}
            shown = self._notices['client'].matching({'handle': self._qualify(keys['handle'])})
            if shown and shown[-1]['values'] == retained:
                return
            await asyncio.sleep(_POLL_INTERVAL)

    async def step_load_policy(self, keys: Json) -> None:
        await self._act('peer', 'call', {'procedure': 'starling.policy.load', 'args': [{'name': self._name, **keys}]})

    async def step_make_durable(self, keys: str | Json) -> None:
        await self.step_load_policy({'durable': True, **({'uri': keys} if isinstance(keys, str) else keys)})

    async def step_newest_task(self, pattern: Json) -> None:
        while True:
            reply = await self.driver.command('call', {'client': self._name, 'procedure': 'starling.task.list', 'kwargs': {'limit': 1}})
            for task in reply['result']['value']['tasks'] if 'result' in reply else []:
                due, updated = (datetime.datetime.fromisoformat(task.get(key, task['updated'])) for key in ('due', 'updated'))
                if matches(task | {'minutes_until_due': round((due - updated).total_seconds() / 60)}, pattern):
                    return
            await asyncio.sleep(_POLL_INTERVAL)

    async def step_last(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def step_end_session(self, _: None) -> None:
        """Asks the client's own node, because the result omits other nodes that take more than two seconds."""
        async with contextlib.AsyncExitStack() as cleanup:
            peer = self._peer
            if self._proxy.latest_node != STABLE_NODE:
                peer = Peer(Notices())
                await peer.connect(self._nodes[self._proxy.latest_node].url, 'peer')
                cleanup.push_async_callback(peer.close)
            killed = await peer.command('call', {'procedure': 'wamp.session.kill_by_authid', 'args': [self._name]})
        assert killed.get('result', {}).get('value'), f'no session was closed: {killed}'

    async def step_process(self, action: str) -> None:
        await getattr(self.driver, action)()

    async def step_tokens(self, keys: Json) -> None:
        self._token_lifetime = keys.get('lifetime', 3600)
        waiting, self._withheld = self._withheld or [], [] if keys.get('withhold') else None
        for request in waiting:
            self._on_token_request(request)

    async def step_outlive_first_token(self, seconds: float) -> None:
        assert self._first_expiry, 'the client has not asked for a token'
        await asyncio.sleep(self._first_expiry + seconds - time.time())

    async def step_start_stream(self, topic: str) -> None:
        self._stream = asyncio.create_task(self._publish_numbers(topic))

    async def step_stream_advances(self, count: int) -> None:
        assert self._stream
        target = self._published + count
        while self._published < target:
            if (await asyncio.wait([self._stream], timeout=_POLL_INTERVAL))[0]:
                self._stream.result()

    async def step_check_stream(self, keys: Json) -> None:
        """Ends the stream after three more events. The handles together must have seen each number once and in order."""
        assert self._stream
        self._last_number = self._published + 3
        await self._stream
        handles = [self._qualify(handle) for handle in keys['handles']]
        await self._notices['client'].next({'type': 'event', 'handle': handles[-1], 'args': [self._last_number]})
        seen: list[Any] = [notice['args'][0] if notice['type'] == 'event' else 'gap'
                           for notice in self._notices['client'].all if notice.get('handle') in handles]
        if keys.get('gap'):
            assert 'gap' in seen and _jumps_only_after_gaps(seen), f'expected a gap notice before each missed event: {seen}'
        else:
            assert seen == list(range(1, self._last_number + 1)), f'expected 1 to {self._last_number} without a gap notice: {seen}'

    async def _act(self, actor: str, op: str, keys: Json) -> None:
        notices = self._notices[actor]
        keys = keys | ({'handle': self._qualify(keys['handle'])} if 'handle' in keys else {})
        if op == 'sees':
            await notices.next(keys)
        elif op == 'saw':
            times, limit = keys.pop('times'), keys.pop('unless_late', None)
            assert self._is_late(limit) or len(notices.matching(keys)) == times, f'found {notices.matching(keys)}'
        elif op == 'cancel':
            _check(await self._actors[actor].command(op, {'call': self._actors[actor].id_of(self._started[keys['command']])}), {})
        else:
            await self._command(self._actors[actor], op, keys)

    async def _command(self, actor: Actor, op: str, keys: Json) -> None:
        sent = {key: value for key, value in keys.items() if key not in ('as', 'expect', 'until')} | {'client': self._name}
        if sent.get('after') == 'saved':
            sent['after'] = self._notices['client'].matching({'type': 'event'})[-1]['position']
        if size := sent.pop('padding', 0):
            sent['args'] = [_padding(size)]
        reply = actor.command(op, sent)
        if 'as' in keys:
            self._started[keys['as']] = reply
            self._started_at[keys['as']] = time.monotonic()
        elif 'until' in keys:
            while not matches(await reply, keys['until']):
                await asyncio.sleep(_POLL_INTERVAL)
                reply = actor.command(op, sent)
        else:
            _check(await reply, keys)

    async def _publish_numbers(self, topic: str) -> None:
        while self._published != self._last_number:
            reply = await self._peer.command('publish', {'topic': topic, 'args': [self._published + 1]})
            error = reply.get('error', {}).get('uri')
            assert error in (None, 'starling.error.deferred', 'wamp.error.unavailable'), reply
            if error != 'wamp.error.unavailable':  # Only this error means that the event was refused.
                self._published += 1
            await asyncio.sleep(_EVENT_INTERVAL)

    def _on_notice(self, notice: Json) -> None:
        self._notices['client'].add(notice)
        if notice['type'] == 'token':
            self._on_token_request(notice)

    def _on_token_request(self, notice: Json) -> None:
        if self._withheld is not None:
            self._withheld.append(notice)
            return
        self._first_expiry = self._first_expiry or time.time() + self._token_lifetime
        self.driver.send({'op': 'token', 'request': notice['request'], 'token': issue_token(self._name, self._token_lifetime)})

    def _is_late(self, limit: Json | None) -> bool:
        return bool(limit and time.monotonic() - self._started_at[limit['since']] >= limit['seconds'])

    def _qualify(self, handle: str) -> str:
        return f'{self._name}/{handle}'

    def _substitute(self, step: Json) -> Json:
        substituted: Json = json.loads(string.Template(json.dumps(step)).substitute(play=self._name, driver=self.driver.name))
        return substituted


def _check(reply: Json, keys: Json) -> None:
    expected: Any = keys.get('expect', {'result': {}})
    assert matches(reply, expected), f'the reply was {json.dumps(reply)[:500]}'


def _jumps_only_after_gaps(seen: list[Any]) -> bool:
    numbers = [item for item in seen if item != 'gap']
    steps = [(earlier, later) for earlier, later in itertools.pairwise([0, *seen]) if 'gap' not in (earlier, later)]
    return numbers == sorted(set(numbers)) and all(later == earlier + 1 for earlier, later in steps)


def _padding(size: int) -> str:
    """Returns random characters, of which compression saves at most a quarter."""
    return secrets.token_urlsafe(size)[:size]


def _address(node: Node, listener: str = 'http') -> tuple[str, int]:
    address = node.address(listener)
    assert isinstance(address, tuple)
    return address
