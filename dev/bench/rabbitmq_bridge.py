"""Compares the RabbitMQ bridge with a Java program that uses the same AMQP library and Starling's client.

To RabbitMQ, both follow a durable topic, and send persistent, mandatory messages with confirms. Only the bridge saves its position. From
RabbitMQ, both prefetch 500 messages, and acknowledge them after their events are published. Needs what dev/e2e/setup.sh installs.
"""

from bridges.brokers import incoming, outgoing
from bridges.clients import REALM
from bridges.comparison import compare, measured_node, parse_options, raw_socket_url
from bridges.programs import JavaProgram
from e2e.rabbitmq.broker import Broker
from harness.polling import until

RULE = {
    'name': 'bench', 'realm': REALM,
    'out': [{'topic': 'durable.bridge.out', 'exchange': ''}],
    'in': [{'queue': 'bridge.in', 'topic': 'bridge.in'}],
}

if __name__ == '__main__':
    options = parse_options(__doc__)
    with (
        Broker() as broker,
        measured_node(rabbitmq__connections__default__urls=broker.url) as node,
        JavaProgram('RabbitProgram.java', 'rabbitmq', broker.port) as load,
        JavaProgram('RabbitProgram.java', 'rabbitmq', broker.port, raw_socket_url(node)) as baseline,
    ):
        node.call('rabbitmq.load', RULE)
        until(lambda: node.call('rabbitmq.status')[0]['state'] == 'idle', 'the rule is connected')
        compare(node, baseline, [
            outgoing('to RabbitMQ', node, load, 'durable.bridge.out', 'durable.plain.out'),
            incoming('from RabbitMQ', node, load, 'bridge.in', 'plain.in'),
        ], options)
