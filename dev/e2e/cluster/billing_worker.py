"""A billing worker with Autobahn|Python: billing_worker.py URL REALM REPAIRED

It prints each order that it bills. Until the file REPAIRED exists, faulty orders fail or crash it.
"""

import os
import pathlib
import sys

from autobahn.twisted.component import Component, run
from autobahn.twisted.util import sleep
from autobahn.wamp import ApplicationError, RegisterOptions

url, realm, repaired = sys.argv[1:]
component = Component(transports=url, realm=realm)


def bill(order: int, fault: str | None = None, **_: object) -> object:
    """Bills an order. A slow result leaves time to kill a node during the replay."""
    if fault and not pathlib.Path(repaired).exists():
        if fault == 'crash':
            os._exit(1)
        raise ApplicationError(f'starling.error.{fault}', 'no such customer', after=0.1)
    os.write(1, b'billed %d\n' % order)  # The library redirects print to its log.
    return sleep(0.2) if fault else None


component.register('com.billing.on_order', options=RegisterOptions(invoke='roundrobin'))(bill)
run([component], log_level='critical')
