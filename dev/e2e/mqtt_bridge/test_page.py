"""The first rule in docs/mqtt-bridge.md works as written. Only its ports are replaced."""

import contextlib

import pytest

from e2e.mqtt_bridge.packets import Client
from harness.polling import until
from harness.snippets import find
from harness.terminal import READY, Terminal, free_range

PAGE = 'docs/mqtt-bridge.md'


@pytest.mark.long
def test_a_sale_goes_out_and_a_reading_comes_in(mosquitto):
    with contextlib.closing(Terminal()) as terminal, Client(mosquitto.port, 'shop/#') as subscriber:
        port = next(free_range())
        terminal.environment['STARLING_URL'] = f'ws://127.0.0.1:{port}/ws'
        start = find(PAGE, 'sh', 'starling start').text.replace('1883', str(mosquitto.port))
        terminal.start(f'{start.strip()} --port {port}', until=READY)
        (terminal.home / 'legacy.yaml').write_text(find(PAGE, 'yaml', 'name: legacy').text, encoding='utf-8')
        load, status, subscribe, _, publish, send = find(PAGE, 'sh', 'starling mqtt-bridge load').text.splitlines()

        terminal.run(load)
        until(lambda: 'idle' in terminal.run(status), 'the rule is connected', pause=1)
        received = terminal.start(subscribe.removesuffix(' &'))
        terminal.run(publish)
        terminal.run(f'{send} -p {mosquitto.port}')

        assert subscriber.take()[:2] == ('shop/sold', b'{"item":"tea"}')
        terminal.expect(received, '"args":[21.5]')
