"""The errors of requests and handlers."""

from typing import Any, Literal

from ._durations import Duration, to_seconds

Dispatched = Literal['no', 'yes', 'unknown']


class WampError(Exception):
    """An error with a URI. Raise it in a procedure to send the URI, `args` and `kwargs` to the caller."""

    dispatched: Dispatched | None = None
    """Whether the failed request has run. It is safe to repeat after `no`. None if the application made the error."""

    def __init__(self, uri: str, /, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args)
        self.uri = uri
        self.kwargs = kwargs

    @property
    def message(self) -> str:
        """The first argument if it is a string, which by convention describes the error."""
        return self.args[0] if self.args and isinstance(self.args[0], str) else ''

    def __str__(self) -> str:
        return f'{self.uri}: {self.message}' if self.message else self.uri

    def __repr__(self) -> str:
        return f'<{type(self).__name__} {self}>'

    def __reduce__(self) -> tuple[Any, ...]:
        # The default would pass `args` to the constructor, whose parameters are different.
        return _restore, (type(self), self.args), self.__dict__


class LoginRefused(WampError):
    """The router refused the login for a reason that retrying cannot remove. The client has stopped."""

    dispatched = 'no'


class ConnectionLost(WampError):
    """The session ended before the request was answered."""

    def __init__(self, message: str, dispatched: Dispatched = 'unknown') -> None:
        super().__init__('wamp.error.network_failure', message)
        self.dispatched = dispatched


class ClientClosed(WampError):
    """The client was closed before the request was answered."""

    def __init__(self, message: str = 'the client is closed', dispatched: Dispatched = 'no') -> None:
        super().__init__('wamp.error.canceled', message)
        self.dispatched = dispatched


class Reject(WampError):
    """Raise it in a worker to make the event a dead letter, or to fail the task, without a retry."""

    def __init__(self, message: str) -> None:
        super().__init__('starling.error.reject', message)


class RetryAfter(WampError):
    """Raise it in a worker to have the event or task retried after a delay. A number means seconds."""

    def __init__(self, delay: Duration, message: str = 'the worker asked for a retry') -> None:
        after = delay if isinstance(delay, str) else to_seconds(delay)  # The router reads strings itself.
        super().__init__('starling.error.retry', message, after=after)


def request_error(uri: str, message: str, dispatched: Dispatched = 'no') -> WampError:
    """Returns the error of a request that the client itself fails."""
    error = WampError(uri, message)
    error.dispatched = dispatched
    return error


def _restore(kind: type[WampError], args: tuple[Any, ...]) -> WampError:
    return kind.__new__(kind, *args)
