import asyncio
import dataclasses
import datetime
import pickle
import ssl
import threading

import pytest
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider

import starling_wamp
from starling_wamp import (
    Client,
    Invocation,
    Limits,
    LoginRefused,
    Procedure,
    Result,
    RetryAfter,
    Topic,
    WampError,
    logins,
)
from starling_wamp.testing import Node

VALUES = [2**31, 2**32, 2**53, -(2**63), 3.0, 12345678.5, 0.0005, b'\0\xff', None, [], {}, 'a\0b', 'Grüße 🐦', True]
URLS = {
    'ws': 'ws://{http}/ws',
    'wss': 'wss://{https}/ws',
    'rs': 'rs://{raw-tcp}',
    'rss': 'rss://{raw-tls}',
    'unix': 'rs+unix://{raw-unix}',
}


async def echo(value):
    return value


@pytest.mark.parametrize('serializer', ['json', 'msgpack', 'cbor'])
@pytest.mark.parametrize('transport', URLS)
async def test_values_keep_their_meaning(starling_node, certificate, peer, name, transport, serializer):
    await peer.register(name, echo)
    url = URLS[transport].format_map(starling_node.listeners)
    tls = ssl.create_default_context(cafile=certificate) if transport.endswith('ss') else None
    async with starling_wamp.connect(url, realm='realm1', serializer=serializer, tls=tls) as app:
        assert repr(await app.call(name, VALUES)) == repr(VALUES)
        assert await app.call(name, {datetime.date(2030, 1, 2)}) == ['2030-01-02']
        assert await app.call(name, 'x' * 300_000) == 'x' * 300_000


async def test_an_untrusted_certificate_is_refused(starling_node):
    url = URLS['wss'].format_map(starling_node.listeners)
    app = starling_wamp.connect(url, realm='realm1')
    entering = asyncio.create_task(app.__aenter__())
    while app.state.error is None:  # noqa: ASYNC110 (a failed attempt is no change of state)
        await asyncio.sleep(0.01)
    assert 'CERTIFICATE_VERIFY_FAILED' in app.state.error.message
    entering.cancel()
    await asyncio.wait([entering])


