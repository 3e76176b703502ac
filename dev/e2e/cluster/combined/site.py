"""The nodes of an episode, and the single steps that an operator takes on them. Each step is recorded in the ledger."""

import contextlib
import copy
import json
import os
import re
import secrets
import signal
import string
import threading
import time
from collections.abc import Iterator, Sequence
from typing import Any

from e2e.cluster.combined import shipped, small_disk
from e2e.cluster.combined.addresses import Endpoint, Port
from e2e.cluster.combined.dimensions import Combination, Operation, Sickness
from e2e.cluster.combined.ledger import NEVER, Absence, Cause, Ledger, LoggedError, Realm
from harness.admin import AdministeredNode
from harness.polling import until
from harness.toolchain import SHORT_LIVED
from harness.wire import Closed, RefusedError, http_get

DEADLINE = 120
FORGET_SECONDS = 30
RUNNER_METRIC = re.compile(rb'(?m)^starling_tasks_stored_bytes\{.*realm="quiet".*\} [1-9]')


class Member(AdministeredNode):
    startup_deadline = DEADLINE
    endpoint: Endpoint
    absence: Absence | None = None
    """Why the current process is ending, if the operator has ended it."""

    @property
    def name(self) -> str:
        return self.endpoint.name

    def is_ready(self) -> bool:
        assert self.is_running(), f'{self.name} has exited before it was ready'
        with contextlib.suppress(OSError, Closed):
            return bool(http_get((self.endpoint.host, Port.ADMIN_HTTP), '/ready')[0] == 200)
        return False


