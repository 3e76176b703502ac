"""Whoever copies what the pages say gets what they promise. Only the place of the command and names of files and hosts are replaced."""

import collections
import contextlib
import json
import os
import re
import textwrap
import urllib.request

from harness import kafka_broker
import pytest

from harness.snippets import ROOT, all_snippets, find
from harness.terminal import READY, Terminal, free_ports, is_free

PACKAGES = f'env NODE_PATH={ROOT}/dev/e2e/js/node_modules'
OLDER_NODE = os.environ.get('STARLING_E2E_OLDER_NODE', 'node')
BROWSER = ROOT / 'dev/e2e/js/pages'


def starling(text):
    """The commands of a snippet with `starling` on the path."""
    return re.sub(r'\S*bin/starling', 'starling', text)


def start(terminal, line='starling start'):
    assert is_free(18080), 'a router runs here already: the pages need its port'
    return terminal.start(line, until=READY)


def start_configured(terminal, configuration):
    (terminal.home / 'starling.yaml').write_text(configuration, encoding='utf-8')
    start(terminal, 'starling start --config starling.yaml')


def javascript(terminal, program, node='node'):
    if '@starling-wamp/client' in program:
        (terminal.home / 'package.json').write_text('{}', encoding='utf-8')
        terminal.run('npm install --offline --no-audit "$(dirname "$(command -v starling)")"/../clients/*.tgz')
        (terminal.home / 'program.mjs').write_text(program, encoding='utf-8')
        return f'{node} program.mjs'
    (terminal.home / 'program.js').write_text(program, encoding='utf-8')
    return f'{PACKAGES} {node} --no-deprecation program.js'


def python(terminal, program):
    (terminal.home / 'program.py').write_text(program, encoding='utf-8')
    return '/usr/bin/python3 -u program.py'


def open_page(terminal, page, as_whom):
    """Opens a page beside its packages in a browser, as somebody who has a script of their own; returns what that prints."""
    (terminal.home / 'page.html').write_text(page, encoding='utf-8')
    (terminal.home / 'node_modules').symlink_to(ROOT / 'dev/e2e/js/node_modules')
    return terminal.run(f'node {BROWSER}/{as_whom}.mjs file://{terminal.home}/page.html')


# --- README.md


def test_quick_start(terminal):
    export, line = find('README.md', 'sh', 'export PATH').text.splitlines()
    assert export == 'export PATH="$PWD/distribution/target/starling/bin:$PATH"'
    build, first = line.split(' && ')
    assert build == './mvnw -B package -DskipTests'
    assert find('README.md', 'sh', './mvnw -B verify').text == './mvnw -B verify\n', 'the rest is what .ci/run runs'
    terminal.environment['STARLING_JAVA_OPTS'] = ''  # This node runs with the JVM options that users get.
    start(terminal, first)
    register, call = [each.text.strip() for each in all_snippets() if each.page == 'README.md' and each.text.startswith('starling ')]
    terminal.start(register, until='{"registered"')
    assert f'It prints `{terminal.run(call).strip()}`' in (ROOT / 'README.md').read_text(encoding='utf-8')
    terminal.start(javascript(terminal, find('README.md', 'js').text), until='36')


# --- docs/other-clients.md


@pytest.mark.long
def test_a_chat_tells_who_speaks(terminal):
    start_configured(terminal, find('docs/other-clients.md', 'yaml').text)
    assert json.loads(open_page(terminal, find('docs/other-clients.md', 'html').text, 'chat')) == ['ann: Hello?', 'eve: Hi!']


# --- docs/cli.md, docs/administration.md


def test_commands_of_the_client(terminal):
    start(terminal)
    terminal.start(find('docs/cli.md', 'sh', 'starling register').text.strip(), until='{"registered"')
    assert terminal.run('starling call com.example.add 2 3') == '{"args":[5],"kwargs":{}}\n'
    assert 'subscribe' in terminal.run(find('docs/cli.md', 'sh', 'source').text.strip() + ' && complete -p starling && declare -f')


