"""Payments at Midtrans as its documentation describes them, from the link to the ledger."""

import asyncio
from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from commerce_agent.domain.services.customer_texts.payments import payment_text
from commerce_agent.domain.value_objects.payments import PaymentStatus
from tests.support.commerce.payments.shop import PaymentEnv
from tests.support.commerce.payments.wired_shop import WiredShop, wire
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import Status

Shop = WiredShop[FakeMidtrans]
TOTAL = 130_000
PAID = ("paid", 8, 0)
WAITING = ("confirmed", 10, 2)


@pytest_asyncio.fixture(loop_scope="session")
async def shop(payment_env: PaymentEnv) -> AsyncIterator[Shop]:
    async with wire(payment_env, FakeMidtrans()) as wired:
        yield wired


def hide_references(fake):
    """Leave nothing in a DANA status that names our reference."""
    fake.hides_order_id = True
    fake.status_changes = {"custom_field1": None}


async def ticket_statuses(payment_env):
    return [row["status"] for row in await payment_env.db.fetch("SELECT status FROM tickets")]


async def test_a_page_carries_its_own_notification_url(shop: Shop) -> None:
    shop.fake.dashboard_url = "https://website.test/midtrans"

    _, payment = await shop.payment_env.started()

    path = f"midtrans/{shop.payment_env.tenant_id}/{shop.payment_env.account.id}"
    assert shop.fake.pages[payment.reference].notification_urls == [
        f"https://toko.test/v1/crm/webhook/payments/{path}"
    ]


# -- found by transaction id ---------------------------------------------------------------------


@pytest.mark.parametrize("named_by", ["order_id", "nothing"])
async def test_dana_is_paid_and_refunded_by_transaction_id(shop: Shop, named_by: str) -> None:
    payment_env = shop.payment_env
    fake = shop.fake
    fake.hides_order_id = named_by != "order_id"
    if named_by == "nothing":
        hide_references(fake)
    order, payment = await payment_env.started()

    fake.pay(payment.reference, method="dana")
    await shop.notify(payment.reference)
    assert await payment_env.standing(order) == PAID

    await payment_env.payments.refund(payment_env.tenant_id, payment.id, amount=30_000, actor="Ani")
    await shop.wait(hours=1)
    assert await payment_env.money() == {
        "captured": TOTAL,
        "refunded": -30_000,
        "allocated": -100_000,
    }
    assert fake.money(payment.reference) == 100_000
    assert await payment_env.tickets() == []


@pytest.mark.parametrize("error", [None, Status(500)])
async def test_the_poller_asks_by_the_id_of_a_pending_notification(shop: Shop, error) -> None:
    hide_references(shop.fake)
    order, payment = await shop.payment_env.started()
    shop.fake.choose(payment.reference, "bsi")
    if error:
        shop.fake.fault(f"{payment.reference}/status", *[error] * 5)
    await shop.notify(payment.reference)

    shop.fake.pay(payment.reference)
    await shop.wait(minutes=1)

    assert await shop.payment_env.standing(order) == PAID
    assert await shop.payment_env.tickets() == []


async def test_a_denied_card_does_not_undo_the_dana_payment_after_it(shop: Shop) -> None:
    payment_env = shop.payment_env
    fake = shop.fake
    order, payment = await payment_env.started()
    fake.choose(payment.reference, "credit_card")
    fake.becomes(payment.reference, "deny")
    denied = fake.webhook(payment.reference)
    fake.pay(payment.reference, method="dana")

    await shop.notify(payment.reference)
    await shop.receive(denied)
    fake.fault(f"{fake.pages[payment.reference].transaction_id}/status", Status(404))
    await shop.wait(hours=1)

    assert await payment_env.standing(order) == PAID
    assert await payment_env.tickets() == []


async def test_a_reversal_is_found_by_transaction_id(shop: Shop) -> None:
    order, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference, method="danamon")
    await shop.notify(payment.reference)

    shop.fake.becomes(payment.reference, "deny")
    await shop.wait(minutes=6)

    assert await shop.payment_env.standing(order) == ("refunded", 10, 0)
    assert await shop.payment_env.tickets() == ["reversed"]


async def test_one_transaction_never_pays_two_orders(shop: Shop) -> None:
    payment_env = shop.payment_env
    fake = shop.fake
    hide_references(fake)
    first, paid = await payment_env.started()
    second, other = await payment_env.started()
    fake.pay(paid.reference, method="dana")
    await shop.notify(paid.reference)

    await shop.notify(paid.reference, order_id=other.reference)

    assert [(await payment_env.standing(each))[0] for each in (first, second)] == [
        "paid",
        "confirmed",
    ]
    assert await payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}
    assert await payment_env.tickets() == ["unconfirmed"]


