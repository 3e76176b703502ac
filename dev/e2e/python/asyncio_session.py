"""Sessions of Autobahn on asyncio, with any node: endpoints are arguments."""

import asyncio

import txaio

txaio.use_asyncio()

from autobahn.asyncio.rawsocket import WampRawSocketClientProtocol  # noqa: E402 (txaio chooses first)
from autobahn.asyncio.wamp import ApplicationSession  # noqa: E402
from autobahn.asyncio.websocket import WampWebSocketClientFactory  # noqa: E402
from autobahn.wamp.serializer import CBORSerializer, JsonSerializer, MsgPackSerializer  # noqa: E402
from autobahn.wamp.types import ComponentConfig  # noqa: E402

CANCELLED = asyncio.CancelledError
SERIALIZERS = {'json': JsonSerializer, 'msgpack': MsgPackSerializer, 'cbor': CBORSerializer}


class RawSocketProtocol(WampRawSocketClientProtocol):
    """Autobahn 22.7.1 reads this property when WELCOME comes and defines it everywhere but here."""

    @property
    def transport_details(self):
        return self._transport_details


def run(case):
    """Runs one test case (a coroutine) to its end."""
    async def hosted():
        txaio.config.loop = asyncio.get_running_loop()
        await case
    asyncio.run(hosted())


def session_for(peer, realm):
    """Returns what makes a session that tells the peer of its life."""
    class Session(ApplicationSession):
        def onJoin(self, details):
            peer.on_join(self, details)

        def onLeave(self, details):
            peer.on_leave(details)
            self.disconnect()

        def onUserError(self, fail, msg):
            pass  # errors of endpoints are part of the tests

    return lambda: Session(ComponentConfig(realm))


async def open_websocket(peer, address, serializer, realm):
    """Joins over a WebSocket to (host, port)."""
    host, port = address
    loop = asyncio.get_running_loop()
    factory = WampWebSocketClientFactory(
        session_for(peer, realm), url=f'ws://{host}:{port}/ws', serializers=[SERIALIZERS[serializer]()], loop=loop)
    factory.setProtocolOptions(openHandshakeTimeout=0)  # Who waits for the session has a deadline, which busy machines may raise.
    await loop.create_connection(factory, host, port)


async def wait(future):
    async with asyncio.timeout(30):
        return await future


def defer(result):
    """What an endpoint returns, as this framework wants it: values and coroutines are fine."""
    return result
