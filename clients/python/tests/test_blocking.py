import concurrent.futures
import inspect
import queue
import threading

import pytest

import starling_wamp
from starling_wamp import ClientClosed, LoginRefused, Topic, WampError, blocking


@pytest.fixture
def app(starling):
    with blocking.connect(starling.url, realm='realm1') as client:
        yield client


def test_it_has_the_calls_of_the_asynchronous_client():
    def calls(client):
        methods = inspect.getmembers(client, inspect.isfunction)
        return {name: list(inspect.signature(method).parameters) for name, method in methods if name[0] != '_'}

    assert calls(blocking.Client) | {'ready': ['self']} == calls(starling_wamp.Client)


def test_threads_share_a_client_and_handlers_can_use_it(app, name):
    @app.procedure(name)
    def factorial(n: int) -> int:
        return n * app.call(name, n - 1) if n else 1

    with concurrent.futures.ThreadPoolExecutor(4) as threads:
        assert list(threads.map(lambda n: app.call(name, n), range(6))) == [1, 1, 2, 6, 24, 120]


def test_events_streams_and_presence_survive_a_cut(starling, app, name):
    def count():
        yield from range(3)

    handled = queue.Queue()
    app.register(name, count)
    subscription = app.subscribe(name, handled.put)
    app.join(name, {'seat': 1})
    with app.events(name) as events:
        starling.cut_connections()
        app.publish(Topic(name, exclude_me=False), 7)
        assert next(events).args == handled.get().args == [7]
    subscription.unsubscribe()
    assert list(app.stream(name)) == [0, 1, 2]
    watch = app.watch_presence(name, handled.put)
    while not handled.get().members:
        pass
    assert len(watch.members) == 1


def test_a_blocking_call_on_the_loop_is_an_error_instead_of_a_deadlock(app, name, caplog):
    async def nested():
        app.call(name)

    app.register(name, nested)
    with pytest.raises(WampError, match='runtime_error'):
        app.call(name)
    assert 'make the handler a plain function' in caplog.text


def test_a_handler_can_close_the_client(app, name):
    app.register(name, app.close)
    assert app.call(name) is None
    with pytest.raises(ClientClosed):
        while True:
            app.call('wamp.session.count')


def test_no_thread_is_left(starling_node):
    before = set(threading.enumerate())
    with pytest.raises(LoginRefused):
        blocking.connect(starling_node.url, realm='absent')
    with blocking.connect(starling_node.url, realm='realm1') as app:
        pass
    with pytest.raises(ClientClosed):
        app.publish('news')
    assert set(threading.enumerate()) <= before


def test_a_history_page_leads_to_older_and_new_events(app, name):
    topic, live = f'durable.{name}', queue.Queue()
    app.publish(topic, 1)
    app.publish(topic, text='two')
    page = app.history(topic, last=1)
    app.publish(topic, 3)
    page.follow(live.put)
    events = page.older().events + page.events
    assert [(event.args, event.kwargs) for event in events] == [([1], {}), ([], {'text': 'two'})]
    assert live.get(timeout=60).args == [3]
