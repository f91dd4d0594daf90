"""A customer withdraws a request, or is handed over in the turn that makes one."""

from commerce_agent.domain.value_objects.payments import PaymentMethod
from tests.support.commerce.payments.receipts import fresh
from tests.support.fakes.scripted_model import asks, says

OK = says("Baik, Kak.")
STATUS = asks(("get_order_status", {}))
WITHDRAW = asks(("change_order", {"withdraw": True}))
UNSOLVED = "status <> 'resolved'"


def a_return(product=None, **more):
    items = [{"product": product, "quantity": 1, "reason": "changed_mind"}] if product else []
    return asks(("request_return", {"items": items, **more}))


async def test_a_withdrawn_change_or_cancellation_frees_the_parcel(shop_chat, staff):
    order = await staff.placed({"LRS-NAV-M": 1}, payment_method=PaymentMethod.COD)
    await staff.shop.orders.prepare(staff.tenant, order.id)
    await shop_chat.settle()
    change = asks(("change_order", {"items": [{"product": "p1a", "quantity": 2}]}))
    for text, call in (
        ("jadi 2", change),
        ("batalkan pesanannya", asks(("cancel_order", {}))),
    ):
        await shop_chat.say(text, STATUS, call, OK)
        assert await shop_chat.chat_env.count("tickets", UNSOLVED) == 1

        reply = await shop_chat.say("eh biarkan seperti semula", WITHDRAW, OK)

        assert ("ditarik" in reply, "1 × Dress Laras Navy / M" in reply) == (True, True)
        assert (await fresh(staff.shop, order)).requested is None
        assert "staff have not decided" not in shop_chat.model.checks[-1][-1].text
        assert await shop_chat.chat_env.count("tickets", UNSOLVED) == 0
    await shop_chat.say("tarik lagi", WITHDRAW, OK)
    assert shop_chat.error["code"] == "no_order"
    await staff.shop.orders.ship(staff.tenant, order.id, tracking="JNE 123")
    await shop_chat.settle()
    status = await shop_chat.say("resi mana", STATUS, says(f"[[{order.number}]]"))
    assert ("JNE 123" in status, "Dress" in status, "Total" in status) == (True, False, True)


async def test_one_of_two_returns_is_withdrawn_unless_it_has_arrived(shop_chat, staff):
    await staff.shipped({"LRS-NAV-M": 1, "LRS-NAV-S": 1})
    await shop_chat.settle()
    reply = await shop_chat.say("retur keduanya", STATUS, a_return("p1a"), a_return("p1b"), OK)
    assert "foto" not in reply

    await shop_chat.say("ga jadi retur", a_return(withdraw=True), OK)
    assert shop_chat.error["code"] == "nothing_to_return"
    reply = await shop_chat.say("yang M", a_return("p1a", withdraw=True), OK)
    assert (reply.count("dibatalkan"), "Navy / M" in reply, "Navy / S" in reply) == (1, True, False)
    assert await shop_chat.chat_env.count("tickets", UNSOLVED) == 1

    other = await shop_chat.chat_env.db.fetchval(
        "SELECT id FROM returns WHERE status = 'requested'"
    )
    await staff.returns.approve(staff.tenant, other, actor="Dewi")
    await staff.returns.receive(staff.tenant, other, actor="Dewi")
    await shop_chat.settle()
    await shop_chat.say("yang S juga", a_return(withdraw=True), OK)
    assert await shop_chat.chat_env.count("returns", "status = 'received'") == 1


async def test_a_hand_over_sends_the_turns_request(shop_chat, staff):
    await staff.shipped({"LRS-NAV-M": 1})
    await shop_chat.settle()
    hand_over = asks(("hand_over_to_human", {"reason": "Keluhan", "summary": "Kurir kasar"}))

    reply = await shop_chat.say("retur, dan kurirnya kasar", STATUS, a_return("p1a"), hand_over)

    for part in ("1 × Dress Laras Navy / M", "belum disetujui", "akan membalas"):
        assert part in reply
