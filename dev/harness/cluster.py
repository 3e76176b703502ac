"""Packaged nodes that form a cluster on loopback."""

import concurrent.futures
import contextlib
import secrets
from typing import TypeVar

from harness.node import Node

CONCURRENT_STARTS = 4

Member = TypeVar('Member', bound=Node)


class Cluster(contextlib.ExitStack):
    """The nodes join the one that was added first. On exit, the cluster kills them and removes their files."""

    def __init__(self, name: str = 'trial') -> None:
        super().__init__()
        self.nodes: list[Node] = []
        self._membership = {'cluster.name': name, 'cluster.secret': f'of-{secrets.token_hex(16)}', 'listeners.cluster.bind': '127.0.0.1:0'}

    def add(self, name: str, node: Member) -> Member:
        """Configures a node as a member, without starting it. If the first node is running, the new one can be started on its own."""
        node.settings.update({'node.name': name, **self._membership})
        if self.nodes and self.nodes[0].is_running():
            self._introduce(node)
        self.callback(node.remove)
        self.nodes.append(node)
        return node

    def start(self) -> None:
        """Starts the nodes that are down: the first one, and then the others concurrently."""
        first, *others = self.nodes
        if not first.is_running():
            first.start()
        for node in others:
            self._introduce(node)
        pool = concurrent.futures.ThreadPoolExecutor(CONCURRENT_STARTS)
        try:
            list(pool.map(Node.start, [node for node in others if not node.is_running()]))
        finally:
            pool.shutdown(cancel_futures=True)

    def _introduce(self, node: Node) -> None:
        node.settings['cluster.join'] = self.nodes[0].ready['listeners']['cluster']
