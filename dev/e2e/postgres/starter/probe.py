"""For each URL, prints how the starter's Python service connects."""

import asyncio
import importlib
import os
import sys


async def probe(url: str) -> str:
    create_pool = importlib.import_module('database_url').create_pool
    try:
        async with create_pool(url) as pool:
            return str(await pool.fetchval(os.environ['QUERY']))
    except Exception as error:
        print(url, repr(error), file=sys.stderr)
        return 'refused'


for url in sys.argv[1:]:
    print(asyncio.run(probe(url)))
