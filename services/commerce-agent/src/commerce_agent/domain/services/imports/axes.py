"""Fit an imported row's attributes and axes to those that its product has."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from commerce_agent.domain.value_objects.catalogue.axes import MAX_AXES, Axis


def merge_axes(axes: Sequence[Axis], given: Mapping[str, Sequence[str]]) -> list[Axis]:
    """Add a row's values and axes. What does not fit in `MAX_AXES` stays an attribute."""
    merged = {axis.name: axis for axis in axes}
    order = [_spelled(name, merged) for name in given]
    for name, values in zip(order, given.values(), strict=True):
        if name in merged or (values and len(merged) < MAX_AXES):
            axis = merged.get(name, Axis(name=name, values=()))
            unique: dict[str, str] = {}
            for value in (*axis.values, *values):
                unique.setdefault(value.casefold(), value)
            merged[name] = replace(axis, values=tuple(unique.values()))
    if len(merged) == len(axes):
        return list(merged.values())
    return sorted(merged.values(), key=lambda a: order.index(a.name) if a.name in order else -1)


def spell_as_axes(attributes: Mapping[str, str], axes: Sequence[Axis]) -> dict[str, str]:
    """Write names and values as the axes do, so that "navy" is not a colour beside "Navy"."""
    values = {axis.name: axis.values for axis in axes}
    named = {_spelled(name, values): value for name, value in attributes.items()}
    return {name: _spelled(value, values.get(name, ())) for name, value in named.items()}


def _spelled(text: str, known: Collection[str]) -> str:
    if text in known:
        return text
    return next((each for each in known if each.casefold() == text.casefold()), text)
