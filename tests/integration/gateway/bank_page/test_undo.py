"""Undo leaves the books and the bank page as they were before an import or a decision."""

import asyncio
import re
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from urllib.parse import unquote
from zoneinfo import ZoneInfo

import pytest
import pytest_asyncio

from tests.support.bank import statements as files
from tests.support.bank.page import QRIS_SETTLEMENT, days_ago, dues, first_choice
from tests.support.bank.page import bank as bank
from tests.support.bank.statements import Movement
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT

OWN = ACCOUNT["number"]
SAVINGS = "303030303"


@pytest_asyncio.fixture(loop_scope="session")
async def coded(bank):
    """The shop with unique codes and two accounts."""
    accounts = [ACCOUNT, ACCOUNT | {"bank": "BRI", "number": SAVINGS}]
    settings = {"methods": ["bank_transfer", "cash"], "bank_accounts": accounts}
    await bank.must("PUT", "/payment-methods", settings | {"unique_amount": True})
    return bank


async def state(bank):
    """Return the accounts, debts, profit, bank lines and comparisons."""
    orders = "SELECT number, status, fulfilment_status, total, outstanding FROM orders"
    lines = "SELECT to_jsonb(l) - '{version,reports,candidate_ids}'::text[] FROM bank_lines l"
    own = " WHERE tenant_id = $1 ORDER BY id"
    accounts = (await bank.must("GET", "/money-accounts"))["data"]
    return {
        # A courier's account opens with its first parcel, and stays.
        "accounts": [a for a in accounts if a["kind"] != "courier" or a["balance"]["amount"]],
        "orders": await bank.db.fetch(orders + own, bank.shop.id),
        "lines": await bank.db.fetch(lines + own, bank.shop.id),
        "compared": (await bank.must("GET", "/bank-comparisons"))["data"],
        "profit": await bank.figures("gross-profit", "gross_profit", "net_profit"),
    }


async def newest(bank):
    return (await bank.must("GET", "/activity?limit=1"))["data"][0]["id"]


async def undo(bank, activity):
    return await bank.must("POST", f"/activity/{activity}/undo")


async def in_the_way(bank, activity):
    refused = await bank.api.ask("POST", f"/activity/{activity}/undo")
    is_problem(refused, 409, "later_step")
    return refused.json()["data"]["activity_id"]


async def tap(bank, path, **form):
    """Post in the console, and return the confirmation."""
    response = await bank.api.http.post(path, data=form, headers=bank.owner)
    assert "x-done" in response.headers, response.text
    return response


async def imports(bank, file, number=OWN, **query):
    url = f"{bank.api.base}/bank-lines/import"
    response = await bank.api.http.post(
        url, content=file, params={"account_number": number, **query}, headers=bank.api.key
    )
    assert response.status_code == 200, response.text
    return await newest(bank)


async def line_ids(bank, query=""):
    return [line["id"] for line in (await bank.must("GET", f"/bank-lines{query}"))["data"]]


def moved(amount, text="TRANSFER", *, ago=0):
    now = datetime.now(ZoneInfo("Asia/Jakarta")).replace(tzinfo=None)
    return Movement(now + timedelta(days=-ago, seconds=2), Decimal(amount), text)


def unnumbered(*movements):
    rows = [f"{each.at:%d/%m/%Y,%H:%M:%S},{each.text},{each.amount}" for each in movements]
    return "\n".join(["Tanggal,Jam,Keterangan,Nominal", *rows])


@pytest.mark.quick
async def test_an_undone_import_takes_its_payments_and_links_with_it(coded):
    paying = await coded.placed()
    approved = await coded.placed(name="Rina")
    await coded.record(approved, approved["total"]["amount"], paid_into=OWN)
    before = await state(coded)
    amounts = [order["total"]["amount"] for order in (paying, approved)]
    file = files.bri([moved(-300_000, ago=2), *map(moved, amounts)], number=SAVINGS)
    file_of_own = unnumbered(moved(-300_000, ago=2), *map(moved, amounts))

    for wrong in ((file, SAVINGS), (file_of_own, OWN)):
        activity = await imports(coded, *wrong)
        assert await dues(coded, [paying]) == [0]
        await asyncio.gather(undo(coded, activity), undo(coded, activity))
        assert await state(coded) == before

    await imports(coded, file_of_own)
    assert await dues(coded, [paying]) == [0]
    assert await coded.holds("bank") == sum(amounts)


