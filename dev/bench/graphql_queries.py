"""Measures a node's CPU time for a GraphQL query over HTTP, compared with the same WAMP calls over a raw socket.

    dev/run graphql-queries [--records 2 20 200] [--only flat nested batch] [--queries 1000]

Each query selects all six fields of a list of records. `nested` also makes a call for each record, and `batch` one call for all of them.
The WAMP client sends its nested calls in one write. One query is in flight. Once the JIT compiler is quiet, the cases take turns for five
rounds. It prints the medians, without the compiler's time.
"""

import argparse
import json
import signal
from collections.abc import Callable

from gateway import OPEN, Machine
from harness.cpu import JAVA_OPTION
from harness.node import Node
from harness.wire import CALL, RESULT, YIELD, RawSocket, Session, Stream, read_response
from payloads import Case, measure, records

SCHEMA = '''
type Query { stock(shop: ID!): Stock @call(procedure: "bench.get", args: ["{{args.shop}}"]) }
type Stock { items: [Item] }
type Item {
  id: Int sku: String name: String quantity: Int price: Float in_stock: Boolean
  nested: Supplier @call(procedure: "bench.get", args: ["{{parent.id}}"])
  batch: Supplier @call(procedure: "bench.get", args: ["{{parent.id}}"], batch: true)
}
type Supplier { name: String country: String }
'''
SUPPLIER = b'{"name":"Uji Gardens","country":"JP"}'
SELECTIONS = {'flat': '', 'nested': 'nested { name country }', 'batch': 'batch { name country }'}

Step = list[tuple[bytes, bytes]]
"""The argument and the result of each call that can be open at the same time."""


def steps(shape: str, count: int) -> list[Step]:
    first = [(b'"tea"', records(count, spaced=False))]
    ids = [b'%d' % (10_000 + n) for n in range(count)]
    return {
        'flat': [first],
        'nested': [first, [(number, SUPPLIER) for number in ids]],
        'batch': [first, [(b'[%s]' % b','.join(ids), b'[%s]' % b','.join([SUPPLIER] * count))]],
    }[shape]


class Shop:
    """A callee and its two callers, on one thread."""

    def __init__(self, machine: Machine, node: Node) -> None:
        self.caller, self.callee = (machine.enter_context(Session(RawSocket(node.address('raw-tcp')))) for _ in range(2))
        self.callee.register('bench.get')
        self.browser = machine.enter_context(Stream(node.address('http')))

    def answer(self, step: Step) -> None:
        socket = self.callee.connection
        socket.write(b''.join(socket.frame(b'[%d,%s,{},[%s]]' % (YIELD, socket.read_frame()[1].split(b',', 2)[1], result)) for _, result in step))

    def wamp(self, plan: list[Step]) -> Callable[[], bytes]:
        socket = self.caller.connection

        def request() -> bytes:
            for step in plan:
                socket.write(b''.join(socket.frame(b'[%d,%d,{},"bench.get",[%s]]' % (CALL, self.caller.next(), argument)) for argument, _ in step))
                self.answer(step)
                for _ in step:
                    response: bytes = socket.read_frame()[1]
                    assert response.startswith(b'[%d,' % RESULT), response[:300]
            return response
        return request

    def graphql(self, plan: list[Step], selection: str, count: int) -> Callable[[], bytes]:
        query = f'query ($shop: ID!) {{ stock(shop: $shop) {{ items {{ id sku name quantity price in_stock {selection} }} }} }}'
        body = json.dumps({'query': query, 'variables': {'shop': 'tea'}}).encode()
        message = b'POST /graphql/realm1 HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s' % (len(body), body)

        def request() -> bytes:
            self.browser.write(message)
            for step in plan:
                self.answer(step)
            response: bytes = read_response(self.browser)[2]
            assert response.startswith(b'{"data"') and response.count(SUPPLIER if selection else b'TEA-') == count, response[:300]
            return response
        return request


def main(options: argparse.Namespace) -> None:
    with Machine() as machine:
        node = Node(realms=json.dumps(OPEN), graphql__calls=10_000)
        node.java_options += f' {JAVA_OPTION}'
        machine.enter_context(node)
        schema = node.directory / 'schema.graphql'
        schema.write_text(SCHEMA, encoding='utf-8')
        node.administer('graphql', 'load', 'realm1', schema)
        shop = Shop(machine, node)
        print('| records | query | µs | WAMP, µs | ratio |\n|--:|---|--:|--:|--:|')
        for count in options.records:
            cases = {}
            for shape in options.only:
                plan = steps(shape, count)
                cases[shape] = Case(node.pid, shop.graphql(plan, SELECTIONS[shape], count))
                cases[f'wamp-{shape}'] = Case(node.pid, shop.wamp(plan))
            costs = measure(cases, node, max(1, options.queries * 10 // (10 + count)))
            for shape in options.only:
                cost, wamp = costs[shape], costs[f'wamp-{shape}']
                print(f'| {count:,} | {shape} | {cost:,.0f} | {wamp:,.0f} | {cost / wamp:.1f} |', flush=True)


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--records', type=int, nargs='+', default=[2, 20, 200], help='records of 98 bytes per result; start small, to warm up')
    parser.add_argument('--only', nargs='+', choices=SELECTIONS, default=list(SELECTIONS), help='the queries')
    parser.add_argument('--queries', type=int, default=1000, help='small queries per case and round; there are fewer large ones')
    main(parser.parse_args())
