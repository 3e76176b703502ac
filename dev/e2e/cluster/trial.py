"""Three servers go through one fault after the other while clients publish to a topic on disk and follow it. After each fault, a line tells
what has become of the events. Ends with 1 when one that was acknowledged is missing or out of order."""

import argparse
import collections
import contextlib
import pathlib
import random
import shutil
import signal
import sys
import tempfile
import time

from e2e.cluster import durability
from e2e.cluster import faults
from e2e.cluster.machines import Machine, Switch
from e2e.cluster.traffic import BROKEN, Follower, Publisher, Reading

RECOVERY = 90  # seconds that servers have to work again
AUDIT = 25  # faults after which all is read again


def arguments():
    parser = argparse.ArgumentParser('dev/run durability', description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument('times', nargs='?', type=int, default=200, help='how many faults')
    parser.add_argument('--faults', nargs='+', choices=faults.ALL, default=faults.USUAL, help='their kinds, which take turns')
    parser.add_argument('--rate', type=int, default=150, help='publications a second; more come just before a fault')
    parser.add_argument('--bad-disks', type=int, choices=(1, 2, 3), default=1, help='how many of the servers get damaged files')
    parser.add_argument('--seed', type=int, default=int(time.time()), help='fixes the faults and their victims, but not their timing')
    parser.add_argument('--logs', type=pathlib.Path, help='a folder for the logs of the servers')
    return parser.parse_args()


def await_(condition, complaint):
    """Waits for servers, which may be in any state."""
    deadline, failure = time.monotonic() + RECOVERY, None
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except BROKEN as broken:
            failure = broken
        time.sleep(0.1)
    raise TimeoutError(complaint) from failure


class Trial:
    """A publisher and a follower at each server, and what has gone wrong so far."""

    def __init__(self, servers, rate):
        self.servers = servers
        self.publishers = [Publisher(server, servers, rate / len(servers)) for server in servers]
        self.followers = [Follower(server, servers) for server in servers]
        self.acknowledged = set()
        self.skipped, self.lost, self.disordered = set(), set(), set()
        self.stored = Reading()

    def __enter__(self):
        for client in self.publishers + self.followers:
            client.start()
        return self

    def __exit__(self, *_):
        for client in self.publishers + self.followers:
            client.ends.set()

    def strike(self, fault, server):
        for publisher in self.publishers:
            publisher.hurry()
        time.sleep(random.uniform(0, 0.03))
        return fault(server, self.servers)

    def settle(self):
        """Waits until all servers work together again, and followers have what was acknowledged until then."""
        await_(lambda: all(server.is_whole() for server in self.servers), 'the servers do not find together again')
        before = {publisher: publisher.at_home for publisher in self.publishers}
        await_(lambda: all(one.at_home > count for one, count in before.items()), 'a server takes no publications')
        news = {name for publisher in self.publishers for name in publisher.acknowledged[:]} - self.acknowledged
        self.acknowledged |= news
        with contextlib.suppress(TimeoutError):
            await_(lambda: all(news <= follower.reading.names for follower in self.followers), 'a follower lacks events')
        for follower in self.followers:
            self.skipped |= news - follower.reading.names
            self.disordered |= self.acknowledged.intersection(follower.reading.disordered[:])

    def audit(self, server):
        """Reads all again: what a follower has had may be gone since."""
        def read():
            self.stored, left = Reading(), set(self.acknowledged)
            with server.client() as client:
                for text, event_id in client.stored():
                    self.stored.take(text, event_id)
                    left.discard(text.split()[0])
                    if not left:
                        break  # publishers go on, and a slow reader would never see the end
            return True

        await_(read, f'{server.name} does not give its events')
        self.lost |= self.acknowledged - self.stored.names
        self.disordered |= self.acknowledged.intersection(self.stored.late)

    def has_failed(self):
        return bool(self.lost or self.skipped or self.disordered)

    def verdict(self):
        again = max(follower.reading.again for follower in self.followers)
        return (f'{len(self.acknowledged)} acknowledged, {len(self.lost)} lost, {len(self.skipped)} skipped by a follower, '
                f'{len(self.disordered)} out of order, {again} read again')

    def details(self):
        late = max(len(self.acknowledged.intersection(follower.reading.late[:])) for follower in self.followers)
        refused = sum((publisher.refused for publisher in self.publishers), collections.Counter())
        wrong = ''.join(f'; {kind}: {sorted(names)[:5]}'
                        for kind, names in (('lost', self.lost), ('skipped', self.skipped), ('out of order', self.disordered)) if names)
        return (f'{self.stored.twice} repetitions were stored twice; a follower got {late} behind those that their publisher sent through a later '
                f'connection; refused: {dict(refused)}{wrong}')


@contextlib.contextmanager
def three(logs):
    """Servers that run, on machines of their own."""
    with contextlib.ExitStack() as made:
        folder = pathlib.Path(made.enter_context(tempfile.TemporaryDirectory(prefix='starling-trial-')))
        switch = Switch('trial')
        made.callback(switch.remove)
        machines = []
        for name in 'abc':
            machines.append(Machine(name, switch, folder))
            made.callback(machines[-1].disk.remove)
        assert machines[0].disk.forgets(), 'a power cut would show nothing here: disks keep what was not synced'
        if logs:
            made.callback(shutil.copytree, folder, logs, ignore=lambda _, names: [name for name in names if not name.endswith('.log')], dirs_exist_ok=True)
        servers = [durability.Server(machine, machines) for machine in machines]
        for server in servers:
            made.push(server)
        durability.start(servers)
        yield servers


def in_turns(kinds, schedule):
    while True:
        yield from (faults.ALL[kind] for kind in schedule.sample(kinds, len(kinds)))


def main(options):
    begin = time.monotonic()
    print(f'seed {options.seed}', flush=True)
    random.seed(options.seed)
    schedule = random.Random(options.seed)  # Separate, because file sizes change how many numbers a fault draws.
    with three(options.logs) as servers, Trial(servers, options.rate) as trial:
        trial.settle()
        for number, fault in zip(range(1, options.times + 1), in_turns(options.faults, schedule)):
            what = trial.strike(fault, schedule.choice(servers[:options.bad_disks] if fault in faults.OF_BAD_DISKS else servers))
            print(f'{number} ({time.monotonic() - begin:.0f} s): {what}', end='', flush=True)
            trial.settle()
            if number % AUDIT == 0 and number < options.times:
                trial.audit(schedule.choice(servers))
                print(', and all was read again', end='')
            print(f': {trial.verdict()}', flush=True)
        for server in servers:
            trial.audit(server)
        print(f'After {options.times} faults: {trial.verdict()}\n{trial.details()}')
        return trial.has_failed()


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # told to stop, it stops the servers as well
    try:
        sys.exit(main(arguments()))
    except TimeoutError as stuck:
        sys.exit(f'\nAfter {RECOVERY} s, {stuck}. The last failure: {stuck.__cause__}')
