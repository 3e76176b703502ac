"""Three nodes on hosts of their own."""

import concurrent.futures
import os

import pytest

from e2e.python.asyncio_session import run  # before anything else of Autobahn: it chooses the framework
from e2e.network.cluster import Cluster, converged
from e2e.network.hosts import CLUSTER_PORT, Host, Network
from e2e.network.work import make_operator

NAMES = ['a', 'b', 'c']
CLIENT_PAUSE = 0 if 'STARLING_TROUBLE_SECONDS' in os.environ else 0.05  # Without it, clients use all CPU while a test waits.


@pytest.fixture(scope='session')
def seconds():
    """How long a network is in trouble."""
    return float(os.environ.get('STARLING_TROUBLE_SECONDS', '3'))


@pytest.fixture(scope='session')
def network():
    made = Network('e2e')
    try:
        for name in NAMES:
            made.add(name)
        yield made
    finally:
        made.remove()


@pytest.fixture(scope='session')
def hosts(network):
    others = [f'{network.address(name)}:{CLUSTER_PORT}' for name in NAMES]
    made = [Host(network, name, others) for name in NAMES]
    try:
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Host.start, made))
        yield made
    finally:
        for host in made:
            host.__exit__()


@pytest.fixture(scope='session')
def cluster(hosts, network):
    run(make_operator(hosts[0]))
    run(converged(hosts[0], hosts))
    return Cluster(hosts, network, CLIENT_PAUSE)
