"""The steps that change a variant's stock, cost or price."""

from datetime import datetime
from decimal import Decimal
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.ids import VariantId


class VariantStep(Step):
    variant_id: VariantId


class StockMoved(VariantStep):
    movement_id: UUID
    quantity: Decimal | None = None
    """In whole units: the goods that came or left, or the count that was set."""
    unit: str = ""


class GoodsReceived(StockMoved):
    """Its amount is what one whole unit cost."""

    kind = "goods_received"


class GoodsSoldElsewhere(StockMoved):
    kind = "goods_sold_elsewhere"


class StockCounted(StockMoved):
    kind = "stock_counted"


class LossRecorded(VariantStep):
    """An earlier count was called a stocktake."""

    kind = "loss_recorded"

    count_id: UUID


class CostSet(VariantStep):
    kind = "cost_set"

    change_id: UUID


class TermsSet(VariantStep):
    """A step that overwrites a field of the variant."""

    sku: str


class PriceSet(TermsSet):
    """The prices are those of a step in minor units, as text, because they may have decimals."""

    kind = "price_set"

    before: str
    after: str


class SoldOutSet(TermsSet):
    kind = "sold_out_set"

    before: datetime | None


class StockModeSet(TermsSet):
    kind = "stock_mode_set"

    before: StockMode
