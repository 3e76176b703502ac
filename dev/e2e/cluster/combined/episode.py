"""Runs one combination on packaged nodes, and returns its ledger."""

import contextlib
import pathlib
import shutil
import tempfile
import time
from collections.abc import Iterator

import starling_wamp

from e2e.cluster.combined import addresses, loads, quiet, small_disk, typescript
from e2e.cluster.combined.apart import Apart
from e2e.cluster.combined.dimensions import MB, SLOW_LINK, Combination, Sickness
from e2e.cluster.combined.ledger import Action, Cause, Ledger, Realm, Request, Visit
from e2e.cluster.combined.loads import NoisyRealm
from e2e.cluster.combined.operations import Operator
from e2e.cluster.combined.quiet import QuietRealm
from e2e.cluster.combined.shipped import Version
from e2e.cluster.combined.site import Site
from e2e.cluster.combined.throttle import Throttle
from harness.polling import until
from harness.wire import Closed

CALM_SECONDS = 2
"""How long the quiet realm works before the first burst, and after the last operation."""
SICK_SECONDS = 15
"""Longer than the nodes' timeouts of 10 s, and than the time that the rules allow for a recovery."""
REST_SECONDS = 60
OBSTACLES = (AssertionError, OSError, Closed, starling_wamp.WampError)
"""How the harness and the shipped client report a refusal, a timeout, or a process that is gone."""


def run(combination: Combination, version: Version, logs: pathlib.Path) -> Ledger:
    """Copies the nodes' logs to the folder `logs`."""
    with contextlib.ExitStack() as opened:
        episode = _Episode(combination, version, opened)
        for phase in (episode.play, episode.audit, episode.rest, episode.collect):
            try:
                phase()
            except OBSTACLES as obstacle:
                episode.ledger.obstacles.append(str(obstacle)[:600] or repr(obstacle))
        episode.inspect(logs)
    return episode.ledger


