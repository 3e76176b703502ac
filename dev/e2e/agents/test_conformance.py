"""The conformance suite of the Model Context Protocol judges what a node serves AI agents."""

import pathlib
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[3]


# 2025-11-25 is judged by dev/scripts/agent-conformance alone: the build has no time for both.
@pytest.mark.parametrize('revision', ['2026-07-28'])
def test_all_that_a_revision_requires_works(revision):
    judged = subprocess.run([ROOT / 'dev/scripts/agent-conformance', revision], capture_output=True, text=True, timeout=500)
    assert judged.returncode == 0, judged.stdout[-3000:] + judged.stderr[-3000:]
    assert 'Total' in judged.stdout, 'the suite has judged something'