async def test_of_two_payments_that_race_for_a_transaction_one_gets_it(shop: Shop) -> None:
    payment_env = shop.payment_env
    fake = shop.fake
    hide_references(fake)
    payments = [(await payment_env.started())[1] for _ in range(2)]
    fake.pay(payments[0].reference, method="dana")
    await payment_env.db.fetch(
        "UPDATE payments SET transaction_ids = jsonb_build_array($1::text)",
        fake.pages[payments[0].reference].transaction_id,
    )

    await asyncio.gather(
        *(payment_env.checks.check(payment_env.tenant_id, each.id) for each in payments)
    )

    assert await payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}


@pytest.mark.parametrize("quantity", [2, 3], ids=["another reference", "another amount"])
async def test_a_transaction_of_something_else_is_not_counted_or_expired(
    shop: Shop, quantity: int
) -> None:
    payment_env = shop.payment_env
    fake = shop.fake
    fake.hides_order_id = True
    if quantity == 3:
        hide_references(fake)
    order, payment = await payment_env.started()
    _, other = await payment_env.started(quantity)
    fake.choose(other.reference, "dana")
    await shop.notify(other.reference, order_id=payment.reference)

    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="Ani")

    assert fake.pages[other.reference].status == "pending"
    assert (await payment_env.payment(payment)).status is PaymentStatus.CANCELLED


# -- settlements that cannot be confirmed --------------------------------------------------------


async def test_an_unconfirmed_settlement_opens_a_ticket_and_keeps_the_goods(shop: Shop) -> None:
    payment_env = shop.payment_env
    order, payment = await payment_env.started()
    shop.fake.pay(payment.reference, method="dana")

    await shop.notify(payment.reference, transaction_id="not-found")
    assert await payment_env.tickets() == ["unconfirmed"]
    assert "do not pay again" in payment_text(order, [await payment_env.payment(payment)], "en")

    await shop.wait(minutes=70)
    assert await payment_env.standing(order) == WAITING
    await shop.wait(hours=3)
    assert await payment_env.standing(order) == ("expired", 10, 0)
    assert (await payment_env.tickets(), await payment_env.money()) == (["unconfirmed"], {})


async def test_a_late_confirmation_pays_the_order_and_resolves_the_ticket(shop: Shop) -> None:
    order, payment = await shop.payment_env.started()
    shop.fake.choose(payment.reference, "dana")
    await shop.notify(payment.reference, transaction_status="settlement", status_code="200")
    assert await ticket_statuses(shop.payment_env) == ["open"]

    shop.fake.pay(payment.reference)
    await shop.wait(minutes=1)

    assert await shop.payment_env.standing(order) == PAID
    assert await ticket_statuses(shop.payment_env) == ["resolved"]


async def test_a_settlement_opens_a_ticket_when_the_status_keeps_failing(shop: Shop) -> None:
    _, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference)
    shop.fake.fault("/status", *[Status(503)] * 10)

    await shop.notify(payment.reference)
    await shop.wait(seconds=11)

    assert await shop.payment_env.tickets() == ["unconfirmed"]


async def test_a_settlement_that_was_denied_since_lets_the_customer_pay_again(shop: Shop) -> None:
    order, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference, method="bca")
    settled = shop.fake.webhook(payment.reference)
    shop.fake.becomes(payment.reference, "deny")

    await shop.receive(settled)

    assert await shop.payment_env.tickets() == ["unconfirmed"]
    assert (await shop.payment_env.payment(payment)).unconfirmed is None
    assert await shop.payment_env.standing(order) == WAITING


async def test_an_order_with_an_unconfirmed_settlement_is_not_cancelled_at_once(shop: Shop) -> None:
    payment_env = shop.payment_env
    order, payment = await payment_env.started()
    shop.fake.pay(payment.reference, method="dana")
    await shop.notify(payment.reference, transaction_id="not-found")

    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="Ani")
    await payment_env.work()

    assert await payment_env.standing(order) == WAITING


@pytest.mark.parametrize(
    ("order_id", "tickets"), [("web_17.2", ["web_17.2"]), ("payment_notif_test_G1_a", [])]
)
async def test_an_unconfirmed_settlement_of_no_order_opens_a_ticket_unless_it_is_a_test(
    shop: Shop, order_id: str, tickets: list[str]
) -> None:
    _, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference)

    await shop.notify(payment.reference, order_id=order_id, transaction_id="not-found")

    assert await shop.payment_env.tickets() == tickets


