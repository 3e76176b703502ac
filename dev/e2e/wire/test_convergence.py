"""`await_converged`, with prepared answers of `starling.cluster.status`."""

import pytest

from harness.node import await_converged


def status(**behind):
    others = [{'name': name, 'self': False, 'behind': changes} for name, changes in behind.items()]
    return {'nodes': [{'name': 'a', 'self': True, 'behind': None}, *others]}


def test_it_waits_for_missing_unknown_and_lagging_nodes_but_not_for_unnamed_ones():
    answers = [status(), status(b=None), status(b=2), status(b=0, c=5)]
    await_converged(lambda: answers.pop(0), ['a', 'b'])
    assert answers == []


def test_it_names_the_nodes_that_lag_at_the_deadline():
    with pytest.raises(AssertionError, match=r'^not within 0 s: c did not receive all changes'):
        await_converged(lambda: status(b=0, c=1), ['a', 'b', 'c'], deadline=0)
