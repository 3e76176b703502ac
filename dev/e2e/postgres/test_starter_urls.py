"""A starter project reads DATABASE_URL from .env, and its three services treat it as psql does."""

import itertools
import os
import pathlib
import shutil
import subprocess

import pytest

from e2e.postgres.database import OWNER, PASSWORD, PROGRAMS, Database
from harness.node import COMMAND
from harness.toolchain import jdk

ROOT = pathlib.Path(__file__).parents[3]
HOME = COMMAND.parents[1]
STARTER = HOME / 'starter'
PROBES = pathlib.Path(__file__).parent / 'starter'
PYTHON = ROOT / 'dev/e2e/target/python-starter/bin/python'
QUERY = "SELECT CASE WHEN ssl THEN 'tls' ELSE 'plain' END AS result FROM pg_stat_ssl WHERE pid = pg_backend_pid()"
MODES = ['', 'disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full']
HBA = """\
host all admin 127.0.0.1/32 scram-sha-256
hostssl all only_tls 127.0.0.1/32 scram-sha-256
hostnossl all only_plain 127.0.0.1/32 scram-sha-256
"""


class HostedDatabase(Database):
    """The authority `right` has issued the certificate for localhost, and `wrong` has not."""

    def _create(self):
        super()._create()
        (self.directory / 'hba').write_text(HBA, encoding='utf-8')
        request = 'openssl req -x509 -newkey rsa:2048 -nodes'
        for options in ('-subj /CN=right -keyout right.key -out right.pem', '-subj /CN=wrong -keyout wrong.key -out wrong.pem',
                        '-subj /CN=localhost -keyout data/server.key -out data/server.crt -CA right.pem -CAkey right.key '
                        '-addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE'):
            subprocess.run(f'{request} {options}'.split(), cwd=self.directory, capture_output=True, check=True, **OWNER)

    def url_with(self, query, user='admin', host='localhost'):
        return f'postgresql://{user}:{PASSWORD}@{host}:{self.port}/postgres?{query}'


@pytest.fixture(scope='module')
def hosted():
    with HostedDatabase() as database:
        database.sql(f"CREATE USER only_tls PASSWORD '{PASSWORD}'; CREATE USER only_plain PASSWORD '{PASSWORD}'")
        yield database


@pytest.fixture(scope='module')
def without_tls():
    with HostedDatabase(tls=False) as database:
        yield database


def run(command, folder, **variables):
    environment = {'PATH': os.environ['PATH'], 'HOME': str(folder), 'QUERY': QUERY, **variables}
    return subprocess.check_output(command, cwd=folder, env=environment, text=True, timeout=300).splitlines()


def prepare_node(folder, *files):
    (folder / 'package.json').write_text('{"type": "module"}', encoding='utf-8')
    (folder / 'node_modules').symlink_to(ROOT / 'examples/workspace/node_modules')
    for file in files:
        shutil.copy(file, folder)
    return ['node', '--import', 'tsx']


def typescript(urls, folder, authority):
    node = prepare_node(folder, PROBES / 'probe.mjs', STARTER / 'postgres/common/database-url.ts')
    return run([*node, 'probe.mjs', *urls], folder, NODE_EXTRA_CA_CERTS=authority)


def python(urls, folder, authority):
    if not PYTHON.exists():
        pytest.skip('no environment with asyncpg')
    return run([PYTHON, '-B', PROBES / 'probe.py', *urls], folder, PYTHONPATH=STARTER / 'postgres/python/service', SSL_CERT_FILE=authority)


def java(urls, folder, authority):
    (folder / 'app').mkdir()
    for file in (PROBES / 'JdbcProbe.java', STARTER / 'postgres/java/service/src/main/java/app/JdbcParameters.java'):
        shutil.copy(file, folder / 'app')
    run([jdk().with_name('keytool'), '-importcert', '-noprompt', '-keystore', 'trusted', '-storepass', 'secret', '-file', authority], folder)
    trust = ['-Djavax.net.ssl.trustStore=trusted', '-Djavax.net.ssl.trustStorePassword=secret', f'-Duser.home={folder}']
    return run([jdk(), *trust, '-cp', HOME / 'lib/postgres/*', 'app/JdbcProbe.java', *urls], folder)


def psql(url, folder):
    try:
        return run([PROGRAMS / 'psql', '-XAtc', QUERY, url], folder)[0]
    except subprocess.CalledProcessError:
        return 'refused'


each_service = pytest.mark.parametrize('service', [typescript, pytest.param(python, marks=pytest.mark.long), pytest.param(java, marks=pytest.mark.long)])


@each_service
def test_a_service_connects_as_psql_does(service, hosted, without_tls, tmp_path):
    right, wrong = (f'sslrootcert={hosted.directory}/{name}.pem' for name in ('right', 'wrong'))
    urls = []
    for mode in MODES:
        query = f'sslmode={mode}' if mode else 'connect_timeout=60'
        urls += [hosted.url_with(query, user) for user in ('admin', 'only_tls', 'only_plain')] + [without_tls.url_with(query)]
        # With an authority and optional TLS, psql can fall back to plain text. The services never do.
        user = 'admin' if mode == 'disable' else 'only_tls'
        urls += [hosted.url_with(f'{query}&{authority}', user, host) for authority, host in itertools.product((right, wrong), ('localhost', '127.0.0.1'))]

    expected = {url: psql(url, tmp_path) for url in urls}

    assert set(expected.values()) == {'tls', 'plain', 'refused'}
    assert dict(zip(urls, service(urls, tmp_path, hosted.directory / 'wrong.pem'), strict=True)) == expected


@each_service
def test_a_service_accepts_what_an_older_psql_lacks(service, hosted, tmp_path):
    expected = {
        hosted.url_with('sslrootcert=system'): 'tls',
        hosted.url_with('sslrootcert=system&sslmode=verify-full'): 'tls',
        hosted.url_with('sslrootcert=system', host='127.0.0.1'): 'refused',
        hosted.url_with('sslmode=no-verify', host='127.0.0.1'): 'tls',
        hosted.url_with(f'sslrootcert={hosted.directory}/wrong.pem'): 'refused',
    }
    assert dict(zip(expected, service(expected, tmp_path, hosted.directory / 'right.pem'), strict=True)) == expected


def test_typescript_keeps_accepting_the_urls_of_pg(hosted, tmp_path):
    queries = ['sslmode=verify-full', 'sslmode=verify-ca', 'ssl=true', 'sslmode=require&uselibpqcompat=true', 'sslmode=require&channel_binding=require']
    assert typescript(map(hosted.url_with, queries), tmp_path, hosted.directory / 'right.pem') == ['tls'] * len(queries)
