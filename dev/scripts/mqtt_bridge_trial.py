"""Tests the MQTT bridge of packaged nodes against brokers on loopback: dev/run mqtt-bridge-trial [MESSAGES] [--tls]

It sends MESSAGES (100000) in each direction through Mosquitto, aedes and another Starling cluster. It kills the brokers and each node,
silences the links, and edits the rules. Then a node with 192 MiB of heap gets a backlog of twice that size.
With --tls, the three nodes connect with TLS and client certificates, and the backlog is omitted.
Exits with code 1 if a message is not accounted for. Needs what dev/e2e/setup.sh installs, and a packaged tree: STARLING_HOME, or the
result of ./mvnw package.
"""

import signal
import sys

from e2e.mqtt_bridge import trial


def main(total: int, uses_tls: bool) -> None:
    for line in trial.faults(total, uses_tls):
        print(line, flush=True)
    if not uses_tls:
        print(trial.backlog())


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # A terminated trial still stops the brokers and the nodes.
    numbers = [int(argument) for argument in sys.argv[1:] if argument != '--tls']
    main(numbers[0] if numbers else 100_000, '--tls' in sys.argv)
