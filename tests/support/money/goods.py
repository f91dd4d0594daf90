"""The ways in which the model's shop sells its two variants. It imports no product code.

The model counts and prices whole units, such as kilos. A weight is a ``Fraction``.
"""

from collections import Counter
from dataclasses import dataclass, field, replace
from fractions import Fraction

BASE = "BOLU"
PACK = "LAPIS"
SKUS = (BASE, PACK)
GRAM = Fraction(1, 1000)
SACHET_PRICE = 1_501


@dataclass(frozen=True)
class Goods:
    units: dict = field(default_factory=lambda: {BASE: ("", 1), PACK: ("", 1)})
    """The name and the steps of each SKU's unit."""
    pack_counts: tuple = ()
    """The units of `BASE` that `PACK` holds, in turn. With ``None`` it has its own stock."""
    order_steps: tuple = ()
    """The smallest orders in a unit of `BASE`, in turn."""
    prices: dict = field(default_factory=lambda: {BASE: 47_500, PACK: 31_333})
    """With the `surcharge`, as are all of the model's prices."""
    wholesale: dict = field(default_factory=lambda: {BASE: 43_000, PACK: 27_777})
    costs: dict = field(default_factory=lambda: {BASE: 26_000, PACK: 17_111})
    toppings: int = 0
    """The count of an option on every line, which is charged for each unit."""
    topping_price: int = 2_000
    sachets: int = 0
    """The count of an option on every line, which weighed goods pay for once."""

    def steps(self, sku):
        return self.units[sku][1] if sku in self.units else 1

    def is_weighed(self, sku):
        return sku in self.units and self.units[sku][0] == "kg"

    def least(self, sku):
        return GRAM if self.is_weighed(sku) else 1

    def surcharge(self, sku):
        """Return what the options add to the price of a unit."""
        return self.toppings * self.topping_price + self.sachets * SACHET_PRICE - self.extras(sku)

    def extras(self, sku):
        """Return what the options add to a line, whatever it weighs."""
        return self.sachets * SACHET_PRICE if self.is_weighed(sku) else 0

    def of_same_unit(self, sku):
        return [other for other, unit in self.units.items() if unit == self.units[sku]]

    def of_same_steps(self, sku):
        return [other for other in self.units if self.steps(other) == self.steps(sku)]

    def exchangeable_for(self, sku):
        return [e for e in self.of_same_steps(sku) if self.is_weighed(e) == self.is_weighed(sku)]


PIECES = Goods()
CARTONS = Goods({BASE: ("pcs", 1), PACK: ("dus", 1)}, (6, None, 4, 12), toppings=3)

_EGGS = Goods(
    {BASE: ("kg", 20), PACK: ("toples", 1)},
    pack_counts=(333 * GRAM, 1_250 * GRAM, None, 87 * GRAM),
    order_steps=(4, 1, 100, 20),
    prices={BASE: 27_333, PACK: 31_333},
    wholesale={BASE: 25_251, PACK: 27_777},
    costs={BASE: 14_507, PACK: 17_111},
    toppings=2,
    topping_price=333,
    sachets=2,
)
BY_WEIGHT = (
    _EGGS,
    replace(_EGGS, units={BASE: ("kg", 1), PACK: ("toples", 1)}, sachets=0),
    replace(_EGGS, units=dict.fromkeys(SKUS, ("kg", 20)), pack_counts=()),
    replace(_EGGS, units={BASE: ("kg", 1000), PACK: ("toples", 1)}, toppings=0),
    replace(_EGGS, units=dict.fromkeys(SKUS, ("kg", 1)), pack_counts=(), sachets=0),
)


def goods_of(seed):
    """Let the seeds take turns in the three kinds of goods, and in the ways to sell by weight."""
    turn, kind = divmod(seed, 3)
    return (CARTONS, PIECES, BY_WEIGHT[turn % len(BY_WEIGHT)])[kind]


def from_stock(units, pack_count):
    """Return what some units take from each SKU's stock."""
    return Counter({BASE: units[BASE] + units[PACK] * pack_count}) if pack_count else units
