"""A short slice of `dev/run mqtt-fleet`."""

import pytest

from e2e.mqtt import fleet_trial
from e2e.network.hosts import unavailable


@pytest.mark.long
def test_persistent_sessions_survive_a_partition_and_a_wiped_disk():
    if reason := unavailable():
        pytest.skip(reason)
    fleet_trial.run(['partition', 'wipe'], seed=1, nodes=3)
