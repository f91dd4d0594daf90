"""One live link per order, whatever happens to the calls that make it."""

import asyncio
from datetime import timedelta

import pytest

from commerce_agent.application.ports.payments.gateway import (
    ProviderRefused,
    ProviderUnavailable,
    TransactionState,
)
from commerce_agent.application.services.payments.payment_service import (
    NoPaymentAccount,
    NothingToPay,
    PaymentTooLate,
)
from commerce_agent.domain.entities.payment import BadRefund
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from shared.kernel.money import Money
from tests.integration.commerce_agent.payments.conftest import PRICE, Till


async def test_an_order_gets_a_page_that_ends_before_its_hold(till: Till) -> None:
    order, payment = await till.started()

    assert payment.url == f"https://pay.test/{payment.reference}"
    assert payment.reference.startswith(f"{order.number}-")
    assert payment.amount == order.total == Money(2 * PRICE, "IDR")
    assert order.expires_at is not None
    assert payment.closes_at == order.expires_at - timedelta(minutes=2)
    page = till.provider.pages[payment.reference]
    assert (page.customer_name, page.customer_phone) == ("Sari", "+628123456789")
    assert [(item.code, item.quantity) for item in page.items] == [("AR-250", 2)]


async def test_asked_again_it_is_the_same_link_and_the_provider_is_not_called(till: Till) -> None:
    order, payment = await till.started()

    again = await till.payments.start(till.tenant_id, order.id)

    assert again.url == payment.url
    assert till.provider.calls == [f"create {payment.reference}"]


async def test_of_ten_who_ask_at_once_all_get_one_link(till: Till) -> None:
    order = await till.confirmed()

    asked = (till.payments.start(till.tenant_id, order.id) for _ in range(10))
    links = {payment.url for payment in await asyncio.gather(*asked)}

    assert len(links) == 1
    assert await till.db.fetchval("SELECT count(*) FROM payments") == 1


async def test_a_page_whose_answer_was_lost_is_made_by_the_worker_under_the_same_name(
    till: Till,
) -> None:
    order = await till.confirmed()
    till.provider.answers_are_lost = True
    with pytest.raises(ProviderUnavailable):
        await till.payments.start(till.tenant_id, order.id)
    till.provider.answers_are_lost = False

    await till.later(seconds=16)
    assert await till.work() == ["payment.check"]
    payment = await till.payments.start(till.tenant_id, order.id)

    assert payment.url
    assert till.provider.calls == [f"create {payment.reference}"] * 2


async def test_a_page_whose_link_is_lost_and_on_which_somebody_pays_gives_way_to_another(
    till: Till,
) -> None:
    order = await till.confirmed()
    till.provider.answers_are_lost = True
    with pytest.raises(ProviderUnavailable):
        await till.payments.start(till.tenant_id, order.id)
    till.provider.answers_are_lost = False
    [first] = till.provider.pages
    till.provider.say(first, TransactionState.PENDING)

    payment = await till.payments.start(till.tenant_id, order.id)

    assert payment.reference != first
    assert payment.reference.endswith("-B")
    stands = await till.db.fetch("SELECT reference, status FROM payments ORDER BY id")
    assert [tuple(row) for row in stands] == [(first, "expired"), (payment.reference, "open")]


async def test_work_that_was_lost_with_its_worker_is_found(till: Till) -> None:
    order = await till.confirmed()
    till.provider.away = True
    with pytest.raises(ProviderUnavailable):
        await till.payments.start(till.tenant_id, order.id)
    till.provider.away = False
    await till.db.execute("DELETE FROM queue_messages WHERE kind = 'payment.check'")

    await till.later(seconds=60)
    assert await SqlSweeper(till.database).restore_lost_work() == 1
    await till.work()

    assert await till.db.fetchval("SELECT status FROM payments") == "open"


async def test_a_provider_that_makes_no_page_is_shown_to_staff_once_a_day(till: Till) -> None:
    order = await till.confirmed()
    till.provider.refuses_pages = True
    for _ in range(2):
        with pytest.raises(ProviderRefused):
            await till.payments.start(till.tenant_id, order.id)

    assert await till.db.fetchval("SELECT count(*) FROM tickets") == 1
    till.provider.refuses_pages = False
    assert (await till.payments.start(till.tenant_id, order.id)).reference.endswith("-C")


