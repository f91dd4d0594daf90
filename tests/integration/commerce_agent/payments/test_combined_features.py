"""Order changes, vouchers, payment methods and agreed times in combination."""

from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition, OrderNotChangeable
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import RefundItems
from tests.support import rows
from tests.support.commerce import vouchers
from tests.support.commerce.payments.methods import passes, placed, prove, shown
from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.payments.shop import PRICE, changed, record, reverse


async def with_unique_amounts(shop):
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)


async def test_staff_place_a_shown_basket_at_the_unique_total_of_their_preview(shop):
    await with_unique_amounts(shop)
    basket = (await shown(shop, "bank_transfer")).order
    staff = StaffOrderService(shop.orders.uow)
    new = NewOrder(
        customer_id=shop.customer_id,
        items=[OrderItem.of(each) for each in basket.lines],
        delivery=PICK_UP,
        payment_method=PaymentMethod.BANK_TRANSFER,
    )

    quoted = (await staff.quote(shop.tenant_id, new)).total
    order = await staff.place(shop.tenant_id, new, actor="Dewi", expected_total=quoted.amount)

    assert order.total == basket.total


@pytest.mark.parametrize("end", ["changed", "expired"])
async def test_a_total_that_may_still_be_transferred_goes_to_nobody_else(shop, monkeypatch, end):
    monkeypatch.setattr(
        "commerce_agent.domain.services.payments.rules.max_unique_amount", lambda _: 1
    )
    await with_unique_amounts(shop)
    order = await placed(shop, "qris")
    await shop.db.execute("UPDATE orders SET created_at = created_at - interval '4 days'")
    if end == "changed":
        await (await changed(shop, order, 3))()
    else:
        await passes(shop, hours=4)

    other = await placed(shop, "qris", customer=await vouchers.a_customer(shop))

    assert other.total != order.total


async def test_a_late_proof_for_the_original_voids_its_change(shop):
    order = await placed(shop, "bank_transfer")
    await passes(shop, minutes=170)
    confirm = await changed(shop, order, 3)
    await passes(shop, minutes=15)
    assert await shop.standing(order) == ("expired", 10, 0)
    assert await prove(shop, claimed=True, amount=order.total.amount)

    with pytest.raises(OrderNotChangeable) as refused:
        await confirm()

    assert refused.value.data["reason"] == "proof"
    assert (await shop.orders.open_draft(shop.tenant_id, shop.customer_id)).lines == ()


async def changed_and_expired(payment_env, order, *, minutes):
    """Start a change shortly before the order expires. Returns a function that confirms it."""
    await passes(payment_env, minutes=minutes - 10)
    confirm = await changed(payment_env, order, 3)
    await passes(payment_env, minutes=15)
    assert await payment_env.standing(order) == ("expired", 10, 0)
    return confirm


async def test_late_money_for_an_expired_order_that_was_replaced_is_to_be_refunded(payment_env):
    order, payment = await payment_env.started()
    replacement = await (await changed_and_expired(payment_env, order, minutes=60))()
    payment_env.provider.pay(payment.reference)

    await payment_env.checks.check(payment_env.tenant_id, payment.id)

    assert await payment_env.standing(order) == ("expired", 10, 3)
    assert await payment_env.standing(replacement) == ("confirmed", 10, 3)
    assert await payment_env.money() == {"captured": 2 * PRICE, "unapplied": -2 * PRICE}
    assert await payment_env.tickets() == ["paid_after_cancellation"]


@pytest.mark.parametrize("is_dropped", [False, True])
async def test_late_money_pays_an_expired_order_whose_change_was_not_placed(
    payment_env, is_dropped
):
    order, payment = await payment_env.started()
    await changed_and_expired(payment_env, order, minutes=60)
    if is_dropped:
        draft = await payment_env.orders.open_draft(payment_env.tenant_id, payment_env.customer_id)
        await payment_env.orders.cancel(payment_env.tenant_id, draft.id, actor="Dewi")
    payment_env.provider.pay(payment.reference)

    await payment_env.checks.check(payment_env.tenant_id, payment.id)

    assert await payment_env.standing(order) == ("paid", 8, 0)


async def test_an_expired_order_that_was_replaced_takes_no_proof(shop):
    order = await placed(shop, "bank_transfer")
    replacement = await (await changed_and_expired(shop, order, minutes=180))()

    await prove(shop, caption=order.number)

    [row] = (await shop.queries.queue(shop.tenant_id)).data
    assert row.proof.order_id == replacement.id


