"""Replaces, renames, adds, restarts and removes packaged nodes under light traffic, guided only by /ready and safe-to-stop.

No acknowledged user, durable event, retained event, MQTT message or event in the Kafka spool may be lost. It needs kcat. The nodes come
from STARLING_HOME or ./mvnw package.
"""

import argparse
import contextlib
import itertools
import json
import pathlib
import random
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time

from e2e.cluster import stored_items
from e2e.cluster.load.cluster import Host
from harness import kafka_broker
from harness.admin import MASTER_REALM
from harness.polling import until
from harness.wire import Closed, Session, WebSocket, http_get

STEPS = ('replace', 'rename', 'restart', 'add', 'remove', 'spool')
DEADLINE = 600  # A removed node's replicas are rebuilt after five minutes.
SPOOLED = 20
RULES = {'id': 'feed', 'subscriptions': [
    {'match': {'realm': 'realm1', 'topic': 'com.feed'}, 'action': {'topic': 'feed', 'value': '{{event.args |> head}}'}}]}


def is_safe_to_stop(host: Host) -> bool:
    return any(node['self'] and node['safe_to_stop'] for node in host.call('data.status')['nodes'])


class Trial:
    def __init__(self, opened: contextlib.ExitStack, seed: int) -> None:
        self.opened = opened
        self.choices = random.Random(seed)
        self.folder = pathlib.Path(opened.enter_context(tempfile.TemporaryDirectory()))
        with socket.create_server(('127.0.0.1', 0)) as clients, socket.create_server(('127.0.0.1', 0)) as controller:
            self.kafka = f'127.0.0.1:{clients.getsockname()[1]}'
            self.broker = kafka_broker.prepare(self.folder, clients.getsockname()[1], controller.getsockname()[1])
        self.hosts: list[Host] = []
        self.names = (f'node-{number}' for number in itertools.count())
        self.has_removed = False
        self.items: set[int] = set()
        self.users: set[str] = set()
        self.spooled = 0
        self.records: set[int] = set()

    def start_empty(self, name: str) -> None:
        host = Host(
            name, cluster__name='trial', cluster__secret='only-for-this-trial', listeners__cluster__bind='127.0.0.1:0',
            listeners__mqtt__bind='127.0.0.1:0', listeners__mqtt__realm='realm1', kafka__clients__default__brokers=self.kafka)
        host.node.settings['realms'] = json.dumps([MASTER_REALM, stored_items.REALM])
        self.opened.callback(host.node.remove)
        self.start(host)

    def start(self, host: Host) -> None:
        if self.hosts:
            host.node.settings['cluster.join'] = self.hosts[0].node.ready['listeners']['cluster']
        host.start()
        until(lambda: http_get(host.node.address('admin-http'), '/ready')[0] == 200, host.node.log, DEADLINE)
        self.hosts.append(host)

    def write_until(self, done: threading.Event) -> None:
        for item in itertools.takewhile(lambda _: not done.wait(1), itertools.count()):
            with contextlib.suppress(OSError, Closed, AssertionError):  # The item was not acknowledged.
                stored_items.write(random.choice(self.hosts[:]).node.address('http'), [item])
                self.items.add(item)

    def spool(self, host: Host) -> None:
        """Fills a node's spool, and runs Kafka only until that node is safe to stop."""
        with Session(WebSocket(host.node.address('http'))) as session:
            for _ in range(SPOOLED):
                session.publish('com.feed', [self.spooled])
                self.spooled += 1
        until(lambda: not is_safe_to_stop(host), 'the spool counts as a risk', pause=1)
        with subprocess.Popen(self.broker, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as broker:
            try:
                until(lambda: is_safe_to_stop(host), 'the spool is empty', DEADLINE, pause=2)
                self.records = set(map(int, subprocess.check_output(['kcat', '-Ceq', '-m60', '-b', self.kafka, '-t', 'feed'], timeout=DEADLINE).split()))
            finally:
                broker.terminate()

    def take(self, step: str) -> None:
        host = self.choices.choice(self.hosts)
        print(time.strftime('%X'), step, host.name, flush=True)
        user = f'user-{len(self.users)}'
        host.call('user.add', 'realm1', {'username': user})
        self.users.add(user)
        if step == 'spool':
            self.spool(host)
        if step != 'add':
            if step == 'remove' or self.has_removed:  # No /ready shows when a removed node's replicas are rebuilt.
                until(lambda: is_safe_to_stop(host), lambda: str(host.call('data.status')), DEADLINE, pause=5)
            self.hosts.remove(host)
            self.choices.choice([host.kill, host.stop])()
        self.has_removed = step == 'remove' or (self.has_removed and step == 'restart')
        if step == 'restart':
            self.start(host)
        elif step != 'remove':
            self.start_empty(next(self.names) if step in ('rename', 'add') else host.name)

    def run(self, seconds: float, pause: float, steps: list[str]) -> None:
        for name in itertools.islice(self.names, 3):
            self.start_empty(name)
        self.hosts[0].call('kafka.load', RULES)
        stored_items.create_session(self.hosts[0].node.address('mqtt'))
        end = time.monotonic() + seconds
        done = threading.Event()
        writer = threading.Thread(target=self.write_until, args=[done], daemon=True)
        writer.start()
        shuffled = (step for _ in itertools.count() for step in self.choices.sample(steps, len(steps)))
        while time.monotonic() < end:
            time.sleep(pause)
            self.take(next(shuffled))
        done.set()
        writer.join()

    def count_losses(self) -> dict[str, int]:
        host = self.hosts[-1]
        missing = stored_items.missing(host.node.address('http'), host.node.address('mqtt'), self.items)
        return {
            **{kind: len(items) for kind, items in missing.items()},
            'users': len(self.users - {user['username'] for user in host.call('user.list', 'realm1')}),
            'spooled events': len(set(range(self.spooled)) - self.records),
        }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('seconds', type=float, nargs='?', default=3600, help='the duration (default: 3600)')
    parser.add_argument('--pause', type=float, default=5, help='seconds between two steps (default: 5)')
    parser.add_argument('--seed', type=int, default=1, help='fixes the choice of steps and nodes')
    parser.add_argument('--steps', nargs='+', choices=STEPS, default=list(STEPS), metavar='NAME', help='%(choices)s')
    given = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # Stops the nodes as well.
    with contextlib.ExitStack() as opened:
        trial = Trial(opened, given.seed)
        trial.run(given.seconds, given.pause, given.steps)
        lost = trial.count_losses()
    print(f'acknowledged: {len(trial.items)} events, {len(trial.users)} users, {trial.spooled} spooled events; lost: {lost}')
    sys.exit(any(lost.values()) or not trial.items)


if __name__ == '__main__':
    main()
