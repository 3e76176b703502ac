"""Reads the line of JSON that dev/bench/load.sh prints for one run."""

import json
import sys
from typing import Any


def read_run(line: str | bytes) -> dict[str, Any]:
    """Returns the run's figures. Exits if it had errors or lost messages, because its figures would be misleading."""
    run: dict[str, Any] = json.loads(line)
    if any(run.get(problem) for problem in ('lost', 'errors', 'failures')):
        sys.exit(f'a run had errors or lost messages: {json.dumps(run)}')
    return run
