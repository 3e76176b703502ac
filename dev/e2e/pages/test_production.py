"""The cluster of docs/production.md, set up and restored as the manual says."""

import re
import shutil

import pytest

from e2e.containers.manual import example
from harness.terminal import PASSWORD, READY, Terminal, free_ports

PAGE = 'production.md'


class Machine:
    """One of the page's machines, as a folder and three ports on loopback."""

    def __init__(self, terminal: Terminal, name: str, ports: list[int]) -> None:
        self.terminal = terminal
        self.name = name
        self.http, self.admin, self.cluster = (f'127.0.0.1:{port}' for port in ports)
        self.file = terminal.home / f'{name}.yaml'
        self.data = terminal.home / name

    def localize(self, text: str) -> str:
        for pattern, local in {
            r'sudo (-u starling )?|\\\n': '',
            r'[\d.]+:18080': self.http,
            r'[\d.]+:18081': self.admin,
            r'[\d.]+:18086': self.cluster,
            'zone-a': f'zone-{self.name}',
            '/etc/starling/starling.yaml': self.file,
            '/etc/starling': self.terminal.home,
            '/var/lib/starling': self.data,
            '/var/backups/starling': f'{self.data}-backups',
        }.items():
            text = re.sub(pattern, str(local), text)
        return text

    def start(self, configuration: str, options: str = '') -> None:
        self.file.write_text(self.localize(configuration), encoding='utf-8')
        self.output = self.terminal.start(f'starling start --config {self.file} --data-dir {self.data} {options}', until=READY)

    def join(self, configuration: str) -> None:
        self.start(configuration, f'--set node.name={self.name}')

    def await_ready(self) -> None:
        self.terminal.run(f'until curl --silent --fail http://{self.admin}/ready; do sleep 0.2; done')

    def publish(self) -> None:
        self.terminal.run(f'until starling publish com.shop.orders 7 --acknowledge --url ws://{self.http}/ws '
                          '--realm com.shop --authid orders --secret-file password; do sleep 0.2; done')

    def stop(self) -> None:
        self.terminal.stop(self.output)


@pytest.mark.long
def test_three_nodes_are_set_up_and_restored(terminal: Terminal) -> None:
    ports = free_ports(9)
    machines = [Machine(terminal, name, ports[index::3]) for index, name in enumerate('abc')]
    first, _, last = machines
    addresses = ', '.join(machine.cluster for machine in machines)
    configuration = re.sub('join: .*', f'join: [{addresses}]', example(PAGE, 'name: prod'))

    terminal.run(example(PAGE, 'openssl rand'))
    for machine in machines:
        # The package starts each node on its own, before the operator configures it.
        machine.start('listeners: {http: {bind: 127.0.0.1:18080}, admin-http: {bind: 127.0.0.1:18081}, raw-tcp: {enabled: false}}')
        machine.stop()
        machine.join(configuration)
    for machine in machines:
        machine.await_ready()
    (terminal.home / 'password').write_bytes(PASSWORD)
    commands = example(PAGE, 'context save').replace('--authid root', '--authid root --secret-file password')
    *_, status = terminal.type(first.localize(commands))
    assert '3 nodes, 3 up' in status

    terminal.run('starling history set com.shop com.shop.orders --durable')
    first.publish()
    assert 'no_such_realm' in terminal.run(f'! starling status --url ws://{first.http}/ws --authid root --secret-file password 2>&1')
    terminal.type(example('backups.md', 'backup status nightly'))
    for machine in machines:
        machine.stop()
        shutil.rmtree(machine.data)
    load, = (line for line in first.localize(example('backups.md', 'systemctl stop')).splitlines() if 'backup load' in line)
    terminal.run(load)
    for machine in machines:
        machine.join(configuration)
    for machine in machines:
        machine.await_ready()

    assert '[7]' in terminal.run('starling history read com.shop com.shop.orders')
    first.stop()
    last.publish()
