"""The bridge with a played broker that refuses, throttles, or deviates from the specification."""

import contextlib
import socket
import threading
import time

import pytest

from e2e.mqtt_bridge.packets import CONNECT, DISCONNECT, PUBACK, PUBCOMP, PUBREC, PUBREL, UNSUBSCRIBE, Message, string
from e2e.mqtt_bridge.played import Played
from e2e.mqtt_bridge.shop import Shop
from harness.cluster import Cluster
from harness.node import await_converged
from harness.polling import until

POLICIES = {'live': {'durable': False}, 'drop': {'durable': True, 'on_failure': 'drop'}, 'letter': {'durable': True, 'dead_letter': 'durable.refused'}}


def refusal(code):
    return lambda broker, message: broker.send(0x40, message.packet_id.to_bytes(2) + bytes([code]))


def disconnection(code):
    def disconnect(broker, _message):
        broker.send(0xE0, bytes([code]))
        raise ConnectionError
    return disconnect


def silence(_broker, _message):
    pass


def serve(accept, name, count, is_refused, refuse):
    """Plays a broker until it has accepted a number of messages, and returns their payloads and its last connection."""
    accepted, end = [], time.monotonic() + 300
    while True:
        with contextlib.suppress(ConnectionError):
            broker = accept(name).connack()
            while len(accepted) < count:
                message = broker.take()
                assert time.monotonic() < end, f'only {accepted} have arrived'
                if is_refused(message):
                    refuse(broker, message)
                else:
                    accepted.append(broker.acknowledge(message))
            return accepted, broker
        broker.close()


def refuse_all(broker, refuse):
    with contextlib.suppress(OSError, ValueError, AssertionError):  # The test's end closes the connection.
        while True:
            refuse(broker, broker.take())


def case(name, policy, refuse, is_long=True):
    return pytest.param(name, policy, refuse, id=name, marks=[pytest.mark.long] if is_long else [])


@pytest.mark.parametrize(('name', 'policy', 'refuse'), [
    case('schema-letter', 'letter', refusal(0x83), is_long=False), case('schema-live', 'live', refusal(0x83)),
    case('schema-drop', 'drop', refusal(0x83)), case('quota', 'live', refusal(0x97)), case('unspecified', 'drop', refusal(0x80)),
    case('kicked', 'letter', disconnection(0x98)), case('ignored', 'drop', silence)])
def test_a_message_that_the_broker_keeps_refusing_fails_alone(shop, accept, name, policy, refuse):
    topic = f'durable.{name}'
    shop.load(name, 'played', out=[{'topic': topic, 'remote': 'out', **POLICIES[policy]}])
    first = accept(name).connack()
    shop.await_health(name)
    first.send(0xE0, b'\x8b')
    shop.await_status(name, state='blocked')

    shop.publish(topic, ['bad', *range(20)])

    accepted, _ = serve(accept, name, 20, lambda message: message.payload == b'bad', refuse)
    assert accepted == [b'%d' % number for number in range(20)]
    shop.await_status(name, sent=20, dead_letters=int(policy == 'letter'), lost=int(policy != 'letter'))


@pytest.mark.long
def test_a_series_of_refused_messages_does_not_stop_the_entry(shop, accept):
    shop.load('series', 'played', out=[{'topic': 'durable.series', 'remote': 'out', **POLICIES['letter']}])
    shop.publish('durable.series', ['bad'] * 12 + [1])

    accepted, broker = serve(accept, 'series', 1, lambda message: message.payload == b'bad', refusal(0x97))
    assert accepted == [b'1']
    threading.Thread(target=refuse_all, args=(broker, refusal(0x97)), daemon=True).start()

    shop.await_status('series', sent=1, dead_letters=12, lost=0)


