"""JSON, MessagePack and CBOR, with the conversions that WAMP and typed values need."""

import abc
import base64
import binascii
import contextlib
import dataclasses
import datetime
import decimal
import enum
import functools
import io
import json
import uuid
from collections.abc import Iterator, Mapping
from typing import Any, ClassVar, Literal

SerializerName = Literal['json', 'msgpack', 'cbor']

UNREADABLE = object()
"""Ends a decoded message in place of a payload that Python cannot represent."""

_BINARY_TYPES = (bytes, bytearray, memoryview)
_BINARY_MARK = '\0'
_ESCAPED_BINARY_MARK = '"\\u0000'


class Serializer(abc.ABC):
    name: ClassVar[SerializerName]
    raw_socket_code: ClassVar[int]

    @abc.abstractmethod
    def encode(self, message: list[Any]) -> bytes:
        """Raises TypeError, ValueError, OverflowError or RecursionError if a value cannot be serialized."""

    def decode(self, data: bytes) -> list[Any]:
        """Decodes as much as possible, so that one bad payload does not cost the session."""
        try:
            message: list[Any] = self._decode(data)
        except Exception:  # Each library has its own errors.
            message = []
            with contextlib.suppress(Exception):
                message.extend(self._elements(data))
            message.append(UNREADABLE)
        return message

    @abc.abstractmethod
    def _decode(self, data: bytes) -> Any: ...

    @abc.abstractmethod
    def _elements(self, data: bytes) -> Iterator[Any]:
        """Decodes a message element by element."""


class Json(Serializer):
    name = 'json'
    raw_socket_code = 1

    def __init__(self) -> None:
        self._encoder = json.JSONEncoder(
            ensure_ascii=False, allow_nan=False, check_circular=False, separators=(',', ':'), default=self._convert
        )
        self._decoder = json.JSONDecoder()

    def encode(self, message: list[Any]) -> bytes:
        text = self._encoder.encode(message)
        if _ESCAPED_BINARY_MARK in text:
            _refuse_marked_strings(message)
        return text.encode()

    def _decode(self, data: bytes) -> Any:
        text = data.decode()
        message = self._decoder.decode(text)
        return _restore_binary(message) if _ESCAPED_BINARY_MARK in text else message

    def _elements(self, data: bytes) -> Iterator[Any]:
        rest = data.decode(errors='replace').lstrip()
        while rest.startswith(('[', ',')):
            rest = rest[1:].lstrip()
            element, end = self._decoder.raw_decode(rest)
            yield element
            rest = rest[end:].lstrip()

    @staticmethod
    def _convert(value: object) -> object:
        if isinstance(value, _BINARY_TYPES):
            return _BINARY_MARK + base64.b64encode(value).decode()
        return simplify(value)


class MessagePack(Serializer):
    name = 'msgpack'
    raw_socket_code = 2

    def __init__(self) -> None:
        import msgpack  # type: ignore[import-untyped]

        self._library = msgpack
        self._packer = msgpack.Packer(default=simplify)

    def encode(self, message: list[Any]) -> bytes:
        data: bytes = self._packer.pack(message)
        return data

    def _decode(self, data: bytes) -> Any:
        return self._library.unpackb(data, strict_map_key=False)

    def _elements(self, data: bytes) -> Iterator[Any]:
        unpacker = self._library.Unpacker(io.BytesIO(data), strict_map_key=False)
        for _ in range(unpacker.read_array_header()):
            yield unpacker.unpack()


class Cbor(Serializer):
    name = 'cbor'
    raw_socket_code = 3

    def __init__(self) -> None:
        import cbor2

        self._library = cbor2

    def encode(self, message: list[Any]) -> bytes:
        # The library would give dates, decimals and sets tags, which other serializers lack.
        return self._library.dumps(simplify_all(message))

    def _decode(self, data: bytes) -> Any:
        return self._library.loads(data)

    def _elements(self, data: bytes) -> Iterator[Any]:
        decoder = self._library.CBORDecoder(io.BytesIO(data[1:]))  # A message is so short that its header is one byte.
        while True:
            yield decoder.decode()


def serializer_named(name: SerializerName) -> Serializer:
    kinds: dict[str, type[Serializer]] = {'json': Json, 'msgpack': MessagePack, 'cbor': Cbor}
    if name not in kinds:
        raise ValueError(f"serializer must be 'json', 'msgpack' or 'cbor', but is {name!r}")
    try:
        return kinds[name]()
    except ImportError as error:
        raise ImportError(f"the serializer {name} needs: pip install 'starling-wamp[{name}]'") from error


def is_pydantic(kind: object) -> bool:
    """Whether it is a Pydantic model or dataclass, or a type such as `HttpUrl`."""
    return hasattr(kind, '__pydantic_core_schema__') or hasattr(kind, '__get_pydantic_core_schema__')


@functools.lru_cache(maxsize=256)
def _inspect(kind: type) -> tuple[bool, tuple[str, ...] | None]:
    """Returns whether Pydantic dumps a class, and the names of its fields if it is a dataclass."""
    is_model = is_pydantic(kind) and not hasattr(kind, 'get_secret_value')  # A secret would become asterisks.
    return is_model, tuple(field.name for field in dataclasses.fields(kind)) if dataclasses.is_dataclass(kind) else None


def simplify(value: object) -> object:
    """Converts the outermost level of a typed value."""
    kind: Any = type(value)
    is_model, field_names = _inspect(kind)
    if is_model:
        from . import _pydantic

        return _pydantic.dump(value)
    if dump := getattr(value, 'model_dump', None):
        return dump(mode='json', by_alias=True)
    if field_names is not None:
        fields = {}
        for name in field_names:  # A comprehension would cost a function call before Python 3.12.
            fields[name] = getattr(value, name)
        return fields
    match value:
        case enum.Enum():
            return value.value
        case datetime.date() | datetime.time():
            return value.isoformat()
        case uuid.UUID() | decimal.Decimal():
            return str(value)
        case set() | frozenset():
            return list(value)
        case Mapping():
            return dict(value)
        case bytearray() | memoryview():
            return bytes(value)
    raise TypeError(f'a value of type {type(value).__name__} cannot be serialized')


def simplify_all(value: object) -> object:
    match value:
        case str() | int() | float() | bytes() | None:
            return value
        case list() | tuple():
            return [simplify_all(item) for item in value]
        case dict():
            return {key: simplify_all(item) for key, item in value.items()}
    return simplify_all(simplify(value))


def _refuse_marked_strings(value: object) -> None:
    match value:
        case str() if value.startswith(_BINARY_MARK):
            raise ValueError('in JSON, a string that starts with U+0000 would arrive as bytes')
        case str() | int() | float() | bytes() | None:
            pass
        case list() | tuple() | dict():
            for item in value.values() if isinstance(value, dict) else value:
                _refuse_marked_strings(item)
        case _:
            _refuse_marked_strings(simplify(value))


def _restore_binary(value: object) -> object:
    match value:
        case str() if value.startswith(_BINARY_MARK):
            with contextlib.suppress(binascii.Error, ValueError):
                return base64.b64decode(value[1:], validate=True)
        case list():
            return [_restore_binary(item) for item in value]
        case dict():
            return {key: _restore_binary(item) for key, item in value.items()}
    return value