async def test_only_an_order_that_waits_for_money_can_be_paid(till: Till) -> None:
    draft = await till.orders.open_draft(till.tenant_id, till.customer_id)
    with pytest.raises(NothingToPay) as refused:
        await till.payments.start(till.tenant_id, draft.id)
    assert refused.value.data == {"status": "draft"}

    order = await till.confirmed()
    till.gateways.accounts.clear()
    with pytest.raises(NoPaymentAccount):
        await till.payments.start(till.tenant_id, order.id)
    assert await till.db.fetchval("SELECT count(*) FROM payments") == 0


async def test_who_asks_at_the_last_minute_gets_time_to_pay_once(till: Till) -> None:
    order = await till.confirmed()
    await till.later(minutes=58)
    payment = await till.payments.start(till.tenant_id, order.id)
    assert payment.closes_at - payment.created_at == timedelta(minutes=6)

    await till.later(minutes=6, seconds=10)
    await till.work()
    assert (await till.payment(payment)).status is PaymentStatus.EXPIRED
    with pytest.raises(PaymentTooLate):
        await till.payments.start(till.tenant_id, order.id)
    await till.later(minutes=2)
    await till.work()
    assert await till.standing(order) == ("expired", 10, 0)


async def test_a_customer_who_says_to_have_paid_is_checked_at_once(till: Till) -> None:
    order, payment = await till.started()
    before = await till.payments.status(till.tenant_id, order.id)
    assert (before.order.status, before.is_fresh) == ("confirmed", True)

    till.provider.pay(payment.reference)
    after = await till.payments.status(till.tenant_id, order.id)

    assert (after.order.status, after.is_fresh) == ("paid", True)
    assert await till.standing(order) == ("paid", 8, 0)


async def test_while_the_provider_is_away_the_customer_hears_what_we_know(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    till.provider.away = True

    standing = await till.payments.status(till.tenant_id, order.id)

    assert (standing.order.status, standing.is_fresh) == ("confirmed", False)


async def test_a_refund_whose_answer_was_lost_happens_once(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.payments.status(till.tenant_id, order.id)
    till.provider.answers_are_lost = True
    with pytest.raises(ProviderUnavailable):
        await till.payments.refund(till.tenant_id, payment.id, amount=50_000, actor="Rina")
    till.provider.answers_are_lost = False

    await till.later(minutes=6)
    await till.work()

    refunded = await till.payment(payment)
    assert (refunded.status, refunded.balance.refunded) == ("partly_refunded", 50_000)
    assert list(till.provider.refunds.values()) == [50_000]
    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.tickets() == []


async def test_all_money_back_ends_the_order_and_its_goods_are_on_the_shelf(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.payments.status(till.tenant_id, order.id)

    refunded = await till.payments.refund(till.tenant_id, payment.id, actor="Rina")

    assert refunded.status is PaymentStatus.REFUNDED
    assert await till.standing(order) == ("refunded", 10, 0)
    assert await till.money() == {"captured": 2 * PRICE, "refunded": -2 * PRICE}
    with pytest.raises(BadRefund):
        await till.payments.refund(till.tenant_id, payment.id, actor="Rina")


async def test_what_a_provider_cannot_refund_is_sent_by_hand(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)
    await till.payments.status(till.tenant_id, order.id)
    till.provider.refuses_refunds = True
    with pytest.raises(ProviderRefused):
        await till.payments.refund(till.tenant_id, payment.id, actor="Rina")
    assert await till.tickets() == ["refund_refused"]
    assert await till.standing(order) == ("paid", 8, 0)

    await till.payments.refund(
        till.tenant_id, payment.id, actor="Rina", reason="transfer BCA", by_hand=True
    )
    await till.later(minutes=6)
    await till.work()

    assert await till.standing(order) == ("refunded", 10, 0)
    assert (await till.payment(payment)).by_hand == 2 * PRICE
