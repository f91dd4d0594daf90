"""Sales that staff agreed themselves: their prices, their deadline and their cash."""

from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.domain.entities.orders.errors import BadOrder
from commerce_agent.domain.services.orders.agreed_prices import agree_prices
from commerce_agent.domain.services.orders.tender import Tender
from commerce_agent.domain.services.pricing import price_on
from tests.support.commerce.entities import AT, HOLD, RULE, a_draft, a_product, placed, rp


def priced_draft():
    product = a_product(price=25_000)
    order = a_draft(product)
    order.reprice({product.variants[0].id: rp(25_000)}, at=AT)
    return order, {product.id: product}


def test_an_agreed_price_holds_for_a_corrected_quantity():
    order, products = priced_draft()
    agree_prices(order, [(order.lines[0].id, rp(20_000))], products)
    order.show(RULE, at=AT, terms=order.terms)

    corrected = price_on(order.terms, [replace(order.lines[0], quantity=3)], order.adjustments)

    assert (order.subtotal, corrected.subtotal) == (rp(40_000), rp(60_000))


@pytest.mark.parametrize("prices", [[-1], [20_000, 21_000]])
def test_a_negative_price_or_two_prices_for_a_line_are_refused(prices):
    order, products = priced_draft()

    with pytest.raises(BadOrder):
        agree_prices(order, [(order.lines[0].id, rp(price)) for price in prices], products)

    assert order.subtotal == rp(50_000)


def test_a_recorded_sale_neither_expires_nor_takes_the_shops_charges():
    order = placed(50_000, is_recorded=True)

    order.hold_until(AT + HOLD, at=AT)

    assert order.expires_at is None
    assert not order.takes_charges


def test_what_is_unpaid_at_the_hand_over_becomes_a_debt():
    order = placed(50_000, is_recorded=True)
    assert order.delivery_gives_credit

    order.give_credit_on_delivery(at=AT, term=timedelta(days=3), actor="Ani")

    assert (order.owes_rest, order.due_at) == (True, AT + timedelta(days=3))
    assert not order.delivery_gives_credit


@pytest.mark.parametrize(("cash", "change", "missing"), [(50_000, 13_000, 0), (30_000, 0, 7_000)])
def test_tendered_cash_gives_change_or_falls_short(cash, change, missing):
    tender = Tender.of(rp(37_000), cash)

    assert (tender.change, tender.missing) == (rp(change), rp(missing))
