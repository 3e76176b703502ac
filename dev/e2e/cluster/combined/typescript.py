"""Runs the packed TypeScript client of a distribution in Node.js."""

import asyncio
import json
import pathlib
import shutil
import subprocess
from collections.abc import Sequence

PROGRAM = pathlib.Path(__file__).with_name('typescript_client.mjs')


def install(home: pathlib.Path, folder: pathlib.Path) -> pathlib.Path:
    """Returns the program to run. The package contains its only dependency."""
    package = next(home.glob('clients/starling-wamp-client-*.tgz'), None)
    if not package:
        raise FileNotFoundError(f'{home}/clients has no TypeScript client; install Node.js with npm, and package the node again')
    module = folder / 'node_modules/@starling-wamp/client'
    module.mkdir(parents=True)
    subprocess.run(['tar', '-xzf', package, '-C', module, '--strip-components=1'], check=True)
    return pathlib.Path(shutil.copy(PROGRAM, folder))


class TypeScriptClient:
    """It makes one request at a time. Its process ends with this one, which closes its input."""

    def __init__(self, program: pathlib.Path) -> None:
        self.followed: set[str] = set()
        self._program = program
        self._process: asyncio.subprocess.Process
        self._outcomes: asyncio.Queue[str | None]
        self._reader: asyncio.Task[None]

    async def open(self, urls: Sequence[str], realm: str, topic: str) -> None:
        self._process = await asyncio.create_subprocess_exec('node', self._program, realm, topic, *urls, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._outcomes = asyncio.Queue()
        self._reader = asyncio.create_task(self._read())
        error = await self.request('follow')
        assert not error, f'the TypeScript client cannot subscribe: {error}'

    async def request(self, name: str, argument: str = '') -> str | None:
        """Returns the error, if the request fails."""
        assert self._process.stdin and not self._reader.done(), 'the TypeScript client has exited'
        self._process.stdin.write(json.dumps([name, argument]).encode() + b'\n')
        return await self._outcomes.get()

    async def _read(self) -> None:
        assert self._process.stdout
        try:
            async for line in self._process.stdout:
                message = json.loads(line)
                if 'item' in message:
                    self.followed.add(message['item'])
                else:
                    self._outcomes.put_nowait(message['error'])
            await self._process.wait()
        finally:
            self._outcomes.put_nowait('its process has exited')
