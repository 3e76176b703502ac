"""MQTT clients that others wrote, against WAMP clients and each other."""

import json
import pathlib
import queue
import subprocess

import paho.mqtt.client as paho
import pytest
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties

from harness import wire
from harness.node import run_command
from harness.snippets import find
from harness.terminal import READY, Terminal, free_ports
from harness.toolchain import java

HERE = pathlib.Path(__file__).resolve().parent
DEADLINE = 60


def mosquitto(tool, node, *arguments, listener='mqtt'):
    host, port = node.address(listener)
    return subprocess.run(
        [f'mosquitto_{tool}', '-h', host, '-p', str(port), *map(str, arguments)], capture_output=True, text=True, timeout=DEADLINE, check=False)


class Paho:
    def __init__(self, stack, address, protocol=paho.MQTTv5, will=None, login=None):
        """`login` is a client id, a user name and a password."""
        self.client = paho.Client(login[0] if login else '', protocol=protocol)
        if login:
            self.client.username_pw_set(*login[1:])
        self.messages, self.subscribed = queue.Queue(), queue.Queue()
        self.client.on_message = lambda _client, _data, message: self.messages.put(message)
        self.client.on_subscribe = lambda *answer: self.subscribed.put(answer)
        if will:
            self.client.will_set(*will)
        self.client.connect(*address)
        self.client.loop_start()
        stack.callback(self.client.loop_stop)
        stack.callback(self.client.disconnect)

    def subscribe(self, topic):
        self.client.subscribe(topic, 2)
        self.subscribed.get(timeout=DEADLINE)
        return self

    def next(self):
        return self.messages.get(timeout=DEADLINE)


def wamp(stack, node, *requests):
    """Joins realm1, and waits for the answer to each request."""
    connection = stack.enter_context(wire.WebSocket(node.address('http')))
    for request in ([1, 'realm1', {'roles': {'publisher': {}, 'subscriber': {}, 'caller': {}, 'callee': {}}}], *requests):
        connection.send(request)
        assert connection.receive()[0] not in (3, 8)
    return connection


@pytest.mark.parametrize('version', ['31', '311', '5'])
@pytest.mark.parametrize('qos', [0, 1, 2])
def test_mosquitto_reaches_paho_wamp_and_itself(node, stack, version, qos):
    topic = f'Hall {version}/q{qos}'
    listener = Paho(stack, node.address('mqtt'), paho.MQTTv311).subscribe(topic)
    subscriber = wamp(stack, node, [32, 1, {}, f'Hall%20{version}.q{qos}'])

    mosquitto('pub', node, '-V', version, '-q', qos, '-r', '-t', topic, '-m', '21.50').check_returncode()

    message = listener.next()
    assert (message.payload, message.qos) == (b'21.50', qos)
    assert subscriber.receive()[4] == [21.5]
    assert mosquitto('sub', node, '-V', version, '-q', 2, '-t', f'+/q{qos}', '-C', 1, '-F', '%r %p').stdout == '1 21.50\n'


def test_paho_serves_a_procedure_to_wamp_and_mosquitto(node, stack):
    device = Paho(stack, node.address('mqtt')).subscribe('$rpc/lamp/7/on')
    device.client.on_message = lambda client, _data, request: client.publish(request.properties.ResponseTopic, b'lit ' + request.payload)
    caller = wamp(stack, node)

    caller.send([48, 1, {}, 'lamp.7.on', ['red']])

    assert caller.receive()[3] == ['lit red']
    assert mosquitto('rr', node, '-t', 'lamp/7/on', '-e', 're', '-m', 'blue').stdout == 'lit blue\n'


def test_acknowledged_message_is_in_the_durable_history(node, stack):
    mosquitto('pub', node, '-q', 1, '-t', 'orders/new', '-m', '{"id": 7}').check_returncode()

    reader = wamp(stack, node)
    reader.send([32, 1, {}, 'orders.new'])
    reader.send([48, 2, {}, 'wamp.subscription.get_events', [reader.receive()[2]]])
    assert '[{"id": 7}]' in json.dumps(reader.receive())


