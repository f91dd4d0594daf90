"""A third program of a shop, written against release 0.7.0. Do not edit it.

It works like `program`. `UNCHANGED_SHOP` meets what changed since 0.6.0 for a shop that uses no new
feature, so ``results`` also holds what 0.6.0 gave for it. `NEW_FEATURES` needs 0.7.0.
"""

from datetime import UTC, datetime, timedelta

from tests.compat.frozen.program import ACCOUNT, ORDER, pick, start_selling, variants
from tests.compat.frozen.program_0_6 import (
    PICK_UP,
    add_line,
    amounts,
    around_today,
    chat_of,
    decide,
    open_in,
    order_in_chat,
    outcome,
    pay,
    place,
    placed_in,
    record,
    refusal,
    restock,
    sale,
    start_assisting,
    state,
)

KILO = {"name": "kg", "steps": 20}


def without_currency(value):
    """Reduce money to its amount, and a price with decimals to both of its numbers."""
    if isinstance(value, list):
        return list(map(without_currency, value))
    if not isinstance(value, dict):
        return value
    if "currency" not in value:
        return {name: without_currency(each) for name, each in value.items()}
    return [value["amount"], value["exact_amount"]] if "exact_amount" in value else value["amount"]


def present(body, *names):
    """Return those of these fields that a response has."""
    return {name: without_currency(body[name]) for name in names if name in body}


async def add_goods(shop, name, sku, **variant):
    await shop.post("/products", {"name": name, "variants": [{"sku": sku} | variant]})
    return (await variants(shop))[sku]


async def import_by_weight(shop, *rows):
    """Import rows of SKU, name, price, stock and step, each for a kilo."""
    header = "sku,name,price,on_hand,step,unit,pack_sku,pack_count,not_counted"
    file = "\n".join([header, *(f"{row},kg,,," for row in rows)])
    report = await shop.post("/products/import", content=file.encode())
    return pick(report, "created", "updated", "failed")


async def buy(shop, variant, **quantity):
    item = {"product_id": variant["product_id"], "variant_id": variant["id"]} | quantity
    return await place(shop, 1, items=[item], delivery=PICK_UP)


async def buy_again(shop, order):
    """Order a line again from the fields that every release has."""
    [line] = order["lines"]
    item = pick(line, "product_id", "variant_id", "quantity")
    return await place(shop, 1, items=[item], delivery=PICK_UP)


async def correct(shop, order, *, keep_total=False, **item):
    body = {"items": [{"line_id": order["lines"][0]["id"]} | item]}
    body |= {"keep_total": True} if keep_total else {}
    return await shop.post(f"/orders/{order['id']}/corrections", body)


def counted(order):
    """Return what a program reads of an order's one line if it ignores the exact fields."""
    [line] = order["lines"]
    return present(line, "name", "quantity", "unit", "unit_price", "amount")


def exactly(order):
    [line] = order["lines"]
    return present(line["exact"], "name", "quantity", "unit", "unit_price") | pick(line, "amount")


async def stock_of(shop, sku):
    [level] = [each for each in await shop.rows("/stock") if each["sku"] == sku]
    names = ("on_hand", "reserved", "available")
    return present(level, "cost", *names, *(f"exact_{name}" for name in names))


async def profit(shop, *names):
    return pick((await shop.get(f"/reports/gross-profit?{around_today()}"))["total"], *names)


async def cash_book(shop):
    entries = await shop.rows(f"/reports/cash-book?{around_today()}")
    return sorted(amounts(entry, "kind", "amount") for entry in entries)


async def debts_of(shop, customer_id):
    found = await shop.rows(f"/debts?customer_id={customer_id}")
    return [pick(each, "total", "unapplied") | {"debts": len(each["debts"])} for each in found]


async def unapplied_of(shop, customer_id):
    """Return a customer's money that pays no order, and the statuses of her tickets."""
    await shop.settle()
    money = await shop.rows(f"/v1/crm/payments?unapplied=true&customer_id={customer_id}")
    tickets = await shop.rows(f"/v1/crm/tickets?customer_id={customer_id}")
    return {
        "unapplied": [each["unapplied"]["amount"] for each in money],
        "tickets": [each["status"] for each in tickets],
    }


