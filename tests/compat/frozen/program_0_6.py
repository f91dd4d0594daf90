"""A second program of a shop, written against release 0.6.0. Do not edit it.

It works like `program`. `UNCHANGED_SHOP` meets what changed since 0.5.0 for a shop that uses no new
feature, so ``results`` also holds what 0.5.0 gave for it. `OWN_NUMBER` needs 0.6.0.
"""

import asyncio
import json
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from tests.compat.frozen.program import ACCOUNT, ORDER, an_order, pick, start_selling, variants

ADDRESS = "Jl. Dago No. 5, Coblong, Bandung 40135"
BASKET = f"kopi susu 2, kirim ke {ADDRESS}"
AUTOMATIC = "Halo, terima kasih sudah menghubungi kami, pesan Anda sudah kami terima"
PICK_UP = {"method": "pick_up"}


def amounts(body, *names):
    return list(pick(body, *names).values())


def refusal(response):
    return [response.status_code, response.json().get("code")]


def around_today():
    today = datetime.now(UTC).date()
    return f"from={today - timedelta(days=7)}&to={today + timedelta(days=2)}"


async def place(shop, quantity, method="bank_transfer", **fields):
    return await shop.post("/orders/place", await an_order(shop, quantity, method) | fields)


async def restock(shop):
    await shop.post("/stock/receipts", {"items": [{"sku": "KS", "quantity": 200}]})


async def add_bread(shop):
    choices = [{"name": "Keju", "surcharge": 3_000}, {"name": "Cokelat", "surcharge": 2_000}]
    group = {"name": "Topping", "multiple": True, "choices": choices}
    variant = {"sku": "RB", "price": 12_000, "track_stock": False}
    bread = {"name": "Roti Bakar", "option_groups": [group], "variants": [variant]}
    await shop.post("/products", bread)
    return (await variants(shop))["RB"]


async def pay(shop, order, amount, **fields):
    receipt = {"method": "bank_transfer", "amount": amount} | fields
    return await shop.post(f"/orders/{order['id']}/record-payment", receipt)


async def state(shop, order):
    return amounts(await shop.get(f"/orders/{order['id']}"), *ORDER)


async def add_line(shop, name, amount, text="TRSF E-BANKING", **from_now):
    line = {"id": name, "account_number": ACCOUNT["number"], "amount": amount, "text": text}
    line["booked_at"] = (datetime.now(UTC) + timedelta(**from_now)).isoformat()
    [added] = (await shop.post("/bank-lines", {"lines": [line]}))["lines"]
    return added


def outcome(line):
    """Return what a bank line is linked to, and what is suggested for it."""
    suggested = line["suggestions"]
    return {
        "links": [link["kind"] for link in line["links"]],
        "orders": [amounts(order, "due", "is_exact") for order in suggested["orders"]],
        "entries": [entry["kind"] for entry in suggested["entries"]],
    }


async def chat_of(shop, phone):
    [chat] = await shop.rows(f"/conversations?search={phone}")
    return chat


async def placed_in(shop, phone):
    customer_id = (await chat_of(shop, phone))["customer_id"]
    orders = await shop.rows(f"/orders?customer_id={customer_id}")
    return [order for order in orders if order["number"]]


async def order_in_chat(shop, phone, basket=BASKET):
    await shop.customer_writes(basket, phone=phone)
    await shop.customer_writes("ya", phone=phone)
    [order] = await placed_in(shop, phone)
    return order


async def offer(shop, *methods, **settings):
    body = {"methods": methods, "bank_accounts": [ACCOUNT]}
    await shop.call("PUT", "/payment-methods", body | settings)


async def last_trace(shop, phone):
    path = f"/conversations/{(await chat_of(shop, phone))['id']}/messages"
    replies = [each for each in await shop.rows(path) if each["by"] == "ai"]
    last = max(replies, key=lambda reply: reply["at"])
    return await shop.get(f"{path}/{last['id']}/why")


async def last_steps(shop, phone):
    """Return the tool calls behind a chat's last reply."""
    why = await last_trace(shop, phone)
    return [step for step in why["steps"] if step["kind"] == "tool"]