def test_imported_users_keep_their_passwords_and_topics(node):
    def publish(user, password, topic):
        return mosquitto('pub', node, '-V', 5, '-q', 1, '-i', 'c/1', '-u', user, '-P', password, '-t', topic, '-m', 'x', '-r', listener='fleet').stderr

    for _ in ('with the imported hash', 'with the new one'):
        assert publish('pump1', 'first', 'devices/pump1/temp') == ''
        assert publish('pump2', 'second', 'devices/pump2') == ''
    assert 'Not authorized' in publish('pump1', 'first', 'devices/pump2/temp')
    assert 'Not authorized' in publish('pump1', 'first', 'status/c/1')
    assert 'Bad User Name or Password' in publish('pump1', 'second', 'devices/pump1/temp')
    assert 'not authorised' in mosquitto('pub', node, '-t', 't', '-n', listener='fleet').stderr
    own = mosquitto('sub', node, '-u', 'pump1', '-P', 'first', '-t', '#', '-C', 1, '-v', listener='fleet')
    assert own.stdout == 'devices/pump1/temp x\n'


def test_open_realm_ignores_a_password(node):
    mosquitto('pub', node, '-u', 'DVES_USER', '-P', 'DVES_PASS', '-q', 1, '-t', 'tele/LWT', '-m', 'Online').check_returncode()


def test_certificate_names_the_user(node, files):
    tls = ('--cafile', files / 'pump1.pem', '--cert', files / 'pump1.pem', '--key', files / 'pump1.key', '-V', 5, '-q', 1, '-n')

    assert mosquitto('pub', node, *tls, '-t', 'devices/pump1/temp', listener='certified').stderr == ''
    assert 'Not authorized' in mosquitto('pub', node, *tls, '-t', 'devices/pump2/temp', listener='certified').stderr


def test_mqtt_js_in_node_and_chromium(node, stack):
    observer = wamp(stack, node, [32, 1, {'match': 'prefix'}, 'js.'])
    listeners = node.ready['listeners']

    subprocess.run(['node', HERE.parent / 'js/mqtt/clients.mjs', listeners['mqtt'], listeners['http']], check=True, timeout=2 * DEADLINE)

    assert [observer.receive()[4] for _ in range(3)] == [[{'from': name}] for name in ('tcp', 'websocket', 'chromium')]


def test_sparkplug_client(node):
    subprocess.run(['node', HERE.parent / 'js/mqtt/sparkplug.mjs', node.ready['listeners']['mqtt']], check=True, timeout=DEADLINE)


def test_hivemq_client(node, stack):
    mosquitto('pub', node, '-q', 2, '-r', '-t', 'hive/greeting', '-m', 'hello').check_returncode()
    callee = wamp(stack, node, [64, 1, {}, 'hive.shout'])
    command = java('-cp', HERE.parent / 'target/mqtt/*', HERE / 'HiveClient.java', *map(str, node.address('mqtt')))
    client = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
    stack.callback(client.kill)

    invocation = callee.receive(DEADLINE)
    callee.send([70, invocation[1], {}, [invocation[4][0].upper()]])

    assert client.communicate(timeout=DEADLINE)[0] == 'HELLO c1\n'


