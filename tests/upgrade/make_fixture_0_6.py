"""Write the installation in ``release_0_6`` with the code of that release (commit b5473b54).

Copy books.py and the make_fixture*.py files into a checkout of that commit. After ``make setup``,
and with ``weed`` installed:

    .venv/bin/python -m tests.upgrade.make_fixture_0_6 <output folder>

It holds what ``release_0_5`` does, but for the calls under old names. A grocer answers on her own
phone. She has a private contact, goods by weight and in packs, three debtors and open proposals.
"""

import asyncio
import sys
import time
from collections.abc import Awaitable, Callable
from functools import partial
from pathlib import Path
from typing import Any

from ai_platform.embedded.data_dir import DataDir
from shared.persistence.connect import connect
from tests.support.fakes.fake_llm import CallTools, FakeLlm
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.servers.stack import PASSWORD
from tests.support.waiting import until
from tests.upgrade.books import read_grocery
from tests.upgrade.make_fixture import Shop, connect_model
from tests.upgrade.make_fixture_0_3 import first_day, installation_0_3, second_day
from tests.upgrade.make_fixture_0_4 import (
    back_up,
    backup_server,
    leave_a_recap_in_the_journal,
    leave_questions,
    third_day,
)
from tests.upgrade.make_fixture_0_5 import fourth_day, leave_a_deal, leave_bank_lines

GROCERY = "warung-ibu"
GROCERY_CHATS = {
    name: f"628128000000{number}@c.us"
    for number, name in enumerate(("credit", "order", "part", "whole", "reply", "private"), 1)
}
PROPOSED_REPLY = "Ada, Bu. Mau berapa?"
PRODUCTS = {
    "Beras": [
        {"sku": "BRS", "price": 1_400, "on_hand": 500, "unit": {"name": "kg", "steps": 10}},
    ],
    "Mi Goreng": [
        {"sku": "MI", "name": "Bungkus", "price": 3_500, "on_hand": 200},
        {"sku": "MI-DUS", "name": "Dus", "price": 120_000, "pack": {"sku": "MI", "count": 40}},
    ],
    "Minyak": [{"sku": "MYK", "price": 18_000, "on_hand": 30}],
}


async def read_chat(
    owner_url: str,
    deliver: Callable[[Any], Awaitable[Any]],
    hooks: Webhooks,
    llm: FakeLlm,
    chat: str,
    *texts: str,
    **proposed: Any,
) -> None:
    """Deliver messages, and let the model propose without a wait. The owner's start with ">"."""
    database = await connect(owner_url)
    of_chat = "(SELECT id FROM conversations WHERE address = $1)"
    stored = f"SELECT count(*) FROM messages WHERE conversation_id = {of_chat} AND body = $2"
    task = f"kind = 'conversation.reading' AND key = CAST({of_chat} AS text)"
    is_read = f"SELECT NOT EXISTS (SELECT FROM queue_messages WHERE {task})"
    try:
        for count, text in enumerate(texts, 1):
            # a faster reply would pass for an automatic greeting
            at = time.time() - 20 * (len(texts) - count)
            body = text.removeprefix("> ")
            await deliver(hooks.message(body, chat=chat, from_me=body != text, at=at))
            await until(partial(database.fetchval, stored, chat, body))
        llm.script(CallTools(("propose", proposed)))
        await database.execute(f"UPDATE queue_messages SET available_at = now() WHERE {task}", chat)
        await until(lambda: database.fetchval(is_read, chat))
    finally:
        await database.close()


def sale_of_oil(bottles: int, **terms: Any) -> dict[str, Any]:
    """Describe an order that a chat's first two messages show."""
    return {"messages": [1, 2], "items": [{"product": "Minyak", "quantity": bottles}]} | terms


class Grocery(Shop):
    question: tuple[str, ...] = ("bu, ada minyak?",)
    """The chat for which a reply is proposed."""

    def __init__(self, beside: Shop, llm: FakeLlm, slug: str = GROCERY) -> None:
        super().__init__(beside.up, beside.http, beside.waha, slug)
        self.llm = llm
        self.items: dict[str, dict[str, str]] = {}
        self.orders: dict[str, str] = {}
        self.proposals: dict[str, str] = {}

    async def read(self, path: str) -> Any:
        return await self.call("GET", self.base + path)

    async def open(self) -> None:
        await super().open()
        await connect_model(self, self.llm)
        owner = {"email": f"owner@{self.slug}.example", "password": PASSWORD, "role": "owner"}
        await self.post("/members", owner | {"name": "Ibu"})
        await self.put("/selling", {"quiet_hours": {"begins": "00:00", "ends": "00:00"}})
        account = {"bank": "BCA", "number": "1234567890", "holder": "Ibu"}
        methods = {"methods": ["bank_transfer", "cash"], "bank_accounts": [account]}
        await self.put("/payment-methods", methods)
        await self.deliver(self.hooks.session_status("WORKING"))
        await asyncio.sleep(2)
        [channel] = await self.rows("/channels")
        await self.call("PATCH", f"{self.base}/channels/{channel['id']}", {"ai_mode": "assist"})
        for name, variants in PRODUCTS.items():
            product = await self.post("/products", {"name": name, "variants": variants})
            for each in product["variants"]:
                self.items[each["sku"]] = {"product_id": product["id"], "variant_id": each["id"]}

    async def deliver(self, webhook: Any) -> None:
        sent = await self.http.post(
            self.webhook_path, content=webhook.body, headers=webhook.headers
        )
        assert sent.is_success

    async def proposes(self, name: str, *texts: str, **proposed: Any) -> dict[str, str]:
        """Have a new chat read, and return the ids of its proposals by kind."""
        known = {each["id"] for each in await self.rows("/proposals")}
        url = DataDir(self.up.data_dir).running().database_migration_url
        chat = GROCERY_CHATS[name]
        await read_chat(url, self.deliver, self.hooks, self.llm, chat, *texts, **proposed)
        return {e["kind"]: e["id"] for e in await self.rows("/proposals") if e["id"] not in known}

    async def record_order(self, name: str, proposal_id: str) -> None:
        await self.post(f"/proposals/{proposal_id}/accept", {})
        self.orders[name] = proposal_id


