"""An agent that ships the buyer's lots. It can start late, and be restarted during a shipment."""

import asyncio

from starling_wamp import Invocation, WithCheckpoint, connect

app = connect('ws://127.0.0.1:18080/ws', realm='realm1')


@app.procedure('market.carrier.ship', invoke='roundrobin')
async def ship(lots: list[str], *, call: Invocation) -> str:
    """Delivers lots one by one, and reports each delivery."""
    delivered = (call.task and call.task.checkpoint) or 0
    for lot in lots[delivered:]:
        await asyncio.sleep(1)
        print(f'delivered {lot}')
        delivered += 1
        await call.progress(WithCheckpoint(lot, delivered))
    return f'{delivered} lots have arrived'


async def main() -> None:
    async with app:
        await app.serve_forever()


asyncio.run(main())
