"""Describes the outcome of an episode."""

import dataclasses
from collections.abc import Iterator

from e2e.cluster.combined.dimensions import Combination
from e2e.cluster.combined.findings import Finding
from e2e.cluster.combined.ledger import Ledger
from e2e.cluster.combined.rules import judge

FINDINGS_SHOWN = 20


@dataclasses.dataclass
class Outcome:
    name: str
    combination: Combination
    ledger: Ledger
    findings: list[Finding] = dataclasses.field(init=False)

    def __post_init__(self) -> None:
        self.findings = judge(self.ledger)

    @property
    def verdict(self) -> str:
        return 'FAILED' if self.findings else 'passed'

    def lines(self) -> Iterator[str]:
        """Yields a summary, followed by the details."""
        timeline = sorted(self.ledger.timeline)
        start = timeline[0][0]
        acknowledged = sum(request.is_acknowledged for request in self.ledger.quiet.requests)
        delivered = sum(last - first + 1 for visit in self.ledger.noisy.visits for runs in visit.received.values() for first, last in runs)
        yield f'{self.verdict:6} {self.name}: {timeline[-1][0] - start:.0f} s, {acknowledged} quiet requests succeeded, {delivered} noisy events arrived'
        for finding in self.findings[:FINDINGS_SHOWN]:
            times = f' at {finding.times[0] - start:.1f} to {finding.times[-1] - start:.1f} s' if finding.times else ''
            yield f'    {finding.rule}: {finding.what} ({finding.count} times{times})'
        if len(self.findings) > FINDINGS_SHOWN:
            yield f'    and {len(self.findings) - FINDINGS_SHOWN} more findings'
        yield '  timeline:'
        yield from (f'    {time - start:6.1f} s  {text}' for time, text in timeline)
        yield f'  to repeat it: dev/run combined-trial {self.combination.options()}'
