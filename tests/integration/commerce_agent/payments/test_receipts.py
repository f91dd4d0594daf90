"""Parts, stray money, shared transfers and corrections. The fixture audits after each test."""

import asyncio
from datetime import timedelta

import pytest

from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.payments.booking import AlreadyPaid
from commerce_agent.application.services.payments.corrections import CannotCorrect, SeveralPayments
from commerce_agent.application.services.payments.manual_payments import CannotApply
from commerce_agent.application.services.payments.receipts import BadReceipt
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.services.orders.guards import CannotWaive
from commerce_agent.domain.services.payments.receipt_shares import (
    AmountTooHigh,
    AmountTooLow,
    BadFee,
)
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.pricing import RefundItems
from commerce_agent.infrastructure.persistence.payments.queries import SqlPaymentQueries
from shared.kernel.clock import utc_now
from tests.support.commerce.payments.methods import passes, placed, prove
from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.receipts import TRANSFER, apply, fresh, idr, transfer, unsolved
from tests.support.commerce.payments.shop import PRICE, TOTAL, record, reverse, service


async def notices(shop):
    found = await shop.db.fetch("SELECT key FROM queue_messages WHERE kind = 'order.notice'")
    return sorted(row["key"] for row in found)


def customers(shop):
    return CustomerService(shop.orders.uow, utc_now)


async def test_a_down_payment_approves_its_proof_and_hand_over_books_the_rest(shop):
    order = await placed(shop, "bank_transfer")
    await prove(shop)

    first = await transfer(shop, order, 80_000, allow_partial=True)
    await passes(shop, days=1)
    waiting = await fresh(shop, order)
    with pytest.raises(AmountTooHigh):
        await transfer(shop, order, TOTAL)
    await shop.cash.hand_over(shop.tenant_id, order.id, actor="Budi")

    assert first.paid_into == "BCA 1234567890"
    assert (waiting.status, waiting.proof_at) == ("confirmed", None)
    assert waiting.amount_due == idr(50_000)
    assert await shop.db.fetchval("SELECT status FROM payment_proofs") == "approved"
    assert await shop.standing(order) == ("delivered", 8, 0)
    rows = await shop.db.fetch("SELECT method, captured FROM payments ORDER BY id")
    assert [tuple(row) for row in rows] == [("bank_transfer", 80_000), ("cash", 50_000)]


async def test_a_double_tap_books_one_part_and_the_rest_can_be_waived(shop):
    order = await placed(shop, "bank_transfer")
    with pytest.raises(CannotWaive):
        await service(shop).waive(shop.tenant_id, order.id, reason="friend", actor="Dewi")

    taps = (transfer(shop, order, 60_000, allow_partial=True, expected_receipts=0) for _ in "ab")
    results = await asyncio.gather(*taps, return_exceptions=True)
    await service(shop).waive(shop.tenant_id, order.id, reason="friend", actor="Dewi")

    assert sum(isinstance(each, VersionConflict) for each in results) == 1
    assert await shop.standing(order) == ("paid", 8, 0)
    assert await shop.money() == {"captured": 60_000, "allocated": -60_000}


async def test_a_part_closes_the_link_and_its_late_money_pays_the_rest(payment_env):
    order, link = await payment_env.started()
    await record(payment_env, order, 30_000, allow_partial=True)
    assert not (await payment_env.payment(link)).status.is_open

    payment_env.provider.pay(link.reference)
    await payment_env.notify(link.reference)
    await payment_env.work()
    used = await apply(payment_env, link, order)

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert (used.balance.unapplied, await unsolved(payment_env)) == (30_000, ["overpaid"])


async def test_stray_money_waits_with_a_ticket_until_it_pays_that_customers_orders(shop):
    cancelled = await placed(shop, "bank_transfer")
    await shop.orders.cancel(shop.tenant_id, cancelled.id, actor="Dewi")
    stray = await transfer(shop, cancelled, TOTAL, as_unapplied=True)
    twin = await customers(shop).create(shop.tenant_id, name="Sari W")
    first = await placed(shop, "bank_transfer", quantity=1)
    second = await placed(shop, "bank_transfer", customer=twin.id)
    with pytest.raises(CannotApply):
        await apply(shop, stray, second)

    await apply(shop, stray, first)
    await customers(shop).merge(shop.tenant_id, twin.id, shop.customer_id)
    queries = SqlPaymentQueries(shop.database)
    [theirs] = (await queries.list(shop.tenant_id, customer_id=twin.id, unapplied=True)).data
    assert (theirs.balance.unapplied, await unsolved(shop)) == (PRICE, ["unapplied"])
    await apply(shop, stray, second)

    assert await unsolved(shop) == []
    assert (await fresh(shop, first)).status == "paid"
    assert (await fresh(shop, second)).amount_due == idr(PRICE)
    [listed] = (await queries.list(shop.tenant_id, order_id=second.id)).data
    assert listed.applied == {first.id: PRICE, second.id: PRICE}

    await reverse(shop, first)
    assert await shop.money() == {}
    assert await shop.standing(first) == ("confirmed", 10, 3)


