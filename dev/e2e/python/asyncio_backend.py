"""Autobahn on asyncio, with the daemon under test."""

import asyncio

from e2e.python.asyncio_session import CANCELLED, SERIALIZERS, RawSocketProtocol, defer, open_websocket, run, session_for, wait

from autobahn.asyncio.rawsocket import WampRawSocketClientFactory

from e2e.python.endpoints import RAW_TCP, RAW_UNIX, WEBSOCKET

__all__ = ['CANCELLED', 'NAME', 'defer', 'open', 'run', 'wait']
NAME = 'autobahn-python-asyncio'


async def open(peer, transport, serializer, realm):
    if transport == 'ws':
        await open_websocket(peer, WEBSOCKET, serializer, realm)
        return
    loop = asyncio.get_running_loop()
    factory = WampRawSocketClientFactory(session_for(peer, realm), serializer=SERIALIZERS[serializer]())
    factory.protocol = RawSocketProtocol
    if transport == 'raw-tcp':
        await loop.create_connection(factory, *RAW_TCP)
    else:
        await loop.create_unix_connection(factory, RAW_UNIX)