async def requests(shop):
    await start_selling(shop, "bank_transfer")
    response = await shop.send("POST", "/orders/place", await an_order(shop, 100_001, "cash"))
    yield "over 100,000 units", refusal(response)
    response = await shop.send("POST", f"/conversations/{shop.id}/messages", [{}] * 600_000)
    yield "a message of a million values", refusal(response)

    bread = await add_bread(shop)
    item = {"product_id": bread["product_id"], "variant_id": bread["id"], "quantity": 2}
    item["options"] = [{"group": "Topping", "choice": "Keju"}]
    [line] = (await place(shop, 1, items=[item]))["lines"]
    yield "a line with an option", amounts(line, "unit_price", "amount")
    yield "its option", amounts(*line["options"], "choice", "surcharge")
    yield "goods without stock", pick((await variants(shop))["RB"], "track_stock", "reserved")
    export = await shop.send("GET", "/products/export?format=csv")
    yield "columns of the export", export.text.lstrip("\ufeff").splitlines()[0].split(",")

    await shop.use_own_model()
    job = {"prompt": "Tulis deskripsi produk.", "config_name": "own"}
    shop.model_says("Topi katun.", after_seconds=3)
    first = asyncio.create_task(shop.send("POST", "/v1/jobs?wait=30", job, key="once"))
    await shop.model_is_asked()
    again = await shop.send("POST", "/v1/jobs?wait=30", job, key="once")
    await first
    yield "a running submission can be repeated", again.is_success

    shop.model_fails(429, retry_after=130)
    job_id = (await shop.post("/v1/jobs", job))["job_id"]
    await shop.event("job.retrying", job_id=job_id)
    waiting = await shop.get(f"/v1/jobs/{job_id}")
    pause = datetime.fromisoformat(waiting["next_retry_at"]) - datetime.now(UTC)
    yield "a pause of 130 seconds takes under 200", pause < timedelta(seconds=200)
    await shop.post(f"/v1/jobs/{job_id}/cancel")


async def bank_lines(shop):
    """No order has a unique code."""
    await start_selling(shop, "bank_transfer", "cash")
    await restock(shop)
    short = await place(shop, 4)
    line = await add_line(shop, "short", 81_500)
    yield "a little short", outcome(line)
    choice = {"orders": [{"order_id": short["id"]}], "allow_partial": True}
    await shop.post(f"/bank-lines/{line['id']}/apply", choice)
    yield "applied in part", await state(shop, short)

    await place(shop, 3)
    yield "the amount of one order", outcome(await add_line(shop, "one", 64_000))
    await place(shop, 6)
    await place(shop, 6)
    yield "the amount of two orders", outcome(await add_line(shop, "two", 118_000))

    await pay(shop, await place(shop, 7), 136_000)
    yield "recorded just before", outcome(await add_line(shop, "recorded", 136_000))
    await pay(shop, await place(shop, 8), 154_000)
    rival = await shop.post("/customers", {"name": "Wulan Sari"})
    await place(shop, 8, customer_id=rival["id"])
    line = await add_line(shop, "rival", 154_000, "TRSF E-BANKING WULAN SARI")
    yield "recorded for one customer, and sent by another who owes it", outcome(line)
    await pay(shop, await place(shop, 9), 172_000, method="cash")
    yield "recorded as cash", outcome(await add_line(shop, "cash", 172_000))

    earlier = (datetime.now(UTC) - timedelta(days=2)).isoformat()
    await pay(shop, await place(shop, 5), 100_000, paid_at=earlier)
    yield (
        "round, and recorded for two days earlier",
        outcome(await add_line(shop, "round", 100_000)),
    )

    line = await add_line(shop, "early", 190_000)
    await pay(shop, await place(shop, 10), 190_000)
    yield "recorded after its line", outcome(await shop.get(f"/bank-lines/{line['id']}"))

    day = f"{datetime.now(UTC) - timedelta(days=20):%d/%m/%Y}"
    rows = f"{day},Gula,Uang Keluar,Rp52.500\n{day},Sari,Uang Masuk,Rp33.000"
    statement = f"Tanggal,Deskripsi,Tipe,Nominal\n{rows}".encode()
    await shop.post(f"/bank-lines/import?account_number={ACCOUNT['number']}", content=statement)
    lines = await shop.rows("/bank-lines?limit=100")
    read = {each["text"]: each["amount"]["amount"] for each in lines if not each["external_id"]}
    yield "a statement with directions in words", sorted(read.values())


async def payments(shop):
    await start_selling(shop, "bank_transfer", "cod")
    await restock(shop)
    first = await place(shop, 1)
    customer_id = first["customer_id"]
    second = await place(shop, 2, customer_id=customer_id)
    line = await add_line(shop, "both", 74_000)
    choice = {"orders": [{"order_id": order["id"]} for order in (first, second)]}
    await shop.post(f"/bank-lines/{line['id']}/apply", choice)
    names = {first["number"]: "first", second["number"]: "second"}
    timeline = await shop.rows(f"/customers/{customer_id}/timeline")
    paid = [each for each in timeline if each["kind"] == "payment"]
    yield (
        "one transfer for two orders",
        sorted([names[e["number"]], *amounts(e, "amount")] for e in paid),
    )

    async def figures():
        profit = (await shop.get(f"/reports/gross-profit?{around_today()}"))["total"]
        accounts = await shop.get("/money-accounts")
        return pick(profit, "expenses") | pick(accounts, "total")

    await shop.connect_couriers()
    coffee = (await variants(shop))["KS"]
    path = f"/products/{coffee['product_id']}/variants/{coffee['id']}"
    await shop.call("PATCH", path, {"weight_grams": 100})
    booked = await place(shop, 5, "cod")
    await shop.post("/shipments", {"order_ids": [booked["id"]], "service": "jne:reg"})
    [shipment] = await shop.until(lambda: shop.rows("/shipments?status=booked"))
    await shop.post(f"/orders/{booked['id']}/ship", {})
    await shop.post(f"/orders/{booked['id']}/deliver", {})
    yield "booked shipping", pick(shipment, "price") | await figures()
    fee = shipment["price"]["amount"] + 3_000
    remittance = {"method": "bank_transfer", "amount": 100_000 - fee, "fee": fee}
    response = await shop.send("POST", f"/orders/{booked['id']}/record-payment", remittance)
    yield "a courier's fee that includes it", refusal(response)
    yield "the order after that fee", await state(shop, booked)
    yield "the books after that fee", await figures()

    parcel = await place(shop, 2, "cod")
    await shop.post(f"/orders/{parcel['id']}/ship", {"tracking": "SiCepat 004123456789"})
    await shop.post(f"/orders/{parcel['id']}/deliver", {})
    couriers = (await shop.get("/receivables"))["couriers"]
    [courier] = [each for each in couriers if each["name"] == "SiCepat"]
    payout = {"courier_account_id": courier["account_id"], "amount": 30_000}
    await shop.post("/courier-payouts", payout)
    whole = {"method": "bank_transfer", "amount": 46_000}
    response = await shop.send("POST", f"/orders/{parcel['id']}/record-payment", whole)
    yield "a payment of more than the courier holds", refusal(response)


