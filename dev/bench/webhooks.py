"""Compares a webhook with a Java loop that sends the same signed requests, with Starling's client and the JDK's HttpURLConnection.

Both read a durable topic, and send one request at a time on one connection. The loop copies each event's JSON. Only the webhook stores its
position. The receiver checks each signature and order.
"""

import base64
import hmac
import queue
import socketserver
import threading

from bridges.clients import REALM, TopicClient
from bridges.comparison import Route, compare, measured_node, parse_options, raw_socket_url
from bridges.orders import Burst
from bridges.programs import JavaProgram
from harness.admin import DEADLINE

requests: queue.SimpleQueue[tuple[dict[bytes, bytes], bytes]] = queue.SimpleQueue()


class Receiver(socketserver.StreamRequestHandler):
    """Accepts every request. Python's HTTP server would need more CPU time than both senders."""

    def handle(self) -> None:
        while self.rfile.readline():
            fields = (line.split(b':', 1) for line in iter(self.rfile.readline, b'\r\n'))
            headers = {name.lower(): value.strip() for name, value in fields}
            body = self.rfile.read(int(headers[b'content-length']))
            self.wfile.write(b'HTTP/1.1 204 No Content\r\n\r\n')
            requests.put((headers, body))


def deliver(publisher: TopicClient, key: str, burst: Burst) -> None:
    publisher.publish(burst)
    for order in burst.orders:
        headers, body = requests.get(timeout=DEADLINE)
        signature = hmac.digest(base64.b64decode(key), b'.'.join([headers[b'webhook-id'], headers[b'webhook-timestamp'], body]), 'sha256')
        assert headers[b'webhook-signature'] == b'v1,' + base64.b64encode(signature), headers
        assert body.endswith(b'"data":{"args":[%s],"kwargs":{}}}' % order), (body[:200], order[:20])


def main() -> None:
    options = parse_options(__doc__)
    with socketserver.ThreadingTCPServer(('127.0.0.1', 0), Receiver) as server, measured_node(outbound__allow='127.0.0.0/8') as node:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f'http://127.0.0.1:{server.server_address[1]}/hooks'
        key = node.call('webhook.add', REALM, {'name': 'orders', 'topic': 'durable.hooked', 'url': url})['keys'][0].removeprefix('whsec_')
        hooked, plain = TopicClient(node, 'durable.hooked'), TopicClient(node, 'durable.plain')
        with JavaProgram('WebhookProgram.java', 'none', raw_socket_url(node), url, key) as baseline:
            compare(node, baseline, [Route('webhook', lambda burst: deliver(hooked, key, burst), lambda burst: deliver(plain, key, burst))], options)


if __name__ == '__main__':
    main()
