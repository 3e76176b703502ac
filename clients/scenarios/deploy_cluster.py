"""The three packaged nodes of a trial. They keep their client and cluster ports when they restart."""

import contextlib
import json
from collections.abc import Iterable
from typing import Any

from deploy_clients import PASSWORD, REALM
from harness.node import Node, await_converged, run_command

NODE_NAMES = ('a', 'b', 'c')


def start_nodes(cleanup: contextlib.ExitStack, usernames: Iterable[str]) -> list[Node]:
    users = [{'username': name, 'password': PASSWORD, 'meta': {'labels': {'version': name}}} for name in usernames]
    realm = {
        'uri': REALM, 'authmethods': ['ticket'], 'sources': [{'usernames': 'all', 'authmethod': 'ticket'}], 'users': users,
        'grants': [{'permissions': ['wamp.call', 'wamp.register', 'wamp.unregister'], 'roles': 'all', 'uri': 'app.', 'match': 'prefix'}],
    }
    nodes: list[Node] = []
    for name in NODE_NAMES:
        node = Node(realms=json.dumps([realm]), node__name=name, cluster__name='deploy', cluster__secret='only-for-the-nodes-of-one-run',
                    listeners__cluster__bind='127.0.0.1:0', security__pbkdf_iterations=4096)
        if nodes:
            node.settings['cluster.join'] = nodes[0].ready['listeners']['cluster']
        cleanup.callback(node.remove)
        nodes.append(node.start())
        node.settings |= {f'listeners.{listener}.bind': node.ready['listeners'][listener] for listener in ('http', 'cluster')}
    return nodes


def administer(node: Node, *line: object) -> Any:
    """Runs a command, and returns its JSON output."""
    done = run_command(*line, '--json', '--url', f"ws://{node.ready['listeners']['admin-http']}/ws", '--data-dir', node.data)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout or 'null')


def load_policies(node: Node, policies: Iterable[object]) -> None:
    for policy in policies:
        file = node.directory / 'policy.json'
        file.write_text(json.dumps(policy), encoding='utf-8')
        administer(node, 'policy', 'load', REALM, file)
    await_converged(lambda: administer(node, 'cluster', 'status'), NODE_NAMES)
