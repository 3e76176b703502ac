"""Tests the RabbitMQ bridge of packaged nodes against a broker on loopback: dev/run rabbitmq-trial TRIAL [MESSAGES]

    faults 100000   messages in each direction, through a killed broker, a memory alarm and a killed node
    cost 100000     CPU time per message, beside a program that uses only RabbitMQ's Java client

Exits with code 1 if a message is lost or reordered. Needs what dev/e2e/setup.sh installs, and a packaged tree: STARLING_HOME, or the
result of ./mvnw package.
"""

import signal
import sys

from e2e.rabbitmq import cost, trial
from e2e.rabbitmq.broker import Broker


def main(name: str, total: int) -> None:
    with Broker() as broker:
        def restart() -> None:
            broker.kill()
            broker.start()

        for line in trial.faults(broker, total, restart) if name == 'faults' else cost.compare(broker, total):
            print(line, flush=True)


if __name__ == '__main__':
    if len(sys.argv) < 2 or sys.argv[1] not in ('faults', 'cost'):
        sys.exit(__doc__)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # A terminated trial still stops the broker and the nodes.
    main(sys.argv[1], int(sys.argv[2]) if len(sys.argv) > 2 else 100_000)
