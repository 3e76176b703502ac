"""A node under the limits that we ship: the image, read-only, as its user, with the chart's memory."""

import json
import pathlib
import re
import time
from collections.abc import Collection
from typing import Any, Self

import yaml

from e2e.containers.podman import ROOT, Container
from harness.admin import DEADLINE, MASTER, MASTER_REALM, administer
from harness.terminal import free_ports
from harness.wire import EVENT, RawSocket, Session, http_get

MEMORY = yaml.safe_load((ROOT / 'distribution/helm/starling/values.yaml').read_bytes())['resources']['limits']['memory'] + 'B'
SHOP = {'uri': 'shop', 'security_enabled': False, 'event_history': [{'uri': 'durable.', 'match': 'prefix', 'durable': True}]}


class ShippedNode:
    """Has the realm `shop`, and the given configuration sections. It shares this machine's loopback interface with its partners."""

    def __init__(self, folder: pathlib.Path, **sections: object) -> None:
        self.ports = dict(zip(('http', 'admin-http', 'raw-tcp', 'mqtt'), free_ports(4), strict=True))
        listeners = {name: {'bind': f'127.0.0.1:{port}'} for name, port in self.ports.items()}
        listeners['mqtt']['realm'] = 'shop'
        config = folder / 'starling.yaml'
        config.write_text(json.dumps({'realms': [MASTER_REALM, SHOP], 'listeners': listeners, **sections}), encoding='utf-8')
        config.chmod(0o644)
        self._container = Container(f'--memory={MEMORY}', f'--memory-swap={MEMORY}', '--network=host', f'--volume={config}:/etc/starling/starling.yaml:ro')

    def __enter__(self) -> Self:
        try:
            self._container.__enter__().await_ready()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        print(self._container.logs()[-5000:])  # pytest shows it if the test fails.
        self._container.__exit__()

    def address(self, listener: str) -> tuple[str, int]:
        return '127.0.0.1', self.ports[listener]

    def session(self) -> Any:
        return Session(RawSocket(self.address('raw-tcp')), 'shop')

    def call(self, procedure: str, *args: object) -> Any:
        with Session.log_in(RawSocket(self.address('raw-tcp')), MASTER, 'root', 'trust', deadline=DEADLINE) as root:
            return administer(root, procedure, *args)

    def backlog(self, message_size: int) -> range:
        """Returns the numbers of enough messages to fill the heap twice."""
        metrics = http_get(self.address('admin-http'), '/metrics')[2].decode()
        heap = sum(map(float, re.findall(r'(?m)^jvm_memory_max_bytes\{area="heap".*} (\S+)', metrics)))
        assert heap > 0, metrics
        return range(int(2 * heap / message_size) + 1)


def next_value(subscriber: Any) -> Any:
    return subscriber.expect(EVENT, deadline=DEADLINE)[4][0]


def receive_all(subscriber: Any, numbers: Collection[int]) -> None:
    """Waits for an event with each `number`. Events can repeat."""
    missing = set(numbers)
    end = time.monotonic() + 2 * DEADLINE
    while missing:
        assert time.monotonic() < end, f'{len(missing)} events are missing'
        missing.discard(next_value(subscriber)['number'])
