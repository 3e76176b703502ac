"""Nodes fail one way after another while Paho clients with persistent sessions publish, sleep and roam."""

import argparse
import collections
import concurrent.futures
import contextlib
import os
import random
import shutil
import signal
import threading
import time
from collections.abc import Callable, Iterator, Sequence

import paho.mqtt.client as paho

from e2e.cluster.machines import Switch
from e2e.network.hosts import CLUSTER_PORT
from harness.node import Node
from harness.toolchain import SMALL_NODE

FAULTS = ['kill', 'freeze', 'partition', 'wipe', 'kill-all']
NAMES = 'abcdefgh'
MQTT_PORT, ADMIN_PORT = 1883, 18081
DEADLINE_SECONDS = 180
LONGEST_FAULT_SECONDS = 5


class Broker(Node):
    """A node in a network namespace of its own."""

    def __init__(self, switch: Switch, name: str, names: Sequence[str]) -> None:
        super().__init__(
            realms='[{uri: realm1, security_enabled: false}]', node__name=name, security__pbkdf_iterations=5_000,
            cluster__name='fleet', cluster__secret='for-the-nodes-of-this-trial', cluster__link__silence='2s',
            cluster__join=f"[{', '.join(map(switch.address, names))}]", listeners__cluster__bind=f'{switch.address(name)}:{CLUSTER_PORT}',
            listeners__mqtt__bind=f'127.0.0.1:{MQTT_PORT}', listeners__mqtt__realm='realm1',
            listeners__admin_http__bind=f'127.0.0.1:{ADMIN_PORT}')
        self.switch, self.name = switch, name
        self.java_options, self.wrapper = os.environ.get('STARLING_JAVA_OPTS', SMALL_NODE), switch.on(name)

    def metrics_page(self) -> bytes:
        return bytes(self.switch.within(self.name, super().metrics_page))


class Client(paho.Client):  # type: ignore[misc]
    """After two reconnects without a CONNACK, Paho 1.6 repeats PUBLISH where it must repeat PUBREL."""

    def _messages_reconnect_reset_out(self) -> None:
        for message in self._out_messages.values():
            if message.state == paho.mqtt_ms_resend_pubrel:
                message.state = paho.mqtt_ms_wait_for_pubcomp
        super()._messages_reconnect_reset_out()


class Device(threading.Thread):
    """Publishes on `data/NAME`, and its status with the number of its connection on `status/NAME`."""

    def __init__(self, name: str, topic_filter: str, brokers: Sequence[Broker], seed: int) -> None:
        super().__init__(name=name, daemon=True)
        self.choices = random.Random(f'{seed} {name}')
        self.brokers, self.topic_filter = brokers, topic_filter
        self.is_accepted = self.is_subscribed = self.is_busy = self.is_stopped = False
        self.connections = self.sessions_lost = self.count = 0
        self.unacknowledged: dict[int, str] = {}
        self.acknowledged: list[str] = []
        self.received: list[str] = []
        self.client = Client(name, clean_session=False)
        self.client.max_inflight_messages_set(0)
        self.client.on_connect = lambda _client, _data, flags, code: self._connected(code, flags['session present'])
        self.client.on_subscribe = lambda *_: setattr(self, 'is_subscribed', True)
        self.client.on_publish = lambda _client, _data, mid: self.acknowledged.append(self.unacknowledged.pop(mid, ''))
        self.client.on_message = lambda _client, _data, message: self.received.append(message.payload.decode())

    def _connected(self, code: int, is_present: bool) -> None:
        if code != 0:
            return
        self.is_accepted = True
        self.sessions_lost += self.is_subscribed and not is_present
        self.client.publish(f'status/{self.name}', f'online {self.name} {self.connections}', qos=1)
        if not self.is_subscribed:
            self.client.subscribe(self.topic_filter, qos=2)

    def run(self) -> None:
        while not self.is_stopped:
            self.connections += 1
            self.is_accepted = False
            self.client.will_set(f'status/{self.name}', f'offline {self.name} {self.connections}', qos=1)
            broker = self.choices.choice(self.brokers)
            with contextlib.suppress(OSError):
                broker.switch.within(broker.name, lambda: self.client.connect('127.0.0.1', MQTT_PORT, keepalive=30))
                self._work(time.monotonic() + self.choices.uniform(0.5, 5))
                if self.client.socket():
                    self.client.socket().shutdown(2)
            time.sleep(self.choices.choice([0.05, 0.05, 1]))

    def _work(self, end: float) -> None:
        published = 0.0
        while not self.is_stopped and (not self.is_busy or time.monotonic() < end) and self.client.loop(0.05) == paho.MQTT_ERR_SUCCESS:
            if self.is_busy and self.is_accepted and len(self.unacknowledged) < 10 and time.monotonic() > published + 0.05:
                self.count += 1
                qos = self.choices.choice([1, 2])
                payload = f'q{qos} {self.name} {self.count}'
                self.unacknowledged[self.client.publish(f'data/{self.name}', payload, qos).mid] = payload
                published = time.monotonic()


