"""Measures the PostgreSQL outbox of a packaged node with 256 MiB of heap: dev/run postgres-drain [ROWS] [--snapshot]

16 pgbench clients insert a backlog, one row per transaction. The node then drains it into a durable topic. Afterwards, the tool measures the
delay from commit to subscriber at 100 rows per second. --snapshot keeps a transaction open, so that vacuum cannot remove the deleted rows.

Exits with code 1 if a row is missing, or if the drain is slower than pgbench. Needs what dev/e2e/setup.sh installs, and a packaged tree:
STARLING_HOME, or the result of ./mvnw package.
"""

import argparse
import os
import signal
import sys
import time

from e2e.postgres.database import Database
from e2e.postgres.outbox_node import DEADLINE, OutboxNode
from harness.polling import until

WRITERS = 16
SAMPLES = 500
INSERT = "INSERT INTO shop (topic, args) VALUES ('durable.orders', json_build_array(date_part('epoch', clock_timestamp()), repeat('x', 100)))"


def drain(database: Database, node: OutboxNode, rows: int) -> bool:
    node.call('postgres.pause', 'shop')
    node.await_status("'state': 'paused'")
    start = time.monotonic()
    assert database.pgbench(INSERT, f'--client {WRITERS} --transactions {rows // WRITERS}').wait() == 0, database.log()
    inserting = time.monotonic() - start
    print(f'pgbench inserted {rows:,} rows in {inserting:.1f} s ({rows / inserting:,.0f}/s)', flush=True)

    start = time.monotonic()
    node.call('postgres.resume', 'shop')
    until(lambda: node.status()['published'] == rows, lambda: str(node.status()), deadline=DEADLINE + 10 * inserting)
    draining = time.monotonic() - start
    print(f'the node drained them in {draining:.1f} s ({rows / draining:,.0f}/s)', flush=True)
    history, = node.call('history.list', 'shop')
    assert history['stored_events'] == rows and database.is_empty('shop'), history
    return draining <= inserting


def measure_delay(database: Database, node: OutboxNode) -> None:
    """The clock starts in the INSERT, so the delay includes the commit itself."""
    with node.subscriber('durable.orders') as session:
        database.pgbench(INSERT, f'--rate 100 --transactions {SAMPLES}')
        inserted = (session.receive(DEADLINE)[4][0] for _ in range(SAMPLES))
        delays = sorted(1000 * (time.time() - at) for at in inserted)
    print(f'from commit to subscriber: median {delays[SAMPLES // 2]:.0f} ms, 99th percentile {delays[SAMPLES * 99 // 100]:.0f} ms')


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('rows', type=int, nargs='?', default=1_000_000)
    parser.add_argument('--snapshot', action='store_true')
    options = parser.parse_args()
    os.environ['STARLING_JAVA_OPTS'] = '-Xmx256m'
    with Database() as database, OutboxNode(database.url) as node:
        database.create_outbox('shop')
        database.sql('ANALYZE shop')  # In production, the planner also believes that the table is empty.
        if options.snapshot:
            database.pgbench('SELECT pg_sleep(3600)', '--transactions 1')
        is_fast_enough = drain(database, node, options.rows // WRITERS * WRITERS)
        measure_delay(database, node)
    return 0 if is_fast_enough else 1


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # A terminated run still stops the database and the node.
    sys.exit(main())
