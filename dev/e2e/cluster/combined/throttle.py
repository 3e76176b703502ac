"""Proxies that limit the speed of the connections between nodes."""

import asyncio
import collections
import contextlib
import dataclasses
import functools
import os
import pathlib
import socket
import time
from collections.abc import Callable

from e2e.cluster.combined.addresses import Port

BUFFER_BYTES = 64 * 1024
"""Small buffers keep the backlog in the sending node."""
TURN_SECONDS = 0.01
BUSY_SHARE = 0.25
"""A line counts as busy above this share of its speed, because a loaded machine may not reach the whole."""


class _Line:
    """One direction of a node's network, which its connections use in turn. A rate of 0 is no limit."""

    def __init__(self, bytes_per_second: int) -> None:
        self.turn_bytes = int(bytes_per_second * TURN_SECONDS) or BUFFER_BYTES
        self._rate = bytes_per_second
        self._free_at = 0.0
        self._carried: collections.Counter[int] = collections.Counter()

    async def carry(self, size: int) -> None:
        if self._rate:
            now = time.monotonic()
            self._carried[int(now)] += size
            self._free_at = max(self._free_at, now - TURN_SECONDS) + size / self._rate
            if self._free_at > now:
                await asyncio.sleep(self._free_at - now)

    def busy_seconds(self) -> list[int]:
        return [second for second, size in self._carried.items() if size >= BUSY_SHARE * self._rate]


@dataclasses.dataclass
class _SlowNode:
    host: str
    pid: int
    inward: _Line
    outward: _Line
    own_ports: set[int]


class Throttle:
    """A connection uses the lines of the node that has accepted it, unless one of its ends is the slow node."""

    def __init__(self, bytes_per_second: int) -> None:
        self._rate = bytes_per_second
        self._servers: list[asyncio.Server] = []
        self._lines: dict[str, tuple[_Line, _Line]] = {}
        self._slow: _SlowNode | None = None

    async def open(self, hosts: list[str]) -> None:
        """Forwards each host's port THROTTLE to its port CLUSTER."""
        for host in hosts:
            self._lines[host] = _Line(self._rate), _Line(self._rate)
            listener = socket.create_server((host, Port.THROTTLE))
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, BUFFER_BYTES)
            self._servers.append(await asyncio.start_server(functools.partial(self._forward, host), sock=listener))

    async def slow_down(self, host: str, pid: int, bytes_per_second: int) -> None:
        self._slow = _SlowNode(host, pid, _Line(bytes_per_second), _Line(bytes_per_second), _ports_to_proxies(pid))

    async def recover(self) -> None:
        self._slow = None

    async def busy_seconds(self) -> set[tuple[str, int]]:
        return {(host, second) for host, lines in self._lines.items() for line in lines for second in line.busy_seconds()}

    def _lines_of(self, host: str, peer_port: int) -> tuple[_Line, _Line]:
        """Returns the line towards the host, and the line back."""
        if self._slow and self._slow.host == host:
            return self._slow.inward, self._slow.outward
        if self._slow and peer_port in self._slow.own_ports:
            return self._slow.outward, self._slow.inward
        return self._lines[host]

    async def _forward(self, host: str, from_peer: asyncio.StreamReader, to_peer: asyncio.StreamWriter) -> None:
        with contextlib.closing(to_peer), contextlib.suppress(OSError):
            if self._slow:
                self._slow.own_ports = _ports_to_proxies(self._slow.pid)
            _, port = to_peer.get_extra_info('peername')
            from_node, to_node = await asyncio.open_connection(host, Port.CLUSTER)
            with contextlib.closing(to_node):
                to_node.get_extra_info('socket').setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, BUFFER_BYTES)
                to_peer.get_extra_info('socket').setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                await asyncio.gather(
                    _copy(from_peer, to_node, lambda: self._lines_of(host, port)[0]), _copy(from_node, to_peer, lambda: self._lines_of(host, port)[1]))


async def _copy(source: asyncio.StreamReader, sink: asyncio.StreamWriter, line: Callable[[], _Line]) -> None:
    with contextlib.suppress(OSError):
        while chunk := await source.read(line().turn_bytes):
            await line().carry(len(chunk))
            sink.write(chunk)
            await sink.drain()
    with contextlib.suppress(OSError):
        sink.write_eof()


def _ports_to_proxies(pid: int) -> set[int]:
    """All nodes connect from the same loopback address, so only the kernel knows which connections a node has opened."""
    files = set()
    for descriptor in pathlib.Path(f'/proc/{pid}/fd').iterdir():
        with contextlib.suppress(FileNotFoundError):
            files.add(os.readlink(descriptor))
    rows = (line.split() for table in pathlib.Path(f'/proc/{pid}/net').glob('tcp*') for line in table.read_text(encoding='ascii').splitlines()[1:])
    return {int(row[1][-4:], 16) for row in rows if row[2].endswith(f':{Port.THROTTLE:04X}') and f'socket:[{row[9]}]' in files}
