"""Write the installation in ``release_0_8`` with the code of that release (commit b623c849).

Copy books.py and the make_fixture*.py files into a checkout of that commit. After ``make setup``,
and with ``weed`` installed:

    .venv/bin/python -m tests.upgrade.make_fixture_0_8 <output folder>

It holds what ``release_0_7`` does. A bakery has Xendit invoices, replaced orders, a deal with a
deposit, imports, a public page, a cap and jobs with messages. Its number has no AI mode, and it
never chose a delivery fee. A kiosk has undone steps, a debt to a supplier, cards of every kind
and a webhook for them.
"""

import asyncio
import re
import sys
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import httpx2

from tests.support.fakes.fake_llm import CallTools, FakeLlm, Say
from tests.support.fakes.fake_xendit import FakeXendit
from tests.support.fakes.receiver import Receiver
from tests.support.servers.stack import PASSWORD
from tests.support.waiting import until
from tests.upgrade.books import SHOP_ZONE, read_orders_and_balances
from tests.upgrade.make_fixture import Shop, connect_model
from tests.upgrade.make_fixture_0_2 import ADDRESS
from tests.upgrade.make_fixture_0_3 import first_day, installation_0_3, second_day
from tests.upgrade.make_fixture_0_4 import (
    back_up,
    backup_server,
    leave_a_recap_in_the_journal,
    leave_questions,
    third_day,
)
from tests.upgrade.make_fixture_0_5 import fourth_day, leave_a_deal, leave_bank_lines
from tests.upgrade.make_fixture_0_6 import GROCERY, Grocery, keep_a_grocery
from tests.upgrade.make_fixture_0_7 import STALL, Stall, keep_a_stall

BAKERY = "toko-kue"
KIOSK = "kios-sari"
DEPOSIT_CHAT = "6281310000099@c.us"
HOME = "Jl. Kenanga No. 7, Coblong, Kota Bandung"
CARD_EVENTS = ["proposal.asked", "proposal.further_created"]
LISTS = {
    "applied": ("products", "nama,harga,stok\nLapis Legit,85000,4\nNastar,60000,12\n"),
    "previewed": ("products", "nama,harga,stok,satuan\nBolu Pandan,35,10,loyang\nPutu,3,40,pcs\n"),
    "customers": ("customers", "nama,telepon\nBu Ani,081310000090\n"),
}


class Bakery(Shop):
    """Each order has a name, and a customer of that name."""

    def __init__(self, beside: Shop, llm: FakeLlm) -> None:
        super().__init__(beside.up, beside.http, beside.waha, BAKERY)
        self.llm = llm
        self.orders: dict[str, str] = {}
        self.chats: dict[str, str] = {}

    async def read(self, path: str) -> Any:
        return await self.call("GET", self.base + path)

    async def open(self) -> None:
        await super().open()
        await connect_model(self, self.llm)
        owner = {"email": f"owner@{BAKERY}.example", "password": PASSWORD}
        await self.post("/members", owner | {"name": "Ibu", "role": "owner"})
        await self.put("/selling", {"quiet_hours": {"begins": "00:00", "ends": "00:00"}})
        await self.call("PATCH", self.base, {"profile": {"address": HOME}})
        await self.put("/storefront", {"enabled": True})
        await self.post("/stock/receipts", {"items": [{"sku": "KS-1", "quantity": 30}]})
        self.command("shops", "cap", "20", "--shop", BAKERY)
        self.item = {
            "product_id": self.product["id"],
            "variant_id": self.product["variants"][0]["id"],
        }

    async def place(self, name: str, method: str) -> None:
        phone = f"62813100000{len(self.chats):02}"
        self.chats[name] = f"{phone}@c.us"
        customer = await self.post("/customers", {"name": name, "phone": f"+{phone}"})
        order = {"customer_id": customer["id"], "items": [self.item | {"quantity": 2}]}
        order |= {"delivery": {"method": "shipping", "address": ADDRESS}, "payment_method": method}
        self.orders[name] = (await self.post("/orders/place", order))["id"]

    async def change(self, name: str, draft: str) -> str:
        """Start to replace an order by one of three cups, and return the draft's path."""
        self.orders[draft] = (await self.post(f"/orders/{self.orders[name]}/change", {}))["id"]
        path = f"/orders/{self.orders[draft]}"
        await self.put(f"{path}/items/{self.item['variant_id']}", {"quantity": 3})
        return path


async def leave_a_deal_with_a_deposit(shop: Bakery) -> None:
    shop.llm.script(
        CallTools(("search_products", {"query": "kopi susu"})),
        CallTools(("add_to_order", {"items": [{"product": "p1", "quantity": 5}]})),
        Say("Baik, Kak. Ada lagi?"),
    )
    await shop.hears(DEPOSIT_CHAT, "kopi susu 5")
    [chat] = await shop.rows("/conversations")
    path = f"/conversations/{chat['id']}"
    await shop.post(f"{path}/messages", {"text": "DP 40 ribu dulu, sisanya pas ambil ya"})
    await until(lambda: "40 ribu" in shop.waha.texts(DEPOSIT_CHAT)[-1])
    await shop.post(f"{path}/return-to-ai")
    shop.llm.script(
        CallTools(("propose_deal", {"deposit": 40_000, "rest_on_delivery": True})),
        CallTools(("quote_total", {"delivery": "pick_up", "payment_method": "bank_transfer"})),
        Say("Baik, Kak."),
    )
    await shop.hears(DEPOSIT_CHAT, "oke, saya ambil sendiri, DP transfer ya")
    [basket] = await shop.rows("/orders?status=draft")
    assert basket["deal"]["status"] == "waiting"
    assert not shop.llm.pending
    shop.orders["deposit_deal"] = basket["id"]


