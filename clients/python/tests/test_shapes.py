"""Skipping the conversion of scalars changes no result and no message."""

import dataclasses
import enum
import json
import random
from typing import Annotated, Any, NotRequired, TypedDict

import pytest

from starling_wamp import _shapes
from starling_wamp._serializers import simplify_all


class Color(enum.Enum):
    RED = 'red'


class Address(TypedDict):
    street: str
    floor: NotRequired[int]


@dataclasses.dataclass
class Line:
    count: Annotated[int, 'How many.']
    price: float
    size: int | float | None
    color: Color | str
    tags: list[str]
    sizes: tuple[float, ...] = ()
    is_gift: bool = False

    def __post_init__(self) -> None:
        if self.count < 0:
            raise ValueError('the count is negative')


@dataclasses.dataclass(frozen=True, slots=True)
class Order:
    lines: list[Line]
    address: Address | None
    flags: frozenset[bool | str]
    extra: Any = None


LINE = {'count': 1, 'price': 2.5, 'size': 3, 'color': 'red', 'tags': ['a', 'b'], 'sizes': [1.5, 2], 'is_gift': True}
ORDER = {'lines': [LINE, LINE], 'address': {'street': 'High', 'floor': 2}, 'flags': [True], 'extra': [1]}
STRAYS = [None, True, 0, -1, 3.0, 0.5, 2**1024, '', 'red', b'x', [], [1], ['a', None], {}, {'street': 1}]


def mutated(value: object, chance: random.Random) -> object:
    if chance.random() < 0.03:
        return chance.choice(STRAYS)
    if isinstance(value, list):
        return [mutated(item, chance) for item in value]
    if isinstance(value, dict):
        items = chance.sample([*value.items(), ('unknown', 1)], len(value) + 1)
        return {key: mutated(item, chance) for key, item in items if chance.random() > 0.02}
    return value


def outcome(shape: _shapes.Shape, value: object) -> str:
    try:
        return repr(shape.convert(value))
    except _shapes.Mismatch as mismatch:
        return f'Mismatch {mismatch}'


def test_seeded_values_convert_as_without_the_shortcut(monkeypatch: pytest.MonkeyPatch) -> None:
    prepared, scalar = _shapes.shape_of(Order), _shapes._scalar
    monkeypatch.setattr(_shapes, '_scalar', lambda kind: dataclasses.replace(scalar(kind), unchanged=frozenset()))
    general, chance = _shapes.shape_of(Order), random.Random(1)
    values = [mutated(ORDER, chance) for _ in range(2000)]
    outcomes = [outcome(prepared, value) for value in values]
    assert outcomes == [outcome(general, value) for value in values]
    assert 400 < sum(each.startswith('Mismatch') for each in outcomes) < 1600


def test_missing_fields_are_named_in_order_and_before_wrong_ones() -> None:
    lines = [LINE, {'tags': 1, 'price': 1}]
    assert outcome(_shapes.shape_of(list[Line]), lines) == 'Mismatch 1: missing count, size, color'


def test_each_class_is_sent_with_its_own_fields() -> None:
    @dataclasses.dataclass
    class Discounted(Line):
        percent: int = 5

    assert simplify_all(_shapes.shape_of(Order).convert(ORDER)) == ORDER
    assert json.dumps(simplify_all(Discounted(**LINE))) == json.dumps(LINE | {'percent': 5})
    with pytest.raises(TypeError, match='a value of type type cannot be serialized'):
        simplify_all(Line)