async def test_late_money_places_an_expired_order_again_or_stays_the_customers(shop):
    late = await placed(shop, "bank_transfer")
    await passes(shop, hours=20)
    await prove(shop)

    stray = await transfer(shop, late, TOTAL, as_unapplied=True)
    assert await shop.standing(late) == ("expired", 10, 0)
    await apply(shop, stray, late, amount=idr(1_000))

    assert await shop.standing(late) == ("confirmed", 10, 2)
    assert await shop.db.fetchval("SELECT status FROM payment_proofs") == "approved"


async def test_a_remittance_less_its_fee_pays_the_orders_of_several_customers(shop):
    other = await customers(shop).create(shop.tenant_id, name="Budi")
    orders = [await placed(shop, "cod", customer=each) for each in (None, other.id)]
    for order in orders:
        await shop.orders.ship(shop.tenant_id, order.id)
    due = sum(each.total.amount for each in orders)

    def remit(amount, fee, **options):
        claims = dict.fromkeys(each.id for each in orders)
        options |= {"method": TRANSFER, "amount": idr(amount), "fee": idr(fee), "actor": "Dewi"}
        return service(shop).record_many(shop.tenant_id, claims, **options)

    for error, amount, fee, options in (
        (AmountTooLow, due - 701, 700, {}),
        (AmountTooLow, 1_000, 0, {"allow_partial": True}),
        (BadFee, 700, due - 700, {}),
        (BadReceipt, due + 1, 0, {"allow_overpayment": True}),
    ):
        with pytest.raises(error):
            await remit(amount, fee, **options)
    payments = await remit(due - 701, 701)
    with pytest.raises(AlreadyPaid):
        await remit(due - 701, 701)

    assert [each.order_id for each in payments] == [each.id for each in orders]
    assert await shop.money() == {"captured": due - 701, "allocated": 701 - due}
    assert [(await fresh(shop, each)).written_off.amount for each in orders] == [351, 350]
    await reverse(shop, orders[1])
    assert [(await fresh(shop, each)).amount_due for each in orders] == [idr(0), orders[1].total]


async def test_a_correction_keeps_the_orders_paid_and_tells_nobody(shop):
    first, second = [await placed(shop, "bank_transfer", quantity=1) for _ in range(2)]
    [wrong] = await service(shop).record_many(
        shop.tenant_id,
        {first.id: None, second.id: None},
        method=ManualMethod.CASH,
        amount=idr(TOTAL + 500),
        actor="Dewi",
        allow_overpayment=True,
    )
    before = await shop.money(), await notices(shop), await shop.spent()

    def correct(payment, **details):
        return service(shop).correct(shop.tenant_id, payment.id, actor="Budi", **details)

    for details in ({}, {"paid_into": "BCA"}, {"paid_at": utc_now() + timedelta(days=1)}):
        with pytest.raises(BadReceipt):
            await correct(wrong, **details)
    right = await correct(wrong, method=TRANSFER)
    with pytest.raises(CannotCorrect):
        await correct(wrong, method=TRANSFER)

    assert (await shop.money(), await notices(shop), await shop.spent()) == before
    assert (right.corrects, right.paid_at) == (wrong.id, wrong.created_at)
    assert (right.applied, right.paid_into) == (wrong.applied, "BCA 1234567890")
    assert await shop.standing(second) == ("paid", 8, 0)
    assert await unsolved(shop) == ["unapplied"]


async def test_any_one_of_several_receipts_is_reversed_also_after_shipping(shop):
    order = await placed(shop, "bank_transfer")
    await transfer(shop, order, 30_000, allow_partial=True)
    rest = await record(shop, order, 100_000)
    twice = await transfer(shop, order, 100_000, as_unapplied=True)
    await shop.orders.ship(shop.tenant_id, order.id)
    with pytest.raises(SeveralPayments):
        await reverse(shop, order)

    def take_back(payment, notify):
        return service(shop).reverse(
            shop.tenant_id, order.id, reason="no", actor="B", payment_id=payment.id, notify=notify
        )

    before = await notices(shop)
    await take_back(twice, notify=False)
    assert (await unsolved(shop), await notices(shop)) == ([], before)
    assert await shop.standing(order) == ("shipped", 8, 0)
    await take_back(rest, notify=True)
    assert len(await notices(shop)) == len(before) + 1
    assert (await fresh(shop, order)).amount_due == idr(100_000)
    await transfer(shop, order, 100_000)

    assert await shop.standing(order) == ("shipped", 8, 0)


async def test_the_fee_of_an_order_whose_items_are_all_refunded_gets_a_ticket(shop):
    order = await placed(shop, "cod")
    payment = await transfer(shop, order, order.total.amount)
    items = RefundItems(lines={order.lines[0].id: 2})

    await shop.payments.refund(shop.tenant_id, payment.id, actor="Budi", items=items)

    assert await shop.standing(order) == ("refunded", 10, 0)
    assert await unsolved(shop) == ["unapplied"]
