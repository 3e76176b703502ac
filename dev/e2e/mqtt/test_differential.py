"""A short slice of `dev/run mqtt-differential`, and a sensor that closes its socket as soon as it has written."""

import contextlib

from e2e.mqtt import differential, packets
from e2e.mqtt.packets import Message


def test_clients_get_the_same_as_from_mosquitto(node):
    with differential.running_mosquitto() as mosquitto:
        compared = sum(differential.compare(node.address('mqtt'), mosquitto, seed) for seed in range(6))
    assert compared > 100


def test_sensors_that_wait_for_no_answer_lose_no_reading_and_publish_no_will(node):
    watcher = differential.Client(node.address('mqtt'), 4)
    with contextlib.closing(watcher.connection):
        watcher.connection.send(watcher.encoder.connect('hasty-watcher', clean=True, persistent=False) + watcher.encoder.subscribe(1, 'hasty/#', 0))
        watcher.await_answers(2)
        for number in range(20):
            with contextlib.closing(packets.Connection(node.address('mqtt'), 4)) as sensor:
                sensor.send(
                    watcher.encoder.connect(f'hasty-{number}', clean=True, persistent=False, will=Message('hasty/will', 'lost'))
                    + watcher.encoder.subscribe(1, 'commands', 1)
                    + watcher.encoder.publish(2, Message('hasty/reading', str(number), 1))
                    + packets.DISCONNECT_PACKET)

        assert {watcher.receive().message.payload for _ in range(20)} == {str(number) for number in range(20)}
