"""The tutorial in docs/edge.md works as written. Only its ports are replaced, with free ones."""

import pytest

from harness.snippets import find
from harness.terminal import READY, free_range

PAGE = 'docs/edge.md'


@pytest.mark.long
def test_an_order_crosses_after_an_outage(terminal):
    ports = free_range()
    plant_port, centre_port = next(ports), next(ports)
    terminal.environment['STARLING_URL'] = f'ws://127.0.0.1:{plant_port}/ws'

    def snippet(language, beginning):
        return find(PAGE, language, beginning).text.replace('19080', str(centre_port))

    plant, centre = snippet('sh', 'starling start').splitlines()
    terminal.start(f'{plant} --port {plant_port}', until=READY)
    terminal.start(centre, until=READY)
    document = snippet('json', '{\n  "name": "centre",\n  "urls": ["ws://')
    (terminal.home / 'centre.json').write_text(document, encoding='utf-8')

    history, load, subscribe, publish = snippet('sh', 'starling history').splitlines()
    terminal.type(f'{history}\n{load}')
    received = terminal.start(subscribe.removesuffix(' &'), until='{"')
    terminal.run(publish)
    terminal.expect(received, '"args":[1]')

    terminal.type(snippet('sh', 'starling bridge pause'))
    terminal.expect(received, '"args":[2]')
    assert ' open ' in terminal.run('starling bridge status')
