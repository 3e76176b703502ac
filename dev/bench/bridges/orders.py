"""The messages: orders in JSON, which are sent in bursts."""

import dataclasses
import functools
import json


@dataclasses.dataclass(frozen=True)
class Burst:
    """Orders with the ids from 0 to `count` - 1. They stay below 4 MB in total, so a receiver's queue cannot overflow."""

    items: int
    count: int

    @functools.cached_property
    def template(self) -> str:
        """An order with `#` instead of its id. It is compact, so a program that encodes it again gets the same bytes."""
        items = [
            {'id': 100_000 + n, 'sku': f'SKU-{n}', 'name': f'Article number {n}', 'quantity': n % 9, 'price': n + .25, 'shipped': True}
            for n in range(self.items)]
        return json.dumps({'id': '#', 'customer': 'customer-4711', 'items': items}, separators=(',', ':')).replace('"#"', '#')

    @functools.cached_property
    def orders(self) -> list[bytes]:
        return [self.template.replace('#', str(number)).encode() for number in range(self.count)]


BURSTS = {'220B': Burst(2, 2_000), '20kB': Burst(200, 150), '200kB': Burst(2_000, 15)}
