"""The one formula for an order's total. All of its charges are calculated here.

total = subtotal - discounts + shipping - shipping discount + service + added tax
        + payment fee + unique amount + rounding
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum

from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, Location
from commerce_agent.domain.value_objects.orders.ready_day import ReadyDay
from commerce_agent.domain.value_objects.pricing import Adjustments, TaxRule, divide_half_up
from shared.kernel.errors import Detail, Invalid
from shared.kernel.money import Money

MAX_TIERS = 20
MAX_FEE = 10**9
"""In minor units."""


class BadShippingRule(Invalid):
    code = "bad_shipping_rule"
    message = "The shipping rule is not valid."


class LocationNeeded(Invalid):
    code = "location_needed"
    message = "The shop charges shipping by distance, so the delivery location is required."


class TooFar(Invalid):
    """``data['kilometres']`` is the shop's maximum distance."""

    code = "too_far"
    message = "The address is outside the shop's delivery range."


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
    """What makes a cash total payable in coins. It can be negative."""


@dataclass(frozen=True, slots=True)
class Charge:
    """A fee or, with a negative amount, a discount on an order."""

    kind: ChargeKind
    amount: Money
    label: str = ""
    """An optional label, such as a voucher code."""


@dataclass(frozen=True, slots=True)
class DistanceTier:
    """The fee, in minor units, for distances up to ``kilometres``."""

    kilometres: float
    fee: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ShippingRule:
    """A shop's shipping fees, in minor units of its currency.

    The fee is flat unless there are tiers. Tiers go by distance from ``origin``, and the last is
    the delivery range. Raises `BadShippingRule`.
    """

    flat_fee: int = 0
    tiers: tuple[DistanceTier, ...] = ()
    origin: Location | None = None
    free_from: int | None = None
    """The subtotal from which shipping is free."""
    pick_up: bool = True
    """True if customers may pick up their orders."""
    service_fee: int = 0
    """Added to every order."""
    free_by_choice: bool = False
    """True if the shop chose to have no fee, which is also the default. It changes no price."""
    delivers: bool = True
    """False if orders can only be picked up, unless staff set a fee for one."""

    def __post_init__(self) -> None:
        if not (self.delivers or self.pick_up):
            raise BadShippingRule("a shop that does not deliver must offer pick-up")
        fees = [self.flat_fee, self.service_fee, *(tier.fee for tier in self.tiers)]
        if any(not 0 <= fee <= MAX_FEE for fee in fees):
            raise BadShippingRule("a fee must be between 0 and one billion")
        if self.free_from is not None and self.free_from < 0:
            raise BadShippingRule("free_from must not be negative")
        if len(self.tiers) > MAX_TIERS:
            raise BadShippingRule(Detail("at most %(limit)s tiers", limit=MAX_TIERS))
        distances = [tier.kilometres for tier in self.tiers]
        if any(not 0 < distance <= 20_000 for distance in distances) or distances != sorted(
            set(distances)
        ):
            raise BadShippingRule(
                "tier distances must be positive, increasing and at most 20 000 km"
            )
        if self.tiers and self.origin is None:
            raise BadShippingRule("distance tiers need an origin")


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceTerms:
    """What an order's price depends on beyond the order and the `ShippingRule`, in minor units."""

    tax: TaxRule = field(default_factory=TaxRule)
    shipping_fee: int | None = None
    """A zone's or a courier's fee. It replaces the rule's flat or distance fee."""
    shipping_label: str = ""
    payment_fee: int = 0
    payment_label: str = ""
    unique_amount: int = 0
    round_to: int = 0
    """The total becomes the nearest multiple of this, but never zero."""
    deposit: int = 0
    """What is paid in advance, without the unique amount."""
    ready: ReadyDay | None = None


