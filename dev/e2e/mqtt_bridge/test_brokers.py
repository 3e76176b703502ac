"""The bridge with Mosquitto and aedes."""

from contextlib import ExitStack

import pytest

from e2e.mqtt_bridge.brokers import Mosquitto
from e2e.mqtt_bridge.packets import Client
from e2e.mqtt_bridge.shop import Shop
from harness.polling import until

BROKERS = [('mosquitto', '5'), ('mosquitto', '3.1.1'), ('aedes', '3.1.1')]


@pytest.fixture(params=BROKERS, ids='-'.join)
def remote(request, shop, stack):
    """Loads a rule whose topics start with its name, and connects clients to its broker."""
    connection, protocol = request.param

    class Remote:
        name = request.node.originalname[5:30] + connection + protocol[0]
        broker = request.getfixturevalue(connection)

        def load(self, **keys):
            shop.load(self.name, connection, protocol=protocol, **keys)
            shop.await_health(self.name)

        def client(self, *filters):
            return stack.enter_context(Client(self.broker.port, *filters))

    return Remote()


def prefix(topic, remote, **keys):
    return {'topic': topic, 'remote': remote, 'match': 'prefix', **keys}


@pytest.mark.parametrize('qos', [0, 1])
def test_payloads_and_topics_cross_unchanged(shop, stack, remote, qos):
    remote.load(out=[prefix('com.shop.', 'shop/', qos=qos)], incoming=[prefix('com.meters.', 'meters/', qos=qos)])
    here, there = stack.enter_context(Client(shop.mqtt_port, 'com/meters/#')), remote.client('shop/#')
    payloads = [b'21.50', b'{ "a": 1e3 }', b'"quoted"', b'ON', b'\xff\0', b'', b'x' * 200_000]

    stack.enter_context(Client(shop.mqtt_port)).publish('com/shop/a.b/c d', payloads)
    remote.client().publish('meters/a.b//7', payloads)

    assert [there.take()[:2] for _ in payloads] == [('shop/a.b/c d', each) for each in payloads]
    assert [here.take()[:2] for _ in payloads] == [('com/meters/a.b//7', each) for each in payloads]
    shop.await_status(remote.name, sent=len(payloads), received=len(payloads), in_flight=0, lost=0)


def test_both_backlogs_wait_during_a_pause_and_retained_messages_are_stored_once(shop, remote):
    name = remote.name
    publisher = remote.client()
    publisher.publish(f'{name}/in', [b'0'], retain=True)
    remote.load(out=[{'topic': f'durable.{name}.out', 'remote': f'{name}/out', 'durable': True}],
                incoming=[{'topic': f'durable.{name}.in', 'remote': f'{name}/in'}])
    shop.await_status(name, received=1, in_flight=0)
    shop.call('mqtt_bridge.pause', name)
    shop.await_status(name, state='paused')
    subscriber = remote.client(f'{name}/out')

    shop.publish(f'durable.{name}.out', range(300))
    publisher.publish(f'{name}/in', [b'%d' % number for number in range(1, 299)])
    publisher.publish(f'{name}/in', [b'299'], retain=True)
    shop.await_status(name, pending=300)
    shop.call('mqtt_bridge.resume', name)
    shop.await_health(name)
    shop.await_status(name, received=300)
    publisher.publish(f'{name}/in', [b'300'])

    assert [int(subscriber.take().payload) for _ in range(300)] == list(range(300))
    assert shop.stored(f'durable.{name}.in', 300) == list(range(301))
    assert shop.status(name)['lost'] == 0


def test_a_successor_inherits_no_messages_and_gets_the_retained_ones(shop, remote):
    name = remote.name
    publisher = remote.client()
    publisher.publish(f'{name}/state', [b'0'], retain=True)
    remote.load(incoming=[prefix(f'durable.{name}.old.', f'{name}/')])
    shop.call('mqtt_bridge.pause', name)
    shop.await_status(name, state='paused')
    publisher.publish(f'{name}/secret', [b'1'])
    shop.call('mqtt_bridge.delete', name)

    remote.load(incoming=[{'topic': f'durable.{name}.{key}', 'remote': f'{name}/{key}'} for key in ('state', 'secret')])
    publisher.publish(f'{name}/secret', [b'2'])

    assert shop.stored(f'durable.{name}.secret', 2) == [2]
    assert shop.stored(f'durable.{name}.state', 0) == [0]


def test_a_lost_session_is_a_gap_and_is_subscribed_again(shop, remote):
    name = remote.name
    remote.load(incoming=[{'topic': f'durable.{name}', 'remote': name}])

    remote.broker.kill()
    remote.broker.start()

    shop.await_status(name, lost_by_cause={'session_lost': 1})
    shop.await_health(name)
    remote.client().publish(name, [b'1'])
    assert shop.stored(f'durable.{name}', 1) == [1]
    until(lambda: 'durable_data_lost' in str(shop.call('alarm.list')), 'the alarm')


def test_a_durable_topic_survives_an_outage_and_a_restart_of_its_rule_by_default(shop: Shop, stack: ExitStack, mosquitto: Mosquitto) -> None:
    shop.publish('durable.outage', [-1])
    shop.load('outage', 'mosquitto', out=[{'topic': 'durable.outage', 'remote': 'outage'}])
    shop.await_health('outage')

    mosquitto.kill()
    shop.publish('durable.outage', range(10))
    shop.call('mqtt_bridge.pause', 'outage')
    until(lambda: 'in_flight' not in shop.status('outage'), 'the rule has stopped')
    mosquitto.start()
    subscriber = stack.enter_context(Client(mosquitto.port, 'outage'))
    shop.call('mqtt_bridge.resume', 'outage')

    assert shop.status('outage')['lost'] == 0
    assert [int(subscriber.take().payload) for _ in range(10)] == list(range(10))


