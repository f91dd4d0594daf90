"""A small catalogue as the stable part of the prompt lists it."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.exact import Exact
from shared.kernel.money import Price

MAX_LISTED_VARIANTS: Final = 60


@dataclass(frozen=True, slots=True, kw_only=True)
class ListedVariant:
    """A variant that is on sale, at the price that everybody pays for one step."""

    product_id: ProductId
    variant_id: VariantId
    product: str
    name: str
    price: Price
    stock: Exact | None
    """The steps that can be sold; ``None`` for no limit."""
    has_terms: bool = False
    """It has options, quantity prices, a minimum, a lead time or a deposit of its own."""
    unit: Unit = NO_UNIT
    stock_mode: StockMode = StockMode.COUNTED
    awaits_list: bool = False
    """A list has marked it as sold out, which does not end with the day."""
    pack_count: Exact = 0
    pack_unit: Unit = NO_UNIT