def test_commands_ignore_the_login_of_the_shell(starling_node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv('STARLING_AUTHID', 'root')
    assert 'realm1' in starling_node.run('realm', 'list')


async def test_connect_timeout(starling):
    with starling.offline(), pytest.raises(TimeoutError, match='no session within'):
        async with starling_wamp.connect(starling.url, realm='realm1', connect_timeout=0.05):
            pass


async def test_logins(starling_node):
    for credentials in (
        {'login': logins.password('ann', 'open sesame')},
        {'token': lambda: 'open sesame', 'authid': 'ann'},
    ):
        async with starling_wamp.connect(starling_node.url, realm='guarded', **credentials) as app:
            assert app.state.session.authid == 'ann'
            assert 'sesame' not in repr(vars(app))
    with pytest.raises(LoginRefused, match='no_such_realm'):
        async with starling_wamp.connect(starling_node.url, realm='absent'):
            pass


async def test_a_ticket_logs_in_where_oauth2_is_allowed_too(starling_node):
    async with starling_wamp.connect(
        starling_node.url, realm='both', login=logins.wampcra('ann', 'open sesame')
    ) as app:
        issued = await app.call('starling.ticket.issue')
    async with starling_wamp.connect(starling_node.url, realm='both', authid='ann', token=issued['ticket']) as app:
        assert app.state.session.authid == 'ann'


@pytest.mark.parametrize(
    'arguments',
    [
        {'url': []},
        {'url': 'http://host/ws'},
        {'url': 'host:18080'},
        {'url': 'ws://ann:secret@host/ws'},
        {'serializer': 'xml'},
        {'token': 't', 'login': logins.ticket('ann', 't')},
        {'tls': ssl.create_default_context()},
    ],
)
def test_bad_settings_are_refused_at_once(arguments):
    with pytest.raises(ValueError) as refusal:
        starling_wamp.connect(**{'url': 'ws://host/ws', 'realm': 'realm1'} | arguments)
    assert 'secret' not in str(refusal.value)


@pytest.mark.parametrize('value', [object(), float('nan'), '\0text', '\ud800', {(1, 2): 3}], ids=range(5))
async def test_a_value_that_json_cannot_carry_fails_only_its_request(app, peer, name, value):
    await peer.register(name, echo)
    with pytest.raises(WampError, match='invalid_argument') as refusal:
        await app.call(name, value)
    assert refusal.value.dispatched == 'no'
    assert await app.call(name, 1) == 1


@pytest.mark.parametrize(
    ('result', 'message'),
    [(object(), 'cannot be serialized'), ('x' * (5 << 20), 'accepts at most')],
    ids=['type', 'size'],
)
async def test_a_result_that_cannot_be_sent_fails_only_its_call(app, peer, name, errors, result, message):
    await app.register(name, lambda: result)
    with pytest.raises(WampError, match='the procedure failed') as failure:
        await peer.call(name)
    assert failure.value.dispatched != 'no'
    assert message in str(await errors.get())


async def test_keyword_arguments_never_collide_with_options(app, peer, name):
    await peer.register(name, lambda *args, **kwargs: Result(args, kwargs))
    kwargs = {'timeout': 1, 'procedure': 2, 'self': 3, 'options': 4}
    assert await app.call(Procedure(name, timeout=60), 7, **kwargs) == Result([7], kwargs)


async def test_typed_results(app, peer, name):
    @dataclasses.dataclass
    class Receipt:
        cents: int

    await peer.register(name, echo)
    assert await app.call(Procedure(name, returns=list[Receipt]), [Receipt(12)]) == [Receipt(12)]
    with pytest.raises(WampError, match='cents: expected integer') as failure:
        await app.call(Procedure(name, returns=Receipt), {'cents': 'many'})
    assert failure.value.dispatched == 'yes'


@pytest.mark.parametrize('kwargs', [{'eligible_authid': ['ada']}, {'options': {'exclude': [1]}}])
async def test_a_receiver_list_in_the_payload_is_refused(app: Client, name: str, kwargs: dict[str, object]) -> None:
    with pytest.raises(TypeError, match='every subscriber'):
        await app.publish(name, **kwargs)
    with pytest.raises(TypeError, match='every subscriber'):
        await app.add_testament(name, **kwargs)
    await app.publish(Topic(name), **kwargs)


@pytest.mark.parametrize('kwargs', [{'eligible': True}, {'exclude': ['nuts']}, {'exclude': []}, {'exclude': None}])
async def test_ordinary_keywords_are_no_receiver_lists(app: Client, name: str, kwargs: dict[str, object]) -> None:
    await app.publish(name, **kwargs)
    await app.publish(name, options=kwargs)


async def test_errors(app, peer, name, errors):
    async def fail(how):
        if how == 'own':
            raise WampError('com.shop.sold_out', 'no tea', left=0)
        await app.call('test.absent') if how == 'nested' else 1 / 0

    await app.register(name, fail)
    own, bug, nested = await asyncio.gather(
        *(peer.call(name, how) for how in ('own', 'bug', 'nested')), return_exceptions=True
    )
    assert (own.uri, own.message, own.kwargs, own.dispatched) == ('com.shop.sold_out', 'no tea', {'left': 0}, 'yes')
    assert (bug.uri, bug.args, bug.kwargs) == ('wamp.error.runtime_error', ('the procedure failed',), {})
    assert (nested.uri, nested.dispatched) == ('wamp.error.runtime_error', 'unknown')
    assert isinstance(await errors.get(), ZeroDivisionError)


async def test_stop_iteration_in_a_thread_is_an_ordinary_error(app, name, errors):
    await app.register(name, lambda: next(iter([])))
    with pytest.raises(WampError, match='runtime_error'):
        await app.call(Procedure[None](name))
    assert 'StopIteration' in str(await errors.get())


def test_errors_can_be_pickled():
    restored = pickle.loads(pickle.dumps(RetryAfter(datetime.timedelta(minutes=1), 'busy')))
    assert (type(restored), restored.args, restored.kwargs) == (RetryAfter, ('busy',), {'after': 60})


async def test_a_timeout_ends_the_call(app, peer, name):
    await peer.register(name, lambda: asyncio.Event().wait())
    with pytest.raises(WampError, match='timeout') as failure:
        await app.call(Procedure(name, timeout=0.05))
    assert failure.value.dispatched == 'unknown'


async def test_concurrency_is_limited(app, peer, name):
    running, most = set(), 0

    async def work(number):
        nonlocal most
        running.add(number)
        most = max(most, len(running))
        await app.call('wamp.session.count')
        running.remove(number)

    await app.register(name, work, concurrency=3)
    await asyncio.gather(*(peer.call(name, number) for number in range(50)))
    assert most == 3


async def test_a_plain_function_runs_in_a_thread_and_keeps_its_slot_when_interrupted(app, peer, name):
    loop, log, started, may_return = asyncio.get_running_loop(), [], asyncio.Event(), threading.Event()

    def work(number, *, invocation: Invocation):
        if number == 1:
            loop.call_soon_threadsafe(started.set)
            log.append(invocation.interrupted.wait(60) and may_return.wait(60))
        log.append(number)

    await app.register(name, work, concurrency=1)
    first = asyncio.create_task(peer.call(name, 1))
    await started.wait()
    first.cancel()
    second = asyncio.create_task(peer.call(name, 2))
    await app.register(f'{name}.echo', echo)
    await peer.call(f'{name}.echo', 'the second call has arrived before this one')
    may_return.set()
    await second
    assert log == [True, 1, 2]


async def test_generators_send_progressive_results(app, peer, name):
    def plain(last: int):
        yield from range(last)

    async def coroutine(last: int):
        for number in range(last):
            yield number

    for function in plain, coroutine:
        await app.register(f'{name}.{function.__name__}', function)
        assert [number async for number in peer.stream(f'{name}.{function.__name__}', 3)] == [0, 1, 2]
        assert await peer.call(f'{name}.{function.__name__}', 3) == [0, 1, 2]
    await app.register(name, echo)
    assert [value async for value in peer.stream(name, 0)] == [0]


async def test_leaving_a_stream_interrupts_the_callee(app, peer, name):
    interrupted = asyncio.Event()

    async def endless():
        try:
            yield 1
            await asyncio.Event().wait()
        finally:
            interrupted.set()

    await app.register(name, endless)
    async for _ in peer.stream(name):
        break
    await interrupted.wait()


async def test_unread_results_are_bounded(starling_node, app, name):
    interrupted = asyncio.Event()

    async def endless():
        try:
            while True:
                yield 1
        finally:
            interrupted.set()

    await app.register(name, endless)
    async with starling_wamp.connect(starling_node.url, realm='realm1', limits=Limits(backlog_count=5)) as caller:
        results = caller.stream(name)
        await interrupted.wait()
        assert [await anext(results) for _ in range(5)] == [1] * 5
        with pytest.raises(WampError, match='limit_exceeded'):
            await anext(results)


async def test_the_trace_context_reaches_procedures_and_event_handlers(app, peer, name):
    def trace_id(*_):
        return f'{trace.get_current_span().get_span_context().trace_id:x}'

    seen = asyncio.Queue()

    async def on_event(_):
        seen.put_nowait(trace_id())

    await peer.register(name, trace_id)
    await peer.subscribe(name, on_event)
    with TracerProvider().get_tracer('test').start_as_current_span('order'):
        await app.publish(name)
        assert await app.call(name) == await seen.get() == trace_id() != '0'
    assert await app.call(name) == '0'


def test_uri_escapes_like_the_router():
    assert starling_wamp.uri('a.{}.{}.{}', 'ann@example.com', '', 'a b#%ü') == 'a.ann@example%2Ecom.%.a%20b%23%25ü'
    assert starling_wamp.uri('{}.{}', 'wamp', 7) == '%77amp.7'
    with pytest.raises(ValueError, match='1 values'):
        starling_wamp.uri('a.b{}', 1)
