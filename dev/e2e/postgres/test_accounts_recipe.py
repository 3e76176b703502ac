"""docs/recipes/accounts.md works as written. The steps are in js/accounts."""

import os
import pathlib
import shutil
import subprocess

import pytest

from e2e.postgres.database import Database
from harness.terminal import free_ports

STEPS = pathlib.Path(__file__).parents[1] / 'js/accounts'


def run_steps(file: str, folder: pathlib.Path) -> None:
    """Each project needs its own database, because its secret encrypts the stored signing key."""
    with Database() as database:
        page_port, server_port = free_ports(2)
        environment = {'DATABASE_URL': database.url, 'PAGE_PORT': str(page_port), 'SERVER_PORT': str(server_port)}
        subprocess.run(['node', '--test-reporter=spec', STEPS / file], cwd=folder, env=os.environ | environment, check=True, timeout=900)


@pytest.mark.long
@pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')
def test_customers_sign_up_reset_and_leave(tmp_path: pathlib.Path) -> None:
    run_steps('recipe.test.mjs', tmp_path)


@pytest.mark.long
def test_the_server_protects_accounts(tmp_path: pathlib.Path) -> None:
    run_steps('server.test.mjs', tmp_path)
