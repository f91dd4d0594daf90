"""The one formula for an order's total. Placing, correcting and exchanging all use `price_on`.

total = subtotal - discounts + shipping - shipping discount + service + added tax
        + payment fee + unique amount + rounding
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from fractions import Fraction

from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.catalogue.line_prices import Quantities
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet, offer_on, price_lines
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.orders.shipping_rule import (
    MAX_FEE,
    BadShippingRule,
    ShippingRule,
)
from commerce_agent.domain.value_objects.orders.terms import (
    EarlierTotal,
    KeptDiscount,
    KeptTotal,
    ParcelFee,
    kept_amounts,
)
from commerce_agent.domain.value_objects.pricing import Adjustments, Percent, TaxRule
from shared.kernel.exact import Exact
from shared.kernel.money import Money, Price, divide_half_up


class ChargeKind(StrEnum):
    SHIPPING = "shipping"
    SERVICE = "service"
    DISCOUNT = "discount"
    SHIPPING_DISCOUNT = "shipping_discount"
    TAX = "tax"
    PAYMENT_FEE = "payment_fee"
    UNIQUE_AMOUNT = "unique_amount"
    """A few rupiah that tell one bank transfer from another."""
    ROUNDING = "rounding"
    """A positive or negative adjustment to a total in coins, a near amount or a kept total."""


@dataclass(frozen=True, slots=True)
class Charge:
    """A fee or, with a negative amount, a discount on an order."""

    kind: ChargeKind
    amount: Money
    label: str = ""
    """An optional label, such as a voucher code."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Bill:
    """An order's priced lines, and its non-zero charges in the order in which they are shown."""

    subtotal: Money
    charges: tuple[Charge, ...]
    included: tuple[Charge, ...] = ()
    """Tax and service charge that the prices already contain."""
    deposit: int = 0
    """The first payment, with its part of the unique amount; zero if it is the total."""
    lines: tuple[OrderLine, ...] = ()

    @property
    def total(self) -> Money:
        return total(self.subtotal, self.charges)


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceTerms:
    """All that a price depends on beyond the lines and `Adjustments`, in minor units.

    An order stores them as JSON, so a new field needs a default that changes no price.
    """

    sheets: tuple[PriceSheet, ...] = ()
    """The prices when it was placed, then those of what each correction added."""
    tax: TaxRule = field(default_factory=TaxRule)
    service_fee: int = 0
    shipping_fee: int | None = None
    """The parcel's fee unless shipping is free; ``None`` while it is not known."""
    shipping_label: str = ""
    free_from: int | None = None
    place_free_from: int | None = None
    """The threshold of the parcel's zone or distance, which replaces the shop's ``free_from``."""
    payment_fee: int = 0
    payment_rate: Percent = field(default_factory=Percent)
    min_payment_fee: int = 0
    """The courier's fee for collecting the cash."""
    payment_label: str = ""
    unique_amount: int = 0
    balance_code: int = 0
    """The part of the unique amount that is left for the balance, if there is a deposit."""
    round_to: int = 0
    """The total becomes the nearest multiple of this, but never zero."""
    near_rounding: int = 0
    """The total's adjustment for near amounts. It is negative if the code was left out."""
    deposit: DepositTerms = field(default_factory=DepositTerms)
    kept_discounts: tuple[KeptDiscount, ...] = ()
    """A replacement has these in place of a voucher and staff's discount."""
    agreed: Bill | None = None
    """A bill that these terms may not give, such as an earlier release's. Its goods keep it."""
    earlier_parcels: Mapping[str, ParcelFee] = field(default_factory=dict)
    """The fees from before each correction, so that undoing one needs no new fee."""
    earlier_ready_days: tuple[tuple[Mapping[ProductId, Exact], ReadyDay | None], ...] = ()
    """The units and their day from before each correction that delayed the order."""
    ready: ReadyDay | None = None
    kept_total: KeptTotal | None = None
    """Unlike ``near_rounding``, it is part of what is asked, and stays if a payment is reversed."""
    earlier_totals: tuple[EarlierTotal, ...] = ()
    """Oldest first. The customer may still send one of them."""

    @property
    def weighing_rounding(self) -> int:
        return self.kept_total.rounding if self.kept_total else 0

    def under(self, rule: ShippingRule, delivery: Delivery, given: Adjustments) -> PriceTerms:
        """Add a shop's rule. A zone's or a courier's fee replaces its own. Raises as `price`."""
        fee = self.shipping_fee
        place_free_from = self.place_free_from
        if delivery.method is DeliveryMethod.PICK_UP:
            if not rule.pick_up:
                raise BadShippingRule("this shop does not offer pick-up")
            fee = 0
        elif fee is None and given.shipping_fee is None:
            fee = rule.fee_to(delivery.location)
            place_free_from = rule.tier_free_from(delivery.location)
        return replace(
            self,
            shipping_fee=fee,
            free_from=rule.free_from,
            place_free_from=place_free_from,
            service_fee=rule.service_fee,
        )

    def ships_free(self, subtotal: Money) -> bool:
        threshold = free_threshold(self.place_free_from, self.free_from)
        return threshold is not None and subtotal.amount >= threshold

    def shipping(self, subtotal: Money, adjustments: Adjustments) -> Charge:
        """Return the shipping charge. A fee that staff set is never free."""
        fee = 0 if self.ships_free(subtotal) else self.shipping_fee or 0
        if adjustments.shipping_fee is not None:
            fee = adjustments.shipping_fee.amount
        return Charge(ChargeKind.SHIPPING, Money(fee, subtotal.currency), self.shipping_label)


