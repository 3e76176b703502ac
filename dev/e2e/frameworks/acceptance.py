"""What each server project must do. It connects to `$WAMP_URL`, and then:

- answers a request, such as `GET /stock`, by calling `warehouse.stock`;
- republishes each event of `shop.ordered` to `shop.confirmed`;
- serves `shop.reserve` by calling `warehouse.reserve`. It registers this procedure last.
"""

import concurrent.futures
import contextlib
import http.client
import os
import pathlib
import queue
import signal
import subprocess
import threading
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from starling_wamp import Event, blocking
from starling_wamp.testing import Proxy

from harness.polling import until

PROJECTS = pathlib.Path(__file__).resolve().parent / 'projects'
DEADLINE = 120


def get_stock(port: int) -> int:
    with contextlib.closing(http.client.HTTPConnection('127.0.0.1', port, timeout=DEADLINE)) as connection:
        connection.request('GET', '/stock')
        return int(connection.getresponse().read())


def accept(starling: Proxy, peer: blocking.Client, command: Sequence[object], request: Callable[[], int], **options: Any) -> None:
    """Checks a call and a subscription, before and after reconnecting, and then a shutdown. `options` are passed to Popen."""
    confirmed: queue.Queue[Event] = queue.Queue()
    peer.register('warehouse.stock', lambda: 7)
    peer.subscribe('shop.confirmed', confirmed.put)

    def works(order: str) -> None:
        until(lambda: _sessions(peer) or process.poll() is not None, 'the project registers')
        assert process.poll() is None
        assert request() == 7
        peer.publish('shop.ordered', order)
        assert confirmed.get(timeout=DEADLINE).args == [order]

    with _running(command, starling, peer, options) as process:
        works('first session')
        starling.cut_connections()
        works('resumed session')
        with starling.offline():
            _end_sessions(peer)
        works('new session')
        _finishes_its_call_on_sigterm(process, peer)


def _finishes_its_call_on_sigterm(process: subprocess.Popen[bytes], peer: blocking.Client) -> None:
    has_started, may_finish = threading.Event(), threading.Event()

    def reserve() -> str:
        has_started.set()
        may_finish.wait(DEADLINE)
        return 'reserved'

    peer.register('warehouse.reserve', reserve)
    with concurrent.futures.ThreadPoolExecutor(1) as caller:
        call = caller.submit(peer.call, 'shop.reserve')
        assert has_started.wait(DEADLINE)
        process.terminate()
        until(lambda: not peer.call('wamp.registration.lookup', 'shop.reserve'), 'the project unregisters')
        may_finish.set()
        assert call.result(DEADLINE) == 'reserved'
    assert process.wait(DEADLINE) in (0, -signal.SIGTERM, 128 + signal.SIGTERM)


def _sessions(peer: blocking.Client) -> list[int]:
    registration = peer.call('wamp.registration.lookup', 'shop.reserve')
    return list(peer.call('wamp.registration.list_callees', registration)) if registration else []


def _end_sessions(peer: blocking.Client) -> None:
    for session in _sessions(peer):
        peer.call('wamp.session.kill', session)
    until(lambda: not peer.call('wamp.registration.lookup', 'shop.reserve'), "the project's session ends")


@contextlib.contextmanager
def _running(command: Sequence[object], starling: Proxy, peer: blocking.Client, options: dict[str, Any]) -> Iterator[subprocess.Popen[bytes]]:
    environment = {**os.environ, 'WAMP_URL': starling.url}
    with subprocess.Popen(list(map(str, command)), env=environment, stdin=subprocess.DEVNULL, process_group=0, **options) as process:
        try:
            yield process
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            _end_sessions(peer)