async def leave_invoices(shop: Bakery, xendit: FakeXendit, webhook_path: str) -> dict[str, Any]:
    """Return a paid and an open invoice, as Xendit has them."""
    invoices = {}
    for name in ("invoice_paid", "invoice_open"):
        await shop.place(name, "link")
        await shop.call("POST", f"/v1/crm/orders/{shop.orders[name]}/payment")
        *_, invoices[name] = xendit.invoices.values()
    reference = invoices["invoice_paid"].external_id
    xendit.pay(reference)
    headers, content = xendit.webhook(reference)
    await shop.http.post(webhook_path, content=content, headers=headers)
    await until(lambda: shop.rows("/orders?status=paid"))
    fields = ("id", "external_id", "amount", "body")
    return {name: {key: vars(each)[key] for key in fields} for name, each in invoices.items()}


async def replace_orders(shop: Bakery) -> None:
    """One replacement is confirmed, and one is still a draft."""
    for name in ("replaced", "being_replaced"):
        await shop.place(name, "bank_transfer")
    path = await shop.change("replaced", "replacement")
    await shop.post(f"{path}/confirm", {"recap": (await shop.post(f"{path}/show"))["recap"]})
    await shop.change("being_replaced", "replacement_draft")


async def upload_lists(shop: Bakery) -> dict[str, str]:
    """Preview three files in the console, apply the first, and return the pages of their runs."""
    pages = {}
    async with httpx2.AsyncClient(base_url=shop.up.base_url, timeout=60, trust_env=False) as http:
        login = {"email": f"owner@{BAKERY}.example", "password": PASSWORD}
        await http.post("/console/login", data=login)
        html = (await http.get("/console/products/import")).text
        http.headers["x-form-token"] = re.search('"x-form-token": "(.+?)"', html)[1]

        async def finished(page: str) -> None:
            async def is_finished() -> bool:
                return "hx-refresh" in (await http.get(f"{page}/progress")).headers

            await until(is_finished)

        for name, (kind, text) in LISTS.items():
            files = {"file": (f"{name}.csv", text.encode())}
            uploaded = await http.post(f"/console/{kind}/import/upload", files=files)
            pages[name] = uploaded.headers["hx-redirect"]
            await finished(pages[name])
            if name == "applied":
                assert (await http.post(f"{pages[name]}/apply")).is_success
                await finished(pages[name])
    assert len(await shop.rows("/products")) == 3
    return pages


async def submit_messages(shop: Bakery, question: str) -> None:
    messages = [{"role": "system", "content": "Singkat."}, {"role": "user", "content": question}]
    job = {"messages": messages, "temperature": 0.2, "config_name": "offline"}
    await shop.call("POST", "/v1/jobs", job)


async def keep_a_bakery(shop: Bakery, xendit: FakeXendit) -> dict[str, Any]:
    """Return the shop's facts, with what the release says of its books."""
    await shop.open()
    keys = {"secret_key": xendit.key, "webhook_secret": xendit.token, "uses_invoices": True}
    account = {"provider": "xendit", "name": "main", "is_production": False}
    account = await shop.call("POST", "/v1/crm/payment-accounts", account | keys)
    bank = {"bank": "BCA", "number": "1234567890", "holder": "Ibu"}
    methods = {"methods": ["link", "bank_transfer", "cash"], "bank_accounts": [bank]}
    await shop.put("/payment-methods", methods | {"wider_matching": False})

    facts = {"xendit_path": httpx2.URL(account["webhook_url"]).path}
    await leave_a_deal_with_a_deposit(shop)
    facts["invoices"] = await leave_invoices(shop, xendit, facts["xendit_path"])
    await replace_orders(shop)
    await shop.place("cancelled_last", "bank_transfer")
    facts["import_pages"] = await upload_lists(shop)
    await submit_messages(shop, "Berapa lama bolu tahan?")
    return shop.facts() | facts | {"order_ids": shop.orders, "chats": shop.chats}


async def leave_bakery_work(shop: Bakery, facts: dict[str, Any]) -> None:
    """A job and a cancellation, after which no worker runs."""
    await submit_messages(shop, "Berapa suhu oven?")
    await shop.post(f"/orders/{shop.orders['cancelled_last']}/cancel", {})
    facts["books"] = await read_orders_and_balances(shop.read, shop.orders)


