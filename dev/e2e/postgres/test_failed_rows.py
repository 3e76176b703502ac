"""An outbox's page of the console, in Chromium."""

import json
import os
import pathlib
import shutil
import subprocess

import pytest

from e2e.postgres.database import PROGRAMS, Database
from harness.node import Node

STEPS = pathlib.Path(__file__).resolve().parents[1] / 'js/console/outbox.test.mjs'
REALMS = [{'uri': 'shop', 'postgres_outboxes': [{'name': 'repairs', 'realm': 'shop', 'table': 'repairs'}]}]


@pytest.mark.long
@pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')
def test_failed_rows_are_repaired_in_the_console(database: Database) -> None:
    database.create_outbox('repairs')
    with Node(realms=json.dumps(REALMS), postgres__connections__default__url=database.url, security__pbkdf_iterations=5000) as node:
        cluster = {'nodes': [node.ready['listeners']], 'token': str(node.data / 'bootstrap-token')}
        environment = {'STARLING_E2E_CLUSTER': json.dumps(cluster), 'DATABASE_URL': database.url, 'PSQL': str(PROGRAMS / 'psql')}
        subprocess.run(['node', '--no-deprecation', '--test-reporter=spec', STEPS], env=os.environ | environment, check=True, timeout=400)
