"""All QoS levels, flags and properties through each broker, with Paho as the publisher and the subscriber."""

import contextlib
import itertools
import queue
import shutil
import time

import pytest
from paho.mqtt import client as paho
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties

from e2e.mqtt_bridge.brokers import Aedes, Mosquitto, Nats
from e2e.mqtt_bridge.packets import DEADLINE, Client
from e2e.mqtt_bridge.shop import Shop
from e2e.rabbitmq import broker as rabbitmq
from harness.polling import until
from harness.terminal import free_ports

pytestmark = pytest.mark.long

PROPERTIES = {'PayloadFormatIndicator': 1, 'ContentType': 'text/plain', 'ResponseTopic': 'answers/7', 'CorrelationData': b'\0\xff',
              'UserProperty': [('a', '1'), ('b', ''), ('a', 'ü')]}
ROUTES = [('mosquitto', '5'), ('mosquitto', '3.1.1'), ('aedes', '3.1.1'), ('nats', '3.1.1'), ('rabbitmq', '5'), ('rabbitmq', '3.1.1'),
          ('starling', '5'), ('starling', '3.1.1')]
WITHOUT_QOS_2 = ('nats', 'rabbitmq')


class Rabbit(rabbitmq.Broker):
    def __init__(self):
        super().__init__()
        self.mqtt_port = free_ports(1)[0]

    def _configure(self):
        super()._configure()
        (self.home / 'plugins').write_text('[rabbitmq_mqtt].\n', encoding='utf-8')
        with open(self.home / 'rabbitmq.conf', 'a', encoding='utf-8') as file:
            file.write(f'mqtt.listeners.tcp.1 = 127.0.0.1:{self.mqtt_port}\nmqtt.max_packet_size_authenticated = {rabbitmq.MESSAGE_SIZE}\n')


class Paho:
    def __init__(self, port, protocol):
        self.has_properties = protocol == '5'
        self.events = queue.Queue()
        self.client = paho.Client(protocol=paho.MQTTv5 if self.has_properties else paho.MQTTv311)
        self.client.on_connect = self.client.on_subscribe = lambda *_: self.events.put(None)
        self.client.on_message = lambda _client, _data, message: self.events.put(message)
        self.client.connect('127.0.0.1', port)
        self.client.loop_start()
        self.events.get(timeout=DEADLINE)

    def close(self):
        self.client.disconnect()
        self.client.loop_stop()

    def subscribe(self, topics):
        self.client.subscribe(topics, 1)
        self.events.get(timeout=DEADLINE)
        return self

    def publish(self, prefix, levels):
        """Publishes one message for each combination, and yields its name, which is its last level and its payload."""
        for qos, retain, form in itertools.product(levels, (False, True), ('bare', 'full')):
            properties = Properties(PacketTypes.PUBLISH)
            for key, value in {**PROPERTIES, 'MessageExpiryInterval': 3600}.items() if form == 'full' else ():
                setattr(properties, key, value)
            name = f'{prefix.rsplit("/")[-1]}-{qos}-{retain}-{form}'
            self.client.publish(f'{prefix}/{name}', name, qos, retain, properties if self.has_properties else None).wait_for_publish(DEADLINE)
            yield name

    def expect(self, names, has_properties):
        missing = set(names)
        while missing:
            try:
                message = self.events.get(timeout=DEADLINE)
            except queue.Empty:
                pytest.fail(f'{missing} have not arrived')
            name = message.payload.decode()
            assert message.topic.endswith('/' + name)
            if has_properties and name.endswith('full'):
                assert {key: getattr(message.properties, key, None) for key in PROPERTIES} == PROPERTIES
                assert 0 < message.properties.MessageExpiryInterval <= 3600
            missing.discard(name)


@pytest.fixture(scope='module')
def ports():
    if not shutil.which('nats-server') or not rabbitmq.INSTALLATION.exists():
        pytest.skip('no NATS or RabbitMQ')
    with Mosquitto() as mosquitto, Aedes() as aedes, Nats() as nats, Rabbit() as rabbit, Shop({}) as starling:
        yield {'mosquitto': mosquitto.port, 'aedes': aedes.port, 'nats': nats.port, 'rabbitmq': rabbit.mqtt_port, 'starling': starling.mqtt_port}


@pytest.fixture(scope='module')
def node(ports):
    with Shop({name: f'mqtt://127.0.0.1:{port}' for name, port in ports.items()}, limits__message_size='256KiB') as started:
        yield started


