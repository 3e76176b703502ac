"""Autobahn on Twisted: every case on every transport and serializer."""

import pytest

from e2e.python import twisted_backend as backend
from e2e.python.contract import CASES, run_case
from e2e.python.endpoints import SERIALIZERS, TRANSPORTS


@pytest.mark.parametrize('case', CASES, ids=lambda case: case.__name__)
@pytest.mark.parametrize('transport,serializer', [
    pytest.param(transport, serializer, id=f'{backend.NAME}/{transport}/{serializer}')
    for transport in TRANSPORTS for serializer in SERIALIZERS])
@pytest.mark.long
def test(case, transport, serializer):
    backend.run(run_case(case, backend, transport, serializer))
