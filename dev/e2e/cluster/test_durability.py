"""What was acknowledged outlives faults of nodes and of their disks. dev/run durability does this for longer, and with more kinds."""

import os
import pathlib
import shutil
import subprocess

import pytest

from e2e.network.hosts import unavailable

RUN = pathlib.Path(__file__).resolve().parents[2] / 'run'
FAULTS = ['blackout', 'kill', 'truncate']


def test_acknowledged_events_outlive_power_cuts_kills_and_damage():
    if not os.access('/dev/loop-control', os.W_OK) or not shutil.which('mkfs.ext4'):
        pytest.skip('no disks can be made here')
    if reason := unavailable():
        pytest.skip(reason)
    command = [RUN, 'durability', str(len(FAULTS)), '--seed', '1', '--faults', *FAULTS]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as trial:
        try:
            told = trial.communicate()[0]
        finally:
            trial.terminate()
    assert trial.returncode == 0, told
    assert f'After {len(FAULTS)} faults' in told, told
