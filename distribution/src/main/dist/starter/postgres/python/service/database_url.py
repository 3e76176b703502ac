"""Applies the rules of libpq, and thus of psql, to a database URL where asyncpg has other ones."""

from urllib.parse import parse_qsl, urlencode

import asyncpg

# asyncpg would send these parameters to the server, which refuses them.
CLIENT_PARAMETERS = ('connect_timeout', 'fallback_application_name', 'gssencmode', 'keepalives', 'tcp_user_timeout')


def create_pool(url: str) -> asyncpg.Pool:
    address, _, query = url.partition('?')
    parameters = dict(parse_qsl(query))
    mode = parameters.get('sslmode')
    uses_system = parameters.get('sslrootcert') == 'system'
    if uses_system:
        del parameters['sslrootcert']
    elif 'sslrootcert' in parameters and mode not in ('disable', 'verify-full'):
        parameters['sslmode'] = 'verify-ca'  # An authority turns the verification on.
    elif mode == 'no-verify':
        parameters['sslmode'] = 'require'
    others = {name: value for name, value in parameters.items() if not name.startswith(CLIENT_PARAMETERS)}
    timeout = int(parameters.get('connect_timeout', 0)) or 60
    return asyncpg.create_pool(f'{address}?{urlencode(others)}', ssl=uses_system or None, timeout=timeout, min_size=1)
