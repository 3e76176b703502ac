"""A WAMP client that reconnects, resumes and recovers missed events by itself.

    async with starling_wamp.connect('ws://127.0.0.1:18080/ws', realm='realm1') as app:
        print(await app.call('com.example.add', 2, 3))

Start at `connect` and `Client`. `starling_wamp.blocking` has the same calls without `await`.
"""

from . import blocking, logins
from ._calls import ResultStream
from ._client import Client, RegisterOptions, connect
from ._device_secrets import generate_device_secret
from ._durations import Duration
from ._errors import ClientClosed, ConnectionLost, LoginRefused, Reject, RetryAfter, WampError
from ._events import EventStream, Subscription
from ._history import HistoryPage
from ._map import LiveMap
from ._presence import Member, Membership, PresenceChange, PresenceWatch
from ._procedures import Registration
from ._tasks import Task, TaskPage, TaskRequest, TaskStatus, TaskUpdate, TaskUpdates
from ._uris import uri
from ._values import (
    Event,
    Gap,
    Invocation,
    Limits,
    Procedure,
    Result,
    SessionInfo,
    State,
    TaskAttempt,
    Topic,
    WithCheckpoint,
)

__all__ = [
    'Client',
    'ClientClosed',
    'ConnectionLost',
    'Duration',
    'Event',
    'EventStream',
    'Gap',
    'HistoryPage',
    'Invocation',
    'Limits',
    'LiveMap',
    'LoginRefused',
    'Member',
    'Membership',
    'PresenceChange',
    'PresenceWatch',
    'Procedure',
    'RegisterOptions',
    'Registration',
    'Reject',
    'Result',
    'ResultStream',
    'RetryAfter',
    'SessionInfo',
    'State',
    'Subscription',
    'Task',
    'TaskAttempt',
    'TaskPage',
    'TaskRequest',
    'TaskStatus',
    'TaskUpdate',
    'TaskUpdates',
    'Topic',
    'WampError',
    'WithCheckpoint',
    'blocking',
    'connect',
    'generate_device_secret',
    'logins',
    'uri',
]
