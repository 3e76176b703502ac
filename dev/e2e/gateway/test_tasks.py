"""Tasks with clients that we did not write: Chromium's EventSource, and the official SDK for MCP tasks."""

import subprocess

import pytest

from conftest import HERE, Market

API = {
    'id': 'jobs',
    'realm_uri': 'jobs',
    'versions': {'1': {'base_path': '/jobs', 'paths': {'/answers': {'post': {'action': {'type': 'wamp_task', 'procedure': 'jobs.answer'}}}}}},
}


@pytest.mark.long
def test_browsers_and_agents_follow_tasks(market: Market) -> None:
    market.administer('/realms', {'uri': 'jobs', 'security_enabled': False})
    market.administer('/realms/jobs/policies', {'name': 'jobs', 'uri': 'jobs.answer', 'durable': True})
    market.administer('/services/load_api_spec', API)
    done = subprocess.run(
        ['node', '--no-deprecation', HERE.parent / 'js/gateway/tasks.mjs', market.url], capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
