"""Values of an order's price: percentages, tax, discounts and the shares of refunds."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from decimal import Decimal
from typing import Final
from uuid import UUID

from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import ProductId, VoucherId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.exact import Exact, exact
from shared.kernel.money import divide_half_up

WHOLE = 10_000
"""100% in basis points."""


class BadPercent(Invalid):
    code = "bad_percent"
    message = "A percentage must be between 0 and 100, with at most two decimals."


@dataclass(frozen=True, slots=True)
class Percent:
    """A percentage from 0 to 100, in hundredths of a percent. Raises `BadPercent`."""

    basis_points: int = 0

    def __post_init__(self) -> None:
        if not 0 <= self.basis_points <= WHOLE:
            raise BadPercent

    @classmethod
    def parse(cls, number: Decimal | float) -> Percent:
        """Convert a number such as ``12.5``. Raises `BadPercent`."""
        exact = Decimal(str(number))
        if not exact.is_finite() or not 0 <= exact <= 100 or exact != round(exact, 2):
            raise BadPercent
        return cls(int(exact * 100))

    @property
    def number(self) -> float:
        """The percentage as people write it, for display only."""
        return self.basis_points / 100

    def of(self, amount: Exact) -> int:
        """Return this share of an amount in minor units, rounded half up."""
        return divide_half_up(amount * self.basis_points, WHOLE)

    def base_of(self, gross: int) -> int:
        """Return what is left of ``gross`` without this surcharge, which is rounded half up."""
        return gross - divide_half_up(gross * self.basis_points, WHOLE + self.basis_points)

    def __bool__(self) -> bool:
        return self.basis_points > 0

    def __str__(self) -> str:
        return f"{self.number:g}%"


def allocate(amount: int, weights: Sequence[int]) -> list[int]:
    """Split an amount in proportion to the weights, by largest remainder."""
    whole = sum(weights) or 1
    exact = [divmod(amount * weight, whole) for weight in weights]
    parts = [part for part, _ in exact]
    by_remainder = sorted(range(len(parts)), key=lambda index: -exact[index][1])
    for index in by_remainder[: amount - sum(parts)]:
        parts[index] += 1
    return parts


@dataclass(frozen=True, slots=True, kw_only=True)
class TaxRule:
    """Tax and service charge on the goods after discounts. Raises `BadText`.

    As on an Indonesian restaurant bill, the service charge is taxed too. Shipping and flat fees are
    not. Each amount is rounded half up to the minor unit, once per order.
    """

    name: str = ""
    """Such as ``PB1`` or ``PPN``."""
    rate: Percent = field(default_factory=Percent)
    service_rate: Percent = field(default_factory=Percent)
    included: bool = False
    """True if the prices already contain both, so that the total does not change."""

    def __post_init__(self) -> None:
        name = optional_line(self.name, field="name", max_length=limits.TAX_NAME)
        object.__setattr__(self, "name", name)

    @property
    def label(self) -> str:
        """The tax as a bill names it: ``PB1 10%``."""
        return f"{self.name} {self.rate}".strip()

    def service_and_tax(self, goods: int) -> tuple[int, int]:
        """Return the service charge and the tax that are added to ``goods``, or contained in it."""
        if self.included:
            before_tax = self.rate.base_of(goods)
            return before_tax - self.service_rate.base_of(before_tax), goods - before_tax
        service = self.service_rate.of(goods)
        return service, self.rate.of(goods + service)


MAX_AMOUNT = 10**12
"""In minor units."""
MAX_PRODUCTS = 200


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
        object.__setattr__(
            self, "reason", line(self.reason, field="reason", max_length=limits.REASON)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class StaffShippingFee:
    """A shipping fee, in minor units, that staff set for one order's address. Raises `BadText`."""

    amount: int
    reason: str
    actor: str

    def __post_init__(self) -> None:
        object.__setattr__(
            self, "reason", line(self.reason, field="reason", max_length=limits.REASON)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class StaffCredit:
    """The day on which staff let the customer pay. The goods may leave the shop before it."""

    pay_on: date
    max_subtotal: int
    """The basket that staff saw. A larger one needs their approval."""
    actor: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DepositDeal:
    """The terms that staff agreed with a deposit."""

    subtotal: int
    """The goods that staff saw. More goods raise the deposit by their price."""
    rest_on_delivery: bool = False
    deposit_method: PaymentMethod | None = None
    """How the deposit was to be paid, once the order has become cash or COD for its rest."""
    rest_due_at: datetime | None = None
    """The time of the agreed day, once the order is placed."""
    has_credit: bool = False
    """True while the order is collected later only because its deposit is paid."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Adjustments:
    """Everything that makes one order's price differ from the shop's rules."""

    voucher: AppliedVoucher | None = None
    discount: StaffDiscount | None = None
    shipping_fee: StaffShippingFee | None = None
    lapsed_code: str = ""
    """The code of a voucher that was dropped as no longer valid, so that the recap can say so."""
    deposit: DepositRule | None = None
    """The deposit that staff set for the whole order, in place of the rules."""
    carried: int = 0
    """The money that an exchange takes over from its original order."""
    exchange_of: str = ""
    """The number of the order whose returned units this one replaces."""
    credit: StaffCredit | None = None
    deposit_deal: DepositDeal | None = None


SHIPPING: Final = "shipping"
FEES: Final = "fees"
"""The flat service fee, the payment fee, the unique amount and the rounding."""


class BadRefundItems(Invalid):
    code = "bad_refund_items"
    message = "Choose items of this order that have not been refunded yet."


class SurplusFirst(Conflict):
    code = "surplus_first"
    message = "This payment holds money that does not pay for the order. Refund that first."


class NothingToRestock(Invalid):
    code = "nothing_to_restock"
    message = "To put items back into stock, refund them by item or refund the whole order."


@dataclass(frozen=True, slots=True, kw_only=True)
class RefundItems:
    """What staff want to refund."""

    lines: Mapping[UUID, Exact] = field(default_factory=dict)
    """Units, by line id."""
    shipping: bool = False
    fees: bool = False
    shares: tuple[Share, ...] = ()
    """The rest of the units' value, if a credit has covered a part of them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Share:
    """The money that belongs to one line, to `SHIPPING` or to `FEES`, in minor units."""

    item: str
    """A line's position from ``1``, `SHIPPING` or `FEES`."""
    quantity: Exact = 0
    net: int = 0
    """After discounts, and without the service charge and the tax."""
    service: int = 0
    tax: int = 0
    discount: int = 0
    """What the customer did not pay for this part, and so does not get back."""
    restocked: Exact = 0
    """The units that a refund put back into stock."""

    @property
    def units(self) -> Exact:
        """The quantity, if the share is a line's."""
        return 0 if self.item in (SHIPPING, FEES) else self.quantity

    @property
    def amount(self) -> int:
        return self.net + self.service + self.tax

    def __neg__(self) -> Share:
        return replace(Share(item=self.item) - self, restocked=-self.restocked)

    def __sub__(self, taken: Share) -> Share:
        return Share(
            item=self.item,
            quantity=exact(self.quantity - taken.quantity),
            net=self.net - taken.net,
            service=self.service - taken.service,
            tax=self.tax - taken.tax,
            discount=self.discount - taken.discount,
        )


@dataclass(frozen=True, slots=True)
class Refund:
    """Money that went back to the customer, or in an exchange to the replacement."""

    shares: tuple[Share, ...]
    at: datetime
    is_exchange: bool = False
    is_credit: bool = False
    """True if it lowered what the customer still had to pay, so that no money moved."""
    return_id: UUID | None = None
    """The return that a credit is for."""
    id: UUID | None = None
    """The id of the payouts, if staff paid it themselves."""
    is_outside_returns: bool = False
    """True if its units cannot be those of a return, so that the reports count both."""

    @property
    def is_paid_out(self) -> bool:
        return not (self.is_exchange or self.is_credit)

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
    asked: Mapping[str, Exact] = field(default_factory=dict)
    """The quantities, by item, of the refund that was last requested and is not yet done."""
    owed: tuple[Share, ...] = ()
    """What is not yet paid out of that refund. Several receipts can each pay a part of it."""
    restock: bool | None = None
    """Whether its units return to stock; ``None`` if they do unless they have left the shop."""
    is_outside_returns: bool = False
    """As in `Refund`, for the requested one."""
    undone: tuple[Refund, ...] = ()
    """Reversed refunds, each with its negation, which the reports count on their own days."""

    @property
    def amount_owed(self) -> int:
        return sum(each.amount for each in self.owed)

    @property
    def amount_credited(self) -> int:
        """The part of the total that returns took off what was still due."""
        return sum(each.amount for each in self.done if each.is_credit)

    def without(self, refunds: Sequence[Refund], *, at: datetime) -> Refunds:
        """Move reversed refunds from `done` to `undone`."""
        negated = (replace(e, shares=tuple(-share for share in e.shares), at=at) for e in refunds)
        done = tuple(each for each in self.done if each not in refunds)
        return replace(self, done=done, undone=(*self.undone, *refunds, *negated))

    def moved(self, old: Sequence[OrderLine], new: Sequence[OrderLine]) -> Refunds:
        """Follow the lines to their new positions. A removed line's shares get no item."""
        at = {each.id: str(position) for position, each in enumerate(new, start=1)}
        items = {str(position): at.get(each.id, "") for position, each in enumerate(old, start=1)}

        def move(refund: Refund) -> Refund:
            shares = (replace(each, item=items.get(each.item, each.item)) for each in refund.shares)
            return replace(refund, shares=tuple(shares))

        return replace(self, done=tuple(map(move, self.done)))

    def remaining(self, lines: Sequence[OrderLine]) -> tuple[OrderLine, ...]:
        """Return an order's lines without the units that were refunded."""
        shares = [share for each in self.done for share in each.shares]
        left = (
            (each, each.quantity - sum(s.quantity for s in shares if s.item == str(position)))
            for position, each in enumerate(lines, start=1)
        )
        return tuple(replace(each, quantity=exact(units)) for each, units in left if units)
