"""One daemon that is stopped and started again while client libraries work through it."""

import pytest


@pytest.fixture(autouse=True, params=[None], ids=['restart/ws/-'])
def combination():
    """Only a name for the report."""