def test_mqtt_5_shares_a_topic_both_ways_with_retain_flags_and_without_echoes(shop, stack, mosquitto):
    shop.load('both', 'mosquitto', out=[prefix('com.both.', 'both/')], incoming=[prefix('com.both.', 'both/')])
    shop.await_health('both')

    stack.enter_context(Client(shop.mqtt_port)).publish('com/both/here', [b'1'], retain=True)
    shop.await_status('both', sent=1)
    stack.enter_context(Client(mosquitto.port)).publish('both/there', [b'2'], retain=True)

    assert shop.await_status('both', received=1, skipped=1)['sent'] == 1
    assert stack.enter_context(Client(shop.mqtt_port, 'com/both/there')).take()[1::2] == (b'2', True)
    assert stack.enter_context(Client(mosquitto.port, 'both/here')).take()[1::2] == (b'1', True)
    stack.enter_context(Client(mosquitto.port)).publish('both/there', [b''], retain=True)
    shop.await_status('both', received=2)
    assert stack.enter_context(Client(shop.mqtt_port, 'com/both/+')).take().topic == 'com/both/here'


def test_two_connections_to_one_broker_can_neither_loop_nor_share_a_client_id(shop, stack):
    shop.load('first', 'mosquitto', client_id='same', incoming=[prefix('com.loop.', 'loop/')])

    with pytest.raises(AssertionError, match='already uses the client id'):
        shop.load('second', 'twin', client_id='same', out=[prefix('com.other.', 'other/')])
    with pytest.raises(AssertionError, match='would loop'):
        shop.load('second', 'twin', out=[prefix('com.loop.a.', 'loop/b/')])
    shop.load('second', 'twin', out=[prefix('com.loop.', 'copy/'), prefix('com.other.', 'loop/')])


def test_removing_an_entry_of_a_paused_rule_needs_force(shop, stack):
    kept = {'topic': 'com.kept', 'remote': 'kept'}
    shop.load('edited', 'mosquitto', incoming=[kept, prefix('com.waiting.', 'waiting/a/')])
    shop.call('mqtt_bridge.pause', 'edited')

    with pytest.raises(AssertionError, match='would discard any messages'):
        shop.load('edited', 'mosquitto', incoming=[kept])
    shop.load('edited', 'mosquitto', incoming=[kept, prefix('com.waiting.', 'waiting/')])


def test_a_message_at_which_the_broker_disconnects_fails_alone(shop, stack, aedes):
    shop.load('poison', 'aedes', protocol='3.1.1', out=[prefix('durable.poison.', 'poison/', durable=True, dead_letter='durable.dead')])
    shop.call('mqtt_bridge.pause', 'poison')
    subscriber = stack.enter_context(Client(aedes.port, 'poison/#'))
    shop.publish('durable.poison.ok', range(50))
    shop.publish('durable.poison.forbidden', ['bad'])
    shop.publish('durable.poison.ok', range(50, 100))

    shop.call('mqtt_bridge.resume', 'poison')

    shop.await_status('poison', sent=100, dead_letters=1, lost=0, last_error='closed the connection')
    assert shop.stored('durable.dead', 'bad') == ['bad']
    missing = set(range(100))
    while missing:
        missing.discard(int(subscriber.take().payload))


def test_a_broker_without_mqtt_5_gets_a_remedy(shop, stack):
    shop.load('old', 'aedes', out=[{'topic': 'com.a', 'remote': 'a'}])

    shop.await_status('old', state='blocked', problem='protocol: 3.1.1')


def test_a_rotated_password_and_a_client_certificate_log_in_and_a_forbidden_topic_fails_alone(shop, stack, files, mosquitto):
    shop.load('secure', 'secure', out=[prefix('com.secure.', '')])
    shop.await_status('secure', state='blocked', problem='not authorized')
    subscriber = stack.enter_context(Client(mosquitto.port, 'open/#', 'closed/#'))

    (files / 'password').write_text('second-password', encoding='utf-8')
    shop.publish('com.secure.closed.door', [1])
    shop.publish('com.secure.open.door', [2])

    assert subscriber.take()[:2] == ('open/door', b'2')
    shop.await_status('secure', sent=1, lost_by_cause={'undeliverable': 1}, last_error='not authorized')


@pytest.mark.long
def test_only_a_refusal_by_the_broker_blocks_a_quiet_rule(shop, stack, files):
    (files / 'password').write_text('second-password', encoding='utf-8')
    for name, topic in {'odd': 'a+b', 'refused': 'door'}.items():
        shop.load(name, 'secure', out=[prefix(f'com.{name}.', 'closed/')])
        shop.await_health(name)
        shop.publish(f'com.{name}.{topic}', [1])
        shop.await_status(name, lost=1)

    shop.await_status('refused', state='blocked', problem='a message has failed')
    assert shop.status('odd')['state'] == 'idle'


def test_a_wrong_host_name_and_an_address_outside_the_allow_list_are_refused(shop, stack):
    for name in ('misnamed', 'forbidden'):
        shop.load(name, name, out=[{'topic': 'com.a', 'remote': 'a'}])

    shop.await_status('misnamed', state='blocked', problem='localhost')
    shop.await_status('forbidden', state='blocked', problem='outbound.allow')


def test_an_oversized_incoming_message_is_counted_and_blocks_nothing(shop, remote):
    name = remote.name
    remote.load(incoming=[{'topic': f'durable.{name}', 'remote': name}])

    remote.client().publish(name, [b'1', b'x' * 300_000, b'2'])

    assert shop.stored(f'durable.{name}', 2) == [1, 2]
    shop.await_status(name, lost_by_cause={'rejected': 1}, in_flight=0)
