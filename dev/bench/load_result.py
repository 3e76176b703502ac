"""Reads the line of JSON that dev/bench/load.sh prints for one run."""

import json
import sys
from typing import Any

PROBLEM_COUNTS = ('lost', 'errors', 'failures')


def read_run(line: str | bytes) -> dict[str, Any]:
    """Returns the run's figures. Exits if it had errors or lost messages, because its figures would be misleading."""
    run: dict[str, Any] = json.loads(line)
    if any(run.get(count) for count in PROBLEM_COUNTS):
        sys.exit(f'a run had errors or lost messages: {json.dumps(run)}')
    # Runs that measure only idle sessions send no messages, and have no such counts.
    if 'cpu_us_per_msg' in run and (missing := [count for count in PROBLEM_COUNTS if count not in run]):
        sys.exit(f'a run does not report {", ".join(missing)}: {json.dumps(run)}')
    return run
