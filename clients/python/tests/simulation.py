"""Runs the state machine against a model router, with virtual time and a network that a seed controls."""

import dataclasses
import heapq
import itertools
import json
import random
from collections.abc import Awaitable, Callable, Sequence
from typing import Any

from starling_wamp import Limits, State, WampError
from starling_wamp._core import messages as wamp
from starling_wamp._core.engine import Engine
from starling_wamp._core.messages import Message
from starling_wamp._core.ports import LinkListener
from starling_wamp._serializers import Json
from starling_wamp.logins import Login

DURABLE = 'durable'
RESUME_TIMEOUT = 30


@dataclasses.dataclass
class Timer:
    callback: Callable[[], object] | None

    def cancel(self) -> None:
        self.callback = None


class World:
    """The client's host, and everything around it."""

    def __init__(self, seed: int = 0, limits: Limits | None = None, *, starling: bool = True) -> None:
        self.chance = random.Random(seed)
        self.now = 0.0
        self.router = Router(self, starling)
        self.is_reachable = True
        self.swallows_attempts = False
        self.attempts: list[tuple[float, str]] = []
        self.wire: Wire | None = None
        self.client_timers: list[Timer] = []
        self.states: list[State] = []
        self.failures: list[WampError] = []
        self.token_error: Exception | None = None
        self._agenda: list[tuple[float, int, Timer]] = []
        self._order = itertools.count()
        self.engine = Engine(
            self,
            ['a', 'b', 'c'],
            'realm',
            Login(['oauth2'], self._token, fresh_credential=self._token),
            Json(),
            limits or Limits(),
            resume=True,
            on_state=self.states.append,
            on_failure=lambda _, error: self.failures.append(error),
        )
        self.engine.connection.start()

    def time(self) -> float:
        return self.now

    def random(self) -> float:
        return self.chance.random()

    def call_later(self, delay: float, callback: Callable[[], object]) -> Timer:
        self.client_timers.append(self.at(self.now + delay, callback))
        return self.client_timers[-1]

    def open(self, url: str, listener: LinkListener) -> 'Wire':
        self.attempts.append((self.now, url))
        self.wire = Wire(self, listener)
        return self.wire

    def fetch(self, source: Callable[[], Awaitable[str]], done: Callable[[str | Exception], None]) -> Timer:
        def finish() -> None:
            try:
                source().__await__().send(None)
            except StopIteration as returned:
                done(returned.value)
            except Exception as error:
                done(error)

        return self.call_later(self.chance.uniform(0, 0.2), finish)

    def at(self, time: float, callback: Callable[[], object]) -> Timer:
        timer = Timer(callback)
        heapq.heappush(self._agenda, (time, next(self._order), timer))
        return timer

    def run(self, seconds: float) -> None:
        end = self.now + seconds
        while self._agenda and self._agenda[0][0] <= end:
            time, _, timer = heapq.heappop(self._agenda)
            self.now = max(self.now, time)
            callback, timer.callback = timer.callback, None
            if callback is not None:
                callback()
        self.now = end

    async def _token(self, *_: object) -> str:
        if self.token_error is not None:
            raise self.token_error
        return f'issued at {self.now}'


class Wire:
    """A connection, which delays messages but keeps their order."""

    def __init__(self, world: World, listener: LinkListener) -> None:
        self.session: RouterSession | None = None
        self.is_silent = world.swallows_attempts
        self._world = world
        self._listener: LinkListener | None = listener
        self._is_cut = False
        self._last_arrival = world.now
        if world.is_reachable:
            self._to_client(lambda listener: listener.link_opened(None))
        else:
            self._to_client(lambda listener: listener.link_lost('refused'))

    def send(self, message: bytes) -> None:
        assert self._listener is not None, 'the client used a link that it had closed'
        self._pass(lambda: self._world.router.receive(self, json.loads(message)))

    def close(self) -> None:
        self._listener = None

    def reply(self, message: Message) -> None:
        self.reply_raw([json.dumps(message).encode()])

    def reply_raw(self, messages: Sequence[bytes]) -> None:
        self._to_client(lambda listener: listener.link_received(messages))

    def reset(self) -> None:
        """Loses the messages in flight."""
        self._is_cut = True
        self._world.at(self._world.now, lambda: self._tell(lambda listener: listener.link_lost('reset')))

    def _to_client(self, deliver: Callable[[LinkListener], None]) -> None:
        self._pass(lambda: self._tell(deliver))

    def _tell(self, deliver: Callable[[LinkListener], None]) -> None:
        if self._listener is not None:
            deliver(self._listener)

    def _pass(self, arrive: Callable[[], object]) -> None:
        self._last_arrival = max(self._last_arrival, self._world.now + self._world.chance.uniform(0, 0.05))
        self._world.at(self._last_arrival, lambda: self._is_cut or self.is_silent or arrive())