async def whole_steps(shop):
    """Goods by the kilo, of a program that never sends a number with decimals."""
    await start_selling(shop, "bank_transfer")
    goods = {"price": 1_400, "on_hand": 2_000, "cost": 1_200, "unit": KILO}
    eggs = await add_goods(shop, "Telur", "TLR", **goods)
    receipt = {"items": [{"sku": "TLR", "quantity": 1_000, "cost": 1_237}]}
    await shop.post("/stock/receipts", receipt)
    yield "stock after a dearer delivery", await stock_of(shop, "TLR")

    order = await buy(shop, eggs, quantity=30)
    yield "a line", counted(order)
    yield "ordered again", counted(await buy_again(shop, order))
    yield "corrected", counted((await correct(shop, order, quantity=25))["order"])

    yield "an import by the kilo", await import_by_weight(shop, "BRS,Beras,13999,50,")
    yield "its variant", present((await variants(shop))["BRS"], "price", "unit", "stock")

    sugar = await add_goods(shop, "Gula", "GL", price=850, on_hand=2_000, unit=KILO)
    report = await import_by_weight(shop, "GL,Gula,17750,100,0.05")
    yield "an imported price that a step does not divide", report
    order = await buy(shop, sugar, quantity=40)
    yield "2 kg after that import", present(*order["lines"], "quantity", "unit")
    again = await buy_again(shop, order)
    yield "ordering them again costs the same", again["total"] == order["total"]
    more = (await correct(shop, order, quantity=order["lines"][0]["quantity"] + 10))["order"]
    ratio = more["total"]["amount"] / order["total"]["amount"]
    yield "ten more steps multiply the total by", round(ratio, 2)


async def later_goods(shop):
    """A scripted model answers, with the tools that it is offered."""
    await start_selling(shop, "bank_transfer", "cash")
    await restock(shop)
    await add_goods(shop, "Roti Bakar", "RB", price=12_000, on_hand=50)
    await shop.use_own_model()
    shop.model_says("Baik, Kak.")
    await shop.customer_writes("halo kak", phone="6281100000009")
    offered = {each["function"]["name"] for each in shop.offered_tools()}

    async def orders_goods(phone, name, handle, quantity, payment):
        items = {"items": [{"product": handle, "quantity": quantity}]}
        terms = {"delivery": "pick_up", "payment": payment}
        calls = [("add_to_order", items), ("quote_total", terms)]
        if "update_basket" in offered:
            calls = [("update_basket", items | terms)]
        shop.model_calls(("search_products", {"query": name}), *calls)
        await shop.customer_writes(f"pesan {name} {quantity}, ambil sendiri", phone=phone)
        await shop.customer_writes("ya", phone=phone)

    phone = "6281100000001"
    await orders_goods(phone, "kopi susu", "p1", 2, "bank_transfer")
    await orders_goods(phone, "roti bakar", "p2", 1, "bank_transfer")
    orders = sorted([e["status"], len(e["lines"])] for e in await placed_in(shop, phone))
    cancelled = await shop.events("order.cancelled")
    yield "after an unpaid order", {"orders": orders, "cancellations": len(cancelled)}

    await shop.call("PUT", "/deposit-settings", {"approval_above": 40_000})
    phone = "6281100000002"
    await orders_goods(phone, "kopi susu", "p1", 5, "cash")
    chat = await chat_of(shop, phone)
    [draft] = await shop.rows(f"/orders?customer_id={chat['customer_id']}")
    yield "a large order waits", pick(draft, "status", "awaits_approval")
    yield "its chat", pick(chat, "state")
    await shop.post(f"/orders/{draft['id']}/approve")
    yield "it is approved", await state(shop, draft)

    phone = "6281100000003"
    await orders_goods(phone, "kopi susu", "p1", 2, "bank_transfer")
    [order] = await placed_in(shop, phone)
    await pay(shop, order, 36_000)
    await shop.settle()
    change = {"order": order["number"], "items": [{"product": "p1", "quantity": 3}]}
    shop.model_calls(("search_products", {"query": "kopi susu"}), ("change_order", change))
    await shop.customer_writes("kopinya jadi 3 ya", phone=phone)
    await shop.settle()
    path = f"/orders/{order['id']}"
    asked = await shop.get(path)
    yield (
        "a request to correct a paid order",
        amounts(*asked["waiting_request"]["items"], "quantity"),
    )
    await shop.post(f"{path}/correction-request/approve", {"notify": False})
    approved = await shop.get(path)
    yield "the request is approved", pick(approved, *ORDER)
    yield "the order's version rises", approved["version"] > asked["version"]


