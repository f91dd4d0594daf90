"""Returns on orders that are not paid in full, and the endings of every return."""

from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.application.agent_tools.order_results import order_fact
from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.orders.cash_orders import CashOrderService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.payments.refunds import RefundRequest, refund_order
from commerce_agent.domain.entities.order_return import ReturnAmounts, ReturnUnderWay
from commerce_agent.domain.services.customer_texts.payments import payment_text
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import (
    Discount,
    RefundItems,
    StaffDiscount,
    StaffShippingFee,
)
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from shared.kernel.clock import utc_now
from tests.support.commerce.payments.receipts import fresh, idr, transfer, unsolved
from tests.support.commerce.payments.shop import reverse, service
from tests.support.money.steps import ZONE

DRESS = 189_000
SHIPPING = 12_000
COD_FEE = 2_000
FREE_SHIPPING = StaffShippingFee(amount=0, reason="Promo", actor="Dewi")


async def on_credit(boutique, units, *, paid=0, **more):
    shop = boutique.shop
    order = await boutique.placed(units, **more)
    if paid:
        await transfer(shop, order, paid, allow_partial=True)
    await DepositService(shop.orders.uow).collect_later(shop.tenant_id, order.id, actor="Dewi")
    return await shop.orders.ship(shop.tenant_id, order.id)


async def by_cod(boutique, units, **more):
    order = await boutique.placed(units, payment_method=PaymentMethod.COD, **more)
    return await boutique.shop.orders.ship(boutique.tenant, order.id)


async def standing(shop, order):
    order = await fresh(shop, order)
    return order.status, order.amount_due.amount


async def refunded(shop):
    return -(await shop.money()).get("refunded", 0)


async def take_back(shop, order):
    cash = CashOrderService(shop.orders.uow, service(shop))
    await cash.take_back(shop.tenant_id, order.id, actor="Dewi")


async def cancel(shop, order):
    await shop.orders.cancel(shop.tenant_id, order.id, actor="Dewi")


async def waive(shop, order):
    await service(shop).waive(shop.tenant_id, order.id, reason="Retur", actor="Dewi")


@pytest.mark.parametrize("steps", [("pay", "refund"), ("refund", "pay")])
async def test_a_return_lowers_the_debt_on_arrival_and_pays_nothing_out(
    boutique, shop, said, steps
):
    order = await on_credit(boutique, {"M": 5})
    rest = 2 * DRESS + SHIPPING
    received = await boutique.received(order, boutique.item("M", quantity=3))

    assert await standing(shop, order) == ("confirmed", rest)
    assert await boutique.returns.returnable(shop.tenant_id, order.id) == {order.lines[0].id: 2}
    assert any(f"Sisa tagihan pesanan *{order.number}*: *Rp390.000*" in e for e in await said())
    for step in steps:
        await (transfer(shop, order, rest) if step == "pay" else boutique.do(step, received))

    assert (await standing(shop, order), await refunded(shop)) == (("shipped", 0), 0)
    amounts = await boutique.returns.quote(shop.tenant_id, received.id)
    assert amounts == ReturnAmounts(credit=3 * DRESS, deducted=3 * DRESS)
    [thanks] = await said()
    assert "*Rp390.000*" in thanks
    assert "Rp567.000 – barang diretur" in thanks


async def test_only_what_exceeds_the_debt_is_refunded(boutique, shop):
    order = await on_credit(boutique, {"M": 4}, paid=500_000)
    first, second = [await boutique.received(order, boutique.item("M", quantity=n)) for n in (2, 1)]
    assert await standing(shop, order) == ("confirmed", 0)

    done = [(await boutique.do("refund", each)).amounts for each in (second, first)]

    assert [(each.deducted, each.surplus) for each in done] == [(DRESS, 0), (79_000, 299_000)]
    order = await fresh(shop, order)
    assert (order.status, order.paid) == ("shipped", DRESS + SHIPPING)
    assert [each.quantity for each in order.refunds.remaining(order.lines)] == [1]
    assert (await refunded(shop), await unsolved(shop)) == (299_000, [])


