"""A customer asks in the chat to cancel an order that only staff can cancel."""

import pytest

from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.domain.entities.orders.errors import CorrectionWaiting
from tests.support.commerce.payments.receipts import fresh, transfer
from tests.support.fakes.scripted_model import asks, says

CANCEL = asks(("cancel_order", {}))
OK = says("Baik, Kak.")


@pytest.mark.quick
async def test_a_paid_order_is_held_until_staff_decide(shop_chat, staff):
    order = await staff.placed({"LRS-NAV-M": 1})
    orders = staff.shop.orders
    await transfer(staff.shop, order, order.total.amount)
    await shop_chat.settle()

    assert "Mau saya batalkan" in await shop_chat.say("kapan dikirim?", CANCEL, OK)
    assert (await fresh(staff.shop, order)).waiting_request is None

    reply = await shop_chat.say("ya")
    assert f"Permintaan pembatalan pesanan *{order.number}* sudah diteruskan" in reply
    assert await shop_chat.chat_env.count("tickets") == 1
    with pytest.raises(CorrectionWaiting):
        await orders.ship(staff.tenant, order.id)

    requests = CorrectionRequests(orders.uow)
    await requests.decline(staff.tenant, order.id, reason="Sudah dijahit", actor="Dewi")
    await shop_chat.settle()
    assert "Sudah dijahit" in (await shop_chat.chat_env.bubbles())[-1]
    await orders.ship(staff.tenant, order.id)
    await shop_chat.settle()

    await shop_chat.say("tolong batalkan pesanan saya", CANCEL, OK)
    assert "has left the shop" in shop_chat.error["message"]
    assert shop_chat.shop_data["their_orders"][0]["cancellation_request"].startswith("declined")
