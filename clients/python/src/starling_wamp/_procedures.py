"""Serves a function as a procedure."""

import asyncio
import contextlib
import dataclasses
import functools
import inspect
import threading
from collections.abc import Callable
from typing import Any

from . import _tracing
from ._contracts import Contract
from ._core.messages import Message
from ._core.registrations import OpenInvocation
from ._errors import ClientClosed, Reject, WampError
from ._runtime import Runtime
from ._shapes import Mismatch
from ._values import Invocation, Result, WithCheckpoint

_CAPACITY_MAX = 2**31 - 1


@dataclasses.dataclass(frozen=True)
class Declaration:
    """All that is needed to register a function, in any `async with` block of its client."""

    procedure: str
    function: Callable[..., Any]
    contract: Contract
    options: dict[str, Any]
    concurrency: int
    is_consumer: bool = False

    def __post_init__(self) -> None:
        if self.concurrency < 1:
            raise ValueError(f'concurrency must be at least 1, but is {self.concurrency}')

    def capacity(self, threads: int | None) -> int:
        """Returns how many invocations can run at once, if plain functions share this many threads."""
        is_async = inspect.iscoroutinefunction(self.function) or inspect.isasyncgenfunction(self.function)
        return int(min(self.concurrency, _CAPACITY_MAX if is_async or threads is None else threads))


class Registration:
    """A registered procedure. The client restores it in each new session."""

    def __init__(self, runtime: Runtime, declaration: Declaration) -> None:
        if runtime.is_closing:
            raise ClientClosed()
        self.procedure = declaration.procedure
        self._runtime = runtime
        self._declaration = declaration
        function = declaration.function
        is_generator = inspect.isasyncgenfunction(function) or inspect.isgeneratorfunction(function)
        self._call = None if is_generator else runtime.host.awaitable(function)
        self._slots = asyncio.Semaphore(declaration.concurrency)
        # With the option `concurrency`, the router would refuse the ordinary calls that wait here for a slot.
        options = {'x_task_concurrency': declaration.capacity(runtime.limits.threads), **declaration.options}
        self._offer = runtime.engine.registrations.add(self.procedure, options, self._on_invocation)
        self._offer.reconcile()

    async def unregister(self) -> None:
        """Takes no more calls. Running invocations continue."""
        self._offer.withdraw()
        await self._runtime.settled(self._offer)

    async def _confirmed(self) -> None:
        """Waits for the router's answer. If that fails or is canceled, unregisters."""
        try:
            await self._runtime.settled(self._offer)
        except BaseException:
            self._offer.withdraw()
            raise

    def _on_invocation(self, invocation: OpenInvocation) -> None:
        task = self._runtime.host.spawn(self._serve(invocation))
        invocation.on_interrupt = task.cancel
        self._runtime.work_started('handler')
        task.add_done_callback(functools.partial(self._on_done, invocation))

    def _on_done(self, invocation: OpenInvocation, task: asyncio.Task[None]) -> None:
        if task.cancelled():  # That can happen before `_serve` has started.
            invocation.fail(WampError('wamp.error.canceled', 'the procedure was interrupted'))
        self._runtime.work_finished('handler')

    async def _serve(self, invocation: OpenInvocation) -> None:
        try:
            async with self._slots:
                args, kwargs = self._arguments(invocation)
                with _tracing.continued(invocation.details):
                    if self._call is not None:
                        result = await self._call(*args, **kwargs)
                    else:
                        result = await self._generate(invocation, self._declaration.function(*args, **kwargs))
            invocation.finish(_payload_of(self._declaration.contract.result(result)))
        except Exception as error:
            invocation.fail(self._for_caller(invocation, error))

    def _arguments(self, invocation: OpenInvocation) -> tuple[Any, dict[str, Any]]:
        contract = self._declaration.contract
        try:
            args, kwargs = contract.bind(invocation.args, invocation.kwargs)
        except Mismatch as mismatch:
            # A consumer's event would fail in the same way on each retry.
            message = str(mismatch)
            is_consumer = self._declaration.is_consumer
            raise Reject(message) if is_consumer else WampError('wamp.error.invalid_argument', message) from None
        if contract.invocation_parameters:
            kwargs |= dict.fromkeys(contract.invocation_parameters, self._describe(invocation))
        return args, kwargs

    def _describe(self, invocation: OpenInvocation) -> Invocation:
        interrupted, cancel = threading.Event(), invocation.on_interrupt

        def interrupt() -> None:
            interrupted.set()
            if cancel is not None:
                cancel()

        async def progress(value: object) -> None:
            if invocation.details.get('receive_progress'):
                invocation.send_progress(_progress_of(invocation, value))
                await self._runtime.writable()

        invocation.on_interrupt = interrupt
        procedure = invocation.details.get('procedure', self.procedure)
        return Invocation(procedure, invocation.details, interrupted, progress)

    async def _generate(self, invocation: OpenInvocation, generator: Any) -> list[Any] | None:
        """Sends each value as a progressive result, or returns them all if the caller wants none."""
        if not inspect.isasyncgen(generator):
            generator = self._runtime.host.handler_threads.iterate(generator)
        async with contextlib.aclosing(generator) as values:
            if not invocation.details.get('receive_progress'):
                return [each.value if isinstance(each, WithCheckpoint) else each async for each in values]
            async for value in values:
                invocation.send_progress(_progress_of(invocation, value))
                await self._runtime.writable()
        return None

    def _for_caller(self, invocation: OpenInvocation, error: Exception) -> WampError:
        # The router's verdict on a nested request, such as `unavailable`, would be false for this call.
        if isinstance(error, WampError) and (error.dispatched is None or _is_from_application(error)):
            return error
        self._runtime.report(f'the procedure {self.procedure} failed', error)
        is_shown = self._runtime.error_messages or 'x_task' in invocation.details or 'x_consumer' in invocation.details
        message = str(error) or type(error).__name__
        return WampError('wamp.error.runtime_error', message if is_shown else 'the procedure failed')


def _is_from_application(error: WampError) -> bool:
    return not error.uri.startswith(('wamp.', 'starling.'))


def _progress_of(invocation: OpenInvocation, progress: object) -> Message:
    if not isinstance(progress, WithCheckpoint):
        return _payload_of(progress)
    if 'x_task' not in invocation.details:  # An ordinary caller must not see the checkpoint.
        return _payload_of(progress.value)
    result = progress.value if isinstance(progress.value, Result) else Result([progress.value])
    return [list(result.args), {**result.kwargs, 'x_checkpoint': progress.checkpoint}]


def _payload_of(result: object) -> Message:
    if isinstance(result, Result):
        return [list(result.args), result.kwargs]
    return [] if result is None else [[result]]
