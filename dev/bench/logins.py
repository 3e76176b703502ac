"""A secured realm for the load generator, whose users log in with the signed tokens of an identity provider."""

import base64
import hashlib
import json
import os
import pathlib
import time
from collections.abc import Iterable

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

ISSUER = 'https://login.example.com'
LIFETIME_SECONDS = 86_400
PERMISSIONS = ['wamp.call', 'wamp.register', 'wamp.publish', 'wamp.subscribe', 'starling.presence.join', 'starling.presence.watch']
ED25519_ORDER = 2**252 + 27742317777372353535851937790883648493


def _key_pair() -> tuple[int, bytes]:
    """Returns a secret scalar and its public point (RFC 8032, section 5.1.5)."""
    seed = os.urandom(32)
    scalar = int.from_bytes(hashlib.sha512(seed).digest()[:32], 'little') & (2**254 - 8) | 2**254
    return scalar, Ed25519PrivateKey.from_private_bytes(seed).public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)


_secret, _public_key = _key_pair()
_nonce, _nonce_point = _key_pair()


def _sign(message: bytes) -> bytes:
    """Signs with one nonce for all messages, so that a million tokens take seconds. Verifying them costs as much as ever.

    Two such signatures reveal the key, so this is only for a key that lasts for one run.
    """
    challenge = int.from_bytes(hashlib.sha512(_nonce_point + _public_key + message).digest(), 'little')
    return _nonce_point + ((_nonce + challenge * _secret) % ED25519_ORDER).to_bytes(32, 'little')


def _base64(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b'=').decode()


def realms(**more: object) -> str:
    """Returns the value of the setting `realms`. It contains the issuer's key, so a node fetches nothing."""
    key = {'kty': 'OKP', 'crv': 'Ed25519', 'kid': 'bench', 'x': _base64(_public_key)}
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
    return f'{signed}.{_base64(_sign(signed.encode()))}'


def write(file: pathlib.Path, users: Iterable[int]) -> pathlib.Path:
    """Writes the file for the generator's option `--logins`."""
    with file.open('w', encoding='utf-8') as lines:
        lines.writelines(f'user{number} {token(f"user{number}")}\n' for number in users)
    return file
