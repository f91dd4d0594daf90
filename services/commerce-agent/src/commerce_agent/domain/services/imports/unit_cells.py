"""Parsers for the cells that say how goods are sold: units, steps and option groups."""

import json
import re
from typing import Any, Final

from commerce_agent.domain.services.imports.cells import (
    BadCell,
    Cell,
    grams_in,
    read_money,
    read_text,
)
from commerce_agent.domain.value_objects.catalogue.options import (
    OptionChoice,
    OptionGroup,
    is_charged_by_count,
)
from commerce_agent.domain.value_objects.catalogue.units import MAX_STEPS, parse_quantity

_METRE: Final = ("m", "meter", "metre")
_OTHER_MEASURES: Final = ("mg", "mm", "cm", "ml", "l", "liter", "litre")
_PER_UNIT: Final = re.compile(r"(.*?) ?(?:/|\bper\b) ?(?:1 ?)?([^\W\d_]{1,20})\.?", re.IGNORECASE)
_SIZE: Final = re.compile(r"([\d.,/]{0,9}[\d¼-¾]) ?([a-z]+)")
_GROUP_KEYS: Final = {
    "name": str,
    "choices": list,
    "required": bool,
    "multiple": bool,
    "exactly": int,
    "by_count": bool,
}
_CHOICE_KEYS: Final = {"name": str, "surcharge": object, "active": bool}


def takes_fractions(unit: str) -> bool:
    """Check for the kilogram or the metre. Their smaller units are sold whole."""
    return grams_in(unit) == 1000 or unit.lower() in _METRE


def is_measure(unit: str) -> bool:
    """Check for a unit of weight, length or volume."""
    return grams_in(unit) is not None or unit.lower() in (*_METRE, *_OTHER_MEASURES)


def names_other_size(name: str, unit: str) -> bool:
    """Check for a name such as "Beras 5 kg" beside the unit kg, whose price may be of either."""
    if not is_measure(unit):
        return False

    for number, symbol in _SIZE.findall(name.lower()):
        is_same = symbol == unit.lower() or {symbol, unit.lower()} <= set(_METRE)
        are_weights = grams_in(symbol) and grams_in(unit)
        if (is_same and number != "1") or (are_weights and not is_same):
            return True
    return False


def split_unit(text: str) -> tuple[str, str]:
    """Split ``35rb/loyang`` or ``Harga per kg`` before its unit, which is empty if it has none."""
    match = _PER_UNIT.fullmatch(text)
    return (match[1], match[2]) if match else (text, "")


def read_steps(cell: Cell) -> int:
    """Read a step such as ``0.05`` or ``1/4`` as the steps in one unit. Raises `Invalid`."""
    step = parse_quantity(read_text(cell).replace(".", ","))
    if not step or 1 % step or MAX_STEPS % (1 / step):
        raise BadCell("a step must be 1 or an even part of it, such as 0.5, 0.25 or 0.05")
    return int(1 / step)


def read_option_groups(cell: Cell, currency: str) -> tuple[OptionGroup, ...]:
    """Read a JSON list of groups, with surcharges in major units. Raises `BadCell`."""
    try:
        groups = _objects(json.loads(read_text(cell), parse_float=str), _GROUP_KEYS)
        for group in groups:
            choices = _objects(group.get("choices"), _CHOICE_KEYS)
            group["choices"] = tuple(_choice(choice, currency) for choice in choices)
            multiple = bool(group.get("multiple") or group.get("exactly"))
            group.setdefault("by_count", is_charged_by_count(multiple=multiple))
        return tuple(OptionGroup(**group) for group in groups)
    except (ValueError, TypeError, RecursionError) as error:
        raise BadCell(
            'options must be a JSON list like [{"name": "Topping", "choices":'
            ' [{"name": "Boba", "surcharge": 3000}]}]'
        ) from error


def _choice(values: dict[str, Any], currency: str) -> OptionChoice:
    surcharge = read_money(str(values.pop("surcharge", 0)), currency)
    return OptionChoice(surcharge=surcharge, **values)


def _objects(parsed: object, types: dict[str, type]) -> list[dict[str, Any]]:
    """Check a list of objects with these keys, and drop their nulls. Raises `TypeError`."""
    if not isinstance(parsed, list) or not all(isinstance(item, dict) for item in parsed):
        raise TypeError(parsed)

    objects = [{key: value for key, value in item.items() if value is not None} for item in parsed]
    for item in objects:
        if not all(isinstance(value, types.get(key, ())) for key, value in item.items()):
            raise TypeError(item)
    return objects
