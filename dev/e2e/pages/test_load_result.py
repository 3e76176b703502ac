"""The benchmarks refuse a run whose figures would mislead."""

import json

import pytest

from bench.load_result import read_run

CLEAN = {'label': 'calls', 'cpu_us_per_msg': 2.5, 'lost': 0, 'errors': 0, 'failures': 0}
COUNTS = ['lost', 'errors', 'failures']


@pytest.mark.parametrize('run', [CLEAN, {'label': 'node|rs', 'live_bytes': 900}])
def test_a_run_without_problems_is_returned(run):
    assert read_run(json.dumps(run)) == run


@pytest.mark.parametrize('count', COUNTS)
def test_a_run_with_a_problem_is_refused(count):
    with pytest.raises(SystemExit, match=r'errors or lost messages.*calls'):
        read_run(json.dumps(CLEAN | {count: 1}))


@pytest.mark.parametrize('count', COUNTS)
def test_a_run_that_omits_a_count_is_refused(count):
    with pytest.raises(SystemExit, match=f'does not report {count}.*calls'):
        read_run(json.dumps({key: value for key, value in CLEAN.items() if key != count}))
