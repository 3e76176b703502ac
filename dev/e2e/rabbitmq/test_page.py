"""The tutorial in docs/rabbitmq.md works as written. Only its ports are replaced."""

import contextlib

import pytest

from e2e.rabbitmq.broker import until
from harness.snippets import find
from harness.terminal import READY, Terminal, free_range

PAGE = 'docs/rabbitmq.md'


@pytest.mark.long
def test_an_order_goes_out_and_a_price_comes_in(broker):
    def snippet(language, beginning=''):
        return find(PAGE, language, beginning).text.replace('5672', str(broker.port))

    with contextlib.closing(Terminal()) as terminal:
        port = next(free_range())
        terminal.environment['STARLING_URL'] = f'ws://127.0.0.1:{port}/ws'
        terminal.start(f"{snippet('sh', 'starling start').strip()} --port {port}", until=READY)
        (terminal.home / 'orders.yaml').write_text(snippet('yaml', 'name: orders'), encoding='utf-8')
        (terminal.home / 'shop.py').write_text(snippet('python'), encoding='utf-8')
        history, load, subscribe, publish, status = snippet('sh', 'starling history').splitlines()

        terminal.type(f'{history}\n{load}')
        received = terminal.start(subscribe.removesuffix(' &'))
        terminal.run(publish)
        until(lambda: 'no queue is bound' in ' '.join(terminal.run(f'{status} --json').split()), 'the order waits')
        until(lambda: 'queue prices' not in terminal.run(f'{status} --json'), 'the queue is bound')

        assert terminal.run('/usr/bin/python3 shop.py').strip() == 'com.shop.sold {"item":"tea"}'
        terminal.expect(received, '"args":[{"tea":3}]')
