"""Tries contracts with seeded models of the real Pydantic, Zod and TypeBox.

    dev/run library-trial [MODELS [SEED]]

Each library serves MODELS (40) models, before and after a random change, under `enforce` with the exported contract. Each value must pass, and must
return equal through the generated types of all three clients. If `contract diff` calls a change safe, each version must read the other's values alike.

Needs what `dev/run contract-trial` needs, and installs Zod and TypeBox with npm.
"""

import contextlib
import itertools
import json
import pathlib
import random
import signal
import subprocess
import sys
from collections.abc import Callable
from typing import Any

from contract_trial import JDK, LANGUAGES, PYTHON, TOOLS, build, class_path, generate, prepare
from harness.node import Node, run_command
from harness.wire import RESULT, RawSocket, Session
from library_models import Model, versions

LIBRARIES = ['pydantic', 'zod', 'typebox']
PACKAGES = ['zod@4.6.7', '@sinclair/typebox@0.34']
VALUES = 8

PYTHON_PROGRAM = """
import asyncio, sys, starling_wamp
%s
async def main() -> None:
    async with starling_wamp.connect(sys.argv[1], realm='realm1') as app:
        %s
        print('ready', flush=True)
        await asyncio.Event().wait()

asyncio.run(main())
"""

PYDANTIC = """
from datetime import date, datetime
from typing import Annotated, Literal, Optional
from uuid import UUID
from pydantic import Base64Bytes, BaseModel, Field, confloat, conint, constr, create_model

class Tree(BaseModel):
    parts: 'list[Tree]'

def echo_of(model):
    async def echo(*, value: model) -> model:
        return value
    return echo
"""

PYTHON_ECHO = """
import shop, typing
T = typing.TypeVar('T')

async def echo(arguments: T, _call: object) -> T:
    return arguments
"""

JAVASCRIPT_PROGRAM = """
import { connect } from '@starling-wamp/client'
%s
const client = await connect({ url: process.argv[2], realm: 'realm1' })
%s
console.log('ready')
"""

ZOD_AND_TYPEBOX = """
import { procedure } from '@starling-wamp/client/typed'
import { FormatRegistry, Type as T } from '@sinclair/typebox'
import { Value } from '@sinclair/typebox/value'
import { z } from 'zod'

const formats = { date: z.iso.date(), 'date-time': z.iso.datetime(), uuid: z.uuid() }
for (const [name, format] of Object.entries(formats)) FormatRegistry.Set(name, (text) => format.safeParse(text).success)
const ZodTree = z.object({ get parts() { return z.array(ZodTree) } })
const BoxTree = T.Recursive((self) => T.Object({ parts: T.Array(self) }))
const zod = (uri, model) => procedure(uri, { arguments: z.object({ value: model }), result: model }).register(client, ({ value }) => value)
const typebox = (uri, model) => client.register(uri, ({ kwargs }) => Value.Parse(['Assert', 'Default', 'Clean'], model, kwargs.value),
  { options: { x_description: { arguments: T.Object({ value: model }), result: model } } })
"""

JAVA_PROGRAM = """
final class Publisher {
  public static void main(String[] args) throws InterruptedException {
    var client = io.starling.client.WampClient.connect(args[0], "realm1").join();
    %s
    System.out.println("ready");
    Thread.currentThread().join();
  }
}
"""


def programs(models: dict[int, dict[str, Model]], names: list[str]) -> dict[str, str]:
    served = [(f'{seed}.{version}', model) for seed, both in models.items() for version, model in both.items()]
    return {
        'models.py': PYTHON_PROGRAM % (PYDANTIC, '; '.join(f"await app.register('pydantic{end}', echo_of({it.pydantic}))" for end, it in served)),
        'models.js': JAVASCRIPT_PROGRAM % (ZOD_AND_TYPEBOX, ''.join(
            f"await zod('zod{end}', {it.zod})\nawait typebox('typebox{end}', {it.typebox})\n" for end, it in served)),
        'service.py': PYTHON_PROGRAM % (PYTHON_ECHO, '; '.join(f'await shop.python{name}.register(app, echo)' for name in names)),
        'page.ts': JAVASCRIPT_PROGRAM % ("import * as shop from './shop.js'\ndeclare const process: { argv: [string, string, string] }",
                                         ''.join(f'await shop.typescript{name}.register(client, (it) => it)\n' for name in names)),
        'Publisher.java': JAVA_PROGRAM % ''.join(f'com.example.Shop.java{name}().register(client, (it, call) -> it).join();\n' for name in names),
    }


def write_contract(file: pathlib.Path, **sections: object) -> pathlib.Path:
    file.write_text(json.dumps({'name': 'shop', **sections}), encoding='utf-8')
    return file


