"""Trials of bridges between clusters. Each yields the lines that it tells, and fails when an event is lost, late or there twice."""

import contextlib
import statistics
import time

from e2e.network.sites import DURABLE, SHARED_REALM, ask, ask_each, heap_megabytes, sites, until
from e2e.network.hosts import REALM
from e2e.network.line import Line
from nacl.signing import SigningKey
from e2e.network.streams import Stream, client
from harness.wire import ERROR, INVOCATION, RESULT, YIELD

ROUND_TRIP, LOSS = 0.08, 0.002
RATE = 1000
UP, DOWN = f'{DURABLE}up', f'{DURABLE}down'
SAMPLE_SECONDS = 60
AWAY_SECONDS = 10  # By then, bridges make their longest pauses.


def call(caller, procedure, callee):
    """Returns the seconds that a call takes which the callee answers."""
    begun = time.monotonic()
    request = caller.call(procedure)
    callee.send(YIELD, callee.expect(INVOCATION)[1], {})
    caller.expect(RESULT, request)
    return time.monotonic() - begun


class Plant:
    """Two clusters of two nodes and a bad line. The plant sends durable events to the centre, and gets a tenth as many."""

    def __init__(self, plant, centre, line):
        self.plant, self.centre, self.line = plant, centre, line
        plant.bridge_to(
            centre.urls, topics=[{'uri': UP, 'durable': True}, {'uri': DOWN, 'durable': True, 'direction': 'in'}],
            procedures=[{'uri': 'price', 'direction': 'in'}])

    @classmethod
    @contextlib.contextmanager
    def running(cls):
        with sites(plant=2, centre=2) as (network, plant, centre):
            line = Line(network, [plant.names, centre.names], [[0, ROUND_TRIP / 2], [ROUND_TRIP / 2, 0]], LOSS)
            try:
                yield cls(plant, centre, line)
            finally:
                line.remove()

    def _streams(self, here):
        there = self.centre.hosts[0]
        streams = Stream(UP, RATE, here, there), Stream(DOWN, RATE / 10, there, here)
        for stream in streams:
            stream.flows()
        return streams

    def _round_trip(self):
        with client(self.plant.holder()) as caller, client(self.centre.hosts[0]) as callee:
            callee.register('price')
            until(lambda: _is_known(self.centre, 'price'), 'both nodes know the callee')
            return statistics.median(call(caller, 'price', callee) for _ in range(5))

    def cut(self, seconds):
        """The line is cut while events are on their way in both directions."""
        yield f'a call over the line takes {self._round_trip() * 1000:.0f} ms'
        streams = self._streams(self.plant.hosts[0])
        local = [Stream('live.local', 10, *site.hosts) for site in (self.plant, self.centre)]
        time.sleep(seconds / 20)
        yield 'the line is cut; it has carried {:,} packets and lost {:,}'.format(*self.line.cut())
        begun = time.monotonic()
        while (left := begun + seconds - time.monotonic()) > 0:
            time.sleep(min(left, SAMPLE_SECONDS))
            for stream in local:
                stream.flows()
            if seconds >= SAMPLE_SECONDS:
                yield f'after {time.monotonic() - begun:.0f} s, {streams[0].sent - streams[0].tallies[0].latest:,} events wait; {self._heaps()}'
        self.line.mend()
        yield f'the bridge is open {self._opening():.0f} s after the line is back'
        yield f'what has waited has crossed after {sum(stream.flows(deadline=180 + 2 * seconds) for stream in streams):.0f} s more'
        for stream in (*streams, *local):
            yield stream.end(deadline=180 + seconds)
        if seconds >= SAMPLE_SECONDS:
            yield f'at the end, {self._heaps()}'

    def _opening(self):
        """Returns after how many seconds the bridge is open."""
        begun = time.monotonic()
        self.plant.holder()
        return time.monotonic() - begun

    def _heaps(self):
        return 'heap in MB: ' + ', '.join(f'{host.name} {heap_megabytes(host):.0f}' for host in self.plant.hosts + self.centre.hosts)

    def takeover(self, times):
        """The node that has the bridge is killed, and started again before the next time."""
        for number in range(int(times)):
            holder = self.plant.holder()
            streams = self._streams(next(host for host in self.plant.hosts if host is not holder))
            holder.kill()
            yield f"{holder.name} is killed; the other node's bridge is open after {self._opening():.1f} s"
            for stream in streams:
                stream.flows()
            if number + 1 < times:
                holder.start()
                until(lambda holder=holder: self.plant.is_whole() and self.plant.holder() is holder, 'the bridge moves back')
            for stream in streams:
                stream.flows()
                # The node that was killed has published those of the centre, and may not have confirmed the last ones.
                yield stream.end(may_repeat=stream.topic == DOWN)