async def thumbs_up(shop):
    await start_assisting(shop)
    phone = "6281100000001"
    texts = ("kopi susu 4", "> siap", "sudah tf 72rb", "> 👍")
    payment = {"messages": [3, 4], "order": "new1", "amount": 72_000, "method": "bank_transfer"}
    order = await record(shop, phone, *texts, orders=[sale(4)], payments=[payment])
    found = (await open_in(shop, phone)).get("payment")
    decided = found and await decide(shop, found, "accept")
    yield "a payment that the owner answers with it", [decided, await state(shop, order)]


async def decimals(shop):
    """Eggs cost Rp27.250 a kilo, and are weighed to the gram."""
    await start_selling(shop, "bank_transfer", "cash")
    price = {"amount": 1_363, "currency": "IDR", "exact_amount": 1_362.5}
    eggs = await add_goods(shop, "Telur", "TLR", price=price, on_hand=200, cost=1_200, unit=KILO)
    yield "a variant", present(eggs, "price", "unit", "stock")
    cost = {"amount": 1_238, "currency": "IDR", "exact_amount": 1_237.5}
    delivery = {"sku": "TLR", "exact_quantity": 100.5, "cost": cost}
    await shop.post("/stock/receipts", {"items": [delivery]})
    yield "stock after a delivery", await stock_of(shop, "TLR")

    whole = await buy(shop, eggs, quantity=40)
    yield "2 kg", counted(whole)
    yield "2 kg, exactly", exactly(whole)
    yield "2 kg are ordered again", amounts(await buy_again(shop, whole), "total")
    corrected = await correct(shop, whole, quantity=whole["lines"][0]["quantity"] + 10)
    yield "2 kg get ten more steps", amounts(corrected["order"], "total")
    corrected = await correct(shop, whole, quantity=30)
    yield "2 kg become 30 steps", exactly(corrected["order"])
    for order in await shop.rows("/orders?status=confirmed"):
        await shop.post(f"/orders/{order['id']}/cancel", {})

    weighed = await buy(shop, eggs, exact_quantity=24.76)
    yield "1.238 kg", counted(weighed)
    yield "1.238 kg, exactly", exactly(weighed)
    yield "stock while they are reserved", await stock_of(shop, "TLR")
    again = await buy_again(shop, weighed)
    yield "1.238 kg are ordered again", amounts(again, "total")
    await shop.post(f"/orders/{again['id']}/cancel", {})
    again = await buy(shop, eggs, exact_quantity=weighed["lines"][0]["exact"]["quantity"])
    yield "1.238 kg are ordered again, exactly", amounts(again, "total")
    again = (await correct(shop, again, note="Pecah 1"))["order"]
    yield "a correction of their note", exactly(again)
    shown = again["lines"][0]["quantity"]
    again = (await correct(shop, again, quantity=shown, note="Pecah 2"))["order"]
    yield "a correction repeats their quantity", exactly(again)
    again = (await correct(shop, again, exact_quantity=30.5))["order"]
    yield "a correction to 1.525 kg", exactly(again)
    await shop.post(f"/orders/{again['id']}/cancel", {})
    item = {"product_id": eggs["product_id"], "variant_id": eggs["id"], "exact_quantity": 24.761}
    body = {"customer_id": again["customer_id"], "items": [item], "delivery": PICK_UP}
    body["payment_method"] = "cash"
    yield "less than a gram", refusal(await shop.send("POST", "/orders/place", body))

    await pay(shop, weighed, 33_736, method="cash")
    for step in ("ship", "deliver"):
        await shop.post(f"/orders/{weighed['id']}/{step}", {})
    yield "their profit", await profit(shop, "sales_with_cost", "cost", "gross_profit")
    top = await shop.rows(f"/reports/top-products?{around_today()}")
    yield "top products", [amounts(row, "name", "units", "sales") for row in top]
    [line] = weighed["lines"]
    back = {"line_id": line["id"], "quantity": line["quantity"], "reason": "changed_mind"}
    body = {"order_id": weighed["id"], "items": [back], "method": "cash"}
    returned = await shop.post("/returns/counter", body)
    yield (
        "the whole line comes back",
        pick(returned, "status") | pick(returned["amounts"], "credit"),
    )
    yield "its line", present(*returned["lines"], "quantity", "exact_quantity", "exact_restocked")
    yield "stock after that", await stock_of(shop, "TLR")
    movements = await shop.rows(f"/products/{eggs['product_id']}/stock-movements")
    moved = [each for each in movements if each["on_hand"]]
    yield "movements", [present(e, "kind", "on_hand", "exact_on_hand", "cost") for e in moved]

    rows = ("TLR,Telur,27999,12.34,0.05", "BWG,Bawang,41250,3.5,")
    yield "an import by the kilo", await import_by_weight(shop, *rows)
    for sku in ("TLR", "BWG"):
        variant = (await variants(shop))[sku]
        yield f"imported {sku}", present(variant, "price", "unit", "on_hand", "exact_on_hand")


