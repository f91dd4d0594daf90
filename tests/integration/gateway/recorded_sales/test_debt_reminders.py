"""The list of who owes offers a reminder that names the goods, and that staff can change."""

import re
from datetime import timedelta
from html import unescape
from uuid import UUID

import pytest

from commerce_agent.domain.entities.proposals.content import PaymentBasis, ProposedPayment
from commerce_agent.domain.services.customer_texts.delivery import date_text
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.corrections import rupiah
from tests.support.money.debts import hidden


def address(stall):
    return f"/console/customers/{stall.customer}/reminder"


def text_in(dialog):
    return unescape(re.search(r"<textarea[^>]*>(.*?)</textarea>", dialog, re.DOTALL)[1])


async def send(http, stall, member, owed=100_000, text="Halo"):
    return await http.post(address(stall), data={"owed": owed, "text": text}, headers=member)


@pytest.mark.quick
async def test_she_changes_and_sends_one_reminder_for_all_debts(http, stall, owner):
    now = await stall.move_to_hour(12)
    promised = now + timedelta(days=3)
    await stall.pay(await stall.recorded(stall.dress(2), on_credit=True, pay_by=promised), 50_000)
    await stall.recorded()
    old_debt = {"amount": rupiah(30_000)}
    await stall.must("POST", f"/customers/{stall.customer}/opening-balances", old_debt)
    await stall.db.execute("UPDATE conversations SET is_assisted = true WHERE id = $1", stall.chat)
    assert address(stall) in await text_of(http, "/console/payments?tab=owed", owner)

    dialog = await text_of(http, address(stall), owner)

    text = text_in(dialog)
    today = date_text(now, "id")
    assert text.startswith("Halo Sari, ")
    assert "- Bon sebelumnya: Rp30.000" in text
    assert f"- 2 × Gamis M ({today}): sisa Rp150.000\n" in text
    assert f"- 1 × Gamis M ({today}): Rp100.000\nTotal: *Rp280.000*" in text
    assert "a.n." in text
    assert await stall.news() == []

    changed = text.replace("Sari", "Teh Sari")
    assert (await send(http, stall, owner, hidden(dialog)["owed"], changed)).status_code == 204
    assert await stall.news() == [changed]


@pytest.mark.parametrize(
    ("change", "reason", "has_text"),
    [
        ("UPDATE customers SET opted_out = true", "asked for no more messages", False),
        ("UPDATE customers SET blocked = true", "you have blocked", False),
        ("UPDATE customers SET ai_mode = 'private', private_since = now()", "private", True),
        ("UPDATE channels SET active = false", "not connected", True),
    ],
)
async def test_it_says_why_it_cannot_be_sent(http, stall, owner, change, reason, has_text):
    await stall.recorded()
    phone = "UPDATE customers SET phone = '+6281234567890' WHERE id = $1"
    await stall.db.execute(phone, stall.customer)
    await stall.db.execute(f"{change} WHERE tenant_id = $1", stall.shop.id)

    dialog = await text_of(http, address(stall), owner)

    assert reason in dialog
    assert "Send the reminder" not in dialog
    assert ("https://wa.me/6281234567890?text=Halo%20Sari" in dialog) is has_text
    assert reason in (await send(http, stall, owner)).text
    assert await stall.news() == []


async def test_a_customer_without_a_chat_or_a_number_gets_a_text_to_copy(http, stall, owner):
    stall.customer = UUID((await stall.must("POST", "/customers", {"name": "Tika"}))["id"])
    await stall.recorded()

    dialog = await text_of(http, address(stall), owner)

    assert "has no chat" in dialog
    assert "Copy it" in dialog
    assert text_in(dialog).startswith("Halo Tika, ")


async def test_metas_closed_window_is_named(http, stall, owner, shop):
    await stall.recorded()
    cloud = """UPDATE channels SET kind = 'whatsapp_cloud', business_account_id = '1',
               api_key_ciphertext = 'x', verify_token_ciphertext = 'x' WHERE tenant_id = $1"""
    await stall.db.execute(cloud, shop.id)
    old = "UPDATE messages SET sent_at = now() - interval '2 days' WHERE conversation_id = $1"
    await stall.db.execute(old, stall.chat)

    assert "last 24 hours" in await text_of(http, address(stall), owner)


async def test_a_stale_empty_or_unauthorised_reminder_is_not_sent(http, stall, owner, shop):
    sale = await stall.recorded()
    _, packer = await console_member(stall.db, shop, "agent", preset="packing")

    assert (await send(http, stall, packer)).status_code == 403
    assert (await send(http, stall, owner, text="  ")).status_code == 422
    await stall.pay(sale, 40_000)
    assert "has changed" in (await send(http, stall, owner)).text
    await stall.pay(sale, 60_000)
    assert "no debt" in (await send(http, stall, owner, 60_000)).text
    assert await stall.news() == []


@pytest.mark.parametrize("has_card", [True, False])
async def test_it_warns_of_a_chat_that_may_hold_her_payment(http, stall, owner, has_card):
    sale = await stall.recorded()
    await stall.propose(stall.sale())
    assert "Look at the chat first" not in await text_of(http, address(stall), owner)

    if has_card:
        paid = ProposedPayment(
            order_id=UUID(sale["id"]),
            amount=Money(100_000, "IDR"),
            method=ManualMethod.CASH,
            basis=PaymentBasis.STAFF,
            paid_at=utc_now(),
            paid_before=Money(0, "IDR"),
        )
        await stall.propose(paid)
    else:
        unread = "UPDATE conversations SET reading_due_at = now() + '1 hour' WHERE id = $1"
        await stall.db.execute(unread, stall.chat)

    assert "Look at the chat first" in await text_of(http, address(stall), owner)