NO_TERMS = PriceTerms()


def price_on(terms: PriceTerms, lines: Sequence[OrderLine], adjustments: Adjustments) -> Bill:
    """Price at least one line on the given terms, and calculate the bill.

    An order with nothing to pay gets no payment fee, no unique amount and no rounding.
    """
    bill = _asked_bill(terms, lines, adjustments)
    if not bill.total.amount:
        return bill
    kept = terms.kept_total
    if kept and bill.deposit == kept.weighed_deposit:
        bill = replace(bill, deposit=kept.deposit)
    rounding = Money(terms.near_rounding + terms.weighing_rounding, bill.total.currency)
    return replace(bill, charges=add_rounding(bill.charges, rounding))


def add_rounding(charged: tuple[Charge, ...], amount: Money) -> tuple[Charge, ...]:
    """Add a signed amount to the rounding among these charges."""
    if not amount.amount:
        return charged
    rounding = Money(sum_of(charged, ChargeKind.ROUNDING), amount.currency) + amount
    others = (charge for charge in charged if charge.kind is not ChargeKind.ROUNDING)
    return _non_zero(*others, Charge(ChargeKind.ROUNDING, rounding))


def _asked_bill(terms: PriceTerms, lines: Sequence[OrderLine], adjustments: Adjustments) -> Bill:
    lines = price_lines(lines, terms.sheets)
    agreed = terms.agreed
    if agreed is not None:
        lines = _at_agreed_prices(lines, agreed.lines, terms.sheets)
    currency = lines[0].amount.currency
    subtotal = sum((each.amount for each in lines), Money(0, currency))
    shipping = terms.shipping(subtotal, adjustments)
    sent = _non_zero(shipping, *_shipping_discount(shipping.amount, lines, adjustments))
    if agreed is not None and _goods(lines) == _goods(agreed.lines):
        return _with_shipping(replace(agreed, lines=lines), sent)
    off = discounts(lines, adjustments)
    if terms.kept_discounts:
        kept = sum(kept_amounts(terms.kept_discounts, lines), Fraction(0))
        off = (
            Charge(ChargeKind.DISCOUNT, Money(-divide_half_up(*kept.as_integer_ratio()), currency)),
        )
    taxes = tax_charges(terms.tax, terms.tax.service_and_tax(total(subtotal, off).amount), currency)
    found = [
        *off,
        *sent,
        Charge(ChargeKind.SERVICE, Money(terms.service_fee, currency)),
        *(() if terms.tax.included else taxes),
    ]
    if due := total(subtotal, found).amount:
        fee = max(rated_fee(terms.payment_fee, terms.payment_rate, due), terms.min_payment_fee)
        found += [
            Charge(ChargeKind.PAYMENT_FEE, Money(fee, currency), terms.payment_label),
            Charge(ChargeKind.UNIQUE_AMOUNT, Money(terms.unique_amount, currency)),
            Charge(ChargeKind.ROUNDING, Money(_rounding(due + fee, terms.round_to), currency)),
        ]
    deposit = deposit_of(terms, lines, due, adjustments)
    is_part = 0 < deposit < min(due, total(subtotal, found).amount - terms.unique_amount)
    return Bill(
        lines=lines,
        subtotal=subtotal,
        charges=_non_zero(*found),
        included=taxes if terms.tax.included else (),
        deposit=deposit + terms.unique_amount - terms.balance_code if is_part else 0,
    )