async def weighed_chats(shop):
    """The offline model sells in twentieths of a kilo what programs count in tenths."""
    await start_selling(shop, "bank_transfer")
    unit = {"name": "kg", "steps": 10, "order_steps": 20}
    await add_goods(shop, "Cabai", "CB", price=6_000, on_hand=100, unit=unit)
    phone = "6281100000001"
    order = await order_in_chat(shop, phone, "cabai 0,25 kg, ambil sendiri")
    yield "an order", exactly(order)

    saved = await shop.post("/ai/tests", {"conversation_id": (await chat_of(shop, phone))["id"]})
    expected = saved["expected"]
    yield "a test of it", pick(expected, "order_placed", "total")
    yield "the test's quantities", list(expected["lines"].values())
    copy = {"messages": saved["messages"], "lines": expected["lines"]}
    yield "the test is sent back", (await shop.send("POST", "/ai/tests", copy)).status_code


async def differences(shop):
    """Money that is not what the bill says."""
    await start_selling(shop, "bank_transfer", "cash")
    await restock(shop)

    async def paid(cups, amount, **options):
        order = await place(shop, cups)
        receipt = {"method": "bank_transfer", "amount": amount} | options
        response = await shop.send("POST", f"/orders/{order['id']}/record-payment", receipt)
        seen = await state(shop, order) if response.is_success else refusal(response)
        return [seen, await unapplied_of(shop, order["customer_id"])]

    yield "too little", await paid(1, 20_000)
    yield "too little, as a part", await paid(2, 20_000, allow_partial=True)
    yield "too much", await paid(3, 70_000)
    yield "too much, and allowed", await paid(4, 90_000, allow_overpayment=True)
    yield "too much, and not near", await paid(5, 105_000, accept_near=True)

    order = await place(shop, 6)
    await pay(shop, order, 118_000)
    await pay(shop, order, 118_000, as_unapplied=True)
    yield "paid twice", await unapplied_of(shop, order["customer_id"])
    await place(shop, 1, None, customer_id=order["customer_id"], delivery=PICK_UP, on_tab=True)
    yield "her debts beside that money", await debts_of(shop, order["customer_id"])

    tab = await place(shop, 7, None, delivery=PICK_UP, on_tab=True)
    await pay(shop, tab, 100_000, method="cash", allow_partial=True)
    await shop.post(f"/orders/{tab['id']}/waive", {"reason": "Pelanggan lama"})
    yield "a waived rest", [await state(shop, tab), await profit(shop, "waived")]

    eggs = await add_goods(shop, "Telur", "TLR", price=1_400, on_hand=900, unit=KILO)
    order = await buy(shop, eggs, quantity=21)
    await pay(shop, order, 30_000, accept_near=True)
    yield "a near amount", await state(shop, order)

    order = await buy(shop, eggs, quantity=40)
    await pay(shop, order, 56_000)
    corrected = await correct(shop, order, exact_quantity=40.6, keep_total=True)
    charges = [amounts(each, "kind", "amount") for each in corrected["order"]["charges"]]
    yield "a total that is kept after weighing", [await state(shop, order), charges]
    order = await buy(shop, eggs, quantity=60)
    corrected = await correct(shop, order, exact_quantity=60.6)
    yield "one that is not", [await state(shop, order), *amounts(corrected, "keepable_total")]

    order = await buy(shop, eggs, quantity=111)
    await correct(shop, order, quantity=121)
    line = await add_line(shop, "earlier", 155_400)
    found = [each for each in line["candidates"] if each["order_ids"] == [order["id"]]]
    yield (
        "a transfer of an earlier total",
        [pick(e, "is_earlier_total", "is_certain") for e in found],
    )
    choice = {"orders": [{"order_id": order["id"]}], "allow_partial": True}
    await shop.post(f"/bank-lines/{line['id']}/apply", choice)
    yield "it is applied", await state(shop, order)
    await shop.post(f"/bank-lines/{line['id']}/undo", {})
    yield "and undone", await state(shop, order)
    yield "cash book", await cash_book(shop)


