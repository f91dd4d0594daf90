"""The bank's balance, ours, and the parts of the difference, by REST and on the page."""

from decimal import Decimal

from tests.support.bank.page import PAGE, days_ago
from tests.support.bank.page import bank as bank
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import HOSTILE, opened_dialogs
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT

OPENING = {"opening_balance": 2_450_000, "rounding": Decimal("0.35")}


def noon(days):
    return f"{days_ago(days)}T12:00:00+07:00"


async def test_the_parts_add_up_and_one_tap_sets_the_opening_balance(bank):
    account = (await bank.account("bank"))["id"]
    await bank.record(await bank.placed(), 112_000, paid_at=noon(3))
    forged = await bank.placed(("GAMIS-M", 2))
    await bank.record(forged, 212_000, paid_at=noon(2))
    await bank.record(await bank.placed(("GAMIS-M", 3)), 312_000)  # after the bank's last day
    await bank.reports(112_000, ago=3)
    interest = await bank.reports("1250.40", "BUNGA", ago=2)
    await bank.reports(-17_000, "BIAYA ADM", ago=1)

    assert await bank.difference() == OPENING | {
        "unexplained_lines": Decimal("-15749.60"),
        "missing_entries": -212_000,
    }
    missing = await bank.must("GET", f"/bank-comparisons/{account}/missing-entries")
    [entry] = missing["data"]
    assert (entry["label"], entry["amount"]) == (forged["number"], 212_000)
    assert forged["number"] in await bank.page("?show=missing")
    assert "Rp2.546.250,75" in await bank.page()

    await bank.does(interest, "income")
    for _ in range(2):
        assert (await bank.submit(f"/accounts/{account}/opening-balance")).status_code == 204

    assert await bank.difference() == {
        "unexplained_lines": -17_000,
        "missing_entries": -212_000,
        "rounding": Decimal("0.75"),
    }
    assert await bank.holds("bank") == 2_450_000 + 112_000 + 212_000 + 312_000 + 1_250


async def record_without_account(bank, order, amount, **more):
    """Record a transfer while the shop lists no account, and then list two."""
    await bank.must("PUT", "/payment-methods", {"methods": ["cash"], "bank_accounts": []})
    payment = await bank.record(order, amount, **more)
    accounts = [ACCOUNT, ACCOUNT | {"bank": "BRI", "number": "303030303"}]
    settings = {"methods": ["bank_transfer"], "bank_accounts": accounts}
    await bank.must("PUT", "/payment-methods", settings)
    return payment


async def test_the_page_says_whether_every_recorded_payment_has_arrived(bank):
    await bank.reports(-100_000, ago=3)
    await bank.reports(-50_000, ago=1)
    assert "Yes. The bank shows" in await bank.page()

    await record_without_account(bank, await bank.placed(), 112_000)
    page = await bank.page()
    assert ("Yes. The bank" in page, "not checked yet: 1." in page) == (False, True)

    forged = await bank.placed(("GAMIS-M", 2))
    await record_without_account(bank, forged, 212_000, paid_at=noon(2))
    page = await bank.page()
    assert ("does not show: 1." in page, forged["number"] in page) == (True, True)
    compared = await bank.compared()
    assert (compared["missing_receipt_count"], compared["later_receipt_count"]) == (1, 1)


async def test_a_transfer_with_a_line_of_its_amount_waits_to_be_matched(bank):
    await bank.reports(-100_000, ago=3)
    for _ in range(2):
        await bank.record(await bank.placed(), 112_000, paid_at=noon(2))
    await bank.reports(112_000, "RINA OKTAVIANI", ago=2)
    await bank.reports(-50_000, ago=1)
    page = await bank.page()
    assert ("does not show: 1." in page, "wait to be matched: 1." in page) == (True, True)

    await bank.reports(112_000, "FAJAR NUGROHO", ago=1)
    page = await bank.page()
    assert "wait to be matched: 2." in page
    assert ("does not show" in page, "Yes. The bank" in page) == (False, False)


async def test_an_entry_counts_on_its_lines_day_and_a_reversed_one_not_at_all(bank):
    mistake = await bank.placed(("GAMIS-M", 2))
    await bank.record(mistake, 212_000, paid_at=noon(2))
    await bank.must("POST", f"/orders/{mistake['id']}/reverse-payment", {"reason": "salah"})
    line = await bank.reports(112_000, ago=2)  # just after midnight, yesterday's would link itself

    receipt = await bank.record(await bank.placed(), 112_000)
    await bank.does(line, "link", entry=receipt["id"])

    assert await bank.difference() == OPENING
    assert (await bank.compared())["our_balance"] == rupiah(112_000)


async def test_days_without_a_statement_are_not_taken_for_the_opening_balance(bank):
    await bank.reports(50_000, ago=9)
    bank.next_line(70_000, ago=5)
    await bank.reports(-20_000, ago=1)

    assert await bank.difference() == OPENING | {
        "unexplained_lines": 30_000,
        "missing_lines": 70_000,
    }


