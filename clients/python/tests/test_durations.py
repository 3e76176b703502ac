"""Durations with a unit."""

import asyncio
import datetime

import pytest

from starling_wamp import Limits, Procedure, TaskRequest, WampError
from starling_wamp._durations import to_seconds


def test_a_bare_number_is_seconds():
    written = ['500ms', '5s', '2m', '1h', '1d', 1.5, datetime.timedelta(minutes=1), None]
    assert [to_seconds(each) for each in written] == [0.5, 5, 120, 3600, 86_400, 1.5, 60, None]


def test_options_are_read_back_as_seconds():
    times = ['queue_age', 'attempt_timeout', 'reconnect_delay', 'silence', 'drain_timeout']
    assert Limits(**dict.fromkeys(times, '2m')) == Limits(**dict.fromkeys(times, 120))
    assert Procedure('a', timeout='500ms').timeout == 0.5
    assert TaskRequest('a', delay='1m', start_timeout='5s') == TaskRequest('a', delay=60, start_timeout=5)


@pytest.mark.parametrize('text', ['', '5', '-5s', '1.5s', '1h30m', '5M', '0s'])
def test_an_invalid_limit_is_refused_at_once(text):
    with pytest.raises(ValueError, match=r'not a duration|must be positive'):
        Limits(silence=text)


async def test_a_call_times_out(app, name):
    release = asyncio.Event()
    await app.register(name, release.wait)
    with pytest.raises(WampError) as raised:
        await app.call(Procedure(name, timeout='20ms'))
    release.set()
    assert raised.value.uri == 'wamp.error.timeout'


async def test_a_lifetime_is_rounded_up_to_whole_seconds(app, name):
    values = await app.watch_map(name)
    async with app.events(name) as events:
        await values.set(name, 1, ttl='119001ms')
        assert (await anext(events)).details['_retained_ttl'] == 120
