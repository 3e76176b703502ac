"""Runs an asyncio object in a process of its own, so that a busy crowd cannot delay the quiet realm's clients."""

import asyncio
import gc
import multiprocessing
import signal
import traceback
from collections.abc import Awaitable, Callable
from multiprocessing.connection import Connection
from typing import Concatenate, Generic, ParamSpec, TypeVar

DEADLINE = 300

Subject = TypeVar('Subject')
Result = TypeVar('Result')
Arguments = ParamSpec('Arguments')


class Apart(Generic[Subject]):
    """The process gets a copy of the subject. Its tasks keep running between calls, and it ends with its parent."""

    def __init__(self, subject: Subject) -> None:
        context = multiprocessing.get_context('spawn')
        self._pipe, other_end = context.Pipe()
        self._process = context.Process(target=_main, args=(subject, other_end), daemon=True)
        self._process.start()
        other_end.close()

    def run(self, method: Callable[Concatenate[Subject, Arguments], Awaitable[Result]], /, *args: Arguments.args, **kwargs: Arguments.kwargs) -> Result:
        result: Result
        try:
            self._pipe.send((method, args, kwargs))
            if not self._pipe.poll(DEADLINE):
                self._kill()  # Otherwise the next call would get this one's result.
                raise TimeoutError(f'{method.__qualname__} did not return within {DEADLINE} s')
            result, failure = self._pipe.recv()
        except (EOFError, ConnectionError):
            self._process.join()
            raise ChildProcessError(f'the process for {method.__qualname__} has ended with {self._process.exitcode}') from None
        if failure:
            raise failure
        return result

    def close(self) -> None:
        self._kill()
        self._pipe.close()

    def _kill(self) -> None:
        self._process.kill()
        self._process.join()


def _main(subject: object, pipe: Connection) -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # The parent handles Ctrl-C.
    gc.disable()  # The process is short-lived, and keeps most of its objects.
    asyncio.run(_serve(subject, pipe))


async def _serve(subject: object, pipe: Connection) -> None:
    while True:
        try:
            method, args, kwargs = await asyncio.to_thread(pipe.recv)
        except EOFError:
            return
        try:
            pipe.send((await method(subject, *args, **kwargs), None))
        except Exception as failure:
            failure.add_note(traceback.format_exc())
            pipe.send((None, failure))