@pytest.mark.long
def test_commands_of_administration(terminal):
    start(terminal)
    printed = terminal.type(find('docs/cli.md', 'sh', 'starling realm').text)
    assert 'com.shop.' in printed[4], 'the rights are explained'
    terminal.type(find('docs/administration.md', 'sh', 'starling user').text)
    (terminal.home / 'password').write_text('open sesame\n', encoding='utf-8')
    assert 'com.shop' in terminal.run('starling realm list --authid root --secret-file password')


def test_administration_over_http(terminal):
    start(terminal)
    *_, listed = terminal.type(find('docs/administration.md', 'sh', 'curl').text)
    assert 'com.shop' in listed


# --- docs/migration.md


def start_after_bondy(terminal: Terminal, *realms: object) -> None:
    (terminal.home / 'conf').mkdir()
    (terminal.home / 'conf/security_config.json').write_text(json.dumps([{'uri': 'com.shop'}, *realms]), encoding='utf-8')
    start_configured(terminal, find('docs/migration.md', 'yaml', 'security').text)
    name, value = find('docs/migration.md', 'sh', 'export').text.split()[1].split('=')
    terminal.environment[name] = value


def check_bondys_scripts(terminal: Terminal) -> None:
    (terminal.home / 'password').write_text('open sesame\n', encoding='utf-8')
    over_wamp, over_http = terminal.type(find('docs/migration.md', 'sh', 'starling call').text)
    assert 'com.shop' in over_wamp
    assert 'com.shop' in over_http


def test_bondys_scripts_in_the_built_in_master_realm(terminal: Terminal) -> None:
    start_after_bondy(terminal)
    terminal.type(find('docs/migration.md', 'sh', 'starling user').text)
    check_bondys_scripts(terminal)


@pytest.mark.long
def test_bondys_scripts_in_a_master_realm_from_its_file(terminal: Terminal) -> None:
    group = 'bondy.administrators'
    everything = {'roles': [group, 'anonymous'], 'permissions': ['wamp.call'], 'uri': '', 'match': 'prefix'}
    start_after_bondy(terminal, {
        'uri': 'com.leapsight.bondy',
        'authmethods': ['wampcra', 'password', 'anonymous'],
        'groups': [{'name': group}],
        'users': [{'username': 'admin', 'password': 'open sesame', 'groups': [group]}],
        'sources': [
            {'usernames': 'all', 'authmethod': 'wampcra'},
            {'usernames': 'all', 'authmethod': 'password'},
            {'usernames': ['anonymous'], 'authmethod': 'anonymous'}],
        'grants': [everything, json.loads(find('docs/migration.md', 'json').text)]})
    check_bondys_scripts(terminal)
    assert 'com.shop' in terminal.run('starling realm list --authid admin --secret-file password')
    assert 'not_authorized' in terminal.run('! starling call bondy.realm.list --realm com.leapsight.bondy 2>&1')


# --- docs/logins.md


@pytest.mark.long
def test_a_device_gets_a_secret(terminal):
    start(terminal)
    *_, added = terminal.type(find('docs/logins.md', 'sh', 'starling user secret').text)
    assert 'pump1' in added


# --- docs/mqtt-sessions.md


@pytest.mark.long
def test_an_offline_device_gets_its_message(terminal):
    assert is_free(1883), 'an MQTT broker runs here already: the page needs its port'
    first, offline, returned, manage = [each.text for each in all_snippets() if each.page == 'docs/mqtt-sessions.md' and each.language == 'sh']
    start(terminal, first.strip())
    *_, listed = terminal.type(offline)
    assert listed.splitlines()[1].split()[1:4] == ['pump1', '-', 'no']
    assert terminal.run(returned).strip() == '1200'
    details, *_ = terminal.type(manage)
    assert 'pumps/1/#' in details
    assert 'pump1' not in terminal.run('starling mqtt session list realm1')


# --- docs/calls.md, docs/events.md, docs/tasks.md


@pytest.mark.long
def test_a_first_call_event_and_task(terminal):
    start(terminal)
    assert terminal.run(javascript(terminal, find('docs/calls.md', 'js').text)) == '36\nshop.error.no_such_item\n'
    terminal.start(javascript(terminal, find('docs/events.md', 'js').text), until='desk.billing.opened Wrong invoice')
    terminal.run(find('docs/tasks.md', 'sh').text)
    assert terminal.run(javascript(terminal, find('docs/tasks.md', 'js').text)) == 'sent to ada@example.com\n'