async def chats(shop):
    """The offline model answers."""
    await start_selling(shop, "bank_transfer", "cod", "cash")
    await restock(shop)

    async def orders_after(phone, *texts):
        for text in texts:
            await shop.customer_writes(text, phone=phone)
        return [each["payment_method"] for each in await placed_in(shop, phone)]

    texts = (f"{BASKET}, transfer", "ya, cod aja")
    yield "a yes with another way to pay", await orders_after("6281100000001", *texts)

    agreed = (datetime.now(UTC) + timedelta(days=3)).replace(microsecond=0)
    order = await place(shop, 1, "cash", delivery=PICK_UP | {"scheduled_for": agreed.isoformat()})
    kept_for = datetime.fromisoformat(order["expires_at"]) - agreed
    yield "hours for which a pick-up is kept after its time", kept_for // timedelta(hours=1)

    phone = "6281100000006"
    for _ in range(7):
        await shop.customer_writes(AUTOMATIC, phone=phone, awaits_reply=False)
    yield "a loop", pick(await chat_of(shop, phone), "owner", "owner_reason")

    phone = "6281100000002"
    await shop.customer_writes(f"{BASKET}, transfer", phone=phone)
    recap = shop.last_sent(phone)
    path = f"/conversations/{(await chat_of(shop, phone))['id']}"
    await shop.post(f"{path}/messages", {"text": "Sebentar ya, Kak"})
    await shop.until(lambda: shop.last_sent(phone) != recap)
    await shop.post(f"{path}/return-to-ai")
    await shop.customer_writes("ya", phone=phone, reply_to=recap)
    yield "orders after a yes that quotes the recap, after staff", len(await placed_in(shop, phone))

    phone = "6281100000003"
    await shop.customer_writes(f"{BASKET}, transfer", phone=phone)
    await shop.customer_reacts("👍", phone=phone)
    yield "orders after a reaction to the recap", len(await placed_in(shop, phone))

    phone = "6281100000004"
    await shop.customer_writes("kopi susu 2, kirim ke Jl. Kenari No. 5, Cipaganti", phone=phone)
    yield "state after a village of the home city", (await chat_of(shop, phone))["state"]

    zone = {"name": "Bangka", "area": {"cities": ["Kabupaten Bangka"]}, "fee": 30_000}
    await shop.call("PUT", "/delivery-rules", {"home_city": "Kota Bandung", "zones": [zone]})
    phone = "6281100000007"
    await shop.customer_writes("kopi susu 2, kirim ke Jl. Kemang Raya No. 5, Bangka", phone=phone)
    yield "state after a name of two places", (await chat_of(shop, phone))["state"]


