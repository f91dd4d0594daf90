"""Builds the terms on which an order is priced, also for an order that stored none."""

from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from fractions import Fraction

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet, options_for_sheet
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.services.pricing import (
    Bill,
    ChargeKind,
    PriceTerms,
    add_rounding,
    price_on,
    sum_of,
)
from commerce_agent.domain.services.refund_shares import paid_shares
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.orders.terms import (
    KeptDiscount,
    UnitDiscount,
    covered_units,
    kept_amounts,
    price_after,
)
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Discount, Percent, TaxRule
from shared.kernel.money import Money


def has_terms(order: Order) -> bool:
    """Check that the stored terms give the order's bill. An earlier release may have changed it."""
    if not order.terms.sheets:
        return False
    bill = price_on(order.terms, order.lines, order.adjustments)
    return (bill.lines, bill.charges) == (order.lines, order.charges)


def with_cash_terms(terms: PriceTerms, order: Order, settings: PaymentSettings) -> PriceTerms:
    """Add the fee and the rounding of a cash or COD order. It has a deposit only from staff."""
    if order.payment_method is None or not order.is_paid_at_hand_over:
        return terms
    if order.payment_method is PaymentMethod.COD:
        terms = replace(
            terms,
            payment_fee=settings.cod.fee,
            payment_rate=settings.cod.rate,
            min_payment_fee=order.delivery.courier_cod_fee if order.delivery else 0,
        )
    return replace(
        terms,
        payment_label=order.payment_method.name,
        round_to=settings.cash_rounding,
        deposit=replace(terms.deposit, by_staff_only=True),
    )


def without_payment_terms(terms: PriceTerms) -> PriceTerms:
    """Take out the fee, the rounding and the unique amount of a payment method."""
    return replace(
        terms,
        payment_fee=0,
        payment_rate=Percent(),
        min_payment_fee=0,
        payment_label="",
        unique_amount=0,
        balance_code=0,
        round_to=0,
        agreed=None,
    )


def unit_discounts(order: Order, line: OrderLine) -> tuple[UnitDiscount, ...]:
    """Return the discounts that a unit of a line passes on to its replacement.

    Each unit has its own part of a limit, so that several exchanges cannot exceed it together.
    """
    if kept := order.terms.kept_discounts:
        mine = [(e.if_exchanged, n) for e, on, n in covered_units(kept, order.lines) if on == line]
        rules = mine[0][0] if mine else ()
        if rules and sum(units for each, units in mine if each == rules) == line.quantity:
            return rules
        off = kept_amounts(kept, order.lines)[order.lines.index(line)]
        return (UnitDiscount(off / (line.amount.amount or 1), off / Fraction(line.quantity)),)
    found: list[UnitDiscount] = []
    left = order.subtotal.amount
    for charge in (each for each in order.charges if each.kind is ChargeKind.DISCOUNT):
        taken = -charge.amount.amount
        given = order.adjustments.voucher if charge.label else order.adjustments.discount
        rule = given.discount if given else Discount(amount_off=taken)
        base = rule.spend(order.lines) if charge.label else left
        rate = Fraction(taken, base)
        limit = rule.max_discount if rule.percent_off else taken
        if rule.percent_off and taken != limit:
            rate = Fraction(rule.percent_off.of(10_000), 10_000)  # without the bill's rounding
        part = price_after(found, line) / base * rule.covers(line)
        found.append(UnitDiscount(rate, limit * part if limit else None, rule.product_ids))
        left -= taken
    return tuple(found)


def rebuilt_terms(
    order: Order, tenant: Tenant, today: PriceSheet, products: Mapping[ProductId, Product]
) -> PriceTerms:
    """Build the terms of an order that stored none: what its bill shows, and otherwise today's."""
    flat = [each for each in order.charges if not each.label]
    terms = PriceTerms(
        sheets=(_with_stored_prices(today, order, products),),
        tax=_charged_tax(order),
        service_fee=sum_of(flat, ChargeKind.SERVICE),
        unique_amount=sum_of(flat, ChargeKind.UNIQUE_AMOUNT),
        near_rounding=order.terms.near_rounding,
        deposit=DepositTerms(by_staff_only=True),
        agreed=Bill(
            lines=order.lines,
            subtotal=order.subtotal,
            charges=add_rounding(order.charges, Money(-order.terms.near_rounding, order.currency)),
            included=order.included_charges,
            deposit=order.deposit,
        ),
    )
    terms = _with_charged_shipping(terms, order, tenant.selling.shipping.free_from)
    if order.adjustments.exchange_of:
        shares = zip(order.lines, paid_shares(order), strict=False)
        return replace(terms, kept_discounts=tuple(KeptDiscount(e, s.discount) for e, s in shares))
    deposit = DepositTerms(settings=tenant.payment_settings.deposits).including(products.values())
    return with_cash_terms(replace(terms, deposit=deposit), order, tenant.payment_settings)


def _with_stored_prices(
    today: PriceSheet, order: Order, products: Mapping[ProductId, Product]
) -> PriceSheet:
    """Put the lines' regular prices on a sheet. Variants that cost the same today did so then."""
    regular = dict(today.regular)
    surcharges = dict(today.surcharges)
    for line in order.catalogue_lines:
        variants = products[line.product_id].variants
        now = today.regular.get(line.variant_id)
        regular |= {each.id: line.list_price for each in variants if each.price == now}
        if line.options:
            surcharges[line.product_id] = (
                *options_for_sheet(line, [today]),
                *surcharges.get(line.product_id, ()),
            )
    regular |= {each.variant_id: each.list_price for each in order.catalogue_lines}
    return replace(today, regular=regular, surcharges=surcharges)


def _charged_tax(order: Order) -> TaxRule:
    """Read the rates from the labels that `tax_charges` wrote, such as ``PPN 11%``."""
    rule = TaxRule(included=bool(order.included_charges))
    for charge in (*order.charges, *order.included_charges):
        if charge.kind in (ChargeKind.TAX, ChargeKind.SERVICE) and charge.label.endswith("%"):
            name, _, number = charge.label[:-1].rpartition(" ")
            rate = Percent.parse(Decimal(number))
            is_tax = charge.kind is ChargeKind.TAX
            rule = (
                replace(rule, name=name, rate=rate) if is_tax else replace(rule, service_rate=rate)
            )
    return rule


def _with_charged_shipping(terms: PriceTerms, order: Order, free_from: int | None) -> PriceTerms:
    """Add the order's shipping fee, and today's threshold as far as that fee agrees with it."""
    terms = replace(terms, free_from=free_from)
    is_free = terms.ships_free(order.subtotal)
    quote = order.delivery and order.delivery.quote
    if charge := next((each for each in order.charges if each.kind is ChargeKind.SHIPPING), None):
        return replace(
            terms,
            shipping_fee=charge.amount.amount,
            shipping_label=charge.label,
            free_from=order.subtotal.amount + 1 if is_free else free_from,
        )
    if not is_free or order.is_pick_up:
        return replace(terms, shipping_fee=0)
    return replace(terms, shipping_fee=quote.fee, shipping_label=quote.name) if quote else terms
