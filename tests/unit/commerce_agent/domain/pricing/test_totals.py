"""Any basket, voucher, tax and series of refunds adds up to the rupiah."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from fractions import Fraction
from math import floor

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from commerce_agent.application.services.payments.checkout_page import payment_page
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import ChosenOption, OrderLine
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.services.customer_texts.orders import recap_text
from commerce_agent.domain.services.pricing import ChargeKind, PriceTerms, sum_of
from commerce_agent.domain.services.refund_shares import (
    ask_refund,
    paid_shares,
    quote_refund,
    record_refund,
    refundable,
)
from commerce_agent.domain.services.staff_adjustments import give_discount, set_shipping_fee
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.pricing import (
    Adjustments,
    AppliedVoucher,
    BadPercent,
    BadRefundItems,
    Discount,
    Percent,
    RefundItems,
    StaffDiscount,
    StaffShippingFee,
    TaxRule,
)
from shared.kernel.exact import exact
from shared.kernel.ids import new_id
from shared.kernel.money import Money

AT = datetime(2026, 3, 1, tzinfo=UTC)
HOME = Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Melati 5, Bandung")
PRODUCTS = [new_id() for _ in range(3)]
RULE = ShippingRule(flat_fee=12_000)
PB1 = TaxRule(name="PB1", rate=Percent(1000), service_rate=Percent(500))
TEN_PERCENT = Discount(percent_off=Percent(1000))


def a_line(price, quantity=1, product=0, surcharge=0):
    topping = ChosenOption(group="Topping", choice="Boba", surcharge=Money(surcharge, "IDR"))
    return OrderLine(
        variant_id=new_id(),
        product_id=PRODUCTS[product],
        sku="KS",
        name="Kopi",
        unit_price=Money(price + surcharge, "IDR"),
        quantity=quantity,
        options=(topping,) if surcharge else (),
    )


def a_weighed_line(kilo_price, grams, steps=20, product=0, sachet_price=0):
    unit = Unit("kg", steps)
    surcharge = Money(sachet_price, "IDR")
    sachet = ChosenOption(group="Saset", choice="Sambal", surcharge=surcharge, by_count=True)
    return replace(
        a_line(0, product=product),
        unit=unit,
        unit_price=unit.step_price(Money(kilo_price, "IDR")),
        quantity=unit.to_steps(Decimal(grams) / 1000),
        options=(sachet,) if sachet_price else (),
    )


def an_order(*lines, voucher=None, staff=None, delivery=HOME, rule=RULE, **terms):
    order = Order.start(tenant_id=new_id(), customer_id=new_id(), currency="IDR", at=AT)
    order.lines = lines
    order.delivery = delivery
    order.adjust(
        Adjustments(
            voucher=voucher and AppliedVoucher(id=new_id(), code="HEMAT", discount=voucher),
            discount=staff and StaffDiscount(discount=staff, reason="Langganan", actor="Ani"),
        )
    )
    order.show(rule, at=AT, terms=PriceTerms(**terms))
    return order


amounts = st.integers(0, 20) | st.integers(0, 5_000_000)
positive = amounts.map(lambda amount: amount + 1)
percents = st.builds(Percent, st.integers(1, 10_000))
lines = st.builds(a_line, amounts, st.integers(1, 7), st.integers(0, 2), amounts)
weights = st.integers(1, 7_000)
kilo_steps = st.sampled_from([1, 4, 20, 1000])
lines |= st.builds(a_weighed_line, amounts, weights, kilo_steps, st.integers(0, 2), amounts)
conditions = {
    "min_spend": st.just(0) | amounts,
    "product_ids": st.frozensets(st.sampled_from(PRODUCTS)),
}
caps = st.none() | positive
vouchers = (
    st.builds(Discount, percent_off=percents, max_discount=caps, **conditions)
    | st.builds(Discount, amount_off=positive, **conditions)
    | st.builds(Discount, free_shipping=st.just(True), max_discount=caps, **conditions)
)
rates = st.just(Percent()) | percents


@st.composite
def orders(draw):
    return an_order(
        *draw(st.lists(lines, min_size=1, max_size=5)),
        voucher=draw(st.none() | vouchers),
        staff=draw(
            st.none()
            | st.builds(Discount, percent_off=percents)
            | st.builds(Discount, amount_off=positive)
        ),
        delivery=draw(st.sampled_from([HOME, PICK_UP])),
        rule=ShippingRule(flat_fee=draw(amounts), service_fee=draw(amounts)),
        tax=TaxRule(rate=draw(rates), service_rate=draw(rates), included=draw(st.booleans())),
        payment_fee=draw(amounts),
        unique_amount=draw(st.integers(0, 999)),
        round_to=draw(st.sampled_from([0, 100, 500])),
    )


def totals(shares):
    return [sum(getattr(each, name) for each in shares) for name in ("amount", "tax", "discount")]


def charged(order):
    return [
        order.total.amount,
        sum_of((*order.charges, *order.included_charges), ChargeKind.TAX),
        -sum_of(order.charges, ChargeKind.DISCOUNT, ChargeKind.SHIPPING_DISCOUNT),
    ]


def is_never_negative(shares):
    return all(min(s.quantity, s.net, s.service, s.tax, s.discount) >= 0 for s in shares)


@settings(max_examples=150, deadline=None)
@given(orders())
def test_the_shares_and_the_providers_items_come_to_the_total(order):
    assert -sum_of(order.charges, ChargeKind.DISCOUNT) <= order.subtotal.amount
    assert sum_of(order.charges, ChargeKind.SHIPPING, ChargeKind.SHIPPING_DISCOUNT) >= 0
    assert is_never_negative(paid_shares(order))
    assert totals(paid_shares(order)) == charged(order)

    payment = Payment.start(
        tenant_id=order.tenant_id, order_id=order.id, account_id=new_id(), is_production=False,
        reference="R", amount=order.total, closes_at=AT + timedelta(hours=1), at=AT,
    )  # fmt: skip
    items = payment_page(order, payment, None, at=AT).items
    assert sum(each.unit_price.amount * each.quantity for each in items) == order.total.amount


@settings(max_examples=150, deadline=None)
@given(orders(), st.data())
def test_any_series_of_refunds_returns_the_total_the_tax_and_the_discount(order, data):
    left = order.total.amount
    for step in range(6):
        if not left:
            break
        *of_lines, shipping, _ = refundable(order, left)
        least = [line.unit.smallest_record for line in order.lines]
        units = [
            exact(data.draw(st.integers(0, int(share.quantity / one))) * one)
            for share, one in zip(of_lines, least, strict=True)
        ]
        items = RefundItems(
            lines={line.id: n for line, n in zip(order.lines, units, strict=True) if n},
            shipping=bool(shipping.quantity) and data.draw(st.booleans()),
        )
        by_items = step < 5 and totals(quote_refund(order, items, left=left))[0] > 0
        by_items = by_items and data.draw(st.booleans())
        if by_items:
            amount = ask_refund(order, items, left=left)
        else:
            amount = left if step == 5 else data.draw(st.integers(1, left))
        record_refund(order, amount, left=left, as_asked=by_items, at=AT)
        left -= amount

        assert order.refunds.done[-1].amount == amount
        assert is_never_negative([*order.refunds.done[-1].shares, *refundable(order, left)])
        assert totals(refundable(order, left))[0] == left
    if order.total.amount:
        assert totals([s for each in order.refunds.done for s in each.shares]) == charged(order)


@settings(suppress_health_check=[HealthCheck.too_slow])  # a mutant's copy has no caches
@given(amounts, weights, kilo_steps)
@example(27_250, 1_238, 20)
def test_a_weighed_line_is_rounded_once(kilo_price, grams, steps):
    line = a_weighed_line(kilo_price, grams, steps)

    assert line.amount.amount == floor(Fraction(kilo_price * grams, 1000) + Fraction(1, 2))


@given(amounts, percents, st.booleans())
def test_tax_is_never_more_than_half_a_rupiah_off(goods, rate, included):
    _, tax = TaxRule(rate=rate, included=included).service_and_tax(goods)

    unrounded = Fraction(goods * rate.basis_points, 10_000 + (rate.basis_points if included else 0))
    assert -Fraction(1, 2) < tax - unrounded <= Fraction(1, 2)


def test_a_restaurant_bill_taxes_the_discounted_goods_and_the_service_but_not_the_shipping():
    order = an_order(a_line(25_000, 3), a_line(18_500), voucher=TEN_PERCENT, tax=PB1)

    assert recap_text(order, (), "id").splitlines()[3:5] == [
        "Potongan (HEMAT): -Rp9.350 · Ongkir: Rp12.000 · Biaya layanan (5%): Rp4.208"
        " · Pajak (PB1 10%): Rp8.836",
        "*Total: Rp109.194*",
    ]


def test_included_tax_is_shown_and_agreed_to_but_not_added():
    ppn = TaxRule(name="PPN", rate=Percent(1100), included=True)
    order = an_order(a_line(111_000), delivery=PICK_UP, tax=ppn)

    assert "*Total: Rp111.000* · Sudah termasuk Pajak (PPN 11%): Rp11.000" in recap_text(
        order, (), "id"
    )
    assert replace(order, included_charges=()).recap != order.recap


def test_a_returned_unit_takes_only_the_discount_of_its_own_product():
    voucher = Discount(amount_off=10_000, product_ids=frozenset(PRODUCTS[:1]))
    order = an_order(a_line(25_000, 2), a_line(20_000, product=1), voucher=voucher, tax=PB1)
    items = RefundItems(lines={each.id: 1 for each in order.lines})

    covered, other = quote_refund(order, items, left=order.total.amount)

    assert (covered.net, covered.discount, covered.amount) == (20_000, 5_000, 23_100)
    assert (other.net, other.discount, other.amount) == (20_000, 0, 23_100)
    with pytest.raises(BadRefundItems):
        quote_refund(order, RefundItems(lines={order.lines[1].id: 2}), left=order.total.amount)


def test_a_refund_from_before_shares_were_recorded_is_spread_over_everything():
    order = an_order(a_line(44_000, 2))

    amount = ask_refund(order, RefundItems(lines={order.lines[0].id: 1}), left=50_000)
    record_refund(order, amount, left=50_000, as_asked=True, at=AT)

    assert [each.amount for each in order.refunds.done] == [50_000, 22_000]


def test_staffs_discount_and_fee_end_with_the_basket_and_the_address_they_were_given_for():
    order = an_order(a_line(50_000, 4))
    off = Discount(amount_off=50_000)
    give_discount(order, StaffDiscount(discount=off, reason="Grosir", actor="Ani"))
    set_shipping_fee(order, StaffShippingFee(amount=0, reason="Dekat", actor="Ani"))
    assert order.bill(RULE).total.amount == 150_000

    order.set_quantity(order.lines[0].variant_id, 1, max_quantity=10, at=AT)
    order.set_delivery(replace(HOME, address="Jl. Sentani 1, Jayapura"))

    assert order.bill(RULE).total.amount == 62_000


def test_the_recap_says_why_a_voucher_takes_nothing_off():
    order = an_order(a_line(30_000), voucher=replace(TEN_PERCENT, min_spend=50_000))

    assert order.used_voucher is None
    assert "HEMAT is not applied: the order is Rp20.000 short" in recap_text(order, (), "en")


@pytest.mark.parametrize("number", [-1, 100.01, 10.125, float("nan"), float("inf")])
def test_a_percentage_is_within_bounds_and_has_two_decimals(number):
    with pytest.raises(BadPercent):
        Percent.parse(number)
