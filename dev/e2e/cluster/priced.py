"""A service with Autobahn|Python that answers with its place in the trace: priced.py URL REALM"""

import sys

from autobahn.twisted.component import Component, run
from autobahn.wamp import RegisterOptions

url, realm = sys.argv[1:]
component = Component(transports=url, realm=realm)


@component.register('com.shop.price', options=RegisterOptions(details=True))
def price(product, details):
    return details.transaction_hash


run([component], log_level='critical')
