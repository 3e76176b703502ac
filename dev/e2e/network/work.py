"""What clients of a node do all the time, and what they were promised."""

import asyncio
import collections
import contextlib
import itertools
import time

from e2e.python.asyncio_session import RawSocketProtocol  # before anything else of Autobahn: it chooses the framework
from autobahn.asyncio.rawsocket import WampRawSocketClientFactory
from autobahn.asyncio.wamp import ApplicationSession
from autobahn.wamp.exception import ApplicationError, TransportLost
from autobahn.wamp.serializer import CBORSerializer
from autobahn.wamp.types import CallOptions, ComponentConfig, PublishOptions, RegisterOptions, SubscribeOptions
from e2e.network.hosts import REALM

MASTER = 'starling.master'
ANSWER_DEADLINE = 60  # No call may take longer, whatever happens to the node of its callee.
LOST = (TransportLost, OSError, asyncio.TimeoutError)
AWAY = {'wamp.error.network_failure', 'wamp.error.no_such_procedure', 'wamp.error.no_available_callee', 'wamp.error.canceled',
        'wamp.error.unavailable'}

NOT_DONE = {'starling.error.storage_failed', 'wamp.error.unavailable'}  # The disk is full; the node stops.
ANYBODY = 'anybody'  # a procedure that the clients of all nodes have registered

OPERATOR, PASSWORD = 'operator', 'known to all nodes of the test'


async def join(host, realm, user=None, ticket=None):
    """Returns a session, whose ``gone`` is a future."""
    loop = asyncio.get_running_loop()
    welcome, gone = loop.create_future(), loop.create_future()

    class Session(ApplicationSession):
        def onConnect(self):
            self.join(realm, ['ticket'], user) if user else self.join(realm)

        def onChallenge(self, challenge):
            return ticket

        def onJoin(self, details):
            self.gone = gone
            welcome.set_result(self)

        def onLeave(self, details):
            if not welcome.done():
                welcome.set_exception(ConnectionError(details.reason))
            self.disconnect()

        def onDisconnect(self):
            if not welcome.done():
                welcome.set_exception(ConnectionError('closed'))
            if not gone.done():
                gone.set_result(None)

        def onUserError(self, fail, msg):
            pass

    factory = WampRawSocketClientFactory(lambda: Session(ComponentConfig(realm)), serializer=CBORSerializer())
    factory.protocol = RawSocketProtocol
    await loop.create_unix_connection(factory, host.settings['listeners.raw-unix.bind'])
    return await asyncio.wait_for(welcome, ANSWER_DEADLINE)


@contextlib.asynccontextmanager
async def joined(host, realm, *credentials):
    session = await join(host, realm, *credentials)
    try:
        yield session
    finally:
        session.disconnect()


def administration(host):
    return joined(host, MASTER, OPERATOR, PASSWORD)


async def make_operator(host):
    """An administrator whom all nodes know: a bootstrap token is good for one login."""
    async with joined(host, MASTER, 'bootstrap', host.token()) as session:
        await answer(session, 'starling.user.add', MASTER, {'username': OPERATOR, 'password': PASSWORD, 'groups': ['administrators']})


def request(begun):
    """Returns the future of a request; nobody may be there any more to take its error."""
    future = asyncio.ensure_future(begun)
    future.add_done_callback(lambda done: done.cancelled() or done.exception())
    return future


async def answer(session, procedure, *args, **kwargs):
    """Calls; fails with one of LOST when the session ends before the answer."""
    call = request(session.call(procedure, *args, options=CallOptions(details=True), **kwargs))
    await asyncio.wait({call, session.gone}, timeout=ANSWER_DEADLINE, return_when=asyncio.FIRST_COMPLETED)
    if call.done():
        return call.result()
    if session.gone.done():
        raise ConnectionError('the session is over')
    call.cancel()
    raise AssertionError(f'{procedure} was not answered in {ANSWER_DEADLINE} s')


