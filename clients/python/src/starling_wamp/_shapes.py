"""Derives from a type hint a JSON Schema, and a function that checks and converts received values."""

import base64
import collections.abc
import contextlib
import contextvars
import dataclasses
import datetime
import decimal
import enum
import functools
import json
import sys
import types
import typing
import uuid
from collections.abc import Callable, Collection, Mapping
from typing import Any

from ._fidelity import Distortion
from ._serializers import is_pydantic

Schema = dict[str, Any]


class Mismatch(ValueError):
    """A value does not fit its type. `path` leads to it from the outermost value."""

    def __init__(self, problem: str) -> None:
        super().__init__(problem)
        self.path: list[object] = []

    def __str__(self) -> str:
        return f'{".".join(map(str, self.path))}: {self.args[0]}' if self.path else str(self.args[0])


@dataclasses.dataclass(frozen=True)
class Recursion:
    """Stands for a type inside itself."""

    hint: Any


@dataclasses.dataclass(frozen=True)
class Shape:
    schema: Schema
    """Each `$ref` in it is a Recursion or a Pydantic TypeAdapter, until `standalone` replaces it."""
    convert: Callable[[Any], Any]
    """Raises Mismatch."""
    unchanged: frozenset[type] = frozenset()
    """Only for scalars: the types whose values `convert` returns as they are, so that a container can skip the call."""

    def convert_at(self, key: object, value: Any) -> Any:
        try:
            return self.convert(value)
        except Mismatch as mismatch:
            mismatch.path.insert(0, key)
            raise


ANY = Shape({}, lambda value: value)

_FROM_STRING: dict[object, tuple[Callable[[str], object], Schema]] = {
    datetime.datetime: (datetime.datetime.fromisoformat, {'format': 'date-time'}),
    datetime.date: (datetime.date.fromisoformat, {'format': 'date'}),
    datetime.time: (datetime.time.fromisoformat, {'format': 'time'}),
    uuid.UUID: (uuid.UUID, {'format': 'uuid'}),
    decimal.Decimal: (decimal.Decimal, {'format': 'decimal'}),
}
_SCALARS: dict[object, str] = {type(None): 'null', bool: 'boolean', int: 'integer', float: 'number', str: 'string'}
_COLLECTIONS: dict[object, type] = {
    list: list,
    set: set,
    frozenset: frozenset,
    tuple: tuple,
    collections.abc.Sequence: list,
    collections.abc.Collection: list,
    collections.abc.Iterable: list,
}
_LONGEST_PROBLEM = 300
_union_outcomes: contextvars.ContextVar[dict[tuple[int, int], Any]] = contextvars.ContextVar('union_outcomes')
"""By the ids of a union and a value. Without it, a recursive union would take exponential time."""


def shape_of(hint: Any, enclosing: tuple[object, ...] = ()) -> Shape:
    """Raises TypeError for a type that is not supported. `enclosing` holds the types that are being derived."""
    origin, arguments = typing.get_origin(hint) or hint, typing.get_args(hint)

    def inner(part: Any) -> Shape:
        return shape_of(part, (*enclosing, hint))

    if hint in (Any, object) or isinstance(hint, typing.TypeVar):
        return ANY
    if hint in enclosing:
        return Shape({'$ref': Recursion(hint)}, lambda value: cached_shape_of(hint).convert(value))
    if hint is None or origin in _SCALARS:
        return _scalar(hint or type(None))
    if origin is typing.Annotated:
        return _annotated(hint, inner)
    if origin in (typing.Required, typing.NotRequired):
        return inner(arguments[0])
    if isinstance(hint, typing.NewType):
        return inner(hint.__supertype__)
    if type(hint).__name__ == 'TypeAliasType':  # Python 3.11 lacks the class.
        return inner(hint.__value__)
    if origin in (typing.Union, types.UnionType):
        if all(is_pydantic(part) or part is type(None) for part in arguments):
            return _pydantic(hint)
        return _union([inner(part) for part in arguments])
    if origin is typing.Literal:
        return _choice({choice: choice for choice in arguments})
    if origin is bytes:
        return Shape({'type': 'string', 'contentEncoding': 'base64'}, _to_bytes)
    if origin in _FROM_STRING:
        return _parsed(origin)
    if origin is tuple and arguments and arguments[-1] is not ...:
        return _tuple([inner(part) for part in arguments])
    if origin in _COLLECTIONS:
        return _collection(_COLLECTIONS[origin], inner(arguments[0]) if arguments else ANY)
    if origin in (dict, collections.abc.Mapping) and (not arguments or arguments[0] in (str, Any)):
        return _mapping(inner(arguments[1]) if arguments else ANY)
    if isinstance(origin, type):
        return _class(origin, inner)
    raise TypeError(f'the type {hint!r} is not supported')


