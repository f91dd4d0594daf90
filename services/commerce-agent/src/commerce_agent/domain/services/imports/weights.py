"""Parser for weights in spreadsheets, whose unit is in the cell or in the column's header."""

import re
from decimal import Decimal
from typing import Final

from commerce_agent.domain.entities.product import MAX_WEIGHT_GRAMS
from commerce_agent.domain.services.imports.cells import Cell, possible_values

_GRAMS_PER_UNIT: Final = {
    **dict.fromkeys(("g", "gr", "gram", "grams"), Decimal(1)),
    **dict.fromkeys(("kg", "kilo", "kilogram"), Decimal(1000)),
    **dict.fromkeys(("lb", "lbs"), Decimal("453.592")),
    "oz": Decimal("28.3495"),
}
_WEIGHT: Final = re.compile(r"([\d.,]{1,20}) ?([a-z]*)")


def read_grams(cell: Cell, header: str = "") -> int | None:
    """Read ``250``, ``250 g`` or ``1,5 kg`` as grams. ``None`` if it is no certain weight."""
    match = _WEIGHT.fullmatch(str(cell).strip().lower())
    values = possible_values(match[1]).values() if match else ()
    if match is None or not values:
        return None
    named = [each for each in re.findall("[a-z]+", header.lower()) if each in _GRAMS_PER_UNIT]
    unit = match[2] or (named[-1] if named else "")
    if unit and unit not in _GRAMS_PER_UNIT:
        return None
    scale = _GRAMS_PER_UNIT.get(unit, Decimal(1))
    value = max(values) if scale == 1 else min(values)  # 1.500 g, but 1.500 kg
    if not unit and value % 1:
        return None  # probably kilograms, but nothing says so
    grams = round(value * scale)
    return grams if grams <= MAX_WEIGHT_GRAMS else None