@pytest.mark.parametrize(
    ("changes", "ticket"),
    [
        ({"gross_amount": None}, "unconfirmed"),
        ({"transaction_status": "something\x00new"}, "unreadable"),
    ],
)
async def test_an_unreadable_status_opens_a_ticket(shop: Shop, changes, ticket: str) -> None:
    order, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference)
    shop.fake.status_changes = changes

    await shop.wait(minutes=1)

    assert await shop.payment_env.tickets() == [ticket]
    assert (await shop.payment_env.standing(order), await shop.payment_env.money()) == (WAITING, {})


# -- fees, currency, refunds ---------------------------------------------------------------------


@pytest.mark.parametrize("refunded_in", ["platform", "dashboard"])
async def test_a_fee_borne_by_the_customer_stays_out_of_the_books(
    shop: Shop, refunded_in: str
) -> None:
    payment_env = shop.payment_env
    fake = shop.fake
    order, payment = await payment_env.started()
    fake.pay(payment.reference, fee=917)

    await shop.notify(payment.reference)
    assert (await payment_env.standing(order), await payment_env.tickets()) == (PAID, [])
    assert await payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}
    assert (await payment_env.payment(payment)).customer_fee == 917

    if refunded_in == "platform":
        await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
    else:
        fake.refund_in_dashboard(payment.reference, TOTAL + 917)
    await shop.notify(payment.reference)
    assert await payment_env.standing(order) == ("refunded", 10, 0)
    assert await payment_env.money() == {"captured": TOTAL, "refunded": -TOTAL}


async def test_answers_without_a_currency_are_in_rupiah(shop: Shop) -> None:
    order, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference, method="credit_card")
    await shop.notify(payment.reference)
    assert await shop.payment_env.standing(order) == PAID

    shop.fake.refund_in_dashboard(payment.reference, 22_000)
    await shop.notify(payment.reference)

    after = await shop.payment_env.payment(payment)
    assert (after.status, after.balance.refunded) == (PaymentStatus.PARTLY_REFUNDED, 22_000)
    assert await shop.payment_env.tickets() == ["refunded_elsewhere"]


async def test_a_partial_refund_without_an_amount_opens_a_ticket_and_books_nothing(
    shop: Shop,
) -> None:
    _, payment = await shop.payment_env.started()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    shop.fake.refund_in_dashboard(payment.reference, 22_000)
    shop.fake.status_changes = {"refund_amount": None}
    await shop.notify(payment.reference)

    assert await shop.payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}
    assert await shop.payment_env.tickets() == ["refund_without_amount"]


async def test_our_own_refund_is_booked_although_the_status_names_no_amount(shop: Shop) -> None:
    payment_env = shop.payment_env
    _, payment = await payment_env.started()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)
    shop.fake.status_changes = {"refund_amount": None}

    after = await payment_env.payments.refund(
        payment_env.tenant_id, payment.id, amount=22_000, actor="Ani"
    )

    assert (after.balance.refunded, after.refund_due) == (22_000, None)


async def test_a_refund_falls_back_to_the_order_id(shop: Shop) -> None:
    payment_env = shop.payment_env
    _, payment = await payment_env.started()
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)
    shop.fake.fault("/refund", Status(200, {"status_code": "404"}))

    after = await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")

    assert (after.status, shop.fake.money(payment.reference)) == (PaymentStatus.REFUNDED, 0)


# -- cancelling ----------------------------------------------------------------------------------


@pytest.mark.parametrize("method", [None, "dana"])
async def test_a_cancelled_order_cannot_be_paid(shop: Shop, method: str | None) -> None:
    payment_env = shop.payment_env
    fake = shop.fake
    order, payment = await payment_env.started()
    await payment_env.db.fetch("UPDATE payments SET page_token = ''")
    if method:
        fake.choose(payment.reference, method)
        await shop.notify(payment.reference)

    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="Ani")

    page = fake.pages[payment.reference]
    assert (page.is_cancelled, page.status) == (True, "expire" if method else None)
    assert not (await payment_env.payment(payment)).status.is_open
    assert await payment_env.standing(order) == ("cancelled", 10, 0)


async def test_a_page_that_could_not_be_cancelled_is_tried_again(shop: Shop) -> None:
    payment_env = shop.payment_env
    order, payment = await payment_env.started()
    shop.fake.fault("/cancel", Status(503))
    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="Ani")
    assert (await payment_env.payment(payment)).status is PaymentStatus.OPEN

    await shop.wait(minutes=1)

    assert shop.fake.pages[payment.reference].is_cancelled
    assert (await payment_env.payment(payment)).status is PaymentStatus.CANCELLED
