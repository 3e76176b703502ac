"""The few MQTT 3.1.1 packets that benchmarks send without a client library. Each is shorter than 128 bytes."""

CLEAN_SESSION = 0x02
WILL = 0x04
USER_AND_PASSWORD = 0xC0
KEEP_ALIVE_SECONDS = 1024


def connect(client_id: str, *user_and_password: str) -> bytes:
    flags = CLEAN_SESSION | (USER_AND_PASSWORD if user_and_password else 0)
    payload = b''.join(_string(text) for text in (client_id, *user_and_password))
    return _packet(0x10, _string('MQTT') + bytes([4, flags]) + KEEP_ALIVE_SECONDS.to_bytes(2) + payload)


def resume(client_id: str, *will_topic_and_payload: str) -> bytes:
    """CONNECT for a persistent session."""
    flags = WILL if will_topic_and_payload else 0
    payload = b''.join(_string(text) for text in (client_id, *will_topic_and_payload))
    return _packet(0x10, _string('MQTT') + bytes([4, flags]) + KEEP_ALIVE_SECONDS.to_bytes(2) + payload)


def subscribe(topic: str) -> bytes:
    """With the packet identifier 1 and QoS 1."""
    return _packet(0x82, bytes([0, 1]) + _string(topic) + bytes([1]))


def _packet(first: int, body: bytes) -> bytes:
    return bytes([first, len(body)]) + body


def _string(text: str) -> bytes:
    return len(text).to_bytes(2) + text.encode()
