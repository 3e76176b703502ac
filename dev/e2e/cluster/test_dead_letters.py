"""A short run of dev/run dead-letters."""

import contextlib

import pytest

from e2e.cluster.dead_letters import Shop, repair_failed_orders


@pytest.mark.long
def test_failed_orders_are_found_and_replayed_through_a_failover():
    with contextlib.ExitStack() as stack:
        repair_failed_orders(Shop(stack), 210)
