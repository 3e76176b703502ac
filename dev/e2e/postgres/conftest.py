"""One database for the whole suite."""


import pytest

from e2e.postgres.database import Database


@pytest.fixture(scope='session')
def database():
    with Database() as started:
        yield started
