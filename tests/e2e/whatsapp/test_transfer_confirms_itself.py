"""From a chat to the packing list with no person: Moota reports the transfer."""

from tests.support.bank.fake_moota import NUMBER, SESSION, TOKEN, USERNAME, FakeMoota
from tests.support.commerce.connected_shop import WahaCustomer
from tests.support.fakes.fake_llm import CallTools
from tests.support.servers.stack import LONG_LEASES, Stack, a_product
from tests.support.waiting import until

ACCOUNT = {"bank": "BCA", "number": NUMBER, "holder": "Sekar Ayu"}
ADDRESS = "Jl. Melati 5, Coblong, Kota Bandung"
ZONES = {"zones": [{"name": "Kota", "area": {"cities": ["Kota Bandung"]}, "fee": 8_000}]}


def seller(request):
    if not request.tool_results:
        return CallTools(("search_products", {"query": "kopi"}))
    add = ("update_basket", {"items": [{"product": "p1", "quantity": 2}]})
    return CallTools(add, ("update_basket", {"address": ADDRESS, "reply": "Siap, Kak.\n[[order]]"}))


async def says(customer, text, expected):
    """Send a message, and wait until a reply with the expected words counts as sent."""
    shop = customer.shop
    before = len(customer.received())
    await customer.writes(text)
    await until(lambda: any(expected in reply for _, reply in customer.received()[before:]))
    sent = "SELECT bool_and(state = 'sent') FROM sends WHERE tenant_id = $1"
    await until(lambda: shop.stack.database.fetchval(sent, shop.id))


async def place_order(customer):
    shop = customer.shop
    await says(customer, f"pesan kopi 2, kirim ke {ADDRESS}", "Kode unik")
    await says(customer, "iya", NUMBER)
    [order] = (await shop.call("GET", "/orders?status=confirmed"))["data"]
    return order


async def is_packed_and_thanked(customer, order):
    ready = await customer.shop.call("GET", "/shipments/ready")
    about_it = [text for _, text in customer.received() if order["number"] in text]
    return order["number"] in str(ready) and "sudah kami terima" in about_it[-1]


async def test_a_reported_and_a_missed_transfer_reach_the_packing_list(
    tmp_path, embedded_postgres, waha, llm
):
    llm.rule = seller
    async with FakeMoota() as moota:
        settings = LONG_LEASES | {"MOOTA_SERVER_URL": moota.url}
        async with Stack(tmp_path, settings=settings, postgres=embedded_postgres) as stack:
            stack.auditor.secret(TOKEN, USERNAME, SESSION)
            coffee = a_product("Kopi Arabika", 65_000)
            shop = await stack.a_shop("kopi", llm=llm, waha=waha, products=(coffee,))
            methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT]}
            await shop.call("PUT", "/payment-methods", methods)
            await shop.call("PUT", "/delivery-rules", ZONES)
            await shop.call("PUT", "/bank-feed", {"token": TOKEN})
            await until(lambda: stack.database.fetchval("SELECT polled_at FROM bank_feeds"))
            customer = WahaCustomer(shop, waha)

            first = await place_order(customer)
            moota.transfer(first["total"]["amount"])
            url, headers, body = moota.webhook(moota.read_bank())
            assert url.startswith(stack.base_url)
            assert (await stack.http.post(url, content=body, headers=headers)).status_code == 200
            await until(lambda: is_packed_and_thanked(customer, first))

            second = await place_order(customer)
            moota.transfer(second["total"]["amount"])
            moota.read_bank()  # its webhook is lost
            await stack.database.execute("UPDATE bank_feeds SET poll_at = platform_now()")
            await until(lambda: is_packed_and_thanked(customer, second))

            assert first["total"] != second["total"]
            assert len((await shop.call("GET", "/bank-lines"))["data"]) == 2
