"""An approval that changes a placed order is undone like any other step."""

from datetime import timedelta
from uuid import UUID

import pytest

from commerce_agent.application.services.orders.changes import OrderChanges
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.application.services.orders.items import OrderItem, add_to
from commerce_agent.application.services.orders.order_service import preview_order
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.gateway.work import lines_of

DAY = (utc_now() + timedelta(days=20)).date()
DEPOSIT = DepositRule(amount=50_000)


async def stored(erring, order_id):
    async with erring.work.uow(erring.work.shop.id) as uow:
        return await uow.orders.get(order_id)


async def approve(erring, order_id, decision):
    order = await stored(erring, order_id)
    form = {"version": order.version, "total": order.total.amount}
    return await erring.did(f"/orders/{order_id}/decisions/{decision}/approve", **form)


async def with_deal(erring, terms, method="bank_transfer"):
    order_id = UUID((await erring.work.placed(("GAMIS-M", 2), method=method))["id"])
    await DealService(erring.work.uow).propose(erring.work.shop.id, order_id, terms)
    return order_id


def terms_of(order):
    how_to_pay = (order.payment_method, order.deposit, order.collect_later, order.due_at)
    return how_to_pay, order.adjustments, order.waiting_deal, order.can_expire


@pytest.mark.parametrize(
    ("method", "terms"),
    [
        ("bank_transfer", DealTerms(pay_on=DAY)),
        ("cod", DealTerms(deposit=DEPOSIT, pay_on=DAY)),
        ("cod", DealTerms(deposit=DEPOSIT, rest_on_delivery=True)),
    ],
)
async def test_an_approved_deal_waits_again(erring, terms, method):
    order_id = await with_deal(erring, terms, method)
    before = terms_of(await stored(erring, order_id))
    undo = await approve(erring, order_id, "deal")
    approved = terms_of(await stored(erring, order_id))

    assert await erring.says(undo) == "Undone."

    assert terms_of(await stored(erring, order_id)) == before != approved
    await approve(erring, order_id, "deal")
    assert terms_of(await stored(erring, order_id)) == approved


async def test_money_or_goods_that_moved_on_a_deal_are_undone_first(erring):
    order_id = await with_deal(erring, DealTerms(pay_on=DAY))
    undo = await approve(erring, order_id, "deal")
    later = await erring.called(f"/orders/{order_id}/ship")

    refused = await erring.post(undo)

    assert later.split("/")[2] in refused.headers["hx-redirect"]
    assert [await erring.says(later), await erring.says(undo)] == ["Undone.", "Undone."]
    assert not (await stored(erring, order_id)).collect_later


async def test_an_approved_request_waits_again(erring):
    await erring.work.change_request()
    waiting = lines_of(await erring.page("/console/home"))
    [order_id] = await erring.stored("orders", "id")
    undo = await approve(erring, order_id, "correction")

    assert await erring.says(undo) == "Undone."

    assert (await stored(erring, order_id)).waiting_request.recipient_name == "Dewi"
    assert lines_of(await erring.page("/console/home")) == waiting


async def test_a_day_that_was_set_before_a_deal_is_undone_after_it(erring):
    order_id = await with_deal(erring, DealTerms(pay_on=DAY))
    first = await erring.called(f"/orders/{order_id}/collect-later")
    later = await approve(erring, order_id, "deal")

    assert later.split("/")[2] in (await erring.post(first)).headers["hx-redirect"]
    assert [await erring.says(later), await erring.says(first)] == ["Undone.", "Undone."]
    assert not (await stored(erring, order_id)).collect_later


async def test_two_moved_days_that_are_undone_leave_the_day_of_a_deposit_deal(erring):
    order_id = await with_deal(erring, DealTerms(deposit=DEPOSIT, pay_on=DAY))
    await approve(erring, order_id, "deal")
    agreed = (await stored(erring, order_id)).due_at
    path = f"/orders/{order_id}/collect-later"
    days = ((agreed + timedelta(days=days)).isoformat() for days in (9, 4))
    undos = [await erring.called(path, due_at=day) for day in days]

    assert [await erring.says(undo) for undo in undos] == ["Undone.", "Undone."]
    await erring.receives(order_id, 50_000)

    order = await stored(erring, order_id)
    assert (order.collect_later, order.due_at) == (True, agreed)


async def agreed_change(erring, order_id, deal=None):
    """Let the customer double her order, and return the id of the basket that waits for staff."""
    work = erring.work
    order = await stored(erring, order_id)
    basket = await OrderChanges(work.uow).start_correction(order)
    async with work.uow(work.shop.id) as uow:
        await add_to(uow, await uow.orders.get(basket.id), OrderItem.of(order.lines[0]))
        await uow.commit()
    if deal:
        await DealService(work.uow).propose(work.shop.id, basket.id, deal)
        await DealService(work.uow).approve(work.shop.id, basket.id, actor="Ani")
    async with work.uow(work.shop.id) as uow:
        basket = await uow.orders.get(basket.id)
        recap = (await preview_order(uow, basket)).recap
        basket.record_recap_reply(new_id(), recap)
        basket.request_approval(recap, at=await uow.now(), note="", scheduled_for=None)
        await uow.commit()
    return basket.id


@pytest.mark.parametrize("deal", [None, DealTerms(deposit=DEPOSIT, pay_on=DAY)])
async def test_an_approved_change_of_the_customers_is_taken_back(erring, deal):
    order = await stored(erring, UUID((await erring.work.placed(("GAMIS-M", 2)))["id"]))
    before = await erring.state()
    undo = await approve(erring, await agreed_change(erring, order.id, deal), "approval")
    assert (await stored(erring, order.id)).subtotal.amount == 400_000

    assert await erring.says(undo) == "Undone."

    restored = await stored(erring, order.id)
    assert (restored.total, restored.deal) == (order.total, None)
    assert terms_of(restored) == terms_of(order)
    assert (await erring.state())["stock"] == before["stock"]


async def test_a_deal_is_undone_after_the_change_that_followed_it(erring):
    order_id = await with_deal(erring, DealTerms(pay_on=DAY))
    first = await approve(erring, order_id, "deal")
    basket_id = await agreed_change(erring, order_id)
    assert await erring.says(first) == "cannot_undo"
    later = await approve(erring, basket_id, "approval")

    assert [await erring.says(later), await erring.says(first)] == ["Undone.", "Undone."]

    assert (await stored(erring, order_id)).waiting_deal
