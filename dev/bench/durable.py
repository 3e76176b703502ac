#!/usr/bin/python3
"""What a topic on disk costs on packaged nodes: dev/bench/durable.py [SECONDS [ROUNDS]]

One publisher has 64 publications of 256 bytes open and waits for PUBLISHED of each: at a node alone, and at one of two with a copy on the
other. A subscriber then reads all from the first. Beside that, an ordinary topic in a realm with a durable history and in one without.
Prints medians of the rounds, behind one that warms up. The data is in TMPDIR, and the nodes are those of STARLING_HOME or ./mvnw package.
"""

import collections
import os
import pathlib
import statistics
import sys
import tempfile
import time

import msgpack

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'e2e/wire'))

from daemon import Daemon  # noqa: E402 (its place is known now)
from wire import EVENT, MSGPACK, PUBLISH, PUBLISHED, SUBSCRIBE, SUBSCRIBED, RawSocket, Session  # noqa: E402

OPEN = 64
ORDERS, NEWS = 'com.example.orders', 'com.example.news'
REALMS = f"""[{{uri: plain, security_enabled: false}},
    {{uri: shop, security_enabled: false, event_history: [{{uri: {ORDERS}, durable: true, size: 64GiB}}]}}]"""
CLUSTER = {'cluster__name': 'bench', 'cluster__secret': 'of-the-nodes-of-this-bench', 'listeners__cluster__bind': '127.0.0.1:0'}


def processor_seconds(nodes):
    fields = [pathlib.Path(f'/proc/{node.process.pid}/stat').read_text().rsplit(')', 1)[1].split() for node in nodes]
    return sum(int(one[11]) + int(one[12]) for one in fields) / os.sysconf('SC_CLK_TCK')


def arrivals(connection, *kinds):
    """Yields how many messages each read has completed. It looks at their kinds only, so that it is faster than the router."""
    octets = b''
    while more := connection.socket.recv(1 << 20):
        octets += more
        at = count = 0
        while (end := at + 4 + int.from_bytes(octets[at + 1:at + 4], 'big')) <= len(octets):
            assert octets[at + 5] in kinds, msgpack.unpackb(octets[at + 4:end])
            at, count = end, count + 1
        octets = octets[at:]
        yield count
    raise ConnectionError('the node has closed the connection')


def publish(nodes, realm, topic, seconds):
    """Returns how many were published, and their figures."""
    with RawSocket(nodes[0].address('raw-tcp'), MSGPACK) as connection:
        Session(connection, realm)
        before, after = connection.encode([PUBLISH, 0xFFFF_FFFF, {'acknowledge': True}, topic, ['x' * 256]]).split(b'\xff' * 4)
        answers, open_since, waits, sent = arrivals(connection, PUBLISHED), collections.deque(), [], 0
        begin, used = time.monotonic(), processor_seconds(nodes)
        while (now := time.monotonic()) < begin + seconds or open_since:
            more = OPEN - len(open_since) if now < begin + seconds else 0
            connection.write(b''.join(before + request.to_bytes(4, 'big') + after for request in range(sent + 1, sent + 1 + more)))
            open_since.extend([now] * more)
            sent += more
            answered, now = next(answers), time.monotonic()
            waits += [now - open_since.popleft() for _ in range(answered)]
    return sent, (sent / (now - begin), (processor_seconds(nodes) - used) / sent, statistics.median(waits))


def follow(nodes, events):
    with RawSocket(nodes[0].address('raw-tcp'), MSGPACK) as connection:
        Session(connection, 'shop').send(SUBSCRIBE, 1, {'x_after': 'earliest'}, ORDERS)
        begin, used, left = time.monotonic(), processor_seconds(nodes), events + 1
        messages = arrivals(connection, SUBSCRIBED, EVENT)
        while left > 0:
            left -= next(messages)
        return events / (time.monotonic() - begin), (processor_seconds(nodes) - used) / events


def tell(what, rounds):
    rate, processor, *wait = (statistics.median(figures) for figures in zip(*rounds[1:]))
    answered = f', half of them answered within {wait[0] * 1e3:.2f} ms' if wait else ''
    print(f'{what}: {rate:,.0f}/s, {processor * 1e6:.1f} µs of processor time each{answered}', flush=True)


def durable(what, nodes, seconds, rounds):
    counts, figures = zip(*(publish(nodes, 'shop', ORDERS, length) for length in [3 * seconds] + [seconds] * rounds))
    tell(what, figures)
    tell('  read again', [follow(nodes, min(sum(counts), 500_000)) for _ in range(rounds + 1)])


def sync_time():
    with tempfile.TemporaryFile(buffering=0) as file:
        def once():
            begin = time.monotonic()
            file.write(bytes(OPEN * 350))
            os.fdatasync(file.fileno())
            return time.monotonic() - begin

        return statistics.median(once() for _ in range(200))


def main(seconds=3.0, rounds=3):
    print(f'the disk writes and syncs {OPEN} events in {sync_time() * 1e3:.2f} ms', flush=True)
    with Daemon(realms=REALMS) as alone:
        durable('one node', [alone], seconds, rounds)
        plain, beside = zip(*([publish([alone], realm, NEWS, seconds / 2)[1] for realm in ('plain', 'shop')] for _ in range(rounds + 1)))
        tell('an ordinary topic', plain)
        tell('  beside a durable one', beside)
    with Daemon(realms=REALMS, node__name='one', **CLUSTER) as one:
        with Daemon(realms=REALMS, node__name='two', cluster__join=f"[\"{one.ready['listeners']['cluster']}\"]", **CLUSTER) as two:
            durable('two copies', [one, two], seconds, rounds)


if __name__ == '__main__':
    main(*(kind(text) for kind, text in zip((float, int), sys.argv[1:])))
