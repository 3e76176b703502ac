"""The market behind the API: market.py URL

Its procedures are those of the marketplace that Bondy's tutorial has.
"""

import asyncio
import datetime
import sys

from autobahn.asyncio.component import Component
from autobahn.wamp.exception import ApplicationError

NOT_FOUND = 'com.example.error.not_found'


class Market:
    def __init__(self):
        self._items = {}
        self._bidders = set()

    def sell(self, name, price, minutes):
        deadline = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=minutes)
        self._items[name] = {'name': name, 'price': price, 'deadline': deadline.isoformat(), 'winner': None}
        return True

    def items(self):
        return list(self._items.values())

    def item(self, name):
        if name not in self._items:
            raise ApplicationError(NOT_FOUND, message=f'nobody sells {name}')
        return self._items[name]

    def bid(self, name, price, bidder):
        item = self.item(name)
        if bidder not in self._bidders or price <= item['price']:
            return False
        item.update(price=price, winner=bidder)
        return True

    def add_bidder(self, name):
        self._bidders.add(name)
        return True

    def remove_bidder(self, name):
        self._bidders.discard(name)
        return True


async def main(url):
    market = Market()
    component = Component(
        transports=url, realm='com.market.demo', authentication={'wampcra': {'authid': 'market', 'secret': 'open sesame'}})

    @component.on_join
    async def register(session, _details):
        for procedure, function in {
            'com.market.get': market.items,
            'com.market.item.get': market.item,
            'com.market.item.sell': market.sell,
            'com.market.item.bid': market.bid,
            'com.market.bidder.add': market.add_bidder,
            'com.market.bidder.gone': market.remove_bidder,
        }.items():
            await session.register(function, procedure)
        print('open', flush=True)

    await component.start(loop=asyncio.get_running_loop())


if __name__ == '__main__':
    asyncio.run(main(sys.argv[1]))
