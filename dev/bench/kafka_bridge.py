"""Compares the Kafka bridge with a Java program that uses the same Kafka library and Starling's client.

To Kafka, both write each event's argument, with one of its fields as the key, through an idempotent producer. Only the bridge makes the publisher
wait for Kafka. From Kafka, both commit records after their events are published. Needs the broker of ./mvnw package -DskipTests -P-minimal.
"""

from bridges.brokers import incoming, outgoing
from bridges.clients import REALM
from bridges.comparison import compare, measured_node, parse_options, raw_socket_url
from bridges.programs import JavaProgram
from harness import kafka_broker

RULES = {
    'id': 'bench',
    'subscriptions': [{
        'match': {'realm': REALM, 'topic': 'bridge.out'},
        'action': {
            'topic': 'bridge.out', 'key': '{{event.args |> head |> get(customer)}}', 'value': '{{event.args |> head}}',
            'options': {'acknowledge': True}}}],  # Otherwise, events also go to the spool whenever the machine stalls for 100 ms.
    'consumers': [{'topics': ['bridge.in'], 'start': 'earliest', 'action': {'realm': REALM, 'topic': 'bridge.in'}}],
}

if __name__ == '__main__':
    options = parse_options(__doc__)
    with (
        kafka_broker.running() as address,
        JavaProgram('KafkaProgram.java', 'kafka', address) as load,
        measured_node(kafka__clients__default__brokers=address) as node,
        JavaProgram('KafkaProgram.java', 'kafka', address, raw_socket_url(node)) as baseline,
    ):
        node.call('kafka.load', RULES)
        compare(node, baseline, [
            outgoing('to Kafka', node, load, 'bridge.out', 'plain.out'),
            incoming('from Kafka', node, load, 'bridge.in', 'plain.in'),
        ], options)
