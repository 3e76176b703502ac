import contextlib
import logging
import os
from collections.abc import AsyncIterator

from starling_wamp import WampError, connect, logins

# With several URLs, the service moves to another node when its node fails.
urls = [url.strip() for url in os.environ['APP_URL'].split(',')]
app = connect(urls, realm='app', login=logins.password('service', os.environ['APP_PASSWORD']))


@contextlib.asynccontextmanager
async def hide_errors() -> AsyncIterator[None]:
    """Callers see only a WampError whose URI starts with `app.`. Other errors go to the log."""
    try:
        yield
    except Exception as error:
        if isinstance(error, WampError) and error.uri.startswith('app.'):
            raise
        logging.exception('A call failed')
        raise WampError('app.error.internal', 'Something went wrong.') from error
