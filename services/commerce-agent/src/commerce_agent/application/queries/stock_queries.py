"""Read models of stock levels and their history."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from commerce_agent.domain.value_objects.catalogue.stock import MovementKind, StockMode
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import OrderId, ProductId, VariantId
from shared.kernel.exact import Exact
from shared.kernel.money import Price


@dataclass(frozen=True, slots=True, kw_only=True)
class StockLevel:
    product_id: ProductId
    product_name: str
    variant_id: VariantId
    variant_name: str
    sku: str
    track_stock: bool
    on_hand: Exact
    reserved: Exact
    available: Exact
    low_stock_at: Exact | None
    """The variant's own limit."""
    is_low: bool
    cost: Price | None
    stock_mode: StockMode = StockMode.COUNTED
    unit: Unit = NO_UNIT


@dataclass(frozen=True, slots=True, kw_only=True)
class StockMovement:
    id: UUID
    variant_id: VariantId
    variant_name: str
    sku: str
    kind: MovementKind
    on_hand: Exact
    """The change, like ``reserved``."""
    reserved: Exact
    on_hand_after: Exact
    available_after: Exact
    order_id: OrderId | None
    """On a count, the order whose sale corrected it."""
    order_number: str | None
    actor: str
    """The name of a member or an API key; empty for a customer or the platform."""
    via: str
    note: str
    cost: Price | None
    created_at: datetime
    lost: Exact = 0
    """The units that this count has recorded as lost, or negative, as found."""
    unexplained: Exact = 0
    """The units that it could still record so."""
    explains: UUID | None = None
    """The count that had taken off the units of this movement's order."""
    is_undo: bool = False
    unit: Unit = NO_UNIT


@dataclass(frozen=True, slots=True, kw_only=True)
class UnexplainedCount:
    id: UUID
    """Of its movement."""
    product_name: str
    variant_name: str
    units: Exact
    """Those that are missing, or negative, those that may be lost ones."""
    unit: Unit = NO_UNIT
