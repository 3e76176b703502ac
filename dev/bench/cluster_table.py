"""Prints the medians of dev/bench/cluster.sh: processor time of all routers per routed message, and its ratios."""

import statistics
import sys

from table import median, read


def main(path):
    print("| case | where | CPU us per message | x one node | two nodes / this | operations/s | p50 / p99 us | lost, errors | runs |")
    print("|---|---|---|---|---|---|---|---|---|")
    for case, variants in read(path).items():
        alone = median(variants.get("one-node", []), "cpu_us_per_msg")
        linked = median(variants.get("two-nodes", []), "cpu_us_per_msg")
        for variant, runs in variants.items():
            cpu = median(runs, "cpu_us_per_msg")
            p50, p99 = (statistics.median(run["lat_us"][key] for run in runs) for key in ("p50", "p99"))
            bad = sum(run.get("lost", 0) + run.get("errors", 0) + run.get("failures", 0) for run in runs)
            ratio = f"{cpu / alone:.2f}" if alone and cpu else "-"
            share = f"{linked / cpu:.2f}" if linked and cpu else "-"
            print(
                f"| {case} | {variant} | {cpu:.2f} | {ratio} | {share} | "
                f"{median(runs, 'ops_s'):,.0f} | {p50:.0f} / {p99:.0f} | {bad} | {len(runs)} |"
            )


if __name__ == "__main__":
    main(sys.argv[1])
