"""The ways in which the model's shop sells its two variants. It imports no product code."""

from collections import Counter
from dataclasses import dataclass, field

BASE = "BOLU"
PACK = "LAPIS"
TOPPING_PRICE = 2_000
"""Of one topping on a whole unit."""


@dataclass(frozen=True)
class Goods:
    units: dict = field(default_factory=lambda: {BASE: ("", 1), PACK: ("", 1)})
    """The name and the steps of each SKU's unit. The model counts and prices steps."""
    pack_counts: tuple = ()
    """The steps of `BASE` that `PACK` holds, in turn. With ``None`` it has its own stock."""
    toppings: int = 0
    """The count of the option that every line has. The model's prices include it."""

    def steps(self, sku):
        return self.units[sku][1]

    def surcharge(self, sku):
        return self.toppings * TOPPING_PRICE // self.steps(sku)

    def of_same_unit(self, sku):
        return [other for other, unit in self.units.items() if unit == self.units[sku]]

    def exchangeable_for(self, sku):
        return [other for other in self.units if self.steps(other) == self.steps(sku)]


PIECES = Goods()
BY_WEIGHT = Goods({BASE: ("kg", 4), PACK: ("toples", 1)}, (3, 5, None, 2), toppings=2)
CARTONS = Goods({BASE: ("pcs", 1), PACK: ("dus", 1)}, (6, None, 4, 12), toppings=3)


def from_stock(units, pack_count):
    """Return the steps that some units take from each SKU's stock."""
    return Counter({BASE: units[BASE] + units[PACK] * pack_count}) if pack_count else units
