"""A component of Autobahn on asyncio, as it reconnects by default: restarting.py URL

It calls procedures of its own without pause, some of which never answer, and tells its counts for each line of its standard input.
"""

import asyncio
import json
import sys

from autobahn.asyncio.component import Component

BUSY = HANGING = 20
ECHO_SECONDS = 0.1  # The delay keeps calls open without using all CPU.


class Work:
    def __init__(self):
        self.begun = self.answered = self.failed = 0
        self._tasks = set()

    def begin(self, session):
        self._tasks.update(asyncio.ensure_future(self._repeat(session)) for _ in range(BUSY))
        self._tasks.update(asyncio.ensure_future(self._call(session, 'hang')) for _ in range(HANGING))
        print('joined', flush=True)

    async def _repeat(self, session):
        while await self._call(session, 'echo'):
            pass

    async def _call(self, session, name):
        self.begun += 1
        try:
            await session.call(f'e2e.restart.autobahn-python.{name}', 'text')
            self.answered += 1
            return True
        except Exception:  # whatever it is: the caller knows
            self.failed += 1
            return False

    async def tell(self):
        loop = asyncio.get_running_loop()
        while await loop.run_in_executor(None, sys.stdin.readline):
            print(json.dumps({
                'answered': self.answered, 'failed': self.failed, 'open': self.begun - self.answered - self.failed}), flush=True)


async def main(url):
    work = Work()
    component = Component(transports=url, realm='realm1')

    @component.register('e2e.restart.autobahn-python.echo')
    async def echo(text):
        return await asyncio.sleep(ECHO_SECONDS, text)

    @component.register('e2e.restart.autobahn-python.hang')
    async def hang(_text):
        await asyncio.get_running_loop().create_future()

    @component.on_ready
    def ready(session):
        work.begin(session)

    component.start(loop=asyncio.get_running_loop())
    await work.tell()


asyncio.run(main(sys.argv[1]))
