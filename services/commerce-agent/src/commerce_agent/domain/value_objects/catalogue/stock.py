"""The quantity that can be sold, and the kinds and causes of stock movements."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING
from uuid import UUID

from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.ids import VariantId
from shared.kernel.exact import Exact
from shared.kernel.money import Price


class StockMode(StrEnum):
    """The way in which a shop keeps a variant's stock."""

    COUNTED = "counted"
    NOT_COUNTED = "not_counted"
    MADE_TO_ORDER = "made_to_order"

    @classmethod
    def of(cls, *, track_stock: bool, not_counted: bool) -> StockMode:
        if track_stock:
            return cls.COUNTED
        return cls.NOT_COUNTED if not_counted else cls.MADE_TO_ORDER


class Stocked:
    """The rule for how many of a variant can be sold, shared by the entity and its read model.

    The SQL function ``variant_sellable`` is its other form, and a test compares the two.
    """

    __slots__ = ()

    if TYPE_CHECKING:

        @property
        def stock(self) -> Exact: ...
        @property
        def unit(self) -> Unit: ...
        @property
        def track_stock(self) -> bool: ...
        @property
        def not_counted(self) -> bool: ...
        @property
        def sold_out_today(self) -> bool: ...

    @property
    def stock_mode(self) -> StockMode:
        return StockMode.of(track_stock=self.track_stock, not_counted=self.not_counted)

    @property
    def sellable(self) -> Exact | None:
        """The steps that can be sold; ``None`` for no limit."""
        if self.track_stock:
            return self.stock
        return 0 if self.sold_out_today else None

    @property
    def in_stock(self) -> bool:
        """True if a customer can order it. Staff can also sell the last few grams."""
        return self.has(self.unit.smallest_order)

    def has(self, units: Exact) -> bool:
        """Check whether that many steps can be sold."""
        sellable = self.sellable
        return sellable is None or sellable >= units


class MovementKind(StrEnum):
    COUNTED = "counted"
    """Somebody set the count."""
    IMPORTED = "imported"
    RECEIVED = "received"
    SOLD_ELSEWHERE = "sold_elsewhere"
    REPACKED = "repacked"
    """Stock moved between a pack and its content."""
    RESERVED = "reserved"
    RELEASED = "released"
    CONSUMED = "consumed"
    """An order's units left the stock, because it was paid or dispatched."""
    RETURNED = "returned"
    MADE_TO_ORDER = "made_to_order"
    """An order took no units. It never moves this variant, even if tracking is switched on."""


class CountReason(StrEnum):
    """Why somebody sets a count."""

    CORRECTION = "correction"
    """It changes no profit: the units were sold elsewhere or never there."""
    STOCKTAKE = "stocktake"
    """Missing units are lost, and extra ones are lost units that were found."""


@dataclass(frozen=True, slots=True)
class StockCause:
    """The reason for a change of stock counts, as the history shows it."""

    kind: MovementKind = MovementKind.COUNTED
    note: str = ""
    receipt_id: UUID | None = None
    costs: Mapping[VariantId, Price] = field(default_factory=dict)
    """What one received unit cost."""
    reason: CountReason = CountReason.CORRECTION
    set_aside: Mapping[VariantId, Exact] = field(default_factory=dict)
    """For a count of the shelf: the units of it that orders keep."""
    shelf_counts: frozenset[VariantId] = frozenset()
    """The variants whose count included the paid units that have not left yet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Shelf:
    """A variant's units that are in the shop, as somebody who counts them finds them."""

    available: Exact
    reserved: Exact
    paid: Exact
    """Those of paid orders that have not been shipped. They are no longer on hand."""

    @property
    def set_aside(self) -> Exact:
        return self.reserved + self.paid

    @property
    def units(self) -> Exact:
        return self.available + self.set_aside

    def available_after(self, count: Exact) -> Exact:
        """Return the units that a count leaves for sale. Orders keep theirs."""
        return max(count - self.set_aside, 0)
