"""Builds and runs a Python service, a Java publisher and a TypeScript program from one contract.

    dev/run contract-trial [VALUES]

The three programs exchange an order under `enforce`. Then VALUES (300) seeded values pass through each client's generated types, and must return
equal. Finally a field is renamed, which `contract diff` must report, and which must break all three builds.

Needs the build's output (./mvnw -Pfull verify -DskipTests -P-minimal), and the tools of dev/e2e/setup.sh.
"""

import base64
import contextlib
import os
import pathlib
import random
import signal
import subprocess
import sys
import tarfile
from collections.abc import Callable
from typing import Any

from harness.node import COMMAND, Node, run_command
from harness.wire import RESULT, RawSocket, Session

ROOT = pathlib.Path(__file__).resolve().parents[2]
TOOLS = ROOT / 'dev/e2e/target'
TREE = COMMAND.parents[1]
PYTHON = TOOLS / 'python-client/bin/python'
JDK = pathlib.Path(os.environ['JAVA_HOME'], 'bin') if 'JAVA_HOME' in os.environ else pathlib.Path()
LANGUAGES = ['python', 'java', 'typescript']

CONTRACT = """
name: shop
types:
  Order: {type: object, properties: {item: {type: string}, quantity: {type: integer}}, required: [item, quantity]}
  Sample:
    type: object
    properties:
      whole: {type: integer}
      real: {type: number}
      flag: {type: boolean}
      text: {type: string}
      bytes: {type: string, contentEncoding: base64}
      note: {type: [string, 'null']}
      state: {enum: [open, in progress, class]}
      prices: {type: object, additionalProperties: {type: number}}
      content-type: {type: string}
      children: {type: array, items: {$ref: '#/types/Sample'}}
      shape:
        oneOf:
          - {type: object, properties: {kind: {const: circle}, radius: {type: number}}, required: [kind, radius]}
          - {type: object, properties: {kind: {const: label}, text: {type: string}}, required: [kind, text]}
    required: [whole]
procedures:
  shop.place:
    arguments: {properties: {item: {type: string}}, required: [item]}
    positional: [item]
    result: {$ref: '#/types/Order'}
    errors: {shop.error.sold_out: {details: {properties: {item: {type: string}}, required: [item]}}}
  shop.echo.python: &echo
    arguments: {properties: {sample: {$ref: '#/types/Sample'}}, required: [sample]}
    result: {$ref: '#/types/Sample'}
  shop.echo.java: *echo
  shop.echo.typescript: *echo
topics:
  shop.shipped.{customer}: {payload: {$ref: '#/types/Order'}}
"""

SERVICE = """
import asyncio
import sys

import shop
import starling_wamp


async def place(arguments: shop.PlaceArguments, _call: object) -> shop.Order:
    if arguments['item'] == 'cake':
        raise shop.SoldOutError({'item': 'cake'})
    return {'item': arguments['item'], 'quantity': 2}


async def echo(arguments: shop.EchoPythonArguments, _call: object) -> shop.Sample:
    return arguments['sample']


async def main() -> None:
    async with starling_wamp.connect(sys.argv[1], realm='realm1') as app:
        await shop.place.register(app, place)
        await shop.echo_python.register(app, echo)
        print('ready', flush=True)
        await asyncio.Event().wait()


asyncio.run(main())
"""

PAGE = """
import { connect } from '@starling-wamp/client'
import { echoTypescript, place, shipped, soldOutError } from './shop.js'

declare const process: { argv: [string, string, string] }

const client = await connect({ url: process.argv[2], realm: 'realm1' })
await echoTypescript.register(client, ({ sample }) => sample)
await shipped.subscribe(client, (order) => console.log(`shipped ${order.quantity} ${order.item}`))
const order = await place.call(client, { item: 'tea' })
const refusal = await place.call(client, { item: 'cake' }).catch((caught) => soldOutError.is(caught) && caught.kwargs.item)
console.log(`placed ${order.quantity} ${order.item}, no ${refusal}`)
"""

PUBLISHER = """
import com.example.Shop;
import io.starling.client.WampClient;

public final class Publisher {
  private Publisher() {}

  public static void main(String[] args) throws InterruptedException {
    WampClient client = WampClient.connect(args[0], "realm1").join();
    Shop.echoJava().register(client, (arguments, call) -> arguments.sample()).join();
    Shop.Order order = Shop.Order.builder().item("tea").quantity(2L).build();
    Shop.shipped().at(new Shop.ShippedParameters("ada")).publish(client, order).join();
    Thread.currentThread().join();
  }
}
"""


def class_path(folder: pathlib.Path) -> str:
    """The node has the client, but not the Jackson Databind that records need."""
    libraries = (ROOT / 'clients/java/target/analysis.classpath').read_text(encoding='utf-8').strip().split(os.pathsep)
    return os.pathsep.join([str(folder / 'classes'), str(TREE / 'lib/*'), *(each for each in libraries if 'jackson' in each)])


def generate(folder: pathlib.Path, *source: object) -> None:
    for language, file, options in [('python', 'shop.py', []), ('typescript', 'shop.ts', []), ('java', 'Shop.java', ['--package', 'com.example'])]:
        generated = run_command('generate', language, *source, '--prefix', 'shop.', '--output', folder / file, *options)
        assert generated.returncode == 0, generated.stderr