def unsafe_changes(folder: pathlib.Path, exported: dict[str, Any], names: list[str]) -> set[str]:
    """Returns entries such as `zod7.result`."""
    files = [write_contract(folder / f'{version}.json', procedures={
        f'{name}.{part}': {part: exported[f'{name}.{version}'][part]} for name in names for part in ('arguments', 'result')}) for version in ('old', 'new')]
    diff = run_command('contract', 'diff', *files)
    assert diff.returncode in (0, 1), diff
    return {line.partition(': ')[2].partition(' ')[0] for line in diff.stdout.splitlines() if not line.startswith('safe')}


def is_kept(old: Any, new: Any) -> bool:
    """Whether the new version's reading of a value has all of the old version's."""
    if isinstance(old, dict) and isinstance(new, dict):
        return all(key in new and is_kept(item, new[key]) for key, item in old.items())
    if isinstance(old, list) and isinstance(new, list):
        return len(old) == len(new) and all(map(is_kept, old, new))
    return bool(old == new)


def check(call: Callable[[str, object], Any], name: str, model: dict[str, Model], unsafe: set[str]) -> None:
    seeded = random.Random(name)
    for _ in range(VALUES):
        value = model['old'].value(seeded)
        read = call(f'{name}.old', value)
        result = call(f'{name}.new', model['new'].value(seeded))
        if f'{name}.arguments' not in unsafe:
            assert is_kept(read, call(f'{name}.new', value)), f'{name}: the new service misreads {value}'
        if f'{name}.result' not in unsafe:
            assert is_kept(call(f'{name}.old', result), result), f'{name}: the old model misreads {result}'
        for language in LANGUAGES:
            echo = f'shop.{language}{name}'
            assert (returned := call(echo, value)['value']) == value, f'{echo}: sent {value}, got {returned}'
            assert f'{name}.result' in unsafe or is_kept(call(echo, result)['value'], result), f'{echo}: an old client misreads {result}'


def main(count: int = 40, first: int = 0) -> None:
    models = {seed: versions(seed) for seed in range(first, first + count)}
    cases = {f'{library}{seed}': models[seed] for library, seed in itertools.product(LIBRARIES, models)}
    with Node() as node, contextlib.ExitStack() as running:
        def start(*command: Any) -> None:
            program = running.enter_context(subprocess.Popen([*command, node.url], cwd=folder, stdout=subprocess.PIPE, text=True))
            running.callback(program.kill)
            assert program.stdout and program.stdout.readline() == 'ready\n', command

        def administer(*arguments: object) -> Any:
            done = run_command(*arguments, *node.login)
            assert done.returncode == 0 and not done.stderr, done.stderr
            return done.stdout

        def call(uri: str, value: object) -> Any:
            session.call(uri, [], {'value': value})
            answer = session.receive()
            assert answer[0] == RESULT, f'{uri}: sent {value}, got {answer}'
            return answer[3][0]

        folder = node.directory / 'shop'
        folder.mkdir()
        subprocess.run(['npm', 'install', '--silent', '--no-audit', '--no-fund', '--prefix', folder, *PACKAGES], check=True)
        prepare(folder)
        for file, text in programs(models, list(cases)).items():
            (folder / file).write_text(text, encoding='utf-8')
        start(PYTHON, 'models.py')
        start(TOOLS / 'node24/bin/node', 'models.js')
        exported = json.loads(administer('contract', 'export', 'realm1', '--json'))['procedures']
        echoes = {f'shop.{language}{name}': {part: {'$ref': f'#/types/{name}'} for part in ('arguments', 'result')} for language in LANGUAGES for name in cases}
        contract = write_contract(folder / 'shop.json', types={name: exported[f'{name}.old']['arguments'] for name in cases}, procedures=exported | echoes)
        administer('contract', 'load', 'realm1', contract)
        administer('validation', 'set', 'realm1', 'enforce')
        generate(folder, contract)
        assert not (failures := build(folder)), '\n'.join(failures.values())
        start(PYTHON, 'service.py')
        start(TOOLS / 'node24/bin/node', 'page.js')
        start(JDK / 'java', '--enable-native-access=ALL-UNNAMED', '-cp', class_path(folder), 'Publisher')
        unsafe = unsafe_changes(folder, exported, list(cases))
        session: Any = running.enter_context(Session(RawSocket(node.address('raw-tcp'))))
        problems = []
        for name, model in cases.items():
            try:
                check(call, name, model, unsafe)
            except AssertionError as problem:
                problems.append(str(problem))
        assert not problems, '\n'.join(problems)
        print(f'{len(cases)} models pass with {VALUES} values each, and so do {2 * len(cases) - len(unsafe)} safe changes')


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main(*map(int, sys.argv[1:]))
