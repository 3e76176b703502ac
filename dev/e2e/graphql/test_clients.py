"""The programs in js/graphql, against two nodes. The last test kills the first node."""

import pathlib
import subprocess
import urllib.request

import pytest

from harness.admin import administer, administrator

PROGRAMS = pathlib.Path(__file__).resolve().parents[1] / 'js/graphql'


def run(program, nodes, *arguments):
    addresses = [node.ready['listeners']['http'] for node in nodes]
    command = ['node', '--no-deprecation', PROGRAMS / program, *addresses, *map(str, arguments)]
    done = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False)
    assert done.returncode == 0, done.stdout + done.stderr + nodes[0].log()
    return done.stdout


def test_all_audits_of_graphql_http_pass(nodes):
    assert 'MUST: 13 of 13\nSHOULD: 23 of 23' in run('audit.mjs', nodes)


def test_apollos_persisted_query_link_falls_back(nodes):
    run('persisted.mjs', nodes)


def test_an_http_api_keeps_the_paths_that_have_no_schema(nodes):
    def api(path):
        get = {'action': {'type': 'static', 'body': 'mine'}, 'response': {'on_result': {'body': '{{action.result.body}}'}}}
        return {'id': 'own', 'realm_uri': 'tenant', 'versions': {'1': {'base_path': '/graphql', 'paths': {path: {'get': get}}}}}

    def body(path):
        with urllib.request.urlopen(f"http://{nodes[0].ready['listeners']['http']}/graphql/{path}") as response:
            return response.read().decode()

    with administrator(nodes[0], 'tenant') as tenant:
        with pytest.raises(AssertionError, match='may belong to another realm'):
            administer(tenant, 'api.load', api('/[...]'))
        nodes[0].call('api.load', api('/[...]'))
        administer(tenant, 'api.load', api('/[...]'))
    assert 'mine' in body('v1')
    assert 'Query' in body('shop?query=%7B__typename%7D')


@pytest.mark.long
def test_huge_requests_fail_alone(nodes):
    run('huge.mjs', nodes)
    assert all(node.is_running() and 'OutOfMemory' not in node.log() for node in nodes)


@pytest.mark.long
def test_subscribers_resume_without_a_gap_when_their_node_is_killed(nodes):
    run('resume.mjs', nodes, nodes[0].pid)
    assert not nodes[0].is_running()
