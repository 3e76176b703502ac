"""The schemas of the starter and the workspace example close all their objects to a hosted database's web clients."""

import pathlib

from e2e.postgres.database import Database
from harness.node import run_command

WORKSPACE = pathlib.Path(__file__).parents[3] / 'examples/workspace'
SUPABASE_GRANTS = """
CREATE ROLE anon; CREATE ROLE authenticated;
ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO anon, authenticated;
ALTER DEFAULT PRIVILEGES GRANT ALL ON SEQUENCES TO anon, authenticated;
ALTER DEFAULT PRIVILEGES GRANT ALL ON ROUTINES TO anon, authenticated;
"""
OPEN_TO = """
SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND CASE relkind
  WHEN 'S' THEN has_sequence_privilege('{role}', oid, 'USAGE, SELECT, UPDATE')
  ELSE has_table_privilege('{role}', oid, 'SELECT, INSERT, UPDATE, DELETE, TRUNCATE') END
UNION
SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace AND has_function_privilege('{role}', oid, 'EXECUTE')
"""


def test_the_starter_is_closed(tmp_path: pathlib.Path) -> None:
    run_command('init', str(tmp_path / 'shop'), '--postgres')
    check_closed(tmp_path / 'shop/schema.sql')


def test_the_workspace_example_is_closed() -> None:
    check_closed(WORKSPACE / 'schema.sql', WORKSPACE / 'samples.sql')


def check_closed(*files: pathlib.Path) -> None:
    """Checks that web clients reach only the database's other tables."""
    schema = ''.join(file.read_text(encoding='utf-8') for file in files)
    with Database() as database:
        database.sql(f'{SUPABASE_GRANTS} CREATE TABLE other ()')
        database.sql(database.schema + schema)
        for role in ('anon', 'authenticated'):
            assert database.sql(OPEN_TO.format(role=role)) == ['other']
