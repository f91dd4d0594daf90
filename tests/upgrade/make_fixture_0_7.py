"""Write the installation in ``release_0_7`` with the code of that release (commit 48c974a9).

Copy books.py and the make_fixture*.py files into a checkout of that commit. After ``make setup``,
and with ``weed`` installed:

    .venv/bin/python -m tests.upgrade.make_fixture_0_7 <output folder>

It holds what ``release_0_6`` does. A stall sells eggs to the gram. It has deliveries, hand-overs,
a return, a waiver, corrected totals, customers' money, a statement, and open and dismissed cards.
"""

import asyncio
import sys
from datetime import datetime
from pathlib import Path
from typing import Any

from ai_platform.embedded.data_dir import DataDir
from tests.support.fakes.fake_llm import FakeLlm
from tests.upgrade.books import SHOP_ZONE, read_stall
from tests.upgrade.make_fixture import Shop
from tests.upgrade.make_fixture_0_3 import first_day, installation_0_3, second_day
from tests.upgrade.make_fixture_0_4 import (
    back_up,
    backup_server,
    leave_a_recap_in_the_journal,
    leave_questions,
    third_day,
)
from tests.upgrade.make_fixture_0_5 import fourth_day, leave_a_deal, leave_bank_lines
from tests.upgrade.make_fixture_0_6 import GROCERY, Grocery, keep_a_grocery, read_chat, sale_of_oil

STALL = "kios-telur"
EGGS = {
    "sku": "TLR",
    "unit": {"name": "kg", "steps": 20, "order_steps": 4},
    "price": {"amount": 1_363, "currency": "IDR", "exact_amount": 1_362.5},
    "cost": 1_200,
    "on_hand": 400,
}
"""Rp27.250 a kilo, counted in steps of 0.05 kg."""


class Stall(Grocery):
    """Each order and card has a name, and a customer of its own."""

    chat_prefix = "62812900000"

    def __init__(self, beside: Shop, llm: FakeLlm, slug: str = STALL) -> None:
        super().__init__(beside, llm, slug)
        self.chats: list[str] = []

    async def read(self, path: str) -> Any:
        return await self.call("GET", path if path.startswith("/v1") else self.base + path)

    async def open(self) -> None:
        await super().open()
        eggs = await self.post("/products", {"name": "Telur", "variants": [EGGS]})
        self.items["TLR"] = {"product_id": eggs["id"], "variant_id": eggs["variants"][0]["id"]}

    async def sell(self, name: str, steps: float, **fields: Any) -> Any:
        if "customer_id" not in fields:
            fields["customer_id"] = (await self.post("/customers", {"name": name}))["id"]
        if "on_tab" not in fields:
            fields.setdefault("payment_method", "bank_transfer")
        items = [self.items["TLR"] | {"exact_quantity": steps}]
        sale = {"items": items, "delivery": {"method": "pick_up"}}
        order = await self.post("/orders/place", sale | fields)
        self.orders[name] = order["id"]
        return order

    async def step(self, name: str, step: str, **body: Any) -> Any:
        return await self.post(f"/orders/{self.orders[name]}/{step}", body)

    async def weigh(self, name: str, steps: float, **options: Any) -> None:
        item = {"line_id": self.items["TLR"]["variant_id"], "exact_quantity": steps}
        await self.step(name, "corrections", items=[item], **options)

    async def cards(self, *texts: str, **proposed: Any) -> dict[str, str]:
        """Have a new chat read, and return the ids of its proposals and questions by kind."""
        path = "/proposals?questions=true&all_kinds=true"  # 0.7.0 ignores the second
        known = {each["id"] for each in await self.rows(path)}
        self.chats.append(f"{self.chat_prefix}{len(self.chats):02}@c.us")
        url = DataDir(self.up.data_dir).running().database_migration_url
        await read_chat(url, self.deliver, self.hooks, self.llm, self.chats[-1], *texts, **proposed)
        return {e["kind"]: e["id"] for e in await self.rows(path) if e["id"] not in known}

    async def payment_card(self, name: str, bottles: int, text: str, **payment: Any) -> str:
        """Record a chat's order of oil, and return the id of its open payment."""
        texts = (f"minyak {bottles} ya bu", "> siap", text)
        payments = [{"messages": [3], "order": "new1", "method": "cash"} | payment]
        made = await self.cards(*texts, orders=[sale_of_oil(bottles)], payments=payments)
        await self.record_order(name, made["order"])
        return made["payment"]

    async def old_debt_card(self, *texts: str, **payment: Any) -> str:
        payments = [{"messages": [1, 2], "method": "cash"} | payment]
        return (await self.cards(*texts, payments=payments))["payment"]