def deposit_of(
    terms: PriceTerms, lines: Sequence[OrderLine], due: int, adjustments: Adjustments
) -> int:
    """Return the part of ``due`` that is paid in advance.

    Goods that were added since a deal are paid in full, so that they do not raise its rest.
    """
    added = 0
    if adjustments.deposit and (deal := adjustments.deposit_deal):
        goods = max(sum(each.amount.amount for each in lines) - deal.subtotal, 0)
        taxes = 0 if terms.tax.included else sum(terms.tax.service_and_tax(goods))
        added = min(goods + taxes, due)
    return added + terms.deposit.of(lines, due - added, adjustments.deposit)


def price(
    lines: Sequence[OrderLine],
    delivery: Delivery,
    rule: ShippingRule,
    adjustments: Adjustments,
    terms: PriceTerms = NO_TERMS,
) -> Bill:
    """Do as `price_on`, under a shop's shipping rule.

    Raises:
        BadShippingRule: the shop does not offer pick-up.
        LocationNeeded, TooFar: the fee depends on a distance that is unknown or out of range.
    """
    if delivery.method is DeliveryMethod.PICK_UP:
        adjustments = replace(adjustments, shipping_fee=None)
    return price_on(terms.under(rule, delivery, adjustments), lines, adjustments)


def rated_fee(fee: int, rate: Percent, amount: int) -> int:
    """Return a fixed fee plus a share of an amount."""
    return min(fee + rate.of(amount), MAX_FEE)


def tax_charges(rule: TaxRule, amounts: tuple[int, int], currency: str) -> tuple[Charge, ...]:
    """Label a service charge and a tax with their rates."""
    return _non_zero(
        Charge(ChargeKind.SERVICE, Money(amounts[0], currency), str(rule.service_rate)),
        Charge(ChargeKind.TAX, Money(amounts[1], currency), rule.label),
    )


def discounts(lines: Sequence[OrderLine], adjustments: Adjustments) -> tuple[Charge, ...]:
    """Calculate the discounts on the goods: first the voucher, then staff's on what is left."""
    if not lines:
        return ()
    currency = lines[0].amount.currency
    voucher = adjustments.voucher
    given = adjustments.discount
    by_voucher = by_staff = 0
    if voucher and not voucher.discount.free_shipping and voucher.discount.is_earned_by(lines):
        by_voucher = voucher.discount.off(voucher.discount.spend(lines))
    if given and given.discount.is_earned_by(lines):
        by_staff = given.discount.off(sum(each.amount.amount for each in lines) - by_voucher)
    return _non_zero(
        Charge(ChargeKind.DISCOUNT, Money(-by_voucher, currency), voucher.code if voucher else ""),
        Charge(ChargeKind.DISCOUNT, Money(-by_staff, currency)),
    )


def sum_of(charged: Iterable[Charge], *kinds: ChargeKind) -> int:
    """Return the signed sum of the charges of some kinds, in minor units."""
    return sum(each.amount.amount for each in charged if each.kind in kinds)


def free_threshold(of_place: int | None, of_shop: int | None) -> int | None:
    """Return the subtotal from which shipping is free: a zone's or tier's, or else the shop's."""
    return of_shop if of_place is None else of_place