async def tools(shop):
    """A scripted model answers."""
    await start_selling(shop, "bank_transfer")
    await shop.use_own_model()
    guests = {"type": "object", "properties": {"guests": {"type": "integer"}}}
    tool = {"name": "book_table", "description": "Book a table.", "parameters": guests}
    await shop.post("/tools", tool | {"url": shop.tool_url})
    shop.model_says("Baik, Kak.")
    search = ("search_products", {"query": "kopi susu"})

    async def basket_after(phone, text, *calls):
        shop.model_calls(*calls)
        await shop.customer_writes(text, phone=phone)
        orders = await shop.rows(
            f"/orders?customer_id={(await chat_of(shop, phone))['customer_id']}"
        )
        return [amounts(line, "quantity", "amount") for order in orders for line in order["lines"]]

    too_many = ("add_to_order", {"items": [{"product": "p1", "quantity": 11}]})
    yield "more than is in stock", await basket_after("6281100000001", "kopi 11", search, too_many)
    yield "strict", sorted({str(each["function"].get("strict")) for each in shop.offered_tools()})
    await basket_after(
        "6281100000002", "kopi susu ada?", search, ("check_stock", {"product": "p1"})
    )
    yield "an old name", [step["name"] for step in await last_steps(shop, "6281100000002")]

    await add_bread(shop)
    twice = {"product": "p1", "quantity": 1, "options": ["Keju", "Keju"]}
    calls = (("search_products", {"query": "roti bakar"}), ("add_to_order", {"items": [twice]}))
    yield "a repeated option", await basket_after("6281100000005", "roti, keju dobel", *calls)
    await basket_after("6281100000003", "meja untuk 4", ("custom_book_table", {"guests": "4"}))
    yield "a custom tool's number as text", [call["arguments"] for call in shop.tool_calls()]

    phone = "6281100000006"
    two = ("add_to_order", {"items": [{"product": "p1", "quantity": 2}]})
    await basket_after(phone, "kopi susu 2", search, two)
    await basket_after(phone, "diambil", ("quote_total", {"delivery": "pick_up"}))
    three = ("update_order_item", {"product": "p1", "quantity": 3})
    basket = await basket_after(phone, "jadi 3", three)
    yield "a change by an old name", [basket, (await chat_of(shop, phone))["state"]]

    phone = "6281100000004"
    await shop.customer_writes("halo kak", phone=phone)
    shop.model_stays_silent()
    await shop.customer_writes("ok makasih", phone=phone, awaits_reply=False)
    chat = await chat_of(shop, phone)
    events = await shop.events("conversation.replied")
    replies = [each for each in events if each["data"]["conversation_id"] == chat["id"]]
    yield "replies to a greeting and a closing ok", len(replies)
    yield "the chat after it", pick(chat, "unanswered", "needs_person")


async def logged_out(shop):
    """The number is logged out for three hours, which is past each order's time to pay."""
    await start_selling(shop, "bank_transfer")
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT]}
    await shop.call("PUT", "/payment-methods", methods | {"hold_minutes": {"bank_transfer": 60}})
    await shop.link_phone()
    await shop.customer_writes(BASKET, phone="6281100000003")
    await shop.customer_writes("ya, tambah kopi susu 1 lagi", phone="6281100000003")
    phones = ("6281100000001", "6281100000002")
    for phone in phones:
        await shop.customer_writes(BASKET, phone=phone)
        await shop.customer_writes("ya", phone=phone)
    [unpaid], [paid] = [await placed_in(shop, phone) for phone in phones]
    without_chat = await place(shop, 1)
    await shop.log_number_out()
    await pay(shop, paid, 46_000)
    path = f"/conversations/{(await chat_of(shop, phones[1]))['id']}/messages"
    await shop.post(path, {"text": "Terima kasih, Kak"})
    await shop.settle()

    await shop.time_passes(hours=3)

    yield "agreed, but not ordered", pick(await chat_of(shop, "6281100000003"), "needs_person")
    yield "an order without a chat", (await state(shop, without_chat))[0]
    yield "an order of a chat", (await state(shop, unpaid))[0]

    async def failed():
        return sorted(each["by"] for each in await shop.rows(path) if each["state"] == "failed")

    yield "senders of failed messages", await shop.until(failed)


async def commands(shop):
    await start_selling(shop, "bank_transfer")
    command = ("catalog", "import", "--tenant", "{shop}", "--data-dir", "{data}")
    menu = "sku,name,price,stock\nT1,Teh,5000,5\n"
    code, text = await shop.command(*command, name="menu.csv", content=menu)
    yield "an import ends with the readiness", [code, "can order" in text.splitlines()[-1]]

    await shop.use_own_model()
    await shop.call("PUT", "/v1/llm-budget", {"tokens_per_day": 0})
    command = ("jobs", "batch", "--config", "own", "--out", "{folder}/results.jsonl")
    code, text = await shop.command(*command, name="jobs.jsonl", content='{"prompt": "Halo"}\n')
    yield "a batch reports a spent budget at once", [code, "llm_budget_spent" in text]


async def model_faults(shop):
    await shop.use_own_model()
    job = {"prompt": "Tulis deskripsi produk.", "config_name": "own"}
    shop.model_fails(401)
    await shop.send("POST", "/v1/jobs?wait=30", job)
    answer = await shop.model_holds_answer(job)
    path = f"/v1/jobs/{(await shop.post('/v1/jobs', job))['job_id']}"

    async def after_its_first_run():
        found = await shop.get(path)
        return (found["next_retry_at"] or found["status"] == "FAILED") and found

    found = await shop.until(after_its_first_run)
    yield "a job fails while a rejected key is tried again", found["status"] == "FAILED"
    await shop.send("POST", f"{path}/cancel")
    answer.set()

    phone = "6281100000001"
    shop.model_fails(503)
    await shop.customer_writes("kak ada kaos?", phone=phone, awaits_reply=False)
    await shop.time_passes(minutes=20)
    await shop.model_is_probed()
    await shop.time_passes(hours=3)
    yield "a chat after hours without the provider", pick(await chat_of(shop, phone), "owner")


