"""The result of planning: target quantities, unresolved items and stock shortages."""

from dataclasses import dataclass, field

from offline_model.parsing.items import Item
from offline_model.policy.matching import Match, ProductChoice, VariantChoice


@dataclass(frozen=True, slots=True)
class UnresolvedItem:
    """A requested item that is ambiguous or was not found."""

    item: Item
    resolved: ProductChoice | VariantChoice | None
    is_explicit: bool = True
    """The item was explicitly requested, not just mentioned."""

    @property
    def quantity(self) -> int:
        return self.item.quantity or 1

    @property
    def is_small_talk(self) -> bool:
        """True if the item has no quantity and no exact match, so it is probably small talk."""
        is_near = isinstance(self.resolved, ProductChoice) and self.resolved.is_near
        return self.item.quantity is None and (self.resolved is None or is_near)


@dataclass(frozen=True, slots=True)
class Shortage:
    """A variant with less stock than requested."""

    chosen: Match
    wanted: int


@dataclass(slots=True)
class Plan:
    """Target quantities by variant code, and the items that could not be planned."""

    targets: dict[str, int] = field(default_factory=dict)
    names: dict[str, str] = field(default_factory=dict)
    open: list[UnresolvedItem] = field(default_factory=list)
    short: list[Shortage] = field(default_factory=list)
    absent: list[Item] = field(default_factory=list)
    """Items that cannot be changed or removed because they are not in the basket."""
