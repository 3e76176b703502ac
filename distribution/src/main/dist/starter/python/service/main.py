import asyncio
import contextlib
import os

import api
from starling_wamp import connect, logins
from starling_wamp.typed import Call

app = connect(os.environ['APP_URL'], realm='app', login=logins.password('service', os.environ['APP_PASSWORD']))


@api.post.handler(app, invoke='roundrobin', disclose_caller=True)
async def post(request: api.PostArguments, call: Call[object]) -> api.Message:
    # The node names the caller, so users cannot post in each other's names.
    author = call.invocation.caller
    assert author
    message = api.Message(author=author, text=request['text'])
    # With an id, a repeated call stores only one message.
    await api.messages.publish(app, message, id=f'{request["id"]} {author}')
    return message


async def main() -> None:
    async with app:
        print('The service is ready.')
        await app.serve_forever()


with contextlib.suppress(KeyboardInterrupt):
    asyncio.run(main())
