"""Each integration that needs no broker or database moves a message, all on one node under the shipped limits."""

import contextlib
import http.server
import json
import threading
import urllib.request
from collections.abc import Iterator
from typing import Any

import pytest

from e2e.cluster.collector import Collector
from e2e.containers.shipped import SHOP, ShippedNode, next_value
from e2e.mqtt import packets
from harness.admin import DEADLINE, AdministeredNode
from harness.polling import until
from harness.wire import RESULT, RawSocket, Session, http_get

PRICE = {'price': 3}
TOKEN = {'access_token': 'granted', 'token_type': 'Bearer', 'expires_in': 3600}
HOOKS: list[Any] = []


class Service(http.server.BaseHTTPRequestHandler):
    """Issues OAuth 2 tokens, gives a price to their holders, and receives webhooks."""

    def do_GET(self) -> None:
        self._respond(PRICE if self.headers['Authorization'] == 'Bearer granted' else None)

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers['Content-Length']))
        if self.path == '/hooks':
            HOOKS.append(json.loads(body))
        self._respond(TOKEN if self.path == '/token' else None)

    def _respond(self, value: object) -> None:
        self.send_response(200)
        self.send_header('Content-Type', 'application/json')
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())


def serve(server: http.server.HTTPServer) -> Iterator[Any]:
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture(scope='module')
def service() -> Iterator[http.server.HTTPServer]:
    yield from serve(http.server.ThreadingHTTPServer(('127.0.0.1', 0), Service))


@pytest.fixture(scope='module')
def collector() -> Iterator[Collector]:
    yield from serve(Collector())


@pytest.fixture(scope='module')
def node(image: str, service: http.server.HTTPServer, collector: Collector, tmp_path_factory: pytest.TempPathFactory) -> Iterator[ShippedNode]:
    """A connector serves the procedure `com.price`."""
    url = f'http://127.0.0.1:{service.server_port}'
    with ShippedNode(
            tmp_path_factory.mktemp('node'), outbound={'allow': ['127.0.0.1/32']}, telemetry={'otlp': collector.url, 'sample': 1},
            secrets={'any': {'env': 'STARLING_PROFILE', 'realms': ['shop']}}) as started:
        started.call('connector.load', 'shop', {
            'name': 'prices', 'base_url': url, 'procedures': [{'uri': 'com.price', 'path': '/price', 'description': {'description': 'Returns the price.'}}],
            'login': {'type': 'oauth2', 'token_url': f'{url}/token', 'client_id': 'shop', 'client_secret': {'secret': 'any'}}})
        yield started


def get(node: ShippedNode, path: str) -> Any:
    """A path is served shortly after its document is stored."""
    until(lambda: http_get(node.address('http'), path)[0] == 200, path)
    return json.loads(http_get(node.address('http'), path)[2])


def test_a_connector_with_oauth2_and_its_trace(node: ShippedNode, collector: Collector) -> None:
    with node.session() as session:
        assert session.expect(RESULT, session.call('com.price'), deadline=DEADLINE)[3] == [PRICE]
    until(lambda: any('com.price' in span.name for span in list(collector.spans.values())), 'the span of the call')


def test_the_gateway(node: ShippedNode) -> None:
    method = {'action': {'type': 'wamp_call', 'procedure': 'com.price'}, 'response': {'on_result': {'body': '{{action.result.args |> head}}'}}}
    node.call('api.load', {'id': 'shop', 'realm_uri': 'shop', 'versions': {'1': {'base_path': '/api', 'paths': {'/price': {'get': method}}}}})
    assert get(node, '/api/price') == PRICE


def test_graphql(node: ShippedNode) -> None:
    node.call('graphql.load', 'shop', 'type Query { tea: JSON @call(procedure: "com.price") }')
    assert get(node, '/graphql/shop?query=%7Btea%7D')['data'] == {'tea': PRICE}


def test_an_agent(node: ShippedNode) -> None:
    headers = {'Content-Type': 'application/json', 'Accept': 'application/json, text/event-stream'}

    def ask(method: str, **params: object) -> Any:
        body = json.dumps({'jsonrpc': '2.0', 'id': method, 'method': method, 'params': params}).encode()
        with urllib.request.urlopen(urllib.request.Request(f'http://127.0.0.1:{node.ports["http"]}/mcp/shop', body, headers), timeout=DEADLINE) as response:
            headers.setdefault('Mcp-Session-Id', response.headers['Mcp-Session-Id'])
            return json.loads(response.read().rpartition(b'data:')[2])['result']

    ask('initialize', protocolVersion='2025-06-18', capabilities={}, clientInfo={'name': 'test', 'version': '1'})
    tool, = ask('tools/list')['tools']
    assert json.loads(ask('tools/call', name=tool['name'])['content'][0]['text']) == PRICE


def test_a_webhook(node: ShippedNode, service: http.server.HTTPServer) -> None:
    node.call('webhook.add', 'shop', {'name': 'orders', 'topic': 'durable.orders', 'url': f'http://127.0.0.1:{service.server_port}/hooks'})
    with node.session() as session:
        session.publish('durable.orders', [7])
    assert until(lambda: HOOKS, 'a delivery')[0]['data']['args'] == [7]


def test_mqtt(node: ShippedNode) -> None:
    mqtt = packets.Encoder(4)
    with contextlib.closing(packets.Connection(node.address('mqtt'), mqtt.level)) as device, node.session() as session:
        for request in (mqtt.connect('lamp', clean=False, persistent=True), mqtt.subscribe(1, 'com/lamp', 1)):
            device.send(request)
            device.receive()
        session.publish('com.lamp', [7])
        reply = device.receive()
        assert reply and reply.message and reply.message.topic == 'com/lamp'


def test_a_bridge_to_another_router(node: ShippedNode) -> None:
    with AdministeredNode([SHOP]) as centre, Session(RawSocket(centre.address('raw-tcp')), 'shop') as subscriber, node.session() as publisher:
        subscriber.subscribe('durable.sales')
        node.call('bridge.load', {'name': 'centre', 'urls': [centre.url], 'realms': [{'uri': 'shop', 'topics': [{'uri': 'durable.sales', 'durable': True}]}]})
        publisher.publish('durable.sales', [7])
        assert next_value(subscriber) == 7
