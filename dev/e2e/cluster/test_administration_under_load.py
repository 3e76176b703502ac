"""A site and a centre are administered at random while events flow, and no acknowledged event is lost silently."""

import pytest

from e2e.cluster.load import trial
from e2e.cluster.load.operations import OPERATIONS

# Each of these waits for an orderly stop. dev/run administration-under-load runs them.
SLOW = {'skew_clock', 'stop_node'}


@pytest.mark.long
def test_no_acknowledged_event_is_lost_silently():
    assert trial.run(seed=1, site_size=1, names=sorted(OPERATIONS.keys() - SLOW)) > 0
