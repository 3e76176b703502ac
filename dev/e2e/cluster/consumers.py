"""Workers that are killed and started again while they do the events of a durable consumer."""

import collections
import itertools
import pathlib
import random
import subprocess
import sys
import threading
import time

from harness.node import COMMAND
from harness.toolchain import java

SUITES = pathlib.Path(__file__).resolve().parents[1]
REALM, TOPIC, PROCEDURE = 'orders', 'com.example.orders', 'com.example.on_order'
CUSTOMERS = 16
REALMS = f"""[{{uri: {REALM}, security_enabled: false, event_history: [{{uri: {TOPIC}, durable: true}}]}}]"""
WORKERS = {
    'autobahn-js': ['node', '--no-deprecation', SUITES / 'js/consumers/autobahn.mjs'],
    'wampy': ['node', SUITES / 'js/consumers/wampy.mjs'],
    'autobahn-python': [sys.executable, SUITES / 'cluster/worker.py'],
    'java': java('-cp', COMMAND.parents[1] / 'lib/*', SUITES / 'java-worker/Worker.java'),
}


class Workers:
    """One worker with each library; knows which events were done when."""

    def __init__(self, nodes, seed):
        self.nodes = nodes
        self._choices = random.Random(seed)
        self.done = []  # (time, number) as the workers tell them, whose clock is the same
        self.by = collections.Counter()
        self.troubles = []  # when a worker or a node was killed
        self._processes = {}
        for library in WORKERS:
            self.start(library)

    def start(self, library):
        url = f"ws://{self._choices.choice(self.nodes).ready['listeners']['http']}/ws"
        process = subprocess.Popen([*map(str, WORKERS[library]), url, REALM, PROCEDURE], stdout=subprocess.PIPE, text=True)
        self._processes[library] = process
        threading.Thread(target=self._read, args=(library, process), daemon=True).start()

    def _read(self, library, process):
        for line in process.stdout:
            number, nanos = line.split()
            self.done.append((int(nanos) / 1e9, int(number)))
            self.by[library] += 1

    def exited(self):
        """Returns the libraries whose worker is not running."""
        return [library for library, process in self._processes.items() if process.poll() is not None]

    def restart(self):
        """Kills one of them, whatever it does just now."""
        library = self._choices.choice(list(WORKERS))
        self.trouble(self._processes[library].kill)
        self._processes[library].wait()
        self.start(library)
        return library

    def trouble(self, kill):
        self.troubles.append(time.monotonic())
        kill()

    def await_all(self, numbers, deadline=120):
        end = time.monotonic() + deadline
        missing = set(numbers)
        while missing and time.monotonic() < end:
            time.sleep(0.2)
            missing -= {number for _, number in list(self.done)}
        assert not missing, f'{len(missing)} events were not done, such as {sorted(missing)[:5]}'

    def check(self):
        """Events of a customer are done in their order, and twice only around a trouble. Returns how many were."""
        first = {}
        repeated = 0
        for when, number in sorted(self.done):
            if number in first:
                repeated += 1
                assert any(trouble - 3 < first[number] < trouble + 15 for trouble in self.troubles), f'{number} was done twice for no reason'
            else:
                first[number] = when
        for customer in range(CUSTOMERS):
            numbers = [number for number in first if number % CUSTOMERS == customer]
            early = [after for before, after in itertools.pairwise(numbers) if after < before]
            assert not early, f'events of customer {customer} are out of order: {early[:5]}'
        return repeated

    def end(self):
        for process in self._processes.values():
            process.kill()
            process.wait()
