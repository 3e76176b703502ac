"""Three daemons in one cluster, with an application on each."""

import concurrent.futures
import pathlib
import subprocess

import pytest

from e2e.cluster.nodes import Home, HomeNode, cluster_port

_suites = pathlib.Path(__file__).resolve().parents[1]


def pytest_collection_modifyitems(items):
    """The tests that share three nodes run last, because those nodes use CPU time until the session ends."""
    items.sort(key=lambda item: 'nodes' in item.fixturenames)


@pytest.fixture(scope='session')
def home():
    made = Home()
    yield made
    made.remove()


@pytest.fixture(scope='session')
def tool_server():
    """The address of a server with tools, which speaks the Model Context Protocol by the official SDK."""
    with subprocess.Popen(['node', _suites / 'js/agents/tools.mjs'], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        yield process.stdout.readline().strip()
        process.stdin.close()


@pytest.fixture(scope='session')
def nodes(home, tool_server):
    """The nodes by their names. Those that are to join the first one are started before it; the third one has a server with tools."""
    port = cluster_port()
    first = f'localhost:{port}'
    servers = {f'agents__servers__{name}__url': f'{tool_server}/{path}' for name, path in (('sdk', 'mcp'), ('older', 'older'))}
    third = HomeNode(home, 'c', first, agents__servers__sdk__realm='realm1', agents__servers__older__realm='realm1', **servers)
    nodes = {'b': HomeNode(home, 'b', first), 'c': third, 'a': HomeNode(home, 'a')}
    try:
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(HomeNode.start, nodes.values()))
        assert nodes['a'].address('cluster')[1] == port, 'somebody else has taken the ports'
        yield nodes
    finally:
        for node in nodes.values():
            node.__exit__()


@pytest.fixture(scope='session')
def applications(nodes):
    """autobahn-js as callee on the first node, wampy as subscriber on the third; tests are Autobahn on the second."""
    processes = []
    try:
        for program, node in (('callee', 'a'), ('subscriber', 'c')):
            processes.append(subprocess.Popen(
                ['node', '--no-deprecation', _suites / 'js/cluster' / f'{program}.mjs', nodes[node].url],
                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        for process in processes:
            assert process.stdout.readline() == 'ready\n', f'{process.args} did not begin'
        yield
    finally:
        for process in processes:
            process.stdin.close()
            process.wait(60)
            process.stdout.close()


@pytest.fixture(autouse=True, params=[None], ids=['three-nodes/ws/-'])
def combination():
    """Only a name for the report."""
