"""Deciding a large order, and answering whether an order was paid, in the console and over REST."""

import json
from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.application.services.orders.transitions import confirm_order
from commerce_agent.domain.value_objects.pricing import StaffCredit
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.work import lines_of

QUESTION = "Were these orders paid?"
SETTINGS = "/console/settings/payment-methods"


async def home(http, member):
    return lines_of(await text_of(http, "/console/home", member))


async def test_the_limit_is_suggested_saved_and_does_not_hold_staff(http, work, owner):
    assert "we suggest" in await text_of(http, SETTINGS, owner)
    form = {"methods": "cash", "deposit_scope": "all"}

    await http.post(f"{SETTINGS}/upload", data=form | {"approval_above": "1000"}, headers=owner)

    assert (await work.must("PUT", "/deposit-settings", {}))["approval_above"] == 1000
    assert (await work.placed(method="cash"))["status"] == "confirmed"
    await http.post(f"{SETTINGS}/upload", data=form, headers=owner)
    assert (await work.must("GET", "/deposit-settings"))["approval_above"] is None


@pytest.mark.parametrize(
    ("action", "status"),
    [pytest.param("approve", "confirmed", marks=pytest.mark.quick), ("decline", "draft")],
)
async def test_an_approval_is_one_item_until_it_is_decided(http, work, owner, action, status):
    order, chat = await work.approval()
    then = order.created_at - timedelta(minutes=11)
    await work.db.execute("UPDATE orders SET created_at = $2 WHERE id = $1", order.id, then)
    await work.db.execute("UPDATE conversations SET agreed_at = $2 WHERE id = $1", chat.id, then)
    assert await home(http, owner) == {"Large orders to approve": 1}
    assert "Accept the order" in await text_of(http, f"/console/inbox/{chat.id}", owner)
    assert (await work.must("GET", f"/orders/{order.id}"))["awaits_approval"]
    url = f"/console/orders/{order.id}/decisions/approval/{action}"
    stale = await http.post(url, data={"version": 1}, headers=owner)
    assert stale.status_code in (409, 412)

    decided = await work.must("POST", f"/orders/{order.id}/{action}")

    assert (decided["status"], decided["awaits_approval"]) == (status, False)
    assert set(await home(http, owner)) <= {"Orders for pick-up"}


async def test_an_approval_or_a_return_keeps_a_contact_from_becoming_private(http, work, owner):
    basket, _ = await work.approval()
    requested = await work.return_request()
    delivered = await work.must("POST", f"/orders/{requested.order_id}/deliver", {})

    for customer in (basket.customer_id, delivered["customer_id"]):
        url = f"/console/customers/{customer}/ai-mode"
        refused = await http.post(url, data={"ai_mode": "private"}, headers=owner)
        assert refused.json()["code"] == "contact_has_open_order"

    assert (await work.must("GET", f"/orders/{basket.id}"))["awaits_approval"]


@pytest.mark.parametrize("on_credit", [True, False])
async def test_an_agent_approves_cash_but_not_credit(http, work, agent, on_credit):
    basket, _ = await work.approval()
    if on_credit:
        async with work.uow(work.shop.id) as uow:
            basket = await uow.orders.get(basket.id)
            pay_on = basket.created_at.date() + timedelta(days=3)
            credit = StaffCredit(pay_on=pay_on, max_subtotal=1, actor="Ani")
            basket.adjustments = replace(basket.adjustments, credit=credit)
            await uow.commit()
    form = {"version": (await work.must("GET", f"/orders/{basket.id}"))["version"]}

    url = f"/console/orders/{basket.id}/decisions/approval/approve"
    tap = await http.post(url, data=form, headers=agent)

    assert (tap.status_code == 403, tap.is_success) == (on_credit, not on_credit)


async def test_a_contacts_dialog_links_the_number_that_bars_the_demo_model(http, work, owner):
    dialog = f"/console/customers/{await work.customer()}/ai-mode"
    number = f"/console/settings/numbers/{work.shop.channel_id}"
    await work.db.execute(
        "UPDATE channels SET kind = 'waha', base_url = 'http://waha.invalid', ai_mode = 'assist'"
        " WHERE id = $1",
        work.shop.channel_id,
    )
    assert f"{number}#mode" in await text_of(http, dialog, owner)

    form = {"ai_mode": "assist", "allows_demo_model": True}
    await http.post(f"{number}/mode", data=form, headers=owner)

    assert number not in await text_of(http, dialog, owner)


async def test_a_proof_a_transfer_or_a_proposal_stands_for_the_question(http, work, owner):
    await work.proof(await work.payment_question())
    await work.payment_question((await work.transfer())[0])
    order = await work.payment_question()
    chat = await work.chat(order)
    assert (await home(http, owner))[QUESTION] == 1

    await work.db.execute(
        "INSERT INTO proposals (tenant_id, id, conversation_id, kind, status, content, quoted_ids)"
        " VALUES ($1, $2, $2, 'payment', 'open', $3, '{}')",
        *(work.shop.id, chat.id, json.dumps({"order_id": order["id"]})),
    )

    assert QUESTION not in await home(http, owner)


async def test_only_a_members_reply_counts_as_written_by_staff(http, work, shop):
    chat = await work.chat()
    member, _ = await console_member(work.db, shop)
    has_written = "SELECT staff_wrote_at IS NOT NULL FROM conversations WHERE id = $1"

    await work.people.send_as_staff(shop.id, chat.id, "Resi menyusul", actor="ERP")
    assert not await work.db.fetchval(has_written, chat.id)
    await work.people.send_as_staff(shop.id, chat.id, "Lunas", actor="Ani", member_id=member)
    assert await work.db.fetchval(has_written, chat.id)


async def test_paid_is_recorded_once_and_only_with_the_right(http, work, owner, agent):
    order = await work.must("GET", f"/orders/{(await work.payment_question())['id']}")
    url = f"/console/orders/{order['id']}/decisions/payment_question/approve"
    form = {"method": "cash", "version": order["version"]}

    taps = [await http.post(url, data=form, headers=who) for who in (agent, owner, owner)]

    assert [tap.is_success for tap in taps] == [False, True, False]
    assert (await work.must("GET", f"/orders/{order['id']}"))["status"] == "paid"


@pytest.mark.parametrize("is_approved", [True, False])
async def test_only_an_approval_extends_credit_to_a_larger_basket(work, is_approved):
    basket, _ = await work.approval()
    async with work.uow(work.shop.id) as uow:
        at = await uow.now()
        order = await uow.orders.get(basket.id)
        credit = StaffCredit(pay_on=at.date() + timedelta(days=3), max_subtotal=1, actor="Ani")
        order.adjustments = replace(order.adjustments, credit=credit)
        order.shown = order.recap
        if is_approved:
            order.approve(actor="Ani", at=at)
        await confirm_order(uow, order, order.recap, at=at)

    assert order.collect_later is is_approved


async def test_the_page_explains_a_reservation_past_its_deadline(http, work, owner):
    order_id = (await work.placed(method="bank_transfer"))["id"]
    page = f"/console/orders/{order_id}"
    assert "reserved until" in await text_of(http, page, owner)

    await work.db.execute("UPDATE orders SET expires_at = confirmed_at WHERE id = $1", order_id)

    assert "stay reserved past the deadline" in await text_of(http, page, owner)