async def test_the_right_accounts_line_pays_the_order_that_the_wrong_one_had_taken(coded):
    order = await coded.placed()
    file = unnumbered(moved(-500), moved(order["total"]["amount"]))
    wrong = await imports(coded, file, SAVINGS)
    await imports(coded, file, import_anyway=True)

    await undo(coded, wrong)
    await coded.run_tasks()

    held = {each["name"]: each["balance"]["amount"] for each in (await state(coded))["accounts"]}
    assert (held[f"BCA {OWN}"], held[f"BRI {SAVINGS}"]) == (order["total"]["amount"], 0)


async def test_a_payment_stays_if_another_statement_has_its_line(coded):
    order = await coded.placed()
    paying = moved(order["total"]["amount"])
    first = await imports(coded, unnumbered(moved(-500), paying))
    second = await imports(coded, unnumbered(moved(-700), paying))

    await undo(coded, first)
    assert (await dues(coded, [order]), len(await line_ids(coded))) == ([0], 2)

    await undo(coded, second)
    assert (await dues(coded, [order]), await line_ids(coded)) == ([paying.amount], [])


async def test_other_sources_lines_and_coverage_are_as_before(bank):
    early = [moved(70_000, "DARI SARI", ago=9), moved(-2_500, ago=8)]
    await imports(bank, files.klikbca(early, number=OWN))
    account = (await bank.account("bank"))["id"]
    await bank.submit("/transfers", account=account, amount="45000", day=str(days_ago(3)))
    await bank.reports(31_000, ago=2, balance=None)
    await bank.record(await bank.placed(), 112_000, paid_at=f"{days_ago(5)}T10:00:00+07:00")
    before = await state(bank)

    later = [moved(45_000, ago=3), moved(31_000, ago=2), moved(300_000, ago=1)]
    wrong = await imports(bank, files.klikbca([*early, *later], number=OWN))
    assert len(await line_ids(bank)) == 5
    await undo(bank, wrong)

    assert await state(bank) == before


async def test_a_line_that_stays_gets_the_text_and_balance_of_its_other_statement(bank):
    days = [moved(-1_000, ago=5), moved(50_000, "DARI IBU", ago=4), moved(-1_000, ago=3)]
    wrong = await imports(bank, files.klikbca(days, number=OWN))
    days = [moved(-7_000, ago=5), moved(50_000, "DARI SARI", ago=4), moved(-7_000, ago=3)]
    await imports(bank, files.klikbca(days, number=OWN))

    await undo(bank, wrong)

    lines = (await bank.must("GET", "/bank-lines"))["data"]
    assert [line["text"] for line in lines] == ["TRANSFER", "DARI SARI", "TRANSFER"]
    assert "missing_lines" not in await bank.difference()


async def test_a_programs_line_is_undone_with_its_settlement_and_can_be_sent_again(bank):
    await bank.record(await bank.placed(), 112_000, method="qris")
    before = await state(bank)
    now = datetime.now(ZoneInfo("Asia/Jakarta")) + timedelta(seconds=5)
    body = {"lines": [bank.next_line("111215.50", QRIS_SETTLEMENT, booked_at=now.isoformat())]}

    await bank.must("POST", "/bank-lines", body)
    activity = await newest(bank)
    await bank.must("POST", "/bank-lines", body)
    assert (await newest(bank), await bank.holds("qris")) == (activity, 0)
    await undo(bank, activity)

    assert await state(bank) == before
    assert (await bank.must("POST", "/bank-lines", body))["added"] == 1


