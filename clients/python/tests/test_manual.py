"""The examples of the manual work, with the package as a user installs it."""

import contextlib
import email
import os
import re
import shutil
import signal
import subprocess
import sys
import sysconfig
import time
import zipfile

import pytest

from conftest import REPOSITORY
from starling_wamp import WampError, blocking

PACKAGE = REPOSITORY / 'clients/python'
PIP_INSTALL = '-m', 'pip', 'install', '--quiet', '--no-index', '--no-build-isolation', '--ignore-installed', '--no-deps'


def examples(page, language='python'):
    return re.findall(rf'^```{language}\n(.*?)^```', (REPOSITORY / page).read_text(), re.DOTALL | re.MULTILINE)


# This fails if the page gets an example without a test.
FIRST_STEPS, SERVICE, READER, WORKER, TASK, FASTAPI, TEST = examples('docs/python-client.md')
TIMER, NIGHTLY_WORKER, DEADLINE, EXPORT_WORKER, EXPORT_CALLER = examples('docs/recipes/jobs.md')
NIGHTLY_POLICY, EXPORT_POLICY = examples('docs/recipes/jobs.md', 'yaml')


class Environment:
    """A new virtual environment. No index is reachable, so it borrows dependencies and pip from this interpreter."""

    def __init__(self, folder, requirement, url):
        self.folder, self._url = folder, url
        subprocess.run([sys.executable, '-m', 'venv', '--without-pip', folder / 'venv'], check=True)
        [self.packages] = folder.glob('venv/lib/*/site-packages')
        (self.packages / 'borrowed.pth').write_text(sysconfig.get_path('purelib'))
        self.run(*PIP_INSTALL, str(requirement))

    def run(self, *arguments):
        with self.start(*arguments) as process:
            output = process.stdout.read()
            assert process.wait() == 0, output
        return output

    def save(self, program, name='program.py'):
        (self.folder / name).write_text(program.replace('ws://127.0.0.1:18080/ws', self._url))
        return name

    @contextlib.contextmanager
    def start(self, *arguments):
        with subprocess.Popen(
            [self.folder / 'venv/bin/python', '-u', *arguments],
            cwd=self.folder,
            stdout=subprocess.PIPE,
            text=True,
            env={name: value for name, value in os.environ.items() if name != 'PYTHONPATH'},
        ) as process:
            try:
                yield process
            finally:
                process.kill()


@pytest.fixture(scope='module')
def wheel(tmp_path_factory):
    folder = tmp_path_factory.mktemp('wheel')
    subprocess.run([PACKAGE / 'build-wheel', folder], check=True)
    [built] = folder.glob('*.whl')
    return built


@pytest.fixture(scope='module')
def user(tmp_path_factory, wheel, starling_node):
    starling_node.run('history', 'set', 'realm1', 'com.shop.orders', '--durable')
    return Environment(tmp_path_factory.mktemp('user'), wheel, starling_node.url)


@pytest.fixture
def app(starling_node):
    with blocking.connect(starling_node.url, realm='realm1') as client:
        yield client


def test_the_wheel_is_typed_and_named_as_the_manual_says(wheel):
    with zipfile.ZipFile(wheel) as archive:
        assert 'starling_wamp/py.typed' in archive.namelist()
    assert wheel.name in (REPOSITORY / 'docs/python-client.md').read_text()


def contents(wheel):
    """Returns a wheel's files and metadata, without the parts that depend on the builder."""
    with zipfile.ZipFile(wheel) as archive:
        files = {name.split('.dist-info/')[-1]: archive.read(name).strip() for name in archive.namelist()}
    for name in 'METADATA', 'WHEEL':
        message = email.message_from_bytes(files[name])
        for header in 'Metadata-Version', 'Import-Name', 'Generator':
            del message[header]
        files[name] = sorted(message.items()), message.get_payload()
    files['RECORD'] = {line.split(b',')[0] if b'.dist-info/' in line else line for line in files['RECORD'].split()}
    return files


def test_the_wheel_equals_the_one_that_flit_builds(wheel, tmp_path):
    build = 'import sys; from flit_core import buildapi; buildapi.build_wheel(sys.argv[1])'
    subprocess.run([sys.executable, '-B', '-c', build, tmp_path], cwd=PACKAGE, check=True)
    assert contents(wheel) == contents(tmp_path / wheel.name)


@pytest.mark.long
def test_first_steps_with_a_git_url(tmp_path, starling_node):
    clone = tmp_path / 'clone'
    shutil.copytree(PACKAGE, clone / 'clients/python', ignore=shutil.ignore_patterns('target', 'tests', '__pycache__'))
    for command in 'init', 'add .', '-c user.name=test -c user.email=test@example.com commit --message=test':
        subprocess.run(['git', *command.split()], cwd=clone, check=True, capture_output=True)
    from_git = Environment(tmp_path, f'git+{clone.as_uri()}#subdirectory=clients/python', starling_node.url)
    assert from_git.run(from_git.save(FIRST_STEPS)) == "5\n['book']\n"


def test_first_steps_need_no_optional_dependency(user):
    absent = dict.fromkeys(['cbor2', 'cryptography', 'msgpack', 'opentelemetry', 'pydantic', 'pytest'])
    assert user.run(user.save(f'import sys; sys.modules.update({absent})\n{FIRST_STEPS}')) == "5\n['book']\n"


def test_service(user, app):
    with user.start(user.save(SERVICE)) as service:
        assert service.stdout.readline() == 'ready\n'
        assert app.call('com.shop.price', 'book', 2) == {'cents': 2400}
        with pytest.raises(WampError, match='quantity: expected integer, found string'):
            app.call('com.shop.price', 'book', 'two')