def await_that(condition: Callable[[], object], what: str) -> None:
    end = time.monotonic() + DEADLINE_SECONDS
    while not condition():
        assert time.monotonic() < end, f'timed out waiting until {what}'
        time.sleep(0.2)


def start(brokers: Sequence[Broker]) -> None:
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(Broker.start, [broker for broker in brokers if not broker.is_running()]))
    await_that(lambda: all(broker.metric('starling_cluster_members', label='state="up"') == len(brokers) for broker in brokers), 'all nodes are up')


@contextlib.contextmanager
def cluster(names: Sequence[str]) -> Iterator[list[Broker]]:
    with contextlib.ExitStack() as stack:
        switch = Switch('fleet')
        stack.callback(switch.remove)
        for name in names:
            switch.add(name)
        brokers = [Broker(switch, name, names) for name in names]
        for broker in brokers:
            stack.callback(broker.remove)
        start(brokers)
        yield brokers


def inflict(fault: str, victim: Broker, brokers: Sequence[Broker], seconds: float) -> None:
    if fault == 'freeze':
        victim.send_signal(signal.SIGSTOP)
    elif fault == 'partition':
        victim.switch.separates([victim.name], [broker.name for broker in brokers if broker is not victim])
    else:
        for broker in brokers if fault == 'kill-all' else [victim]:
            broker.kill()
    time.sleep(seconds)
    if fault == 'freeze':
        victim.send_signal(signal.SIGCONT)
    elif fault == 'partition':
        victim.switch.repair()
    elif fault == 'wipe':
        shutil.rmtree(victim.data)
    start(brokers)


def missing(devices: Sequence[Device], receivers: Sequence[Device]) -> set[str]:
    acknowledged = {payload for device in devices for payload in list(device.acknowledged) if payload}
    return acknowledged.difference(*(list(receiver.received) for receiver in receivers))


def late_wills(received: Sequence[str]) -> list[str]:
    """Returns the wills that first arrived after the status of a later connection.

    Connections without a status are left out. Their client gave up before CONNACK, so a slow node may have taken them for the newest.
    """
    latest: dict[str, int] = {}
    late = []
    for payload in dict.fromkeys(received):
        state, name, connection = payload.split()
        if state == 'online':
            latest[name] = max(latest.get(name, 0), int(connection))
        elif state == 'offline' and f'online {name} {connection}' in received and int(connection) < latest.get(name, 0):
            late.append(payload)
    return late


def run(faults: Sequence[str], seed: int, nodes: int) -> None:
    """The seed fixes the victims, the faults' durations and the devices' choices, but not their timing."""
    print(f'seed {seed}', flush=True)
    choices = random.Random(seed)
    with cluster(list(NAMES[:nodes])) as brokers, contextlib.ExitStack() as stack:
        readers = [Device(f'reader{number}', '#', brokers, seed) for number in range(3)]
        members = [Device(f'member{number}', '$share/workers/data/#', brokers, seed) for number in range(2)]
        devices = readers + members
        for device in devices:
            device.start()
            stack.callback(setattr, device, 'is_stopped', True)
        await_that(lambda: all(device.is_subscribed for device in devices), 'all devices have subscribed')
        for fault in faults:
            marks = [len(reader.received) for reader in readers]
            for device in devices:
                device.is_busy = True
            await_that(lambda: any(device.unacknowledged for device in devices), 'messages flow')
            victim = choices.choice(brokers)
            inflict(fault, victim, brokers, choices.uniform(1, LONGEST_FAULT_SECONDS))
            for device in devices:
                device.is_busy = False
            await_that(lambda: not any(device.unacknowledged for device in devices), 'all messages are acknowledged')
            await_that(lambda: not any(broker.metric('starling_mqtt_queued_messages') for broker in brokers), 'all queues are empty')
            await_that(lambda: not any(missing(devices, group) for group in (members, *([it] for it in readers))), 'nothing is missing')
            assert not any(device.sessions_lost for device in devices), 'a session was lost'
            recent = [reader.received[mark:] for reader, mark in zip(readers, marks, strict=True)]
            repeated = [it for received in recent for it, count in collections.Counter(received).items() if count > 1 and it.startswith('q2')]
            late = [will for received in recent for will in late_wills(received)]
            total = sum(device.count for device in devices)
            print(f'{fault} of {victim.name}: {total} messages so far, none lost, {len(repeated)} QoS 2 repeated, {len(late)} late wills', flush=True)
            assert fault == 'partition' or not repeated + late, repeated + late
            for broker in brokers:
                assert ' ERROR ' not in broker.log(), broker.log()


if __name__ == '__main__':
    parser = argparse.ArgumentParser(prog='dev/run mqtt-fleet', description=__doc__)
    parser.add_argument('times', nargs='?', type=int, default=20, help='the number of faults')
    parser.add_argument('--faults', nargs='+', choices=FAULTS, default=FAULTS, help='the kinds of faults, which take turns')
    parser.add_argument('--seed', type=int, default=int(time.time()), help='repeats the choices of an earlier run')
    parser.add_argument('--nodes', type=int, default=3, choices=range(3, len(NAMES) + 1), help='with more than 3, not every node holds every message')
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    run([options.faults[number % len(options.faults)] for number in range(options.times)], options.seed, options.nodes)
