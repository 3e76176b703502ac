"""Machines for servers to run on: each has a network namespace and a disk of its own, which forgets what was not synced when power is cut."""

import concurrent.futures
import contextlib
import ctypes
import fcntl
import os
import shutil
import struct

from e2e.network.hosts import FILLER, Network, command

CLONE_NEWNET = 0x4000_0000
EXT4_SHUTDOWN, WITHOUT_FLUSHING = 0x8004_587D, 2
DISK_BYTES = 4 << 30  # of which only what is written takes room


class Switch(Network):
    """A network whose hosts hold on to no mounts, and which this process can look into."""

    def _file(self, host):
        return f'/run/netns/{self._namespace(host)}'

    def on(self, host):
        """What stands before a command that is to run on a host."""
        return ['nsenter', f'--net={self._file(host)}']

    def within(self, host, connect):
        """Returns a connection that is made on a host, so that no split comes between a client and its server."""
        def enter():
            with open(self._file(host), 'rb') as namespace:
                if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET):
                    raise OSError(ctypes.get_errno(), f'cannot enter the network of {host}')
            return connect()

        with concurrent.futures.ThreadPoolExecutor(1) as thread:  # it stays there
            return thread.submit(enter).result()


class Disk:
    """ext4 in a file. Left to itself, it writes nothing that is younger than half a minute."""

    def __init__(self, path):
        self.path, self._image = path, path.with_suffix('.image')
        self.path.mkdir()
        with open(self._image, 'xb') as image:
            image.truncate(DISK_BYTES)
        command('mkfs.ext4', '-q', '-m', '0', '-N', '4096', '-J', 'size=16', str(self._image))
        self._mount()

    def _mount(self):
        command('mount', '-o', 'loop,commit=600,noauto_da_alloc', str(self._image), str(self.path))

    def lose_power(self):
        """Stops the file system without another write, and mounts what is in the image. Nobody has a file open."""
        root = os.open(self.path, os.O_RDONLY | os.O_DIRECTORY)
        try:
            if os.fstat(root).st_dev == self._image.stat().st_dev:
                raise OSError(f'{self._image} is not mounted at {self.path}')  # it would stop the disk that the image is on
            fcntl.ioctl(root, EXT4_SHUTDOWN, struct.pack('I', WITHOUT_FLUSHING))
        finally:
            os.close(root)
        command('umount', str(self.path))
        self._mount()

    def forgets(self):
        """Tries whether a power cut takes what was not synced, and nothing else."""
        probe = self.path / 'probe'
        with open(probe, 'wb', buffering=0) as file:
            file.write(b'synced')
            os.fsync(file.fileno())
            file.write(b', and not')
        self.lose_power()
        return probe.read_bytes() == b'synced'

    @contextlib.contextmanager
    def full(self):
        filler = self.path / FILLER
        with open(filler, 'wb') as file:
            step = shutil.disk_usage(self.path).free
            while step >= 1024:
                try:
                    os.posix_fallocate(file.fileno(), os.fstat(file.fileno()).st_size, step)
                except OSError:
                    step //= 2
        yield
        filler.unlink()

    def remove(self):
        command('umount', str(self.path), check=False)


class Machine:
    """A host at a switch, with a disk in a folder."""

    def __init__(self, name, switch, folder):
        self.name, self.switch = name, switch
        switch.add(name)
        self.address = switch.address(name)
        self.disk = Disk(folder / name)
        self.log_file = folder / f'{name}.log'

    def command(self, *arguments):
        return [*self.switch.on(self.name), *arguments]

    def within(self, connect):
        return self.switch.within(self.name, connect)