async def bank_feed(shop):
    await start_selling(shop, "bank_transfer")
    await shop.connect_moota()
    await shop.moota_reports((75_000, "credit"), (80_000, "CR"))
    read = [line["amount"]["amount"] for line in await shop.rows("/bank-lines")]
    yield "an unreadable line", [sorted(read), (await shop.get("/bank-feed"))["problem"]]
    await shop.moota_fails()
    await shop.time_passes(minutes=20)
    await shop.moota_fails()
    yield "twenty minutes without Moota", (await shop.get("/bank-feed"))["problem"]


async def coded_transfers(shop):
    """Each order has a unique code, which is random."""
    await shop.use_own_model(sees_images=True)
    shop.model_says("Baik, Kak.")
    await start_selling(shop, "bank_transfer")
    await restock(shop)
    await offer(shop, "bank_transfer", unique_amount=True)
    order = await place(shop, 7)
    [total] = amounts(order, "total")
    await pay(shop, order, total)
    yield "a line from before its order", outcome(await add_line(shop, "early", total, hours=-5))

    for balance in (1_005_000, 1_010_000):
        row = f"'PEND,SETORAN,'0000,5000.00,CR,{balance}.00"
        file = f"Tanggal,Keterangan,Cabang,Jumlah,,Saldo\n{row}\n".encode()
        await shop.post(f"/bank-lines/import?account_number={ACCOUNT['number']}", content=file)
    lines = await shop.rows("/bank-lines")
    yield "equal pending lines", sum(line["text"] == "SETORAN" for line in lines)

    async def order_for(phone, quantity):
        await shop.customer_writes("halo kak", phone=phone)
        return await place(shop, quantity, customer_id=(await chat_of(shop, phone))["customer_id"])

    phones = ("6281100000001", "6281100000002")
    rounded = await order_for(phones[0], 2)
    await order_for(phones[0], 5)
    late = await place(shop, 9)
    await shop.call("PUT", "/deposit-settings", {"rule": {"percent": 50}})
    booked = await order_for(phones[1], 4)

    async def proofs_of(order):
        proofs = await shop.rows(f"/orders/{order['id']}/payment-proofs")
        unmatched = await shop.rows("/unmatched-proofs")
        return {
            "on the order": [amounts(proof, "read_amount", "status") for proof in proofs],
            "unmatched": sum(proof["customer_id"] == order["customer_id"] for proof in unmatched),
        }

    await shop.customer_sends_proof(47_000, phone=phones[0])
    yield "a rounded-up proof", await proofs_of(rounded)
    line = await add_line(shop, "deposit", 41_000)
    choice = {"orders": [{"order_id": booked["id"]}], "allow_partial": True}
    await shop.post(f"/bank-lines/{line['id']}/apply", choice)
    await shop.customer_sends_proof(41_000, phone=phones[1])
    yield "a proof of a deposit that was booked from its line", await proofs_of(booked)

    await shop.time_passes(days=20)
    line = await add_line(shop, "late", *amounts(late, "total"), days=20)
    suggested = len(outcome(line)["orders"])
    yield "suggestions for an order of twenty days ago", [(await state(shop, late))[0], suggested]


async def deadlines(shop):
    await start_selling(shop, "bank_transfer")
    await restock(shop)
    await shop.connect_xendit(longest_session=timedelta(minutes=45))
    await offer(shop, "link", hold_minutes={"link": 120})
    order = await order_in_chat(shop, "6281100000001")
    started = await shop.event("payment.started", order_id=order["id"])
    [payment] = await shop.rows("/v1/crm/payments")
    first, last = (datetime.fromisoformat(e["closes_at"]) for e in (started["data"], payment))
    yield "Xendit refuses an expiry", shop.xendit_pages() | {"closes earlier": last < first}

    await offer(shop, "link", hold_minutes={"link": 15})
    shop.xendit_fails()
    without_link = await order_in_chat(shop, "6281100000002")

    await offer(shop, "bank_transfer", "cash", hold_minutes={"bank_transfer": 15})
    without_file = await order_in_chat(shop, "6281100000003", f"{BASKET}, transfer")

    await shop.use_own_model()
    shop.model_says("Baik, Kak.")
    now = datetime.now(ZoneInfo((await shop.get(""))["timezone"]))
    within_a_day = "hari ini jam 17.30" if now.hour < 15 else "besok jam 13.30"
    shop.model_calls(
        ("search_products", {"query": "kopi susu"}),
        ("add_to_order", {"items": [{"product": "p1", "quantity": 2}]}),
        ("quote_total", {"delivery": "pick_up", "payment": "bank_transfer", "time": within_a_day}),
    )
    order = await order_in_chat(shop, "6281100000004", f"kopi 2, transfer, ambil {within_a_day}")
    expiry, agreed = map(
        datetime.fromisoformat, (order["expires_at"], order["delivery"]["scheduled_for"])
    )
    yield "a pick-up expires at its time", expiry == agreed

    await shop.customer_sends_proof(46_000, phone="6281100000003", loads=False)

    await shop.time_passes(minutes=20)

    yield "an order whose link is delayed", (await state(shop, without_link))[0]
    yield "an order whose customer's file is delayed", (await state(shop, without_file))[0]


