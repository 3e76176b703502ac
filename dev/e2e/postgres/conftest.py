"""One database for the whole suite."""

import pathlib
import signal
import sys

import pytest

sys.path += [str(pathlib.Path(__file__).resolve().parents[1] / folder) for folder in ('wire', 'pages')]

from database import Database  # noqa: E402 (the path is set above)

# If the suite is terminated, its fixtures still stop what they have started.
signal.signal(signal.SIGTERM, signal.default_int_handler)


@pytest.fixture(scope='session')
def database():
    with Database() as started:
        yield started
