"""A customer asks for a sum, writes "kec.soreang", and transfers instead of saying yes."""

import json

from tests.support.commerce.connected_shop import WahaCustomer, connect_in_console
from tests.support.commerce.connected_shop import shared_stack as shared_stack
from tests.support.fakes.fake_llm import CallTools
from tests.support.fakes.verdicts import judged
from tests.support.images import screenshot_of
from tests.support.waiting import until

ADDRESS = "kp.sukasari rt 02 rw 05 kec.soreang kab.bandung"
SUM = "4 x Rp38.000 = Rp152.000, jadi lebih Rp2.000 dari budget Kakak."
TOTAL = 152_000 + 15_000
ACCOUNT = {"bank": "BCA", "number": "1234567890", "holder": "Sari"}
RULES = {
    "home_city": "Kota Bandung",
    "zones": [
        {"name": "Kota", "area": {"cities": ["Kota Bandung"]}, "fee": 8_000},
        {"name": "Kabupaten", "area": {"cities": ["Kabupaten Bandung"]}, "fee": 15_000},
    ],
}


def seller(request):
    text = request.last_user_text
    if not request.tool_names:
        is_reading = "receipt" in str(request.messages[0]["content"])
        receipt = {"receipt": True, "amount": TOTAL, "time": None}
        return json.dumps(receipt) if is_reading else "Green and yellow"
    if "<customer_message>" not in text:  # the model test
        return "OK" if request.tool_results else CallTools((request.tool_names[0], {}))
    if "budget" in text:
        return SUM if request.tool_results else CallTools(("search_products", {"query": "bakso"}))
    add = ("update_basket", {"items": [{"product": "p1", "quantity": 4}]})
    return CallTools(add, ("update_basket", {"address": ADDRESS, "reply": "Siap, Kak.\n[[order]]"}))


async def reply_to(customer, message):
    """Send a message, and return the shop's reply once it counts as sent."""
    before = len(customer.received())
    await message
    await until(lambda: len(customer.received()) > before)
    sent = "SELECT bool_and(state = 'sent') FROM sends WHERE tenant_id = $1"
    await until(lambda: customer.shop.stack.database.fetchval(sent, customer.shop.id))
    return customer.received()[before][1]


async def test_the_order_is_placed_with_her_receipt_on_it(stack, waha, llm):
    llm.rule = seller
    price = {"amount": 38_000, "currency": "IDR"}
    bakso = {"name": "Bakso Sapi", "variants": [{"sku": "BS", "price": price, "stock": 9}]}
    shop = await stack.a_shop("beku", waha=waha, products=(bakso,))
    await connect_in_console(shop, llm)
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT]}
    await shop.call("PUT", "/payment-methods", methods)
    await shop.call("PUT", "/delivery-rules", RULES)
    customer = WahaCustomer(shop, waha)

    llm.verdicts(judged("right"))
    assert await reply_to(customer, customer.writes("bakso 4 jadi berapa? budget 150rb")) == SUM
    [doubt] = json.loads(llm.checks[-1].last_user_text)["doubts"]
    assert "Rp2.000" in doubt["quote"]

    recap = await reply_to(customer, customer.writes(f"gpp, kirim ke {ADDRESS}"))
    assert all(part in recap for part in (ADDRESS, "Soreang, Kabupaten Bandung", "Rp167.000"))

    receipt = screenshot_of(caption="Transfer berhasil")
    question = await reply_to(customer, customer.sends(receipt, ""))
    assert "Rp167.000" in question
    assert (await shop.call("GET", "/orders?status=confirmed"))["data"] == []

    confirmation = await reply_to(customer, customer.writes("iya"))
    [order] = (await shop.call("GET", "/orders?status=confirmed"))["data"]
    [proof] = (await shop.call("GET", f"/orders/{order['id']}/payment-proofs"))["data"]
    assert (proof["status"], proof["read_amount"]) == ("waiting", TOTAL)
    assert order["number"] in confirmation
    assert not any(ACCOUNT["number"] in text for _, text in customer.received())

    paid = await shop.call("POST", f"/orders/{order['id']}/approve-proof", {})
    assert (await shop.call("GET", f"/orders/{order['id']}"))["status"] == "paid", paid
