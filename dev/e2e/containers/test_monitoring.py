"""The rules and the dashboard of docker/monitoring, with Debian's Prometheus and a node."""

import json
import re
import socket
import subprocess
import time
import urllib.parse
import urllib.request

import pytest
import yaml
from harness.node import Node
from e2e.containers.podman import DEADLINE, ROOT
from harness.polling import until
from harness.wire import http_get

MONITORING = ROOT / 'docker/monitoring'
RULES = MONITORING / 'rules/starling.yml'


def promtool(*arguments):
    done = subprocess.run(['promtool', *arguments], cwd=MONITORING, capture_output=True, text=True, timeout=DEADLINE, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_configuration_and_the_rules_are_sound():
    promtool('check', 'config', 'prometheus.yml')
    promtool('check', 'rules', 'rules/starling.yml')
    promtool('test', 'rules', 'rules/starling.test.yml')


@pytest.fixture(scope='module')
def prometheus(tmp_path_factory):
    """Asks a Prometheus that watches a node for the value of an expression.

    On a busy machine a scrape can time out, and its series are missing until the next one, so the tests poll.
    """
    folder = tmp_path_factory.mktemp('prometheus')
    with socket.create_server(('127.0.0.1', 0)) as free:
        port = free.getsockname()[1]
    # A broker that never answers is enough to have what is measured of Kafka.
    broker = socket.create_server(('127.0.0.1', 0))
    (folder / 'rules.json').write_text(json.dumps({
        'id': 'watched',
        'subscriptions': [{'match': {'realm': 'realm1', 'topic': 'com.out'}, 'action': {'topic': 'out'}}],
        'consumers': [{'topics': ['in'], 'action': {'realm': 'realm1', 'topic': 'com.in'}}]}))
    (folder / 'api.json').write_text(json.dumps({
        'id': 'watched', 'realm_uri': 'realm1',
        'versions': {'1': {'base_path': '/', 'paths': {'/now': {'get': {'action': {'type': 'wamp_call', 'procedure': 'com.now'}}}}}}}))
    with broker, Node(
            gateway__specifications=str(folder / 'api.json'), metrics__procedures='[{uri: com.now}]',
            cluster__name='watched', cluster__secret='only-for-this-one-test', listeners__cluster__bind='127.0.0.1:0',
            kafka__clients__default__brokers=f'127.0.0.1:{broker.getsockname()[1]}', kafka__rules=str(folder / 'rules.json')) as node:
        (folder / 'prometheus.yml').write_text(json.dumps({
            'global': {'scrape_interval': '500ms', 'scrape_timeout': '500ms'},
            'scrape_configs': [{'job_name': 'prod-nodes', 'static_configs': [{'targets': [node.ready['listeners']['admin-http']]}]}]}))
        process = subprocess.Popen(
            ['prometheus', f'--config.file={folder}/prometheus.yml', f'--storage.tsdb.path={folder}/data', f'--web.listen-address=127.0.0.1:{port}'],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

        def ask(expression):
            query = urllib.parse.urlencode({'query': expression})
            with urllib.request.urlopen(f'http://127.0.0.1:{port}/api/v1/query?{query}', timeout=DEADLINE) as answer:
                return json.load(answer)['data']['result']

        ask.node = node
        try:
            deadline = time.monotonic() + DEADLINE
            while True:
                try:
                    if ask('rate(starling_messages_received_total[10s])'):
                        break
                except OSError:  # It does not listen yet.
                    pass
                assert process.poll() is None and time.monotonic() < deadline, 'Prometheus does not see the node'
                time.sleep(0.2)
            yield ask
        finally:
            process.kill()
            process.wait()


@pytest.mark.parametrize('name', ['starling', 'kafka'])
def test_each_query_of_a_dashboard_has_an_answer(prometheus, name):
    dashboard = json.loads((MONITORING / f'dashboards/{name}.json').read_text())
    for panel in dashboard['panels']:
        for target in panel['targets']:
            expression = target['expr'].replace('$__rate_interval', '10s').replace('$instance', '.*').removesuffix(' > 0')
            until(lambda: prometheus(expression), f"{panel['title']}: {expression}")


@pytest.mark.parametrize('title', ['gateway', 'procedures'])
def test_each_query_of_a_row_has_an_answer_after_one_request(prometheus, title):
    http_get(prometheus.node.address('http'), '/now')
    row, = (row for row in json.loads((MONITORING / 'dashboards/features.json').read_text())['panels'] if row['title'] == title)
    for panel in row['panels']:
        expression = panel['targets'][0]['expr'].replace('$__rate_interval', '10s').replace('$instance', '.*')
        until(lambda: prometheus(expression), f"{panel['title']}: {expression}")


def test_each_metric_of_the_rules_exists(prometheus):
    used = set(re.findall(r'\b(?:starling|jvm|process)_[a-z_]+', re.sub(r'summary: .*', '', RULES.read_text())))
    for metric in used - {'starling_alarm'}:  # It is there only while something is wrong; AlarmsPageTest has its names.
        until(lambda: prometheus(metric), metric)


def test_a_node_that_dies_is_found_whatever_its_job_is_called(prometheus):
    rules = {rule['alert']: rule['expr'] for rule in yaml.safe_load(RULES.read_text())['groups'][0]['rules']}
    until(lambda: prometheus(rules['StarlingDown']) == prometheus(rules['StarlingAllDown']) == [], 'no alert')

    prometheus.node.kill()  # The last test: there is no other node.

    until(lambda: prometheus(rules['StarlingDown']) and prometheus(rules['StarlingAllDown']), 'both alerts')
