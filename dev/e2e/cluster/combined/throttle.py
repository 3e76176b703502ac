"""Proxies that limit the speed of the connections between nodes."""

import asyncio
import contextlib
import functools
import socket
import time

from e2e.cluster.combined.addresses import Port

BUFFER_BYTES = 64 * 1024
"""Small buffers keep the backlog in the sending node."""
TURN_SECONDS = 0.01


class _Line:
    """One direction of a node's network, which its connections use in turn."""

    def __init__(self, bytes_per_second: int) -> None:
        self._rate = bytes_per_second
        self._free_at = 0.0

    async def carry(self, source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError):
            while chunk := await source.read(int(self._rate * TURN_SECONDS)):
                now = time.monotonic()
                self._free_at = max(self._free_at, now - TURN_SECONDS) + len(chunk) / self._rate
                if self._free_at > now:
                    await asyncio.sleep(self._free_at - now)
                sink.write(chunk)
                await sink.drain()
        with contextlib.suppress(OSError):
            sink.write_eof()


class Throttle:
    def __init__(self, bytes_per_second: int) -> None:
        self._rate = bytes_per_second
        self._servers: list[asyncio.Server] = []

    async def open(self, hosts: list[str]) -> None:
        """Forwards each host's port THROTTLE to its port CLUSTER."""
        for host in hosts:
            listener = socket.create_server((host, Port.THROTTLE))
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, BUFFER_BYTES)
            self._servers.append(await asyncio.start_server(functools.partial(_forward, host, _Line(self._rate), _Line(self._rate)), sock=listener))


async def _forward(host: str, inward: _Line, outward: _Line, from_peer: asyncio.StreamReader, to_peer: asyncio.StreamWriter) -> None:
    with contextlib.closing(to_peer), contextlib.suppress(OSError):
        from_node, to_node = await asyncio.open_connection(host, Port.CLUSTER)
        with contextlib.closing(to_node):
            to_node.get_extra_info('socket').setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, BUFFER_BYTES)
            to_peer.get_extra_info('socket').setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            await asyncio.gather(inward.carry(from_peer, to_node), outward.carry(from_node, to_peer))
