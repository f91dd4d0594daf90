"""A recent credit that may pay an order is open work for those who read the bank."""

import re
from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.work import lines_of

TRANSFERS = "Transfers to confirm"
PROOFS = "Payments to check"


@pytest.fixture
def home(http, owner):
    async def lines(member=owner):
        return lines_of(await text_of(http, "/console/home", member))

    return lines


async def test_it_is_work_for_the_owner_while_an_order_fits(work, home, shop):
    _, agent = await console_member(work.db, shop, "agent")
    order, _ = await work.transfer()
    assert (await home(), await home(agent)) == ({TRANSFERS: 1}, {})
    events = "SELECT 1 FROM domain_events WHERE tenant_id = $1 AND name = 'bank_line.unmatched'"
    assert len(await work.db.fetch(events, shop.id)) == 1

    await work.must("POST", f"/orders/{order['id']}/cancel", {})

    assert await home() == {}


async def test_old_dismissed_and_marked_lines_are_no_work(work, home):
    await work.transfer(booked_at=(utc_now() - timedelta(days=30)).isoformat())
    await work.transfer(text="KR OTOMATIS MID : 01 QR : 112000.00")
    _, line = await work.transfer()

    await work.must("POST", f"/bank-lines/{line['id']}/dismiss", {})

    assert await home() == {}


async def test_with_a_proof_its_approval_shows_the_line_to_those_who_may(
    http, work, home, owner, shop
):
    _, cashier = await console_member(work.db, shop, "agent", preset="cashier")
    order, _ = await work.transfer(text="<b>SARI</b>")
    await work.proof(order)
    dialog = f"/console/orders/{order['id']}/approve-proof"

    assert await home() == {PROOFS: 1}
    shown = await text_of(http, dialog, owner)
    assert "Your bank shows" in shown
    assert "&lt;b&gt;SARI" in shown
    assert "Your bank shows" not in await text_of(http, dialog, cashier)


async def test_a_proofs_dialog_takes_the_amount_that_came(http, work, owner):
    await work.transfer(amount=5_000)
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT], "unique_amount": True}
    await work.must("PUT", "/payment-methods", methods)
    order = await work.placed(("GAMIS-M", 1))
    await work.proof(order)
    url = f"/console/orders/{order['id']}/approve-proof"
    assert "No bank line fits" in await text_of(http, url, owner)
    _, line = await work.transfer(amount=100_000)

    dialog = await text_of(http, url, owner)
    form = dict(re.findall(r'name="(amount|paid_at)"[^>]*value="([^"]*)"', dialog))
    assert order["total"]["amount"] > 100_000
    assert form["amount"] == "100.000"
    assert (await http.post(url, data=form, headers=owner)).is_success

    assert (await work.must("GET", f"/orders/{order['id']}"))["status"] == "paid"
    assert (await work.must("GET", f"/bank-lines/{line['id']}"))["links"]


async def test_a_proofs_dialog_takes_no_amount_that_may_be_another_customers(http, work, owner):
    methods = {"methods": ["bank_transfer"], "bank_accounts": [ACCOUNT], "unique_amount": True}
    await work.must("PUT", "/payment-methods", methods)
    order = await work.placed(("GAMIS-M", 1))
    await work.placed(("GAMIS-M", 1))
    await work.proof(order)
    await work.transfer(amount=100_000)

    dialog = await text_of(http, f"/console/orders/{order['id']}/approve-proof", owner)

    assert "Your bank shows Rp100.000" in dialog
    assert 'value="100.000"' not in dialog
