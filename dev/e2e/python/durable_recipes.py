"""The recipes for durable events with Autobahn on Twisted: durable_recipes.py URL"""

import sys
from typing import Any

from autobahn.twisted.component import Component, run
from autobahn.wamp import PublishOptions
from twisted.internet.defer import DeferredQueue

component = Component(transports=sys.argv[1], realm='shop', authentication={'ticket': {'authid': 'app', 'ticket': 'secret'}})
place = 'earliest'


async def joined(session: Any, _details: object) -> None:
    global place
    options = PublishOptions(acknowledge=True, transaction_hash='autobahn-python')
    publication = await session.publish('com.shop.invoices', 'autobahn-python', options=options)
    print('published', publication.id, flush=True)

    news = DeferredQueue()
    subscription = await session.subscribe(lambda *_args, **_kwargs: news.put(True), 'com.shop.orders')
    while True:
        answer = await session.call('wamp.subscription.get_events', subscription.id, after_place=place)
        for event in answer.results[0]:
            print('order', event['args'][0], flush=True)
        place = answer.kwresults['place']
        if not answer.results[0]:
            await news.get()
            news.pending.clear()


component.on_join(joined)
run([component], log_level=None)
