"""The bridge with a broker that the test plays, to see its packets and to imitate hosted brokers."""

import ssl

import pytest

from e2e.mqtt_bridge.packets import DISCONNECT, PINGREQ, PUBACK, SUBSCRIBE, UNSUBSCRIBE, Message, string
from harness.polling import until

OUT = [{'topic': 'com.out', 'remote': 'out'}]


def test_queued_messages_before_suback_are_acknowledged_in_order_after_they_are_stored(shop, accept):
    shop.load('early', 'played', incoming=[{'topic': 'durable.early', 'remote': 'early'}])
    broker = accept('early')

    queued = [Message('early', b'1', 1), Message('unknown', b'2', 2), Message('early', b'3', 3), Message('ear+ly', b'4', 4)]
    for byte in b'\x20\3\1\0\0' + b''.join(each.encode(5) for each in queued):
        broker.socket.sendall(bytes([byte]))

    broker.expect(SUBSCRIBE)
    assert [broker.expect(PUBACK).body[:3] for _ in queued] == [b'\0\1', b'\0\2', b'\0\3', b'\0\4\x80']
    assert shop.stored('durable.early', 3) == [1, 3]


def test_an_edit_unsubscribes_only_from_removed_filters_and_a_deletion_ends_the_session(shop, accept):
    kept, removed = ({'topic': f'durable.{name}', 'remote': name} for name in ('kept', 'removed'))
    shop.load('edit', 'played', incoming=[kept, removed])
    first = accept('edit').connack(present=False)
    new_with_no_local_and_retain_as_published = 0x1D
    assert [first.suback(), first.suback()] == [(name, new_with_no_local_and_retain_as_published) for name in ('kept', 'removed')]
    shop.await_health('edit')

    shop.load('edit', 'played', incoming=[kept])

    assert first.expect(DISCONNECT).body == b''
    second = accept('edit').connack(present=False)
    assert second.suback() == ('kept', 0x2D), 'a history gets no retained message twice'
    assert second.expect(UNSUBSCRIBE).body.endswith(string('removed'))
    with pytest.raises(AssertionError, match='session at the broker'):
        shop.load('edit', 'played', client_id='other', incoming=[kept])
    shop.call('mqtt_bridge.delete', 'edit')
    assert second.expect(UNSUBSCRIBE).body.endswith(string('kept'))
    second.expect(UNSUBSCRIBE)
    assert second.expect(DISCONNECT).body == b'\0\5\x11\0\0\0\0'


def test_a_refused_filter_blocks_the_rule_until_it_is_granted(shop, accept):
    shop.load('refused', 'played', incoming=[{'topic': 'com.secret', 'remote': 'secret'}])
    broker = accept('refused').connack()

    broker.suback(0x87)
    shop.await_status('refused', state='blocked', problem='subscription to secret: the broker refuses it: not authorized')
    until(lambda: 'mqtt_bridge_blocked' in str(shop.call('alarm.list')), 'the alarm')
    broker.suback()

    shop.await_health('refused')
    until(lambda: 'mqtt_bridge_blocked' not in str(shop.call('alarm.list')), 'the end of the alarm')


def test_a_filter_at_which_the_broker_disconnects_does_not_stop_outgoing_events(shop, accept):
    shop.load('cut', 'played', out=[{'topic': 'durable.cut', 'remote': 'cut', 'durable': True}],
              incoming=[{'topic': 'com.secret', 'remote': 'secret'}])
    with accept('cut').connack() as first:
        first.expect(SUBSCRIBE)
        shop.publish('durable.cut', [1])

    while (packet := (broker := accept('cut').connack()).receive()).kind == SUBSCRIBE:
        broker.close()

    assert Message.of(packet, 5).payload == b'1'
    shop.await_status('cut', state='blocked', problem='subscription to secret: the broker has closed the connection')


def test_a_takeover_is_reported(shop, accept):
    shop.load('taken', 'played', out=OUT)

    accept('taken').connack().send(0xE0, b'\x8e')

    shop.await_status('taken', state='blocked', problem="another client has connected with the rule's client id")


def test_a_message_that_the_router_refuses_is_a_dead_letter_before_it_is_acknowledged(shop, accept):
    shop.load('letters', 'played', incoming=[{'topic': 'com.letters.', 'remote': '', 'match': 'prefix', 'dead_letter': 'durable.letters'}])
    broker = accept('letters').connack()
    broker.suback()

    broker.socket.sendall(Message('too long' * 200, b'1', 1).encode(5) + Message('short', b'2', 2).encode(5))

    assert [broker.expect(PUBACK).body for _ in range(2)] == [b'\0\1', b'\0\2']
    assert shop.stored('durable.letters', 1) == [1]
    shop.await_status('letters', received=1, dead_letters=1, lost=0)


