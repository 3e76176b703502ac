import asyncio
import contextlib

import api
from connection import app
from limit import limit_rate
from starling_wamp.typed import Call


@api.post.handler(app, invoke='roundrobin', disclose_caller=True)
async def post(request: api.PostArguments, call: Call[object]) -> api.Message:
    limit_rate(call.invocation.caller)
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
