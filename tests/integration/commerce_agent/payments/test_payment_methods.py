"""Transfers, QRIS, cash and COD. `payment_env` audits ledger and stock after each test."""

import asyncio
from datetime import timedelta

import pytest

from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.payments.booking import AlreadyPaid
from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition, RecapOutdated
from commerce_agent.domain.entities.payments.proof import NoProofWaiting
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.clock import utc_now
from tests.support.commerce.payments.methods import passes, placed, prove, shown
from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.payments.shop import PRICE, record, reverse

COD_TOTAL = 2 * PRICE + 2_000


async def test_the_recap_covers_the_method_and_each_method_has_its_own_reservation(shop):
    holds = {PaymentMethod.QRIS: timedelta(minutes=20)}
    await offer_every_method(shop.orders.uow, shop.tenant_id, holds=holds)
    first = await shown(shop, "bank_transfer")
    await shop.orders.set_payment_method(shop.tenant_id, first.order.id, PaymentMethod.QRIS)
    second = await shop.orders.show(shop.tenant_id, first.order.id)

    assert second.order.total == first.order.total
    with pytest.raises(RecapOutdated):
        await shop.orders.confirm(shop.tenant_id, first.order.id, first.recap)
    order = await shop.orders.confirm(shop.tenant_id, first.order.id, second.recap)
    assert order.expires_at - order.confirmed_at == timedelta(minutes=20)


async def test_a_method_that_is_switched_off_after_the_recap_needs_a_new_one(shop):
    preview = await shown(shop, "cod")
    await offer_every_method(shop.orders.uow, shop.tenant_id, methods=(PaymentMethod.QRIS,))

    with pytest.raises(RecapOutdated):
        await shop.orders.confirm(shop.tenant_id, preview.order.id, preview.recap)


async def test_unique_amounts_differ_under_concurrent_orders(shop, monkeypatch):
    monkeypatch.setattr(
        "commerce_agent.domain.services.payments.rules.max_unique_amount", lambda _: 6
    )
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)
    customers = CustomerService(shop.orders.uow, utc_now)
    buyers = [await customers.create(shop.tenant_id, name=f"C{n}") for n in range(6)]

    orders = await asyncio.gather(
        *(placed(shop, "qris", quantity=1, customer=b.id) for b in buyers)
    )

    assert sorted(order.total.amount - PRICE for order in orders) == [1, 2, 3, 4, 5, 6]


async def test_a_total_that_was_taken_since_the_recap_is_not_confirmed(shop, monkeypatch):
    monkeypatch.setattr(
        "commerce_agent.domain.services.payments.rules.max_unique_amount", lambda _: 1
    )
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)
    old = await shown(shop, "qris")
    await shop.db.execute("UPDATE orders SET created_at = created_at - interval '4 days'")
    other = await CustomerService(shop.orders.uow, utc_now).create(shop.tenant_id, name="Budi")
    assert (await placed(shop, "qris", customer=other.id)).total == old.order.total

    with pytest.raises(RecapOutdated):
        await shop.orders.confirm(shop.tenant_id, old.order.id, old.recap)


