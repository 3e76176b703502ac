"""Hosts of their own for the nodes of a cluster: network namespaces, joined by a bridge in another one. Nothing in them reaches this machine's network."""

import contextlib
import itertools
import os
import shutil
import subprocess
import sys

from harness.node import Node

CLUSTER_PORT = 18086
REALM = 'e2e.network'
FILLER = 'filler'


def command(*arguments, check=True):
    return subprocess.run(arguments, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=check)


def unavailable():
    """Why hosts cannot be made here, or None."""
    for tool in ('ip', 'iptables'):
        if not shutil.which(tool):
            return f'no {tool}'
    network = Network('try')
    try:
        network.add('a')
        network.loses('a', network.everybody, 0.5)
    except subprocess.CalledProcessError as failure:
        return f'no network namespaces: {failure.stderr.strip()}'
    finally:
        network.remove()
    return None


class Network:
    """A switch and the hosts at it, with addresses that are for examples and that nobody routes."""

    everybody = '192.0.2.0/24'

    def __init__(self, name):
        self._prefix = f'starling-{name}-{os.getpid()}'
        self._hosts = {}

    def _namespace(self, host):
        return f'{self._prefix}-{host}'

    def _ip(self, host, *arguments):
        command('ip', '-netns', self._namespace(host), *arguments)

    def _make(self, host):
        command('ip', 'netns', 'add', self._namespace(host))
        self._ip(host, 'link', 'set', 'lo', 'up')

    def add(self, host):
        if not self._hosts:
            self._hosts['switch'] = None
            self._make('switch')
            self._ip('switch', 'link', 'add', 'bridge', 'type', 'bridge')
            self._ip('switch', 'link', 'set', 'bridge', 'up')
        self._hosts[host] = f'192.0.2.{len(self._hosts)}'
        self._make(host)
        port = f'to-{host}'
        self._ip(host, 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', port, 'netns', self._namespace('switch'))
        self._ip('switch', 'link', 'set', port, 'master', 'bridge', 'up')
        self._ip(host, 'address', 'add', f'{self._hosts[host]}/24', 'dev', 'eth0')
        self._ip(host, 'link', 'set', 'eth0', 'up')

    def moves_behind(self, device, hosts):
        """Gives these hosts a switch of their own, so that they reach the others only through this device."""
        switch = f'at-{device}'
        self._ip('switch', 'link', 'add', 'name', switch, 'up', 'type', 'bridge')
        for port in (device, *(f'to-{host}' for host in hosts)):
            self._ip('switch', 'link', 'set', 'dev', port, 'master', switch, 'up')

    def address(self, host):
        return self._hosts[host]

    def inside(self, host):
        """What stands before a command that is to run on a host."""
        return ['ip', 'netns', 'exec', self._namespace(host)]

    def remove(self):
        for host in self._hosts:
            command('ip', 'netns', 'delete', self._namespace(host), check=False)

    # --- trouble

    def loses(self, host, sender, share):
        """A host does not get this share of the packets from an address."""
        chance = [] if share == 1 else ['-m', 'statistic', '--mode', 'random', '--probability', str(share)]
        command(*self.inside(host), 'iptables', '--wait', '-A', 'INPUT', '-s', sender, *chance, '-j', 'DROP')

    def separates(self, some, others):
        """None of these hosts hears any of the others, nor the other way round."""
        for one, other in itertools.product(some, others):
            self.loses(one, self.address(other), 1)
            self.loses(other, self.address(one), 1)

    def repair(self):
        for host in list(self._hosts)[1:]:
            command(*self.inside(host), 'iptables', '--wait', '-F', 'INPUT')


class Host(Node):
    """A node on a host of its own. Its clients come through a Unix socket, which no network is between."""

    def __init__(self, network, name, others):
        super().__init__()
        self.name, self.network, self.wrapper = name, network, network.inside(name)
        self.settings = {
            'node.name': name,
            'cluster.name': 'network',
            'cluster.secret': 'for-the-hosts-of-this-test',
            'cluster.join': f"[{', '.join(others)}]",
            'security.pbkdf-iterations': '5000',
            'security.argon-memory': '1MiB',
            'listeners.cluster.bind': f'{network.address(name)}:{CLUSTER_PORT}',
            'listeners.http.bind': '127.0.0.1:0',
            'listeners.admin-http.bind': '127.0.0.1:0',
            'listeners.raw-tcp.enabled': 'false',
            'listeners.raw-unix.bind': str(self.directory / 'raw.sock'),
            'realms': f'[{{uri: {REALM}, security_enabled: false}}]',
        }

    @contextlib.contextmanager
    def small_disk(self, megabytes=64):
        """Has the data on a disk of its own, which can be filled, until the block ends. The node does not run before and after."""
        elsewhere = self.directory / 'elsewhere'
        self.data.rename(elsewhere)
        self.data.mkdir()
        command('mount', '-t', 'tmpfs', '-o', f'size={megabytes}m', 'tmpfs', str(self.data))
        try:
            shutil.copytree(elsewhere, self.data, dirs_exist_ok=True)
            yield
        finally:
            if self.process.poll() is None:
                self.kill()
            shutil.rmtree(elsewhere)
            shutil.copytree(self.data, elsewhere, ignore=shutil.ignore_patterns(FILLER))
            command('umount', str(self.data))
            self.data.rmdir()
            elsewhere.rename(self.data)

    def fill_disk(self):
        with contextlib.suppress(OSError), open(self.data / FILLER, 'wb', buffering=0) as filler:
            while True:
                filler.write(bytes(4096))

    def make_room(self):
        (self.data / FILLER).unlink()

    def token(self):
        return (self.data / 'bootstrap-token').read_text(encoding='utf-8').strip()


if __name__ == '__main__':
    reason = unavailable()
    print(reason or 'hosts can be made')
    sys.exit(reason is not None)
