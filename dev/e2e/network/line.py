"""A long line between some hosts and the others. Not all kernels can delay packets, so a process carries each one from end to end."""

import collections
import errno
import fcntl
import os
import random
import select
import struct
import subprocess
import sys
import time

TUNSETIFF, IFF_TAP, IFF_NO_PI = 0x400454CA, 0x0002, 0x1000
ENDS = 'near-end', 'far-end'


class Line:
    """``round_trip`` is in seconds, and ``loss`` the share of packets that do not arrive, in each direction."""

    def __init__(self, network, far_hosts, round_trip, loss):
        self._loss = loss
        self._carrier = subprocess.Popen(
            [*network.inside('switch'), sys.executable, __file__, str(round_trip / 2)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.mend()
        network.moves_behind(*ENDS, far_hosts)

    def _loses(self, share):
        """Returns how many packets were carried and lost so far."""
        print(share, file=self._carrier.stdin, flush=True)
        return tuple(map(int, self._carrier.stdout.readline().split()))

    def cut(self):
        """Nobody is told: packets just do not arrive. Returns how many were carried and lost before."""
        return self._loses(1)

    def mend(self):
        self._loses(self._loss)

    def remove(self):
        self._carrier.communicate()


def _tap(name):
    device = os.open('/dev/net/tun', os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack('16sH', name.encode(), IFF_TAP | IFF_NO_PI))
    return device


def _deliver(end, packet):
    try:
        os.write(end, packet)
    except OSError as error:
        if error.errno != errno.EIO:  # The two ends are brought up one after the other, and an end that is down refuses packets.
            raise


def carry(delay):
    """Each line of the standard input is the share to lose from then on; ends with it."""
    near, far = map(_tap, ENDS)
    under_way = collections.deque()
    loss = carried = lost = 0
    while True:
        wait = max(0, under_way[0][0] - time.monotonic()) if under_way else None
        for ready in select.select([near, far, sys.stdin], [], [], wait)[0]:
            if ready is not sys.stdin:
                under_way.append((time.monotonic() + delay, far if ready == near else near, os.read(ready, 65536)))
            elif order := sys.stdin.readline():
                loss = float(order)
                print(carried, lost, flush=True)
            else:
                return
        while under_way and under_way[0][0] <= time.monotonic():
            _, end, packet = under_way.popleft()
            if random.random() < loss:
                lost += 1
            else:
                carried += 1
                _deliver(end, packet)


if __name__ == '__main__':
    carry(float(sys.argv[1]))
