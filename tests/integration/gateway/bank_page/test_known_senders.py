"""A sender who has paid for a customer before leads to her debts, and decides nothing."""

import re
from urllib.parse import parse_qs, urlsplit

from tests.support.bank.page import bank as bank
from tests.support.bank.page import dues, first_choice
from tests.support.gateway.console import owner as owner
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import packing_api as packing_api

JOKO = "TRSF E-BANKING CR JOKO SUSILO"
HOUSEHOLD = "TRSF E-BANKING CR BAMBANG SUTOPO belanja"


async def regular(bank, *amounts):
    """Link a line from JOKO SUSILO to a customer of another name, and return his new debts."""
    order = await bank.placed(name="Pak Joko Warteg")
    await bank.record(order, 112_000)
    assert await bank.is_explained(await bank.reports(112_000, JOKO))
    path = f"/customers/{order['customer_id']}/opening-balances"
    return [await bank.must("POST", path, {"amount": rupiah(amount)}) for amount in amounts]


async def ticks(bank):
    """Return whether each line under "The rest is not the shop's" starts ticked."""
    account = await bank.account("bank")
    dialog = await bank.page(f"/private?account={account['id']}")
    boxes = re.findall(r'name="line" value="(.*?)"([^>]*)>', dialog)
    return {line: "checked" in attributes for line, attributes in boxes}


async def test_his_instalment_is_offered_for_his_oldest_debts(bank):
    debts = await regular(bank, 135_500, 189_000)
    household = await bank.reports(500_000, HOUSEHOLD)
    assert not await bank.is_on_home()

    line = await bank.reports(200_000, JOKO)

    assert await ticks(bank) == {household: True}
    assert await bank.is_on_home()
    assert await dues(bank, debts) == [135_500, 189_000]
    choices = await bank.page(await bank.first_button(line))
    assert "Towards the debt of Pak Joko Warteg" in choices
    assert "This sender has paid for this customer before." in choices
    assert "Only the amount fits" not in choices
    assert "The line has this customer" not in choices

    address = await first_choice(bank, line)
    await bank.does(line, "orders", **parse_qs(urlsplit(address).query))
    assert await dues(bank, debts) == [0, 124_500]


async def test_his_credit_starts_unticked_although_he_owes_nothing(bank):
    await regular(bank)
    credit = await bank.reports(200_000, JOKO)
    debit = await bank.reports(-200_000, JOKO)

    assert await ticks(bank) == {credit: False, debit: True}

    await bank.submit("/private", line=[credit])
    assert await ticks(bank) == {debit: True}


async def test_his_instalment_is_still_linked_when_staff_record_it(bank):
    [debt] = await regular(bank, 324_500)
    body = {"method": "bank_transfer", "amount": 200_000, "allow_partial": True}
    line = await bank.reports(200_000, JOKO)

    await bank.must("POST", f"/orders/{debt['id']}/record-payment", body)

    assert await bank.is_explained(line)
    assert await dues(bank, [debt]) == [124_500]


async def test_his_receipt_that_waits_for_a_choice_hides_his_debts(bank):
    [debt] = await regular(bank, 324_500)
    rival = await bank.must("POST", "/customers", {"name": "Budi"})
    path = f"/customers/{rival['id']}/opening-balances"
    await bank.must("POST", path, {"amount": rupiah(200_000)})
    body = {"method": "bank_transfer", "amount": 200_000, "allow_partial": True}
    await bank.must("POST", f"/orders/{debt['id']}/record-payment", body)

    line = await bank.reports(200_000, JOKO)

    assert not await bank.is_explained(line)
    choices = await bank.page(f"/lines/{line}/candidates")
    assert "Rp200.000 is already recorded." in choices
    assert "Towards the debt" not in choices


async def test_older_or_outgoing_money_is_no_instalment(bank):
    await regular(bank, 324_500)

    for amount, ago in [(50_000, 2), (-50_000, 0)]:
        line = await bank.reports(amount, JOKO, ago=ago)

        assert (await bank.first_button(line)).endswith("/private"), amount