def test_a_refused_message_blocks_nothing_if_its_dead_letter_cannot_be_stored(shop, accept):
    shop.call('history.set', 'shop', {'uri': 'mqtt_bridge.unkept.dead_letters', 'durable': False})
    shop.load('unkept', 'played', incoming=[{'topic': 'com.unkept.', 'remote': '', 'match': 'prefix'}])
    broker = accept('unkept').connack()
    broker.suback()

    broker.socket.sendall(Message('too long' * 200, b'1', 1).encode(5) + Message('short', b'2', 2).encode(5))

    assert [broker.expect(PUBACK).body[:2] for _ in range(2)] == [b'\0\1', b'\0\2']
    shop.await_status('unkept', received=1, dead_letters=0, lost_by_cause={'rejected': 1})


def test_the_limits_in_connack_are_obeyed(shop, accept):
    shop.load('limits', 'played', out=OUT)
    receive_maximum_2, packets_of_100_bytes, keep_alive_3, no_retain = b'\x21\0\2', b'\x27\0\0\0\x64', b'\x13\0\3', b'\x25\0'
    broker = accept('limits').connack(receive_maximum_2 + packets_of_100_bytes + keep_alive_3 + no_retain)
    shop.await_health('limits')

    shop.publish('com.out', ['x' * 100])
    shop.publish('com.out', ['retained'], x_mqtt={'retain': True})
    shop.publish('com.out', range(20))

    assert [broker.acknowledge(broker.take()) for _ in range(10)] == [b'%d' % number for number in range(10)]
    assert [broker.take().payload, broker.take().payload] == [b'10', b'11']
    broker.socket.settimeout(10)  # Below the bridge's own period of 15 seconds.
    broker.expect(PINGREQ)
    shop.await_status('limits', in_flight=2, lost_by_cause={'undeliverable': 2})


def test_a_durable_event_waits_through_refusals_and_other_entries_continue(shop, accept):
    shop.load('waits', 'played', out=[{'topic': 'durable.waits', 'remote': 'waits', 'durable': True}, *OUT])
    broker = accept('waits').connack()
    shop.await_health('waits')
    shop.publish('durable.waits', ['first', 'second'])

    for refusal in (b'\x97', b'\x87'):
        broker.send(0x40, broker.take().packet_id.to_bytes(2) + refusal)
    shop.await_status('waits', state='blocked', problem='set dead_letter')
    shop.publish('com.out', ['live'])

    again, live = sorted([broker.take(), broker.take()], key=lambda message: message.payload)
    assert [broker.acknowledge(live), broker.acknowledge(again), broker.acknowledge(broker.take())] == [b'live', b'first', b'second']
    shop.await_status('waits', sent=3, lost=0, problem=None)


def test_mqtt_3_repeats_no_retained_message_after_a_lost_session(shop, accept):
    shop.load('repeats', 'played', protocol='3.1.1', incoming=[{'topic': 'durable.repeats', 'remote': 'repeats'}])
    for live in (b'1', b'2'):
        with accept('repeats') as broker:
            broker.send(0x20, b'\0\0')
            broker.send(0x90, broker.expect(SUBSCRIBE).body[:2] + b'\1')
            broker.socket.sendall(Message('repeats', b'0', 1, retain=True).encode() + Message('repeats', live, 2).encode())
            broker.expect(PUBACK)
            broker.expect(PUBACK)

    assert shop.stored('durable.repeats', 2) == [0, 1, 2]
    assert shop.status('repeats')['skipped_by_cause']['retained_repeat'] == 1


def test_two_rules_cannot_share_a_client_id(shop, stack):
    shop.load('one', 'mosquitto', client_id='same', out=OUT)

    with pytest.raises(AssertionError, match='already uses the client id'):
        shop.load('two', 'mosquitto', client_id='same', out=OUT)


def test_tls_names_the_server_and_the_status_hides_an_echoed_password(shop, accept, files):
    names = []
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(files / 'broker.test.crt', files / 'broker.test.key')
    context.load_verify_locations(files / 'node.crt')
    context.verify_mode = ssl.CERT_REQUIRED
    context.sni_callback = lambda _socket, name, _context: names.append(name)
    shop.load('hosted', 'hosted', out=OUT)
    broker = accept('hosted', lambda plain: context.wrap_socket(plain, server_side=True))

    reason = b'\x1f' + string('wrong ' + (files / 'password').read_text(encoding='utf-8'))
    broker.send(0x20, bytes([0, 0x86, len(reason)]) + reason)

    assert names[-1] == 'broker.test'
    assert '-password' not in shop.await_status('hosted', problem='bad user name or password (wrong')['problem']


@pytest.mark.long
def test_a_broker_that_answers_pings_but_no_messages_blocks_the_rule_until_it_acknowledges(shop, accept):
    shop.load('deaf', 'played', out=OUT)
    first = accept('deaf').connack()
    shop.await_health('deaf')
    shop.publish('com.out', [1])
    first.take()

    with pytest.raises(ConnectionError):
        first.take()

    second = accept('deaf').connack()
    again = second.take()
    shop.await_status('deaf', state='blocked', problem='has not answered a message')
    second.acknowledge(again)
    shop.await_status('deaf', sent=1, problem=None)
