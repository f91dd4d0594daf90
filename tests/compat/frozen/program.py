"""A shop's own program, written against release 0.5.0. Do not edit it.

It uses only REST and webhooks. Each part gets a new shop from `tests.compat.run_program`, and
yields what it sees as (name, value). ``results`` holds what the releases gave.
"""

from datetime import UTC, datetime, timedelta

ACCOUNT = {"bank": "BCA", "number": "1234567890", "holder": "Sari"}
REFUSAL = "I'm sorry, but I can't help with that request."
ORDER = ("status", "total", "amount_paid", "amount_due")


def pick(body, *names):
    """Return some fields of a response, with money as its amount."""
    values = {name: body[name] for name in names}
    return {name: v["amount"] if isinstance(v, dict) else v for name, v in values.items()}


async def variants(shop):
    products = await shop.rows("/products")
    return {v["sku"]: v | {"product_id": p["id"]} for p in products for v in p["variants"]}


async def start_selling(shop, *methods):
    variant = {"sku": "KS", "name": "", "price": 18_000, "stock": 10}
    await shop.post("/products", {"name": "Kopi Susu", "variants": [variant]})
    await shop.call("PUT", "/payment-methods", {"methods": methods, "bank_accounts": [ACCOUNT]})
    zone = {"name": "Bandung", "area": {"cities": ["Kota Bandung"]}, "fee": 10_000}
    await shop.call("PUT", "/delivery-rules", {"zones": [zone]})


async def an_order(shop, quantity, method):
    customer = await shop.post("/customers", {"name": "Rina"})
    coffee = (await variants(shop))["KS"]
    item = {"product_id": coffee["product_id"], "variant_id": coffee["id"], "quantity": quantity}
    parcel = {"method": "shipping", "address": "Jl. Dago No. 5, Coblong, Bandung 40135"}
    parcel["recipient_phone"] = "081234567890"
    order = {"customer_id": customer["id"], "items": [item], "delivery": parcel}
    return order | {"payment_method": method}


async def imports(shop):
    file = b"sku,name,price,sale price,stock\nS1,Topi,50000,30000,5\nB1,Stiker Bonus,0,,50\n"
    for name in ("first report", "second report"):
        report = await shop.post("/products/import", content=file)
        yield name, pick(report, "created", "updated", "unchanged", "failed")
    found = await variants(shop)
    yield "row with a sale price", pick(found["S1"], "price", "current_price")
    yield "row priced 0 is for sale", found["B1"]["active"]


async def jobs(shop):
    await shop.use_own_model()

    async def run(**fields):
        body = {"prompt": "Tulis deskripsi produk.", "config_name": "own"}
        job_id = (await shop.post("/v1/jobs", body | fields))["job_id"]
        event = await shop.event("job.completed", "job.failed", job_id=job_id)
        job = await shop.get(f"/v1/jobs/{job_id}")
        return [event["type"], job["status"], job["result"] or job["error"]["code"]]

    shop.model_says("Topi katun yang ringan.")
    yield "answer", await run()
    shop.model_says(REFUSAL)
    yield "refusal", await run()
    shop.model_fails(401)
    yield "rejected key", await run()


async def outage(shop):
    await shop.use_own_model()
    shop.model_fails(401)
    await shop.customer_writes("kak ada kaos?")
    [chat] = await shop.rows("/conversations")
    yield "needs a person", chat["needs_person"]
    yield "owner", chat["owner"]
    hand_overs = await shop.events("conversation.handed_over")
    yield "reasons of hand-overs", [event["data"]["reason"] for event in hand_overs]
    yield "pauses", len(await shop.events("conversation.paused"))