cached_shape_of: Callable[[Any], Shape] = functools.lru_cache(maxsize=256)(shape_of)


def object_schema(fields: Mapping[str, Shape], required: Collection[str]) -> Schema:
    schema = {'type': 'object', 'properties': {name: shape.schema for name, shape in fields.items()}}
    return schema | ({'required': [name for name in fields if name in required]} if required else {})


def _class(kind: type[Any], inner: Callable[[Any], Shape]) -> Shape:
    if issubclass(kind, enum.Enum):
        return _choice({member.value: member for member in kind})
    if is_pydantic(kind):
        return _pydantic(kind)
    if dataclasses.is_dataclass(kind):
        hints = typing.get_type_hints(kind, include_extras=True)
        fields = [field for field in dataclasses.fields(kind) if field.init]
        required = [field.name for field in fields if field.default is field.default_factory is dataclasses.MISSING]
        return _record(kind, {field.name: inner(hints[field.name]) for field in fields}, required)
    if hasattr(kind, '__required_keys__'):
        hints = typing.get_type_hints(kind, include_extras=True)
        # `__required_keys__` overlooks Required and NotRequired in postponed annotations.
        marks = {name: typing.get_origin(hint) for name, hint in hints.items()}
        required = [
            name
            for name, mark in marks.items()
            if mark is typing.Required or (name in kind.__required_keys__ and mark is not typing.NotRequired)
        ]
        return _record(dict, {name: inner(hint) for name, hint in hints.items()}, required)
    raise TypeError(f'the type {kind.__qualname__} is not supported; use a dataclass, a TypedDict or a Pydantic model')


def _expected(what: str, value: object) -> Mismatch:
    names = _SCALARS | {list: 'array', dict: 'object'}
    return Mismatch(f'expected {what}, found {names.get(type(value), type(value).__name__)}')


def _scalar(kind: type) -> Shape:
    def convert(value: Any) -> Any:
        if type(value) is kind:
            return value
        # JavaScript has one type of number.
        if kind is int and type(value) is float and value.is_integer():
            return int(value)
        if kind is float and type(value) is int and value.bit_length() <= sys.float_info.max_exp - 1:
            return float(value)
        raise _expected(_SCALARS[kind], value)

    return Shape({'type': _SCALARS[kind]}, convert, frozenset([kind]))


def _to_bytes(value: Any) -> bytes:
    if isinstance(value, str):  # Agents and HTTP clients send Base64, as the schema says.
        with contextlib.suppress(ValueError):
            return base64.b64decode(value, validate=True)
    if not isinstance(value, bytes):
        raise _expected('bytes', value)
    return value


def _parsed(kind: Any) -> Shape:
    parse, schema = _FROM_STRING[kind]

    def convert(value: Any) -> Any:
        if type(value) is kind:  # The CBOR library has parsed it.
            return value
        if isinstance(value, str):
            with contextlib.suppress(ValueError, ArithmeticError):
                return parse(value)
        raise Mismatch(f'expected a string in the format {schema["format"]}')

    return Shape({'type': 'string', **schema}, convert)


def _choice(choices: Mapping[object, object]) -> Shape:
    def convert(value: Any) -> Any:
        for key, choice in choices.items():
            if value == key and isinstance(value, bool) == isinstance(key, bool):
                return choice
        raise Mismatch(f'expected one of {", ".join(map(repr, choices))}')

    return Shape({'enum': list(choices)}, convert)


