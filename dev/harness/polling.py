"""Waits for a condition that no event announces."""

import time
from collections.abc import Callable
from typing import TypeVar

Value = TypeVar('Value')


def until(condition: Callable[[], Value], what: str | Callable[[], str], deadline: float = 120, pause: float = 0.1) -> Value:
    """Returns the condition's first true value, or fails after `deadline` seconds.

    If `what` is a function, it is called on failure, so it can describe the last state. A condition that starts a process needs a longer `pause`.
    """
    end = time.monotonic() + deadline
    while not (value := condition()):
        if time.monotonic() > end:
            raise AssertionError(f'not within {deadline} s: {what() if callable(what) else what}')
        time.sleep(pause)
    return value
