"""Only type-checked: options accept durations with a unit, and are read back as seconds."""

from typing import assert_type

from starling_wamp import Limits, Procedure, TaskRequest
from starling_wamp.typed import CallOptions, TaskOptions


def read_back(call: CallOptions, task: TaskOptions) -> None:
    limits = Limits(queue_age='1m', attempt_timeout='5s', reconnect_delay='5s', silence='5s', drain_timeout='5s')
    request = TaskRequest('a', delay='5s', start_timeout='5s')
    procedure = Procedure('a', returns=int, timeout='5s')
    assert_type(limits.queue_age + limits.attempt_timeout + limits.reconnect_delay, float)
    assert_type(limits.silence + limits.drain_timeout, float)
    assert_type(request.delay or request.start_timeout, float | None)
    assert_type(procedure, Procedure[int])
    assert_type(procedure.timeout, float | None)
    assert_type(call['timeout'] or task['delay'] or task['start_timeout'], float | None)
