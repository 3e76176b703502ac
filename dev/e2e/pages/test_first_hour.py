"""A new user follows the README and the first pages of the manual in one sitting, on one node."""

import base64
import json
import urllib.request

import pytest

from harness.snippets import all_snippets, find
from harness.terminal import PASSWORD, READY, is_free


def create_administrator_in_the_console(terminal):
    """Does what the console's first page does, through the same procedure."""
    token = (terminal.home / 'data/bootstrap-token').read_text(encoding='utf-8').strip()
    user = {'username': 'root', 'password': PASSWORD.decode().strip(), 'groups': ['administrators']}
    login = base64.b64encode(f'bootstrap:{token}'.encode()).decode()
    headers = {'Authorization': f'Basic {login}', 'Content-Type': 'application/json'}
    request = urllib.request.Request('http://127.0.0.1:18081/realms/starling.master/users', json.dumps(user).encode(), headers)
    urllib.request.urlopen(request, timeout=60).close()


@pytest.mark.long
def test_commands_keep_working_after_the_first_administrator_and_a_context(terminal):
    assert is_free(18080), 'a router runs here already: the pages need its port'
    register, call = [each.text.strip() for each in all_snippets() if each.page == 'README.md' and each.text.startswith('starling ')]
    terminal.start('starling start', until=READY)
    terminal.start(register, until='{"registered"')
    echo = terminal.run(call)

    create_administrator_in_the_console(terminal)
    status = terminal.run('starling status')
    assert 'ready' in status and 'only the bootstrap user' not in status
    terminal.run('seq 3 | xargs -P 3 -I N starling realm list')  # they compete for one token
    terminal.run(find('docs/consumers.md', 'sh', 'starling history set realm1 com.shop.orders').text)

    save, use = find('docs/administration.md', 'sh', 'starling context').text.splitlines()
    (terminal.home / 'password').write_bytes(PASSWORD)
    terminal.type(f'{save} --secret-file password\n{use}')
    assert terminal.run(call) == echo
    terminal.run('starling publish com.shop.orders 7 --acknowledge')
    terminal.start('starling register com.billing.on_order --exec "touch billed"', until='{"registered"')
    terminal.run('until test -e billed; do sleep 0.1; done')

    centre = find('docs/edge.md', 'sh', 'starling start').text.splitlines()[1]
    terminal.start(centre, until=READY)
    document = find('docs/edge.md', 'json', '{\n  "name": "centre",\n  "urls": ["ws://').text
    (terminal.home / 'centre.json').write_text(document, encoding='utf-8')
    terminal.type(find('docs/edge.md', 'sh', 'starling history').text)
    terminal.expect(terminal.home / 'output-4', '"args":[1]')
