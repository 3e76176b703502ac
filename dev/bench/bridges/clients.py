"""The WAMP clients that load a node. They do not parse messages, so that they use little CPU time."""

from bridges.orders import Burst
from harness.admin import DEADLINE
from harness.node import Node
from harness.wire import PUBLISH, PUBLISHED, RawSocket, Session

REALM = 'shop'


class TopicClient:
    """A JSON session that publishes orders to one topic, or subscribes to it."""

    def __init__(self, node: Node, topic: str, subscribe: bool = False) -> None:
        self._topic = topic.encode()
        self._session = Session(RawSocket(node.address('raw-tcp')), REALM)
        if subscribe:
            self._session.subscribe(topic)
        self._socket = self._session.connection.socket
        self._socket.settimeout(DEADLINE)
        self._input = self._socket.makefile('rb', 1 << 18)

    def publish(self, burst: Burst) -> None:
        """Publishes each order as the only argument of an event, and waits for all acknowledgements."""
        self._socket.sendall(b''.join(
            RawSocket.frame(b'[%d,%d,{"acknowledge":true},"%s",[%s]]' % (PUBLISH, self._session.next(), self._topic, order)) for order in burst.orders))
        for _ in burst.orders:
            answer = self._read()
            assert answer.startswith(b'[%d,' % PUBLISHED) or b'starling.error.deferred' in answer, answer  # A deferred event still arrives.

    def expect(self, burst: Burst) -> None:
        """Fails unless the next events are the orders, unchanged and in order."""
        for order in burst.orders:
            event = self._read()
            assert event.endswith(b'[%s]]' % order), (event[:200], order[:20])

    def _read(self) -> bytes:
        return bytes(self._input.read(int.from_bytes(self._input.read(4))))