class _Episode:
    def __init__(self, combination: Combination, version: Version, opened: contextlib.ExitStack) -> None:
        self.ledger = Ledger(link_seconds=combination.link_seconds())
        self._combination = combination
        hosts = addresses.hosts(combination.nodes + 2 * len(combination.operations))
        self._site = opened.enter_context(Site(combination, version, hosts, [quiet.REALM, loads.realm(combination)], self.ledger))
        if self._site.has_proxies:
            self._throttle = opened.enter_context(contextlib.closing(Apart(Throttle(combination.link * MB))))
            self._throttle.run(Throttle.open, hosts)
        has_mqtt = combination.nodes > 1 or not self._site.is_cluster  # A cluster's only member refuses persistent sessions.
        program = typescript.install(version.command.parents[1], pathlib.Path(opened.enter_context(tempfile.TemporaryDirectory())))
        self._quiet = opened.enter_context(contextlib.closing(Apart(QuietRealm(hosts, program, has_mqtt=has_mqtt))))
        self._noisy = opened.enter_context(contextlib.closing(Apart(NoisyRealm(combination))))
        self._users: list[Request] = []
        self._usual_alarms: set[str] = set()

    def play(self) -> None:
        combination, site = self._combination, self._site
        self._start_nodes()
        self._quiet.run(QuietRealm.open, site.serving[0].endpoint)
        operator = Operator(site, has_accidents=combination.accident, keeps_names=combination.same_name)
        self._gather(is_first=True)
        with self._sickness():
            self._burst()
        for number, operation in enumerate(combination.operations):
            if number > 0:
                self._gather(is_first=False)
                self._burst()
            time.sleep(combination.delay)
            operator.perform(operation, combination.target + number)
            self._quiet.run(QuietRealm.attach, site.endpoints())
        operator.finish()
        self._noisy.run(NoisyRealm.settle)
        site.note('the load has ended')
        time.sleep(CALM_SECONDS)

    def audit(self) -> None:
        survivors = [member for member in self._site.serving if member.is_running()]
        audited = self._quiet.run(QuietRealm.finish, survivors[-1].endpoint if survivors else None)
        self.ledger.quiet, self.ledger.missing, self.ledger.unfollowed = audited.quiet, audited.missing, audited.unfollowed
        self.ledger.quiet.requests += self._users
        if survivors:
            users = {user['username'] for user in survivors[-1].call('user.list', Realm.QUIET)}
            self.ledger.missing += (request for request in self._users if request.item not in users)
        self._site.note('the audit has ended')

    def rest(self) -> None:
        def is_at_rest() -> bool:
            self.ledger.unrest = self._incomplete_replicas() + (sorted(self._alarms() - self._usual_alarms) if self._combination.alarms else [])
            return not self.ledger.unrest

        if not self.ledger.obstacles:
            with contextlib.suppress(AssertionError):  # The rules judge what remains.
                until(is_at_rest, 'the cluster comes to rest', REST_SECONDS, pause=1)

    def collect(self) -> None:
        if self._combination.link:
            names = {member.endpoint.host: member.name for member in self._site.members}
            self.ledger.busy_links = {(names[host], second) for host, second in self._throttle.run(Throttle.busy_seconds)}
        self.ledger.noisy = self._noisy.run(NoisyRealm.traffic)

    def inspect(self, logs: pathlib.Path) -> None:
        self._site.inspect()
        shutil.rmtree(logs, ignore_errors=True)
        logs.mkdir(parents=True)
        for number, member in enumerate(self._site.members):
            if member.process:
                shutil.copy(member.log_file, logs / f'{number}-{member.name}.txt')

    def _start_nodes(self) -> None:
        members = [self._site.create() for _ in range(self._combination.nodes)]
        for member in members:
            self._site.launch(member)
        for position, member in enumerate(members):
            self._site.await_ready(member, position)
        self._usual_alarms = self._alarms()

    def _gather(self, *, is_first: bool) -> None:
        """A paced drain sends clients away in some order, so quiet clients connect both before and after the crowd."""
        nodes = self._site.endpoints()
        if is_first:
            self._quiet.run(QuietRealm.attach, nodes)
        self._noisy.run(NoisyRealm.gather, nodes)
        if is_first:
            self._quiet.run(QuietRealm.attach, nodes)
            time.sleep(CALM_SECONDS)
        self._add_user()
        self._site.find_runner()

    def _burst(self) -> None:
        self._site.note('burst')
        self._noisy.run(NoisyRealm.burst)

    @contextlib.contextmanager
    def _sickness(self) -> Iterator[None]:
        """Surrounds a burst. A link slows down before it, and a disk fills up after it."""
        site = self._site
        target = site.serving[self._combination.target % len(site.serving)]
        match self._combination.sickness:
            case Sickness.NONE:
                yield
            case Sickness.SLOW_LINK:
                with site.sick(target, Cause.SLOW_LINK):
                    self._throttle.run(Throttle.slow_down, target.endpoint.host, target.pid, SLOW_LINK * MB)
                    yield
                    time.sleep(SICK_SECONDS)
                    self._throttle.run(Throttle.recover)
            case Sickness.FULL_DISK:
                yield
                runner = site.runner
                assert runner, "no node reports that it runs the quiet realm's tasks"
                with site.sick(runner, Cause.FULL_DISK), small_disk.filled(runner):
                    time.sleep(SICK_SECONDS)

    def _add_user(self) -> None:
        member = self._site.serving[0]
        request = Request(Action.USER, Visit(Realm.QUIET, member.name), time.monotonic(), item=f'user{len(self._users)}')
        member.call('user.add', Realm.QUIET, {'username': request.item})
        request.answered = time.monotonic()
        self._users.append(request)

    def _incomplete_replicas(self) -> list[str]:
        return [f'{member.name} reports {subject}' for member in self._site.serving for subject in member.call('data.status')['subjects']
                if subject['under_replicated'] or subject['unreachable']]

    def _alarms(self) -> set[str]:
        return {f'alarm {alarm["name"]} {alarm["subject"]}' for member in self._site.serving for alarm in member.call('alarm.list')}
