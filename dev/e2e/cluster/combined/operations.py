"""What an operator, or an accident, does to a node. Each operation follows the manual, and returns at the signal that the manual names."""

import time
from collections.abc import Callable

from e2e.cluster.combined.dimensions import Operation
from e2e.cluster.combined.site import DEADLINE, Member, Site
from harness.polling import until

PAUSE_SECONDS = 6
"""The other nodes consider a node lost after 4 s."""


class Operator:
    def __init__(self, site: Site, *, has_accidents: bool, keeps_names: bool) -> None:
        self._site = site
        self._has_accidents, self._keeps_names = has_accidents, keeps_names
        self._has_operated = False

    def perform(self, operation: Operation, position: int) -> None:
        procedures: dict[Operation, Callable[[Member, int], None]] = {
            Operation.RESTART: self._restart,
            Operation.KILL: self._kill,
            Operation.PAUSE: self._pause,
            Operation.ADD: self._add,
            Operation.REPLACE: self._replace,
            Operation.LOSE_DISK: self._lose_disk,
            Operation.REMOVE: self._remove,
            Operation.LEAVE: self._leave,
            Operation.OVERLAP: self._overlap,
        }
        position %= len(self._site.serving)
        procedures[operation](self._site.serving[position], position)
        self._has_operated = True

    def finish(self) -> None:
        """Waits for the nodes that are still draining, and removes them from the cluster."""
        for member in self._site.members:
            if member.absence:
                self._site.await_exit(member)
        if self._site.is_cluster:
            self._site.forget_exited()

    def _restart(self, member: Member, position: int) -> None:
        self._site.terminate(member)
        self._site.await_exit(member)
        self._site.start(member, position)

    def _kill(self, member: Member, position: int) -> None:
        self._site.kill(member)
        self._site.start(member, position)

    def _pause(self, member: Member, _: int) -> None:
        with self._site.paused(member):
            time.sleep(PAUSE_SECONDS)

    def _add(self, _: Member, __: int) -> None:
        self._start_empty(len(self._site.serving))
        self._site.forget_exited()

    def _replace(self, member: Member, position: int) -> None:
        self._await_replicas(member)
        self._site.terminate(member)
        self._site.await_exit(member)
        self._start_empty(position, member.name if self._keeps_names else None)
        self._site.forget_exited()

    def _lose_disk(self, member: Member, position: int) -> None:
        self._await_replicas(member)
        self._site.kill(member, loses_disk=True)
        self._start_empty(position, member.name)
        self._site.forget_exited()

    def _remove(self, member: Member, _: int) -> None:
        self._site.await_safe_to_stop(member)
        self._site.terminate(member)
        self._site.await_exit(member)
        self._site.forget_exited()

    def _leave(self, member: Member, _: int) -> None:
        self._site.leave(member)

    def _overlap(self, member: Member, position: int) -> None:
        """Starts the successor during the drain, as a Kubernetes Deployment does, and does not wait for the exit."""
        self._await_replicas(member)
        self._site.terminate(member)
        self._start_empty(position)

    def _await_replicas(self, member: Member) -> None:
        """While an earlier operation kept a node away, the others could accept data without a replica."""
        if self._has_operated:
            self._site.await_safe_to_stop(member)

    def _start_empty(self, position: int, name: str | None = None) -> None:
        keeps_disk = self._site.needs_new_disk()
        victim = self._kill_first_start() if self._has_accidents else None
        self._site.start(victim if victim and keeps_disk else self._site.create(name), position)

    def _kill_first_start(self) -> Member:
        victim = self._site.create()
        self._site.launch(victim)
        until(lambda: any(known['name'] == victim.name for known in self._site.known_members()), f'{victim.name} joins', DEADLINE)
        self._site.kill(victim)
        return victim