class Kiosk(Stall):
    chat_prefix = "62813200000"

    async def last_activity(self, subject_id: str) -> str:
        return (await self.rows(f"/activity?subject_id={subject_id}"))[0]["id"]

    async def undo(self, subject_id: str) -> None:
        await self.post(f"/activity/{await self.last_activity(subject_id)}/undo")


async def undo_steps(shop: Kiosk) -> str:
    """Undo a payment, a cancellation and a sale. Returns a payment's step that still stands."""
    for name in ("payment_undone", "payment_to_undo"):
        await shop.sell(name, 40)
        await shop.step(name, "record-payment", method="bank_transfer", amount=54_500)
    await shop.undo(shop.orders["payment_undone"])
    await shop.sell("restored", 20)
    await shop.step("restored", "cancel")
    await shop.undo(shop.orders["restored"])
    await shop.sell("voided", 60, payment_method="cash")
    await shop.step("voided", "hand-over")
    await shop.step("voided", "void")
    return await shop.last_activity(shop.orders["payment_to_undo"])


async def leave_cards(shop: Kiosk) -> None:
    """A purchase on credit. Open: a purchase, a day to pay, a refund and three payments."""
    cards = shop.proposals
    texts = ("> ko, tepung 2 sak ya", "660rb bu", "> bon dulu ya ko")
    flour = {"messages": [1, 2, 3], "goods": "tepung 2 sak", "total": 660_000, "on_credit": True}
    made = await shop.cards(*texts, purchases=[flour])
    await shop.post(f"/proposals/{made['expense']}/accept", {"all_kinds": True})

    texts = ("> gas 4 tabung ya", "88rb bu", "> sudah saya bayar tunai 88rb")
    gas = {"messages": [1, 2, 3], "goods": "gas 4 tabung", "total": 88_000, "paid": 88_000}
    cards["expense"] = (await shop.cards(*texts, purchases=[gas | {"method": "cash"}]))["expense"]
    day = datetime.now(SHOP_ZONE).date() + timedelta(days=4)
    payday = {"messages": [1, 2], "pay_by": str(day)}
    made = await shop.cards("bayarnya 4 hari lagi ya", "> iya gpp", paydays=[payday])
    cards["payday"] = made["payday"]
    texts = ("batal ya, DP bisa balik?", "> udah aku tf balik 150rb")
    made = await shop.cards(*texts, refunds=[{"messages": [1, 2], "amount": 150_000}])
    cards["refund"] = made["refund"]

    claimed = {"amount": 72_000, "method": "bank_transfer"}
    cards["question"] = await shop.payment_card("question", 4, "sudah tf 72rb", **claimed)
    texts = ("bayar kue bulan lalu 210rb ya", "> 210rb sudah saya terima")
    cards["old_debt"] = await shop.old_debt_card(*texts, amount=210_000, old_debt=True)
    texts = ("ini 45rb ya bu", "> 45rb sudah saya terima")
    cards["no_order"] = await shop.old_debt_card(*texts, amount=45_000)


async def keep_a_kiosk(shop: Kiosk, subscriber: Receiver) -> dict[str, Any]:
    """Return the shop's facts, with what the release says of its books."""
    await shop.open()
    hook = {"url": subscriber.url, "events": CARD_EVENTS, "description": "cards"}
    await shop.call("POST", "/v1/crm/webhook-endpoints", hook)
    shop.waha.history_status = 400  # each reading would wait for its chat's old messages
    facts = {"payment_step": await undo_steps(shop)}
    await leave_cards(shop)
    shop.waha.history_status = 200
    await until(lambda: {got.json["type"] for got in subscriber.got} == set(CARD_EVENTS))
    facts |= {"order_ids": shop.orders, "proposal_ids": shop.proposals}
    return shop.facts() | facts | {"books": await read_orders_and_balances(shop.read, shop.orders)}


async def main(output: Path, variables: dict[str, str]) -> None:
    days = (first_day, second_day, third_day, fourth_day)
    async with (
        FakeXendit() as xendit,
        Receiver() as subscriber,
        installation_0_3(output, *days, XENDIT_SERVER_URL=xendit.url) as (made, shop),
    ):
        shops = made.facts["shops"]
        grocery = Grocery(shop, made.llm)
        grocery.question = ("bu, buka?", "> buka", *grocery.question)  # both sides must write
        shops[GROCERY] = await keep_a_grocery(grocery)
        shops[STALL] = await keep_a_stall(Stall(shop, made.llm))
        shops[KIOSK] = await keep_a_kiosk(Kiosk(shop, made.llm, KIOSK), subscriber)
        bakery = Bakery(shop, made.llm)
        shops[BAKERY] = await keep_a_bakery(bakery, xendit)
        await leave_bank_lines(shop, shops[shop.slug])
        await leave_a_deal(made)
        made.facts["last_replies"] = await leave_questions(shop)
        await leave_a_recap_in_the_journal(made)
        await made.leave_work()
        await leave_bakery_work(bakery, shops[BAKERY])
        made.facts["recovery_key"] = back_up(shop, variables, output / "bucket")


if __name__ == "__main__":
    with backup_server() as variables:
        asyncio.run(main(Path(sys.argv[1]), variables))
