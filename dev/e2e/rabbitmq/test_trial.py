"""A short run of dev/run rabbitmq-trial."""

import pytest

from e2e.rabbitmq import trial


@pytest.mark.long
def test_nothing_is_lost_through_a_restart_a_memory_alarm_and_a_killed_node(broker):
    def restart():
        broker.control('eval', 'rabbit:stop(), rabbit:start().')  # Much cheaper than a new process.

    assert len(list(trial.faults(broker, 4000, restart))) == 5
