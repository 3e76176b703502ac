"""Keeps Python's garbage collector from using much of the suite's CPU time."""

import gc


def pytest_collection_finish():
    """The volume tests keep thousands of futures alive, which triggers full collections of all loaded modules."""
    gc.freeze()
    gc.set_threshold(50_000)