async def notices(shop):
    """A payment is recorded and reversed while the number is logged out."""
    await start_selling(shop, "bank_transfer")
    await shop.link_phone()
    order = await order_in_chat(shop, "6281100000001")
    await shop.log_number_out()
    await pay(shop, order, 46_000)
    await shop.settle()
    reversal = {"reason": "Salah pesanan", "notify": False}
    await shop.post(f"/orders/{order['id']}/reverse-payment", reversal)
    await shop.log_number_in()
    await shop.time_passes(minutes=20)
    path = f"/conversations/{(await chat_of(shop, '6281100000001'))['id']}/messages"

    async def has_none_waiting():
        return all(each["state"] not in ("pending", "sending") for each in await shop.rows(path))

    await shop.until(has_none_waiting)
    cancelled = await shop.events("send.cancelled")
    yield "one that is no longer true", [event["data"]["error_code"] for event in cancelled]


async def turns(shop):
    """A scripted model answers."""
    await start_selling(shop, "bank_transfer")
    phone = "6281100000005"
    order = await order_in_chat(shop, phone)
    await pay(shop, order, 46_000)
    await shop.post(f"/orders/{order['id']}/ship", {"tracking": "JNE 123456789012"})
    await shop.settle()
    await shop.use_own_model()
    shop.model_says("Baik, Kak.")
    search = ("search_products", {"query": "kopi susu"})
    change = {"order": order["number"], "items": [{"product": "p1", "quantity": 3}]}
    shop.model_calls(search, ("request_order_change", change))
    await shop.customer_writes("kopinya jadi 3 ya", phone=phone, awaits_reply=False)
    result = json.loads((await last_steps(shop, phone))[1]["result"])
    yield "a change of a shipped order", result["error"]["code"]

    phone = "6281100000001"
    await shop.post("/knowledge", {"title": "Parkir", "text": "Parkir motor ada di depan toko."})
    await shop.settle()
    shop.model_says("Parkir motor ada di depan toko.")
    await shop.customer_writes("parkir motor di mana?", phone=phone)
    yield "sources without a search", len((await last_trace(shop, phone))["sources"])
    shop.model_says("Baik, Kak.")
    shop.model_drafts_a_doubt("Pesanan diproses dalam 1 hari sejak pembayaran berhasil.")
    await shop.customer_writes("kapan diproses?", phone=phone)
    yield "tests of an untested checking model", shop.tests_of_checking_model()

    for phone, calls in (
        ("6281100000002", [("get_order_status", {"about": "how_to_pay"})]),
        ("6281100000003", []),
    ):
        shop.model_calls(search, *calls)
        await shop.customer_writes("kopi susu berapa? bayarnya gimana?", phone=phone)

    phone = "6281100000004"
    shop.model_keeps_calling("search_knowledge", {"query": "parkir"})
    await shop.customer_writes("parkir mobil di mana?", phone=phone)
    yield "a turn at its limit of calls", pick(await chat_of(shop, phone), "owner", "needs_person")

    shop.model_says('{"reason": "price", "item": ""}')
    await shop.time_passes(hours=3)
    report = f"/reports/lost-sales?{around_today()}"
    await shop.chats_are_reviewed()
    lost = [amounts(row, "reason", "chats") for row in await shop.rows(report)]
    yield "lost sales of two chats, one with a look-up of how to pay", lost


async def night(shop):
    """The AI takes a chat back after two hours, in the quiet hours."""
    now = datetime.now(ZoneInfo((await shop.get(""))["timezone"]))
    begins, ends = (f"{now + timedelta(hours=hours):%H:%M}" for hours in (1, 6))
    await shop.call("PUT", "/selling", {"quiet_hours": {"begins": begins, "ends": ends}})
    await shop.call("PUT", "/service", {"ai_returns_after": 120})
    phone = "6281100000001"
    await shop.customer_writes("halo", phone=phone)
    await shop.post(f"/conversations/{(await chat_of(shop, phone))['id']}/take-over")
    await shop.customer_writes("masih ada?", phone=phone, awaits_reply=False)
    await shop.time_passes(hours=3)

    async def has_returned():
        return (await chat_of(shop, phone))["owner"] == "ai"

    await shop.until(has_returned)
    await shop.settle()
    yield "an old message", pick(await chat_of(shop, phone), "owner", "unanswered")


async def start_assisting(shop):
    await start_selling(shop, "bank_transfer", "cash")
    await restock(shop)
    await shop.use_own_model()
    await shop.link_phone()
    [channel] = await shop.rows("/channels")
    await shop.call("PATCH", f"/channels/{channel['id']}", {"ai_mode": "assist"})


