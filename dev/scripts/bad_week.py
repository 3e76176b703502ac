"""Runs five nodes on hosts of their own through a bad week, while clients of all nodes call, publish and administer:

    dev/run bad-week [SECONDS [DAY...]]

SECONDS is how long the trouble of each day lasts: 60 by default, which makes a quarter of an hour. As many people are added, and clients
connected, as fit to it. DAY is a name such as split; all without. Tells each evening how many calls failed and with which error, what
every node says, and who can log in where. Ends with 1 when something that was acknowledged is lost. Needs root, what dev/e2e/setup.sh
installs for Debian's Python, and a packaged tree: STARLING_HOME, or that of ./mvnw package.
"""

import concurrent.futures
import contextlib
import signal
import sys

from e2e.network.work import make_operator  # before anything else of Autobahn
from e2e.python.asyncio_session import run
from e2e.network.cluster import Cluster
from e2e.network.hosts import CLUSTER_PORT, Host, Network
from e2e.network.week import Week

NAMES = 'abcde'
DAYS = ['kills', 'freeze', 'split', 'silence_between_two', 'full_disk', 'new_disk', 'growth', 'rolling_restart', 'crowd']
# Told to stop, it stops the nodes as well.
signal.signal(signal.SIGTERM, signal.default_int_handler)


def tell(lines):
    print(*lines, sep='\n  ', flush=True)


async def live(cluster, seconds, days):
    await make_operator(cluster.hosts[0])
    week = Week(cluster)
    await week.team.found()
    for day in days:
        tell(await week.day(getattr(Week, day), seconds))
        if day == 'split':
            tell(['What was saved then, in new clusters:', *await week.restored()])


def main(seconds='60', *days):
    with contextlib.ExitStack() as opened:
        network = Network('week')
        opened.callback(network.remove)
        for name in NAMES:
            network.add(name)
        others = [f'{network.address(name)}:{CLUSTER_PORT}' for name in NAMES]
        hosts = [Host(network, name, others) for name in NAMES]
        for host in hosts:
            opened.callback(host.__exit__)
        hosts[-1].data.mkdir()
        opened.enter_context(hosts[-1].small_disk(megabytes=1024))
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(Host.start, hosts))
        run(live(Cluster(hosts, network), float(seconds), days or DAYS))


if __name__ == '__main__':
    if {'-h', '--help'} & set(sys.argv):
        sys.exit(__doc__)
    main(*sys.argv[1:])
