"""Turns each pair of a scenario and a driver into a test. All selected pairs are played before the first test reports its outcome."""

import os
import signal

import pytest

import runner

# SIGTERM then stops the nodes and drivers too.
signal.signal(signal.SIGTERM, signal.default_int_handler)


def pytest_addoption(parser):
    # CI's full tier runs the TypeScript client only in Node.js.
    drivers = [name for name in runner.DRIVERS if name != 'chromium' or not os.environ.get('STARLING_E2E_SMALL')]
    parser.addoption('--drivers', default=','.join(drivers), help='comma-separated names from drivers.yaml')


def pytest_generate_tests(metafunc):
    if 'pair' in metafunc.fixturenames:
        drivers = metafunc.config.getoption('drivers').split(',')
        if unknown := set(drivers) - set(runner.DRIVERS):
            raise pytest.UsageError(f'drivers.yaml has no driver {", ".join(unknown)}')
        metafunc.parametrize('pair', [(scenario['name'], driver) for scenario in runner.SCENARIOS for driver in drivers], ids='-'.join)


@pytest.fixture(scope='session')
def plays(request):
    return runner.run({item.callspec.params['pair'] for item in request.session.items if 'pair' in item.fixturenames})
