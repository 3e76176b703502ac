"""Refuses the options that a router would ignore, because a misspelt or misplaced restriction has no effect."""

from collections.abc import Mapping
from typing import Any, Literal

_NAMED_RECEIVERS = {'eligible_authid', 'eligible_authrole', 'exclude_authid', 'exclude_authrole'}
_RECEIVERS = {'eligible', 'exclude', *_NAMED_RECEIVERS}
_OF_ANY_REQUEST = {'transaction_hash', 'forward_for'}
_KNOWN = {
    'CALL': {'timeout', 'receive_progress', 'progress', 'disclose_me', 'rkey', 'runmode'},
    'PUBLISH': {'acknowledge', 'exclude_me', 'disclose_me', 'retain', 'rkey', *_RECEIVERS},
    'REGISTER': {'match', 'invoke', 'concurrency', 'disclose_caller', 'force_reregister', 'forward_timeout'},
}


def checked(message: Literal['CALL', 'PUBLISH', 'REGISTER'], options: Mapping[str, Any]) -> dict[str, Any]:
    """Returns a copy of the options. Raises ValueError if one is unknown, or a receiver list is None."""
    for name, value in options.items():
        if not (name in _KNOWN[message] or name in _OF_ANY_REQUEST or name.startswith(('x_', '_', 'ppt_', 'enc_'))):
            raise ValueError(f'{message} has no option {name}; custom options start with x_ or _')
        if value is None and name in _RECEIVERS:
            raise ValueError(f'{name} is None; use an empty list for no one')
    return dict(options)


def refuse_receivers_in_payload(kwargs: Mapping[str, Any]) -> None:
    """Raises TypeError if an event's keyword arguments look like a receiver list."""
    misplaced = _NAMED_RECEIVERS.intersection(kwargs)
    if isinstance(options := kwargs.get('options'), Mapping):
        misplaced |= _NAMED_RECEIVERS.intersection(options)
        # Both are also ordinary words, so only their values show what is meant.
        misplaced |= {name for name in ('eligible', 'exclude') if _has_session_ids(options.get(name))}
    if misplaced:
        raise TypeError(f'{min(misplaced)} would reach every subscriber as payload; use Topic(uri, options=...)')


def _has_session_ids(value: object) -> bool:
    return isinstance(value, list | tuple | set) and any(isinstance(item, int) for item in value)