@pytest.mark.long
def test_nothing_fails_while_the_broker_throttles_everything(shop, accept):
    shop.load('throttled', 'played', out=[{'topic': 'durable.throttled', 'remote': 'out', **POLICIES['drop']}])
    shop.publish('durable.throttled', range(20))
    attempts = []

    def is_throttled(message):
        attempts.append(message.payload)
        return attempts.count(b'0') <= 8

    accepted, _ = serve(accept, 'throttled', 20, is_throttled, refusal(0x97))

    assert accepted == [b'%d' % number for number in range(20)]
    shop.await_status('throttled', sent=20, lost=0)


@pytest.mark.long
def test_disconnects_for_a_quota_do_not_count_against_a_message(shop, accept):
    shop.load('strikes', 'played', out=[{'topic': 'durable.strikes', 'remote': 'out', **POLICIES['drop']}])
    shop.publish('durable.strikes', [1, 2])
    for has_reason in (True, True, False):
        with accept('strikes').connack() as broker:
            assert broker.take().payload == b'1'
            if has_reason:
                broker.send(0xE0, b'\x97')

    broker = accept('strikes').connack()

    assert broker.take().payload == b'1'


def test_messages_with_a_clear_meaning_are_accepted_and_the_others_fail_alone(shop, accept):
    shop.load('odd', 'played', incoming=[{'topic': 'durable.odd', 'remote': 'odd'}])
    broker, odd = accept('odd'), string('odd')
    broker.send(0x30, odd + b'\0' + b'1')  # Before CONNACK.
    broker.connack().suback(2)

    broker.send(0x62, b'\0\x09')  # Left from an earlier connection.
    assert broker.expect(PUBCOMP).body == b'\0\x09'
    broker.send(0x38, odd + b'\0' + b'2')  # DUP at QoS 0.
    broker.send(0x32, odd + b'\0\0\0' + b'3')  # The packet identifier 0.
    broker.send(0x32, b'\xff\xff')  # The topic reaches beyond the packet.
    broker.send(0x30, odd + b'\4\x0b\1\x0b\2' + b'4')  # Subscription identifiers.
    broker.send(0x34, odd + b'\0\7\0' + b'5')
    assert broker.expect(PUBREC).body == b'\0\7'
    broker.send(0x62, b'\0\7')
    assert broker.expect(PUBCOMP).body == b'\0\7'
    broker.send(0x34, string('o+d') + b'\0\x08\0')
    assert broker.expect(PUBREC).body[:3] == b'\0\x08\x80'

    assert shop.stored('durable.odd', 5) == [1, 2, 3, 4, 5]
    shop.await_status('odd', received=5, lost_by_cause={'rejected': 2})


def test_a_message_that_the_broker_takes_for_an_old_one_with_qos_2_is_sent_again(shop, accept):
    shop.load('stale', 'played', out=[{'topic': 'durable.stale', 'remote': 'out', 'durable': True}])
    broker = accept('stale').connack()
    shop.publish('durable.stale', [1])
    packet_id = broker.take().packet_id.to_bytes(2)

    broker.send(0x50, packet_id)

    assert broker.expect(PUBREL).body == packet_id
    broker.send(0x70, packet_id)
    assert broker.acknowledge(broker.take()) == b'1'
    shop.await_status('stale', sent=1, problem=None)


def test_the_status_names_the_reason_code_and_the_server_reference(shop, accept):
    shop.load('moved', 'played', out=[{'topic': 'com.moved', 'remote': 'out'}])
    reference = b'\x1c' + string('other.test:1883')

    accept('moved').send(0x20, bytes([0, 0x9D, len(reference)]) + reference)
    shop.await_status('moved', problem='server moved, with a reference to the server other.test:1883')
    accept('moved').send(0xE0, b'\x8a')
    shop.await_status('moved', problem='banned')


