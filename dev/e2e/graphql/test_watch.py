"""The lines of docs/graphql.md that keep a live list, with graphql-ws and Apollo Client."""

import pathlib
import subprocess

from harness.admin import AdministeredNode
from harness.snippets import find

PAGE = 'docs/graphql.md'
PROGRAM = pathlib.Path(__file__).resolve().parents[1] / 'js/graphql/watch.mjs'


def test_stock_clients_keep_a_correct_list(nodes: tuple[AdministeredNode, AdministeredNode]) -> None:
    nodes[0].call('graphql.load', 'shop', find(PAGE, 'graphql', 'type Subscription').text)
    lines = [find(PAGE, 'js', beginning).text for beginning in ('const query', 'const options')]
    addresses = [node.ready['listeners']['http'] for node in nodes]
    command = ['node', '--no-deprecation', str(PROGRAM), *addresses, str(nodes[1].pid), *lines]
    done = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False)
    assert done.returncode == 0, done.stdout + done.stderr + nodes[0].log()
    assert 'OutOfMemory' not in nodes[0].log()
