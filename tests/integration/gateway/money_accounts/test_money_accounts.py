"""Money accounts: balances, moves, other income, and the cash book's kinds and file."""

import asyncio
import csv
from collections import Counter
from datetime import datetime, time, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.application.services.money_accounts.entries import move_money
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from shared.persistence.database import open_database
from tests.support.gateway.app import a_key, a_member, is_problem
from tests.support.gateway.bookings import biteship as biteship
from tests.support.gateway.bookings import http as http
from tests.support.gateway.bookings import store as store
from tests.support.gateway.bookings import worker as worker
from tests.support.gateway.console import INDONESIAN, console_member, field_errors, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT

ZONE = ZoneInfo("Asia/Jakarta")
BCA = "BCA 1234567890"
TOTAL = 110_000
NO_ACCOUNT = UUID(int=0)


def days_ago(days):
    """Return noon of an earlier day."""
    return datetime.combine(utc_now().astimezone(ZONE).date() - timedelta(days), time(12), ZONE)


class Books:
    """A shop's accounts by name. The drawer and QRIS go by their kinds."""

    def __init__(self, store):
        self.store = store
        self.must = store.must
        self.ask = store.api.ask

    async def accounts(self, query=""):
        listed = await self.must("GET", f"/money-accounts{query}")
        return {account["name"] or account["kind"]: account for account in listed["data"]}

    async def id(self, name):
        return (await self.accounts())[name]["id"]

    async def balances(self, at=None):
        """Return the balances that are not zero."""
        accounts = await self.accounts(f"?at={at.isoformat().replace('+', '%2B')}" if at else "")
        amounts = {name: account["balance"]["amount"] for name, account in accounts.items()}
        return {name: amount for name, amount in amounts.items() if amount}

    async def receive(self, method="bank_transfer", amount=TOTAL, **more):
        order = await self.store.placed()
        body = {"method": method, "amount": amount} | more
        return await self.must("POST", f"/orders/{order['id']}/record-payment", body)

    async def move(self, source, target, amount, headers=None, **more):
        sides = {"from_account_id": await self.id(source), "to_account_id": await self.id(target)}
        body = sides | {"amount": amount} | more
        return await self.ask("POST", "/money-accounts/moves", body, headers)

    async def income(self, name, amount, **more):
        body = {"account_id": await self.id(name), "amount": amount} | more
        return await self.must("POST", "/money-accounts/income", body)

    async def open(self, name, amount, day=None):
        body = {"amount": amount, "day": day and str(day.date())}
        return await self.ask("PUT", f"/money-accounts/{await self.id(name)}/opening-balance", body)

    async def set_banks(self, *accounts):
        await self.must("PUT", "/payment-methods", {"methods": ["cod"], "bank_accounts": accounts})

    async def book(self, query=""):
        return await self.must("GET", f"/reports/cash-book?{query}")

    async def kinds(self, query=""):
        return Counter(entry["kind"] for entry in (await self.book(query))["data"])

    async def sheet(self, query=""):
        response = await self.ask("GET", f"/reports/cash-book?format=csv&{query}")
        return list(csv.DictReader(response.content.decode("utf-8-sig").splitlines()))


@pytest.fixture
def books(store):
    return Books(store)


@pytest.mark.quick
async def test_each_entry_counts_in_the_account_where_its_money_is(books, store):
    assert (await books.accounts()).keys() == {BCA, "cash", "qris", "Biteship"}
    await books.receive("cash")
    await books.receive("qris")
    await books.receive("qris", paid_into="BCA")
    await books.receive(amount=107_500, fee=2_500)
    refunded = await books.receive()
    refund = {"amount": 10_000, "by_hand": True, "method": "cash"}
    url = f"/v1/crm/orders/{refunded['order_id']}/refund"
    assert (await store.api.http.post(url, json=refund, headers=store.api.key)).is_success
    await store.poll(await store.book(await store.paid()))

    assert await books.balances() == {
        BCA: 3 * TOTAL + 107_500,
        "cash": 100_000,
        "qris": TOTAL,
        "Biteship": -20_000,
    }
    assert (await books.accounts())["Biteship"]["is_prepaid"]

    await books.move(BCA, "Biteship", 50_000)
    assert (await books.balances())["Biteship"] == 30_000


