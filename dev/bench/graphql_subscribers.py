"""Measures a node's CPU time for an event to 100 GraphQL subscribers, compared with 100 WAMP subscribers.

    dev/run graphql-subscribers [--records 1 20 200] [--events 200]

All subscribers use JSON over WebSocket. The GraphQL subscribers select every field, with equal queries in one case and with distinct queries
in the other. Once the JIT compiler is quiet, the cases take turns for five rounds. It prints the medians, without the compiler's time.
"""

import argparse
import json
import signal
from collections.abc import Callable

from gateway import OPEN, Machine
from harness.cpu import JAVA_OPTION
from harness.node import Node
from harness.polling import until
from harness.wire import PUBLISH, RESULT, RawSocket, Session, WebSocket
from payloads import Case, measure, records

SUBSCRIBERS = 100
SCHEMA = '''
type Subscription { stock(case: ID!): Stock @events(topic: "bench.{{args.case}}") }
type Stock { items: [Item] }
type Item { id: Int sku: String name: String quantity: Int price: Float in_stock: Boolean }
'''


class Audience:
    """The subscribers of one case, and their publisher. Only one event is in flight."""

    def __init__(self, machine: Machine, node: Node, case: str) -> None:
        self.topic = f'bench.{case}'
        self.publisher = machine.enter_context(Session(RawSocket(node.address('raw-tcp'))))
        self.sockets: list[WebSocket] = []
        for number in range(SUBSCRIBERS):
            if case == 'wamp':
                socket = machine.enter_context(WebSocket(node.address('http')))
                Session(socket).subscribe(self.topic)
            else:
                socket = machine.enter_context(WebSocket(node.address('http'), protocols=['graphql-transport-ws'], path='/graphql/realm1'))
                socket.send({'type': 'connection_init'})
                assert socket.receive()['type'] == 'connection_ack'
                name = f'S{number}' if case == 'distinct' else 'S'
                query = f'subscription {name} {{ stock(case: "{case}") {{ items {{ id sku name quantity price in_stock }} }} }}'
                socket.send({'type': 'subscribe', 'id': '1', 'payload': {'query': query}})
            self.sockets.append(socket)
        until(lambda: self.meta('count_subscribers', self.meta('lookup', self.topic)) == SUBSCRIBERS, 'all have subscribed')

    def meta(self, procedure: str, argument: object) -> object:
        self.publisher.call(f'wamp.subscription.{procedure}', [argument])
        answer = self.publisher.receive()
        return answer[3][0] if answer[0] == RESULT else None

    def event(self, payload: bytes) -> Callable[[], bytes]:
        def request() -> bytes:
            self.publisher.connection.send_octets(b'[%d,%d,{},"%s",[%s]]' % (PUBLISH, self.publisher.next(), self.topic.encode(), payload))
            for socket in self.sockets:
                while (message := socket.receive_octets()) == b'{"type":"ping"}':
                    socket.send({'type': 'pong'})
                assert b'TEA-' in message, message[:300]
            return bytes(message)
        return request


def main(options: argparse.Namespace) -> None:
    with Machine() as machine:
        node = Node(realms=json.dumps(OPEN))
        node.java_options += f' {JAVA_OPTION}'
        machine.enter_context(node)
        schema = node.directory / 'schema.graphql'
        schema.write_text(SCHEMA, encoding='utf-8')
        node.administer('graphql', 'load', 'realm1', schema)
        audiences = {case: Audience(machine, node, case) for case in ('wamp', 'equal', 'distinct')}
        print('| records | WAMP, µs per event | equal queries, ratio | distinct queries, ratio |\n|--:|--:|--:|--:|')
        for count in options.records:
            payload = records(count, spaced=False)
            cases = {case: Case(node.pid, audience.event(payload)) for case, audience in audiences.items()}
            costs = measure(cases, node, max(1, options.events * 10 // (10 + count)))
            wamp = costs['wamp']
            print(f"| {count} | {wamp:,.0f} | {costs['equal'] / wamp:.1f} | {costs['distinct'] / wamp:.1f} |", flush=True)


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--records', type=int, nargs='+', default=[1, 20, 200], help='records of 98 bytes per event; start small, to warm up')
    parser.add_argument('--events', type=int, default=200, help='small events per case and round; there are fewer large ones')
    main(parser.parse_args())