async def receive_goods(shop: Stall) -> None:
    cost = {"amount": 1_238, "currency": "IDR", "exact_amount": 1_237.5}
    eggs = {"sku": "TLR", "exact_quantity": 200.5, "cost": cost}
    oil = {"sku": "MYK", "quantity": 24, "cost": 15_000}
    await shop.post("/stock/receipts", {"items": [eggs, oil], "note": "Agen Jaya"})


async def sell_by_weight(shop: Stall) -> None:
    """A hand-over, a return, a waiver, a kept total, an earlier total and a double payment."""
    for name, steps in (("handed_over", 24.76), ("returned", 30.5)):
        await shop.sell(name, steps, payment_method="cash")
        await shop.step(name, "hand-over")
    part = {"line_id": shop.items["TLR"]["variant_id"], "exact_quantity": 10.5, "reason": "other"}
    back = {"order_id": shop.orders["returned"], "items": [part], "method": "cash"}
    await shop.post("/returns/counter", back)

    await shop.sell("waived", 60, on_tab=True)
    await shop.step("waived", "record-payment", method="cash", amount=70_000, allow_partial=True)
    await shop.step("waived", "waive", reason="Pelanggan lama")

    await shop.sell("kept_total", 40)
    await shop.step("kept_total", "record-payment", method="bank_transfer", amount=54_500)
    await shop.weigh("kept_total", 40.6, keep_total=True)
    await shop.sell("earlier_total", 100)
    await shop.weigh("earlier_total", 110.2)

    await shop.sell("paid_twice", 80)
    transfer = {"method": "bank_transfer", "amount": 109_000}
    await shop.step("paid_twice", "record-payment", **transfer)
    await shop.step("paid_twice", "record-payment", as_unapplied=True, **transfer)


async def decide_cards(shop: Stall) -> None:
    """Kept money beside a tab, a paid old debt, a recorded hand-over and two dismissed cards."""
    card = await shop.payment_card("overpaid", 2, "> 76rb sudah saya terima", amount=76_000)
    await shop.post(f"/proposals/{card}/accept", {"questions": True})
    for step in ("ship", "deliver"):
        await shop.step("overpaid", step)
    customer_id = (await shop.read(f"/orders/{shop.orders['overpaid']}"))["customer_id"]
    await shop.sell("tab_beside_kept_money", 50, customer_id=customer_id, on_tab=True)

    texts = ("bayar telur bulan lalu 90rb ya", "> 90rb sudah saya terima")
    card = await shop.old_debt_card(*texts, amount=90_000, old_debt=True)
    await shop.post(f"/proposals/{card}/accept", {"questions": True})

    made = await shop.cards("minyak 6 ya bu", "> siap", orders=[sale_of_oil(6)])
    await shop.post(f"/proposals/{made['order']}/dismiss", {})
    claimed = {"amount": 126_000, "method": "bank_transfer"}
    card = await shop.payment_card("not_paid", 7, "sudah tf 126rb", **claimed)
    await shop.post(f"/proposals/{card}/dismiss", {"questions": True})