@pytest.mark.long
def test_a_history_is_set(terminal):
    start(terminal)
    *_, listed = terminal.type(find('docs/events.md', 'sh').text)
    headings, *rows = listed.splitlines()
    assert headings.startswith('URI') and any(row.startswith('com.example.log') for row in rows)


# --- docs/security.md, docs/logins.md


@pytest.mark.long
def test_teams_are_kept_apart(terminal):
    start(terminal)
    (terminal.home / 'desk.yaml').write_text(find('docs/security.md', 'yaml', 'realms:').text, encoding='utf-8')
    *_, explained = terminal.type(find('docs/security.md', 'sh').text)
    assert 'not_granted' in explained
    printed = terminal.run(javascript(terminal, find('docs/security.md', 'js').text))
    assert printed.splitlines() == ['opened by ada', 'app.error.not_in_team']


def test_logins(terminal):
    start_configured(terminal, find('docs/logins.md', 'yaml', 'realms:\n  - uri: com.example\n    authmethods: [wampcra').text)
    program = find('docs/logins.md', 'js').text
    assert 'logged in as ann' in terminal.run(javascript(terminal, program))
    assert 'logged in as ann' in terminal.run(python(terminal, find('docs/logins.md', 'python', 'from autobahn.twisted.component import Component, run\n\n').text))

    script, = re.findall('<script src=.*</script>', find('docs/other-clients.md', 'html').text)
    in_a_page = program.removeprefix("const autobahn = require('autobahn');\n")
    assert in_a_page != program
    assert open_page(terminal, f'{script}<script>{in_a_page}</script>', 'console') == 'logged in as ann\n'


@pytest.mark.parametrize('number,method', enumerate(['ticket', 'wampcra']))
@pytest.mark.long
def test_logins_that_a_procedure_decides_on(number, method, terminal):
    configuration = find('docs/logins.md', 'yaml', 'realms:\n  - uri: com.example\n    authmethods: [ticket]').text
    start_configured(terminal, configuration.replace('[ticket]', f'[{method}]').replace('authmethod: ticket', f'authmethod: {method}') + '''
    grants: [{permissions: [wamp.publish], roles: [staff], uri: "*"}]
  - {uri: com.example.auth, security_enabled: false}
''')
    services = [each.text for each in all_snippets() if each.page == 'docs/logins.md' and '@component.register' in each.text]
    terminal.start(python(terminal, services[number]))
    (terminal.home / 'secret').write_text('open sesame\n', encoding='utf-8')
    terminal.run(f'until starling publish com.example.news hello --acknowledge --realm com.example --authid ann --authmethod {method} --secret-file secret; do sleep 0.1; done')


# --- docs/agents.md


def ask_as_agent(method, **params):
    """One request of an agent, as the version 2026-07-28 of its protocol has them."""
    meta = {'io.modelcontextprotocol/protocolVersion': '2026-07-28', 'io.modelcontextprotocol/clientCapabilities': {}}
    request = {'jsonrpc': '2.0', 'id': 1, 'method': method, 'params': {**params, '_meta': meta}}
    headers = {'MCP-Protocol-Version': '2026-07-28', 'Mcp-Method': method, 'Mcp-Name': params.get('name', '')}
    with urllib.request.urlopen(urllib.request.Request(
            'http://localhost:18080/mcp/realm1', json.dumps(request).encode(), headers), timeout=60) as answer:
        return json.load(answer)['result']


@pytest.mark.long
def test_procedures_are_tools_of_agents(terminal):
    start(terminal)
    terminal.start(javascript(terminal, find('docs/agents.md', 'js').text), until='registered')
    terminal.start(python(terminal, find('docs/agents.md', 'python').text), until='described')

    assert [tool['name'] for tool in ask_as_agent('tools/list')['tools']] == ['com_shop_find_orders', 'com_shop_greet']
    found = ask_as_agent('tools/call', name='com_shop_find_orders', arguments={'customer': 'Eve'})
    assert json.loads(found['content'][0]['text']) == [{'customer': 'Eve', 'total': 12.5}]
    assert ask_as_agent('tools/call', name='com_shop_greet', arguments={'customer': 'Eve'})['content'][0]['text'] == 'EVE'