def cut(seconds=600):
    with Plant.running() as plant:
        yield from plant.cut(seconds)


def takeover(times=5):
    with Plant.running() as plant:
        yield from plant.takeover(times)


def ring(seconds=30):
    """Three clusters, each with a bridge to the next one. All publish, and all get everything once."""
    with sites(a=2, b=2, c=2) as (_, *three):
        topics = [{'uri': DURABLE, 'match': 'prefix', 'durable': True}, {'uri': 'live.', 'match': 'prefix'}]
        for site, following in zip(three, three[1:] + three[:1]):
            site.bridge_to(following.urls, topics=topics, procedures=[{'uri': 'ring.', 'match': 'prefix', 'direction': 'in'}])
        hosts = [site.hosts[0] for site in three]
        streams = [Stream(kind + host.name, RATE / 10, host, *hosts) for kind in (DURABLE, 'live.') for host in hosts]
        time.sleep(seconds)
        for stream in streams:
            yield stream.end()
        with client(hosts[0]) as caller, client(three[2].holder()) as callee:
            callee.register('ring.far')
            until(lambda: _is_known(three[2], 'ring.far'), 'both nodes know the callee')
            call(caller, 'ring.far', callee)
            caller.call('ring.nobody')
            yield f'a call passes two bridges; one that nobody takes ends with {caller.expect(ERROR)[4]}'


def _is_known(site, procedure):
    def knows(host):
        with client(host) as session:
            return session.expect(RESULT, session.call('wamp.registration.lookup', [procedure]))[3][0]
    return all(map(knows, site.hosts))


def crowd(edges=1000):
    """So many bridges, each with a user and a key of its own, on four nodes. Their centre is killed and started."""
    with sites(centre=1, a=1, b=1, c=1, d=1) as (_, centre, *others):
        middle, hosts = centre.hosts[0], [site.hosts[0] for site in others]
        keys = {f'edge{number}': SigningKey.generate() for number in range(int(edges))}
        users = [{'username': name, 'authorized_keys': [bytes(key.verify_key).hex()]} for name, key in keys.items()]
        ask(middle, 'realm.apply', {**SHARED_REALM, 'users': users})
        for number, host in enumerate(hosts):
            ask_each(host, 'bridge.load', [_edge(name, keys[name], centre.urls) for name in list(keys)[number::len(hosts)]])

        def count():
            time.sleep(0.5)  # The answers are long, and take time from the bridges.
            return sum(row['state'] == 'open' and not row['refused'] for host in hosts for row in ask(host, 'bridge.status'))
        until(lambda: count() == len(keys), 'all bridges are open')
        middle.kill()
        until(lambda: count() == 0, 'all bridges are down')
        time.sleep(AWAY_SECONDS)
        begun = time.monotonic()
        middle.start()
        yield f'the centre is killed, and started {AWAY_SECONDS} s later, which takes {time.monotonic() - begun:.1f} s'
        yield f"{until(lambda: count() == len(keys), 'all bridges are back'):.1f} s after that, all {len(keys):,} bridges are open"


def _edge(name, key, urls):
    return {'name': name, 'urls': urls, 'realms': [{
        'uri': REALM, 'authid': name, 'cryptosign': {'privkey': bytes(key).hex()},
        'topics': [{'uri': f'{UP}.{name}', 'durable': True}, {'uri': f'live.{name}', 'direction': 'in'}],
        'procedures': [{'uri': f'{name}.', 'match': 'prefix'}]}]}
