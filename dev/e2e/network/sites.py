"""Clusters on hosts of their own, with bridges between them."""

import concurrent.futures
import contextlib
import json
import time

from e2e.network.work import LOST, administration, answer, make_operator  # before anything else of Autobahn: it chooses the framework
from e2e.python.asyncio_session import run
from e2e.network.cluster import AGREEMENT_DEADLINE, converged
from e2e.network.hosts import CLUSTER_PORT, REALM, Host, Network, command
from harness.toolchain import jdk

HTTP_PORT = 18080
DURABLE = 'durable.'  # what topics on disk begin with
USER, PASSWORD = 'site', 'open sesame'
SHARED_REALM = {
    'uri': REALM,
    'authmethods': ['anonymous', 'wampcra', 'cryptosign'],
    'event_history': [{'uri': DURABLE, 'match': 'prefix', 'durable': True}],
    'users': [{'username': USER, 'password': PASSWORD}],
    'sources': [{'usernames': ['anonymous'], 'authmethod': 'anonymous'}, *({'usernames': 'all', 'authmethod': it} for it in ('wampcra', 'cryptosign'))],
    'grants': [{'permissions': ['wamp.publish', 'wamp.subscribe', 'wamp.call', 'wamp.register'], 'roles': 'all', 'uri': '', 'match': 'prefix'}],
}


def until(holds, what, deadline=AGREEMENT_DEADLINE):
    """Waits for a condition; returns how many seconds that took."""
    begun = time.monotonic()
    while not holds():
        assert time.monotonic() < begun + deadline, f'not within {deadline:.0f} s: {what}'
        time.sleep(0.1)
    return time.monotonic() - begun


def ask(host, procedure, *args):
    """Calls as an administrator."""
    return _answers(host, procedure, [args])[0]


def ask_each(host, procedure, arguments):
    """Calls for each argument, in one session."""
    _answers(host, procedure, zip(arguments))


def _answers(host, procedure, calls):
    results = []

    async def call():
        async with administration(host) as administrator:
            for args in calls:
                results.extend((await answer(administrator, f'starling.{procedure}', *args)).results)
    run(call())
    return results


def heap_megabytes(host):
    """What is left after a full collection."""
    return int(command(jdk().with_name('jcmd'), str(host.process.pid), 'GC.class_histogram').stdout.split()[-1]) / 1e6


class Site:
    """A cluster, whose nodes have its name and a number."""

    def __init__(self, network, name, size):
        self.name, self.names = name, [f'{name}{number + 1}' for number in range(size)]
        for each in self.names:
            network.add(each)
        addresses = [network.address(each) for each in self.names]
        self.urls = [f'ws://{address}:{HTTP_PORT}/ws' for address in addresses]
        self.hosts = [Host(network, each, [f'{address}:{CLUSTER_PORT}' for address in addresses]) for each in self.names]
        for host, address in zip(self.hosts, addresses):
            host.settings.update({'cluster.name': name, 'listeners.http.bind': f'{address}:{HTTP_PORT}', 'realms': json.dumps([SHARED_REALM])})

    def is_whole(self):
        try:
            return all([node['state'] for node in ask(host, 'cluster.status')['nodes']] == ['up'] * len(self.hosts) for host in self.hosts)
        except LOST:  # it does not know the administrator yet
            return False

    def bridge_to(self, urls, **shared):
        """Loads a bridge, and waits until it is open."""
        realm = {'uri': REALM, 'authid': USER, 'password': PASSWORD, **shared}
        ask(self.hosts[0], 'bridge.load', {'name': 'bridge', 'urls': urls, 'realms': [realm]})
        self.holder()

    def holder(self):
        """Waits until the bridge is open; returns its node."""
        found = []

        def is_open():
            running = [host for host in self.hosts if host.process.poll() is None]
            found.extend(host for host in running for row in ask(host, 'bridge.status')
                         if (row['state'], row['node']) == ('open', host.name))
            return found
        try:
            until(is_open, f'the bridge of {self.name} is open')
        except AssertionError as late:
            running = [host for host in self.hosts if host.process.poll() is None]
            raise AssertionError('\n'.join(f"{ask(host, 'bridge.status')}\n{host.log()[-2000:]}" for host in running)) from late
        return found[0]


@contextlib.contextmanager
def sites(**sizes):
    """Gives a network and clusters of these names and sizes that run in it."""
    with contextlib.ExitStack() as opened:
        network = Network('edge')
        opened.callback(network.remove)
        made = [Site(network, name, size) for name, size in sizes.items()]
        hosts = [host for site in made for host in site.hosts]
        for host in hosts:
            opened.callback(host.__exit__)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Host.start, hosts))
        for site in made:
            run(make_operator(site.hosts[0]))
            run(converged(site.hosts[0], site.hosts))
            until(site.is_whole, f'links between the nodes of {site.name}')
        yield network, *made
