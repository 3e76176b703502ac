"""Passwords for devices."""

import secrets
import string
import zlib

_PREFIX = 'sds_'
_ALPHABET = string.digits + string.ascii_uppercase + string.ascii_lowercase
_RANDOM_CHARS = 22
_CHECKSUM_CHARS = 6


def generate_device_secret() -> str:
    """Returns a random password that the router checks in microseconds, and exempts from lock-outs."""
    body = _PREFIX + ''.join(secrets.choice(_ALPHABET) for _ in range(_RANDOM_CHARS))
    return body + _checksum(body)


def _checksum(body: str) -> str:
    """Returns the CRC-32 in base 62, with the least significant digit first."""
    rest = zlib.crc32(body.encode('ascii'))
    digits = ''
    for _ in range(_CHECKSUM_CHARS):
        rest, digit = divmod(rest, len(_ALPHABET))
        digits += _ALPHABET[digit]
    return digits