async def test_a_top_up_in_the_expense_form_is_a_move(http, books, owner):
    assert "Top-up at Biteship" in await text_of(http, "/console/expenses/new", owner)
    bank = (await books.accounts())[BCA]["id"]

    form = {"amount": "50.000", "category": "top_up", "money_account_id": bank}
    await http.post("/console/expenses", data=form, headers=owner)

    balances = await books.balances()
    assert (balances[BCA], balances["Biteship"]) == (-50_000, 50_000)


async def test_shipping_without_an_order_must_say_that_it_is_no_top_up(http, books, owner):
    body = {"amount": 50_000, "category": "shipping"}

    is_problem(await books.ask("POST", "/expenses", body), 422, "bad_expense")
    await books.must("POST", "/expenses", body | {"is_postage": True})

    assert await books.balances() == {"cash": -50_000}
    assert "Postage, not a top-up" in await text_of(http, "/console/expenses/new", owner)


async def test_a_transfer_without_an_account_is_shown_as_such_until_it_is_corrected(books):
    other = ACCOUNT | {"bank": "BRI", "number": "000555666"}
    order = await books.store.placed()
    await books.set_banks()
    receipt = {"method": "bank_transfer", "amount": TOTAL}
    payment = await books.must("POST", f"/orders/{order['id']}/record-payment", receipt)
    await books.set_banks(ACCOUNT, other)

    listed = await books.must("GET", "/money-accounts")
    assert listed["without_account"]["amount"] == listed["total"]["amount"] == TOTAL
    assert await books.kinds(f"money_account_id={NO_ACCOUNT}") == {"receipt": 1}

    await books.must("POST", f"/payments/{payment['id']}/correct", {"paid_into": "BRI"})
    assert await books.balances() == {"BRI 000555666": TOTAL}
    assert (await books.must("GET", "/money-accounts"))["without_account"]["amount"] == 0


async def test_a_renamed_or_removed_account_keeps_its_history(books):
    await books.receive()
    await books.set_banks(ACCOUNT | {"bank": "Bank Central Asia"})
    await books.must(
        "POST", "/expenses", {"amount": 9, "category": "rent", "paid_from": "1234567890"}
    )
    await books.set_banks()

    renamed = "Bank Central Asia 1234567890"
    assert await books.balances() == {renamed: TOTAL - 9}
    totals = (await books.book())["totals"]["by_money_account"]
    assert {row["key"]: row["balance"]["amount"] for row in totals} == await books.balances()


async def test_an_added_bank_account_is_the_owners_alone(books):
    savings = {"bank": "Jago", "number": "1000-2000-30"}
    added = await books.must("POST", "/money-accounts", savings)
    path = f"/money-accounts/{added['id']}"

    assert added["name"] == "Jago 1000200030"
    assert len((await books.must("GET", "/payment-methods"))["bank_accounts"]) == 1
    assert (await books.must("PATCH", path, {"bank": "Bank Jago"}))[
        "name"
    ] == "Bank Jago 1000200030"
    is_problem(await books.ask("POST", "/money-accounts", savings), 409, "money_account_exists")
    wrong = await books.ask("POST", "/money-accounts", savings | {"number": "12"})
    is_problem(wrong, 422, "bad_money_account")
    renaming = await books.ask("PATCH", f"/money-accounts/{await books.id(BCA)}", {"bank": "X"})
    is_problem(renaming, 422, "bad_money_account")