async def leave_cards(shop: Stall) -> None:
    """A weighed order, a claimed payment, an overpayment, and three payments without an order."""
    cards = shop.proposals
    eggs = {"messages": [1, 2], "items": [{"product": "Telur", "quantity": 1.238}]}
    made = await shop.cards("telur sekilo lebih ya", "> jadinya 1,238 kg ya", orders=[eggs])
    cards["weighed"] = made["order"]

    claimed = {"amount": 72_000, "method": "bank_transfer"}
    cards["claimed"] = await shop.payment_card("claimed", 4, "sudah tf 72rb", **claimed)
    text = "> 60rb sudah saya terima"
    cards["too_much"] = await shop.payment_card("too_much", 3, text, amount=60_000)

    texts = ("bayar brownies bulan lalu 240rb ya", "> 240rb sudah saya terima")
    cards["old_debt"] = await shop.old_debt_card(*texts, amount=240_000, old_debt=True)
    texts = ("utang saya 170rb, bayar 100rb dulu", "> 100rb sudah saya terima")
    part = {"amount": 100_000, "old_debt": True, "old_debt_total": 170_000}
    cards["part_of_old_debt"] = await shop.old_debt_card(*texts, **part)
    texts = ("ini 65rb ya bu", "> 65rb sudah saya terima")
    cards["no_order"] = await shop.old_debt_card(*texts, amount=65_000)


async def import_a_statement(shop: Stall) -> None:
    """Its lines: a recorded transfer, one that staff apply, a private and an unexplained one."""
    await shop.sell("paid_by_line", 70)
    day = f"{datetime.now(SHOP_ZONE):%d/%m/%Y}"
    rows = (
        "Tanggal,Deskripsi,Tipe,Nominal",
        f"{day},Transfer Wati,Terima Uang,Rp54.500",
        f"{day},Transfer Joko,Terima Uang,Rp95.375",
        f"{day},Arisan,Terima Uang,Rp300.000",
        f"{day},Listrik,Kirim Uang,Rp52.500",
    )
    query = "account_number=1234567890&direction=Kirim Uang=out&direction=Terima Uang=in"
    await shop.post(f"/bank-lines/import?{query}", content="\n".join(rows).encode())
    lines = {line["text"]: line["id"] for line in await shop.rows("/bank-lines")}
    choice = {"orders": [{"order_id": shop.orders["paid_by_line"]}]}
    await shop.post(f"/bank-lines/{lines['Transfer Joko']}/apply", choice)
    await shop.post(f"/bank-lines/{lines['Arisan']}/private")


async def keep_a_stall(shop: Stall) -> dict[str, Any]:
    """Return the shop's facts, with what the release says of its books."""
    await shop.open()
    shop.waha.history_status = 400  # each reading would wait for its chat's old messages
    for fill in (receive_goods, sell_by_weight, decide_cards, leave_cards, import_a_statement):
        await fill(shop)
    shop.waha.history_status = 200
    await asyncio.sleep(3)  # the workers open the tickets and match the lines
    ids = {"order_ids": shop.orders, "proposal_ids": shop.proposals}
    return shop.facts() | ids | {"books": await read_stall(shop.read, shop.orders)}


async def main(output: Path, variables: dict[str, str]) -> None:
    days = (first_day, second_day, third_day, fourth_day)
    async with installation_0_3(output, *days) as (made, shop):
        grocery = Grocery(shop, made.llm)
        grocery.question = ("bu, buka?", "> buka", *grocery.question)  # both sides must write
        made.facts["shops"][GROCERY] = await keep_a_grocery(grocery)
        made.facts["shops"][STALL] = await keep_a_stall(Stall(shop, made.llm))
        await leave_bank_lines(shop, made.facts["shops"][shop.slug])
        await leave_a_deal(made)
        made.facts["last_replies"] = await leave_questions(shop)
        await leave_a_recap_in_the_journal(made)
        await made.leave_work()
        made.facts["recovery_key"] = back_up(shop, variables, output / "bucket")


if __name__ == "__main__":
    with backup_server() as variables:
        asyncio.run(main(Path(sys.argv[1]), variables))
