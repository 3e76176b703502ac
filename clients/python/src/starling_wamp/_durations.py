"""Reads the durations that applications pass."""

import datetime
import re
from typing import overload

Duration = float | str | datetime.timedelta
"""A whole number with a unit, such as `'5s'`, a timedelta, or a number of seconds."""

_FORM = re.compile(r'([0-9]{1,12})(ms|[smhd])')
_MILLISECONDS = {'ms': 1, 's': 1000, 'm': 60_000, 'h': 3_600_000, 'd': 86_400_000}


@overload
def to_seconds(duration: Duration) -> float: ...
@overload
def to_seconds(duration: None) -> None: ...
def to_seconds(duration: Duration | None) -> float | None:
    if isinstance(duration, datetime.timedelta):
        return duration.total_seconds()
    if not isinstance(duration, str):
        return duration
    if not (parts := _FORM.fullmatch(duration)):
        raise ValueError(f'{duration!r} is not a duration; write it like 500ms, 10s, 2m or 1h')
    return int(parts[1]) * _MILLISECONDS[parts[2]] / 1000


def store_as_seconds(options: object, *fields: str) -> None:
    """Converts fields of a new frozen dataclass, whose constructor accepts every form of a duration."""
    for field in fields:
        object.__setattr__(options, field, to_seconds(getattr(options, field)))
