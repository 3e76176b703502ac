"""A private PostgreSQL with a PgBouncer, on loopback, from Debian's programs."""

import contextlib
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
from typing import Any, Self

from harness.node import run_command
from harness.polling import until
from harness.terminal import free_ports

PROGRAMS = max(pathlib.Path('/usr/lib/postgresql').glob('*/bin/initdb')).parent
PASSWORD = 'open-sesame'
# Both servers refuse to run as root.
OWNER: dict[str, Any] = {'user': 'nobody', 'group': 'nogroup', 'extra_groups': []} if os.getuid() == 0 else {}
HBA = """\
hostssl all localhost 127.0.0.1/32 cert
hostssl all trusted 127.0.0.1/32 trust
host all admin 127.0.0.1/32 scram-sha-256
"""
POOL = """\
[databases]
postgres = host=127.0.0.1 port={port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {pool_port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = users
pool_mode = transaction
server_reset_query_always = 1
server_login_retry = 1
"""


class Database:
    """The user `admin` has a password, and `trusted` needs none. The user `localhost` logs in with the server's own certificate."""

    def __init__(self, *, tls: bool = True) -> None:
        self.tls = tls
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix='starling-postgres-', dir='/tmp'))
        self.port, self.pool_port = free_ports(2)
        self.url = f'postgresql://admin:{PASSWORD}@127.0.0.1:{self.port}/postgres'
        self.pool_url = self.url.replace(str(self.port), str(self.pool_port))
        self.processes: list[subprocess.Popen[bytes]] = []
        self.schema = run_command('postgres', 'schema').stdout

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as on_failure:
            on_failure.push(self)
            self._create()
            self.start()
            self._spawn('/usr/sbin/pgbouncer --quiet pool.ini')
            self.sql('CREATE USER localhost SUPERUSER; CREATE USER trusted SUPERUSER')
            on_failure.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.send_signal(signal.SIGINT)
        for process in self.processes:
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(30)
            process.kill()
        shutil.rmtree(self.directory)

    def _create(self) -> None:
        if OWNER:
            shutil.chown(self.directory, OWNER['user'])
        files = {'password': PASSWORD, 'users': f'"admin" "{PASSWORD}"\n', 'hba': HBA, 'pool.ini': POOL.format(port=self.port, pool_port=self.pool_port)}
        for name, text in files.items():
            (self.directory / name).write_text(text, encoding='utf-8')
            (self.directory / name).chmod(0o644)
        for command in (f'{PROGRAMS}/initdb data --username admin --pwfile password --auth scram-sha-256 --encoding UTF8 --no-locale --no-sync',
                        'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout data/server.key -out data/server.crt'):
            assert self._spawn(command).wait() == 0, self.log()

    def _spawn(self, command: str) -> subprocess.Popen[bytes]:
        with open(self.directory / 'log', 'ab') as log:
            self.processes.append(subprocess.Popen(command.split(), cwd=self.directory, env={'PATH': os.defpath}, stdout=log, stderr=log, **OWNER))
        return self.processes[-1]

    def log(self) -> str:
        return (self.directory / 'log').read_text(encoding='utf-8')

    def start(self) -> None:
        command = f'{PROGRAMS}/postgres -D data -h 127.0.0.1 -p {self.port} --unix_socket_directories= --hba_file=hba --ssl={self.tls} --ssl_ca_file=server.crt'
        self.server = self._spawn(command)

        def is_ready() -> bool:
            if self.server.poll() is not None:  # The killed server's processes still had its shared memory.
                self.server = self._spawn(command)
            return subprocess.run([PROGRAMS / 'pg_isready', '-qd', self.url], check=False).returncode == 0
        until(is_ready, self.log)

    def kill(self) -> None:
        """Kills the server and its sessions."""
        sessions = self.sql('SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid()')
        self.server.kill()
        for pid in sessions:
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(pid), signal.SIGKILL)
        self.server.wait()

    def sql(self, statements: str) -> list[str]:
        return subprocess.check_output([PROGRAMS / 'psql', '-XAtq', '-c', statements, self.url], text=True).splitlines()

    def create_outbox(self, table: str) -> None:
        self.sql(self.schema.replace('starling_outbox', table))

    def is_empty(self, table: str) -> bool:
        return self.sql(f'SELECT max(id) FROM {table}') == ['']

    def pgbench(self, script: str, options: str) -> subprocess.Popen[bytes]:
        file = self.directory / f'{len(self.processes)}.sql'
        file.write_text(script, encoding='utf-8')
        file.chmod(0o644)
        return self._spawn(f'{PROGRAMS}/pgbench --no-vacuum --protocol prepared --file {file} {options} {self.url}?sslmode=disable')
