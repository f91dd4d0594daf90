"""The data types of a basket plan, which `plan` builds and `replies` describes."""

from dataclasses import dataclass, field

from offline_model.parsing.items import Item
from offline_model.policy.shelf import Chosen, WhichProduct, WhichVariant


@dataclass(frozen=True, slots=True)
class Open:
    """A requested item that cannot be added as it was described."""

    item: Item
    meant: WhichProduct | WhichVariant | None
    is_clear: bool = True
    """It was asked for, and not only named."""

    @property
    def quantity(self) -> int:
        return self.item.quantity or 1

    @property
    def is_talk(self) -> bool:
        """Whether it was neither counted nor found."""
        is_near = isinstance(self.meant, WhichProduct) and self.meant.is_near
        return self.item.quantity is None and (self.meant is None or is_near)


@dataclass(frozen=True, slots=True)
class Short:
    """An item with insufficient stock."""

    chosen: Chosen
    wanted: int


@dataclass(slots=True)
class Plan:
    """Target quantities by product code, and the requests that could not be met."""

    targets: dict[str, int] = field(default_factory=dict)
    names: dict[str, str] = field(default_factory=dict)
    open: list[Open] = field(default_factory=list)
    short: list[Short] = field(default_factory=list)
    absent: list[Item] = field(default_factory=list)
    """Not in the basket, so it cannot be taken out or changed."""