def until_free_shipping(
    subtotal: Money, rule: ShippingRule, *, has_zones: bool = False
) -> Money | None:
    """Return the amount still needed for free shipping, or zero if it is reached.

    Returns ``None`` if shipping does not depend on the subtotal.
    """
    if rule.free_from is None or not (rule.flat_fee or rule.tiers or has_zones):
        return None
    return Money(max(0, rule.free_from - subtotal.amount), subtotal.currency)


def total(subtotal: Money, charged: Sequence[Charge]) -> Money:
    """Return the subtotal plus fees, less discounts."""
    return sum((charge.amount for charge in charged), subtotal)


def total_before_payment(subtotal: Money, charged: Sequence[Charge]) -> Money:
    """Return the total without the charges that depend on the payment method."""
    by_method = (ChargeKind.PAYMENT_FEE, ChargeKind.UNIQUE_AMOUNT, ChargeKind.ROUNDING)
    return total(subtotal, [each for each in charged if each.kind not in by_method])


def _rounding(amount: int, step: int) -> int:
    rounded = divide_half_up(amount, step) * step if step else 0
    return rounded - amount if rounded else 0


def _at_agreed_prices(
    lines: Sequence[OrderLine], agreed: Sequence[OrderLine], sheets: Sequence[PriceSheet]
) -> tuple[OrderLine, ...]:
    """Keep the prices of each product that has its agreed quantity, also in another size.

    A size that the sheets offer for less than the agreed one keeps that lower price.
    """
    has = Quantities.of(lines)
    had = Quantities.of(agreed)
    kept = [line for line in agreed if has.for_line(line) == had.for_line(line)]

    def offered(line: OrderLine) -> Exact:
        found = offer_on(sheets, line.variant_id, has.for_line(line))
        return (found or line.offer).price.amount

    def priced(line: OrderLine) -> OrderLine:
        if same := next((each for each in kept if each.id == line.id), None):
            return replace(same, quantity=line.quantity)
        for old in kept:
            is_alike = old.product_id == line.product_id and old.unit.can_replace(line.unit)
            if is_alike and old.list_price == line.list_price:
                if offered(line) < min(offered(old), old.offer.price.amount):
                    return line
                price = line.regular_unit_price + Price.of(-old.saving, line.amount.currency)
                return replace(line, unit_price=price, price_kind=old.price_kind, saving=old.saving)
        return line

    return tuple(map(priced, lines))


def _goods(lines: Iterable[OrderLine]) -> Counter[ProductId]:
    amounts: Counter[ProductId] = Counter()
    for line in lines:
        amounts[line.product_id] += line.amount.amount
    return amounts


def _with_shipping(bill: Bill, sent: Sequence[Charge]) -> Bill:
    """Replace a bill's shipping and the discount on it, unless the shipping is the same."""
    if [each for each in bill.charges if each.kind is ChargeKind.SHIPPING] == list(sent[:1]):
        return bill
    kinds = (ChargeKind.DISCOUNT, ChargeKind.SHIPPING, ChargeKind.SHIPPING_DISCOUNT)
    off = (each for each in bill.charges if each.kind is ChargeKind.DISCOUNT)
    bill = replace(bill, charges=(*off, *sent, *(e for e in bill.charges if e.kind not in kinds)))
    return bill if bill.deposit < bill.total.amount else replace(bill, deposit=0)


def _non_zero(*found: Charge) -> tuple[Charge, ...]:
    return tuple(each for each in found if each.amount.amount)


def _shipping_discount(
    fee: Money, lines: Sequence[OrderLine], adjustments: Adjustments
) -> tuple[Charge, ...]:
    voucher = adjustments.voucher
    if not (voucher and voucher.discount.free_shipping and voucher.discount.is_earned_by(lines)):
        return ()
    off = Money(-voucher.discount.off(fee.amount), fee.currency)
    return (Charge(ChargeKind.SHIPPING_DISCOUNT, off, voucher.code),)
