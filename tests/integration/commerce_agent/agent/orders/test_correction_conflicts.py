"""A change in the chat meets what staff have agreed, are deciding, or do meanwhile."""

from dataclasses import replace

import pytest

from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.applications import complete_sale
from commerce_agent.application.services.payments.proof_placement import lock_payables
from commerce_agent.domain.entities.orders.errors import CancellationWaiting, OrderNotChangeable
from commerce_agent.domain.services.pricing import price_on
from commerce_agent.domain.value_objects.deposits import DepositSettings
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.pricing import Discount, Percent, StaffDiscount
from tests.support.commerce.own_number.haggle import OK, propose
from tests.support.commerce.own_number.haggle import chat as chat
from tests.support.commerce.payments.settings import offer_every_method, send_proof
from tests.support.fakes.scripted_model import asks


def change(quantity=None, **fields):
    items = [{"product": "p1a", "quantity": quantity}] if quantity else []
    return asks(("change_order", {"items": items, **fields}))


async def place(chat, payment="cash"):
    await offer_every_method(chat.uow, chat.chat_env.tenant)
    await chat.agree(payment)
    return await chat.order()


async def now(chat, order):
    return await OrderService(chat.uow, None).get(order.tenant_id, order.id)


async def wait_for_approval(chat):
    settings = DepositSettings(approval_above=60_000)
    await DepositService(chat.uow).save_settings(chat.chat_env.tenant, settings)
    await chat.say("jadi 5", change(5), OK)
    assert "perlu dikonfirmasi" in await chat.say("ya")


async def wait_for_deal(chat):
    await chat.say("jadi 5", change(5), OK)
    await chat.staff_write("diskon 5000 ya kak")
    await chat.hand_back()
    await chat.say("jadi berapa kak", propose(discount=5_000), OK)
    assert (await chat.order()).waiting_deal


async def ask_to_cancel(chat, order):
    request = CorrectionRequest(cancels=True, words="batal aja")
    await CorrectionRequests(chat.uow).request_correction(order.tenant_id, order.id, request)


async def pay(chat, order):
    async with chat.uow(order.tenant_id) as uow:
        await complete_sale(uow, await uow.orders.get(order.id), at=await uow.now())
        await uow.commit()


async def pack(chat, order):
    await OrderService(chat.uow, None).prepare(order.tenant_id, order.id)


async def cancel(chat, order):
    await OrderService(chat.uow, None).cancel(order.tenant_id, order.id, actor="Ani")


async def correct(chat, order, **request):
    request = CorrectionRequest(**(request or {"note": "dari staf"}))
    wanted = Correction(request=request, actor="Ani", notify=False)
    await CorrectionService(chat.uow, None).correct(order.tenant_id, order.id, wanted)


async def test_approving_a_change_leaves_her_later_request_to_cancel(chat):
    order = await place(chat)
    await wait_for_approval(chat)
    await ask_to_cancel(chat, order)
    approvals = OrderApprovalService(chat.uow)

    with pytest.raises(CancellationWaiting):
        await approvals.approve(order.tenant_id, (await chat.order()).id, actor="Ani")

    assert (await now(chat, order)).waiting_request.cancels


async def test_a_note_withdraws_her_request_to_cancel_only_with_a_yes(chat):
    order = await place(chat)
    await ask_to_cancel(chat, order)

    assert "*YA*" in await chat.say("tanpa es", change(note="tanpa es"), OK)
    assert (await now(chat, order)).waiting_request.cancels

    assert "pembatalan ditarik" in await chat.say("ya")
    order = await now(chat, order)
    assert (order.waiting_request, order.note) == (None, "tanpa es")