async def test_staff_record_a_payment_only_on_the_replacement_of_an_expired_order(payment_env):
    await vouchers.a_voucher(payment_env, max_uses=1)
    original = await vouchers.confirm(payment_env, await vouchers.shown(payment_env))
    replacement = await (await changed_and_expired(payment_env, original, minutes=60))()
    await passes(payment_env, hours=2)

    with pytest.raises(NothingToPay):
        await record(payment_env, original, original.total.amount)
    await record(payment_env, replacement, replacement.total.amount)

    assert await payment_env.standing(replacement) == ("paid", 7, 0)


async def test_a_hand_over_that_was_a_mistake_can_end_as_a_refused_parcel(shop):
    order = await placed(shop, "cod")
    await shop.cash.hand_over(shop.tenant_id, order.id, actor="Dewi")
    with pytest.raises(IllegalOrderTransition):
        await shop.cash.take_back(shop.tenant_id, order.id, actor="Dewi")
    await reverse(shop, order)

    await shop.cash.take_back(shop.tenant_id, order.id, actor="Dewi")

    assert await shop.standing(order) == ("cancelled", 10, 0)
    assert await shop.spent() == (0, 0)


@pytest.mark.parametrize(("method", "status"), [("cash", "confirmed"), ("qris", "expired")])
async def test_only_a_cash_order_is_kept_until_its_agreed_time(shop, method, status):
    draft = (await shown(shop, method)).order
    later = replace(PICK_UP, scheduled_for=draft.created_at + timedelta(days=3))
    await shop.orders.set_delivery(shop.tenant_id, draft.id, later)
    preview = await shop.orders.show(shop.tenant_id, draft.id)
    order = await shop.orders.confirm(shop.tenant_id, draft.id, preview.recap)

    await passes(shop, days=3, hours=1)
    assert (await shop.standing(order))[0] == status
    await passes(shop, days=1)
    assert await shop.standing(order) == ("expired", 10, 0)


async def test_staff_cancel_an_order_with_nothing_to_pay_until_it_is_shipped(payment_env):
    await vouchers.a_voucher(payment_env, off=PRICE)
    kept = await vouchers.confirm(payment_env, await vouchers.shown(payment_env))
    dropped = await vouchers.confirm(payment_env, await vouchers.shown(payment_env))
    await payment_env.orders.ship(payment_env.tenant_id, kept.id)

    await payment_env.orders.cancel(payment_env.tenant_id, dropped.id, actor="Dewi")

    for order in (kept, dropped):
        with pytest.raises(IllegalOrderTransition):
            await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="Dewi")
    assert await payment_env.standing(dropped) == ("refunded", 9, 0)
    assert await payment_env.spent() == (1, 0)


async def test_free_items_wait_for_no_cash(shop):
    await shop.db.execute("UPDATE variants SET price = 0")

    assert await shop.standing(await placed(shop, "cash")) == ("paid", 8, 0)


async def test_the_cod_fee_is_refunded_only_with_the_fees(shop):
    order = await placed(shop, "cod")
    await shop.cash.hand_over(shop.tenant_id, order.id, actor="Dewi")
    async with shop.payments.uow(shop.tenant_id) as uow:
        [payment_id] = [receipt.id for receipt in await uow.payments.receipts_of(order.id)]
    left = []

    for items in (RefundItems(lines={order.lines[0].id: 2}), RefundItems(fees=True)):
        payment = await shop.payments.refund(shop.tenant_id, payment_id, actor="Ani", items=items)
        left.append(payment.balance.left)

    assert left == [2_000, 0]
    assert await shop.standing(order) == ("refunded", 8, 0)


@pytest.mark.parametrize(
    ("method", "name", "charge"),
    [
        ("bank_transfer", "Transfer bank", "Kode unik: Rp"),
        ("cod", "Tunai", "Biaya pembayaran (COD): Rp2.000"),
    ],
)
async def test_money_that_staff_record_gets_one_receipt(shop, method, name, charge):
    channel = await rows.a_channel(shop.db, shop.tenant_id)
    await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)
    await with_unique_amounts(shop)
    order = await placed(shop, method)

    if order.needs_proof:
        assert await prove(shop)
        await shop.proofs.approve(shop.tenant_id, order.id, actor="Dewi")
    else:
        await shop.cash.hand_over(shop.tenant_id, order.id, actor="Dewi")
    await shop.work()

    [(receipt,)] = await shop.db.fetch("SELECT body FROM sends")
    for part in (f"Struk {order.number}", "× 2 – Rp130.000", charge, f"Lunas: {name}, "):
        assert part in receipt