async def test_a_courier_still_remits_all_that_it_collected(boutique, shop):
    order = await by_cod(boutique, {"M": 1})
    received = await boutique.received(order, boutique.item("M"))
    assert await standing(shop, order) == ("confirmed", SHIPPING + COD_FEE)
    await boutique.do("refund", received)
    await shop.orders.deliver(shop.tenant_id, order.id)

    await transfer(shop, order, order.total.amount - 15_360, fee=idr(15_360))
    assert await unsolved(shop) == [str(received.id)]
    done = await boutique.do("refund", received)

    assert (done.amounts, await refunded(shop)) == (ReturnAmounts(credit=DRESS), DRESS)


async def test_a_link_for_the_old_amount_is_closed(boutique, shop):
    order = await on_credit(boutique, {"M": 2})
    link = await shop.payments.start(shop.tenant_id, order.id)

    await boutique.received(order, boutique.item("M"))
    await shop.checks.check(shop.tenant_id, link.id)

    assert not (await shop.payment(link)).status.is_open
    assert (await shop.payments.start(shop.tenant_id, order.id)).amount == idr(DRESS + SHIPPING)


async def test_a_reversed_payment_asks_only_for_the_units_that_are_kept(boutique, shop):
    order = await boutique.shipped({"M": 2})
    await boutique.received(order, boutique.item("M"))

    await reverse(shop, order)

    assert await standing(shop, order) == ("confirmed", DRESS + SHIPPING)


async def test_the_replacement_is_due_instead_on_the_same_terms(boutique, shop):
    order = await on_credit(boutique, {"M": 2})

    original, replacement = await boutique.exchanged(order, boutique.item("M", "XXL"))

    assert original.amount_due.amount == order.total.amount - DRESS
    assert (replacement.amount_due.amount, replacement.adjustments.carried) == (199_000, 0)
    assert replacement.collect_later == order.collect_later
    assert replacement.payment_method == order.payment_method
    await shop.orders.ship(shop.tenant_id, replacement.id)


async def test_money_beyond_the_debt_moves_to_the_replacement(boutique):
    order = await on_credit(boutique, {"M": 1}, paid=100_000)

    original, replacement = await boutique.exchanged(order, boutique.item("M", "L"))

    assert (original.status, original.paid) == ("shipped", SHIPPING)
    assert (replacement.paid, replacement.amount_due.amount) == (88_000, 101_000)


@pytest.mark.parametrize(("step", "end"), [(None, cancel), ("refund", waive), ("close", take_back)])
async def test_a_whole_unpaid_parcel_ends_and_is_restocked_once(boutique, shop, step, end):
    order = await by_cod(boutique, {"M": 2})
    received = await boutique.received(order, boutique.item("M", quantity=2))
    if step:
        await boutique.do(step, received)

    await end(shop, order)

    assert await standing(shop, order) == ("cancelled", 0)
    assert (await boutique.stock("M"), await unsolved(shop)) == ((5, 0), [])


async def test_taking_back_the_rest_restocks_only_the_rest(boutique, shop):
    order = await by_cod(boutique, {"M": 3})
    asked = await boutique.do("approve", await boutique.request(order, boutique.item("M")))
    with pytest.raises(ReturnUnderWay):
        await take_back(shop, order)
    await boutique.do("receive", asked, written_off={order.lines[0].id: 1})

    await take_back(shop, order)

    assert await boutique.stock("M") == (4, 0)


async def test_an_order_with_neither_goods_nor_money_is_cancelled(boutique, shop):
    order = await on_credit(boutique, {"M": 1}, shipping_fee=FREE_SHIPPING)

    await boutique.do("refund", await boutique.received(order, boutique.item("M")))

    assert (await standing(shop, order), await boutique.stock("M")) == (("cancelled", 0), (5, 0))


async def test_a_sent_order_can_be_waived_without_thanks_for_a_payment(boutique, shop, said):
    order = await on_credit(boutique, {"M": 1})
    await said()

    await waive(shop, order)

    assert (await standing(shop, order), await said()) == (("shipped", 0), [])


async def test_closing_restores_the_debt_and_says_so(boutique, shop, said):
    order = await on_credit(boutique, {"M": 1})
    received = await boutique.received(order, boutique.item("M"))
    await said()

    await boutique.do("close", received, reason="Sudah dikirim ulang")

    assert await standing(shop, order) == ("confirmed", DRESS + SHIPPING)
    assert await said() == [
        f"Retur untuk pesanan *{order.number}* sudah kami tutup.\n"
        f"Sisa tagihan pesanan *{order.number}*: *Rp201.000*"
    ]


