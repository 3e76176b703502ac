"""Rotates the outgoing credentials of three packaged nodes under traffic, and revokes the old ones: dev/run rotation-trial [MESSAGES]

It covers a connector, a webhook, Kafka, RabbitMQ and PostgreSQL, all on loopback. Each carries at least MESSAGES (1000) before the rotation,
after it, and after the revocation. Exits with code 1 if a message is lost, a request is refused or a client is disconnected. Needs what
dev/e2e/setup.sh installs, and the result of ./mvnw package -P-minimal.
"""

import signal
import sys

from e2e.rotation import trial

if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # A terminated trial still stops the servers and the nodes.
    for line in trial.run(int(sys.argv[1]) if sys.argv[1:] else 1000):
        print(line, flush=True)