def build(folder: pathlib.Path) -> dict[str, str]:
    """Runs each language's strict checker, and returns the output of those that fail."""
    commands: dict[str, list[Any]] = {
        'python': [TOOLS / 'linters/bin/mypy', '--strict', '--python-executable', PYTHON, 'service.py'],
        'java': [JDK / 'javac', '-Xlint:all,-path', '-Werror', '-cp', class_path(folder), '-d', 'classes', 'Shop.java', 'Publisher.java'],
        'typescript': [ROOT / 'clients/typescript/node_modules/.bin/tsc', '--strict', '--module', 'nodenext', '--target', 'es2022', 'page.ts'],
    }
    results = {name: subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False) for name, command in commands.items()}
    return {name: result.stdout + result.stderr for name, result in results.items() if result.returncode}


def prepare(folder: pathlib.Path) -> None:
    files = {'shop.yaml': CONTRACT, 'service.py': SERVICE, 'page.ts': PAGE, 'Publisher.java': PUBLISHER, 'package.json': '{"type": "module"}'}
    for name, text in files.items():
        (folder / name).write_text(text, encoding='utf-8')
    packages = folder / 'node_modules/@starling-wamp'
    with tarfile.open(next((TREE / 'clients').glob('*.tgz'))) as archive:
        archive.extractall(packages)
    (packages / 'package').rename(packages / 'client')
    os.environ['PYTHONPATH'] = os.environ['MYPYPATH'] = str(ROOT / 'clients/python/src')


def sample(seeded: random.Random, depth: int = 2) -> dict[str, object]:
    """Returns a Sample as WAMP's JSON. A string with a leading U+0000 is binary there."""
    def text() -> str:
        return seeded.choice(['', 'tea', 'a\0b', 'é漢😀', '"\\\n', '5', 'null', 'AAH/'])

    def real() -> float:
        return seeded.choice([0.0005, 12345678.5, 3.0, 7, -1e300, seeded.random()])

    optional: dict[str, Callable[[], object]] = {
        'real': real,
        'flag': lambda: seeded.random() < 0.5,
        'text': text,
        'bytes': lambda: '\0' + base64.b64encode(seeded.randbytes(seeded.randrange(5))).decode(),
        'note': lambda: seeded.choice([None, text()]),
        'state': lambda: seeded.choice(['open', 'in progress', 'class']),
        'prices': lambda: {text(): real() for _ in range(seeded.randrange(3))},
        'content-type': text,
        'children': lambda: [sample(seeded, depth - 1) for _ in range(seeded.randrange(depth + 1))],
        'shape': lambda: seeded.choice([{'kind': 'circle', 'radius': real()}, {'kind': 'label', 'text': text()}]),
    }
    whole = seeded.choice([0, -1, 2 ** 31, 2 ** 53 - 1, 5.0, seeded.randrange(1000)])
    return {'whole': whole, **{name: make() for name, make in optional.items() if seeded.random() < 0.5}}


def exchange(node: Node, folder: pathlib.Path, values: int) -> None:
    with contextlib.ExitStack() as running:
        def start(*command: Any) -> Callable[[], str]:
            program = running.enter_context(subprocess.Popen([*command, node.url], cwd=folder, stdout=subprocess.PIPE, text=True))
            running.callback(program.kill)
            assert program.stdout
            return program.stdout.readline

        assert start(PYTHON, 'service.py')() == 'ready\n'
        page = start(TOOLS / 'node24/bin/node', 'page.js')
        assert page() == 'placed 2 tea, no cake\n'
        start(JDK / 'java', '--enable-native-access=ALL-UNNAMED', '-cp', class_path(folder), 'Publisher')
        assert page() == 'shipped 2 tea\n'
        print('the three programs work together')

        session: Any = running.enter_context(Session(RawSocket(node.address('raw-tcp'))))
        for seed in range(values):
            value = sample(random.Random(seed))
            for language in LANGUAGES:
                session.call(f'shop.echo.{language}', [], {'sample': value})
                answer = session.receive()
                assert answer[0] == RESULT and answer[3:4] == [[value]], f'seed {seed}, {language}: sent {value}, got {answer}'
        print(f'{values} values return equal from each client')


def main(values: int) -> None:
    with Node() as node:
        folder = node.directory / 'shop'
        folder.mkdir()
        prepare(folder)
        node.administer('contract', 'load', 'realm1', folder / 'shop.yaml')
        node.administer('validation', 'set', 'realm1', 'enforce')
        generate(folder, '--realm', 'realm1', *node.login)
        failures = build(folder)
        assert not failures, '\n'.join(failures.values())
        exchange(node, folder, values)

        renamed = folder / 'renamed.yaml'
        renamed.write_text(CONTRACT.replace('quantity', 'count'), encoding='utf-8')
        diff = run_command('contract', 'diff', folder / 'shop.yaml', renamed)
        assert diff.returncode == 1 and 'breaking: shop.place result /quantity: was removed' in diff.stdout, diff
        generate(folder, renamed)
        failures = build(folder)
        assert all('quantity' in failures.get(language, '') for language in LANGUAGES), failures
        print('a renamed field is reported, and breaks all three builds')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(int(sys.argv[1]) if sys.argv[1:] else 300)
