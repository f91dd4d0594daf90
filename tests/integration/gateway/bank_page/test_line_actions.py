"""What staff do with a bank line, and how they take it back."""

import asyncio
import re

import pytest

from tests.support.bank.page import QRIS_SETTLEMENT, days_ago
from tests.support.bank.page import bank as bank
from tests.support.gateway.console import field_errors
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT


@pytest.mark.quick
async def test_a_suggested_order_is_paid_with_one_tap_and_undone(bank):
    order = await bank.placed()
    line = await bank.reports(112_000, "TRSF CR SARI")
    assert order["number"] in await bank.suggestion(line)

    await bank.accepts(line)
    assert await bank.state(order) == ("paid", 112_000, 0)
    assert order["number"] in await bank.page("?show=all")

    await bank.does(line, "undo")
    assert await bank.state(order) == ("confirmed", 0, 112_000)
    assert await bank.holds("bank") == 0


async def test_a_line_that_does_not_fit_its_orders_leads_to_a_question(bank):
    first = await bank.placed()
    second = await bank.placed(("GAMIS-M", 2))
    line = await bank.reports(300_000)
    found = await bank.page(f"/lines/{line}/orders?search=212.000&order={first['id']}")
    assert (first["number"] in found, second["number"] in found) == (True, True)
    orders = [first["id"], second["id"]]

    question = (await bank.submit(f"/lines/{line}/orders", order=orders)).text
    asked = re.search(r'name="asked" value="(.*?)"', question)[1]
    await bank.does(line, "orders", order=orders, asked=asked, answer="part")

    assert "Rp24.000 less" in question
    assert await bank.state(second) == ("confirmed", 188_000, 24_000)
    assert (await bank.is_explained(line), await bank.holds("bank")) == (True, 300_000)


async def test_a_double_tap_books_one_expense_on_the_tapped_one_of_equal_lines(bank):
    lines = [await bank.reports(-17_000, "BIAYA ADM", ago=1) for _ in range(3)]

    taps = [bank.submit(f"/lines/{lines[1]}/expense", category="fees") for _ in range(2)]
    responses = await asyncio.gather(*taps)

    assert sorted(response.status_code for response in responses) == [204, 409]
    assert [await bank.is_explained(line) for line in lines] == [False, True, False]
    assert await bank.holds("bank") == -17_000
    await bank.does(lines[1], "undo")
    assert (await bank.is_explained(lines[1]), await bank.holds("bank")) == (False, 0)


async def test_a_line_is_refused_as_what_it_cannot_be(bank):
    cash = (await bank.account("cash"))["id"]
    incoming = await bank.reports(5_000)
    outgoing = await bank.reports(-7_000)

    for path, form in (
        (f"{incoming}/expense", {"category": "fees"}),
        (f"{outgoing}/income", {"note": "x"}),
        (f"{outgoing}/move", {"account": cash, "fee": "500"}),
        (f"{incoming}/move", {"account": (await bank.account("bank"))["id"]}),
    ):
        assert (await bank.submit(f"/lines/{path}", **form)).status_code == 422

    assert (await bank.submit(f"/lines/{incoming}/remove")).status_code == 409
    assert (await bank.holds("bank"), await bank.holds("cash")) == (0, 0)


async def test_a_qris_settlement_empties_the_qris_account_and_books_its_fee(bank):
    await bank.record(await bank.placed(), 112_000, method="qris")
    line = await bank.reports("111215.50", QRIS_SETTLEMENT)
    await bank.does(line, "undo")  # it has booked itself
    assert await bank.suggestion(line) == "From QRIS, fee Rp784"

    await bank.does(line, "move", account=(await bank.account("qris"))["id"], fee="784")
    assert (await bank.holds("qris"), await bank.holds("bank")) == (0, 111_216)

    await bank.does(line, "undo")
    assert (await bank.holds("qris"), await bank.holds("bank")) == (112_000, 0)


async def test_an_own_transfer_explains_the_lines_of_both_accounts(bank):
    savings = ACCOUNT | {"bank": "BRI", "number": "303030303"}
    settings = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT, savings]}
    await bank.must("PUT", "/payment-methods", settings)
    sent = await bank.reports(-500_000)
    arrived = await bank.reports(500_000, account_number=savings["number"], balance=None)
    other = (await bank.must("GET", f"/bank-lines/{arrived}"))["account_id"]
    assert await bank.suggestion(sent) == "To BRI 303030303"

    await bank.does(sent, "move", account=other)
    assert await bank.is_explained(arrived)

    await bank.does(sent, "undo")
    assert not await bank.is_explained(arrived)


async def test_all_that_a_courier_holds_is_suggested_as_its_payout(bank):
    order = await bank.sent()
    await bank.must("POST", f"/orders/{order['id']}/deliver", {})
    line = await bank.reports(112_000, "PENCAIRAN COD")
    assert (await bank.suggestion(line)).startswith("From ")

    await bank.does(line, "move", account=(await bank.account("courier"))["id"])
    assert (await bank.holds("courier"), await bank.holds("bank")) == (0, 112_000)
    assert await bank.state(order) == ("delivered", 112_000, 0)

    await bank.does(line, "undo")
    assert (await bank.holds("courier"), await bank.holds("bank")) == (112_000, 0)


async def test_reversing_an_entry_in_the_cash_book_frees_its_line(bank):
    line = await bank.reports(-17_000)
    await bank.does(line, "expense", category="fees")
    [link] = (await bank.must("GET", f"/bank-lines/{line}"))["links"]

    await bank.must("POST", f"/expenses/{link['entry_id']}/reverse", {})

    assert not await bank.is_explained(line)


async def test_a_transfer_entered_by_hand_counts_once_and_can_be_removed(bank):
    account = (await bank.account("bank"))["id"]
    for amount in ("150.000", "99.000", "45.000"):
        await bank.submit("/transfers", account=account, amount=amount, day=str(days_ago(1)))
    listed = (await bank.must("GET", "/bank-lines"))["data"]
    typed = {line["amount"]["amount"]: line["id"] for line in listed}
    assert "Entered by hand" in await bank.page()

    await bank.does(typed[45_000], "remove")
    await bank.does(typed[99_000], "income")
    reported = await bank.reports(150_000, ago=1)

    assert reported == typed[150_000]
    difference = await bank.difference()
    assert (difference["unexplained_lines"], difference["missing_entries"]) == (150_000, -99_000)
    assert difference["opening_balance"] == 2_450_000
    future = await bank.submit("/transfers", account=account, amount="5", day=str(days_ago(-2)))
    assert "day" in field_errors(future)