async def chat_sale(shop):
    await start_selling(shop, "bank_transfer")
    await shop.customer_writes("kopi susu 2, kirim ke Jl. Dago No. 5, Coblong, Bandung 40135")
    yield "orders before the yes", len(await shop.rows("/orders?status=confirmed"))
    [chat] = await shop.rows("/conversations")
    path = f"/conversations/{chat['id']}"
    yield "chat at the recap", pick(chat, "state", "owner", "needs_person")
    recap = next(each for each in await shop.rows(f"{path}/messages") if each["by"] == "ai")
    why = await shop.get(f"{path}/messages/{recap['id']}/why")
    tools = [step["name"] for step in why["steps"] if step["kind"] == "tool"]
    yield "trace of the recap", [why["outcome"], "add_to_order" in tools, "quote_total" in tools]

    await shop.customer_writes("ya")
    event = await shop.event("order.confirmed")
    yield "order", pick(await shop.get(f"/orders/{event['data']['order_id']}"), *ORDER)
    await shop.customer_writes("saya mau bicara dengan admin")
    yield "chat after asking for staff", pick(await shop.get(path), "owner", "needs_person")
    await shop.post(f"{path}/return-to-ai")
    yield "chat after its return", pick(await shop.get(path), "owner")
    for name in ("message_received", "handed_over", "paused", "returned"):
        yield f"{name} events", len(await shop.events(f"conversation.{name}"))


async def transfer(shop):
    await start_selling(shop, "bank_transfer")
    too_many = await shop.send("POST", "/orders/place", await an_order(shop, 11, "bank_transfer"))
    yield "more than the stock", [too_many.status_code, too_many.json()["code"]]
    body = await an_order(shop, 2, "bank_transfer")
    order = await shop.post("/orders/place", body, key="once")
    again = await shop.post("/orders/place", body, key="once")
    yield "a repeated request gives the same order", again["id"] == order["id"]
    yield "stock when placed", pick((await variants(shop))["KS"], "stock", "on_hand", "reserved")

    path = f"/orders/{order['id']}"
    part = {"method": "bank_transfer", "amount": 20_000, "allow_partial": True}
    await shop.post(f"{path}/record-payment", part)
    yield "part-paid", pick(await shop.get(path), *ORDER)
    now = datetime.now(UTC)
    line = {"id": "1", "account_number": ACCOUNT["number"], "amount": 26_000}
    added = await shop.post("/bank-lines", {"lines": [line | {"booked_at": now.isoformat()}]})
    yield "line without a code", pick(added, "added", "paid")
    choice = {"orders": [{"order_id": order["id"]}]}
    await shop.post(f"/bank-lines/{added['lines'][0]['id']}/apply", choice)
    await shop.post(f"{path}/ship", {"tracking": "JNE 123456789012"})
    yield "shipped", pick(await shop.get(path), *ORDER)
    yield "stock when shipped", pick((await variants(shop))["KS"], "stock", "on_hand", "reserved")
    yield "events", sorted(event["type"] for event in await shop.events("order."))
    days = f"from={now.date() - timedelta(days=1)}&to={now.date() + timedelta(days=2)}"
    entries = await shop.rows(f"/reports/cash-book?{days}")
    yield "cash book", sorted([entry["kind"], entry["amount"]["amount"]] for entry in entries)


async def cash_on_delivery(shop):
    await start_selling(shop, "cod")
    order = await shop.post("/orders/place", await an_order(shop, 2, "cod"))
    path = f"/orders/{order['id']}"
    await shop.post(f"{path}/ship", {"tracking": "JNE 123456789012"})
    await shop.post(f"{path}/deliver", {})
    yield "delivered", pick(await shop.get(path), *ORDER)

    [courier] = (await shop.get("/receivables"))["couriers"]
    payout = {"courier_account_id": courier["account_id"], "amount": 30_000}
    await shop.post("/courier-payouts", payout)
    owed = await shop.get("/receivables")
    yield "owed after a partial payout", pick(owed, "total", "held_by_couriers")
    yield "its row", pick(*owed["data"], "amount_due")
    yield "its courier", pick(*owed["couriers"], "held", "paid_ahead")

    item = {"line_id": (await variants(shop))["KS"]["id"], "quantity": 1, "reason": "defective"}
    made = await shop.post("/returns", {"order_id": order["id"], "items": [item]})
    for step in ("approve", "receive", "refund"):
        await shop.post(f"/returns/{made['id']}/{step}", {})
    yield "after a return's refund", pick(await shop.get(path), *ORDER)
    yield "money in all accounts", pick(await shop.get("/money-accounts"), "total")


PARTS = {
    part.__name__: part for part in (imports, jobs, outage, chat_sale, transfer, cash_on_delivery)
}
