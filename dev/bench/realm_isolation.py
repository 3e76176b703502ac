"""Measures what a quiet realm notices of other realms' load on the link between two nodes, beside a NATS cluster with accounts.

The quiet realm sends 50 events and 50 calls per second between the nodes. The busy realms send one of these from the first node to the second:

    fan-out        5,000 small events in flight, each for 1,000 subscribers
    large-events   12 events of 1 MB in flight
    large-results  150 callers, which each fetch results of 1 MB
    replay         24 readers, each of a history of 4 MiB that only the first node has

The run fails if Starling's quiet realm loses an event, has a failed call, or waits longer than 200 ms plus the time that the load's largest
message takes on the link. Each load first warms up the nodes, and waits during that time do not count.
NATS is only shown. It comes from NATS_SERVER or the PATH. Use an idle machine.

    dev/run realm-isolation --busy-realms 10
    dev/run realm-isolation --loops 4
    dev/run realm-isolation --load large-results --link 8 --heap 128
    dev/run realm-isolation --homes OLD_TREE distribution/target/starling
"""

import argparse
import asyncio
import contextlib
import pathlib
import resource
import shutil
import sys
from collections.abc import Iterator

import durable_nats
from e2e.cluster.combined.addresses import hosts
from e2e.cluster.combined.apart import Apart
from harness.node import COMMAND, Node
from isolation import pairs, quiet
from isolation.loads import LOADS, BusyRealms, Load

WAIT_SECONDS_MAX = 0.2
BYTES_PER_MEGABIT = 125_000


async def measure(pair: pairs.Pair, busy: Apart[BusyRealms], load: Load, seconds: float) -> tuple[quiet.Experience, int]:
    return await quiet.observe(pair, asyncio.to_thread(busy.run, BusyRealms.run, load, seconds))


def run_loads(pair: pairs.Pair, realms: list[str], megabits: int, options: argparse.Namespace) -> Iterator[str]:
    """Prints a row for each load, and yields what has gone wrong."""
    link = f'{megabits} Mbit/s' if megabits else 'loopback'
    with contextlib.closing(Apart(BusyRealms(pair, realms))) as busy:
        busy.run(BusyRealms.give_way)
        for name in options.load:
            busy.run(BusyRealms.prepare, LOADS[name])
            cold, _ = asyncio.run(measure(pair, busy, LOADS[name], options.warm_up))
            seen, rate = asyncio.run(measure(pair, busy, LOADS[name], options.seconds))
            allowed = WAIT_SECONDS_MAX + (LOADS[name].largest_message / (megabits * BYTES_PER_MEGABIT) if megabits else 0)
            print(f'| {link} | {name} | {pair.title} | {rate:,} | {seen.sent} | {seen.lost_events} | {seen.failed_calls} '
                  f'| {seen.longest_wait * 1e3:,.0f} | {allowed * 1e3:,.0f} |', flush=True)
            problems = {
                'the busy realms received nothing': not rate, 'the quiet realm lost events': cold.lost_events + seen.lost_events,
                "the quiet realm's calls failed": cold.failed_calls + seen.failed_calls, 'the quiet realm waited too long': seen.longest_wait > allowed}
            yield from (f'{name}, {link}: {problem}' for problem, has_occurred in problems.items() if has_occurred)


def failures_of(node: Node) -> Iterator[str]:
    if not node.is_running() or 'OutOfMemoryError' in node.log_file.read_text(encoding='utf-8', errors='replace'):
        yield f'node {node.settings["node.name"]} has ended, or has run out of memory:\n{node.log()}'


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('--load', nargs='+', choices=LOADS, default=list(LOADS), help='the loads to run (default: all)')
    parser.add_argument('--link', nargs='+', type=int, default=[0, 100], metavar='MBIT', help="the link's rates; 0 is plain loopback (default: 0 100)")
    parser.add_argument('--seconds', type=float, default=3, help='the length of each load (default: 3)')
    parser.add_argument('--warm-up', type=float, default=10, metavar='SECONDS', help='how long each load runs before that (default: 10)')
    parser.add_argument('--busy-realms', type=int, default=1, help="how many realms divide the load's clients among themselves (default: 1)")
    parser.add_argument('--loops', type=int, help="each node's event loops (default: as shipped)")
    parser.add_argument('--heap', type=int, metavar='MIB', help="each node's heap (default: as shipped)")
    parser.add_argument('--homes', nargs=2, type=pathlib.Path, default=[COMMAND.parents[1]] * 2, metavar=('FIRST', 'SECOND'),
                        help='the packaged trees of the two nodes (default: STARLING_HOME, or the one that was built)')
    parser.add_argument('--without-nats', action='store_true', help='measures only Starling')
    options = parser.parse_args()
    if options.busy_realms < 1 or min(options.seconds, options.warm_up) <= 0 or min(options.link) < 0:
        parser.error('--busy-realms, --seconds and --warm-up must be positive, and --link must not be negative')
    if not options.without_nats and not shutil.which(durable_nats.COMMAND):
        parser.error(f'{durable_nats.COMMAND} is not installed; set NATS_SERVER, or pass --without-nats')
    return options


def main() -> None:
    options = parse_options()
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    busy_realms = [f'busy{number}' for number in range(options.busy_realms)]
    realms = [quiet.REALM, *busy_realms]
    node_options = pairs.NodeOptions([home.resolve() for home in options.homes], options.loops, options.heap)

    print('| link | load | server | busy: received per second | quiet: events, and calls | lost events | failed calls | longest wait, ms | allowed |')
    print('|---|---|---|--:|--:|--:|--:|--:|--:|')
    failures: list[str] = []
    for megabits in options.link:
        with pairs.starling(hosts(2), realms, megabits * BYTES_PER_MEGABIT, node_options) as (pair, nodes):
            failures += run_loads(pair, busy_realms, megabits, options)
            failures += [failure for node in nodes for failure in failures_of(node)]
        if not options.without_nats:
            with pairs.nats(hosts(2), realms, megabits * BYTES_PER_MEGABIT) as pair:
                list(run_loads(pair, busy_realms, megabits, options))
    if failures:
        sys.exit('\n'.join(['', 'FAILED', *failures]))


if __name__ == '__main__':
    main()
