"""Near amounts over several days, and on orders of earlier releases."""

from datetime import timedelta

import pytest

from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payment_settings import CodRule
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from shared.kernel.money import Money
from tests.support.bank.codes import fixed_codes as fixed_codes
from tests.support.bank.lines import bank_shop as bank_shop
from tests.support.bank.lines import now, record_transfer, status_of
from tests.support.commerce.payments.methods import passes, placed
from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.payments.shop import payment_env as payment_env
from tests.support.commerce.payments.shop import service


def price_of(order):
    return Money(order.total.amount - order.terms.unique_amount, "IDR")


async def daily(shop, metric):
    totals = SqlReportTotals(shop.database)
    assert await totals.refresh(shop.tenant_id, seconds=60)
    today = (await now(shop)).date()
    period = Period(today - timedelta(days=9), today + timedelta(days=1))
    return [day.value for day in sorted(await totals.by_day(shop.tenant_id, [metric], period))]


async def test_each_change_of_a_near_amount_counts_on_its_own_day(bank_shop):
    shop = bank_shop
    order = await placed(shop, "bank_transfer")
    price = price_of(order)
    rounded_up = price + Money(1_000, "IDR")

    receipt = await record_transfer(shop, order, price, accept_near=True)
    await shop.later(days=1)
    await service(shop).correct(shop.tenant_id, receipt.id, actor="Dewi", amount=rounded_up)
    await shop.later(days=1)
    await service(shop).reverse(shop.tenant_id, order.id, actor="Dewi", reason="salah")
    reopened = await shop.orders.get(shop.tenant_id, order.id)
    assert reopened.total == order.total
    await shop.later(days=1)
    await record_transfer(shop, order, price, accept_near=True)

    changes = [price.amount, 1_000, -rounded_up.amount, price.amount]
    assert await daily(shop, Metric.ORDER_TOTALS) == changes
    assert await daily(shop, Metric.METHOD_SALES) == changes


async def test_a_near_amount_revives_an_expired_order_without_stored_terms(bank_shop):
    order = await placed(bank_shop, "bank_transfer")
    await bank_shop.db.execute("UPDATE orders SET terms = NULL")
    await passes(bank_shop, days=3)
    assert await status_of(bank_shop, order) == "expired"

    await record_transfer(bank_shop, order, price_of(order), accept_near=True)

    assert await status_of(bank_shop, order) == "paid"


async def test_a_customers_spending_follows_a_corrected_amount(bank_shop):
    shop = bank_shop
    order = await placed(shop, "bank_transfer")
    receipt = await record_transfer(shop, order)

    await service(shop).correct(shop.tenant_id, receipt.id, actor="Dewi", amount=price_of(order))

    spent = "SELECT total_spent FROM customers WHERE id = $1"
    assert await shop.db.fetchval(spent, order.customer_id) == price_of(order).amount


@pytest.mark.parametrize(("mistake", "customer_owes"), [("transfer", 67_500), ("remittance", 0)])
async def test_a_reversal_leaves_a_courier_what_it_collected(shop, mistake, customer_owes):
    """She rounds Rp67.500 up, adds a unit, and pays Rp65.000 for that at the door."""
    tenant = shop.tenant_id
    await offer_every_method(shop.orders.uow, tenant, cod=CodRule(fee=2_500))
    order = await placed(shop, "cod", quantity=1)
    wrong = await record_transfer(shop, order, Money(68_000, "IDR"), accept_near=True)
    two_units = CorrectionRequest(items=(ItemChange(line_id=order.lines[0].id, quantity=2),))
    corrections = CorrectionService(shop.orders.uow, shipping=None)
    await corrections.correct(tenant, order.id, Correction(request=two_units, actor="Dewi"))
    await shop.orders.ship(tenant, order.id, tracking="JNE 88001122001")
    await shop.orders.deliver(tenant, order.id)
    if mistake == "remittance":
        wrong = await record_transfer(shop, order, Money(65_000, "IDR"))

    await service(shop).reverse(tenant, order.id, payment_id=wrong.id, actor="Dewi", reason="salah")

    reopened = await shop.orders.get(tenant, order.id)
    assert (reopened.courier_holds, reopened.uncollected) == (65_000, customer_owes)
