"""Changes to one order's price: a voucher, and a discount or shipping fee from staff."""

from collections.abc import Iterable
from dataclasses import dataclass

from commerce_agent.domain.entities.order_line import OrderLine
from commerce_agent.domain.value_objects.ids import ProductId, VoucherId
from commerce_agent.domain.value_objects.percent import Percent
from commerce_agent.domain.value_objects.text import line
from shared.kernel.errors import Invalid

MAX_AMOUNT = 10**12
"""In minor units."""
MAX_PRODUCTS = 200
MAX_REASON = 200


class BadDiscount(Invalid):
    code = "bad_discount"
    message = "The discount is not valid."


@dataclass(frozen=True, slots=True, kw_only=True)
class Discount:
    """A percentage, an amount or free shipping, with its conditions. Raises `BadDiscount`.

    Amounts are in minor units.
    """

    percent_off: Percent | None = None
    amount_off: int | None = None
    free_shipping: bool = False
    max_discount: int | None = None
    """The most that a percentage or free shipping takes off."""
    min_spend: int = 0
    """The least that the covered lines must come to, before discounts."""
    product_ids: frozenset[ProductId] = frozenset()
    """The products that it covers; empty for all."""

    def __post_init__(self) -> None:
        kinds = (self.percent_off is not None, self.amount_off is not None, self.free_shipping)
        if sum(kinds) != 1:
            raise BadDiscount("Choose exactly one: a percentage, an amount or free shipping.")
        if self.percent_off is not None and not self.percent_off:
            raise BadDiscount("The percentage must be more than zero.")
        amounts = (each for each in (self.amount_off, self.max_discount) if each is not None)
        if any(not 0 < each <= MAX_AMOUNT for each in amounts):
            raise BadDiscount("The amount must be more than zero and at most one trillion.")
        if self.amount_off is not None and self.max_discount is not None:
            raise BadDiscount("A maximum applies only to a percentage or to free shipping.")
        if self.min_spend < 0:
            raise BadDiscount("The minimum spend must not be negative.")
        if len(self.product_ids) > MAX_PRODUCTS:
            raise BadDiscount("A voucher can be limited to at most 200 products.")

    def covers(self, item: OrderLine) -> bool:
        return not self.product_ids or item.product_id in self.product_ids

    def spend(self, lines: Iterable[OrderLine]) -> int:
        """Return what the covered lines come to."""
        return sum(each.amount.amount for each in lines if self.covers(each))

    def is_earned_by(self, lines: Iterable[OrderLine]) -> bool:
        """Check that a line is covered and that the minimum spend is reached."""
        covered = [each for each in lines if self.covers(each)]
        return bool(covered) and self.spend(covered) >= self.min_spend

    def off(self, amount: int) -> int:
        """Return how much it takes off the goods or the shipping fee, never more than that."""
        wanted = self.percent_off.of(amount) if self.percent_off else self.amount_off or amount
        return min(wanted, amount, self.max_discount or amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class AppliedVoucher:
    """A voucher on an order, with the terms it had when the order was last priced."""

    id: VoucherId
    code: str
    discount: Discount


@dataclass(frozen=True, slots=True, kw_only=True)
class StaffDiscount:
    """A discount that a member of staff gave on one order. Raises `BadText`."""

    discount: Discount
    reason: str
    actor: str

    def __post_init__(self) -> None:
        object.__setattr__(self, "reason", line(self.reason, field="reason", longest=MAX_REASON))


@dataclass(frozen=True, slots=True, kw_only=True)
class StaffShippingFee:
    """A shipping fee, in minor units, that staff set for one order's address. Raises `BadText`."""

    amount: int
    reason: str
    actor: str

    def __post_init__(self) -> None:
        object.__setattr__(self, "reason", line(self.reason, field="reason", longest=MAX_REASON))


@dataclass(frozen=True, slots=True, kw_only=True)
class Adjustments:
    """Everything that makes one order's price differ from the shop's rules."""

    voucher: AppliedVoucher | None = None
    discount: StaffDiscount | None = None
    shipping_fee: StaffShippingFee | None = None
    lapsed_code: str = ""
    """The code of a voucher that was dropped as no longer valid, so that the recap can say so."""
