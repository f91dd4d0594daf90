"""In the simulator: a customer subscribes, the owner broadcasts, and the reply fills a basket."""

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.gateway.console import signed_in, text_of
from tests.support.servers.stack import PASSWORD, a_product
from tests.support.waiting import until


async def test_a_reply_to_a_broadcast_fills_the_basket(stack):
    products = (a_product("Croissant", 25_000), a_product("Kopi Susu", 20_000))
    shop = await stack.a_shop("kopi", products=products)
    email = await stack.hire(shop.id, name="Sari", role=Role.OWNER)

    async def customer_sees(words):
        query = "SELECT count(*) FROM simulator_messages WHERE strpos(body, $1) > 0"
        await until(lambda: stack.database.fetchval(query, words))

    await shop.receives(shop.hooks.message("Langganan promo", chat=CUSTOMER))
    await customer_sees("Kabar promo akan kami kirim")

    owner = await signed_in(stack.http, email, PASSWORD)
    form = {"channel_id": shop.channel_id, "name": "Promo", "text": "*Croissant* ready!"}
    saved = await stack.http.post("/console/broadcasts/new", data=form, headers=owner)
    page = saved.headers["hx-redirect"]
    await stack.http.post(f"{page}/schedule", headers=owner)
    report = page.removeprefix("/console") + "/report"

    async def is_sent():
        return "1 of 1 sent" in await text_of(stack.http, page, owner)

    await until(is_sent)

    await shop.receives(shop.hooks.message("mau 2", chat=CUSTOMER))
    await customer_sees("50.000")
    figures = await shop.call("GET", report)
    assert [figures[name] for name in ("delivered", "read", "replied")] == [1, 1, 1]

    await shop.receives(shop.hooks.message("STOP PROMO", chat=CUSTOMER))
    await customer_sees("tidak akan mengirim promo")
    assert (await shop.call("GET", report))["opted_out"] == 1
