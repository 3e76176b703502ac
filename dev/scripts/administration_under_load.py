"""Administers packaged nodes at random while events flow, and checks that no acknowledged event is lost silently.

Needs what dev/e2e/setup.sh installs for Debian's Python, and a packaged tree: STARLING_HOME, or that of ./mvnw package. Clocks are skewed
only if Debian's package libfaketime is installed.
"""

import argparse
import random
import signal

from e2e.cluster.load import trial
from e2e.cluster.load.operations import OPERATIONS


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('passes', type=int, nargs='?', default=10, help='how often each operation runs (default: 10)')
    parser.add_argument('--seed', type=int, default=random.randrange(1_000_000), help='fixes the choice of operations')
    parser.add_argument('--nodes', type=int, choices=(1, 2, 3), default=2, help='size of the site (default: 2)')
    parser.add_argument('--operations', nargs='+', choices=sorted(OPERATIONS), default=sorted(OPERATIONS), metavar='NAME', help='%(choices)s')
    given = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # Stops the nodes as well.
    acknowledged = trial.run(given.seed, given.nodes, given.operations, given.passes)
    print(f'{acknowledged} events were acknowledged, and none was lost silently')


if __name__ == '__main__':
    main()