@pytest.mark.parametrize("decision", ["income", "private", "opening"])
async def test_a_later_decision_is_in_the_way_of_its_import(bank, decision):
    before = await state(bank)
    wrong = await imports(bank, files.klikbca([moved(300_000)], number=OWN))
    [line] = await line_ids(bank)
    if decision == "opening":
        await bank.submit(f"/accounts/{(await bank.account('bank'))['id']}/opening-balance")
    else:
        await bank.does(line, decision, note="x")
    later = await newest(bank)

    assert await in_the_way(bank, wrong) == later
    led = await tap(bank, f"/console/activity/{wrong}/undo")
    assert led.headers["hx-redirect"] == f"/console/activity/{later}?earlier={wrong}"
    page = await bank.api.http.get(led.headers["hx-redirect"], headers=bank.owner)
    assert f'"/console/activity/{later}/undo?earlier={wrong}"' in page.text
    assert f'"/console/activity/{wrong}/undo"' in page.text

    await undo(bank, later)
    await undo(bank, wrong)
    assert await state(bank) == before


@pytest.mark.parametrize(
    ("is_private", "decision"),
    [
        (False, "orders"),
        (True, "link"),
        (False, "expense"),
        (True, "move"),
        (False, "income"),
        (True, "payout"),
        (False, "dismiss"),
    ],
)
async def test_each_decision_on_a_line_is_undone_from_its_confirmation(bank, decision, is_private):
    order = await bank.placed()
    parcel = await bank.sent()
    spent = {"category": "rent", "method": "bank_transfer"}
    rent = [await bank.must("POST", "/expenses", spent | {"amount": a}) for a in (12_000, 100_000)]
    line = await bank.reports(-112_000 if decision in ("link", "expense") else 112_000)
    if is_private:
        await bank.does(line, "private")
    before = await state(bank)
    forms = {
        "orders": {"order": order["id"]},
        "link": {"entry": [each["id"] for each in rent]},
        "expense": {"category": "fees"},
        "move": {"account": (await bank.account("cash"))["id"], "fee": "500"},
        "payout": {"line": line, "amount": "112000", "parcels": parcel["number"]},
    }
    path = f"/console/payments/bank/lines/{line}/{decision}"
    if decision == "payout":
        path = "/console/courier-payouts"

    confirmed = await tap(bank, path, **forms.get(decision, {"note": "x"}))
    assert await state(bank) != before
    await tap(bank, confirmed.headers["x-undo"])

    assert await state(bank) == before


async def test_a_mark_waits_for_the_explanation_that_followed_it(bank):
    lines = [await bank.reports(amount) for amount in (5_000, 7_000, 9_000)]
    before = await state(bank)
    await bank.submit("/private", line=lines)
    marked = await newest(bank)
    await bank.submit("/private/undo", line=lines[0])
    await bank.does(lines[1], "income", note="bunga")

    await undo(bank, await in_the_way(bank, marked))
    await undo(bank, marked)

    assert await state(bank) == before
    listed = await text_of(bank.api.http, "/console/activity", bank.owner)
    assert "Bank line marked as not the shop&#39;s (3)" in listed


async def test_a_wrong_payout_is_undone_after_the_fee_that_its_line_gave_it(bank):
    parcel = await bank.sent()
    line = await bank.reports(108_640, "PENCAIRAN COD")
    before = await state(bank)
    payout = {"account_id": (await bank.account("bank"))["id"], "amount": 112_000}
    await bank.must("POST", "/courier-payouts", payout | {"parcels": [parcel["number"]]})
    wrong = await newest(bank)
    await bank.submit(await first_choice(bank, line))

    await undo(bank, await in_the_way(bank, wrong))
    await undo(bank, wrong)

    assert await state(bank) == before


async def test_entries_are_undone_in_any_order_and_free_their_lines(bank):
    cash, own = [(await bank.account(kind))["id"] for kind in ("cash", "bank")]
    line = await bank.reports(200_123)
    before = await state(bank)
    accounts = "/console/money-accounts"
    taps = [
        await tap(bank, "/console/expenses", amount="9000", category="packaging"),
        await tap(bank, f"{accounts}/{cash}/opening-balance", amount="500000"),
        await tap(bank, f"{accounts}/income", account_id=cash, amount="7000"),
        await tap(
            bank,
            f"{accounts}/moves",
            from_account_id=cash,
            to_account_id=own,
            amount="200123",
            fee="2500",
        ),
    ]
    assert await bank.is_explained(line)

    for confirmed in taps:
        await tap(bank, confirmed.headers["x-undo"])

    assert await state(bank) == before


