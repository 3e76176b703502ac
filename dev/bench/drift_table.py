"""Prints the result of dev/bench/drift.sh: the ratios of runs that were made at the same time."""

import pathlib
import statistics
import sys
from typing import Any

from load_result import read_run


def read(path: str) -> list[dict[str, Any]]:
    return [read_run(line) for line in pathlib.Path(path).read_text(encoding='utf-8').splitlines()]


def main(old_path: str, new_path: str) -> None:
    ratios: dict[str, list[float]] = {}
    for old, new in zip(read(old_path), read(new_path), strict=True):
        ratios.setdefault(new['label'], []).append(new['cpu_us_per_msg'] / old['cpu_us_per_msg'])
    print('| case | CPU time per message, new / old | range of the rounds |')
    print('|---|--:|--:|')
    for case, rounds in ratios.items():
        print(f'| {case} | {statistics.median(rounds):.2f} | {min(rounds):.2f} to {max(rounds):.2f} |')


if __name__ == '__main__':
    main(*sys.argv[1:])
