"""Write the installation in ``release_0_5`` with the code of that release (commit 9fb715cf).

Copy books.py and the make_fixture*.py files into a checkout of that commit. After ``make setup``,
and with ``weed`` installed:

    .venv/bin/python -m tests.upgrade.make_fixture_0_5 <output folder>

It holds what ``release_0_4`` does. The dress shop has a fourth day, with a courier's partial
payout, and today's bank lines. The tea shop has a deal that waits for staff, and a turn that
stopped between two tool calls, under names that later releases no longer define.
"""

import asyncio
import sys
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from ai_platform.embedded.data_dir import DataDir
from shared.persistence.connect import connect
from tests.support.fakes.fake_llm import CallTools, Say
from tests.support.servers.stack import a_product
from tests.support.waiting import until
from tests.upgrade.books import read_balances, read_order
from tests.upgrade.make_fixture import Installation
from tests.upgrade.make_fixture_0_3 import DressShop, first_day, installation_0_3, second_day
from tests.upgrade.make_fixture_0_4 import (
    back_up,
    backup_server,
    leave_a_recap_in_the_journal,
    leave_questions,
    third_day,
)

DEAL_CHAT = "6281270000001@c.us"
PENDING_CALLS_CHAT = "6281270000002@c.us"
LEFT_OVER = 40_000
"""What the payout holds beyond its first parcel."""


def bank_line(name: str, amount: int) -> dict[str, Any]:
    """Describe a transfer that has just reached the dress shop's account."""
    line = {"id": name, "account_number": "1234567890", "amount": amount, "text": "TRSF E-BANKING"}
    return line | {"booked_at": datetime.now(UTC).isoformat()}


async def fourth_day(shop: DressShop) -> None:
    """A courier delivers two parcels, and pays out the first and a part of the second."""
    for name in ("paid_out", "partly_paid_out"):
        await shop.place(name, shop.item("L"), payment_method="cod")
        await shop.step(name, "ship", tracking=f"SiCepat 004{shop.phones[name][-9:]}")
        await shop.step(name, "deliver")
    couriers = (await shop.read("/receivables"))["couriers"]
    [courier] = [each for each in couriers if each["parcels"] == 2]
    due = (await read_order(shop.read, shop.orders["paid_out"]))["amount_due"]
    payout = {"amount": due + LEFT_OVER - 3_000, "fee": 3_000}
    await shop.post("/courier-payouts", payout | {"courier_account_id": courier["account_id"]})


async def leave_bank_lines(shop: DressShop, facts: dict[str, Any]) -> None:
    """Three orders: one that a line paid, one whose line lacks the code, and one without a line."""
    orders = facts["orders"]
    for quantity, name in enumerate(("paid_by_line", "code_forgotten", "awaits_line"), 1):
        await shop.place(name, shop.item("XL", quantity))
        orders[name] = await read_order(shop.read, shop.orders[name])
    forgotten = orders["code_forgotten"]
    [code] = [each["amount"] for each in forgotten["charges"] if each["kind"] == "unique_amount"]
    lines = [
        bank_line("paid_by_line", orders["paid_by_line"]["total"]),
        bank_line("code_forgotten", forgotten["total"] - code),
    ]
    assert (await shop.post("/bank-lines", {"lines": lines}))["paid"] == 1
    orders["paid_by_line"] = await read_order(shop.read, shop.orders["paid_by_line"])
    facts["balances"] = await read_balances(shop.read)


async def fill_basket(made: Installation, chat: str, *products: str) -> None:
    """Put two of each product into a basket at the tea shop, as ``p1``, ``p2`` and so on."""
    items = [{"product": f"p{number}", "quantity": 2} for number, _ in enumerate(products, 1)]
    made.llm.script(
        CallTools(*(("search_products", {"query": name}) for name in products)),
        CallTools(("add_to_order", {"items": items})),
        Say("Baik, Kak. Ada lagi?"),
    )
    await made.tea.hears(chat, ", ".join(f"{name} 2" for name in products))


async def leave_a_deal(made: Installation) -> None:
    """Staff have named a lower price in the chat, and have yet to approve it."""
    tea = made.tea
    await fill_basket(made, DEAL_CHAT, "kopi susu")
    [chat] = await tea.rows("/conversations")
    await tea.post(f"/conversations/{chat['id']}/messages", {"text": "Jadi 30 ribu saja, Kak"})
    await until(lambda: "30 ribu" in tea.waha.texts(DEAL_CHAT)[-1])
    await tea.post(f"/conversations/{chat['id']}/return-to-ai")
    made.llm.script(
        CallTools(("ask_staff", {"deal": {"goods_total": 30_000}})),
        CallTools(("quote_total", {"delivery": "pick_up"})),
        Say("Baik, Kak."),
    )
    await tea.hears(DEAL_CHAT, "saya ambil sendiri, jadi berapa kak")
    [chat] = await tea.rows("/conversations")
    assert chat["attention"] == ["deal_waiting"]
    assert not made.llm.pending


async def leave_pending_calls(made: Installation, stack: AsyncExitStack) -> None:
    """Let a turn finish two calls, and wait in the third for a lock that ``stack`` releases."""
    owner = await connect(DataDir(made.tea.up.data_dir).running().database_migration_url)
    stack.callback(owner.terminate)
    made.llm.script(
        CallTools(("update_order_item", {"product": "p1", "quantity": 3})),
        CallTools(
            ("check_stock", {"product": "p2"}),
            ("update_order_item", {"product": "p2", "quantity": 1}),
            ("remove_from_order", {"product": "p3"}),
            ("quote_total", {"delivery": "pick_up"}),
            delay=1,
        ),
    )
    text = "kopinya jadi 3, rotinya 1, tehnya tidak usah, ambil sendiri"
    await made.tea.hears(PENDING_CALLS_CHAT, text, answered=False)
    await until(lambda: not made.llm.pending)
    basket = "SELECT order_id FROM order_lines WHERE sku = 'RB-1'"
    await owner.execute(f"BEGIN; SELECT FROM orders WHERE id = ({basket}) FOR UPDATE")
    is_awaited = "SELECT bool_or(pg_backend_pid() = ANY(pg_blocking_pids(pid))) FROM pg_locks"
    await until(lambda: owner.fetchval(is_awaited))


async def main(output: Path, variables: dict[str, str]) -> None:
    days = (first_day, second_day, third_day, fourth_day)
    # The lock outlasts the dump, so that the waiting call cannot finish.
    async with AsyncExitStack() as stack, installation_0_3(output, *days) as (made, shop):
        await leave_bank_lines(shop, made.facts["shops"][shop.slug])
        await made.tea.post(
            "/products", a_product("Roti Bakar", 12_000, sku="RB-1", category="Kue")
        )
        await made.tea.post("/products", a_product("Teh Melati", 8_000, sku="TM-1", category="Teh"))
        await leave_a_deal(made)
        await fill_basket(made, PENDING_CALLS_CHAT, "kopi susu", "roti bakar", "teh melati")
        made.facts["last_replies"] = await leave_questions(shop)
        await leave_a_recap_in_the_journal(made)
        made.before_stop.append(partial(leave_pending_calls, made, stack))
        await made.leave_work()
        made.facts["recovery_key"] = back_up(shop, variables, output / "bucket")


if __name__ == "__main__":
    with backup_server() as variables:
        asyncio.run(main(Path(sys.argv[1]), variables))