@pytest.mark.parametrize('node,first_lines', [('node', ''), (OLDER_NODE, find('docs/other-clients.md', 'js').text)], ids=['newer', 'older'])
@pytest.mark.long
def test_a_program_in_javascript_outlives_its_router(node, first_lines, terminal):
    router = start(terminal)
    terminal.start(javascript(terminal, first_lines + find('docs/agents.md', 'js').text, node), until='registered')

    terminal.stop(router)
    start(terminal)
    assert '"customer":"Eve"' in terminal.run("until starling call com.shop.find_orders --kwarg customer=Eve; do sleep 0.1; done")


# --- docs/kafka.md


def start_broker(terminal):
    """Starts a broker of Kafka, whose class path the build leaves, and returns its port."""
    port, controller = free_ports(2)
    terminal.start(' '.join(kafka_broker.prepare(terminal.home, port, controller)))
    terminal.run(f'until kcat -L -b localhost:{port}; do sleep 0.2; done')
    return port


@pytest.mark.long
def test_rules_for_kafka(terminal):
    port = start_broker(terminal)

    def here(language, beginning):
        return find('docs/kafka.md', language, beginning).text.replace('localhost:9092', f'localhost:{port}')

    start(terminal, here('sh', 'starling start').strip())
    (terminal.home / 'shop.json').write_text(here('json', '{'), encoding='utf-8')
    load, *commands, read, write = here('sh', 'starling kafka load').splitlines()
    terminal.type('\n'.join([load, *commands]))
    assert terminal.run(f'until {read}; do sleep 0.2; done') == 'ann {"customer":"ann","price":12}\n'
    terminal.run(write)
    terminal.expect(terminal.home / 'output-2', '"args":[{"tea":3}]')


# --- docs/cluster.md


@pytest.mark.long
def test_cluster(terminal):
    nodes = find('docs/cluster.md', 'sh', 'starling start').text.splitlines()
    start(terminal, nodes[0])
    for line in nodes[1:]:
        terminal.start(line, until=READY)
    register, call = find('docs/cluster.md', 'sh', 'starling register').text.splitlines()
    terminal.start(register.removesuffix(' &'), until='{"registered"')
    answer = terminal.run(f'until {call}; do sleep 0.1; done')
    assert json.loads(answer)['args'] == [2, 3]


# --- configurations


def configuration(snippet):
    """A configuration that has the snippet where it belongs."""
    text = snippet.text.replace('"..."', '"q83vEjRWeJCrze8SNFZ4kKvN7xI0VniQq83vEjRWeJA="')
    if text.startswith('password:'):
        return 'realms:\n  - uri: com.example\n    users:\n      - username: ann\n' + textwrap.indent(text, ' ' * 8)
    if text.startswith('grants:'):
        return 'realms:\n  - uri: com.example\n    groups: [{name: staff}]\n' + textwrap.indent(text, ' ' * 4)
    return text


RABBITMQ_RULE = find('docs/rabbitmq.md', 'yaml', 'name: orders')  # not a configuration; the suite rabbitmq loads it
MQTT_RULE = find('docs/mqtt-bridge.md', 'yaml', 'name: legacy')  # not a configuration; the suite mqtt-bridge loads it
CALL_POLICY = find('docs/call-policies.md', 'yaml', 'name:')  # not a configuration; test_a_drained_callee_is_replaced loads it
CONFIGURATIONS = [each for each in all_snippets() if each.language == 'yaml' and each not in (RABBITMQ_RULE, MQTT_RULE, CALL_POLICY)]