@pytest.mark.parametrize('qos', [0, 1])
def test_the_entries_of_a_rule_share_the_rate(shop, accept, qos):
    name = f'paced{qos}'
    shop.load(name, 'paced', out=[{'topic': f'com.{name}.{each}', 'remote': each, 'qos': qos} for each in 'ab'])
    broker = accept(name).connack()
    shop.await_health(name)
    start = time.monotonic()

    for each in 'ab':
        shop.publish(f'com.{name}.{each}', range(40))

    for count in range(80):
        message = broker.take()
        assert count <= 1 + 50 * (time.monotonic() - start)
        if qos:
            broker.acknowledge(message)


def test_a_message_under_an_unexpected_topic_is_a_loss_and_raises_the_alarm(shop, accept):
    shop.load('queue', 'played', incoming=[{'topic': 'com.queue', 'remote': '$queue/orders'}])
    broker = accept('queue').connack()
    broker.suback()

    broker.socket.sendall(Message('orders', b'1', 1).encode(5))

    broker.expect(PUBACK)
    shop.await_status('queue', state='blocked', lost_by_cause={'unexpected_topic': 1})
    until(lambda: any('mqtt_bridge_blocked' in str(it) and 'the topic orders,' in str(it) for it in shop.call('alarm.list')), 'the alarm')


def test_recent_edits_explain_the_messages_of_a_removed_filter(shop, accept):
    kept, removed = {'topic': 'com.kept', 'remote': 'kept'}, {'topic': 'com.old.', 'remote': 'old/', 'match': 'prefix'}
    shop.load('explained', 'played', incoming=[kept, removed])
    broker = accept('explained').connack()
    broker.suback()
    broker.suback()
    shop.await_health('explained')

    for edits, incoming in enumerate(([kept], [{**kept, 'retain': False}]), 1):
        shop.load('explained', 'played', incoming=incoming)
        broker.expect(DISCONNECT)
        broker.close()
        broker = accept('explained').connack()
        broker.suback()
        if edits == 1:
            broker.send(0xB0, broker.expect(UNSUBSCRIBE).body[:2] + b'\0\0')
        broker.socket.sendall(Message('old/a', b'1', 1).encode(5))
        broker.expect(PUBACK)

        shop.await_status('explained', skipped=edits, lost=0, problem=None)


def test_a_shortened_session_gets_a_warning(shop, accept):
    shop.load('short', 'played', incoming=[{'topic': 'com.short', 'remote': 'short'}])

    accept('short').connack(b'\x11' + (3600).to_bytes(4)).suback()

    shop.await_status('short', state='idle', problem='keeps the session for 1 h instead of 168 h')
    assert "has shortened a rule's session" in shop.log()


@pytest.mark.long
def test_a_rule_backs_off_from_a_rival_until_its_cluster_is_whole():
    with socket.create_server(('127.0.0.1', 0)) as server, Cluster() as cluster:
        nodes = {name: cluster.add(name, Shop({'default': f'mqtt://127.0.0.1:{server.getsockname()[1]}'})) for name in 'ab'}
        cluster.start()
        await_converged(lambda: nodes['a'].call('cluster.status'), nodes)
        nodes['a'].load('rival', 'default', out=[{'topic': 'com.out', 'remote': 'out'}])
        connections = []

        def displace():
            """The rival returns after a second, and the broker closes the rule's connection without a reason."""
            with contextlib.suppress(OSError):
                while True:
                    with Played(server.accept()[0]) as broker:
                        broker.expect(CONNECT)
                        connections.append(time.monotonic())
                        broker.connack().socket.settimeout(1)
                        with contextlib.suppress(OSError):
                            broker.receive()

        threading.Thread(target=displace, daemon=True).start()
        owner = nodes.pop(until(lambda: nodes['a'].status('rival')['node'], 'the rule has an owner'))
        other, = nodes.values()
        other.keep_ports()
        other.kill()

        owner.await_status('rival', problem='network partition')
        until(lambda: time.monotonic() - connections[-1] > 17, 'a long pause')
        before = len(connections)
        other.start()
        until(lambda: len(connections) > before + 3, 'quick reconnects', deadline=60)  # Below the sum of three long pauses.
