"""Tests a webhook whose receiver is offline while a node is killed: dev/run webhook-outage [SECONDS]

Three nodes publish events with 30 keys. The receiver refuses connections for SECONDS (600), and the node that runs the webhook is killed
halfway. The receiver must then get every acknowledged event, signed and in key order. The webhook keeps its default retry schedule, so the
default run takes about 18 minutes. Needs a packaged tree: STARLING_HOME, or the result of ./mvnw package.
"""

import base64
import hmac
import http.server
import json
import signal
import sys
import threading
import time
from collections import defaultdict
from typing import Any

from harness.cluster import Cluster
from harness.node import Node, await_converged
from harness.wire import PUBLISH, PUBLISHED, RawSocket, Session

KEYS_PER_NODE = 10
DEADLINE = 120
REALMS = json.dumps([{'uri': 'shop', 'security_enabled': False}])


class Receiver(http.server.ThreadingHTTPServer):
    """Holds its port from the start, but refuses connections until `open`."""

    request_queue_size = 128

    def __init__(self) -> None:
        super().__init__(('127.0.0.1', 0), Handler, bind_and_activate=False)
        self.server_bind()
        self.signing_key = b''
        self.arrived: dict[str, list[int]] = defaultdict(list)
        self.bad_signatures = 0

    def open(self) -> None:
        self.server_activate()
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = 'HTTP/1.1'
    server: Receiver

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers['content-length']))
        signed = f"{self.headers['webhook-id']}.{self.headers['webhook-timestamp']}.".encode() + body
        if self.headers['webhook-signature'] != 'v1,' + base64.b64encode(hmac.digest(self.server.signing_key, signed, 'sha256')).decode():
            self.server.bad_signatures += 1
        event = json.loads(body)['data']['kwargs']
        self.server.arrived[event['key']].append(event['number'])
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_: object, **__: object) -> None:
        pass


def administer(node: Node, *line: object) -> Any:
    return json.loads(node.administer(*line, '--json'))


def publish(nodes: dict[str, Node], published: dict[str, int], seconds: float) -> None:
    """Publishes one event per key every two seconds. Each key stays on one node, because only one node's events have an order."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        for name, node in nodes.items():
            with Session(RawSocket(node.address('raw-tcp')), 'shop') as session:
                for key in (f'{name}{number}' for number in range(KEYS_PER_NODE)):
                    session.send(PUBLISH, session.next(), {'acknowledge': True}, 'com.orders', [], {'key': key, 'number': published[key]})
                    answer = session.receive(DEADLINE)
                    assert answer[0] == PUBLISHED, answer
                    published[key] += 1
        time.sleep(2)


def main(seconds: int) -> None:
    with Receiver() as receiver, Cluster() as cluster:
        nodes = {name: cluster.add(name, Node(realms=REALMS, outbound__allow='127.0.0.1/32')).start() for name in 'abc'}
        first = nodes['a']
        await_converged(lambda: administer(first, 'cluster', 'status'), nodes)
        url = f'http://127.0.0.1:{receiver.server_port}/'
        [key] = administer(first, 'webhook', 'add', 'shop', 'orders', 'com.orders', url, '--key', '{{event.kwargs.key}}')
        receiver.signing_key = base64.b64decode(key.removeprefix('whsec_'))
        await_converged(lambda: administer(first, 'cluster', 'status'), nodes)

        published: dict[str, int] = defaultdict(int)
        publish(nodes, published, seconds / 2)
        owner = administer(first, 'consumer', 'get', 'shop', 'webhook-orders')['node']
        nodes.pop(owner).kill()
        print(f'killed node {owner}, which ran the webhook, after {sum(published.values())} events', flush=True)
        publish(nodes, published, seconds / 2)

        receiver.open()
        opened = time.monotonic()
        print(f'the receiver is online, and {sum(published.values())} events wait', flush=True)
        while any(count - 1 not in receiver.arrived[key] for key, count in published.items()):
            assert time.monotonic() < opened + 4 * seconds + DEADLINE, administer(nodes[min(nodes)], 'consumer', 'get', 'shop', 'webhook-orders')
            time.sleep(1)
        for key, count in published.items():
            assert list(dict.fromkeys(receiver.arrived[key])) == list(range(count)), f'key {key} has {receiver.arrived[key]}'
        assert receiver.bad_signatures == 0
        duplicates = sum(map(len, receiver.arrived.values())) - sum(published.values())
        print(f'all events arrived in key order within {time.monotonic() - opened:.0f} s, with {duplicates} duplicates')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # A terminated trial still stops its nodes.
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 600)
