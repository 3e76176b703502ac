"""The programs in js/graphql, against two nodes. The last test kills the first node."""

import pathlib
import subprocess

PROGRAMS = pathlib.Path(__file__).resolve().parents[1] / 'js/graphql'


def run(program, nodes, *arguments):
    addresses = [node.ready['listeners']['http'] for node in nodes]
    done = subprocess.run(['node', '--no-deprecation', PROGRAMS / program, *addresses, *map(str, arguments)], capture_output=True, text=True, timeout=200, check=False)
    assert done.returncode == 0, done.stdout + done.stderr + nodes[0].log()
    return done.stdout


def test_all_audits_of_graphql_http_pass(nodes):
    assert 'MUST: 13 of 13\nSHOULD: 23 of 23' in run('audit.mjs', nodes)


def test_huge_requests_fail_alone(nodes):
    run('huge.mjs', nodes)
    assert all(node.is_running() and 'OutOfMemory' not in node.log() for node in nodes)


def test_subscribers_resume_without_a_gap_when_their_node_is_killed(nodes):
    run('resume.mjs', nodes, nodes[0].pid)
    assert not nodes[0].is_running()
