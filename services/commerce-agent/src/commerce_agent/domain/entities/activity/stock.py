"""The steps that change a variant's stock, cost or price."""

from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import ClassVar
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.ids import VariantId


@dataclass(frozen=True, kw_only=True)
class VariantStep(Step):
    variant_id: VariantId


@dataclass(frozen=True, kw_only=True)
class StockMoved(VariantStep):
    movement_id: UUID
    quantity: Decimal | None = None
    """In whole units: the goods that came or left, or the count that was set."""
    unit: str = ""


@dataclass(frozen=True, kw_only=True)
class GoodsReceived(StockMoved):
    """Its amount is what one whole unit cost."""

    kind: ClassVar[str] = "goods_received"


@dataclass(frozen=True, kw_only=True)
class GoodsSoldElsewhere(StockMoved):
    kind: ClassVar[str] = "goods_sold_elsewhere"


@dataclass(frozen=True, kw_only=True)
class StockCounted(StockMoved):
    kind: ClassVar[str] = "stock_counted"


@dataclass(frozen=True, kw_only=True)
class LossRecorded(VariantStep):
    """An earlier count was called a stocktake."""

    kind: ClassVar[str] = "loss_recorded"

    count_id: UUID


@dataclass(frozen=True, kw_only=True)
class CostSet(VariantStep):
    kind: ClassVar[str] = "cost_set"

    change_id: UUID


@dataclass(frozen=True, kw_only=True)
class TermsSet(VariantStep):
    """A step that overwrites a field of the variant."""

    sku: str


@dataclass(frozen=True, kw_only=True)
class PriceSet(TermsSet):
    """The prices are those of a step in minor units, as text, because they may have decimals."""

    kind: ClassVar[str] = "price_set"

    before: str
    after: str


@dataclass(frozen=True, kw_only=True)
class SoldOutSet(TermsSet):
    kind: ClassVar[str] = "sold_out_set"

    before: datetime | None


@dataclass(frozen=True, kw_only=True)
class StockModeSet(TermsSet):
    kind: ClassVar[str] = "stock_mode_set"

    before: StockMode