def _union(options: list[Shape]) -> Shape:
    """Chooses the member that alters the value least, and the first of those that are equally close."""

    def choose(value: Any) -> Any:
        fitting, problems = [], []
        for option in options:
            try:
                fitting.append(option.convert(value))
            except Mismatch as mismatch:
                problems.append(str(mismatch)[:_LONGEST_PROBLEM])
        if len(fitting) > 1:
            return min(fitting, key=lambda converted: Distortion.between(value, converted))
        return fitting[0] if fitting else Mismatch('; or '.join(problems))

    def convert(value: Any) -> Any:
        outcomes, key = _union_outcomes.get({}), (id(options), id(value))
        if key not in outcomes:
            outer = _union_outcomes.set(outcomes)
            try:
                outcomes[key] = choose(value)
            finally:
                _union_outcomes.reset(outer)
        if isinstance(outcome := outcomes[key], Mismatch):
            raise Mismatch(str(outcome))
        return outcome

    kinds = [option.unchanged for option in options]
    unchanged = frozenset[type]().union(*kinds) if all(kinds) else frozenset()
    return Shape({'anyOf': [option.schema for option in options]}, convert, unchanged)


def _collection(kind: type, item: Shape) -> Shape:
    unchanged, convert_item = item.unchanged, item.convert

    def convert(value: Any) -> Any:
        if not isinstance(value, list):
            raise _expected('array', value)
        items = []
        try:
            for element in value:
                items.append(element if type(element) in unchanged else convert_item(element))
        except Mismatch as mismatch:
            mismatch.path.insert(0, len(items))
            raise
        try:
            return items if kind is list else kind(items)
        except TypeError as error:
            raise Mismatch(str(error)) from None

    return Shape({'type': 'array', 'items': item.schema}, convert)


def _tuple(items: list[Shape]) -> Shape:
    def convert(value: Any) -> Any:
        if not isinstance(value, list) or len(value) != len(items):
            raise Mismatch(f'expected an array of {len(items)} items')
        return tuple(item.convert_at(index, value[index]) for index, item in enumerate(items))

    schemas = [item.schema for item in items]
    return Shape({'type': 'array', 'prefixItems': schemas, 'minItems': len(items), 'maxItems': len(items)}, convert)


def _mapping(item: Shape) -> Shape:
    def convert(value: Any) -> Any:
        if not isinstance(value, dict):
            raise _expected('object', value)
        return {key: item.convert_at(key, element) for key, element in value.items()}

    return Shape({'type': 'object', 'additionalProperties': item.schema}, convert)


def _record(make: Callable[..., Any], fields: Mapping[str, Shape], required: Collection[str]) -> Shape:
    """Ignores unknown keys, so that a sender can add a field before its receivers know it."""
    steps = [(name, shape.unchanged, shape.convert_at) for name, shape in fields.items()]

    def refuse_missing(value: dict[str, Any]) -> None:
        if missing := [name for name in required if name not in value]:
            raise Mismatch(f'missing {", ".join(missing)}')

    def convert(value: Any) -> Any:
        if not isinstance(value, dict):
            raise _expected('object', value)
        converted = {}
        try:
            for name, unchanged, convert_at in steps:
                if name in value:
                    item = value[name]
                    converted[name] = item if type(item) in unchanged else convert_at(name, item)
        finally:  # A missing field is reported before a wrong one.
            if len(converted) < len(steps):
                refuse_missing(value)
        try:
            return make(**converted)
        except ValueError as error:  # `__post_init__` has refused the values.
            raise Mismatch(str(error)) from None

    return Shape(object_schema(fields, required), convert)


def _annotated(hint: Any, inner: Callable[[Any], Shape]) -> Shape:
    """A string describes the value. Other metadata, such as `Field(gt=0)`, is Pydantic's to enforce."""
    base, *metadata = typing.get_args(hint)
    descriptions = [item for item in metadata if isinstance(item, str)]
    shape = inner(base) if len(descriptions) == len(metadata) else _pydantic(hint)
    described = shape.schema | {'description': ' '.join(descriptions)}
    return dataclasses.replace(shape, schema=described) if descriptions else shape


def _pydantic(hint: Any) -> Shape:
    try:
        import pydantic
    except ImportError as error:
        raise TypeError(f'the type {hint!r} needs Pydantic') from error
    from ._pydantic import validator

    adapter = pydantic.TypeAdapter(hint)
    reader = validator(adapter)

    def convert(value: Any) -> Any:
        try:
            return reader.validate_python(value)
        except pydantic.ValidationError as error:
            with contextlib.suppress(TypeError, ValueError):  # A strict model accepts a date as a string only in JSON.
                return reader.validate_json(json.dumps(value))
            first = error.errors()[0]
            mismatch = Mismatch(first['msg'])
            mismatch.path += first['loc']
            raise mismatch from None

    return Shape({'$ref': adapter}, convert)
