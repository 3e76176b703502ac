"""Two nodes of one cluster that serve MQTT, shared by all tests."""

import contextlib
import pathlib
import subprocess
from collections.abc import Iterator

import pytest

from harness.node import Node, run_command

CONFIG = """
cluster: {{name: mqtt, secret: a-secret-of-the-mqtt-suite-0123456789}}
security: {{realms-file: FILES/imported.yaml, pbkdf-iterations: 5000}}
listeners:
  http: {{bind: "127.0.0.1:0", mqtt: {{realm: realm1}}}}
  admin-http: {{bind: "127.0.0.1:0"}}
  raw-tcp: {{bind: "127.0.0.1:0"}}
  cluster: {{bind: "127.0.0.1:0"}}
  mqtt: {{bind: "127.0.0.1:0", realm: realm1}}
  fleet: {{type: mqtt, bind: "127.0.0.1:0", realm: fleet}}
  logins: {{type: mqtt, bind: "127.0.0.1:0", realm: logins}}
  sessions: {{type: mqtt, bind: "127.0.0.1:0", realm: sessions}}
  certified:
    type: mqtt
    bind: "127.0.0.1:0"
    realm: certified
    tls: {{certificate: FILES/pump1.pem, key: FILES/pump1.key, client-auth: required, trust: FILES/pump1.pem}}
  devices:
    type: mqtt
    bind: "127.0.0.1:0"
    realm: certified
    tls:
      certificate: FILES/pump1.pem
      key: FILES/pump1.key
      client-auth: required
      trust: FILES/ca.pem
      revocation-list: FILES/revoked.crl
      reload-interval: 1s
realms:
  - uri: realm1
    security_enabled: false
    event_history: [{{uri: orders.new, durable: true}}]
  - uri: certified
    authmethods: [tls]
    users: [{{username: pump1}}]
    groups: [{{name: devices}}]
    sources:
      - {{usernames: all, authmethod: tls, listener: certified}}
      - {{usernames: all, authmethod: tls, listener: devices, role: devices}}
    grants: [{{permissions: [wamp.publish, wamp.subscribe], roles: [all], resources: [{{uri: "devices.{{authid}}.", match: prefix}}]}}]
"""

ACL = 'pattern devices/%u/#\npattern write status/%c\npattern site/+/%u/#\npattern deny site/+/%u/secret/#\nuser gateway\ntopic write site/#\n'
AUTHORITY = '[ca]\ndefault_ca = own\n[own]\ndatabase = index\ncertificate = ca.pem\nprivate_key = ca.key\ndefault_md = sha256\ndefault_crl_days = 2\n'
NEW_KEY = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'


@pytest.fixture(scope='session')
def files(tmp_path_factory: pytest.TempPathFactory) -> pathlib.Path:
    """Certificates, an empty revocation list, and the realm `fleet` as imported from Mosquitto's files."""
    folder = tmp_path_factory.mktemp('files')
    (folder / 'ca.cnf').write_text(AUTHORITY, encoding='utf-8')
    (folder / 'index').touch()
    for command in (
        f'{NEW_KEY} -subj /CN=pump1 -addext subjectAltName=IP:127.0.0.1 -keyout pump1.key -out pump1.pem',
        f'{NEW_KEY} -subj /CN=authority -keyout ca.key -out ca.pem',
        *(f'{NEW_KEY} -subj /CN={name} -CA ca.pem -CAkey ca.key -keyout {name}.key -out {name}.pem' for name in ('valve1', 'valve2')),
        'openssl ca -config ca.cnf -gencrl -out revoked.crl',
        'mosquitto_passwd -c -b passwd pump1 first',
        'mosquitto_passwd -H sha512 -b passwd pump2 second',
        'mosquitto_passwd -b passwd gateway third',
    ):
        subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
    (folder / 'acl').write_text(ACL, encoding='utf-8')
    imported = run_command('mqtt', 'import', 'fleet', '--passwords', 'passwd', '--acl', 'acl', cwd=folder, check=True)
    (folder / 'imported.yaml').write_text(imported.stdout, encoding='utf-8')
    return folder


@pytest.fixture(scope='session')
def node(files: pathlib.Path) -> Iterator[Node]:
    with Node(CONFIG.replace('FILES', str(files)), node__name='a') as started:
        yield started


@pytest.fixture
def second_node(files: pathlib.Path, node: Node) -> Iterator[Node]:
    joins = f"['{node.ready['listeners']['cluster']}']"
    with Node(CONFIG.replace('FILES', str(files)), node__name='b', cluster__join=joins) as started:
        yield started
    # While its only other member is missing, the first node refuses persistent sessions.
    run_command('cluster', 'forget', 'b', *node.login, check=True)


@pytest.fixture
def stack() -> Iterator[contextlib.ExitStack]:
    with contextlib.ExitStack() as opened:
        yield opened
