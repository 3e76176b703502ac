"""Three containers with the configuration of docker/compose.yaml find each other, are split and heal, and are restarted one by one."""

import asyncio
import contextlib
import json
import os
import re
import subprocess
import sys
import uuid

import pytest

from e2e.python import asyncio_session as autobahn  # before anything else of Autobahn: it chooses the framework
from e2e.python.peer import Peer, uri
from e2e.containers.podman import DEADLINE, QUICK_START, ROOT, Container, podman
from harness.polling import until

pytestmark = pytest.mark.usefixtures('image')
SECRET = 'STARLING__CLUSTER__SECRET=for-the-network-of-this-test'


class Node(Container):
    """One of those that `docker compose up` starts: all have the name of their service."""

    def __init__(self, network):
        super().__init__(
            f'--network={network}', '--network-alias=node', f'--volume={ROOT}/docker/compose-node.yaml:/etc/starling/starling.yaml:ro',
            f'--env={SECRET}', '--publish=127.0.0.1::18080', *QUICK_START)

    def members(self):
        """The states of all nodes, as this one sees them."""
        status = self.starling('cluster', 'status', '--json', check=False)
        return sorted(node['state'] for node in json.loads(status.stdout)['nodes']) if status.returncode == 0 else []

    def await_members(self, *states):
        until(lambda: self.members() == list(states), f'nodes that are {states}', DEADLINE, pause=2)

    # --- what Peer wants to know

    wait, defer = staticmethod(autobahn.wait), staticmethod(autobahn.defer)

    async def open(self, peer, _transport, serializer, realm):
        host, port = podman('port', self.name, '18080').strip().split(':')
        await autobahn.open_websocket(peer, (host, int(port)), serializer, realm)


@pytest.fixture(scope='module')
def network():
    name = f'starling-e2e-{uuid.uuid4().hex[:8]}'
    podman('network', 'create', name)
    yield name
    podman('network', 'rm', '--force', name, check=False)


@pytest.fixture(scope='module')
def nodes(network, image):
    with contextlib.ExitStack() as opened:
        started = [opened.enter_context(Node(network)) for _ in range(3)]
        for node in started:
            node.await_ready()
        yield started


def test_the_nodes_find_each_other_by_the_name_of_the_service(nodes):
    for node in nodes:
        node.await_members('up', 'up', 'up')


def test_a_split_heals(nodes, network):
    podman('network', 'disconnect', network, nodes[2].name)
    nodes[0].await_members('down', 'up', 'up')

    podman('network', 'connect', '--alias=node', network, nodes[2].name)

    nodes[0].await_members('up', 'up', 'up')


def test_a_rolling_restart_fails_no_call_of_clients_on_other_nodes(nodes):
    async def case():
        procedure = uri('answered')
        for restarted in nodes[1:]:
            callee, caller = await Peer.connect(nodes[0], 'ws', 'cbor'), await Peer.connect(nodes[0], 'ws', 'cbor')
            other = await Peer.connect(restarted, 'ws', 'cbor')
            await callee.register(procedure, lambda *_: 'here', invoke='roundrobin')
            await other.register(procedure, lambda *_: 'there', invoke='roundrobin')
            answers = set()
            while answers != {'here', 'there'}:
                answers.add((await caller.call(procedure))[0][0])

            restart = asyncio.create_task(asyncio.to_thread(podman, 'restart', '--time=10', restarted.name))
            calls = 0
            while not restart.done():
                assert (await caller.call(procedure))[0][0] in answers
                calls += 1

            await restart
            assert calls > 0
            await asyncio.to_thread(restarted.await_ready)
            await callee.end()
            await caller.end()

    autobahn.run(case())


def test_the_example_services_work_together(nodes):
    """They run here and not in images of others, which the tests do not pull."""
    here = ROOT / 'dev/e2e/js/target'
    here.mkdir(exist_ok=True)
    service = here / 'time.mjs'  # where its libraries are found
    service.write_text((ROOT / 'docker/examples/time.mjs').read_text())
    environment = {**os.environ, 'STARLING_URL': f"ws://{podman('port', nodes[0].name, '18080').strip()}/ws"}

    async def case():
        inbox = await (await Peer.connect(nodes[1], 'ws', 'cbor')).inbox('com.example.clock')
        event, = await inbox.take(1, DEADLINE)
        assert re.fullmatch(r'\d{4}-\d\d-\d\dT[\d:.]+Z', event.args[0])

    programs = [subprocess.Popen([*command], env=environment, stdout=subprocess.DEVNULL) for command in (
        ('node', '--no-deprecation', '--experimental-websocket', service), (sys.executable, ROOT / 'docker/examples/clock.py'))]
    try:
        autobahn.run(case())
    finally:
        for program in programs:
            program.kill()
            program.wait()