async def test_an_opening_balance_replaces_the_money_that_moved_before_its_day(books):
    early = await books.receive(paid_at=days_ago(5).isoformat())
    await books.receive(paid_at=days_ago(2).isoformat())
    await books.open(BCA, 1_000_000, days_ago(3))

    assert await books.balances() == {BCA: 1_000_000 + TOTAL}
    assert await books.balances(days_ago(3)) == {BCA: 1_000_000}
    assert await books.balances(days_ago(6)) == {BCA: 1_000_000 - TOTAL}

    await books.must("POST", f"/orders/{early['order_id']}/reverse-payment", {"reason": "palsu"})
    assert await books.balances() == {BCA: 1_000_000 + TOTAL}

    await books.receive()
    opened = (await books.open(BCA, -5_000)).json()
    assert opened["balance"]["amount"] == -5_000
    assert opened["opening_balance"]["amount"] == -5_000 - TOTAL
    is_problem(await books.open(BCA, 1, days_ago(-2)), 422, "bad_money_account")
    log = await books.must("GET", f"/audit-log?subject_id={opened['id']}")
    assert [entry["action"] for entry in log["data"]] == ["money_account.updated"] * 2


@pytest.mark.quick
async def test_a_move_and_its_fee_count_once_and_are_reversed_together(books):
    await books.receive("qris")
    once = {"idempotency-key": "qris"}
    first = (await books.move("qris", BCA, 109_230, once, fee=770)).json()
    assert (await books.move("qris", BCA, 109_230, once, fee=770)).json() == first

    assert await books.balances() == {BCA: 109_230}
    total = (await books.book("kinds=all"))["totals"]["total"]
    assert [total[name]["amount"] for name in ("net", "expenses", "moves")] == [TOTAL, 770, 0]
    fee_alone = await books.ask("POST", f"/expenses/{first['id']}/reverse")
    is_problem(fee_alone, 409, "expense_not_reversible")

    path = f"/money-accounts/moves/{first['id']}/reverse"
    responses = await asyncio.gather(*(books.ask("POST", path) for _ in range(3)))
    assert sorted(response.status_code for response in responses) == [204, 409, 409]
    is_problem(await books.ask("POST", path), 409, "account_entry_not_reversible")
    assert await books.balances() == {"qris": TOTAL}
    log = await books.must("GET", f"/audit-log?category=payments&subject_id={first['id']}")
    actions = sorted(entry["action"] for entry in log["data"])
    assert actions == ["expense.recorded", "expense.reversed", "move.recorded", "move.reversed"]


async def test_a_couriers_money_is_moved_and_reversed_only_as_a_payout(books, store):
    bank = UUID(await books.id(BCA))
    async with (
        open_database(store.db.settings) as database,
        SqlUnitOfWork(database, store.shop.id) as uow,
    ):
        courier = await uow.money_accounts.courier("J&T")
        assert await uow.money_accounts.courier("j & t") == courier
        move = await move_money(uow, courier.id, bank, Money(90, "IDR"), actor="Ani", fee=10)
        await uow.commit()

    is_problem(await books.move("J&T", BCA, 1), 422, "bad_account_entry")
    refused = await books.ask("POST", f"/money-accounts/moves/{move.id}/reverse")
    is_problem(refused, 409, "account_entry_not_reversible")
    assert await books.balances() == {BCA: 90, "J&T": -100}


async def test_the_reversal_of_an_expense_is_listed_with_its_own_time(books):
    rent = {"amount": 500, "category": "rent", "paid_at": days_ago(3).isoformat()}
    expense = await books.must("POST", "/expenses", rent)
    await books.must("POST", f"/expenses/{expense['id']}/reverse", {})

    reversal, original = (await books.must("GET", "/reports/cash-book"))["data"]

    assert reversal["paid_at"] == reversal["recorded_at"]
    assert datetime.fromisoformat(original["paid_at"]) == days_ago(3)


