"""One daemon that is stopped and started again while client libraries work through it."""

import pathlib
import signal
import sys

import pytest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'wire'))

# Told to stop (dev/e2e/run.sh does so after a while), what the tests started is stopped as well.
signal.signal(signal.SIGTERM, signal.default_int_handler)


@pytest.fixture(autouse=True, params=[None], ids=['restart/ws/-'])
def combination():
    """Only a name for the report."""
