"""Tries bridges between clusters of packaged nodes, on hosts of their own: dev/run edge-trial TRIAL [AMOUNT]

    cut 600       seconds without the line between two clusters of two nodes, which has 80 ms and loses packets, at 1,000 durable events a second
    takeover 5    times that the node with the bridge is killed, on the same line
    crowd 1000    bridges, on four nodes, to a centre that restarts
    ring 30       seconds of events in a ring of three clusters

Ends with 1 when an event is lost, out of order or there twice. Needs root, what dev/e2e/setup.sh installs for Debian's Python, and a packaged
tree: STARLING_HOME, or that of ./mvnw package.
"""

import signal
import sys

from e2e.network import edge

TRIALS = {trial.__name__: trial for trial in (edge.cut, edge.takeover, edge.crowd, edge.ring)}
# Told to stop, it stops the nodes as well.
signal.signal(signal.SIGTERM, signal.default_int_handler)

if __name__ == '__main__':
    if len(sys.argv) < 2 or sys.argv[1] not in TRIALS:
        sys.exit(__doc__)
    for line in TRIALS[sys.argv[1]](*map(float, sys.argv[2:])):
        print(line, flush=True)
