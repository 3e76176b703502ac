"""Packaged nodes on loopback, as clients and an administrator reach them."""

import glob
import os
import random
import shutil
import signal
from typing import Any

from harness.admin import AdministeredNode
from harness.cluster import Cluster
from harness.node import await_converged
from harness.wire import RefusedError, Session, WebSocket

FAKETIME = next(iter(glob.glob('/usr/lib/*/faketime/libfaketimeMT.so.1')), '')
DEADLINE = 120  # seconds; generous, since the machine may be busy

ROLES = {
    'publisher': {},
    'caller': {},
    'subscriber': {'features': {'subscription_revocation': True}},
    'callee': {'features': {'registration_revocation': True}},
}


class Host:
    """A node that keeps its data directory and its ports from one start to the next."""

    def __init__(self, name: str, **settings: str) -> None:
        self.name = name
        self.node = AdministeredNode([], node__name=name, security__pbkdf_iterations=5_000, security__argon_memory='1MiB', **settings)
        self._snapshot = self.node.directory / 'snapshot'

    def is_up(self) -> bool:
        return self.node.is_running()

    def start(self) -> None:
        if not self.is_up():
            self.node.start().keep_ports()

    def kill(self) -> None:
        self.node.kill()

    def stop(self) -> None:
        """Stops the node in an orderly way."""
        self.node.stop(DEADLINE)

    def restart_with_clock(self, offset: str | None) -> None:
        """Restarts the node with an offset in libfaketime's notation, such as `+8d`, or with the true time."""
        if self.is_up():
            self.stop()
        faketime = {'LD_PRELOAD': FAKETIME, 'FAKETIME_DONT_FAKE_MONOTONIC': '1', 'FAKETIME_FORCE_MONOTONIC_FIX': '0'}
        self.node.environment = {**os.environ, **faketime, 'FAKETIME': offset} if offset else None
        self.start()

    def take_snapshot(self) -> None:
        """Copies the data directory while the process is frozen, as a volume snapshot would see it."""
        self.node.send_signal(signal.SIGSTOP)
        try:
            os.waitid(os.P_PID, self.node.pid, os.WSTOPPED)
            shutil.copytree(self.node.data, self._snapshot, ignore=shutil.ignore_patterns('*.sock'))
        finally:
            self.node.send_signal(signal.SIGCONT)

    def restore_snapshot(self) -> None:
        shutil.rmtree(self.node.data)
        self._snapshot.rename(self.node.data)

    def join(self, realm: str, user: str) -> Any:
        """Returns a `wire.Session`."""
        return Session.log_in(WebSocket(self.node.address('http')), realm, user, 'trust', roles=ROLES, deadline=DEADLINE)

    def call(self, procedure: str, *args: object, **kwargs: object) -> Any:
        """Calls an administrative procedure, and returns its result."""
        return self.node.call(procedure, *args, **kwargs)


def expect(session: Any, code: int) -> Any:
    """Returns the next message if it has this type."""
    return session.expect(code, deadline=DEADLINE)


class Site:
    """One node, or several that join the first."""

    def __init__(self, name: str, size: int, choices: random.Random) -> None:
        self.hosts = [Host(f'{name}-{number}') for number in range(size)]
        self._cluster = Cluster(name)
        if size > 1:
            for host in self.hosts:
                self._cluster.add(host.name, host.node)
        self._choices = choices

    def start(self) -> None:
        """Starts the nodes that are down."""
        self.hosts[0].start()
        if self._cluster.nodes:
            self._cluster.start()
        for host in self.hosts:
            host.node.keep_ports()

    def fork_choices(self) -> random.Random:
        """Returns a seeded generator for another thread, whose timing then cannot change this cluster's choices."""
        return random.Random(self._choices.random())

    def any_host(self) -> Host:
        return self._choices.choice(self.hosts)

    def running(self) -> list[Host]:
        return [host for host in self.hosts if host.is_up()]

    def change(self, procedure: str, *args: object) -> None:
        """Calls an administrative procedure that changes something. Forces it if the node asks."""
        if not self.running():
            self.start()
        host = self._choices.choice(self.running())
        try:
            host.call(procedure, *args)
        except RefusedError as refusal:
            if 'force' not in str(refusal):
                raise
            host.call(procedure, *args, force=True)
        if len(self.running()) > 2:  # A change is acknowledged when two nodes have it. The others follow.
            await_converged(lambda: host.call('cluster.status'), [each.name for each in self.running()])

    def rows(self, procedure: str) -> list[dict[str, Any]]:
        """Calls an administrative procedure on every running node, and returns all rows."""
        return [row for host in self.running() for row in host.call(procedure)]

    def remove(self) -> None:
        for host in self.hosts:
            host.node.remove()
