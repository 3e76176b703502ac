"""Checks that events that are acknowledged at the start of a Kafka outage survive a kill of their node.

The node must not be safe to stop while its spool has them, and discarding it afterwards must lose none.
It needs kcat. The nodes come from STARLING_HOME or ./mvnw package.
"""

import contextlib
import pathlib
import signal
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterable

from harness import kafka_broker
from harness.admin import DEADLINE, AdministeredNode
from harness.cluster import Cluster
from harness.polling import until
from harness.wire import Session, WebSocket

SPOOLED = 200
REALM = {'uri': 'realm1', 'security_enabled': False}
RULES = {'id': 'feed', 'subscriptions': [
    {'match': {'realm': 'realm1', 'topic': 'com.feed'}, 'action': {'topic': 'feed', 'value': '{{event.args |> head}}'}}]}


def publish(node: AdministeredNode, numbers: Iterable[int]) -> None:
    """Waits for each acknowledgement."""
    with Session(WebSocket(node.address('http'))) as session:
        for number in numbers:
            session.publish('com.feed', [number])


def main() -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # Stops the nodes as well.
    with contextlib.ExitStack() as opened:
        folder = pathlib.Path(opened.enter_context(tempfile.TemporaryDirectory()))
        with socket.create_server(('127.0.0.1', 0)) as clients, socket.create_server(('127.0.0.1', 0)) as controller:
            kafka = f'127.0.0.1:{clients.getsockname()[1]}'
            broker_command = kafka_broker.prepare(folder, clients.getsockname()[1], controller.getsockname()[1])

        def start_broker() -> subprocess.Popen[bytes]:
            broker = opened.enter_context(subprocess.Popen(broker_command, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            opened.callback(broker.kill)
            return broker

        broker = start_broker()
        cluster = opened.enter_context(Cluster())
        node, *_ = [cluster.add(name, AdministeredNode([REALM], kafka__clients__default__brokers=kafka)) for name in 'abc']
        cluster.start()
        node.call('kafka.load', RULES)
        publish(node, [-1])
        until(lambda: node.metric('starling_kafka_sent_total') > 0, 'Kafka confirms a record', DEADLINE, pause=1)
        until(node.is_safe_to_stop, 'the node is safe to stop before the outage', pause=1)

        broker.kill()
        broker.wait()
        publish(node, range(SPOOLED))
        node.kill()
        node.keep_ports()
        node.start()
        until(lambda: not node.is_safe_to_stop(), 'the spool counts as a risk', pause=1)

        start_broker()
        until(node.is_safe_to_stop, 'the spool is empty', DEADLINE, pause=1)
        node.kill()
        records = set(map(int, subprocess.check_output(['kcat', '-Ceq', '-m60', '-b', kafka, '-t', 'feed'], timeout=DEADLINE).split()))
    lost = set(range(SPOOLED)) - records
    print(f'{len(lost)} of {SPOOLED} spooled events were lost')
    sys.exit(bool(lost))


if __name__ == '__main__':
    main()
