"""The official SDKs of the Model Context Protocol with a cluster: as agents, and as a server with tools."""

import json
import pathlib
import subprocess

from e2e.python import asyncio_session as autobahn  # before anything else of Autobahn: it chooses the framework
import pytest
from test_cluster import answer, joined
from harness.node import Node
from harness.toolchain import java

pytestmark = pytest.mark.usefixtures('applications')
SUITES = pathlib.Path(__file__).resolve().parents[1]
TOOL = 'e2e_cluster_js_shout'


@pytest.fixture
def url(nodes):
    """Where agents find the second node, when it knows the callee, which is on the first one."""
    async def known():
        async with joined(nodes['b']) as [caller]:
            await answer(caller, 'starling.procedure.describe', 'e2e.cluster.js.shout')

    autobahn.run(known())
    host, port = nodes['b'].address('http')
    return f'http://{host}:{port}/mcp/realm1'


def output(*command):
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.mark.parametrize('version', ['2026-07-28', 'legacy'])
def test_typescript_lists_and_calls_tools_of_another_node(url, version):
    found = json.loads(output('node', SUITES / 'js/agents/agent.mjs', url, version, TOOL, '{"text": "hello"}'))
    assert found['tool']['description'] == 'Says it louder.'
    assert found['tool']['inputSchema']['required'] == ['text']
    assert found['result']['structuredContent'] == {'said': 'HELLO'}


@pytest.mark.parametrize('version', ['2026-07-28', 'legacy'])
def test_typescript_accepts_tools_with_unusual_schemas(nodes: dict[str, Node], url: str, version: str) -> None:
    output('node', SUITES / 'js/agents/schemas.mjs', nodes['b'].url, url, version)


@pytest.mark.long
def test_java_lists_and_calls_tools_of_another_node(url):
    jars = SUITES / 'target/java-agent'
    lines = output(*java('-cp', jars / '*', SUITES / 'java-agent/Agent.java', url, TOOL, 'hello')).splitlines()
    assert lines.count(TOOL) == 2
    assert lines.count('{said=HELLO}') == 2


@pytest.mark.parametrize('server', ['sdk', 'older'])
def test_tools_of_another_server_are_procedures_of_all_nodes(nodes, server):
    async def case():
        async with joined(nodes['a'], nodes['b']) as callers:
            for caller in callers:
                assert await answer(caller, f'mcp.{server}.add', 1, 2) == ([], {'sum': 3})

    autobahn.run(case())


@pytest.mark.parametrize('version', ['2026-07-28', 'legacy'])
def test_agents_get_the_original_results_of_imported_tools_and_callers_get_values(nodes, url, tool_server, version):
    async def case():
        async with joined(nodes['b']) as [caller]:
            for server in ('sdk', 'older'):
                await answer(caller, 'starling.procedure.describe', f'mcp.{server}.error')  # the last tool
                assert await answer(caller, f'mcp.{server}.structured_image') == ([b'\x89PNG\r\n\x1a\n'], {'width': 1})

    autobahn.run(case())
    output('node', SUITES / 'js/agents/compare.mjs', f'{tool_server}/mcp', url, version)
