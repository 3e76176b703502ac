"""The three packaged nodes of a trial. They keep their ports when they restart."""

import contextlib
import json
from collections.abc import Iterable

from deploy_clients import PASSWORD, REALM
from harness.cluster import Cluster
from harness.node import Node, await_converged

NODE_NAMES = ('a', 'b', 'c')


def start_nodes(cleanup: contextlib.ExitStack, usernames: Iterable[str]) -> list[Node]:
    users = [{'username': name, 'password': PASSWORD, 'meta': {'labels': {'version': name}}} for name in usernames]
    realm = {
        'uri': REALM, 'authmethods': ['ticket'], 'sources': [{'usernames': 'all', 'authmethod': 'ticket'}], 'users': users,
        'grants': [{'permissions': ['wamp.call', 'wamp.register', 'wamp.unregister'], 'roles': 'all', 'uri': 'app.', 'match': 'prefix'}],
    }
    cluster = cleanup.enter_context(Cluster('deploy'))
    for name in NODE_NAMES:
        cluster.add(name, Node(realms=json.dumps([realm]), security__pbkdf_iterations=4096)).start().keep_ports()
    return cluster.nodes


def load_policies(node: Node, policies: Iterable[object]) -> None:
    for policy in policies:
        file = node.directory / 'policy.json'
        file.write_text(json.dumps(policy), encoding='utf-8')
        node.administer('policy', 'load', REALM, file)
    await_converged(lambda: json.loads(node.administer('cluster', 'status', '--json')), NODE_NAMES)