async def test_a_proof_keeps_the_stock_and_only_staff_pay_the_order(shop):
    order = await placed(shop, "bank_transfer")
    assert await prove(shop)
    await passes(shop, days=2)
    assert await shop.standing(order) == ("confirmed", 10, 2)
    assert await shop.money() == {}

    taps = (shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi") for _ in range(3))
    results = await asyncio.gather(*taps, return_exceptions=True)

    assert sum(isinstance(each, NoProofWaiting) for each in results) == 2
    assert await shop.standing(order) == ("paid", 8, 0)
    assert await shop.money() == {"captured": 2 * PRICE, "allocated": -2 * PRICE}
    [row] = await shop.queries.of_order(shop.tenant_id, order.id)
    assert (row.proof.status, row.proof.decided_by) == ("approved", "Dewi")


async def test_a_rejected_proof_starts_a_new_reservation_and_a_late_one_can_still_pay(shop):
    order = await placed(shop, "qris")
    await prove(shop)
    await passes(shop, days=1)
    await shop.proofs.reject(shop.tenant_id, order.id, reason="Belum masuk", actor="Dewi")
    await passes(shop, hours=2)
    assert await shop.standing(order) == ("confirmed", 10, 2)
    await passes(shop, hours=2)
    assert await shop.standing(order) == ("expired", 10, 0)

    assert await prove(shop, b"another")
    await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi")

    assert await shop.standing(order) == ("paid", 8, 0)


async def expired(shop, method="bank_transfer", **more):
    order = await placed(shop, method, **more)
    await passes(shop, hours=4)
    assert await shop.standing(order) == ("expired", 10, 0)
    return order


@pytest.mark.parametrize("end", ["approved", "recorded", "paid by link", "rejected"])
async def test_a_late_proof_reserves_the_stock_until_it_is_decided(shop, end):
    order = await placed(shop, "bank_transfer")
    link = await shop.payments.start(shop.tenant_id, order.id)
    await passes(shop, hours=4)
    assert await shop.standing(order) == ("expired", 10, 0)

    assert await prove(shop)
    await passes(shop, days=2)
    assert await prove(shop, b"another")
    assert await shop.standing(order) == ("expired", 10, 2)

    if end == "approved":
        await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi")
    elif end == "recorded":
        await record(shop, order, order.total.amount)
    elif end == "paid by link":
        shop.provider.pay(link.reference)
        await shop.checks.check(shop.tenant_id, link.id)
    else:
        await shop.proofs.reject(shop.tenant_id, order.id, reason="Belum masuk", actor="Dewi")
    assert await shop.standing(order) == (
        ("expired", 10, 0) if end == "rejected" else ("paid", 8, 0)
    )
    assert await shop.tickets() == ["proof_unchecked"]
    assert await shop.db.fetchval("SELECT status FROM tickets") == "resolved"


async def test_a_late_proof_for_sold_out_items_is_kept_and_staff_get_one_ticket(shop):
    order = await expired(shop)
    other = await CustomerService(shop.orders.uow, utc_now).create(shop.tenant_id, name="Budi")
    rival = await placed(shop, "qris", quantity=9, customer=other.id)

    assert await prove(shop)
    assert await prove(shop, b"another")

    assert await shop.standing(order) == ("expired", 10, 9)
    assert await shop.tickets() == ["proof_sold_out"]

    status = "SELECT string_agg(status, ' ') FROM tickets"
    await shop.proofs.reject(shop.tenant_id, order.id, reason="Belum masuk", actor="Dewi")
    assert await shop.db.fetchval(status) == "resolved"
    assert await prove(shop, b"a third")
    assert await shop.db.fetchval(status) == "open"

    await shop.orders.cancel(shop.tenant_id, rival.id, actor="Dewi")
    await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi")
    assert await shop.standing(order) == ("paid", 8, 0)
    assert await shop.db.fetchval(status) == "resolved"


async def test_late_proofs_reserve_no_more_orders_than_a_customer_may_hold(shop):
    async with shop.orders.uow(shop.tenant_id) as uow:
        most = (await uow.tenants.get(shop.tenant_id)).selling.most_holds
    orders = [await expired(shop, quantity=1) for _ in range(most + 1)]

    for each in orders:
        assert await prove(shop, caption=each.number)

    assert await shop.standing(orders[0]) == ("expired", 10, most)


async def test_one_photo_for_two_orders_is_flagged_on_both(shop):
    first = await placed(shop, "qris")
    second = await placed(shop, "bank_transfer")
    await prove(shop, caption=first.number.lower())
    await prove(shop)

    queue = (await shop.queries.queue(shop.tenant_id)).data
    assert [(row.proof.order_id, row.also_sent_for) for row in queue] == [
        (first.id, {second.id: second.number}),
        (second.id, {first.id: first.number}),
    ]
    await shop.orders.cancel(shop.tenant_id, first.id, actor="Dewi")
    assert len((await shop.queries.queue(shop.tenant_id, include_tests=False)).data) == 2


async def test_a_photo_is_a_proof_once_money_is_due_and_a_transfer_is_not_shipped_unpaid(shop):
    assert not await prove(shop)
    await placed(shop, "cod")
    assert await prove(shop)
    order = await placed(shop, "bank_transfer")

    for step in (shop.orders.prepare, shop.orders.ship):
        with pytest.raises(IllegalOrderTransition):
            await step(shop.tenant_id, order.id)
    with pytest.raises(IllegalOrderTransition):
        await shop.cash.hand_over(shop.tenant_id, order.id, actor="Dewi")


async def test_cod_is_shipped_unpaid_and_loses_its_stock_once(shop):
    order = await placed(shop, "cod")
    await shop.orders.prepare(shop.tenant_id, order.id)
    await passes(shop, days=3)
    assert await shop.standing(order) == ("confirmed", 10, 2)
    await shop.orders.ship(shop.tenant_id, order.id)
    assert await shop.standing(order) == ("confirmed", 8, 0)
    with pytest.raises(IllegalOrderTransition):
        await shop.orders.cancel(shop.tenant_id, order.id, actor="Dewi")

    taps = (shop.cash.hand_over(shop.tenant_id, order.id, actor="Dewi") for _ in range(3))
    results = await asyncio.gather(*taps, return_exceptions=True)

    assert sum(isinstance(each, AlreadyPaid) for each in results) == 2
    assert await shop.standing(order) == ("delivered", 8, 0)
    assert await shop.money() == {"captured": COD_TOTAL, "allocated": -COD_TOTAL}
    assert await shop.spent() == (1, COD_TOTAL)

    await reverse(shop, order)
    assert await shop.standing(order) == ("confirmed", 8, 0)
    await record(shop, order, COD_TOTAL)
    assert await shop.standing(order) == ("delivered", 8, 0)


async def test_a_refused_parcel_returns_its_stock_once(shop):
    order = await placed(shop, "cod")
    with pytest.raises(IllegalOrderTransition):
        await shop.cash.take_back(shop.tenant_id, order.id, actor="Dewi")
    await shop.orders.ship(shop.tenant_id, order.id)

    returned = await shop.cash.take_back(shop.tenant_id, order.id, actor="Dewi")
    with pytest.raises(IllegalOrderTransition):
        await shop.cash.take_back(shop.tenant_id, order.id, actor="Dewi")

    assert returned.fulfilment_status == "returned"
    assert await shop.standing(order) == ("cancelled", 10, 0)


async def test_a_prepared_cash_order_that_is_paid_by_link_keeps_its_progress(shop):
    order = await placed(shop, "cash")
    await shop.orders.prepare(shop.tenant_id, order.id)
    link = await shop.payments.start(shop.tenant_id, order.id)
    assert (await shop.orders.get(shop.tenant_id, order.id)).expires_at is None

    shop.provider.pay(link.reference)
    await shop.payments.check(shop.tenant_id, link.id)
    assert await shop.standing(order) == ("processing", 8, 0)
    await shop.orders.ship(shop.tenant_id, order.id)
    assert await shop.standing(order) == ("shipped", 8, 0)


async def test_cash_is_handed_over_at_once_or_lapses_unprepared(shop):
    served = await placed(shop, "cash")
    forgotten = await placed(shop, "cash")
    await shop.cash.hand_over(shop.tenant_id, served.id, actor="Dewi")
    await passes(shop, hours=25)

    assert await shop.standing(served) == ("delivered", 8, 0)
    assert await shop.standing(forgotten) == ("expired", 8, 0)
