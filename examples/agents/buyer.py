"""An agent that bids for each offered lot, up to its limit, and has its lots shipped."""

import asyncio

from starling_wamp import connect

BIDS = [20, 40, 60]

app = connect('ws://127.0.0.1:18080/ws', realm='realm1')
bought: list[str] = []


@app.procedure('market.buyer.pay')
async def pay(lot: str, price: int) -> None:
    """Pays for a lot whose price the seller has accepted."""
    print(f'paid {price} for {lot}')
    bought.append(lot)


async def haggle(lot: str) -> None:
    for price in BIDS:
        if await app.call('market.seller.bid', lot, price):
            return
    print(f'{lot} is too expensive')


async def main() -> None:
    async with app, app.events('market.offer', retained=True) as offers:
        while lot := (await anext(offers)).args[0]:
            await haggle(lot)
            await app.publish('market.done', lot)
        print('the market is closed')
        # The router stores the task, so the buyer can exit before the carrier is online.
        shipment = await app.start_task('market.carrier.ship', bought)
        print(f'ordered shipment {shipment.id}')


asyncio.run(main())
