"""What all tools of dev/run have in common."""

import pathlib
from collections.abc import Sequence
from typing import NoReturn, Protocol

from runner.long.step import CoveredBy, Smallest

ROOT = pathlib.Path(__file__).resolve().parents[2]


class UsageError(Exception):
    """A tool cannot start. The message says what the user must change."""


class Tool(Protocol):
    @property
    def name(self) -> str: ...

    @property
    def summary(self) -> str: ...

    @property
    def smallest(self) -> Smallest | CoveredBy: ...

    def describe(self) -> str | None:
        """Returns the help, or None if the tool handles --help itself."""

    def start(self, arguments: Sequence[str]) -> NoReturn:
        """Runs the tool, and exits with its exit code."""
