"""A charging station that speaks MQTT 3.1.1."""

import json
import os

import paho.mqtt.client as mqtt

ID = os.environ['ID']


def report(watts: int) -> None:
    client.publish(f'devices/{ID}/status', json.dumps({'watts': watts}), qos=1, retain=True)


def connected(*_: object) -> None:
    client.subscribe(f'devices/{ID}/commands', qos=1)
    client.publish(f'$presence/devices/{ID}', '{}', qos=1)


def received(_client: mqtt.Client, _data: object, message: mqtt.MQTTMessage) -> None:
    command = json.loads(message.payload)
    if command['name'] == 'stop':
        report(0)
        client.publish(f'devices/{ID}/replies', json.dumps({'id': command['id'], 'result': 'stopped'}), qos=1)


client = mqtt.Client(client_id=ID, clean_session=False)
client.on_connect, client.on_message = connected, received
client.username_pw_set(ID, os.environ['SECRET'])
client.tls_set('certificate.pem')
client.connect_async('localhost', 8883, keepalive=10)
report(11000)
client.loop_forever(retry_first_connection=True)