def sale(cups, **terms):
    """Describe an order that a chat's first two messages show."""
    return {"messages": [1, 2], "items": [{"product": "Kopi Susu", "quantity": cups}]} | terms


async def proposed(shop, phone, *texts, **reading):
    """Have a chat read, and return its open proposals by kind. The owner's texts start with ">"."""
    await shop.chat_is_read(texts, phone=phone, **reading)
    return await open_in(shop, phone)


async def open_in(shop, phone):
    found = await shop.rows(f"/proposals?conversation_id={(await chat_of(shop, phone))['id']}")
    return {each["kind"]: each for each in found}


async def decide(shop, proposal, step, **body):
    response = await shop.send("POST", f"/proposals/{proposal['id']}/{step}", body)
    return response.json()["status"] if response.is_success else refusal(response)


async def record(shop, phone, *texts, **reading):
    """Accept a chat's proposed order, and return it as that proposal, which has its id."""
    order = (await proposed(shop, phone, *texts, **reading))["order"]
    await shop.post(f"/proposals/{order['id']}/accept", {})
    return order


def shown(proposal):
    review = proposal["review"]
    return pick(proposal, "status", "method", "text") | {
        "quotes": len(proposal["quoted_ids"]),
        "total": review["total"] and review["total"]["amount"],
        "lines": [amounts(line, "label", "quantity", "unit_price") for line in review["lines"]],
        "differences": [amounts(e, "kind", "said", "computed") for e in review["differences"]],
        "similar": len(review["similar_ids"]),
        "obstacle": review["obstacle"],
    }


async def proposals(shop):
    await start_assisting(shop)
    phone = "6281100000001"
    texts = ("bu, kopi susu 2", "> siap, 17rb aja satunya", "> lunas ya, uang pas")
    cheaper = sale(2, items=[{"product": "Kopi Susu", "quantity": 2, "price": 17_000}])
    payment = {"messages": [3], "order": "new1"}
    found = await proposed(shop, phone, *texts, orders=[cheaper], payments=[payment])
    order, paid = found["order"], found["payment"]
    yield "an order", shown(order)
    yield "its payment", shown(paid)
    yield "the payment names the order", paid["order_id"] == order["id"]
    yield "the payment before its order", await decide(shop, paid, "accept", method="cash")
    yield "another total", await decide(shop, order, "accept", expected_total=36_000)
    yield "the order is accepted", await decide(shop, order, "accept", expected_total=34_000)
    yield "and again", await decide(shop, order, "accept")
    yield "the payment without a method", await decide(shop, paid, "accept")
    yield "the payment is accepted", await decide(shop, paid, "accept", method="cash")
    yield "the paid order", await state(shop, order)
    closed = {each["kind"]: each for each in await shop.rows("/proposals?status=accepted")}
    yield (
        "closed ones",
        {k: [e["review"], bool(e["recorded_as"])] for k, e in sorted(closed.items())},
    )
    yield "messages to the customer", shop.texts_to(phone)

    phone = "6281100000002"
    texts = ("kopi susu 3", "> siap", "> sudah saya terima 20rb")
    part = payment | {"amount": 20_000, "method": "cash"}
    found = await proposed(shop, phone, *texts, orders=[sale(3)], payments=[part])
    yield "an order is dismissed", await decide(shop, found["order"], "dismiss")
    yield "what is left of its chat", sorted(await open_in(shop, phone))

    phone = "6281100000003"
    found = await proposed(shop, phone, "bu, ada kopi susu?", reply="Ada, Kak. Mau berapa?")
    yield "a reply", shown(found["reply"])
    yield "the reply is accepted", await decide(shop, found["reply"], "accept")
    yield "the reply is sent", await shop.until(lambda: shop.texts_to(phone))
    events = await shop.events("proposal.")
    yield "events", sorted(event["type"] for event in events)
    created = await shop.event("proposal.created", proposal_id=order["id"])
    yield "an event names its chat", created["data"]["conversation_id"] == order["conversation_id"]