async def corrections_of_books(shop):
    """The ways back that a program has."""
    await start_selling(shop, "bank_transfer", "cash")
    await restock(shop)
    order = await place(shop, 2)
    await pay(shop, order, 46_000)
    await shop.post(f"/orders/{order['id']}/reverse-payment", {"reason": "Salah pesanan"})
    yield "a reversed payment", await state(shop, order)
    await shop.post(f"/orders/{order['id']}/cancel", {})
    yield "a cancelled order", await state(shop, order)

    order = await place(shop, 3, "cash", delivery=PICK_UP)
    await shop.post(f"/orders/{order['id']}/hand-over")
    back = {"line_id": order["lines"][0]["id"], "quantity": 1, "reason": "changed_mind"}
    body = {"order_id": order["id"], "items": [back], "method": "cash"}
    returned = await shop.post("/returns/counter", body)
    yield "a return", [await state(shop, order), await stock_of(shop, "KS")]
    [payment] = await shop.rows(f"/v1/crm/payments?order_id={order['id']}")
    [refund] = payment["recorded_refunds"]
    path = f"/v1/crm/payments/{payment['id']}/refunds/{refund['id']}/reverse"
    await shop.post(path, {"reason": "Salah catat"})
    status = (await shop.get(f"/returns/{returned['id']}"))["status"]
    yield "its refund is reversed", [status, await state(shop, order), await stock_of(shop, "KS")]

    expense = await shop.post("/expenses", {"amount": 9_000, "category": "rent", "method": "cash"})
    await shop.post(f"/expenses/{expense['id']}/reverse", {})
    yield "a reversed expense", await profit(shop, "expenses")
    yield "cash book", await cash_book(shop)
    yield "money in all accounts", pick(await shop.get("/money-accounts"), "total")

    day = f"{datetime.now(UTC) - timedelta(days=2):%d/%m/%Y}"
    rows = f"{day},Gula,Kirim Uang,Rp52.500\n{day},Sari,Terima Uang,Rp33.000"
    statement = f"Tanggal,Deskripsi,Tipe,Nominal\n{rows}".encode()
    path = f"/bank-lines/import?account_number={ACCOUNT['number']}"
    path += "&direction=Kirim Uang=out&direction=Terima Uang=in"
    for name in ("a statement", "the same statement"):
        yield name, pick(await shop.post(path, content=statement), "added", "known")
    lines = await shop.rows("/bank-lines")
    yield "its lines", sorted(line["amount"]["amount"] for line in lines)
    await shop.post(f"/bank-lines/{lines[0]['id']}/private")
    yield "a private line", pick(await shop.get(f"/bank-lines/{lines[0]['id']}"), "is_private")


