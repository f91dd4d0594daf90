"""Merge the option groups of a price list into those that a product has."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.domain.value_objects.catalogue.options import OptionGroup


def merge_groups(
    stored: Sequence[OptionGroup], listed: Sequence[OptionGroup]
) -> tuple[OptionGroup, ...]:
    """Add or update groups and choices by name. None is removed or made available again."""
    groups = {group.name.casefold(): group for group in stored}
    for group in listed:
        key = group.name.casefold()
        groups[key] = _merge_group(groups[key], group) if key in groups else group
    return tuple(groups.values())


def _merge_group(stored: OptionGroup, listed: OptionGroup) -> OptionGroup:
    choices = {choice.name.casefold(): choice for choice in stored.choices}
    for choice in listed.choices:
        key = choice.name.casefold()
        old = choices.get(key, choice)
        choices[key] = replace(old, surcharge=choice.surcharge, active=old.active and choice.active)

    return replace(
        stored,
        choices=tuple(choices.values()),
        required=stored.required or listed.required,
        multiple=stored.multiple or listed.multiple,
        exactly=listed.exactly or stored.exactly,
        by_count=stored.by_count or (listed.by_count and not stored.multiple),
    )
