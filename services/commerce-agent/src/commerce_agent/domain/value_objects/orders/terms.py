"""Parts of an order's `PriceTerms`."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from fractions import Fraction

from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.value_objects.delivery import ShippingQuote
from commerce_agent.domain.value_objects.ids import LineId, ProductId
from commerce_agent.domain.value_objects.pricing import StaffShippingFee


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptDiscount:
    """The shares that an order's discounts took off, which its replacement keeps."""

    rate: Fraction = Fraction(0)
    by_product: Mapping[ProductId, Fraction] = field(default_factory=dict)
    """For the products to which a voucher was limited."""
    by_line: Mapping[LineId, Fraction] = field(default_factory=dict)
    """For lines whose cost was fixed: an even swap, or a price that staff set."""

    def rate_of(self, product_id: ProductId) -> Fraction:
        return self.by_product.get(product_id, self.rate)

    def off(self, line: OrderLine) -> Fraction:
        """Return what it takes off a line, in minor units that are not rounded yet."""
        return self.by_line.get(line.id, self.rate_of(line.product_id)) * line.amount.amount


@dataclass(frozen=True, slots=True, kw_only=True)
class ParcelFee:
    """How a parcel to one address and of one weight was charged."""

    amount: int | None
    label: str = ""
    quote: ShippingQuote | None = None
    by_staff: StaffShippingFee | None = None
