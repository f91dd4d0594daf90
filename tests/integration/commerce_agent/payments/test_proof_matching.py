"""Where a receipt goes by its amount. `payment_env` audits the books after each test."""

from dataclasses import replace

import pytest

from commerce_agent.application.services.customers.merge import merge_customers
from commerce_agent.application.services.orders.changes import OrderChanges
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.payments.proof import WrongOrderForProof
from commerce_agent.domain.services.customer_texts.orders import placed_text
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.commerce.payments.methods import passes, placed, prove, shown
from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.payments.shop import record


async def receipt(shop, amount, **more):
    assert await prove(shop, new_id().bytes, claimed=True, amount=amount, **more)


async def queued(shop):
    return [row.proof.order_id for row in (await shop.queries.queue(shop.tenant_id)).data]


async def unmatched(shop):
    return [row.proof for row in (await shop.queries.unmatched(shop.tenant_id)).data]


async def confirm(shop, preview):
    return await shop.orders.confirm(shop.tenant_id, preview.order.id, preview.recap)


async def transfers(shop, *quantities):
    return [await placed(shop, "bank_transfer", quantity=each) for each in quantities]


@pytest.mark.parametrize("paid", [[1], [0, 2]])
async def test_a_receipt_goes_on_the_orders_whose_sum_it_is(shop, paid):
    orders = await transfers(shop, 1, 2, 4)

    await receipt(shop, sum(orders[each].total.amount for each in paid))

    assert await queued(shop) == [orders[each].id for each in paid]
    assert await unmatched(shop) == []


async def test_two_orders_of_one_amount_get_a_receipt_each_and_a_number_chooses(shop):
    first, second, third = await transfers(shop, 1, 1, 1)

    await receipt(shop, first.total.amount, caption=f"buat {first.number}")
    await receipt(shop, first.total.amount)
    await receipt(shop, first.total.amount)

    assert await queued(shop) == [first.id, third.id, second.id]


async def test_a_named_order_takes_any_amount_and_shares_a_sum(shop):
    first, second = await transfers(shop, 1, 2)

    await receipt(shop, first.total.amount + second.total.amount, note=first.number)
    await receipt(shop, 123, caption=second.number)

    assert await queued(shop) == [first.id, second.id, second.id]


async def test_a_unique_code_tells_orders_apart_and_may_be_forgotten(shop):
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)
    first, second = await transfers(shop, 1, 1)

    await receipt(shop, first.total.amount)
    await receipt(shop, second.subtotal.amount)

    assert await queued(shop) == [first.id, second.id]


async def test_two_receipts_that_add_up_go_on_the_order_but_one_sent_twice_does_not(shop):
    [order] = await transfers(shop, 2)
    half = order.total.amount // 2
    for _ in range(2):
        await prove(shop, b"the same", claimed=True, amount=half)
    assert await queued(shop) == []

    await receipt(shop, half)

    assert (await queued(shop), len(await unmatched(shop))) == ([order.id, order.id], 1)


@pytest.mark.parametrize("method", ["bank_transfer", "cod"])
async def test_a_receipt_for_a_recap_places_nothing_and_follows_its_order(shop, method):
    preview = await shown(shop, method)
    fee = 2_000 if method == "cod" else 0

    await receipt(shop, preview.order.total.amount - fee)

    [proof] = await unmatched(shop)
    assert (proof.basket_id, await shop.tickets()) == (preview.order.id, ["proof_unmatched"])
    assert (await shop.orders.get(shop.tenant_id, preview.order.id)).is_open

    order = await confirm(shop, preview)

    assert (order.is_reserved_for_proof, order.was_placed_with_proof, order.paid) == (True, True, 0)
    assert (await queued(shop), await unmatched(shop)) == ([order.id], [])


async def test_a_recap_takes_its_deposit_and_its_balance(shop):
    percents = [30, 70]
    deposits = DepositSettings(rule=DepositRule(percent=30))
    async with shop.orders.uow(shop.tenant_id) as uow:
        tenant = await uow.tenants.get(shop.tenant_id)
        settings = replace(tenant.payment_settings, deposits=deposits)
        tenant.set_payment_settings(settings, at=await uow.now())
        await uow.commit()
    preview = await shown(shop, "bank_transfer")
    total = preview.order.total.amount
    amounts = {30: preview.order.deposit, 70: total - preview.order.deposit, 100: total}

    for percent in percents:
        await receipt(shop, amounts[percent])

    assert [proof.basket_id for proof in await unmatched(shop)] == [preview.order.id] * len(
        percents
    )
    order = await confirm(shop, preview)
    confirmation = placed_text(order, "en", timezone="UTC", now=order.confirmed_at)
    assert confirmation.count("Rp") == 1, confirmation  # the total, and no deposit to pay


async def test_a_receipt_follows_its_basket_to_another_total(shop):
    await receipt(shop, (await shown(shop, "bank_transfer")).order.total.amount)

    [order] = await transfers(shop, 1)

    assert await queued(shop) == [order.id]


async def test_a_receipt_follows_the_order_that_staff_make_of_the_basket(shop):
    await receipt(shop, (await shown(shop, "bank_transfer")).order.total.amount)
    item = OrderItem(product_id=shop.product.id, variant_id=shop.product.variants[0].id, quantity=3)
    new = NewOrder(customer_id=shop.customer_id, items=[item], delivery=PICK_UP)

    order = await StaffOrderService(shop.orders.uow).place(shop.tenant_id, new, actor="Dewi")

    assert await queued(shop) == [order.id]


