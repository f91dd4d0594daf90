"""The JSON form of a product's option groups and of a line's chosen options."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from typing import Any

from commerce_agent.domain.value_objects.catalogue.options import (
    ChosenOption,
    OptionChoice,
    OptionGroup,
)
from shared.kernel.money import Price

_OMITTED = (("count", 1), ("exactly", None), ("by_count", False))
"""Defaults that are not stored, because earlier releases do not know their keys."""


def option_rows(values: Iterable[OptionGroup | ChosenOption]) -> list[dict[str, Any]]:
    return [
        dict(item for item in asdict(value).items() if item not in _OMITTED) for value in values
    ]


def to_option_groups(rows: Iterable[Mapping[str, Any]]) -> tuple[OptionGroup, ...]:
    return tuple(
        OptionGroup(
            name=row["name"],
            choices=tuple(OptionChoice(**_with_money(each)) for each in row["choices"]),
            required=row["required"],
            multiple=row["multiple"],
            exactly=row.get("exactly"),
            by_count=row.get("by_count", False),
        )
        for row in rows
    )


def to_chosen_options(rows: Iterable[Mapping[str, Any]]) -> tuple[ChosenOption, ...]:
    return tuple(ChosenOption(**_with_money(row)) for row in rows)


def _with_money(row: Mapping[str, Any]) -> dict[str, Any]:
    return {**row, "surcharge": Price.of(**row["surcharge"])}