async def keep_a_contact_private(shop: Grocery) -> None:
    phone = "+" + GROCERY_CHATS["private"].removesuffix("@c.us")
    sister = await shop.post("/customers", {"name": "Adik", "phone": phone})
    await shop.call("PATCH", f"{shop.base}/customers/{sister['id']}", {"ai_mode": "private"})
    await shop.hears(GROCERY_CHATS["private"], "kak, pinjam uang dong", answered=False)


async def leave_debts(shop: Grocery) -> None:
    """A tab with 2.5 kg and a pack, a part-paid opening balance, and a chat's sale on credit."""
    customer = await shop.post("/customers", {"name": "Pak Budi"})
    items = [shop.items["BRS"] | {"quantity": 25}, shop.items["MI-DUS"] | {"quantity": 1}]
    tab = {"customer_id": customer["id"], "items": items, "delivery": {"method": "pick_up"}}
    shop.orders["tab"] = (await shop.post("/orders/place", tab | {"on_tab": True}))["id"]

    customer = await shop.post("/customers", {"name": "Bu Tini"})
    path = f"/customers/{customer['id']}"
    debt = await shop.post(f"{path}/opening-balances", {"amount": 250_000, "note": "Buku lama"})
    shop.orders["opening_balance"] = debt["id"]
    instalment = {"method": "cash", "amount": 50_000, "allow_partial": True}
    await shop.post(f"{path}/record-payment", instalment)

    texts = ("bu, minyak 2, bayarnya pas gajian ya", "> boleh, bayar pas gajian. sudah diambil ya")
    on_credit = sale_of_oil(2, on_credit=True, handed_over=True)
    made = await shop.proposes("credit", *texts, orders=[on_credit])
    await shop.record_order("credit", made["order"])


async def leave_proposals(shop: Grocery) -> None:
    """An order, a payment with an amount, one of all that is due, and a reply."""
    items = [{"product": "Beras", "quantity": 1.5}, {"product": "Mi Goreng Dus", "quantity": 1}]
    texts = ("bu, beras 1,5 kg sama mi goreng 1 dus", "> siap, ambil saja")
    made = await shop.proposes("order", *texts, orders=[{"messages": [1, 2], "items": items}])
    shop.proposals["order"] = made["order"]

    payment = {"messages": [3], "order": "new1", "method": "cash"}
    texts = ("minyak 5 ya bu", "> siap", "> uang 40rb sudah saya terima")
    part = payment | {"amount": 40_000}
    made = await shop.proposes("part", *texts, orders=[sale_of_oil(5)], payments=[part])
    await shop.record_order("part", made["order"])
    shop.proposals["part"] = made["payment"]

    texts = ("minyak 3 ya bu", "> siap", "> sudah lunas ya, makasih")
    made = await shop.proposes("whole", *texts, orders=[sale_of_oil(3)], payments=[payment])
    await shop.record_order("whole", made["order"])
    shop.proposals["whole"] = made["payment"]

    made = await shop.proposes("reply", *shop.question, reply=PROPOSED_REPLY)
    shop.proposals["reply"] = made["reply"]


async def keep_a_grocery(shop: Grocery) -> dict[str, Any]:
    """Return the shop's facts, with what the release says of its books."""
    await shop.open()
    shop.waha.history_status = 400  # each reading would wait for its chat's old messages
    await keep_a_contact_private(shop)
    await leave_debts(shop)
    await leave_proposals(shop)
    shop.waha.history_status = 200
    ids = {"order_ids": shop.orders, "proposal_ids": shop.proposals}
    return shop.facts() | ids | {"books": await read_grocery(shop.read, shop.orders)}


async def main(output: Path, variables: dict[str, str]) -> None:
    days = (first_day, second_day, third_day, fourth_day)
    async with installation_0_3(output, *days) as (made, shop):
        made.facts["shops"][GROCERY] = await keep_a_grocery(Grocery(shop, made.llm))
        await leave_bank_lines(shop, made.facts["shops"][shop.slug])
        await leave_a_deal(made)
        made.facts["last_replies"] = await leave_questions(shop)
        await leave_a_recap_in_the_journal(made)
        await made.leave_work()
        made.facts["recovery_key"] = back_up(shop, variables, output / "bucket")


if __name__ == "__main__":
    with backup_server() as variables:
        asyncio.run(main(Path(sys.argv[1]), variables))