async def test_the_units_of_a_closed_return_are_not_restocked_again(boutique, shop):
    order = await boutique.shipped({"M": 1})
    await boutique.do("close", await boutique.received(order, boutique.item("M")))
    items = RefundItems(lines={order.lines[0].id: 1})

    assert await boutique.returns.returnable(shop.tenant_id, order.id) == {}
    async with shop.orders.uow(shop.tenant_id) as uow:
        request = RefundRequest(actor="Dewi", items=items, restock=True)
        with pytest.raises(ReturnUnderWay):
            await refund_order(uow, await uow.orders.get(order.id), request)


async def in_state(boutique, state):
    """Ship a dress, and return its order and what then happens to the order's money."""
    shop = boutique.shop
    if state in ("on credit", "part-paid"):
        return await on_credit(boutique, {"M": 1}, paid=50_000 * (state == "part-paid")), None
    if state == "cod":
        order = await by_cod(boutique, {"M": 1})
        return await shop.orders.deliver(shop.tenant_id, order.id), None
    if state == "free":
        gift = StaffDiscount(discount=Discount(amount_off=DRESS), reason="Hadiah", actor="A")
        return await on_credit(boutique, {"M": 1}, discount=gift), None
    if state in ("paid", "reversed"):
        order = await boutique.shipped({"M": 1})
        return order, (lambda: reverse(shop, order)) if state == "reversed" else None
    order = await boutique.placed({"M": 1})
    link = await shop.payments.start(shop.tenant_id, order.id)
    shop.provider.pay(link.reference)
    await shop.checks.check(shop.tenant_id, link.id)

    async def provider_reports():
        shop.provider.say(link.reference, TransactionState(state))
        await shop.checks.check(shop.tenant_id, link.id)

    return await shop.orders.ship(shop.tenant_id, order.id), provider_reports


@pytest.mark.parametrize(
    "state", ["paid", "on credit", "part-paid", "cod", "free", "reversed", "refunded", "disputed"]
)
async def test_every_return_can_be_ended_in_every_state(boutique, shop, state):
    paths = [["approve", "receive", "close"], ["approve", "receive", "refund"]]
    if state == "part-paid":  # a return that is called off moves no money, so one state shows it
        paths += [["refuse"], ["approve", "cancel"], ["approve", "receive", "cancel"]]
    for *steps, ending in paths:
        order, meanwhile = await in_state(boutique, state)
        found = await boutique.request(order, boutique.item("M", "L"))
        for step in steps:
            await boutique.do(step, found)
        if meanwhile:
            await meanwhile()
        money = await shop.money()

        ended = await boutique.do(ending, found, **{"by_hand": True} if ending == "refund" else {})

        assert not ended.status.is_open
        assert await boutique.stock("L") == (5, 0)
        assert str(found.id) not in await unsolved(shop)
        assert ending == "refund" or await shop.money() == money


async def test_an_exchange_has_its_price_again_after_its_refund_is_reversed(boutique, shop):
    order = await on_credit(boutique, {"M": 1})
    payment = await transfer(shop, order, order.total.amount)
    received = await boutique.received(order, boutique.item("M", "L"))
    await boutique.do("refund", received)
    [payout] = (await shop.payment(payment)).payouts
    await service(shop).reverse_refund(
        shop.tenant_id, payment.id, payout.id, reason="Salah", actor="Dewi"
    )

    replaced = await boutique.do("replace", received)

    assert replaced.amounts.price == received.amounts.price > 0


async def test_the_audit_accepts_a_waiver_of_all_that_a_refund_and_a_reversal_left(boutique, shop):
    order = await on_credit(boutique, {"M": 1})
    manual = service(shop)
    first = await transfer(shop, order, 5_000, allow_partial=True)
    second = await transfer(shop, order, order.total.amount - 5_000)
    await shop.payments.refund(shop.tenant_id, first.id, actor="Dewi")
    await manual.reverse(
        shop.tenant_id, order.id, payment_id=second.id, reason="Salah", actor="Dewi"
    )

    await waive(shop, order)

    assert await standing(shop, order) == ("shipped", 0)  # the fixture runs the audit