@pytest.mark.parametrize('style', ['asyncio', 'blocking'])
def test_sigterm_lets_a_running_call_finish(user, app, name, style):
    program = f"""
import asyncio, os, signal, sys, time, starling_wamp

def work():
    while signal.getsignal(signal.SIGTERM) is signal.SIG_DFL:
        time.sleep(0.01)
    os.kill(os.getpid(), signal.SIGTERM)
    while observer.call('wamp.registration.lookup', '{name}'):
        time.sleep(0.01)
    return 'finished'

async def serve():
    async with starling_wamp.connect('ws://127.0.0.1:18080/ws', realm='realm1') as app:
        await app.register('{name}', work)
        print('ready')
        await app.serve_forever()

observer = starling_wamp.blocking.connect('ws://127.0.0.1:18080/ws', realm='realm1')
if sys.argv[1] == 'asyncio':
    asyncio.run(serve())
else:
    app = starling_wamp.blocking.connect('ws://127.0.0.1:18080/ws', realm='realm1')
    app.register('{name}', work)
    print('ready')
    app.serve_forever()
"""
    with user.start(user.save(program), style) as service:
        assert service.stdout.readline() == 'ready\n'
        assert app.call(name) == 'finished'
        assert service.wait() == -signal.SIGTERM


@pytest.mark.long
def test_reader_and_worker(user, app, starling_node):
    starling_node.run('consumer', 'create', 'realm1', 'billing', 'com.shop.orders', 'com.billing.on_order')
    position, previous = user.folder / 'position', ''
    for order in 1, 2:
        app.publish('com.shop.orders', order)
        with user.start(user.save(READER)) as reader:
            assert reader.stdout.readline() == f'order {order}\n'
            while (saved := position.read_text() if position.exists() else '') in ('', previous):
                time.sleep(0.01)
            previous = saved
    with user.start(user.save(WORKER)) as worker:
        assert [worker.stdout.readline() for _ in range(2)] == ['bill order 1\n', 'bill order 2\n']
    [first_worker] = examples('docs/consumers.md')
    app.publish('com.shop.orders', 7)
    with user.start(user.save(first_worker)) as worker:
        assert 'bill order 7\n' in worker.stdout  # The killed worker's last order can come first.


def test_durable_task(user, starling_node):
    policy = user.save('{name: export, uri: com.shop.export, durable: true}', 'export.yaml')
    starling_node.run('policy', 'load', 'realm1', str(user.folder / policy))
    assert user.run(user.save(TASK)).endswith('page 1, page 2, page 3\nexported\n')


def load_policy(user, node, policy):
    node.run('policy', 'load', 'realm1', str(user.folder / user.save(policy, 'policy.yaml')))


@pytest.mark.long
def test_a_first_call_event_and_task(user, starling_node):
    [call], [event], [task] = (examples(f'docs/{page}.md') for page in ('calls', 'events', 'tasks'))
    assert user.run(user.save(call)) == '36\nshop.error.no_such_item\n'
    with user.start(user.save(event)) as running:
        assert running.stdout.readline() == 'desk.billing.opened Wrong invoice\n'
    [commands] = examples('docs/tasks.md', 'sh')
    load_policy(user, starling_node, commands.split('END\n')[1])
    assert user.run(user.save(task)) == 'sent to ada@example.com\n'


@pytest.mark.long
def test_the_nightly_job_runs_once_for_each_day(user, app, starling_node):
    load_policy(user, starling_node, NIGHTLY_POLICY)
    user.save(TIMER, 'nightly.py')
    day, task = user.run('nightly.py').split()
    assert user.run('nightly.py', day).split() == [day, task]
    with user.start(user.save(NIGHTLY_WORKER)) as running:
        assert app.attach_task(task).result() == f'closed {day}'
        assert user.run('nightly.py', day).split() == [day, task]
        user.run('nightly.py', '2001-02-03')
        assert [running.stdout.readline() for _ in range(2)] == [f'closing {day}\n', 'closing 2001-02-03\n']


@pytest.mark.long
def test_only_the_latest_deadline_closes_the_auction(user, starling_node):
    load_policy(user, starling_node, '{name: auctions, uri: com.shop.close_auction, durable: true}')
    outdated = "    print(app.start_task('com.shop.close_auction', 'vase', 0).result())"
    assert user.run(user.save(DEADLINE + outdated)) == 'closed\nmoved\n'


@pytest.mark.long
def test_the_export_survives_an_error_and_leaves_one_complete_file(user, app, starling_node):
    load_policy(user, starling_node, EXPORT_POLICY)
    failing_once = """
def read_orders(year, read=read_orders, errors=[ConnectionError('the database has restarted')]):
    for number, order in enumerate(read(year)):
        if number == 1500 and errors:
            raise errors.pop()
        yield order

with blocking"""
    with user.start(user.save(EXPORT_WORKER.replace('with blocking', failing_once), 'worker.py')):
        output = user.run(user.save(EXPORT_CALLER))
    [file] = (user.folder / 'exports').iterdir()
    [task] = app.list_tasks(procedure='com.shop.export_orders').tasks
    assert (task.attempt, output) == (2, f'2500 orders in {file.name}\n')
    assert [line.split(',')[0] for line in file.read_text().splitlines()] == [f'2026-{n}' for n in range(2500)]


def test_fastapi(user):
    request = """
from fastapi.testclient import TestClient
with TestClient(api) as browser:
    print(browser.get('/stock/book').json())
print(wamp.state.status)
"""
    assert user.run(user.save(FASTAPI + request)) == '7\nclosed\n'


def test_the_pytest_fixture(user):
    assert '1 passed' in user.run('-m', 'pytest', user.save(TEST, 'test_shop.py'))
