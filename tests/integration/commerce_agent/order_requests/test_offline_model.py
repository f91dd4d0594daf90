"""The offline model takes no requests, so it leaves them to staff."""

from tests.support.commerce.agent import ask
from tests.support.commerce.payments.receipts import transfer


async def test_a_return_goes_to_a_person(open_shop):
    async with open_shop() as chat_env:
        await ask(chat_env, "mau retur, barangnya rusak")

        assert (await chat_env.conversation())["owner"] != "ai"


async def test_a_change_to_a_paid_order_is_pointed_to_a_person(shop_chat, staff):
    placed = await staff.placed({"LRS-NAV-M": 1})
    await transfer(staff.shop, placed, placed.total.amount)
    await shop_chat.settle()
    await staff.db.execute("UPDATE tenants SET llm_config_name = 'offline'")

    assert "admin" in await shop_chat.say("mau ubah pesanan")
    await shop_chat.say("admin")

    assert (await shop_chat.chat_env.conversation())["owner"] != "ai"


async def test_a_filed_wish_to_cancel_offers_no_hand_over(shop_chat, staff):
    placed = await staff.placed({"LRS-NAV-M": 1})
    await transfer(staff.shop, placed, placed.total.amount)
    await shop_chat.settle()
    await staff.db.execute("UPDATE tenants SET llm_config_name = 'offline'")

    reply = await shop_chat.say("tolong batalkan pesanan saya")

    assert ("sudah diteruskan" in reply, "sambungkan" in reply) == (True, False)
