"""A TCP proxy between one client and the nodes, which injects faults."""

import asyncio
import contextlib
import dataclasses
import functools
import socket
import struct
from collections.abc import Callable, Collection, Mapping

Address = tuple[str, int]

_SLOW_BYTES_PER_SECOND = 8000


@dataclasses.dataclass(eq=False)
class _Connection:
    sockets: list[asyncio.StreamWriter]
    passes_requests: bool = True
    passes_responses: bool = True

    def reset(self) -> None:
        for writer in self.sockets:
            with contextlib.suppress(OSError):  # The socket can be closed already.
                writer.get_extra_info('socket').setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
            writer.transport.abort()


class FaultProxy:
    """Listens on one loopback port for each node."""

    def __init__(self, nodes: Mapping[str, Address]) -> None:
        self.urls: list[str] = []
        self.latest_node = next(iter(nodes))
        """The node of the latest forwarded connection."""
        self._nodes = nodes
        self._admitted: Collection[str] = nodes
        self._stalls = 0
        self._is_slow = False
        self._flowing = asyncio.Event()
        self._flowing.set()
        self._detour: Address | None = None
        self._diverted = asyncio.Semaphore(0)
        self._refused = asyncio.Semaphore(0)
        self._servers: list[asyncio.Server] = []
        self._connections: set[_Connection] = set()

    async def start(self) -> None:
        for name in self._nodes:
            server = await asyncio.start_server(functools.partial(self._serve, name), '127.0.0.1', 0)
            self._servers.append(server)
            self.urls.append(f'ws://127.0.0.1:{server.sockets[0].getsockname()[1]}/ws')

    def close(self) -> None:
        for server in self._servers:
            server.close()
        self.reset()

    def admit(self, nodes: Collection[str]) -> None:
        """Resets new connections to all other nodes."""
        self._admitted = nodes

    def reset(self) -> None:
        """Resets the open connections."""
        for connection in self._connections:
            connection.reset()
        self._connections.clear()

    def outage(self) -> None:
        """Resets the open connections and all new ones."""
        self.admit(())
        self.reset()

    async def await_refusals(self, attempts: int) -> None:
        """Returns once that many connections were not admitted."""
        for _ in range(attempts):
            await self._refused.acquire()

    def restore(self) -> None:
        """Admits new connections to all nodes, and ends a pause."""
        self.admit(self._nodes)
        self._flowing.set()

    def throttle(self) -> None:
        """All connections pass 64 kbit/s in each direction."""
        self._is_slow = True

    def pause(self) -> None:
        """No connection is read from, so the node's queue fills up."""
        self._flowing.clear()

    async def divert(self, address: Address, attempts: int) -> None:
        """Leads the next connections to another address, and returns after the last of them."""
        self._detour = address
        self.restore()
        for _ in range(attempts):
            await self._diverted.acquire()
        self._detour = None

    def silence(self) -> None:
        """The open connections stay open, but pass nothing, not even their end."""
        for connection in self._connections:
            connection.passes_requests = connection.passes_responses = False

    def drop_responses(self) -> None:
        """The open connections pass data only from the client to the node."""
        for connection in self._connections:
            connection.passes_responses = False

    def stall(self) -> None:
        """The next connection is accepted, but never answered."""
        self._stalls += 1

    async def _serve(self, node: str, from_client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
        connection = _Connection([to_client])
        self._connections.add(connection)
        if node not in self._admitted:
            connection.reset()
            self._refused.release()
        elif self._stalls:
            self._stalls -= 1
            await self._copy(from_client, to_client, lambda: False)
        else:
            if self._detour:
                self._diverted.release()
            try:
                from_node, to_node = await asyncio.open_connection(*(self._detour or self._nodes[node]))
            except OSError:
                connection.reset()
                return
            self.latest_node = node
            connection.sockets.append(to_node)
            await asyncio.gather(
                self._copy(from_client, to_node, lambda: connection.passes_requests),
                self._copy(from_node, to_client, lambda: connection.passes_responses))

    async def _copy(self, source: asyncio.StreamReader, target: asyncio.StreamWriter, passes: Callable[[], bool]) -> None:
        with contextlib.suppress(OSError):
            while data := await source.read(65536):
                await self._flowing.wait()
                if passes():
                    await self._write(target, data)
        if passes():
            target.close()

    async def _write(self, target: asyncio.StreamWriter, data: bytes) -> None:
        size = _SLOW_BYTES_PER_SECOND // 2 if self._is_slow else len(data)
        for part in (data[start:start + size] for start in range(0, len(data), size)):
            target.write(part)
            await target.drain()
            if self._is_slow:
                await asyncio.sleep(len(part) / _SLOW_BYTES_PER_SECOND)
