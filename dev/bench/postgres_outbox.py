"""Compares the PostgreSQL outbox with a Java loop that uses the same driver and Starling's client.

Both lock and read up to 1,000 rows, publish them with their keys as deduplication ids, delete them after the acknowledgements, and commit. A
burst is one transaction's rows. The second table has ten times the backlog, and a tenth of the bursts. The third table shows the CPU time of the
database process that serves each side. Needs what dev/e2e/setup.sh installs.
"""

import argparse
import collections
import functools
import statistics
from collections.abc import Callable

from bridges.brokers import incoming
from bridges.clients import REALM
from bridges.comparison import Route, compare, measured_node, parse_options, raw_socket_url
from bridges.orders import BURSTS, Burst
from bridges.programs import JavaProgram
from e2e.postgres.database import PASSWORD, Database
from harness.cpu import cpu_seconds
from harness.polling import until

SIDES = 'bridged', 'plain'
"""The names of the tables, of their topics, and of the applications that read them."""


class DatabaseTimes:
    """The CPU time per row of the two server processes that read the tables."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._pids = {side: [int(pid) for pid in database.sql(f"SELECT pid FROM pg_stat_activity WHERE application_name = '{side}'")] for side in SIDES}
        assert all(self._pids.values()), self._pids
        self._microseconds: dict[tuple[str, Burst], list[float]] = collections.defaultdict(list)

    def added_to(self, route: Route) -> Route:
        return Route(route.name, *(functools.partial(self._move, side, move) for side, move in zip(SIDES, (route.bridged, route.plain), strict=True)))

    def _move(self, side: str, move: Callable[[Burst], None], burst: Burst) -> None:
        pids = self._pids[side]
        before = cpu_seconds(pids)
        move(burst)
        until(lambda: self._database.is_empty(side), 'the rows are deleted')
        self._microseconds[side, burst].append((cpu_seconds(pids) - before) * 1e6 / burst.count)

    def print_table(self) -> None:
        print('| size | database for the bridge | for the program | ratio |\n|---|--:|--:|--:|')
        for size, burst in BURSTS.items():
            if (SIDES[0], burst) in self._microseconds:
                bridged, plain = (statistics.median(self._microseconds[side, burst]) for side in SIDES)
                print(f'| {size} | {bridged:,.1f} | {plain:,.1f} | {bridged / plain:.2f} |')


def measure(database: Database, options: argparse.Namespace) -> None:
    for table in SIDES:
        database.create_outbox(table)
    jdbc = f'jdbc:postgresql://127.0.0.1:{database.port}/postgres?user=admin&password={PASSWORD}'
    backlogs = {f'{size} x 10': Burst(BURSTS[size].items, 10 * BURSTS[size].count) for size in options.sizes}
    BURSTS.update(backlogs)
    with (
        # The outbox waits for slow subscribers, but the baseline cannot.
        measured_node(
            postgres__connections__default__url=f'{database.url}?application_name=bridged', postgres__connections__default__max_age='1d',
            limits__outbound_soft='64MiB', limits__outbound_hard='128MiB') as node,
        JavaProgram('PostgresProgram.java', 'postgres', jdbc) as load,
        JavaProgram('PostgresProgram.java', 'postgres', f'{jdbc}&ApplicationName=plain', raw_socket_url(node)) as baseline,
    ):
        node.call('postgres.load', {'name': 'bench', 'realm': REALM, 'table': 'bridged'})
        until(lambda: node.call('postgres.status')[0]['state'] == 'idle', 'the outbox is connected')
        times = DatabaseTimes(database)
        routes = [times.added_to(incoming('outbox', node, load, *SIDES))]
        compare(node, baseline, routes, options)
        compare(node, baseline, routes, argparse.Namespace(**vars(options) | {'sizes': backlogs, 'warm_up': 0, 'bursts': max(1, options.bursts // 10)}))
    times.print_table()


if __name__ == '__main__':
    parsed = parse_options(__doc__)
    with Database(tls=False) as started:
        measure(started, parsed)
