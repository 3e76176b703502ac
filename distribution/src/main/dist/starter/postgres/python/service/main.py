import asyncio
import contextlib
import os

import api
import asyncpg
from connection import app
from database_url import create_pool
from limit import limit_rate
from starling_wamp.typed import Call

db: asyncpg.Pool


# The trigger in schema.sql updates the live list and starts the task.
@api.post.handler(app, invoke='roundrobin', disclose_caller=True)
async def post(request: api.PostArguments, call: Call[object]) -> None:
    limit_rate(call.invocation.caller)
    # The node names the caller, so users cannot post in each other's names.
    sql = 'INSERT INTO messages (request, author, text) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING'
    await db.execute(sql, request['id'], call.invocation.caller, request['text'])


# If this task raises, the node retries it.
@api.send_mail.handler(app, invoke='roundrobin')
async def send_mail(request: api.SendMailArguments, call: Call[object]) -> None:
    author = await db.fetchval('SELECT author FROM messages WHERE id = $1 AND NOT mailed', request['id'])
    if author is None:
        return
    # Send your mail here. A task can run twice, so give your provider mail_key as an idempotency key.
    print(f'Mail: {author} has posted message {request["id"]}.')
    await db.execute('UPDATE messages SET mailed = true WHERE id = $1', request['id'])


async def main() -> None:
    global db
    async with create_pool(os.environ['DATABASE_URL']) as db, app:
        print('The service is ready.')
        await app.serve_forever()


with contextlib.suppress(KeyboardInterrupt):
    asyncio.run(main())