def test_mosquitto_bridge_dials_in(node, stack, tmp_path):
    centre = Paho(stack, node.address('mqtt')).subscribe('$SYS/broker/connection/#').subscribe('site/#')
    centre.client.publish('site/setpoint', '19', qos=1, retain=True)
    assert centre.next().payload == b'19'
    [port] = free_ports(1)
    configuration = tmp_path / 'mosquitto.conf'
    configuration.write_text(
        f"listener {port} 127.0.0.1\nallow_anonymous true\nconnection centre\naddress {node.ready['listeners']['mqtt']}\ntopic site/# both 1\n",
        encoding='utf-8')
    broker = stack.enter_context(subprocess.Popen(['/usr/sbin/mosquitto', '-c', configuration], stderr=subprocess.DEVNULL))
    stack.callback(broker.kill)
    assert centre.next().payload == b'1'

    site = Paho(stack, ('127.0.0.1', port)).subscribe('site/#')
    assert site.next().payload == b'19'
    site.client.publish('site/temp', '21', qos=1)
    assert (site.next().payload, centre.next().payload) == (b'21', b'21')
    centre.client.publish('site/end', 'no echo came first', qos=1)
    assert site.next().topic == centre.next().topic == 'site/end'

    broker.kill()
    assert centre.next().payload == b'0'


@pytest.mark.long
def test_bytes_properties_and_wills_cross_nodes(node, second_node, stack):
    remote = Paho(stack, second_node.address('mqtt'), will=('far/will', b'{ "at": 1.50 }', 1)).subscribe('far/+/#')
    local = Paho(stack, node.address('mqtt')).subscribe('far/will')
    properties = Properties(PacketTypes.PUBLISH)
    properties.CorrelationData = b'\x00\xff'
    properties.UserProperty = [('z', '1'), ('a', '2'), ('z', '3')]
    payloads = [b'21.50', b'{ "a": 1e3 }', b'"quoted"', b'ON', b'\xff\x00']
    for index, payload in enumerate(payloads):
        sent = local.client.publish(f'far/data/{index}', payload, qos=2, retain=True, properties=properties)
    sent.wait_for_publish()

    for reader in (remote, Paho(stack, second_node.address('mqtt')).subscribe('far/data/+')):
        for payload in payloads:
            message = reader.next()
            assert (message.payload, message.qos, message.properties.CorrelationData) == (payload, 2, b'\x00\xff')
            assert message.properties.UserProperty == properties.UserProperty

    second_node.kill()
    assert local.next().payload == b'{ "at": 1.50 }'


def test_bench_measures_a_broker(node):
    url = f"mqtt://{node.ready['listeners']['mqtt']}"
    measured = run_command('bench', 'mqtt', '--url', url, '--qos', 1, '--subscribers', 3, '--warmup', 'off', '--duration', '100ms', '--json', check=True)

    assert json.loads(measured.stdout)['delivered'] % 3 == 0 < json.loads(measured.stdout)['delivered']


@pytest.mark.long
def test_the_page_works_as_written(stack):
    """Only the ports are replaced, with free ones."""
    terminal = Terminal()
    stack.callback(terminal.close)
    http, mqtt = free_ports(2)
    terminal.environment.update(STARLING_URL=f'ws://127.0.0.1:{http}/ws', NODE_PATH=str(HERE.parent / 'js/node_modules'))

    def snippet(language, beginning=''):
        return find('docs/mqtt.md', language, beginning).text.strip().replace('18080', str(http)).replace('1883', str(mqtt))

    ports = {'http': http, 'mqtt': mqtt, 'admin-http': 0, 'raw-tcp': 0}
    terminal.start(snippet('sh', 'starling start') + ''.join(f' --set listeners.{name}.bind=127.0.0.1:{port}' for name, port in ports.items()), READY)
    (terminal.home / 'subscriber.cjs').write_text(snippet('js'), encoding='utf-8')
    (terminal.home / 'procedure.py').write_text(snippet('python') , encoding='utf-8')
    printed = terminal.start('node subscriber.cjs', until='subscribed')
    terminal.start('/usr/bin/python3 -u procedure.py', until='registered')

    terminal.run(snippet('sh', 'mosquitto_pub'))
    terminal.expect(printed, 'celsius 21.5')
    assert terminal.run(snippet('sh', 'mosquitto_rr')) == '{"line":7,"celsius":19}\n'
    terminal.run('mosquitto_passwd -c -b passwd pump1 first && echo "pattern devices/%u/#" > acl')
    assert 'pump1' in terminal.type(snippet('sh', 'starling mqtt import'))[-1]