@pytest.fixture(scope='module')
def checked():
    """The output of `starling config check` for all configurations, with the files that they name. The first invalid one ends it."""
    with contextlib.closing(Terminal()) as terminal:
        terminal.run(find('docs/tls.md', 'sh', 'openssl').text)
        conf = terminal.home / 'conf'
        conf.mkdir()
        (conf / 'security_config.json').write_text('[{"uri": "com.example"}]', encoding='utf-8')
        terminal.run('cp certificate.pem conf/node.crt && cp key.pem conf/node.key && cp certificate.pem conf/clients-ca.pem')
        terminal.run(find('docs/backups.md', 'sh').text.replace('/etc/starling', str(conf)))
        terminal.run('(umask 077 && openssl rand -base64 32 > conf/cluster-secret)')
        for number, snippet in enumerate(CONFIGURATIONS):
            (terminal.home / f'{number}.yaml').write_text(configuration(snippet).replace('/etc/starling', str(conf)), encoding='utf-8')
        return terminal.run("printf 'config check %s\\n' *.yaml | starling - 2>&1 || true")


@pytest.mark.parametrize('number', range(len(CONFIGURATIONS)), ids=map(str, CONFIGURATIONS))
def test_configuration(number, checked):
    assert f'{number}.yaml: ok' in checked.splitlines(), checked


# --- docs/durable-events.md


@pytest.mark.long
def test_a_client_gets_what_it_missed(terminal):
    page = find('docs/durable-events.md', 'yaml').text
    start_configured(terminal, page)
    terminal.run('starling publish com.shop.orders 7 --acknowledge --realm shop')
    terminal.start(javascript(terminal, find('docs/durable-events.md', 'js').text), until='order 7')
    terminal.start(python(terminal, find('docs/other-clients.md', 'python').text), until='order 7')


# --- docs/monitoring.md


@pytest.mark.long
def test_a_trace_goes_from_javascript_to_python(terminal):
    start(terminal)
    service = terminal.start(python(terminal, find('docs/monitoring.md', 'python').text))
    terminal.run('until starling call com.example.price coffee; do sleep 0.1; done')
    program = find('docs/monitoring.md', 'js').text
    assert terminal.run(javascript(terminal, program)).startswith('3\n')
    terminal.expect(service, 'tea is asked for by ' + re.search("'(00-.*)'", program)[1])


# --- docs/live-state.md


@pytest.mark.long
def test_a_map_reports_its_own_write_and_removal(terminal):
    start(terminal)
    output = terminal.run(javascript(terminal, find('docs/live-state.md', 'js').text))
    assert output.splitlines() == ['board.cards.1 Buy milk', 'board.cards.1 removed']


# --- docs/presence.md


@pytest.mark.long
def test_two_members_of_a_room_see_each_other(terminal):
    start(terminal)
    program = javascript(terminal, find('docs/presence.md', 'js').text)
    watcher = terminal.start(program, until='present: Ada')
    terminal.start(program, until='present: Ada, Ada')
    terminal.expect(watcher, 'present: Ada, Ada')


# --- docs/consumers.md


@pytest.mark.long
def test_an_order_waits_for_a_worker(terminal):
    start(terminal)
    terminal.run(find('docs/consumers.md', 'sh', 'starling history set realm1 com.shop.orders').text)
    terminal.run('starling publish com.shop.orders 7 --acknowledge')
    terminal.start(javascript(terminal, find('docs/consumers.md', 'js').text), until='bill order 7')


@pytest.mark.long
def test_a_failed_order_is_noticed_found_and_replayed(terminal):
    start(terminal)
    terminal.run(find('docs/consumers.md', 'sh', 'starling history set realm1 com.shop.failed').text)
    terminal.run('starling publish com.shop.orders 7 --acknowledge')
    worker = terminal.start("starling register com.billing.on_order --exec 'test -e printer-ready && touch billed'")
    terminal.run('until starling alarm list | grep consumer_dead_letters; do sleep 1; done')
    assert 'starling.error.command_failed' in terminal.run('starling consumer dead-letters list realm1 billing --json')
    assert terminal.run('touch printer-ready; starling consumer dead-letters replay realm1 billing --all').split() == ['replayed', '1']
    terminal.run('until test -e billed; do sleep 0.1; done')
    terminal.stop(worker)


# --- docs/call-policies.md


