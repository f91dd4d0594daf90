"""An order's refunds, each split over the order's lines and charges."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Final
from uuid import UUID

from shared.kernel.errors import Conflict, Invalid

SHIPPING: Final = "shipping"
FEES: Final = "fees"
"""The flat service fee, the payment fee and the unique amount."""


class BadRefundItems(Invalid):
    code = "bad_refund_items"
    message = "Choose items of this order that have not been refunded yet."


class SurplusFirst(Conflict):
    code = "surplus_first"
    message = "This payment holds money that does not pay for the order. Refund that first."


@dataclass(frozen=True, slots=True, kw_only=True)
class RefundItems:
    """What staff want to refund."""

    lines: Mapping[UUID, int] = field(default_factory=dict)
    """Units, by line id."""
    shipping: bool = False
    fees: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Share:
    """The money that belongs to one line, to `SHIPPING` or to `FEES`, in minor units."""

    item: str
    """A line's position from ``1``, `SHIPPING` or `FEES`."""
    quantity: int = 0
    net: int = 0
    """After discounts, and without the service charge and the tax."""
    service: int = 0
    tax: int = 0
    discount: int = 0
    """What the customer did not pay for this part, and so does not get back."""

    @property
    def amount(self) -> int:
        return self.net + self.service + self.tax

    def __sub__(self, taken: "Share") -> "Share":
        return Share(
            item=self.item,
            quantity=self.quantity - taken.quantity,
            net=self.net - taken.net,
            service=self.service - taken.service,
            tax=self.tax - taken.tax,
            discount=self.discount - taken.discount,
        )


@dataclass(frozen=True, slots=True)
class Refund:
    """Money that went back to the customer."""

    shares: tuple[Share, ...]
    at: datetime

    @property
    def amount(self) -> int:
        return sum(each.amount for each in self.shares)

    @property
    def tax(self) -> int:
        return sum(each.tax for each in self.shares)


@dataclass(frozen=True, slots=True, kw_only=True)
class Refunds:
    """An order's completed refunds, oldest first."""

    done: tuple[Refund, ...] = ()
    asked: Mapping[str, int] = field(default_factory=dict)
    """The quantities, by item, of the refund that was last requested and is not yet done."""