async def questions(shop):
    await start_assisting(shop)
    phones = (f"62811000000{number:02}" for number in range(1, 99))

    async def asked(phone):
        chat = await chat_of(shop, phone)
        found = await shop.rows(f"/proposals?conversation_id={chat['id']}&questions=true")
        return {each["kind"]: each for each in found}

    async def answered(phone, **answer):
        """Return the chat's payment, what accepting it gives, and the customer's books."""
        payment = (await asked(phone))["payment"]
        seen = pick(payment, "basis", "old_debt_total") | pick(payment["review"], "total", "uses")
        decided = await decide(shop, payment, "accept", questions=True, **answer)
        customer_id = (await chat_of(shop, phone))["customer_id"]
        orders = await shop.rows(f"/orders?customer_id={customer_id}&include_opening_balances=true")
        books = sorted(
            amounts(each, "is_opening_balance", "total", "amount_due") for each in orders
        )
        return [seen, decided, books, await unapplied_of(shop, customer_id)]

    async def pays_order(cups, *texts, **payment):
        phone = next(phones)
        payments = [{"messages": [3], "order": "new1", "method": "cash"} | payment]
        texts = (f"kopi susu {cups}", "> siap", *texts)
        await record(shop, phone, *texts, orders=[sale(cups)], payments=payments)
        return phone

    async def pays_no_order(*texts, **payment):
        phone = next(phones)
        payments = [{"messages": [1, 2], "method": "cash"} | payment]
        await shop.chat_is_read(texts, phone=phone, payments=payments)
        return phone

    phone = await pays_order(1, "sudah tf 18rb", amount=18_000, method="bank_transfer")
    yield "listed without the option", sorted(await open_in(shop, phone))
    payment = (await asked(phone))["payment"]
    yield "accepted without the option", await decide(shop, payment, "accept")
    yield "a bank line beside it", outcome(await add_line(shop, "claimed", 18_000))
    yield "money that the customer claims", await answered(phone)

    phone = await pays_order(2, "> sudah saya terima 50rb", amount=50_000)
    yield "an overpayment", await answered(phone)
    phone = await pays_order(3, "> sudah saya terima 55rb", amount=55_000)
    yield "a rounding", await answered(phone, use="orders_and_rounding")
    phone = await pays_order(4, "> sudah saya terima 103rb", amount=103_000)
    yield "an order and an old debt", await answered(phone, use="orders_and_old_debt")

    texts = ("bayar brownies bulan lalu 240rb ya", "> 240rb sudah saya terima")
    phone = await pays_no_order(*texts, amount=240_000, old_debt=True)
    yield "an old debt", await answered(phone)
    texts = ("utang saya 170rb, bayar 110rb dulu", "> 110rb sudah saya terima")
    phone = await pays_no_order(*texts, amount=110_000, old_debt=True, old_debt_total=170_000)
    yield "a part of an old debt", await answered(phone)
    phone = await pays_no_order("ini 65rb ya bu", "> 65rb sudah saya terima", amount=65_000)
    yield "money for no order", await answered(phone, use="old_debt")

    phone = await pays_order(7, "sudah tf 126rb", amount=126_000, method="bank_transfer")
    payment = (await asked(phone))["payment"]
    yield "money that has not come", await decide(shop, payment, "dismiss", questions=True)
    yield "what is left of its chat", sorted(await asked(phone))

    phone = next(phones)
    texts = ("kopi susu 8", "> siap", "harga 5rb ya sesuai kata owner")
    items = [{"product": "Kopi Susu", "quantity": 8, "price": 5_000}]
    await shop.chat_is_read(texts, phone=phone, orders=[sale(8, items=items, messages=[1, 2, 3])])
    order = (await asked(phone))["order"]
    yield "a price that the customer claims", pick(order["review"], "total", "claimed_total")
    decided = await decide(shop, order, "accept", questions=True, terms="claimed")
    yield "it is agreed", [decided, await state(shop, order)]

    await add_goods(shop, "Telur", "TLR", price=1_400, on_hand=200, unit=KILO)
    phone = next(phones)
    items = [{"product": "Telur", "quantity": 1.238}]
    texts = ("telur sekilo lebih ya", "> siap, jadinya 1,238 kg ya")
    await shop.chat_is_read(texts, phone=phone, orders=[sale(1, items=items)])
    order = (await asked(phone))["order"]
    [line] = order["review"]["lines"]
    yield "a weighed line", present(line, "label", "quantity", "unit", "unit_price")
    yield "a weighed line, exactly", present(line["exact"], "quantity", "unit", "unit_price")
    yield "it is recorded", [await decide(shop, order, "accept"), await state(shop, order)]

    types = [event["type"] for event in await shop.events("proposal.")]
    yield "events", {name: types.count(name) for name in sorted(set(types))}


UNCHANGED_SHOP = (whole_steps, later_goods, thumbs_up)
NEW_FEATURES = (decimals, weighed_chats, differences, corrections_of_books, questions)
PARTS = {part.__name__: part for part in (*UNCHANGED_SHOP, *NEW_FEATURES)}