async def test_a_bad_move_books_nothing(books):
    for wrong in (
        await books.move(BCA, BCA, 1),
        await books.move("cash", BCA, 0, fee=5),
        await books.move("cash", BCA, 1, paid_at=days_ago(-2).isoformat()),
    ):
        is_problem(wrong, 422, "bad_account_entry")
    unknown = await books.move("cash", BCA, 1, to_account_id=str(new_id()))
    is_problem(unknown, 404, "money_account_not_found")
    assert await books.kinds("kinds=all") == {}


async def test_dated_entries_change_balances_then_and_the_cash_book_today(books):
    paid_at = days_ago(40).isoformat()
    income = await books.income(BCA, 300_000, paid_at=paid_at, note="ganti rugi")
    rent = {"amount": 50_000, "category": "rent", "money_account_id": await books.id("qris")}
    expense = await books.must("POST", "/expenses", rent | {"paid_at": paid_at})

    assert await books.balances(days_ago(39)) == {BCA: 300_000, "qris": -50_000}
    assert await books.kinds(f"kinds=all&to={days_ago(1).date()}&from={days_ago(50).date()}") == {}
    entries = (await books.book("kinds=all"))["data"]
    assert [datetime.fromisoformat(entry["paid_at"]) for entry in entries] == [days_ago(40)] * 2
    for wrong in ({"paid_at": days_ago(-2).isoformat()}, {"method": "cash"}):
        is_problem(await books.ask("POST", "/expenses", rent | wrong), 422, "bad_expense")

    await books.must("POST", f"/expenses/{expense['id']}/reverse")
    reversal = await books.ask("POST", f"/money-accounts/income/{income['id']}/reverse")
    assert reversal.status_code == 204
    assert await books.balances(days_ago(39)) == await books.balances() == {}


async def test_all_kinds_are_listed_unless_some_are_chosen(books, store):
    await books.receive("cash")
    await books.move("cash", BCA, 100_000, fee=1_000)
    await books.income(BCA, 5_000)

    assert await books.kinds() == await books.kinds("kinds=all")
    assert await books.kinds("kinds=all") == {"receipt": 1, "expense": 1, "move": 2, "income": 1}
    assert await books.kinds("kinds=receipt,income") == {"receipt": 1, "income": 1}
    assert await books.kinds("kinds=move&kinds=income&kind=move") == {"move": 2}
    assert await books.kinds(f"kinds=all&money_account_id={await books.id(BCA)}") == {
        "move": 1,
        "income": 1,
    }
    assert len(await books.sheet()) == 5
    for query, balance in (("", 114_000), ("kinds=all", 114_000), ("kinds=receipt", TOTAL)):
        total = (await books.book(query))["totals"]["total"]
        assert (total["net"]["amount"], total["balance"]["amount"]) == (TOTAL, balance)
    is_problem(await books.ask("GET", "/reports/cash-book?kinds=x"), 422, "validation_failed")

    first = await books.book("kinds=all&limit=3")
    rest = await books.book(f"kinds=all&cursor={first['next_cursor']}")
    assert first["data"] + rest["data"] == (await books.book("kinds=all"))["data"]


async def test_only_the_scope_reads_balances_and_moves(books, store, http):
    await books.must("PATCH", "/agent-rights", {"take_cash": True})
    await books.income("cash", 987_654)
    _, cashier = await a_member(store.db, store.shop)
    reporter = await a_key(store.db, store.shop, "reports:read", "payments:record")
    reader = await a_key(store.db, store.shop, "bank:read")

    for headers in (cashier, reporter):
        for path in (
            "/money-accounts",
            "/reports/cash-book?kinds=all",
            "/reports/cash-book?kind=move",
        ):
            is_problem(await books.ask("GET", path, headers=headers), 403, "scope_missing")
        assert "987654" not in (await books.ask("GET", "/reports/cash-book", headers=headers)).text
    for headers in (cashier, reporter, reader):
        is_problem(await books.move("cash", BCA, 1, headers), 403, "scope_missing")
    assert (await books.ask("GET", "/money-accounts", headers=reader)).is_success
    expense = {"amount": 1, "category": "other", "money_account_id": await books.id(BCA)}
    is_problem(await books.ask("POST", "/expenses", expense, cashier), 403, "scope_missing")

    _, browser = await console_member(store.db, store.shop, "agent")
    page = await text_of(http, "/console/payments?tab=received&kind=income", browser)
    assert "987.654" not in page
    assert "tab=accounts" not in page
    assert (await http.get("/console/payments?tab=accounts", headers=browser)).status_code == 403


