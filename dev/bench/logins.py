"""A secured realm for the load generator, whose users log in with the signed tokens of an identity provider."""

import base64
import json
import pathlib
import time
from collections.abc import Iterable

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

ISSUER = 'https://login.example.com'
LIFETIME_SECONDS = 86_400
PERMISSIONS = ['wamp.call', 'wamp.register', 'wamp.publish', 'wamp.subscribe', 'starling.presence.join', 'starling.presence.watch']

_key = Ed25519PrivateKey.generate()


def _base64(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b'=').decode()


def realms(**more: object) -> str:
    """Returns the value of the setting `realms`. It contains the issuer's key, so a node fetches nothing."""
    key = {'kty': 'OKP', 'crv': 'Ed25519', 'kid': 'bench', 'x': _base64(_key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw))}
    issuer = {'issuer': ISSUER, 'audiences': ['starling'], 'jwks': {'keys': [key]}, 'groups_claim': 'roles', 'role_mapping': {'user': 'users'}}
    return json.dumps([{
        'uri': 'realm1',
        'authmethods': ['oauth2'],
        'oauth2_issuers': [issuer],
        'groups': [{'name': 'users'}],
        'sources': [{'usernames': 'all', 'authmethod': 'oauth2'}],
        'grants': [{'permissions': PERMISSIONS, 'roles': ['users'], 'resources': [{'uri': 'bench.', 'match': 'prefix'}]}],
        **more,
    }])


def token(user: str) -> str:
    claims = {'iss': ISSUER, 'aud': 'starling', 'sub': user, 'roles': ['user'], 'exp': int(time.time()) + LIFETIME_SECONDS}
    signed = '.'.join(_base64(json.dumps(part).encode()) for part in ({'alg': 'EdDSA', 'kid': 'bench'}, claims))
    return f'{signed}.{_base64(_key.sign(signed.encode()))}'


def write(file: pathlib.Path, users: Iterable[int]) -> pathlib.Path:
    """Writes the file for the generator's option `--logins`."""
    file.write_text(''.join(f'user{number} {token(f"user{number}")}\n' for number in users), encoding='utf-8')
    return file
