"""Rounds of overlapping operations, each followed by a check of the invariant."""

import contextlib
import random
import time
from collections.abc import Iterator, Sequence

from e2e.cluster.load import invariant
from e2e.cluster.load.deployment import Deployment
from e2e.cluster.load.operations import OPERATIONS

OPERATIONS_PER_ROUND = 4
PAUSE_SECONDS_MAX = 0.4


def draw_rounds(names: Sequence[str], passes: int, choices: random.Random) -> Iterator[list[str]]:
    """Each pass uses every operation once."""
    for _ in range(passes):
        shuffled = choices.sample(names, len(names))
        for first in range(0, len(shuffled), OPERATIONS_PER_ROUND):
            yield shuffled[first:first + OPERATIONS_PER_ROUND]


def run(seed: int, site_size: int, names: Sequence[str], passes: int = 1) -> int:
    """Returns how many events were acknowledged. The seed fixes the operations, but not their timing."""
    rounds = list(draw_rounds(names, passes, random.Random(seed)))
    deployment = Deployment(site_size, random.Random(seed))
    try:
        deployment.start()
        invariant.check(deployment)
        for chosen in rounds:
            print(f'seed {seed}, event {deployment.ledger.sent}: {", ".join(chosen)}', flush=True)
            with contextlib.ExitStack() as lasting:
                for name in chosen:
                    lasting.enter_context(OPERATIONS[name](deployment))
                    time.sleep(deployment.choices.uniform(0, PAUSE_SECONDS_MAX))
            invariant.check(deployment)
        return len(deployment.ledger.acknowledged)
    except Exception:
        for host in deployment.site.hosts + deployment.centre.hosts:
            if host.node.process:
                print(f'--- log of {host.name}\n{host.node.log()}')
        raise
    finally:
        deployment.remove()
