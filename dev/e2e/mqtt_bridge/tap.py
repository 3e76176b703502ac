"""A proxy between the bridge and a broker. It notes the acknowledgements that pass, and can fall silent."""

import asyncio
import contextlib
import pathlib
import socket
import ssl
import subprocess
import threading

from e2e.mqtt_bridge.packets import PUBACK, PUBLISH, Connection, Message


class Tap:
    """Each message's payload is a number."""

    def __init__(self, broker_port: int, version: int) -> None:
        self._broker_port, self._version = broker_port, version
        self._server = socket.create_server(('127.0.0.1', 0))
        self.port: int = self._server.getsockname()[1]
        self.is_silent = False
        self.accepted_by_broker: list[int] = []
        self.accepted_by_bridge: list[int] = []
        self.delivered_to_bridge: list[int] = []
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                bridge = Connection(self._server.accept()[0])
                try:
                    broker = Connection(socket.create_connection(('127.0.0.1', self._broker_port)))
                except OSError:
                    bridge.close()
                    continue
                outgoing: dict[int, int] = {}
                incoming: dict[int, int] = {}
                for way in ((bridge, broker, outgoing, incoming, self.accepted_by_bridge), (broker, bridge, incoming, outgoing, self.accepted_by_broker)):
                    threading.Thread(target=self._copy, args=way, daemon=True).start()

    def _copy(self, source: Connection, target: Connection, sent: dict[int, int], awaited: dict[int, int], accepted: list[int]) -> None:
        has_dropped = False  # A connection that has lost bytes stays silent.
        with contextlib.suppress(OSError):
            while True:
                packet = source.receive()
                has_dropped = has_dropped or self.is_silent
                if has_dropped:
                    continue
                if packet.kind == PUBLISH:
                    message = Message.of(packet, self._version)
                    sent[message.packet_id] = int(message.payload)
                    if accepted is self.accepted_by_broker:  # The source is the broker.
                        self.delivered_to_bridge.append(int(message.payload))
                elif packet.kind == PUBACK and packet.body[2:3] < b'\x80':
                    accepted.append(awaited.pop(int.from_bytes(packet.body[:2])))
                target.socket.sendall(packet.encode())
        with contextlib.suppress(OSError):
            target.socket.shutdown(socket.SHUT_WR)

    def close(self) -> None:
        self._server.close()


class TlsFront:
    """Accepts TLS for a plain port. Both ends prove themselves with one self-signed certificate for 127.0.0.1."""

    def __init__(self, plain_port: int, folder: pathlib.Path) -> None:
        self._plain_port = plain_port
        self.certificate, self.key = folder / f'{plain_port}.crt', folder / f'{plain_port}.key'
        subprocess.run(
            ['openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-days', '90', '-subj', '/CN=trial',
             '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', self.key, '-out', self.certificate], check=True, capture_output=True)
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=self.certificate)
        context.load_cert_chain(self.certificate, self.key)
        context.verify_mode = ssl.CERT_REQUIRED
        loop = asyncio.new_event_loop()  # Two threads must not share a TLS socket.
        server = loop.run_until_complete(asyncio.start_server(self._serve, '127.0.0.1', 0, ssl=context))
        self.port: int = server.sockets[0].getsockname()[1]
        threading.Thread(target=loop.run_forever, daemon=True).start()

    async def _serve(self, secure_in: asyncio.StreamReader, secure_out: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError), contextlib.closing(secure_out):
            plain_in, plain_out = await asyncio.open_connection('127.0.0.1', self._plain_port)
            await asyncio.gather(self._copy(secure_in, plain_out), self._copy(plain_in, secure_out))

    @staticmethod
    async def _copy(source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError), contextlib.closing(target):
            while data := await source.read(1 << 16):
                target.write(data)
                await target.drain()