class Site(contextlib.ExitStack):
    """On exit, it kills the nodes and removes their files."""

    def __init__(self, combination: Combination, version: shipped.Version, hosts: Sequence[str], realms: Sequence[object], ledger: Ledger) -> None:
        super().__init__()
        self.serving: list[Member] = []
        self.members: list[Member] = []
        """Every node that the episode has created."""
        self._combination, self._version, self._hosts, self._realms, self._ledger = combination, version, hosts, realms, ledger
        self._shipped = shipped.read(combination.settings, version.sources, combination.nodes)
        self._secret = secrets.token_hex(16)
        self.is_cluster = combination.nodes > 1 or Operation.ADD in combination.operations or 'cluster' in self._shipped.config
        self.has_proxies = bool(combination.link) or combination.sickness is Sickness.SLOW_LINK
        self.runner: Member | None = None
        """The serving node that runs the quiet realm's tasks, if it is known."""
        ledger.grace_seconds = self._shipped.grace_seconds
        ledger.heap_bytes = combination.heap * 2**20

    def note(self, text: str) -> None:
        self._ledger.timeline.append((time.monotonic(), text))

    def endpoints(self) -> list[Endpoint]:
        return [member.endpoint for member in self.serving]

    def create(self, name: str | None = None) -> Member:
        """Configures a node with an empty disk and a new address. Only addresses, realms and sizes differ from the shipped settings."""
        number = len(self.members)
        member = Member(self._realms, transport__loops=self._combination.loops, log__format='json', listeners__mqtt__realm=Realm.QUIET)
        member.endpoint = Endpoint(name or string.ascii_lowercase[number], self._hosts[number])
        self.callback(self._remove, member)
        self.members.append(member)
        member.command = self._version.command
        member.java_options = ' '.join([*SHORT_LIVED, f'-Xmx{self._combination.heap}m'])
        member.environment = {**os.environ, **self._shipped.environment}
        member.config_file = member.directory / 'starling.yaml'
        member.config_file.write_text(json.dumps(self._shipped.config), encoding='utf-8')
        member.settings['node.name'] = member.name
        member.settings |= {'listeners.noisy-mqtt.type': 'mqtt', 'listeners.noisy-mqtt.realm': Realm.NOISY}
        if self._combination.sickness is Sickness.FULL_DISK:
            small_disk.attach(member)
        for port in (Port.HTTP, Port.ADMIN_HTTP, Port.RAW_TCP, Port.MQTT, Port.NOISY_MQTT, *([Port.CLUSTER] if self.is_cluster else [])):
            member.settings[f'listeners.{port.name.lower().replace("_", "-")}.bind'] = f'{member.endpoint.host}:{port}'
        if self.is_cluster:
            member.settings |= {'cluster.name': 'trial', 'cluster.secret': self._secret, 'cluster.advertise': self._cluster_address(member)}
        return member

    def launch(self, member: Member) -> None:
        self.note(f'start {member.name}')
        member.absence = None
        if self.is_cluster:
            member.settings['cluster.join'] = json.dumps([self._cluster_address(each) for each in self.serving or self.members])
        member.launch()

    def await_ready(self, member: Member, position: int) -> None:
        until(lambda: member.is_ready() and member.read_ready_file(), f'{member.name} is ready', DEADLINE)
        self.note(f'{member.name} is ready')
        self.serving.insert(position, member)
        self._ledger.serving.append((time.monotonic(), len(self.serving)))

    def start(self, member: Member, position: int) -> None:
        self.launch(member)
        self.await_ready(member, position)

    def terminate(self, member: Member) -> None:
        self.note(f'SIGTERM to {member.name}')
        self._take_away(member, Cause.STOP)
        member.terminate()

    def leave(self, member: Member) -> None:
        self.note(f'cluster leave {member.name}')
        self._take_away(member, Cause.STOP)
        self._insist('cluster.leave', DEADLINE, node=member.name)

    def kill(self, member: Member, *, loses_disk: bool = False) -> None:
        self.note(f'SIGKILL to {member.name}')
        self._take_away(member, Cause.KILL).loses_disk = loses_disk
        member.kill()
        self.await_exit(member)

    @contextlib.contextmanager
    def paused(self, member: Member) -> Iterator[None]:
        self.note(f'SIGSTOP to {member.name}')
        absence = self._record_absence(member, Cause.PAUSE)
        member.send_signal(signal.SIGSTOP)
        yield
        member.send_signal(signal.SIGCONT)
        absence.end = time.monotonic()
        self.note(f'SIGCONT to {member.name}')

    @contextlib.contextmanager
    def sick(self, member: Member, cause: Cause) -> Iterator[None]:
        """Only records the sickness."""
        self.note(f'{member.name} gets a {cause}')
        absence = self._record_absence(member, cause)
        yield
        absence.end = time.monotonic()
        self.note(f'{member.name} is healthy again')

    def find_runner(self) -> None:
        """Only a realm's runner reports its tasks."""
        runners = [member for member in self.serving if RUNNER_METRIC.search(member.metrics_page())]
        self.runner = runners[0] if len(runners) == 1 else None

    def await_exit(self, member: Member) -> None:
        until(lambda: member.absence and member.absence.end < NEVER, f'{member.name} exits', DEADLINE)

    def await_safe_to_stop(self, member: Member) -> None:
        until(member.is_safe_to_stop, f'{member.name} is safe to stop', DEADLINE, pause=0.5)
        self.note(f'{member.name} is safe to stop')

    def needs_new_disk(self) -> bool:
        """Returns whether `cluster forget` would rightly refuse if a new node lost its disk while it joins.

        The new node can hold the other replica of a draining node's data. And a first node cannot tell that its first peer is empty.
        """
        return len(self.members) == 1 or any(member.absence and member.is_running() for member in self.members)

    def known_members(self) -> list[dict[str, Any]]:
        return list(self.serving[0].call('cluster.members'))

    def forget_exited(self) -> None:
        running = {member.name for member in self.members if member.is_running()}
        for known in self.known_members():
            if known['name'] not in running:
                self._insist('cluster.forget', FORGET_SECONDS, known['id'])
                self.note(f'cluster forget {known["name"]}')

    def inspect(self) -> None:
        """Records the nodes that have ended by themselves, and the errors in all logs."""
        self._ledger.absences = list(map(copy.copy, self._ledger.absences))  # The kills of the cleanup must not change them.
        for member in self.members:
            if member.process:
                if not member.is_running() and not member.absence:
                    self._ledger.crashes.append(f'{member.name} exited with {member.wait()}: {member.log().splitlines()[-1][:300]}')
                self._ledger.logged_errors += _errors(member)

    def _insist(self, procedure: str, deadline: float, *args: object, **kwargs: object) -> None:
        """Repeats a refused command. `forget` refuses for a few seconds after an exit, and `leave` while the other nodes are busy."""
        refusals: list[RefusedError] = []

        def succeeds() -> bool:
            try:
                self.serving[0].call(procedure, *args, **kwargs)
            except RefusedError as refusal:
                refusals.append(refusal)
                return False
            return True

        until(succeeds, lambda: f'{procedure.replace(".", " ")} succeeds: {refusals[-1]}', deadline, pause=0.5)

    def _cluster_address(self, member: Member) -> str:
        return f'{member.endpoint.host}:{Port.THROTTLE if self.has_proxies else Port.CLUSTER}'

    def _record_absence(self, member: Member, cause: Cause) -> Absence:
        others = sum(other is not member for other in self.serving)
        absence = Absence(member.name, cause, time.monotonic(), others=others, runs_tasks=self.runner in (None, member))
        self._ledger.absences.append(absence)
        if self.runner is member:
            self.runner = None
        return absence

    def _take_away(self, member: Member, cause: Cause) -> Absence:
        def watch() -> None:
            absence.exit_code = process.wait()
            self.note(f'{member.name} has exited with {absence.exit_code}')
            absence.end = time.monotonic()

        assert member.process and member.is_running(), f'{member.name} is not running'
        if member in self.serving:
            self.serving.remove(member)
            self._ledger.serving.append((time.monotonic(), len(self.serving)))
        process = member.process
        member.absence = absence = self._record_absence(member, cause)
        threading.Thread(target=watch, daemon=True).start()
        return absence

    def _remove(self, member: Member) -> None:
        try:
            member.remove()
        except AssertionError as repaired_route:
            self._ledger.logged_errors.append(LoggedError(member.name, str(repaired_route)))


def _errors(member: Member) -> Iterator[LoggedError]:
    """The JVM writes its own errors as plain text."""
    for line in member.log_file.read_text(encoding='utf-8', errors='replace').splitlines():
        if line.startswith('{') and '"level":"ERROR"' in line:
            entry = json.loads(line)
            text = f'{entry["formattedMessage"]} {(entry.get("throwable") or {}).get("className", "")}'
            yield LoggedError(member.name, text[:300], entry['timestamp'] / 1000 - time.time() + time.monotonic())
        elif 'OutOfMemoryError' in line or line.startswith('Exception in thread'):
            yield LoggedError(member.name, line[:300])