@pytest.mark.parametrize(
    ("wait", "act", "told", "is_request"),
    [
        (wait_for_approval, pay, "sudah diteruskan ke tim", True),
        (wait_for_approval, correct, "sudah diubah tim kami", False),
        (wait_for_deal, pack, "sudah kami siapkan", False),
        (wait_for_approval, cancel, "sudah dibatalkan", False),
    ],
)
async def test_she_hears_what_became_of_a_change_that_waited(chat, wait, act, told, is_request):
    order = await place(chat)
    await wait(chat)

    sent = await chat.after(act(chat, order))

    order = await now(chat, order)
    assert sent.count(told) == 1
    assert (order.total.amount, order.waiting_request is not None) == (50_000, is_request)
    assert ((await chat.order()).status, await chat.attention()) == ("cancelled", None)


async def test_a_yes_to_a_change_does_not_bring_back_a_cancelled_order(chat):
    order = await place(chat)
    await chat.say("jadi 5", change(5), OK)
    change_id = (await chat.order()).id
    await cancel(chat, order)

    with pytest.raises(OrderNotChangeable):
        await OrderService(chat.uow, None).show(order.tenant_id, change_id)
    await chat.say("ya", OK)

    assert chat.error["code"] == "order_not_changeable"
    assert await chat.chat_env.count("orders", "status = 'confirmed'") == 0


async def test_a_request_does_not_stand_in_for_a_change_with_a_deal(chat):
    order = await place(chat)
    await wait_for_deal(chat)
    assert "Rp120.000" in await chat.decide()
    await chat.chat_env.db.execute(  # its notice has not reached her yet
        "UPDATE orders SET status = 'paid', paid = total, expires_at = NULL WHERE id = $1", order.id
    )

    await chat.say("ya", OK)

    assert chat.error["code"] == "order_not_changeable"
    assert (await now(chat, order)).waiting_request is None


async def test_a_change_that_staff_have_outdated_takes_no_deal_and_no_proof(chat):
    order = await place(chat, "bank_transfer")
    await wait_for_deal(chat)
    await correct(chat, order)

    with pytest.raises(OrderNotChangeable):
        await DealService(chat.uow).approve(order.tenant_id, (await chat.order()).id, actor="Ani")
    async with chat.uow(order.tenant_id) as uow:
        assert (await lock_payables(uow, order.customer_id)).basket is None


async def test_her_change_leaves_staffs_discount_for_their_next_correction(chat):
    order = await place(chat)
    tenth = Discount(percent_off=Percent.parse("10"))
    async with chat.uow(order.tenant_id) as uow:  # as in an order that staff entered
        order = await uow.orders.get(order.id)
        given = StaffDiscount(discount=tenth, reason="Langganan", actor="Ani")
        order.adjustments = replace(order.adjustments, discount=given)
        order.take_bill(price_on(order.terms, order.lines, order.adjustments), order.terms)
        await uow.commit()

    await chat.say("jadi 3, tanpa es", change(3, note="tanpa es"), OK)
    await chat.say("ya")
    assert (await now(chat, order)).total.amount == 70_000
    await correct(chat, order, items=(ItemChange(line_id=order.lines[0].id, quantity=1),))

    assert (await now(chat, order)).total.amount == 22_500


async def test_a_receipt_for_a_total_that_is_not_agreed_yet_is_announced_as_unmatched(chat):
    order = await place(chat)
    await wait_for_deal(chat)

    assert await send_proof(
        chat.uow, order.tenant_id, order.customer_id, claimed=True, amount=120_000
    )

    assert await chat.chat_env.count("domain_events", "name LIKE '%proof_unmatched'") == 1


async def test_a_proof_goes_on_the_order_while_its_change_waits_for_staff(chat):
    order = await place(chat)
    await wait_for_approval(chat)
    read = {"amount": (await chat.order()).total.amount}

    assert await send_proof(chat.uow, order.tenant_id, order.customer_id, claimed=True, **read)

    assert (await now(chat, order)).proof_at is not None
    assert await chat.chat_env.count("domain_events", "name = 'order.proof_received'") == 1
    assert await chat.chat_env.count("unmatched_proofs") == 0
    approvals = OrderApprovalService(chat.uow)
    changed = await approvals.approve(order.tenant_id, (await chat.order()).id, actor="Ani")
    assert (changed.total.amount, changed.proof_at is not None) == (125_000, True)