async def test_lines_before_the_opening_day_or_after_the_balance_explain_nothing(bank):
    account = (await bank.account("bank"))["id"]
    await bank.reports(50_000, "OLD", ago=9)
    await bank.reports(-20_000, ago=3)
    later = await bank.reports(7_000, ago=1, balance=None)
    opening = {"amount": "2.500.000", "day": str(days_ago(5))}
    url = f"/console/money-accounts/{account}/opening-balance"
    await bank.api.http.post(url, data=opening, headers=bank.owner)
    expected = {"unexplained_lines": -20_000, "rounding": Decimal("0.35")}

    assert await bank.difference() == expected
    assert ("OLD" in await bank.page(), "OLD" in await bank.page("?show=all")) == (False, True)
    await bank.does(later, "income")
    assert await bank.difference() == expected


async def test_a_statement_is_compared_up_to_its_line_that_is_not_posted_yet(bank):
    statement = f"""No. Rekening,=,'{ACCOUNT["number"]}

Tanggal,Keterangan,Cabang,Jumlah,,Saldo
'{days_ago(2):%d/%m/%Y},BIAYA ADM,'0000,17000.00,DB,2433000.35
'PEND,TRSF E-BANKING CR SARI,'0000,97512.00,CR,2530512.35
"""
    url = f"/v1/crm/tenants/{bank.shop.id}/bank-lines/import"

    response = await bank.api.http.post(url, content=statement, headers=bank.api.key)

    assert response.is_success, response.text
    assert await bank.difference() == OPENING | {"unexplained_lines": 80_512}
    assert "Not posted yet" in await bank.page()


async def test_entries_that_name_no_account_count_in_that_of_their_lines(bank):
    payment = await record_without_account(bank, await bank.placed(), 112_000)
    await record_without_account(bank, await bank.placed(("GAMIS-M", 2)), 212_000)
    await bank.post(f"/payments/{payment['id']}/refund", amount=rupiah(20_000))
    rent = {"amount": 30_000, "category": "rent", "method": "bank_transfer"}
    await bank.must("POST", "/expenses", rent)

    async def store_daily_sums():
        await bank.must("GET", "/reports/sales")

    async def without_account():
        return (await bank.must("GET", "/money-accounts"))["without_account"]["amount"]

    await store_daily_sums()
    receipt, _, _ = [await bank.reports(amount) for amount in (112_000, -20_000, -30_000)]

    assert await bank.difference() == OPENING
    assert (await bank.holds("bank"), await without_account()) == (62_000, 212_000)

    await store_daily_sums()
    await bank.does(receipt, "undo")

    assert await bank.difference() == OPENING | {"unexplained_lines": 112_000}
    assert (await bank.holds("bank"), await without_account()) == (-50_000, 324_000)


async def test_a_bank_that_gave_no_balance_is_said_so(bank):
    account = (await bank.account("bank"))["id"]
    assert "Upload a statement" in await bank.page()

    await bank.reports(50_000, balance=None)

    compared = await bank.compared()
    assert (compared["bank_balance"], compared["difference"]) == (None, None)
    assert compared["unexplained_line_count"] == 1
    assert "The bank gave no balance" in await bank.page()
    refused = await bank.ask("POST", f"/bank-comparisons/{account}/opening-balance")
    is_problem(refused, 409, "no_bank_balance")


async def test_a_long_list_has_pages_and_the_banks_text_stays_text(bank):
    lines = [bank.next_line((-1) ** n * (1_000 + n), HOSTILE) for n in range(21)]
    await bank.must("POST", "/bank-lines", {"lines": lines})

    first = await bank.page()
    last = (await bank.must("GET", "/bank-lines?limit=1"))["data"][0]["id"]

    assert (first.count('<li id="line-'), "Next page" in first) == (20, True)
    for line in (last, await bank.reports(-5_000, HOSTILE)):
        assert "Sudah tercatat" in await opened_dialogs(
            bank.api.http, f"{PAGE}?line={line}", bank.owner
        )


async def test_only_those_with_the_scope_read_or_change_it(bank, http, agent, gateway_db, shop):
    account = (await bank.account("bank"))["id"]
    line = await bank.reports(50_000)
    reader = await a_key(gateway_db, shop, "bank:read")
    recorder = await a_key(gateway_db, shop, "payments:record", "reports:read")

    assert (await bank.ask("GET", "/bank-comparisons", headers=reader)).status_code == 200
    is_problem(await bank.ask("GET", "/bank-comparisons", headers=recorder), 403, "scope_missing")
    for key in (reader, recorder):
        path = f"/bank-comparisons/{account}/opening-balance"
        is_problem(await bank.ask("POST", path, headers=key), 403, "scope_missing")
    assert (await http.get(PAGE, headers=agent)).status_code == 403
    assert (await http.post(f"{PAGE}/lines/{line}/income", headers=agent)).status_code == 403
    assert await bank.holds("bank") == 0


async def test_a_transfer_stays_missing_when_only_an_older_statement_has_balances(bank):
    older = bank.next_line(-10_000, ago=9)
    await bank.reports(-100_000, ago=3, balance=None)
    await bank.reports(-50_000, ago=1, balance=None)
    forged = await bank.placed()
    await bank.record(forged, 112_000, paid_at=noon(2))

    await bank.must("POST", "/bank-lines", {"lines": [older]})

    compared = await bank.compared()
    assert (compared["missing_receipt_count"], compared["later_receipt_count"]) == (1, 0)
    assert forged["number"] in await bank.page()
    assert await bank.difference() == OPENING | {"unexplained_lines": -10_000}
