"""The household's money on the shop's account."""

import re
from unittest.mock import patch

import pytest

from commerce_agent.application.services.bank_lines.matching import private_lines, service
from shared.kernel.ids import new_id
from tests.support.bank.page import PAGE, QRIS_SETTLEMENT, days_ago
from tests.support.bank.page import bank as bank
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import field_errors
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api


async def shown(bank, query=""):
    return re.findall(r'<li id="line-(.*?)"', await bank.page(query))


async def listed(bank, rest):
    return {line["id"] for line in (await bank.must("GET", f"/bank-lines{rest}"))["data"]}


async def offered(bank):
    account = await bank.account("bank")
    dialog = await bank.page(f"/private?account={account['id']}")
    return set(re.findall(r'name="line" value="(.*?)"', dialog))


@pytest.mark.quick
async def test_one_tap_marks_a_line_and_changes_no_profit_and_no_account(bank):
    account = await bank.account("bank")
    withdrawal = await bank.reports(-100_000, "TARIKAN ATM")
    gift = await bank.reports(1_000_000, "DARI SUAMI")
    await bank.submit(f"/accounts/{account['id']}/opening-balance")
    before = await bank.difference()

    for line in (withdrawal, gift, gift):
        await bank.does(line, "private")

    assert await shown(bank) == []
    assert set(await shown(bank, "?show=private")) == {withdrawal, gift}
    assert await bank.figures("gross-profit", "net_profit") == (0,)
    assert (await bank.holds("bank"), await bank.holds("cash")) == (2_450_000, 0)
    assert await bank.difference() == before
    assert (await bank.compared())["private_lines"] == rupiah(900_000)
    page = await bank.page()
    assert "Matches" in page
    parts = re.findall(r'data-part="(\w+)">\s*<span class="money">(.*?)<', page)
    assert parts == [("private_lines", "+Rp900.000"), ("rounding", "+Rp0,35"), ("total", "Rp0")]

    await bank.must("POST", f"/bank-lines/{gift}/undo", {})
    assert await shown(bank) == [gift]
    assert "Matches" not in await bank.page()


async def test_the_rest_is_marked_as_far_as_it_was_seen_and_still_fits_nothing(bank):
    await bank.placed()
    await bank.reports(112_000)
    await bank.reports("111215.50", QRIS_SETTLEMENT)
    spent, gift, booked, ordered = [
        await bank.reports(amount) for amount in (-50_000, 1_000_000, -17_000, 212_000)
    ]
    seen = await offered(bank)
    assert seen == {spent, gift, booked, ordered}
    await bank.reports(70_000)
    await bank.does(booked, "expense", category="fees")
    await bank.placed(("GAMIS-M", 2))

    undo = (await bank.submit("/private", line=list(seen))).headers["x-undo"]
    assert await listed(bank, "?is_private=true") == {spent, gift}

    await bank.api.http.post(undo, headers=bank.owner)
    assert await listed(bank, "?is_private=true") == set()
    assert "line" in field_errors(await bank.submit("/private"))


async def test_a_credit_returns_for_a_new_order_but_not_for_a_rejected_one(bank):
    await bank.placed()
    line = await bank.reports(112_000)
    assert await bank.is_on_home()
    await bank.does(line, "private")
    assert (await shown(bank), await bank.is_on_home()) == ([], False)

    await bank.run_tasks()
    order = await bank.placed()
    await bank.run_tasks()
    assert (await shown(bank), await bank.is_on_home()) == ([line], True)
    assert await listed(bank, "/returned") == {line}
    assert await offered(bank) == set()

    await bank.does(line, f"accept?candidate={order['id']}")
    assert await listed(bank, "?is_private=true") == set()
    await bank.does(line, "undo")
    assert await listed(bank, "/returned") == {line}


async def test_a_credit_does_not_return_for_the_receipt_of_a_rejected_order(bank):
    order = await bank.placed()
    await bank.does(await bank.reports(112_000), "private")

    await bank.record(order, 112_000)

    assert (await shown(bank), await bank.is_on_home()) == ([], False)


async def test_all_pages_of_private_lines_share_one_search(bank, monkeypatch):
    monkeypatch.setattr(private_lines, "MAX_PAGE_SIZE", 1)
    for amount in (5_000, 6_000, 7_000):
        await bank.does(await bank.reports(amount), "private")

    with patch.object(service, "find_candidates", wraps=service.find_candidates) as search:
        await listed(bank, "/returned")

    assert len(search.call_args_list[0].args[1]) == 3


async def test_a_later_sale_of_the_same_amount_brings_no_old_credit_back(bank):
    await bank.does(await bank.reports(112_000, ago=6), "private")

    order = await bank.placed()
    assert await shown(bank) == []
    await bank.record(order, 112_000)
    assert await shown(bank) == []


async def test_no_entry_takes_a_private_line_without_a_person(bank):
    body = {"lines": [bank.next_line(112_000), bank.next_line(-150_000)]}
    lines = {line["id"] for line in (await bank.must("POST", "/bank-lines", body))["lines"]}
    for line in lines:
        await bank.does(line, "private")

    await bank.record(await bank.placed(), 112_000)
    rent = {"amount": 150_000, "category": "rent", "method": "bank_transfer"}
    await bank.must("POST", "/expenses", rent)
    await bank.must("POST", "/bank-lines", body)

    assert await listed(bank, "?is_explained=true") == set()
    assert set(await shown(bank)) == lines
    for line in lines:
        await bank.does(line, "private")
    assert await shown(bank) == []


async def test_a_credit_returns_for_a_sale_that_is_recorded_afterwards(bank):
    line = await bank.reports(112_000, ago=1)
    await bank.does(line, "private")
    await bank.record(await bank.placed(), 112_000, paid_at=f"{days_ago(1)}T12:00:00+07:00")

    assert await shown(bank) == [line]


async def test_marking_needs_the_right_and_an_unexplained_line(bank, http, agent, gateway_db, shop):
    booked, first, second = [await bank.reports(amount) for amount in (5_000, 6_000, 7_000)]
    await bank.does(booked, "income")
    reader = await a_key(gateway_db, shop, "bank:read")
    both = {"line_ids": [booked, first]}

    for path in (f"/bank-lines/{first}/private", "/bank-lines/private"):
        is_problem(await bank.ask("POST", path, both, reader), 403, "scope_missing")
    for path in (f"/lines/{first}/private", "/private", "/private/undo"):
        assert (await http.post(PAGE + path, headers=agent)).status_code == 403
    is_problem(await bank.ask("POST", f"/bank-lines/{booked}/private"), 409, "bank_line_explained")
    unknown = {"line_ids": [first, str(new_id())]}
    is_problem(await bank.ask("POST", "/bank-lines/private", unknown), 404, "bank_line_not_found")
    assert await listed(bank, "?is_private=true") == set()

    assert await bank.must("POST", "/bank-lines/private", both) == {"line_ids": [first]}
    marked = await bank.must("POST", f"/bank-lines/{second}/private", {})
    assert (marked["is_private"], marked["is_explained"]) == (True, False)
