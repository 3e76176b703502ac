"""The tutorial in docs/graphql.md works as written. Only its port and start time are replaced."""

import contextlib
import datetime
import pathlib

import pytest

from harness.snippets import all_snippets
from harness.terminal import READY, Terminal, free_range

PACKAGES = pathlib.Path(__file__).resolve().parents[1] / 'js/node_modules'


@pytest.mark.long
def test_a_query_a_mutation_and_a_subscription():
    port = next(free_range())
    schema, setup, program, sell, *_ = (each.text.replace('18080', str(port)) for each in all_snippets() if each.page == 'docs/graphql.md')
    with contextlib.closing(Terminal()) as terminal:
        terminal.environment['STARLING_URL'] = f'ws://127.0.0.1:{port}/ws'
        terminal.start(f'starling start --port {port}', until=READY)
        (terminal.home / 'shop.graphql').write_text(schema, encoding='utf-8')
        assert terminal.type(setup)[-1] == '{"data":{"price":2.5}}'

        now = datetime.datetime.now(datetime.UTC).isoformat()
        (terminal.home / 'sold.js').write_text(program.replace('new Date()', f"new Date('{now}')"), encoding='utf-8')
        assert terminal.type(sell) == ['{"data":{"sell":true}}']
        terminal.start(f'env NODE_PATH={PACKAGES} node sold.js', until="{ item: 'tea', price: 2.5 }")

        assert 'comShopPrice' in terminal.run('starling graphql init realm1 | tee first.graphql && starling graphql check first.graphql')
