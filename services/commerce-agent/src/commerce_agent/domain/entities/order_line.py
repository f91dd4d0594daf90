"""The lines of an order."""

from dataclasses import dataclass

from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderLine:
    """An ordered variant, with the name and price it had when it was added."""

    variant_id: VariantId
    product_id: ProductId
    sku: str
    name: str
    unit_price: Money
    quantity: int

    @property
    def amount(self) -> Money:
        return self.unit_price * self.quantity


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceChange:
    """A line whose price the shop has changed since it was added."""

    line: OrderLine
    price: Money
