"""Measures what many realms cost an idle node: time to ready, live heap and memory.

    dev/run realms [REALMS...]

Each number of realms is a variant, by default 1 and 10000. Each realm has a user with a password, a group, two grants and a source; `starling apply`
makes them. Then the node is started again with the same data directory, and measured. Live heap is what a class histogram counts, behind a full
collection; memory is VmRSS before it. With HISTOGRAM=1 the largest classes are printed. Needs a JDK.
"""

import base64
import json
import os
import sys
import time

from harness.memory import class_histogram, live_heap, resident_mebibytes
from harness.node import Node
from start import seconds_to_ready


def realm(number):
    """A realm as Bondy writes it; the password is a record, since making 10,000 would take minutes."""

    def secret(kind):
        return base64.b64encode(f"{kind} of {number}".ljust(32).encode()).decode()

    return {
        "uri": f"com.tenant{number}",
        "description": f"Tenant {number}",
        "groups": [{"name": "staff"}],
        "users": [{
            "username": f"user{number}",
            "groups": ["staff"],
            "password": {
                "version": "1.2",
                "protocol": "cra",
                "params": {"kdf": "pbkdf2", "iterations": 100000, "hash_function": "sha256", "hash_length": 32},
                "data": {"salt": secret("salt"), "salted_password": secret("key")},
            },
        }],
        "grants": [
            {"permissions": ["wamp.call", "wamp.subscribe"], "roles": ["staff"], "resources": [{"uri": f"com.tenant{number}.", "match": "prefix"}]},
            {"permissions": ["wamp.publish"], "roles": "all", "resources": [{"uri": "com.news", "match": "exact"}]},
        ],
        "sources": [{"usernames": "all", "authmethod": "wampcra", "cidr": "10.0.0.0/8"}],
    }


def measure(number):
    """Returns the seconds that making the realms took, and of a node that is started with them: seconds to ready, MiB and bytes of live heap."""
    with Node() as node:
        file = node.directory / "realms.json"
        file.write_text(json.dumps([realm(i) for i in range(number)]))
        begun = time.monotonic()
        node.administer("apply", file)
        making = time.monotonic() - begun
        node.stop()
        seconds = seconds_to_ready(node)
        time.sleep(2)
        memory = resident_mebibytes(node.pid)
        if os.environ.get("HISTOGRAM"):
            print("\n".join(class_histogram(node.pid).splitlines()[:45]))
        return making, seconds, memory, live_heap(node.pid)


def main(numbers):
    """Prints a table with a row for each number of realms."""
    print("| realms | made in, s | seconds to ready | RSS, MiB | live heap, MiB |")
    print("|---|---|---|---|---|")
    heaps = []
    for number in numbers:
        making, seconds, memory, heap = measure(number)
        heaps.append(heap)
        print(f"| {number} | {making:.1f} | {seconds:.2f} | {memory:.0f} | {heap / 2**20:.1f} |", flush=True)
    if len(numbers) > 1:
        print(f"\nLive heap of a realm: {(heaps[-1] - heaps[0]) / (numbers[-1] - numbers[0]):.0f} bytes")


if __name__ == "__main__":
    main([int(number) for number in sys.argv[1:]] or [1, 10_000])
