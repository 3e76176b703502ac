"""The two directions through a broker. Its Java program has the commands `send` and `expect`."""

import functools

from bridges.clients import TopicClient
from bridges.comparison import Route
from bridges.orders import Burst
from bridges.programs import JavaProgram
from harness.node import Node


def outgoing(name: str, node: Node, load: JavaProgram, bridged: str, plain: str) -> Route:
    """Publishes to the two topics, and expects the orders in the broker, under the same names."""
    def move(topic: str, publisher: TopicClient, burst: Burst) -> None:
        with load.running('expect', topic, burst):
            publisher.publish(burst)

    return Route(name, *(functools.partial(move, topic, TopicClient(node, topic)) for topic in (bridged, plain)))


def incoming(name: str, node: Node, load: JavaProgram, bridged: str, plain: str) -> Route:
    """Sends orders to the broker under the two names, and expects them on the topics of the same names."""
    def move(topic: str, subscriber: TopicClient, burst: Burst) -> None:
        with load.running('send', topic, burst):
            subscriber.expect(burst)

    return Route(name, *(functools.partial(move, topic, TopicClient(node, topic, subscribe=True)) for topic in (bridged, plain)))
