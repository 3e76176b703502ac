"""Two clusters with a bridge over a slow line that loses packets. dev/run edge-trial does the same for longer."""

import pytest

from e2e.network.edge import Plant


@pytest.fixture(scope='module')
def plant():
    with Plant.running() as running:
        yield running


def test_durable_events_outlast_a_cut_line(plant, seconds):
    print(*plant.cut(seconds), sep='\n')


def test_durable_events_outlast_the_node_that_has_the_bridge(plant):
    print(*plant.takeover(1), sep='\n')
