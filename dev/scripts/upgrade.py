"""Upgrades a lone node with its data and configuration, and takes it back by a backup made before.

    dev/run upgrade OLD_TREE NEW_TREE

A tree is what the build leaves in distribution/target/starling, or an unpacked archive. After each step users, rights, tickets and keys
have to be as before: the script ends with 1 when anything differs.
"""

import json
import pathlib
import shutil
import sys

from harness.node import Node, run_command

DEADLINE = 300  # The machine may be busy.
Node.startup_deadline = DEADLINE
# A node cuts off who is slow to log in, as clients are on a busy machine.
LOST, TRIALS = 'wamp.error.network_failure', 5
REALM = 'com.example.shop'
PASSWORD = 'open sesame'
CONFIGURED = """realms:
  - uri: com.example.configured
    authmethods: [wampcra]
    users: [{{username: ann, password: "open sesame"}}]
    sources: [{{usernames: all, authmethod: wampcra}}]
    grants: [{{permissions: [wamp.publish], roles: all, resources: [{{uri: com.example., match: prefix}}]}}]
"""


def document(key):
    """A realm with something of all that there is."""
    methods = ['wampcra', 'ticket', 'cryptosign']
    return {
        'uri': REALM, 'description': 'The shop', 'authmethods': methods,
        'groups': [{'name': 'people'}, {'name': 'staff', 'groups': ['people']}],
        'users': [{'username': 'ann', 'password': PASSWORD, 'groups': ['staff'], 'meta': {'floor': 3}},
                  {'username': 'bob', 'authorized_keys': [key]}],
        'sources': [{'usernames': 'all', 'authmethod': method} for method in methods],
        'grants': [{'permissions': ['wamp.publish', 'wamp.call'], 'roles': ['people'], 'resources': [{'uri': 'com.example.', 'match': 'prefix'}, {'uri': 'starling.ticket.', 'match': 'prefix'}]},
                   {'permissions': ['starling.issue'], 'roles': ['people'], 'resources': [{'uri': 'starling.ticket.scope.', 'match': 'prefix'}]}],
    }


class UpgradedNode(Node):
    """A node whose program can be replaced while it is stopped."""

    def __init__(self, tree):
        written = (tree / 'conf/starling.yaml').read_text(encoding='utf-8')
        super().__init__(written.replace('{', '{{').replace('}', '}}').replace('\nrealms: []\n', '\n', 1) + CONFIGURED)
        self.settings = {f'listeners.{name}.bind': '127.0.0.1:0' for name in ('http', 'admin-http', 'raw-tcp')}
        self.command = tree / 'bin/starling'

    def file(self, name, text):
        path = self.directory / name
        path.write_text(text, encoding='utf-8')
        return path

    def run(self, *arguments, check=True):
        """Runs a command of the node's version."""
        slowly = [f'--timeout={DEADLINE}s'] if '--url' in arguments else []
        ended = run_command(*arguments, *slowly, command=self.command, cwd=self.directory, deadline=DEADLINE)
        if check and ended.returncode:
            raise AssertionError(f'{arguments}: {ended.returncode}\n{ended.stdout}{ended.stderr}')
        return ended.stdout if check else ended

    def stop(self):
        assert super().stop(DEADLINE) == 0, self.log()


def publishes(node, method, secret, *options, realm=REALM):
    """Whether a user can log in and publish; what the node answers when they cannot."""
    answer = LOST
    for _ in range(TRIALS):
        ended = node.run('publish', '--acknowledge', '--url', node.url, '--realm', realm, '--authmethod', method, '--secret-file', secret, *options,
                         'com.example.news', '1', check=False)
        answer = json.loads(ended.stderr.splitlines()[-1])['error'] if ended.returncode else True
        if answer != LOST:
            break
    return answer


def observe(node, secrets):
    """What has to stay as it is."""
    ann = ('--authid', 'ann')
    realm, = json.loads(node.administer('export', REALM, '--secrets', '--json'))
    realm['grants'].sort(key=lambda grant: json.dumps(grant, sort_keys=True))
    return {
        'realm': realm,
        'keys': json.loads(node.administer('key', 'jwks', REALM, '--json')),
        'tickets': json.loads(node.administer('ticket', 'list', REALM, 'ann', '--json')),
        'by password': publishes(node, 'wampcra', secrets['password'], *ann),
        'by ticket': publishes(node, 'ticket', secrets['ticket'], *ann),
        'by revoked ticket': publishes(node, 'ticket', secrets['revoked'], *ann),
        'by key, without the right': publishes(node, 'cryptosign', secrets['key'], '--authid', 'bob'),
        'in the configured realm': publishes(node, 'wampcra', secrets['password'], *ann, realm='com.example.configured'),
    }


def differences(before, after, path=''):
    """What was there and is not as it was; newer versions may tell more."""
    if isinstance(before, dict) and isinstance(after, dict):
        return [each for key, value in before.items() for each in differences(value, after.get(key), f'{path}/{key}')]
    if isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        return [each for number, value in enumerate(before) for each in differences(value, after[number], f'{path}/{number}')]
    return [] if before == after else [f'{path}: {before!r} has become {after!r}']


def compare(step, before, after):
    found = differences(before, after)
    assert not found, f'{step}: ' + '\n'.join(found)
    print(f'{step}: all is as it was', flush=True)


def prepare(node, new):
    """Fills the node, and returns files with the secrets of its users."""
    secrets = {'password': node.file('password', PASSWORD), 'key': node.directory / 'key'}
    public = run_command('keygen', secrets['key'], command=new / 'bin/starling', deadline=DEADLINE, check=True).stdout
    node.administer('apply', node.file('shop.json', json.dumps(document(public.strip()))))
    for name in ('ticket', 'revoked'):
        issued = node.run('ticket', 'issue', '--json', '--url', node.url, '--as-realm', REALM, '--device', name, '--authid', 'ann',
                          '--secret-file', secrets['password'])
        secrets[name] = node.file(name, json.loads(issued)['ticket'])
    node.administer('ticket', 'revoke', REALM, '--ticket-file', secrets['revoked'])
    node.administer('key', 'rotate', REALM)
    return secrets


def main(old, new):
    with UpgradedNode(old) as node:
        secrets = prepare(node, new)
        before = observe(node, secrets)
        assert before['by password'] is before['by ticket'] is before['in the configured realm'] is True, before
        assert before['by revoked ticket'] is not True and before['by key, without the right'] == 'wamp.error.not_authorized', before
        backup = json.loads(node.administer('backup', 'create', '--json'))['filename']
        login_secret = node.data / 'login-secret'  # The first version had it beside the store.
        login_secret = login_secret.exists() and shutil.copy(login_secret, node.directory)
        node.stop()

        node.command = new / 'bin/starling'
        node.start()
        compare('upgraded', before, observe(node, secrets))
        node.run('audit', 'verify', '--data-dir', node.data)
        node.administer('user', 'add', REALM, 'carl', '--password-file', secrets['password'])
        node.stop()
        node.start()
        compare('started again', {**before, 'realm': {}}, observe(node, secrets))
        node.stop()

        # As docs/operations.md has it.
        later = node.data.rename(node.data.with_suffix('.later'))
        node.command = old / 'bin/starling'
        node.run('backup', 'load', next(later.rglob(pathlib.Path(backup).name)), '--data-dir', node.data)
        if login_secret:
            shutil.copy(login_secret, node.data)
        node.start()
        compare('taken back', before, observe(node, secrets))
        node.stop()


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*(pathlib.Path(tree).resolve() for tree in sys.argv[1:]))
