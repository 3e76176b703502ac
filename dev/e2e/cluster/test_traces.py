"""A request of a browser is followed through the gateway, two nodes and a service in Python."""

import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import threading

import pytest

from e2e.cluster.collector import Collector
from e2e.cluster.operated import cluster, until
from harness.wire import http_get

HERE = pathlib.Path(__file__).resolve().parent
TRACE, CLICK = '0af7651916cd43dd8448eb211c80319c', 'b7ad6b7169203331'
API = {'id': 'shop', 'realm_uri': 'shop', 'versions': {'1': {'base_path': '/', 'paths': {'/price/:product': {'get': {
    'action': {'type': 'wamp_call', 'procedure': 'com.shop.price', 'args': ['{{request.bindings.product}}']},
    'response': {'on_result': {'body': '{{action.result.args |> head}}'}}}}}}}}


def way(spans, last):
    """What a span belongs to, from the inside out, as far as the collector has it."""
    return [spans[last], *way(spans, spans[last].parent)] if last in spans else []


@pytest.mark.skipif(not shutil.which(os.environ.get('CHROMIUM', 'chromium')), reason='no chromium')
@pytest.mark.long
def test_a_request_is_followed_from_the_browser_to_the_service(tmp_path):
    specification = tmp_path / 'api.json'
    specification.write_text(json.dumps(API), encoding='utf-8')
    with contextlib.ExitStack() as stack:
        collector = stack.enter_context(Collector())
        threading.Thread(target=collector.serve_forever, daemon=True).start()
        stack.callback(collector.shutdown)
        nodes = stack.enter_context(cluster(
            'ab', realms='[{uri: shop, security_enabled: false}]', telemetry__otlp=collector.url, gateway__specifications=specification))
        service = stack.enter_context(subprocess.Popen([sys.executable, HERE / 'priced.py', nodes['b'].url, 'shop']))
        stack.callback(service.kill)
        until(lambda: http_get(nodes['a'].address('http'), '/price/tea')[0] == 200)

        answer = subprocess.run(
            ['node', HERE.parent / 'js/cluster/browser.mjs', collector.url,
             f"http://{nodes['a'].ready['listeners']['http']}/price/tea", f'00-{TRACE}-{CLICK}-01'],
            stdout=subprocess.PIPE, text=True, timeout=120, check=True).stdout

        _, trace, at_service, _ = json.loads(answer).split('-')
        until(lambda: any(span.parent == CLICK for span in way(collector.spans, at_service)))
        assert [(span.trace, span.node, span.kind, span.name) for span in way(collector.spans, at_service)] == [
            (TRACE, 'b', 'client', 'com.shop.price'),
            (TRACE, 'a', 'client', 'com.shop.price'),
            (TRACE, 'a', 'server', 'com.shop.price'),
            (TRACE, 'a', 'server', 'GET /price/:product')]
        assert trace == TRACE