async def figures_until_yesterday(shop):
    """Let two days pass, and return a function that reads the figures of the days before."""
    totals = SqlReportTotals(shop.database)
    today = utc_now().astimezone(ZoneInfo(ZONE)).date()
    await shop.later(hours=48)

    async def read():
        assert await totals.refresh(shop.tenant_id, seconds=60)
        period = Period(today - timedelta(days=1), today)
        return sorted(await totals.by_day(shop.tenant_id, list(Metric), period))

    return read


async def test_a_sale_that_a_return_completes_counts_on_that_day(boutique, shop):
    order = await on_credit(boutique, {"M": 2}, paid=300_000)
    received = await boutique.received(order, boutique.item("M"))
    past = await figures_until_yesterday(shop)
    before = await past()

    await boutique.do("refund", received)

    assert await standing(shop, order) == ("shipped", 0)
    assert await past() == before != []


async def test_a_reversed_sale_keeps_a_credit_that_a_remittance_takes_back(boutique, shop):
    order = await by_cod(boutique, {"M": 1})
    await boutique.received(order, boutique.item("M"))
    await transfer(shop, order, order.total.amount - DRESS)
    past = await figures_until_yesterday(shop)
    before = await past()

    await reverse(shop, order)
    await transfer(shop, order, order.total.amount)

    assert await past() == before != []


async def test_a_customer_who_paid_the_courier_is_told_of_her_refund_and_no_debt(
    boutique, shop, said
):
    order = await by_cod(boutique, {"M": 2})
    await said()

    await boutique.do("refund", await boutique.received(order, boutique.item("M")))
    await transfer(shop, order, order.total.amount)
    await reverse(shop, order)

    approved, received, refund = await said()
    assert "Dana yang akan kami kembalikan: *Rp189.000*" in approved
    assert ("tagihan" in approved + received, "Rp189.000" in refund) == (False, True)
    order = await fresh(shop, order)
    assert payment_text(order, (), "en").endswith("was paid to the courier. Thank you!")
    assert (order_fact(order).status, order_fact(order).part_paid) == ("delivered", 0)


AS_MIGRATED = """
    WITH collected AS (UPDATE orders SET collected_at = now() WHERE id = $1 RETURNING tenant_id, id)
    INSERT INTO queue_messages (id, tenant_id, queue, kind, key)
    SELECT id, tenant_id, 'crm_tasks', 'order.expire', id FROM collected
    ON CONFLICT (tenant_id, queue, kind, key) DO UPDATE SET available_at = now()
"""


@pytest.mark.parametrize("has_left", [False, True])
async def test_an_exchange_of_release_0_4_is_paid_with_the_couriers_money(boutique, shop, has_left):
    order = await on_credit(boutique, {"M": 2}, payment_method=PaymentMethod.COD)
    await shop.orders.deliver(shop.tenant_id, order.id)
    _, replacement = await boutique.exchanged(order, boutique.item("M", "L"))
    if has_left:
        await shop.orders.ship(shop.tenant_id, replacement.id)
    # That release treated each COD order like one that is collected later.
    await shop.db.execute("UPDATE orders SET collect_later = false, version = version + 1")
    await shop.db.execute(AS_MIGRATED, order.id)
    past = await figures_until_yesterday(shop)
    before = await past()

    await SqlSweeper(shop.database).refresh_orders()
    await shop.work()

    assert (await fresh(shop, order)).courier_holds == order.total.amount
    assert await standing(shop, replacement) == (("confirmed", DRESS) if has_left else ("paid", 0))
    await transfer(shop, order, order.total.amount)
    assert await standing(shop, order) == ("delivered", 0)
    assert await shop.db.fetchval("SELECT sum(unapplied) FROM payments") == DRESS * has_left
    assert await past() == before != []


async def test_refunding_what_a_cheaper_replacement_left_is_no_refund_of_the_parcel(boutique, shop):
    order = await by_cod(boutique, {"XXL": 1})
    await boutique.exchanged(order, boutique.item("XXL", "M"))
    await transfer(shop, order, order.total.amount)

    request = RefundRequest(actor="Dewi", amount=10_000)
    await shop.payments.refund_order(shop.tenant_id, order.id, request)

    assert ((await fresh(shop, order)).paid, await unsolved(shop)) == (SHIPPING + COD_FEE, [])
