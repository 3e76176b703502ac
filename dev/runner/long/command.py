"""The command line of dev/run long."""

import argparse
from collections.abc import Iterable, Sequence

from runner.long.execution import OUTPUT, exit_on_signals, run_steps
from runner.long.needs import BUILD, SETUP
from runner.long.parts import PARTS, STEPS, with_providers
from runner.long.step import PART_MINUTES_MAX
from runner.tool import ROOT

DESCRIPTION = f"""Runs the long test tier: volumes, kills, fresh seeds, the slow end-to-end suites, compatibility with the last release,
and every tool of dev/run at its smallest size. Each part is sized for at most {PART_MINUTES_MAX} minutes on two cores.

It needs Linux, and many steps need root. Run these commands first:

    {SETUP}
    {BUILD}

The run continues after a step fails or times out. A step that lacks a prerequisite is skipped, or fails if CI=true.
Each step writes its output to {OUTPUT}/STEP.txt."""


def print_steps(parts: Iterable[str]) -> None:
    width = max(map(len, STEPS))
    for part in parts:
        print(f'{part} (about {sum(step.minutes for step in PARTS[part]):.0f} min):')
        for step in PARTS[part]:
            print(f'  {step.name:{width}}  {step.command}')


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog='dev/run long', description=DESCRIPTION, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('parts', nargs='*', metavar='PART', help='default: all parts')
    modes = parser.add_mutually_exclusive_group()
    modes.add_argument('--list', action='store_true', help='print the parts with their steps')
    modes.add_argument('--list-parts', action='store_true', help='print only the names of the parts')
    modes.add_argument('--step', nargs='+', action='extend', default=[], help='run single steps')
    options = parser.parse_args(arguments)
    for kind, names, known in (('part', options.parts, PARTS.keys()), ('step', options.step, STEPS.keys())):
        if unknown := [name for name in names if name not in known]:
            parser.error(f"unknown {kind} '{unknown[0]}'. Run dev/run long --list to see all parts and steps.")
    parts = options.parts if options.parts or options.step else list(PARTS)
    if options.list:
        print_steps(parts)
        return 0
    if options.list_parts:
        print(*parts, sep='\n')
        return 0
    exit_on_signals()
    return run_steps(with_providers([step for part in parts for step in PARTS[part]] + [STEPS[name] for name in options.step]), ROOT)