class Work:
    """The clients of one node: an administrator, a caller that is a callee as well, and a publisher that is a subscriber as well."""

    def __init__(self, host, names):
        self.host, self.names = host, names
        self.pause = 0  # seconds between two calls, two changes or two events
        self.there, self.removed, self.unsure = set(), set(), set()
        self.local = set()  # of those there and removed, what no other node had when it was answered
        self.changes = self.calls = self.events = 0
        self.failures = collections.Counter()  # by what was called and the error
        self.waits = []  # how long each call of the procedure that all nodes have took, in seconds
        self.published = 0  # the last event that was acknowledged
        self.disorder = []
        self._numbers = itertools.count(1)
        self._latest = {}
        self._tasks = []

    # --- life

    def begin(self):
        self._tasks = [asyncio.create_task(self._again(work)) for work in (self._administer, self._call, self._publish)]

    def check(self):
        """Fails with what has gone wrong."""
        for task in self._tasks:
            if task.done() and not task.cancelled():
                task.result()
        assert not self.disorder

    async def end(self):
        """Ends when nothing is under way any more; fails with what went wrong."""
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        self.check()

    async def _again(self, work):
        """Goes on when the node is back."""
        while True:
            with contextlib.suppress(*LOST):
                await work()
            await asyncio.sleep(0.1)

    # --- administration

    async def _administer(self):
        async with administration(self.host) as session:
            while True:
                name = f'{self.host.name}{next(self._numbers)}'
                await self._change(session, self.there, name, 'starling.user.add', {'username': name})
                if self.changes % 3 == 2:
                    name = min(self.there)
                    self.there.discard(name)
                    await self._change(session, self.removed, name, 'starling.user.delete', name)
                await asyncio.sleep(self.pause)

    async def _change(self, session, done, name, procedure, argument):
        self.unsure.add(name)
        try:
            result = await answer(session, procedure, REALM, argument)
        except ApplicationError as refusal:
            assert refusal.error in NOT_DONE, refusal
            self.unsure.discard(name)
            (self.there if done is self.removed else self.removed).add(name)
            await asyncio.sleep(0.1)
            return
        self.unsure.discard(name)
        done.add(name)
        self.changes += 1
        if result.kwresults and result.kwresults.get('durability') == 'local':
            self.local.add(name)

    def lost_its_disk(self):
        """What no other node had is lost."""
        self.unsure |= self.local
        self.there -= self.local
        self.removed -= self.local
        self.local.clear()

    # --- calls

    async def _call(self):
        async with joined(self.host, REALM) as session:
            await session.register(lambda number: [self.host.name, number], f'{REALM}.echo.{self.host.name}')
            await session.register(lambda number: [ANYBODY, number], f'{REALM}.echo.{ANYBODY}', RegisterOptions(invoke='random'))
            for name in itertools.cycle([*self.names, ANYBODY]):
                number, begun = next(self._numbers), time.monotonic()
                try:
                    result = await answer(session, f'{REALM}.echo.{name}', number)
                    assert result.results == ([name, number],), result
                    self.calls += 1
                    if name == ANYBODY:
                        self.waits.append(time.monotonic() - begun)
                    await asyncio.sleep(self.pause)
                except ApplicationError as failure:
                    assert failure.error in AWAY, failure
                    self.failures[name, failure.error] += 1
                    await asyncio.sleep(0.05)

    # --- events

    async def _publish(self):
        async with joined(self.host, REALM) as session:
            for name in self.names:
                await session.subscribe(self._received, f'{REALM}.news.{name}', options=SubscribeOptions(details=True))
            while True:
                number = next(self._numbers)
                publication = request(session.publish(
                    f'{REALM}.news.{self.host.name}', self.host.name, number, options=PublishOptions(acknowledge=True, retain=True, exclude_me=False)))
                await asyncio.wait({publication, session.gone}, return_when=asyncio.FIRST_COMPLETED)
                if publication.done() and not publication.exception():
                    self.published = number
                elif session.gone.done():
                    return
                await asyncio.sleep(max(self.pause, 0.01))

    def _received(self, name, number, details=None):
        if number <= self._latest.get(name, 0):
            self.disorder.append(f'{self.host.name} got {number} of {name} behind {self._latest[name]}')
        self._latest[name] = number
        self.events += 1
