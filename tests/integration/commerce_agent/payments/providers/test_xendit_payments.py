"""Xendit's invoices: none is made, but the existing ones are paid, expired and refunded."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from shared.kernel.json_codec import decode_json, encode_json
from tests.support.commerce.payments.shop import PaymentEnv
from tests.support.commerce.payments.wired_shop import WiredShop, wire
from tests.support.fakes.fake_waha import Status
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments

Shop = WiredShop[FakeXenditPayments]
TOTAL = 130_000


@pytest_asyncio.fixture(loop_scope="session")
async def shop(payment_env: PaymentEnv) -> AsyncIterator[Shop]:
    async with wire(payment_env, FakeXenditPayments()) as wired:
        yield wired


async def a_paid_payment(shop):
    _, payment = await shop.invoiced()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)
    return payment


async def refunded(shop, payment):
    return (await shop.payment_env.payment(payment)).balance.refunded


@pytest.mark.quick
@pytest.mark.parametrize("has_webhooks", [True, False])
async def test_an_open_invoice_is_paid_once_and_refunded(shop: Shop, has_webhooks):
    env = shop.payment_env
    _, payment = await shop.invoiced()
    shop.fake.pay(payment.reference)
    behind = {"reference_id": payment.reference, "request_amount": TOTAL, "channel_code": "QRIS"}
    shop.fake.requests["pr-1"] = behind | {"payment_request_id": "pr-1", "status": "SUCCEEDED"}

    if has_webhooks:
        await shop.receive(shop.fake.capture_webhook(payment.reference))
        await shop.notify(payment.reference)
    await shop.wait(minutes=6)
    await env.payments.refund(env.tenant_id, payment.id, amount=5_000, actor="Ani")

    assert await env.money() == {"captured": TOTAL, "refunded": -5_000, "allocated": -125_000}
    assert (shop.fake.money(payment.reference), await env.tickets()) == (125_000, [])


async def test_a_cancelled_order_expires_its_invoice(shop: Shop):
    order, payment = await shop.invoiced()

    await shop.payment_env.orders.cancel(shop.payment_env.tenant_id, order.id, actor="Ani")

    assert [invoice.status for invoice in shop.fake.of(payment.reference)] == ["EXPIRED"]


async def test_a_refund_with_its_own_reference_is_found_by_its_invoice(shop: Shop):
    payment = await a_paid_payment(shop)
    headers, body = shop.fake.refund_in_dashboard(payment.reference, 64_000)
    body = encode_json({"event": "refund.succeeded", "data": decode_json(body)})

    await shop.receive((headers, body))

    assert await refunded(shop, payment) == 64_000
    assert await shop.payment_env.tickets() == ["refunded_elsewhere"]


@pytest.mark.parametrize("reference", ["INV/2026/12/ü#7&x", "k" * 255], ids=len)
async def test_money_under_any_unknown_reference_opens_a_ticket(shop: Shop, reference: str):
    shop.fake.pay_in_store(reference, 30_000)

    await shop.notify(reference)

    [ticket] = await shop.payment_env.db.fetch("SELECT description FROM tickets")
    assert shop.fake.made("GET", "/v2/invoices") == []
    assert reference in ticket["description"]


async def test_a_paid_webhook_that_the_invoice_does_not_confirm_opens_a_ticket(shop: Shop):
    order, payment = await shop.invoiced()

    await shop.notify(payment.reference, status="PAID")

    assert await shop.payment_env.standing(order) == ("confirmed", 10, 2)
    assert await shop.payment_env.tickets() == ["unconfirmed"]


async def test_a_paid_invoice_counts_while_refunds_cannot_be_listed(shop: Shop):
    shop.fake.fault("/refunds", Status(400))

    payment = await a_paid_payment(shop)
    assert await shop.payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}

    shop.fake.refund_in_dashboard(payment.reference, 1_000)
    await shop.wait(seconds=61)
    assert await refunded(shop, payment) == 1_000


@pytest.mark.parametrize("is_filtered", [True, False])
async def test_refunds_without_an_invoice_id_count_for_their_own_payment_only(
    shop: Shop, is_filtered: bool
):
    shop.fake.names_refunded_invoices = False
    shop.fake.filters_refunds = is_filtered
    first = await a_paid_payment(shop)
    second = await a_paid_payment(shop)

    await shop.payment_env.payments.refund(
        shop.payment_env.tenant_id, first.id, amount=5_000, actor="Ani"
    )
    shop.fake.refund_in_dashboard(first.reference, 700)
    await shop.wait(minutes=6)

    assert await refunded(shop, first) == (5_700 if is_filtered else 5_000)
    assert await refunded(shop, second) == 0


async def test_every_page_of_refunds_is_read(shop: Shop):
    shop.fake.max_refunds_per_page = 2
    payment = await a_paid_payment(shop)

    webhooks = [shop.fake.refund_in_dashboard(payment.reference, 100) for _ in range(5)]
    await shop.receive(webhooks[-1])

    assert await refunded(shop, payment) == 500


async def test_an_unreadable_refund_opens_a_ticket(shop: Shop):
    payment = await a_paid_payment(shop)
    webhook = shop.fake.refund_in_dashboard(payment.reference, 100)
    [refund] = shop.fake.refunds.values()
    refund["amount"] = None

    await shop.receive(webhook)

    assert (await refunded(shop, payment), await shop.payment_env.tickets()) == (0, ["unreadable"])


async def test_an_invoice_without_a_currency_is_in_the_one_it_was_made_in(shop: Shop):
    order, payment = await shop.invoiced()
    shop.fake.pay(payment.reference)
    shop.fake.of(payment.reference)[0].body["currency"] = None

    await shop.notify(payment.reference)

    assert await shop.payment_env.standing(order) == ("paid", 8, 0)
