"""The rows of the reports on products that were sold or returned."""

from dataclasses import dataclass, field

from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.value_objects.ids import ProductId, VariantId


@dataclass(frozen=True, slots=True, kw_only=True)
class TopProductRow:
    product_id: ProductId
    name: str
    units: int = field(
        metadata={
            "description": "Units in orders that are paid in full. Refunded, exchanged or returned"
            " units are subtracted once, on that day. A reversal subtracts the order."
        }
    )
    sales: Amount = field(metadata={"description": "Their price after discounts."})


@dataclass(frozen=True, slots=True, kw_only=True)
class AxisValueRow:
    axis: str = field(
        metadata={
            "description": "An axis such as size, or any attribute of a product without axes."
            " `limit` is per axis."
        }
    )
    value: str = field(metadata={"description": "The variants' present value."})
    units: int = field(
        metadata={"description": "Units sold over all products, counted as in `top-products`."}
    )
    sales: Amount = field(metadata={"description": "Their price after discounts."})


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnedProductRow:
    product_id: ProductId
    name: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived. Refunds without a return do not count."
        }
    )
    units_sold: int = field(metadata={"description": "Units sold, before refunds and returns."})


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnedVariantRow:
    variant_id: VariantId
    name: str
    variant: str
    reason: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived."
        }
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnReasonRow:
    reason: str
    units: int = field(
        metadata={
            "description": "Units of returns and exchanges, restocked or not, on the day their"
            " parcel arrived."
        }
    )