@pytest.mark.parametrize("pays", ["the change", "the difference"])
async def test_a_receipt_for_a_change_is_filed_on_its_order(shop, pays):
    [original] = await transfers(shop, 2)
    paid = original.total.amount if pays == "the difference" else 0
    if paid:
        await receipt(shop, paid)
    await OrderChanges(shop.orders.uow).start(shop.tenant_id, original.id)
    preview = await shown(shop, "bank_transfer", quantity=1)

    await receipt(shop, preview.order.total.amount - paid)
    await confirm(shop, preview)

    assert await queued(shop) == [original.id] * (2 if paid else 1)


async def test_one_receipt_pays_an_order_and_a_recap(shop):
    [first] = await transfers(shop, 1)
    preview = await shown(shop, "bank_transfer")

    await receipt(shop, first.total.amount + preview.order.total.amount)
    assert await queued(shop) == [first.id]

    second = await confirm(shop, preview)
    assert (await queued(shop), await unmatched(shop)) == ([first.id, second.id], [])


async def test_a_receipt_of_a_dropped_basket_waits_until_an_order_matches(shop):
    basket = (await shown(shop, "bank_transfer")).order
    await receipt(shop, basket.total.amount)
    await shop.orders.cancel(shop.tenant_id, basket.id, actor="customer")

    await transfers(shop, 3)
    assert await queued(shop) == []
    assert [proof.basket_id for proof in await unmatched(shop)] == [None]

    [order] = await transfers(shop, 2)
    assert (await queued(shop), await unmatched(shop)) == ([order.id], [])


async def test_staff_hear_of_a_receipt_beyond_those_that_are_kept(shop):
    await transfers(shop, 1)
    channel = await rows.a_channel(shop.db, shop.tenant_id)
    chat = await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)

    for _ in range(11):
        await receipt(shop, 7, chat=chat.id)

    assert len(await unmatched(shop)) == 10
    assert "proof_unfiled" in await shop.tickets()


async def test_an_unmatched_receipt_holds_an_order_for_a_day_and_staff_hear_of_its_end(shop):
    [order] = await transfers(shop, 2)
    await receipt(shop, 123)

    await passes(shop, hours=20)
    assert await shop.standing(order) == ("confirmed", 10, 2)
    assert len((await shop.queries.unmatched(shop.tenant_id)).data) == 1

    await passes(shop, hours=5)
    assert await shop.standing(order) == ("expired", 10, 0)
    assert await shop.tickets() == ["proof_unmatched", "proof_unmatched_expired"]

    [proof] = await unmatched(shop)
    await shop.proofs.assign(shop.tenant_id, proof.id, [order.id])
    assert (await shop.standing(order), await queued(shop)) == (("expired", 10, 2), [order.id])


async def test_money_that_staff_record_by_hand_does_not_count_again(shop):
    [order] = await transfers(shop, 2)
    await receipt(shop, 8_000)

    await record(shop, order, 8_000, allow_partial=True)

    assert await unmatched(shop) == []


async def test_a_receipt_is_only_for_its_customer_and_follows_a_merge(shop):
    [order] = await transfers(shop, 2)
    async with shop.orders.uow(shop.tenant_id) as uow:
        other = Customer.create(tenant_id=shop.tenant_id, at=await uow.now())
        uow.customers.add(other)
        await uow.commit()
    owner = shop.customer_id
    shop.customer_id = other.id
    await receipt(shop, order.total.amount)
    [proof] = await unmatched(shop)

    with pytest.raises(WrongOrderForProof):
        await shop.proofs.assign(shop.tenant_id, proof.id, [order.id])
    assert await queued(shop) == []

    async with shop.orders.uow(shop.tenant_id) as uow:
        await merge_customers(
            uow, await uow.customers.get(owner), await uow.customers.get(other.id)
        )
        await uow.commit()
    assert [each.customer_id for each in await unmatched(shop)] == [owner]


async def test_a_rounded_up_receipt_goes_on_its_order(shop):
    await offer_every_method(shop.orders.uow, shop.tenant_id, unique_amount=True)
    order, _ = await transfers(shop, 1, 2)

    await receipt(shop, order.subtotal.amount + 1_000)

    assert await queued(shop) == [order.id]


async def statuses(shop, *orders):
    return [(await shop.orders.get(shop.tenant_id, each.id)).status for each in orders]


@pytest.mark.parametrize("decision", [pytest.param("approve", marks=pytest.mark.quick), "reject"])
async def test_an_unread_proof_holds_all_unpaid_orders_until_staff_decide(shop, decision):
    others = [await placed(shop, method) for method in ("bank_transfer", "link")]
    [newest] = await transfers(shop, 1)
    await prove(shop)
    assert await queued(shop) == [newest.id]

    for _ in range(3):
        await passes(shop, days=2)
    assert await statuses(shop, *others) == ["confirmed", "confirmed"]

    reason = {"reason": "Belum masuk"} if decision == "reject" else {}
    await getattr(shop.proofs, decision)(shop.tenant_id, newest.id, actor="Ani", **reason)
    await passes(shop, minutes=5)
    assert await statuses(shop, *others) == ["confirmed", "confirmed"]
    await passes(shop, days=2)
    assert await statuses(shop, *others) == ["expired", "expired"]


async def test_a_receipt_with_one_orders_amount_holds_only_that_order(shop):
    older, newer = await transfers(shop, 1, 2)
    await receipt(shop, newer.total.amount)

    await passes(shop, days=2)

    assert await statuses(shop, older, newer) == ["expired", "confirmed"]
