"""A long line between sites. Not all kernels can delay packets, so a process carries each one from end to end."""

import errno
import fcntl
import heapq
import itertools
import json
import os
import random
import select
import struct
import subprocess
import sys
import time
from collections.abc import Sequence
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from e2e.network.hosts import Network

TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x400454CA, 0x0002, 0x1000

Delays = Sequence[Sequence[float]]
"""The seconds that a packet takes from each site to each other site."""


class Line:
    """Each site is a list of hosts. `loss` is the share of packets that are dropped, and `jitter` the most that a delay grows, as a share."""

    def __init__(self, network: 'Network', sites: Sequence[Sequence[str]], delays: Delays, loss: float, jitter: float = 0) -> None:
        self._loss = loss
        self._carrier = subprocess.Popen(
            [*network.inside('switch'), sys.executable, __file__, json.dumps([delays, jitter])], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.mend()
        for number, hosts in enumerate(sites):
            network.moves_behind(_end(number), hosts)

    def _loses(self, share: float) -> tuple[int, int]:
        """Returns how many packets were carried and lost so far."""
        assert self._carrier.stdout
        print(share, file=self._carrier.stdin, flush=True)
        carried, lost = map(int, self._carrier.stdout.readline().split())
        return carried, lost

    def cut(self) -> tuple[int, int]:
        """Drops all packets silently. Returns how many were carried and lost before."""
        return self._loses(1)

    def mend(self) -> None:
        self._loses(self._loss)

    def remove(self) -> None:
        self._carrier.communicate()


def _end(site: int) -> str:
    return f'end{site}'


def _tap(name: str) -> int:
    device = os.open('/dev/net/tun', os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack('16sH', name.encode(), IFF_TAP | IFF_NO_PI))
    return device


class _Carrier:
    """An Ethernet switch with one port per site. Jitter does not reorder the packets between two sites."""

    def __init__(self, delays: Delays, jitter: float) -> None:
        self._delays, self._jitter = delays, jitter
        self._ends = [_tap(_end(site)) for site in range(len(delays))]
        self._site_by_address: dict[bytes, int] = {}
        self._last_arrival: dict[tuple[int, int], float] = {}
        self._under_way: list[tuple[float, int, int, bytes]] = []
        self._numbers = itertools.count()
        self._loss = 0.0
        self._carried = self._lost = 0

    def run(self) -> None:
        """Each line of the standard input is the share of packets to drop from then on. Returns at the end of the input."""
        orders = sys.stdin.fileno()
        while True:
            wait = max(0, self._under_way[0][0] - time.monotonic()) if self._under_way else None
            for ready in select.select([*self._ends, orders], [], [], wait)[0]:
                if ready != orders:
                    self._accept(self._ends.index(ready), os.read(ready, 65536))
                elif order := sys.stdin.readline():
                    self._loss = float(order)
                    print(self._carried, self._lost, flush=True)
                else:
                    return
            while self._under_way and self._under_way[0][0] <= time.monotonic():
                _, _, site, packet = heapq.heappop(self._under_way)
                self._deliver(site, packet)

    def _accept(self, source: int, packet: bytes) -> None:
        self._site_by_address[packet[6:12]] = source
        known = self._site_by_address.get(packet[:6])
        for target in range(len(self._ends)) if known is None else [known]:
            if target != source:
                due = time.monotonic() + self._delays[source][target] * random.uniform(1, 1 + self._jitter)
                arrival = self._last_arrival[source, target] = max(due, self._last_arrival.get((source, target), 0))
                heapq.heappush(self._under_way, (arrival, next(self._numbers), target, packet))

    def _deliver(self, site: int, packet: bytes) -> None:
        if random.random() < self._loss:
            self._lost += 1
            return
        self._carried += 1
        try:
            os.write(self._ends[site], packet)
        except OSError as error:
            if error.errno != errno.EIO:  # The ends are brought up one after the other, and an end that is down refuses packets.
                raise


if __name__ == '__main__':
    _Carrier(*json.loads(sys.argv[1])).run()
