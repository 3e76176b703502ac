"""A worker with Autobahn|Python, which prints each event that it has done, and when: worker.py URL REALM PROCEDURE"""

import os
import sys
import time

from autobahn.twisted.component import Component, run
from autobahn.wamp import RegisterOptions

url, realm, procedure = sys.argv[1:]
component = Component(transports=url, realm=realm)


@component.register(procedure, options=RegisterOptions(invoke='roundrobin'))
def work(number, **_):
    os.write(1, b'%d %d\n' % (number, time.monotonic_ns()))  # the library takes what is printed for its log


run([component], log_level='critical')
