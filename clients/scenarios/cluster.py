"""The packaged nodes, their realm, and the issuer whose tokens the realm accepts."""

import base64
import contextlib
import json
import time
from collections.abc import Iterable, Iterator, Mapping

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from harness.cluster import Cluster
from harness.node import Node

REALM = 'scenarios'
STABLE_NODE = 'c'
"""No scenario stops this node. The runner's own sessions use it."""

_ISSUER = 'https://login.example.com'
_ISSUER_KEY = Ed25519PrivateKey.generate()
_KEY_OF_KIM = Ed25519PrivateKey.from_private_bytes(bytes([7] * 32))


def issue_token(user: str, lifetime: int = 3600) -> str:
    """Returns a JSON Web Token that expires after `lifetime` seconds."""
    header = {'alg': 'EdDSA', 'kid': 'only'}
    claims = {'iss': _ISSUER, 'aud': 'starling', 'sub': user, 'roles': ['staff'], 'exp': int(time.time()) + lifetime}
    signed = '.'.join(_base64url(json.dumps(part).encode()) for part in (header, claims))
    return f'{signed}.{_base64url(_ISSUER_KEY.sign(signed.encode()))}'


@contextlib.contextmanager
def running_cluster(drivers: Iterable[str]) -> Iterator[Mapping[str, Node]]:
    """Starts the nodes `a`, `b`, `c` and `empty`, and removes them afterwards."""
    realms = json.dumps([_realm(list(drivers))])
    with Cluster('scenarios') as cluster, Cluster('outside') as outside:
        nodes = {name: cluster.add(name, _node(realms)) for name in (STABLE_NODE, 'a', 'b')}
        cluster.start()
        # It lacks the realm, and waits for a cluster that it never finds.
        empty = outside.add('empty', Node(node__bootstrap='false'))
        yield nodes | {'empty': empty.start()}


def _node(realms: str) -> Node:
    return Node(
        realms=realms,
        security__clock_leeway='1s',
        security__pbkdf_iterations=4096,
        limits__message_size='256KiB',
        limits__outbound_soft='1MiB',
        # On an overloaded machine, the defaults could lose a node or a session that a scenario expects to survive.
        cluster__link__silence='20s',
        limits__hello_timeout='2m',
        limits__resume_timeout='5m',
        limits__drain_timeout='5m',
    )


def _realm(drivers: list[str]) -> dict[str, object]:
    methods = ['oauth2', 'ticket', 'wampcra', 'cryptosign']
    issuer_key = {'kty': 'OKP', 'crv': 'Ed25519', 'alg': 'EdDSA', 'kid': 'only', 'x': _base64url(_ISSUER_KEY.public_key().public_bytes_raw())}
    permissions = ['wamp.call', 'wamp.cancel', 'wamp.register', 'wamp.unregister', 'wamp.publish', 'wamp.subscribe', 'wamp.unsubscribe',
                   'starling.presence.join', 'starling.presence.watch']
    return {
        'uri': REALM,
        'authmethods': methods,
        'relay_custom_attributes': ['x_note', 'x_consumer'],
        'circuit_breakers': [{'uri': 'app.guarded.', 'match': 'prefix', 'failures': 2, 'open_time': '1h', 'min_timeout': '100ms'}],
        'sources': [{'usernames': 'all', 'authmethod': method} for method in methods],
        'oauth2_issuers': [{
            'issuer': _ISSUER, 'audiences': ['starling'], 'jwks': {'keys': [issuer_key]}, 'groups_claim': 'roles', 'role_mapping': {'staff': 'staff'},
        }],
        'groups': [{'name': 'staff'}, *({'name': f'guests_{driver}'} for driver in drivers)],
        'dynamic_authorizers': [{'roles': [f'guests_{driver}'], 'procedure': f'app.authorize.{driver}'} for driver in drivers],
        'users': [
            {'username': 'ann', 'password': 'open sesame', 'groups': ['staff']},
            *({'username': f'guest_{driver}', 'password': 'open sesame', 'groups': [f'guests_{driver}']} for driver in drivers),
            {'username': 'kim', 'authorized_keys': [_KEY_OF_KIM.public_key().public_bytes_raw().hex()], 'groups': ['staff']},
        ],
        'grants': [
            {'permissions': permissions, 'roles': ['staff'], 'resources': [{'uri': f'{kind}.', 'match': 'prefix'} for kind in ('app', 'durable', 'evicting')]},
            {'permissions': ['wamp.call'], 'roles': ['staff'], 'uri': 'wamp.session.kill_by_authid'},
            {'permissions': ['wamp.call'], 'roles': ['staff'], 'uri': 'wamp.registration.lookup'},
            {'permissions': ['wamp.call'], 'roles': ['staff'], 'uri': 'starling.retained.clear'},
            {'permissions': ['wamp.register'], 'roles': ['staff'], 'resources': [{'uri': f'app.authorize.{driver}'} for driver in drivers]},
            {'permissions': ['wamp.call'], 'roles': ['staff'], 'uri': 'starling.policy.load'},
            {'permissions': ['wamp.call'], 'roles': ['staff'], 'uri': 'starling.consumer.create'},
        ],
        'event_history': [
            {'uri': 'durable.', 'match': 'prefix', 'durable': True},
            *({'uri': f'evicting.{driver}', 'durable': True, 'events': 5} for driver in drivers),
            *({'uri': f'evicting.{driver}.', 'match': 'prefix', 'durable': True, 'events': 5} for driver in drivers),
        ],
    }


def _base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b'=').decode()