async def test_the_file_adds_up_to_what_each_account_gained(books, store):
    orders = [{"order_id": (await store.placed(name=name))["id"]} for name in ("Ani", "Budi")]
    transfer = {"method": "bank_transfer", "amount": 214_000, "fee": 6_000, "note": "=TRF 7"}
    await books.must("POST", "/payments/record", transfer | {"orders": orders})
    await books.receive("cash")
    await books.move("cash", BCA, 100_000, fee=1_000)

    sheet = await books.sheet("kinds=all")

    gained = Counter()
    for row in sheet:
        gained[row["money_account"]] += int(row["account_change"])
    assert +gained == await books.balances() == {BCA: 314_000, "cash": 9_000}
    assert sum(int(row["amount"]) for row in sheet if row["account"] == BCA) == 314_000
    shared = [row for row in sheet if row["transfer_total"] == "214000"]
    assert [row["amount"] for row in shared] == ["107000", "107000"]
    assert all(row["note"].endswith("=TRF 7") for row in shared)


async def test_the_console_sets_a_balance_moves_money_and_reverses_it(books, http, owner):
    base = "/console/money-accounts"
    drawer = await books.id("cash")

    async def post(path, **fields):
        return await http.post(base + path, data=fields, headers=owner)

    assert (await post("", bank="<b>Jago", number="777 888")).status_code == 204
    assert "number" in field_errors(await post("", bank="Jago", number="777888"))
    savings = await books.id("<b>Jago 777888")
    assert (await post(f"/{drawer}/opening-balance", amount="500rb", day="")).status_code == 204
    move = {"from_account_id": drawer, "to_account_id": savings, "amount": "200.000"}
    assert "to_account_id" in field_errors(await post("/moves", **move | {"to_account_id": drawer}))
    assert (await post("/moves", **move, fee="2.500")).status_code == 204
    assert (await post("/income", account_id=savings, amount="7rb")).status_code == 204
    expense = {"amount": "1rb", "category": "other", "money_account_id": savings}
    expense["paid_at"] = str(days_ago(3).date())
    assert (await http.post("/console/expenses", data=expense, headers=owner)).status_code == 204

    page = await text_of(http, "/console/payments?tab=accounts", owner | INDONESIAN)
    assert all(text in page for text in ("Laci kas", "Rp297.500", "&lt;b&gt;Jago", "Rp503.500"))
    assert f"/console/payments/bank?account={savings}" in page
    for dialog in ("/new", "/moves/new", "/income/new", f"/{drawer}", f"/{savings}"):
        assert "<form" in await text_of(http, base + dialog, owner)
    sheet = await text_of(http, "/console/payments/cash-book", owner | INDONESIAN)
    assert all(text in sheet for text in ("Pindah dana", "Pemasukan lain", "Laci kas"))

    move_id = (await books.book("kind=move"))["data"][0]["source"]["id"]
    listed = await text_of(http, f"/console/payments?tab=received&money_account={drawer}", owner)
    assert f"{base}/entries/{move_id}" in listed
    assert "Rp7.000" not in listed
    assert "Rp200.000" in await text_of(http, f"{base}/entries/{move_id}", owner)
    assert (await post(f"/entries/{move_id}/undo")).status_code == 204
    assert await books.balances() == {"cash": 500_000, "<b>Jago 777888": 6_000}
