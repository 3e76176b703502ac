"""Tests the RabbitMQ bridge of packaged nodes against a broker on loopback: dev/run rabbitmq-trial [MESSAGES]

It sends MESSAGES (100000) in each direction, through a killed broker, a memory alarm and a killed node.
Exits with code 1 if a message is lost or reordered. Needs what dev/e2e/setup.sh installs, and a packaged tree: STARLING_HOME, or the
result of ./mvnw package.
"""

import signal
import sys

from e2e.rabbitmq import trial
from e2e.rabbitmq.broker import Broker


def main(total: int) -> None:
    with Broker() as broker:
        def restart() -> None:
            broker.kill()
            broker.start()

        for line in trial.faults(broker, total, restart):
            print(line, flush=True)


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # A terminated trial still stops the broker and the nodes.
    main(int(sys.argv[1]) if sys.argv[1:] else 100_000)
