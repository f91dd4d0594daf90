"""Staff approve a change that a customer asked for in the chat."""

from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.clothes_shop import DRESS
from tests.support.commerce.payments.receipts import transfer, unsolved
from tests.support.fakes.fake_biteship import sandbox_shipping
from tests.support.fakes.scripted_model import asks, says

S = "LRS-NAV-S"
M = "LRS-NAV-M"
L = "LRS-NAV-L"
OK = says("Baik, Kak.")


async def test_an_approved_request_corrects_the_order_and_the_agent_knows(shop_chat, staff):
    env = shop_chat.chat_env
    order = await staff.placed({M: 1})
    await transfer(staff.shop, order, 189_000 + 12_000)
    await shop_chat.settle()
    items = [{"product": "p1a", "replace_with": "p1c"}, {"product": "p1b", "quantity": 1}]
    await shop_chat.say(
        "ganti navy L, tambah 1 navy S, penerima Rina",
        asks(("search_products", {"query": DRESS})),
        asks(("change_order", {"items": items, "recipient": "Rina", "reply": OK.text})),
    )
    shipping = sandbox_shipping(env.work.database, KeyRing(rows.MASTER_KEY))
    service = CorrectionService(staff.shop.orders.uow, shipping)
    before = len(await env.bubbles())

    done = (await service.correct(staff.tenant, order.id, Correction(actor="Dewi"))).order
    await shop_chat.settle()

    assert [(each.sku, each.quantity) for each in done.lines] == [(L, 1), (S, 1)]
    assert (done.delivery.recipient_name, done.amount_due.amount) == ("Rina", 189_000)
    assert "Sisa yang perlu dibayar: Rp189.000" in (await env.bubbles())[before]
    assert await unsolved(staff.shop) == []
    await shop_chat.say("mau ubah lagi", asks(("change_order", {})), OK)
    assert "Only staff" in shop_chat.error["message"]
    assert shop_chat.shop_data["their_orders"][0]["change_request"].startswith("approved")
