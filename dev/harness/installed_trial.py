"""The trial that every installed form of Starling must pass: non-ASCII text in an argument, a variable, a file name and a password.

Give the node the `variables` of a folder that `write_files` has filled, and then call `run_trial`.
"""

import dataclasses
import json
import pathlib
import subprocess
import urllib.parse
from collections.abc import Callable, Sequence

from harness.polling import until

DEADLINE = 600
USER, PASSWORD, FILE, TEXT = 'jürgen', 'пароль-для-входа', 'größe.txt', 'Grüße 20 € 🐦'

Command = Sequence[str | pathlib.Path]


@dataclasses.dataclass(frozen=True)
class InstalledNode:
    starling: Callable[[str], Command]
    """Returns the command `starling`, with one more environment variable in the form NAME=VALUE."""
    folder: str
    """The path of the trial's files, as the node and the command see it."""
    address: str = '127.0.0.1:18080'
    in_network: Command = ()
    """A prefix that runs a program of this machine in the node's network."""

    @staticmethod
    def in_container(name: str, folder: str) -> 'InstalledNode':
        pid = _run('podman', 'inspect', '--format={{.State.Pid}}', name).strip()
        return InstalledNode(
            lambda variable: ['podman', 'exec', '--env', variable, name, 'starling'], folder, in_network=['nsenter', '--net', f'--target={pid}'])


def write_files(parent: pathlib.Path) -> pathlib.Path:
    """Returns a new folder that every user can read."""
    folder = parent / 'übung'
    folder.mkdir()
    (folder / FILE).write_text(PASSWORD, encoding='utf-8')
    folder.chmod(0o755)
    (folder / FILE).chmod(0o644)
    return folder


def variables(folder: str) -> dict[str, str]:
    realm = {
        'uri': 'trial',
        'sources': [{'usernames': 'all', 'authmethod': 'password'}],
        'users': [{'username': USER, 'password': PASSWORD}],
        'grants': [{'roles': [USER], 'permissions': ['wamp.register', 'wamp.call'], 'uri': 'trial.echo'}],
    }
    files = {'path': '/web', 'directory': folder}
    return {'STARLING__REALMS': json.dumps([realm], ensure_ascii=False), 'STARLING__GATEWAY__FILES': json.dumps([files], ensure_ascii=False)}


def _run(*command: str | pathlib.Path) -> str:
    ended = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, encoding='utf-8', timeout=DEADLINE, check=False)
    assert ended.returncode == 0, f'{command}\n{ended.stdout}{ended.stderr}'
    return ended.stdout


def run_trial(node: InstalledNode) -> None:
    """The caller reads its password from a file, so text that all variables or arguments garble in the same way still fails."""
    curl = [*node.in_network, 'curl', '--silent', '--show-error']
    until(lambda: subprocess.run([*curl, node.address], capture_output=True, check=False).returncode == 0, 'a listening node', DEADLINE, pause=1)
    assert _run(*curl, '--fail', f'http://{node.address}/web/{urllib.parse.quote(FILE)}') == PASSWORD

    login = [f'--url=ws://{node.address}/ws', '--realm=trial', '--timeout=2m']
    register = [*node.starling(f'STARLING_AUTHID={USER}'), 'register', 'trial.echo', '--echo', f'--secret={PASSWORD}', *login]
    with subprocess.Popen(register, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding='utf-8') as callee:
        try:
            assert callee.stdout
            printed = ''
            while '"registered"' not in printed:
                line = callee.stdout.readline()
                assert line, f'the callee has exited:\n{printed}'
                printed += line
            result = _run(*node.starling(f'STARLING_SECRET_FILE={node.folder}/{FILE}'), 'call', 'trial.echo', TEXT, f'--authid={USER}', *login)
        finally:
            callee.terminate()
    assert json.loads(result)['args'] == [TEXT]
