"""A message that fails is sent again, or its chat needs a person."""

import time

import pytest

from ai_platform.audit.audit import audit_database
from commerce_agent.application.tasks import CLOCK_TASK
from tests.support.fakes.meta_webhooks import change, message, status, text

TEMPORARY = 131000
FINAL = 131053


async def report(shop, message, name="failed", error=None):
    send_id = message.json["biz_opaque_callback_data"]
    await shop.post(change(statuses=[status(message.id, name, send_id=send_id, error=error)]))


async def run_for(shop, seconds):
    await shop.db.jump(seconds)
    await shop.send_all()


async def needing_person(shop):
    """Return the reasons of each chat in the view, once the audit has agreed."""
    async with shop.db.admin() as connection:
        assert await audit_database(connection) == []
    path = f"/v1/crm/tenants/{shop.chat_env.tenant}/conversations?view=needs_person"
    return [chat["attention"] for chat in (await shop.api("GET", path)).json()["data"]]


async def act(shop, method, action="", **body):
    chat = await shop.db.fetchval("SELECT id FROM conversations")
    path = f"/v1/crm/tenants/{shop.chat_env.tenant}/conversations/{chat}{action}"
    response = await shop.api(method, path, json=body)
    assert response.is_success, response.text
    return response.json()


async def events(shop, name):
    return await shop.chat_env.count("domain_events", f"name = 'conversation.{name}'")


async def test_a_temporary_failure_is_sent_twice_more_and_then_needs_a_person(shop):
    [reply] = await shop.chat(text("halo"))
    for attempt in (1, 2):
        await report(shop, shop.meta.sent[-1], error=TEMPORARY)
        await run_for(shop, 15 * attempt)
        assert shop.meta.texts() == [reply.text] * (attempt + 1)
        assert await needing_person(shop) == []

    await report(shop, shop.meta.sent[-1], error=TEMPORARY)
    await run_for(shop, 45)

    assert len(shop.meta.sent) == 3
    assert await needing_person(shop) == [["not_delivered"]]
    assert await events(shop, "attention_needed") == 1


async def test_repeated_statuses_of_a_failed_attempt_do_not_touch_the_next_one(shop):
    [first] = await shop.chat(text("halo"))
    await report(shop, first, error=TEMPORARY)
    await report(shop, first, "sent")
    await run_for(shop, 15)

    await report(shop, first, error=131016)
    await run_for(shop, 30)

    assert len(shop.meta.sent) == 2
    assert await shop.chat_env.count("sends", "state = 'sent'") == 1
    assert await needing_person(shop) == []


async def test_a_receipt_from_the_phone_stops_the_resend(shop):
    [reply] = await shop.chat(text("halo"))
    await report(shop, reply, error=TEMPORARY)
    await report(shop, reply, "delivered")
    await run_for(shop, 15)

    assert shop.meta.sent == [reply]
    assert await shop.chat_env.count("sends", "state = 'sent'") == 1
    assert await needing_person(shop) == []


async def test_nothing_is_sent_again_after_a_later_message(shop):
    [reply] = await shop.chat(text("halo"))
    await shop.notify()
    await shop.send_all()

    await report(shop, reply, error=TEMPORARY)
    await run_for(shop, 15)

    assert shop.meta.texts() == [reply.text, "Pesanan siap"]
    assert await needing_person(shop) == [["not_delivered"]]


async def test_messages_that_fail_together_are_sent_again_in_order(shop):
    [reply] = await shop.chat(text("halo"))
    await shop.notify()
    await shop.send_all()

    for sent in reversed(shop.meta.sent):
        await report(shop, sent, error=TEMPORARY)
    assert await needing_person(shop) == []
    await run_for(shop, 15)

    assert shop.meta.texts() == [reply.text, "Pesanan siap"] * 2
    assert await needing_person(shop) == []


async def test_an_ai_reply_is_not_sent_again_after_a_takeover(shop):
    [reply] = await shop.chat(text("halo"))
    await act(shop, "POST", "/take-over")

    await report(shop, reply, error=TEMPORARY)
    await run_for(shop, 15)

    assert shop.meta.sent == [reply]
    assert await needing_person(shop) == [["not_delivered"]]


async def test_a_final_failure_needs_a_person_while_the_ai_goes_on(shop):
    [reply] = await shop.chat(text("halo"))
    await report(shop, reply, error=FINAL)

    assert await shop.chat(text("halo?"))
    assert await needing_person(shop) == [["not_delivered"]]

    await act(shop, "POST", "/messages", text="Maaf, ini kodenya")
    assert await needing_person(shop) == []


async def test_a_late_receipt_withdraws_the_call_for_a_person(shop):
    [reply] = await shop.chat(text("halo"))
    await report(shop, reply, error=FINAL)
    await report(shop, reply, "read")

    assert await needing_person(shop) == []


@pytest.mark.parametrize("is_accepted", [True, False])
async def test_a_failed_notification_reopens_a_resolved_chat(shop, is_accepted):
    await shop.chat(text("halo"))
    await act(shop, "PATCH", status="resolved")
    if not is_accepted:
        shop.meta.refuse(131026)
    await shop.notify()
    await shop.send_all()
    if is_accepted:
        await report(shop, shop.meta.sent[-1], error=131026)

    assert await needing_person(shop) == [["not_delivered"]]
    assert (await events(shop, "attention_needed"), await events(shop, "moved")) == (1, 2)

    await act(shop, "PATCH", status="resolved")
    await act(shop, "PATCH", status="open")
    assert await needing_person(shop) == []


@pytest.mark.parametrize(
    ("words", "reasons"),
    [("gamis ukuran L masih ada?", [["arrived_late"]]), ("STOP", [])],
)
async def test_a_message_that_is_hours_late_needs_a_person_if_it_needs_a_reply(
    shop, words, reasons
):
    assert await shop.chat(text(words, timestamp=str(int(time.time()) - 3 * 3600))) == []
    assert await needing_person(shop) == reasons


async def test_an_unavailable_message_needs_a_person_until_its_content_follows(shop):
    stub = message("unsupported", {}, errors=[{"code": 131060}])
    await shop.chat(stub)
    assert await needing_person(shop) == [["unreadable"]]

    assert await shop.chat(text("halo", id=stub["id"]))
    assert await needing_person(shop) == []


async def test_late_thanks_do_not_reopen_a_resolved_chat(shop):
    await shop.chat(text("halo"))
    await act(shop, "PATCH", status="resolved")
    await shop.chat(text("makasih", timestamp=str(int(time.time()) - 3 * 3600)))
    assert await needing_person(shop) == []


async def test_a_hand_over_that_staff_leave_unanswered_still_needs_a_person(shop):
    await shop.chat(text("halo"))
    chat = await shop.db.fetchval("SELECT id FROM conversations")
    await shop.chat_env.people.hand_over(
        shop.chat_env.tenant, chat, reason="asked", summary="Retur"
    )
    await shop.send_all()
    assert await needing_person(shop) == [[]]

    await shop.db.jump(13 * 3600)
    await shop.chat_env.enqueue(CLOCK_TASK, str(chat))
    await shop.chat_env.drain()

    assert await shop.db.fetchval("SELECT owner FROM conversations") == "ai"
    assert await needing_person(shop) == [["not_answered"]]
