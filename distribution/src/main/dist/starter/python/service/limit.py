import asyncio
from collections import Counter

from starling_wamp import WampError

CALLS_PER_MINUTE = 30

_calls: Counter[str | None] = Counter()


def limit_rate(user: str | None) -> None:
    """Counts a user's call, and raises if they have made too many. Each copy of the service counts separately."""
    if not _calls:
        asyncio.get_running_loop().call_later(60, _calls.clear)
    _calls[user] += 1
    if _calls[user] > CALLS_PER_MINUTE:
        raise WampError('app.error.too_fast', 'That was too fast. Please try again in a minute.')
