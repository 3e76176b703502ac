"""A client that loses its first connection, and resumes its session through another node, as after a load balancer's restart."""

from e2e.cluster.combined.addresses import Endpoint
from e2e.cluster.combined.client import PlainClient
from e2e.cluster.combined.framing import Framing, Message
from e2e.cluster.combined.ledger import NEVER, Realm, Traffic

FIRST_COUNTED_CODE, RECEIVED = 8, 256
ACKNOWLEDGED_MESSAGES, ACKNOWLEDGED_BYTES = 64, 64 * 1024


class ResumingClient(PlainClient):
    """It resumes once, right after its login, and so never has a message to repeat."""

    def __init__(self, traffic: Traffic, realm: Realm, node: Endpoint, framing: Framing, relay: Endpoint) -> None:
        super().__init__(traffic, realm, node, framing)
        self._relay = relay
        self._received = self._acknowledged = self._unacknowledged_bytes = 0

    def data_received(self, data: bytes) -> None:
        super().data_received(data)
        self._unacknowledged_bytes += len(data)
        unacknowledged = self._received - self._acknowledged
        if unacknowledged >= ACKNOWLEDGED_MESSAGES or (unacknowledged and self._unacknowledged_bytes >= ACKNOWLEDGED_BYTES):
            self._send([RECEIVED, self._received])
            self._acknowledged, self._unacknowledged_bytes = self._received, 0

    async def _log_in(self, node: Endpoint) -> Message:
        self._hello['x_resumable'] = True
        token = (await super()._log_in(node))[2]['x_resume_token']
        closed = self._expect(0, None)
        self._transport.abort()
        await closed
        self._framing = type(self._framing)()
        self._hello |= {'x_resume_token': token, 'x_resume_received': self._received}
        self.visit.relay, self.visit.ended = self._relay.name, NEVER
        return await super()._log_in(self._relay)

    def _handle(self, message: Message) -> None:
        self._received += FIRST_COUNTED_CODE <= message[0] < RECEIVED
        super()._handle(message)
