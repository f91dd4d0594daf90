"""A buyer sends a long list in many short messages, and names the way to pay with her yes."""

import json
import re
from itertools import product

from tests.support.commerce.ai_tests import last_message
from tests.support.fakes.fake_llm import CallTools
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.servers.stack import a_product
from tests.support.waiting import until

GOODS = ("Beras", "Gula", "Kecap", "Minyak", "Sabun", "Tepung", "Garam", "Mentega")
NAMES = [" ".join(name) for name in product(GOODS, ("Mawar", "Elang", "Bintang", "Nusa"))]
MESSAGES = [
    "pagi bu",
    "mau belanja",
    "\n".join(f"{name} 2" for name in NAMES),
    "bentar",
    *(f"{name} 3" for name in NAMES[:4]),
    "ok",
    f"{NAMES[4]} 3",
    f"{NAMES[4]} 4",
    "ok",
    "ooo ok",
    "ambil sendiri",
    "ya, bayar di toko",
]


def seller(request):
    text = last_message(request)
    if text == "ambil sendiri":
        return CallTools(("update_basket", {"delivery": "pick_up", "reply": "[[order]]"}))
    if text == "ya, bayar di toko":
        return CallTools(("update_basket", {"payment": "cash", "reply": "[[order]]"}))

    wanted = dict(re.findall(r"(.+) (\d)", text))
    if not wanted:
        return "Silakan, Kak."
    if not request.tool_results:
        return CallTools(("search_products", {"queries": list(wanted)}))
    items = [
        {"product": line["products"][0]["code"], "quantity": int(wanted[line["query"]])}
        for line in json.loads(request.tool_results[0])["list"]
    ]
    return CallTools(("update_basket", {"items": items, "reply": "[[order]]"}))


async def test_a_list_of_32_lines_in_15_messages_becomes_one_cash_order(stack, llm, waha):
    llm.rule = seller
    products = [a_product(name, 1_000) for name in NAMES]
    shop = await stack.a_shop("grosir", llm=llm, waha=waha, products=products)
    account = {"bank": "BCA", "number": "1234567890", "holder": "Toko Grosir"}
    methods = {"methods": ["bank_transfer", "cash"], "bank_accounts": [account]}
    await shop.call("PUT", "/payment-methods", methods)
    sent = "SELECT count(*) = $2 FROM sends WHERE tenant_id = $1 AND state = 'sent'"

    for count, text in enumerate(MESSAGES, start=1):
        await shop.receives(shop.hooks.message(text))
        await until(lambda count=count: stack.database.fetchval(sent, shop.id, count))

    [order] = await stack.database.fetch("SELECT * FROM orders WHERE tenant_id = $1", shop.id)
    assert (order["status"], order["payment_method"], order["total"]) == (
        "confirmed",
        "cash",
        70_000,
    )
    *earlier, recap, confirmation = waha.texts(CUSTOMER)
    assert len(earlier) == 13
    assert not any("🧾" in text for text in earlier)
    assert all(part in recap for part in (*NAMES, "\n32. ", "Cara bayar: transfer bank"))
    assert "Bayar tunai di toko" in confirmation
    [chat] = await shop.conversations()
    assert (chat["owner"], chat["needs_person"]) == ("ai", False)
