"""Many components of Autobahn on asyncio, each as it reconnects by default: crowding.py URL REALM USER PASSWORD COUNT

Prints how many are joined for each line of the standard input, and ends with it.
"""

import asyncio
import sys

from autobahn.asyncio.component import Component


async def main(url, realm, user, password, count):
    joined, loop = set(), asyncio.get_running_loop()

    def add():
        component = Component(transports=url, realm=realm, authentication={'ticket': {'authid': user, 'ticket': password}})

        @component.on_join
        def join(_session, _details):
            joined.add(component)

        @component.on_disconnect
        def leave(_session, was_clean=None):
            joined.discard(component)

        component.start(loop=loop)

    for _ in range(int(count)):
        add()
    while await loop.run_in_executor(None, sys.stdin.readline):
        print(len(joined), flush=True)


asyncio.run(main(*sys.argv[1:]))