async def proposed_payments(shop):
    await start_assisting(shop)
    phones = (f"62811000000{number:02}" for number in range(1, 99))

    async def owes(cups, *texts, **payment):
        """Record an order, and return it with its chat's number."""
        phone = next(phones)
        payments = [{"messages": [3], "order": "new1"} | payment]
        texts = (f"kopi susu {cups}", "> siap", *texts)
        return phone, await record(shop, phone, *texts, orders=[sale(cups)], payments=payments)

    async def accepted(phone, order):
        """Return the chat's open payment, what accepting it gives, and the order afterwards."""
        payment = (await open_in(shop, phone)).get("payment")
        seen = payment and pick(shown(payment), "total", "similar", "obstacle")
        return [seen, payment and await decide(shop, payment, "accept"), await state(shop, order)]

    chat = await owes(2, "> sudah saya terima 20rb", amount=20_000, method="cash")
    yield "less than is due", await accepted(*chat)
    chat = await owes(3, "> sudah saya terima 60rb", amount=60_000, method="bank_transfer")
    yield "more than is due", await accepted(*chat)
    chat = await owes(4, "sudah transfer ya bu", messages=[2, 3], method="bank_transfer")
    yield "only the customer says so", await accepted(*chat)

    phone, order = await owes(5, "> sudah masuk 90rb", amount=90_000, method="bank_transfer")
    await pay(shop, order, 90_000)
    yield "already recorded by hand", await accepted(phone, order)
    phone, order = await owes(6, "> sudah masuk 50rb", amount=50_000, method="bank_transfer")
    await pay(shop, order, 50_000, allow_partial=True)
    yield "an instalment that is already recorded", await accepted(phone, order)

    phone, order = await owes(7, "> sudah masuk 126rb", amount=126_000, method="bank_transfer")
    line = await add_line(shop, "before", 126_000)
    yield "a bank line beside an open payment", outcome(line)
    yield "that payment", await accepted(phone, order)
    yield "that line", outcome(await shop.get(f"/bank-lines/{line['id']}"))


async def recorded_sales(shop):
    await start_assisting(shop)
    texts = ("kopi susu 2, bayar pas gajian ya", "> boleh, bayar pas gajian. sudah diambil ya")
    credit = sale(2, on_credit=True, handed_over=True)
    orders = {"on credit": await record(shop, "6281100000001", *texts, orders=[credit])}
    texts = ("kopi susu 3", "> siap")
    orders["unpaid"] = await record(shop, "6281100000002", *texts, orders=[sale(3)])
    texts = (f"kopi susu 4, antar ke {ADDRESS}", "> siap, ongkir 5rb")
    parcel = sale(4, delivery="shipping", address=ADDRESS, shipping_fee=5_000)
    orders["paid parcel"] = await record(shop, "6281100000003", *texts, orders=[parcel])
    await pay(shop, orders["paid parcel"], 77_000)
    texts = ("kopi susu 5", "> siap")
    orders["part-paid"] = await record(shop, "6281100000004", *texts, orders=[sale(5)])
    await pay(shop, orders["part-paid"], 40_000, allow_partial=True)
    orders["tab"] = await place(shop, 6, None, delivery=PICK_UP, on_tab=True)
    orders["ordinary"] = await place(shop, 1)
    debts = f"/customers/{orders['tab']['customer_id']}/opening-balances"
    orders["old debt"] = await shop.post(debts, {"amount": 250_000})
    names = {order["id"]: name for name, order in orders.items()}

    for name, made in orders.items():
        order = await shop.get(f"/orders/{made['id']}")
        seen = pick(order, *ORDER, "fulfilment_status", "stage", "next_step", "collect_later")
        flags = pick(order, "is_recorded", "is_silent")
        yield name, seen | flags | {f"has {k}": bool(order[k]) for k in ("expires_at", "due_at")}
    lists = ("", "status=confirmed", "status=paid", "fulfilment_status=unfulfilled")
    for query in (*lists, "include_opening_balances=true"):
        yield f"orders?{query}", sorted(names[e["id"]] for e in await shop.rows(f"/orders?{query}"))
    owed = await shop.get("/receivables")
    yield "receivables", pick(owed, "count", "total", "overdue", "on_the_road")
    yield (
        "their rows",
        sorted([names[e["order_id"]], *amounts(e, "amount_due")] for e in owed["data"]),
    )
    yield "stock", pick((await variants(shop))["KS"], "stock", "on_hand", "reserved")
    chats = await shop.rows("/conversations")
    yield "orders to fulfil in chats", sum(chat["orders_to_fulfil"] for chat in chats)

    days = around_today()
    total = (await shop.get(f"/reports/sales?{days}"))["total"]
    fields = ("orders_placed", "orders_paid", "sales", "revenue", "part_payments", "net_cash")
    yield "sales report", pick(total, *fields)
    unpaid = await shop.rows(f"/reports/unpaid-sales?{days}")
    yield "unpaid sales", [amounts(row, "stage", "orders", "sales") for row in unpaid]
    top = await shop.rows(f"/reports/top-products?{days}")
    yield "top products", [amounts(row, "name", "units", "sales") for row in top]
    entries = await shop.rows(f"/reports/cash-book?{days}")
    yield "cash book", sorted(amounts(entry, "kind", "amount") for entry in entries)
    events = await shop.events("order.")
    for name in ("on credit", "paid parcel"):
        own = [each for each in events if each["data"]["order_id"] == orders[name]["id"]]
        yield f"events of {name}", sorted(event["type"] for event in own)


UNCHANGED_SHOP = (
    requests,
    bank_lines,
    payments,
    chats,
    tools,
    logged_out,
    commands,
    model_faults,
    bank_feed,
    coded_transfers,
    deadlines,
    notices,
    turns,
    night,
)
OWN_NUMBER = (proposals, proposed_payments, recorded_sales)
PARTS = {part.__name__: part for part in (*UNCHANGED_SHOP, *OWN_NUMBER)}
