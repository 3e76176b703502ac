"""Measures what the console costs a node.

    dev/run console lists [ROWS [SESSIONS]]
    dev/run console overview [SECONDS]

`lists` fills a realm with 100,000 users and registrations and 15,000 sessions, and tells how long a page of 50 rows takes. The clients are
on another node than the one that is asked.

`overview` tells the processor time that a node takes while Chromium shows its overview, and while it does not, for 300 seconds each: so long
the console's session lasts, so one check of the password is in it. Two nodes run side by side, without other work, where each request finds
cold caches and sleeping threads. A node at full load uses at least one processor, which the share is of.
"""

import base64
import contextlib
import json
import pathlib
import statistics
import subprocess
import sys
import time
import urllib.request

from harness.cluster import Cluster
from harness.node import Node
from harness.wire import REGISTER, REGISTERED, RawSocket, Session

E2E = pathlib.Path(__file__).resolve().parents[1] / 'e2e'
USER, PASSWORD = 'night', 'calm and dark'
REALM = 'realm1'


def call(node, procedure, *args, login=f'{USER}:{PASSWORD}', **kwargs):
    request = urllib.request.Request(
        f"http://{node.ready['listeners']['admin-http']}/services/call",
        json.dumps({'procedure': f'starling.{procedure}', 'args': args, 'kwargs': kwargs}).encode(),
        {'Authorization': f'Basic {base64.b64encode(login.encode()).decode()}', 'Content-Type': 'application/json'})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
        return json.load(response)['args'][0]


def start(cluster, name):
    node = cluster.add(name, Node(limits__connections_per_address=0)).start()
    if node is cluster.nodes[0]:
        token = (node.data / 'bootstrap-token').read_text().strip()
        call(node, 'user.add', {'username': USER, 'password': PASSWORD, 'groups': ['administrators']}, login=f'bootstrap:{token}')
    return node


def lists(stack, rows=100_000, sessions=15_000):
    cluster = stack.enter_context(Cluster())
    asked, other = start(cluster, 'a'), start(cluster, 'b')
    for first in range(0, rows, 20_000):
        call(asked, 'realm.update', REALM, {'users': [{'username': f'user{i}'} for i in range(first, min(rows, first + 20_000))]})
    clients = [Session(stack.enter_context(RawSocket(other.address('raw-tcp'))), realm=REALM) for _ in range(sessions)]
    for first, client in zip(range(0, rows, 1_000), clients):
        for i in range(first, first + 1_000):
            client.send(REGISTER, client.next(), {}, f'com.example.procedure{i}')
        for _ in range(1_000):
            client.expect(REGISTERED)
    for kind, number, key in ('user', rows, 'username'), ('registration', rows, 'uri'), ('session', sessions, 'authid'):
        questions = [{}, {'sort': f'-{key}'}, {'search': 'nowhere'}] + [{'authid': 'nobody'}] * (kind == 'session')
        for question in questions:
            times = []
            for _ in range(3):
                begin = time.monotonic()
                call(asked, f'{kind}.list', REALM, limit=51, **question)
                times.append(time.monotonic() - begin)
            print(f'{number:,} {kind}s, {question or "first page"}: {statistics.median(times):.3f} s', flush=True)


def processor_seconds(node):
    """Of all threads that the process has had, in ticks of 10 ms."""
    fields = pathlib.Path(f'/proc/{node.process.pid}/stat').read_text().rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / 100


def overview(stack, seconds=300):
    nodes = watched, _ = [start(stack.enter_context(Cluster()), name) for name in 'ab']
    browser = stack.enter_context(subprocess.Popen(
        ['node', E2E / 'js/console/watch.mjs', f"http://{watched.ready['listeners']['admin-http']}/console", USER, PASSWORD],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
    assert browser.stdout.readline() == 'open\n'
    time.sleep(30)  # Compilers finish what the start has brought.
    before = [processor_seconds(node) for node in nodes]
    time.sleep(seconds)
    more, less = (processor_seconds(node) - then for node, then in zip(nodes, before))
    print(f'{more:.2f} s with the overview, {less:.2f} s without: {(more - less) / seconds:.2%} of a processor')


if __name__ == '__main__':
    with contextlib.ExitStack() as things:
        {'lists': lists, 'overview': overview}[sys.argv[1]](things, *map(int, sys.argv[2:]))
