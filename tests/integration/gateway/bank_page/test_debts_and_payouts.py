"""Lines whose amount fits nothing: a regular's instalment, and a payout less its fee."""

import asyncio
from urllib.parse import parse_qs, urlsplit

from tests.support.bank.page import bank as bank
from tests.support.bank.page import dues, first_choice
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.returns import idr


async def debts_of(bank, name, *amounts):
    customer = await bank.must("POST", "/customers", {"name": name})
    path = f"/customers/{customer['id']}/opening-balances"
    return [await bank.must("POST", path, {"amount": idr(amount)}) for amount in amounts]


async def delivered(bank):
    parcel = await bank.sent()
    return await bank.must("POST", f"/orders/{parcel['id']}/deliver", {})


async def record_payout(bank, parcel, fee=0):
    account = await bank.account("bank")
    payout = {"account_id": account["id"], "parcels": [parcel["number"]]}
    await bank.must("POST", "/courier-payouts", payout | {"amount": 112_000 - fee, "fee": fee})


async def test_a_named_instalment_is_offered_for_the_oldest_debts(bank):
    debts = await debts_of(bank, "Pak Dedi", 300_000, 72_000, 15_000)
    await debts_of(bank, "Rina", 320_000)
    line = await bank.reports(320_000, "TRSF E-BANKING CR DEDI KURNIA")

    address = await first_choice(bank, line)
    assert 'name="in_turn"' in await bank.page(address)
    await bank.does(line, "orders", **parse_qs(urlsplit(address).query))

    assert await dues(bank, debts) == [0, 52_000, 15_000]
    assert await bank.holds("bank") == 320_000


async def test_other_money_is_no_instalment(bank):
    await debts_of(bank, "Pak Dedi", 300_000)

    cases = [(50_000, "CR PAK RT", 0), (50_000, "CR DEDI", 2), (-50_000, "DEDI", 0)]
    for amount, text, ago in cases:
        line = await bank.reports(amount, text, ago=ago)
        assert (await bank.first_button(line)).endswith("/private"), (amount, text, ago)


async def test_ticked_debts_are_paid_oldest_first_and_named_in_her_history(bank):
    old, new = await debts_of(bank, "Dedi", 300_000, 72_000)

    await bank.does(
        await bank.reports(320_000), "orders", order=[new["id"], old["id"]], in_turn=True
    )

    assert await dues(bank, [old, new]) == [0, 52_000]
    history = (await bank.must("GET", f"/customers/{old['customer_id']}/timeline"))["data"]
    paid = {row["number"]: row["amount"] for row in history if row["kind"] == "payment"}
    assert paid == {old["number"]: idr(300_000), new["number"]: idr(20_000)}


async def test_payouts_recorded_without_their_fee_are_corrected_once(bank):
    unpaid, *parcels = [await delivered(bank) for _ in range(3)]
    for parcel in parcels:
        await record_payout(bank, parcel)
    line = await bank.reports(2 * 108_640, "PENCAIRAN COD")
    button = await first_choice(bank, line)

    taps = await asyncio.gather(bank.submit(button), bank.submit(button))

    assert sorted(tap.status_code for tap in taps) == [204, 409]
    assert (await bank.holds("bank"), await bank.holds("courier")) == (2 * 108_640, 112_000)
    assert await dues(bank, [unpaid, *parcels]) == [112_000, 0, 0]
    assert await bank.is_explained(line)


async def test_a_payout_that_has_its_fee_is_not_offered_for_a_smaller_line(bank):
    await delivered(bank)
    await record_payout(bank, await delivered(bank), fee=3_360)

    line = await bank.reports(100_000, "PENCAIRAN COD")

    assert "/courier-payouts/new" in await bank.first_button(line)


async def test_a_recorded_payout_without_a_line_has_not_arrived(bank):
    await bank.reports(-5_000, ago=1)
    await record_payout(bank, await delivered(bank), fee=3_360)
    await bank.reports(-7_000)

    assert (await bank.compared())["missing_receipt_count"] == 1
    assert "Rp108.640" in (await bank.page()).partition('class="bank-actions"')[0]
