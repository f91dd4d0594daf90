"""Weights, volumes and lengths as quantities of goods that are sold by that measure."""

import re
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Final

from offline_model.parsing.items import Item
from offline_model.parsing.quantities import sizes_in
from offline_model.policy import matching, naming
from offline_model.policy.variants import times

_MEASURE: Final = re.compile(r"(\d+(?:\.\d+)?)(kg|g|l|ml|m|cm)")
_WEIGHT: Final = re.compile(r"[\d.]+k?g")
_DECIMAL: Final = re.compile(r"\d+\.\d+")
_MAX_BARE_UNITS: Final = 20
"""A larger number without a unit may be grams."""
_SCALES: Final = {
    "kg": ("g", 1000), "g": ("g", 1), "l": ("ml", 1000), "ml": ("ml", 1), "m": ("cm", 100),
    "cm": ("cm", 1),
}  # fmt: skip
"""The smallest unit of each unit's kind, and how many of those it holds."""


@dataclass(frozen=True, slots=True)
class Measured:
    """A product that is sold in multiples of ``step``. Without ``unit``, no weight fits it."""

    product: naming.Product
    unit: str
    step: Decimal

    def counted(self, item: Item) -> Item | None:
        """Turn the item's measure into its quantity; ``None`` if the customer must be asked."""
        amounts = {size: amount for size in item.sizes if (amount := self._amount(size))}
        if not amounts:  # "granola 2" is two kilos, but "2 bags of granola" may not be
            is_plain = not item.counter and matching.covers(self.product, item)
            is_likely = 0 < (item.quantity or 0) <= _MAX_BARE_UNITS
            return item if is_likely and is_plain and not item.sizes else None
        size, amount = amounts.popitem()
        if amounts or item.quantity is not None or amount % self.step:
            return None
        sizes = tuple(each for each in item.sizes if each != size)
        return replace(item, sizes=sizes, quantity=tidy(float(amount)))

    def _amount(self, size: str) -> Decimal | None:
        given = _MEASURE.fullmatch(size)
        own = _symbol(self.unit)
        if given is None or not own or _SCALES[given[2]][0] != _SCALES[own][0]:
            return None
        return Decimal(given[1]) * _SCALES[given[2]][1] / _SCALES[own][1]


def measured(product: naming.Product | None, item: Item) -> Measured | None:
    """Return how a product is measured; ``None`` if the item counts it in pieces or packs."""
    if product is None:
        return None
    variants = naming.variants_of(product) or [product]
    units = {(each.get("unit", ""), each.get("step", 1)) for each in variants}
    unit, step = units.pop()
    if not units and _symbol(unit) and (step != 1 or item.sizes):
        return Measured(product, unit, Decimal(str(step)))
    return Measured(product, "", Decimal(1)) if _cannot_be_weighed(product, item) else None


def _cannot_be_weighed(product: naming.Product, item: Item) -> bool:
    """Check for a weight that is neither the product's own, nor a number of its packs or kilos."""
    names = " ".join(naming.name_of(each) for each in (product, *naming.variants_of(product)))
    stated = sizes_in(naming.words_of(f"{names} {product.get('description') or ''}"))
    if not stated and any(map(_DECIMAL.fullmatch, item.sizes)):
        return True
    asked = [size for size in item.sizes if _WEIGHT.fullmatch(size) and size not in stated]
    packs = list(filter(_WEIGHT.fullmatch, sizes_in(naming.words_of(names))))
    if not asked or len(packs) > 1 or times(product, item)[1]:  # several packs get their question
        return False
    return bool(packs) or not re.fullmatch(r"\d+kg", asked[0])


def tidy(quantity: float) -> float:
    """Remove the error of a sum such as 0.1 + 0.2. A whole number becomes an ``int``."""
    rounded = round(quantity, 6)
    return rounded if rounded % 1 else int(rounded)


def _symbol(unit: str) -> str:
    """Return "g" for the shop's "gram"; empty for a unit that is no measure."""
    written = _MEASURE.fullmatch("".join(naming.words_of(f"1 {unit}")))
    return written[2] if written else ""
