"""A terminal for each test."""

import pathlib
import signal
import sys

import pytest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'wire'))

from terminal import Terminal  # noqa: E402 (its place is known now)

# Told to stop (dev/e2e/run.sh does so after a while), what the tests started is stopped as well.
signal.signal(signal.SIGTERM, signal.default_int_handler)


@pytest.fixture
def terminal():
    opened = Terminal()
    try:
        yield opened
    finally:
        opened.close()
