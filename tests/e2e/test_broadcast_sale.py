"""In the simulator: a customer subscribes, gets a broadcast, answers it and unsubscribes."""

from tests.support.stack import Stack, a_product, until
from tests.support.waha_webhooks import CUSTOMER


async def test_a_reply_to_a_broadcast_fills_the_basket(tmp_path, embedded_postgres):
    async with Stack(tmp_path, postgres=embedded_postgres) as stack:
        products = (a_product("Croissant", 25_000), a_product("Kopi Susu", 20_000))
        shop = await stack.a_shop("kopi", products=products)

        async def shown(words):
            query = "SELECT count(*) FROM simulator_messages WHERE strpos(body, $1) > 0"
            await until(lambda: stack.database.fetchval(query, words))

        await shop.receives(shop.hooks.message("Langganan promo", chat=CUSTOMER))
        await shown("Kabar promo akan kami kirim")
        body = {"name": "Promo", "channel_id": shop.channel_id, "respects_quiet_hours": False}
        created = await shop.call("POST", "/broadcasts", body | {"text": "*Croissant* ready!"})
        url = f"/broadcasts/{created['id']}"
        await shop.call("POST", f"{url}/schedule", {})
        await shown("ready!")

        await shop.receives(shop.hooks.message("mau 2", chat=CUSTOMER))
        await shown("50.000")

        report = await shop.call("GET", f"{url}/report")
        assert [report[name] for name in ("delivered", "read", "replied")] == [1, 1, 1]
        await shop.receives(shop.hooks.message("STOP PROMO", chat=CUSTOMER))
        await shown("tidak akan mengirim promo")
        assert (await shop.call("GET", f"{url}/report"))["opted_out"] == 1
