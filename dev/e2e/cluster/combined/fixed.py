"""The fixed list: every combination that has ever failed, and episodes that cover all pairs."""

import functools
import itertools
import re

from e2e.cluster.combined.dimensions import MB, Combination, Load, Operation, Placement, Settings, Sickness, Transport, draw

CASES = {
    'large-event-after-small': Combination(nodes=1, heap=512, crowd=8_000, sizes=(16, 61_440)),
    'large-event-for-browsers': Combination(nodes=1, heap=128, crowd=8_000, transport=Transport.BROWSER, sizes=(16, 40_000)),
    'stop-after-burst': Combination(crowd=8_000, burst=3_000, operations=(Operation.RESTART,)),
    'overlapping-replacements': Combination(
        settings=Settings.CHART, placement=Placement.SPREAD, loads=(Load.SLOW_CALLS,), burst=5, operations=(Operation.OVERLAP, Operation.OVERLAP)),
    'paced-drain-with-hand-over': Combination(settings=Settings.COMPOSE, crowd=1_500, placement=Placement.FIRST, operations=(Operation.RESTART,)),
    'paced-leave': Combination(nodes=3, settings=Settings.SYSTEMD, crowd=1_500, placement=Placement.FIRST, operations=(Operation.LEAVE,)),
    'restart-during-leave': Combination(
        nodes=3, heap=128, settings=Settings.CHART, crowd=1_500, transport=Transport.BROWSER, loads=(Load.RESULTS, Load.RETAINED), sizes=(1_000, 60_000),
        burst=10, operations=(Operation.LEAVE, Operation.RESTART), target=2),
    'only-member-restarts': Combination(nodes=1, settings=Settings.CHART, operations=(Operation.RESTART,)),
    'lone-restart-with-open-calls': Combination(nodes=1, settings=Settings.SYSTEMD, loads=(Load.SLOW_CALLS,), operations=(Operation.RESTART,)),
    'first-replacement-dies': Combination(operations=(Operation.LOSE_DISK,), accident=True, alarms=True),
    'successor-dies-during-drain': Combination(
        nodes=3, settings=Settings.COMPOSE_PERSISTENT, crowd=1_500, operations=(Operation.OVERLAP,), target=2, accident=True),
    'second-node-dies': Combination(nodes=1, settings=Settings.CHART, operations=(Operation.ADD,), accident=True),
    'every-node-replaced': Combination(nodes=3, operations=(Operation.REPLACE, Operation.LOSE_DISK, Operation.REPLACE, Operation.ADD, Operation.REMOVE)),
    'replaced-under-same-name': Combination(operations=(Operation.REPLACE, Operation.REPLACE), same_name=True),
    'disk-lost-behind-backlog': Combination(link=1, sizes=(MB,), burst=12, operations=(Operation.LOSE_DISK,), delay=6),
    'large-results-on-slow-link': Combination(heap=512, link=12, crowd=150, loads=(Load.RESULTS,), sizes=(MB,), burst=150),
    'tasks-behind-large-messages': Combination(
        nodes=3, loops=2, settings=Settings.CHART, link=1, transport=Transport.BROWSER, placement=Placement.SPREAD, deaf=20,
        loads=(Load.ARGUMENTS, Load.DURABLE), sizes=(MB, 16), burst=11, operations=(Operation.PAUSE, Operation.REMOVE), target=2, delay=5),
    'drain-on-slow-link': Combination(
        nodes=3, loops=2, heap=128, settings=Settings.SYSTEMD, link=1, loads=(Load.SLOW_CALLS, Load.ARGUMENTS), sizes=(16, 60_000), burst=199,
        operations=(Operation.RESTART,)),
    'stop-behind-backlog': Combination(
        nodes=3, loops=4, settings=Settings.SYSTEMD, link=1, loads=(Load.RETAINED,), sizes=(1_000, 16), burst=10_000, operations=(Operation.RESTART,)),
    'backlog-outlasts-drain-time': Combination(nodes=3, link=1, loads=(Load.RETAINED,), sizes=(1_000,), burst=7_000, operations=(Operation.RESTART,)),
    'calls-behind-a-repair': Combination(nodes=3, link=1, loads=(Load.DURABLE,), sizes=(60_000,), burst=180, operations=(Operation.REMOVE,)),
    'slow-link-of-one-node': Combination(
        nodes=3, loads=(Load.EVENTS, Load.DURABLE), histories=8, sizes=(60_000,), burst=110, sickness=Sickness.SLOW_LINK, target=2),
    'sessions-resume-elsewhere': Combination(heap=128, crowd=500, placement=Placement.FIRST, resume=True, sizes=(16, 100_000)),
    'modest-burst-small-heap': Combination(nodes=3, heap=128, settings=Settings.CHART, link=1, placement=Placement.SPREAD, sizes=(6_000,), burst=2_000),
    'full-disk-of-one-node': Combination(nodes=3, placement=Placement.SPREAD, sickness=Sickness.FULL_DISK),
}
"""Add each combination that finds a fault, under a name that describes the combination."""

SEEDS = (33, 90, 147, 751, 851, 1477, 1745, 1915, 1968, 2102, 2433, 2621, 2750, 2826, 2873, 2930)
"""They cover the pairs that the cases leave, with fewer episodes than a greedy choice."""
CANDIDATES = 3_000
Pair = tuple[Load | Settings, Operation]


def pairs(combination: Combination) -> set[Pair]:
    conditions: list[Load | Settings] = [*combination.loads, combination.settings]
    return set(itertools.product(conditions, combination.operations))


@functools.cache
def episodes() -> dict[str, Combination]:
    """Returns the cases and the seeds, followed by the draws that add the most missing pairs. Among equals, it takes one with a long burst."""
    chosen = CASES | {f'seed-{seed}': draw(seed) for seed in SEEDS}
    covered = set().union(*map(pairs, chosen.values()))
    drawn = {seed: draw(seed) for seed in range(CANDIDATES)}
    candidates = {seed: pairs(combination) for seed, combination in drawn.items()}
    while True:
        seed = max(candidates, key=lambda each: (len(candidates[each] - covered), drawn[each].burst > 2))
        if candidates[seed] <= covered:
            return chosen
        chosen[f'seed-{seed}'] = drawn[seed]
        covered |= candidates[seed]


def part(fraction: str) -> dict[str, Combination]:
    """Returns every second episode for `1/2`, and the others for `2/2`."""
    match = re.fullmatch(r'(\d+)/(\d+)', fraction)
    if not match or not 1 <= int(match[1]) <= int(match[2]):
        raise ValueError(f'{fraction} is no part of the list; write for example 1/2')
    return dict(list(episodes().items())[int(match[1]) - 1::int(match[2])])