NO_TERMS = PriceTerms()
_REPRICED = (
    ChargeKind.DISCOUNT,
    ChargeKind.SHIPPING,
    ChargeKind.SHIPPING_DISCOUNT,
    ChargeKind.ROUNDING,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Bill:
    """An order's non-zero charges, in the order in which they are shown."""

    subtotal: Money
    charges: tuple[Charge, ...]
    included: tuple[Charge, ...] = ()
    """Tax and service charge that the prices already contain."""
    deposit: int = 0
    """The first payment, which has the unique amount; zero if it is the total."""

    @property
    def total(self) -> Money:
        return total(self.subtotal, self.charges)


def price(
    lines: Sequence[OrderLine],
    delivery: Delivery,
    rule: ShippingRule,
    adjustments: Adjustments,
    terms: PriceTerms = NO_TERMS,
) -> Bill:
    """Calculate the bill for at least one line.

    An order with nothing to pay gets no payment fee and no unique amount.

    Raises:
        BadShippingRule: the shop does not offer pick-up.
        LocationNeeded, TooFar: the fee depends on a distance that is unknown or out of range.
    """
    currency = lines[0].amount.currency
    subtotal = sum((each.amount for each in lines), Money(0, currency))
    off = discounts(lines, adjustments)
    shipping = _shipping_charge(subtotal, delivery, rule, adjustments, terms)
    taxes = _taxes(total(subtotal, off), terms.tax)
    found = [
        *off,
        shipping,
        *_shipping_discount(shipping.amount, lines, adjustments),
        Charge(ChargeKind.SERVICE, Money(rule.service_fee, currency)),
        *(() if terms.tax.included else taxes),
    ]
    if before_payment := total(subtotal, found).amount:
        rounding = _rounding(before_payment + terms.payment_fee, terms.round_to)
        found += [
            Charge(ChargeKind.PAYMENT_FEE, Money(terms.payment_fee, currency), terms.payment_label),
            Charge(ChargeKind.UNIQUE_AMOUNT, Money(terms.unique_amount, currency)),
            Charge(ChargeKind.ROUNDING, Money(rounding, currency)),
        ]
    deposit = terms.deposit + terms.unique_amount
    is_part = terms.deposit and deposit < total(subtotal, found).amount
    return Bill(
        subtotal=subtotal,
        charges=_non_zero(*found),
        included=taxes if terms.tax.included else (),
        deposit=deposit if is_part and terms.deposit < before_payment else 0,
    )


def price_again(
    agreed: Bill,
    lines: Sequence[OrderLine],
    shipping: Charge,
    adjustments: Adjustments,
    terms: PriceTerms,
) -> Bill:
    """Calculate a placed order's bill for corrected lines and shipping.

    No discount grows. Flat fees and the unique amount stay, and so do the tax rates that it had.
    """
    currency = agreed.subtotal.currency
    subtotal = sum((each.amount for each in lines), Money(0, currency))
    was_off = [each for each in agreed.charges if each.kind is ChargeKind.DISCOUNT]
    off = _capped(discounts(lines, adjustments), agreed.charges)
    was_taxed = agreed.included or tuple(filter(_is_rated, agreed.charges))
    goods, was_goods = total(subtotal, off), total(agreed.subtotal, was_off)
    is_included = bool(agreed.included) if was_taxed else terms.tax.included
    if _taxes(was_goods, terms.tax) == was_taxed and is_included == terms.tax.included:
        taxes = _taxes(goods, terms.tax)
    else:  # the shop has changed its rates since
        taxes = tuple(_scaled(each, goods.amount, was_goods.amount) for each in was_taxed)
    kept = [each for each in agreed.charges if each.kind not in _REPRICED and not _is_rated(each)]
    found = [
        *off,
        shipping,
        *_capped(_shipping_discount(shipping.amount, lines, adjustments), agreed.charges),
        *(each for each in kept if each.kind is ChargeKind.SERVICE),
        *(() if is_included else taxes),
        *(each for each in kept if each.kind is not ChargeKind.SERVICE),
    ]
    unrounded, rounding = total(subtotal, found).amount, sum_of(agreed.charges, ChargeKind.ROUNDING)
    if terms.round_to and unrounded + rounding != agreed.total.amount:
        rounding = _rounding(max(unrounded, 0), terms.round_to)
    found.append(Charge(ChargeKind.ROUNDING, Money(rounding, currency)))
    is_same = set(_non_zero(*found)) == set(agreed.charges)
    return Bill(
        subtotal=subtotal,
        charges=agreed.charges if is_same else _non_zero(*found),
        included=taxes if is_included else (),
    )


def discounts(lines: Sequence[OrderLine], adjustments: Adjustments) -> tuple[Charge, ...]:
    """Calculate the discounts on the goods: first the voucher, then staff's on what is left."""
    if not lines:
        return ()
    currency, voucher, given = lines[0].amount.currency, adjustments.voucher, adjustments.discount
    by_voucher = by_staff = 0
    if voucher and not voucher.discount.free_shipping and voucher.discount.is_earned_by(lines):
        by_voucher = voucher.discount.off(voucher.discount.spend(lines))
    if given and given.discount.is_earned_by(lines):
        by_staff = given.discount.off(sum(each.amount.amount for each in lines) - by_voucher)
    return _non_zero(
        Charge(ChargeKind.DISCOUNT, Money(-by_voucher, currency), voucher.code if voucher else ""),
        Charge(ChargeKind.DISCOUNT, Money(-by_staff, currency)),
    )


def charges(subtotal: Money, delivery: Delivery, rule: ShippingRule) -> tuple[Charge, ...]:
    """Calculate the non-zero charges of the rule alone. Raises as `price` does."""
    return _non_zero(
        _shipping_charge(subtotal, delivery, rule, Adjustments(), NO_TERMS),
        Charge(ChargeKind.SERVICE, Money(rule.service_fee, subtotal.currency)),
    )


def sum_of(charged: Iterable[Charge], *kinds: ChargeKind) -> int:
    """Return the signed sum of the charges of some kinds, in minor units."""
    return sum(each.amount.amount for each in charged if each.kind in kinds)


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


def _capped(off: Iterable[Charge], agreed: Sequence[Charge]) -> list[Charge]:
    """Limit each discount to what it took off the agreed bill."""
    caps = {(each.kind, each.label): each.amount.amount for each in agreed}
    amounts = ((e, max(e.amount.amount, caps.get((e.kind, e.label), 0))) for e in off)
    return [replace(each, amount=replace(each.amount, amount=amount)) for each, amount in amounts]


def _is_rated(charge: Charge) -> bool:
    """Tell the tax and the percentage service charge from the flat one, which has no label."""
    return charge.kind in (ChargeKind.TAX, ChargeKind.SERVICE) and bool(charge.label)


def _scaled(charge: Charge, new: int, old: int) -> Charge:
    amount = divide_half_up(charge.amount.amount * new, old)
    return replace(charge, amount=replace(charge.amount, amount=amount))


def _non_zero(*found: Charge) -> tuple[Charge, ...]:
    return tuple(each for each in found if each.amount.amount)


def _shipping_charge(
    subtotal: Money,
    delivery: Delivery,
    rule: ShippingRule,
    adjustments: Adjustments,
    terms: PriceTerms,
) -> Charge:
    """Take the fee from staff, else from the quote, else from the rule."""
    if delivery.method is DeliveryMethod.PICK_UP:
        if not rule.pick_up:
            raise BadShippingRule("this shop does not offer pick-up")
        fee = 0
    elif adjustments.shipping_fee is not None:
        fee = adjustments.shipping_fee.amount
    else:
        fee = _by_rule(delivery, rule) if terms.shipping_fee is None else terms.shipping_fee
        if rule.free_from is not None and subtotal.amount >= rule.free_from:
            fee = 0
    return Charge(ChargeKind.SHIPPING, Money(fee, subtotal.currency), terms.shipping_label)


def _shipping_discount(
    fee: Money, lines: Sequence[OrderLine], adjustments: Adjustments
) -> tuple[Charge, ...]:
    voucher = adjustments.voucher
    if not (voucher and voucher.discount.free_shipping and voucher.discount.is_earned_by(lines)):
        return ()
    off = Money(-voucher.discount.off(fee.amount), fee.currency)
    return (Charge(ChargeKind.SHIPPING_DISCOUNT, off, voucher.code),)


def _taxes(goods: Money, rule: TaxRule) -> tuple[Charge, ...]:
    service, tax = rule.service_and_tax(goods.amount)
    return _non_zero(
        Charge(ChargeKind.SERVICE, Money(service, goods.currency), str(rule.service_rate)),
        Charge(ChargeKind.TAX, Money(tax, goods.currency), rule.label),
    )


def _by_rule(delivery: Delivery, rule: ShippingRule) -> int:
    return _by_distance(delivery, rule) if rule.tiers else rule.flat_fee


def _by_distance(delivery: Delivery, rule: ShippingRule) -> int:
    if delivery.location is None or rule.origin is None:
        raise LocationNeeded
    metres = rule.origin.metres_to(delivery.location)
    for tier in rule.tiers:
        if metres <= tier.kilometres * 1000:
            return tier.fee
    raise TooFar(kilometres=rule.tiers[-1].kilometres)
