"""A broker that a test plays."""

from typing import Self

from e2e.mqtt_bridge.packets import PINGREQ, PUBLISH, SUBSCRIBE, Connection, Message, Packet, puback


class Played(Connection):
    """The broker's end of an MQTT 5 connection."""

    def connack(self, properties: bytes = b'', present: bool = True) -> Self:
        self.send(0x20, bytes([present, 0, len(properties)]) + properties)
        return self

    def expect(self, kind: int) -> Packet:
        while (packet := self.receive()).kind == PINGREQ != kind:
            self.send(0xD0)
        assert packet.kind == kind, packet
        return packet

    def suback(self, code: int = 1) -> tuple[str, int]:
        request = self.expect(SUBSCRIBE).body
        self.send(0x90, request[:2] + bytes([0, code]))
        return request[5:-1].decode(), request[-1]

    def take(self) -> Message:
        return Message.of(self.expect(PUBLISH), 5)

    def acknowledge(self, message: Message) -> bytes:
        self.socket.sendall(puback(message.packet_id))
        return message.payload
