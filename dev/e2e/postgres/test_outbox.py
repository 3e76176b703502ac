"""The outbox of packaged nodes: its manual page, TLS, and failures behind PgBouncer."""

import contextlib

import pytest

from e2e.postgres.outbox_node import DEADLINE, OutboxNode
from harness.cluster import Cluster
from harness.node import await_converged
from harness.polling import until
from harness.snippets import find
from harness.terminal import READY, Terminal, free_range

WRITER = r"""
\set pause random(0, 60)
BEGIN;
INSERT INTO orders (writer) VALUES (:client_id) RETURNING id \gset
INSERT INTO shop (topic, args) SELECT 'durable.orders', json_build_array(:client_id::int, :id::int, part) FROM generate_series(0, 1) part;
\sleep :pause ms
\if :pause % 4 = 0
ROLLBACK;
\else
COMMIT;
\endif
"""

# Lets the test stop a node between publishing a batch and deleting it.
GATE = """
CREATE TABLE gate ();
CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql AS
  'BEGIN WHILE EXISTS (SELECT FROM gate) LOOP PERFORM pg_sleep(0.05); END LOOP; RETURN NULL; END';
CREATE TRIGGER wait BEFORE DELETE ON shop EXECUTE FUNCTION wait();
"""


@pytest.mark.long
def test_the_first_outbox_of_the_manual(database):
    with contextlib.closing(Terminal()) as terminal:
        port = next(free_range())
        terminal.environment.update(STARLING_URL=f'ws://127.0.0.1:{port}/ws', DATABASE_URL=database.url)
        terminal.start(f"{find('docs/postgres.md', 'sh', 'starling start').text.strip()} --port {port}", until=READY)
        terminal.run(find('docs/postgres.md', 'sh', 'starling postgres').text)
        database.sql("INSERT INTO starling_outbox (topic) VALUES ('com shop')")
        until(lambda: database.sql('SELECT id FROM starling_outbox WHERE error IS NOT NULL'), 'the row is set aside')

        output = terminal.run("printf '%s\\n' 'history read realm1 com.shop.orders' 'postgres failed shop' 'postgres retry shop --id 2' | starling -")

        for expected in ('tea', 'wamp.error.invalid_uri', 'retried  1'):
            assert expected in output


@pytest.fixture(scope='module')
def nodes(database):
    database.create_outbox('shop')
    certificate, key = (database.directory / 'data' / name for name in ('server.crt', 'server.key'))
    named = database.url.replace('127.0.0.1', 'localhost')
    connections = {
        'mutual__url': f'postgresql://localhost@localhost:{database.port}/postgres',
        'mutual__tls__ca': certificate, 'mutual__tls__certificate': certificate, 'mutual__tls__key': key,
        'misnamed__url': database.url, 'misnamed__tls__ca': certificate,
        'untrusted__url': f'{named}?sslmode=verify-full',
        'pasted__url': f'host=localhost port={database.port} user=localhost dbname=postgres sslrootcert={certificate} sslcert={certificate} sslkey={key}',
        'certified__url': f'postgresql://localhost@127.0.0.1:{database.port}/postgres?sslmode=require&sslcert={certificate}&sslkey={key}',
        'unverified__url': f'{named}?sslmode=require',
        'bound__url': f'{named}?sslmode=require&channel_binding=require',
        'unbound__url': f'postgresql://trusted@localhost:{database.port}/postgres?sslmode=require&channel_binding=require',
        'plain__url': f'{database.pool_url}?sslmode=require',
    }
    settings = {f'postgres__connections__{name}': value for name, value in connections.items()}
    with Cluster() as cluster:
        a, b = (cluster.add(name, OutboxNode(database.pool_url, **settings)).start() for name in 'ab')
        await_converged(lambda: a.call('cluster.status'), ['a', 'b'])
        yield a, b


@pytest.mark.parametrize(('name', 'status'), [
    ('mutual', 'idle'), ('pasted', 'idle'), ('unverified', 'idle'), ('bound', 'idle'), ('unbound', 'Channel binding is required'),
    ('certified', 'idle'), ('misnamed', 'sslmode=verify-ca'), ('untrusted', 'set tls.ca to'), ('plain', 'does not support SSL')])
def test_tls(database, nodes, name, status):
    database.create_outbox(name)
    nodes[0].call('postgres.load', {'name': name, 'realm': 'shop', 'connection': name, 'table': name})
    nodes[0].await_status(status, name)
    nodes[0].call('postgres.delete', name)


def test_exactly_the_committed_rows_survive_a_killed_database_and_a_killed_node(database, nodes):
    database.sql(f'CREATE TABLE orders (id serial, writer int); {GATE}')
    owner, other = nodes if nodes[0].status()['node'] == 'a' else reversed(nodes)

    def await_progress(node):
        before = node.status().get('published', 0)
        until(lambda: node.status().get('published', 0) > before + 300, lambda: str(node.status()))

    def stop_before_delete():
        database.sql('INSERT INTO gate DEFAULT VALUES')
        until(lambda: database.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"), 'a batch is published')

    writers = database.pgbench(WRITER, '--client 16 --time 300')
    await_progress(owner)
    stop_before_delete()
    database.kill()
    writers.wait()
    other.await_status('blocked')
    database.start()
    database.sql('DELETE FROM gate')

    writers = database.pgbench(WRITER, '--client 16 --time 300')
    await_progress(owner)
    stop_before_delete()
    owner.kill()
    database.sql('DELETE FROM gate')
    await_progress(other)
    writers.kill()
    database.sql("LOCK orders; INSERT INTO shop (topic, args) VALUES ('durable.orders', '[null]')")

    until(lambda: database.is_empty('shop'), 'the table is empty')
    with other.subscriber('durable.orders', x_after='earliest') as session:
        arrived = list(iter(lambda: session.receive(DEADLINE)[4], [None]))
    committed = [[*map(int, row.split('|')), part] for row in database.sql('SELECT writer, id FROM orders ORDER BY 1, 2') for part in (0, 1)]
    assert sorted(arrived, key=lambda event: event[0]) == committed, "each writer's rows arrive once and in order"
    assert arrived != sorted(arrived, key=lambda event: event[1]), 'transactions have committed out of order'