@pytest.mark.parametrize('qos', [0, 1])
@pytest.mark.parametrize(('broker', 'protocol'), ROUTES)
def test_every_kind_of_message_crosses_without_a_reconnect(ports, node, broker, protocol, qos):
    name, levels = f'{broker}{protocol[0]}q{qos}', (0, 1) if broker in WITHOUT_QOS_2 else (0, 1, 2)
    with contextlib.closing(Paho(node.mqtt_port, '5')) as here, contextlib.closing(Paho(ports[broker], protocol)) as there:
        here.subscribe(f'{name}/in/#')
        there.subscribe(f'{name}/out/#')
        early = list(there.publish(f'{name}/in/early', (0, 1) if broker == 'aedes' else levels))  # aedes has its own test.
        entries = {way: [{'topic': f'{name}.{way}.', 'remote': f'{name}/{way}/', 'match': 'prefix', 'qos': qos}] for way in ('in', 'out')}
        node.load(name, broker, protocol=protocol, incoming=entries['in'], out=entries['out'])
        node.await_health(name)

        if broker != 'rabbitmq':  # It sends no retained messages for a wildcard.
            here.expect([each for each in early if 'True' in each], protocol == '5')
        # One at a time, because aedes drops a retained QoS 0 message that another one overtakes.
        for each in here.publish(f'{name}/out/live', (0, 1, 2)):
            there.expect([each], protocol == '5')
        for each in there.publish(f'{name}/in/live', levels):
            here.expect([each], protocol == '5')
        if qos:
            there.client.publish(f'{name}/in/oversized', bytes(300_000), 1).wait_for_publish(DEADLINE)
            node.await_status(name, lost_by_cause={'rejected': 1}, in_flight=0)
            node.call('mqtt_bridge.pause', name)
            node.await_status(name, state='paused')
            queued = list(there.publish(f'{name}/in/queued', levels[1:]))
            node.call('mqtt_bridge.resume', name)
            here.expect(queued, protocol == '5')

    node.await_status(name, sent=12, lost=qos, in_flight=0)
    assert not [line for line in node.log().splitlines() if 'is disconnected' in line and name in line]


def test_a_retained_message_that_aedes_sends_with_qos_2_arrives_and_causes_no_loop(ports, node):
    """For a wildcard, aedes ignores the subscription's QoS. It then closes the connection at the PUBREC."""
    with contextlib.closing(Paho(ports['aedes'], '3.1.1')) as there:
        there.client.publish('twice/a', '1', 2, retain=True).wait_for_publish(DEADLINE)
        node.load('twice', 'aedes', protocol='3.1.1', incoming=[{'topic': 'durable.twice.', 'remote': 'twice/', 'match': 'prefix'}])
        node.await_status('twice', received=1)
        there.client.publish('twice/a', '2', 2).wait_for_publish(DEADLINE)

    assert node.stored('durable.twice.a', 2) == [1, 2]
    assert node.log().count('is connected rule="twice"') <= 2


def test_rabbitmq_turns_dots_into_slashes_and_shortens_the_session(ports, node):
    node.load('dots', 'rabbitmq', incoming=[{'topic': 'com.dots', 'remote': 'v1.0/state'}])
    node.await_status('dots', state='idle', problem='keeps the session for 24 h')

    with Client(ports['rabbitmq']) as publisher:
        publisher.publish('v1.0/state', [b'1'])

    node.await_status('dots', state='blocked', problem='the topic v1/0/state,', lost=1)


def test_events_wait_while_a_queue_of_rabbitmq_is_full():
    """RabbitMQ refuses them with the code that EMQX uses for an invalid message."""
    with Rabbit() as rabbit, Shop({'default': f'mqtt://127.0.0.1:{rabbit.mqtt_port}'}) as local:
        channel = rabbit.channel()
        channel.queue_declare('full', durable=True, arguments={'x-max-length': 5, 'x-overflow': 'reject-publish'})
        channel.queue_bind('full', 'amq.topic', 'out')
        local.load('full', 'default', out=[{'topic': 'durable.full', 'remote': 'out', 'durable': True, 'on_failure': 'drop'}])
        local.publish('durable.full', range(30))
        local.await_status('full', problem='implementation specific error')
        end = time.monotonic() + 40

        until(lambda: local.status('full')['lost'] or time.monotonic() > end, 'a long outage', pause=1)

        assert local.status('full')['lost'] == 0
        received = itertools.islice(channel.consume('full', auto_ack=True, inactivity_timeout=DEADLINE), 30)
        assert sorted(int(body) for _, _, body in received) == list(range(30))


def test_a_space_at_which_nats_disconnects_fails_alone(node):
    node.load('space', 'nats', protocol='3.1.1', out=[{'topic': 'space.', 'remote': 'space/', 'match': 'prefix'}])
    node.await_health('space')

    with Client(node.mqtt_port) as publisher:
        publisher.publish('space/a b', [b'1'])
        publisher.publish('space/ab', [b'2'])

    node.await_status('space', sent=1, lost=1)


def test_a_message_that_starling_delivers_but_cannot_retain_is_not_repeated():
    remote = Shop({}, limits__retained_events=1)
    with remote, Shop({'default': f'mqtt://127.0.0.1:{remote.mqtt_port}'}) as local, Client(remote.mqtt_port, 'state/#') as subscriber:
        local.load('state', 'default', out=[{'topic': 'durable.state.', 'remote': 'state/', 'match': 'prefix', 'durable': True, 'retain': True}])

        for number, key in enumerate('aba'):
            local.publish(f'durable.state.{key}', [number])

        assert [subscriber.take().payload for _ in range(3)] == [b'0', b'1', b'2']
        local.await_status('state', sent=2, lost_by_cause={'not_retained': 1})