@dataclasses.dataclass(eq=False)
class RouterSession:
    wire: Wire
    sent: list[Message] = dataclasses.field(default_factory=list)
    received: int = 0
    last_request: int = 0
    topics: set[str] = dataclasses.field(default_factory=set)
    procedures: set[str] = dataclasses.field(default_factory=set)

    def send(self, message: Message) -> None:
        self.sent.append(message)
        self.wire.reply(message)


class Router:
    """Calls return their argument. The events of each topic are numbered from 1, and only `DURABLE` is stored."""

    def __init__(self, world: World, is_starling: bool) -> None:
        self.sessions: dict[str, RouterSession] = {}
        self.requests: list[Message] = []
        self.effects: list[Any] = []
        """The argument of each call that ran, and of each publication that was no duplicate."""
        self.last_event: dict[str, int] = {}
        self.evicted = 0
        self.welcome: dict[str, Any] = {'authid': 'ann', 'authmethod': 'oauth2'}
        self.login_refusals: list[str] = []
        self.refusals: dict[str, str] = {}
        """The error for each URI whose requests fail."""
        self._world = world
        self._is_starling = is_starling
        self._publication_ids: set[str] = set()
        self._ids: list[str] = []
        self._tokens = map(str, itertools.count())

    def emit(self, topic: str) -> None:
        number = self.last_event[topic] = self.last_event.get(topic, 0) + 1
        for session in self.sessions.values():
            if topic in session.topics:
                self._deliver(session, topic, number, {})

    def end_sessions(self, goodbye: str | None = None) -> None:
        for session in self.sessions.values():
            session.wire.session = None
            session.wire.reply([wamp.GOODBYE, {}, goodbye]) if goodbye else session.wire.reset()
        self.sessions.clear()

    def end_abandoned_sessions(self) -> None:
        self.sessions = {token: each for token, each in self.sessions.items() if each.wire is self._world.wire}

    def revoke(self, topic: str) -> None:
        for session in self.sessions.values():
            if topic in session.topics:
                session.topics.remove(topic)
                session.send([wamp.UNSUBSCRIBED, 0, {'subscription': self.id_of(topic)}])

    def id_of(self, uri: str) -> int:
        if uri not in self._ids:
            self._ids.append(uri)
        return self._ids.index(uri) + 1

    def receive(self, wire: Wire, message: Message) -> None:
        code, session = message[0], wire.session
        if code == wamp.HELLO and 'x_resume_token' in message[2]:
            self._resume(wire, message[2])
        elif code == wamp.HELLO:
            wire.reply([wamp.CHALLENGE, 'oauth2', {}])
        elif code == wamp.AUTHENTICATE:
            self._log_in(wire)
        elif session is None or session.wire is not wire:
            return
        elif code == wamp.GOODBYE:
            self.sessions = {token: each for token, each in self.sessions.items() if each is not session}
            wire.reply([wamp.GOODBYE, {}, 'wamp.close.goodbye_and_out'])
        elif code != wamp.RECEIVED:
            session.received += 1
            if self._is_starling and session.received % 4 == 0:
                wire.reply([wamp.RECEIVED, session.received])
            self.requests.append(message)
            if code not in (wamp.CANCEL, wamp.YIELD, wamp.ERROR):
                assert message[1] == session.last_request + 1, 'a request was lost, repeated or misnumbered'
                session.last_request += 1
                self._answer(session, message)

    def _log_in(self, wire: Wire) -> None:
        if self.login_refusals:
            wire.reply([wamp.ABORT, {}, self.login_refusals.pop(0)])
            return
        token = next(self._tokens)
        wire.session = self.sessions[token] = RouterSession(wire)
        extensions = {
            'x_realm_id': 'r',
            'x_resume_token': token,
            'x_resume_timeout': RESUME_TIMEOUT * 1000,
            'x_extensions': ['renew'],
            'x_message_size': 1000,
        }
        wire.reply([wamp.WELCOME, int(token), (extensions if self._is_starling else {}) | self.welcome])

    def _resume(self, wire: Wire, hello: dict[str, Any]) -> None:
        session = self.sessions.get(hello['x_resume_token'])
        if session is None:
            wire.reply([wamp.ABORT, {}, 'starling.error.not_resumable'])
            return
        session.wire, wire.session = wire, session
        wire.reply([wamp.WELCOME, 0, {'x_resumed': True, 'x_resume_received': session.received}])
        for message in session.sent[hello['x_resume_received'] :]:
            wire.reply(message)

    def _answer(self, session: RouterSession, request: Message) -> None:
        code, id_ = request[:2]
        uri = self._ids[request[2] - 1] if code in (wamp.UNSUBSCRIBE, wamp.UNREGISTER) else request[3]
        error = self.refusals.get(uri)
        if code == wamp.REGISTER and any(uri in each.procedures for each in self.sessions.values()):
            error = 'wamp.error.procedure_already_exists'
        if code == wamp.UNSUBSCRIBE and uri not in session.topics:
            error = 'wamp.error.no_such_subscription'
        if error:
            session.send([wamp.ERROR, code, id_, {}, error, [], {'dispatched': 'no'}])
        elif code == wamp.SUBSCRIBE:
            self._subscribe(session, id_, uri, request[2].get('x_after'))
        elif code == wamp.UNSUBSCRIBE:
            session.topics.remove(uri)
            session.send([wamp.UNSUBSCRIBED, id_])
        elif code == wamp.REGISTER:
            session.procedures.add(uri)
            session.send([wamp.REGISTERED, id_, self.id_of(uri)])
        elif code == wamp.UNREGISTER:
            session.procedures.remove(uri)
            session.send([wamp.UNREGISTERED, id_])
        elif code == wamp.PUBLISH:
            if not self._is_starling or request[2]['x_id'] not in self._publication_ids:
                self._publication_ids.add(request[2]['x_id'])
                self.effects += request[4]
            if request[2].get('acknowledge'):
                session.send([wamp.PUBLISHED, id_, 1])
        elif uri.startswith('starling.session.'):
            session.send([wamp.RESULT, id_, {}, [], {'expires_in': self.welcome.get('x_expires_in')}])
        else:
            self.effects += request[4]
            session.send([wamp.RESULT, id_, {}, request[4]])

    def _subscribe(self, session: RouterSession, id_: int, topic: str, after: str | None) -> None:
        session.topics.add(topic)
        if topic != DURABLE or not self._is_starling:
            session.send([wamp.SUBSCRIBED, id_, self.id_of(topic)])
            return
        assert after is not None
        last = self.last_event.get(topic, 0)
        start = last if after == 'latest' else int(after[1:])
        session.send([wamp.SUBSCRIBED, id_, self.id_of(topic), {'x_place': f'@{start}'}])
        first = max(start, self.evicted) + 1
        for number in range(first, last + 1):
            is_after_gap = number == first > start + 1
            self._deliver(session, topic, number, {'x_missed': first - start - 1} if is_after_gap else {})

    def _deliver(self, session: RouterSession, topic: str, number: int, details: dict[str, Any]) -> None:
        if topic == DURABLE and self._is_starling:
            details['x_place'] = f'@{number}'
        session.send([wamp.EVENT, self.id_of(topic), number, details, [number]])


class Outcomes(list[Message | WampError]):
    """Collects what becomes of one request."""

    def progress(self, reply: Message, size: int) -> None:
        self.append(reply)

    def succeed(self, reply: Message) -> None:
        self.append(reply)

    def fail(self, error: WampError) -> None:
        self.append(error)