async def test_an_undone_opening_balance_leaves_the_next_one_and_never_comes_back(bank):
    path = f"/money-accounts/{(await bank.account('cash'))['id']}/opening-balance"
    activities = []
    for amount in ("100000", "250000"):
        await tap(bank, f"/console{path}", amount=amount)
        activities.append(await newest(bank))

    await undo(bank, activities[0])
    assert await bank.holds("cash") == 250_000
    await undo(bank, activities[1])
    assert await bank.holds("cash") == 0


async def test_a_released_reversal_counts_as_the_undo(bank):
    line = await bank.reports(-17_000)
    await bank.does(line, "expense", category="fees")
    activity = await newest(bank)

    await bank.must("POST", f"/bank-lines/{line}/undo")

    assert (await undo(bank, activity))["is_repeat"]
    assert await bank.holds("bank") == 0


async def test_entries_without_an_activity_keep_their_way_back(coded):
    order = await coded.placed()
    cash, own = [(await coded.account(kind))["id"] for kind in ("cash", "bank")]
    paying = await coded.reports(order["total"]["amount"], booked_at=f"{moved(1).at}+07:00")
    expense = await coded.must("POST", "/expenses", {"amount": 9_000, "category": "rent"})
    move = {"from_account_id": cash, "to_account_id": own, "amount": "5000"}
    await tap(coded, "/console/money-accounts/moves", **move)
    await coded.db.execute("DELETE FROM activity_steps WHERE tenant_id = $1", coded.shop.id)
    listed = await text_of(coded.api.http, "/console/payments?tab=received", coded.owner)
    entry = re.search(r"/console/money-accounts/entries/[\w-]+", listed)[0]
    assert await dues(coded, [order]) == [0]

    for path in (
        f"/console/payments/bank/lines/{paying}",
        f"/console/expenses/{expense['id']}",
        entry,
    ):
        assert unquote((await tap(coded, f"{path}/undo")).headers["x-done"]).startswith("Undone.")

    assert (await coded.holds("cash"), await coded.holds("bank")) == (0, 0)
    undos = (await coded.must("GET", "/activity?only_undos=true"))["data"]
    assert [each["undid"][0]["kind"] for each in undos] == [
        "move_recorded",
        "expense_recorded",
        "bank_line_explained",
    ]


async def test_a_payment_that_was_wrongly_corrected_to_cash_gets_its_line_again(bank):
    order = await bank.placed()
    line = await bank.reports(112_000)
    await bank.does(line, "orders", order=order["id"])
    [payment] = await bank.db.fetch("SELECT id FROM payments WHERE tenant_id = $1", bank.shop.id)
    await bank.must("POST", f"/payments/{payment['id']}/correct", {"method": "cash"})
    assert not await bank.is_explained(line)

    await undo(bank, await newest(bank))

    assert await bank.is_explained(line)


async def test_a_line_that_a_correction_did_not_release_is_not_in_its_way(bank):
    order = await bank.placed()
    paid = {"method": "bank_transfer", "amount": order["total"]}
    await bank.must("POST", f"/orders/{order['id']}/record-payment", paid)
    [payment] = await bank.db.fetch("SELECT id FROM payments WHERE tenant_id = $1", bank.shop.id)
    line = await bank.reports(112_000)
    if not await bank.is_explained(line):
        await bank.does(line, "link", entry=payment["id"])
    earlier = {"paid_at": (datetime.now(UTC) - timedelta(hours=1)).isoformat()}
    await bank.must("POST", f"/payments/{payment['id']}/correct", earlier)
    corrected = await newest(bank)
    await bank.does(line, "undo")
    await bank.does(line, "private")

    undone = await bank.api.ask("POST", f"/activity/{corrected}/undo")

    assert undone.status_code == 200, undone.text
