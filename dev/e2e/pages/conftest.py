"""A terminal for each test."""


import pytest

from harness.terminal import Terminal


@pytest.fixture
def terminal():
    opened = Terminal()
    try:
        yield opened
    finally:
        opened.close()