@pytest.mark.long
def test_a_drained_callee_is_replaced(terminal):
    start(terminal)
    (terminal.home / 'orders.yaml').write_text(CALL_POLICY.text, encoding='utf-8')
    terminal.run(find('docs/call-policies.md', 'sh', 'starling policy').text)
    terminal.start("starling register com.shop.orders.place --exec 'echo 1'", until='{"registered"')
    [session] = json.loads(terminal.run('starling session list realm1 --json'))
    drain = find('docs/call-policies.md', 'sh', 'starling session').text.replace('8123', str(session['session']))
    assert terminal.run(drain).split() == ['drained', 'yes', 'open', 'invocations', '0']
    terminal.start("starling register com.shop.orders.place --exec 'echo 2'", until='{"registered"')
    assert json.loads(terminal.run('starling call com.shop.orders.place'))['args'] == [2]


def test_every_snippet_is_tried():
    """TlsPageTest has those of docs/tls.md, EdgePageTest and test_edge_page.py those of docs/edge.md, JavaClientPageTest those in Java and XML.

    clients/python/tests/test_manual.py has those of docs/python-client.md, and the Python of calls.md, consumers.md, events.md and tasks.md.
    clients/typescript/test/package.test.js has those of docs/typescript-client.md.
    """
    tried = collections.Counter({
        ('README.md', 'sh'): 4, ('README.md', 'js'): 1, ('docs/cli.md', 'sh'): 3, ('docs/administration.md', 'sh'): 3, ('docs/operations.md', 'sh'): 1,
        ('docs/other-clients.md', 'html'): 1, ('docs/other-clients.md', 'js'): 1, ('docs/logins.md', 'js'): 1, ('docs/logins.md', 'python'): 3, ('docs/cluster.md', 'sh'): 2, ('docs/backups.md', 'sh'): 1,
        ('docs/events.md', 'sh'): 1, ('docs/tls.md', 'sh'): 2, ('docs/tls.md', 'nginx'): 1, ('docs/agents.md', 'js'): 1, ('docs/agents.md', 'python'): 1,
        ('docs/calls.md', 'js'): 1, ('docs/calls.md', 'python'): 1, ('docs/events.md', 'js'): 1, ('docs/events.md', 'python'): 1,
        ('docs/tasks.md', 'sh'): 1, ('docs/tasks.md', 'js'): 1, ('docs/tasks.md', 'python'): 1,
        ('docs/consumers.md', 'sh'): 2, ('docs/consumers.md', 'js'): 1, ('docs/consumers.md', 'python'): 1,
        ('docs/kafka.md', 'sh'): 2, ('docs/kafka.md', 'json'): 1, ('docs/durable-events.md', 'js'): 1, ('docs/other-clients.md', 'python'): 1, ('docs/monitoring.md', 'js'): 1, ('docs/monitoring.md', 'python'): 1,
        ('docs/mqtt-sessions.md', 'sh'): 4, ('docs/logins.md', 'sh'): 1, ('docs/security.md', 'sh'): 1, ('docs/security.md', 'js'): 1, ('docs/python-client.md', 'python'): 7, ('docs/presence.md', 'js'): 1,
        ('docs/typescript-client.md', 'ts'): 6, ('docs/typescript-client.md', 'tsx'): 2, ('docs/migration.md', 'sh'): 3, ('docs/migration.md', 'json'): 1,
        ('docs/call-policies.md', 'sh'): 2, ('docs/live-state.md', 'js'): 1, ('docs/postgres.md', 'sh'): 2, ('docs/mqtt-bridge.md', 'sh'): 2,
        ('docs/graphql.md', 'graphql'): 2, ('docs/graphql.md', 'sh'): 2, ('docs/graphql.md', 'js'): 3,
        ('docs/rabbitmq.md', 'sh'): 2, ('docs/rabbitmq.md', 'python'): 1, ('docs/edge.md', 'json'): 2, ('docs/edge.md', 'sh'): 3, ('docs/mqtt.md', 'sh'): 4, ('docs/mqtt.md', 'js'): 1, ('docs/mqtt.md', 'python'): 1})
    found = collections.Counter((each.page, each.language) for each in all_snippets() if each.language not in ('yaml', 'java', 'xml'))
    assert found == tried, 'a snippet without a test'
