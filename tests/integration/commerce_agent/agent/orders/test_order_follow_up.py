"""Every placed order is confirmed to the customer, and the conversation follows that order."""

import asyncio
from datetime import timedelta
from functools import partial
from pathlib import Path
from runpy import run_path
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from shared.channels.notifications import notification_check_task
from shared.persistence.migrations import versions
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.consent import consent
from tests.support.commerce.sales import order
from tests.support.fakes.scripted_model import asks, says

HAND_OVER = ("hand_over_to_human", {"reason": "asks", "summary": "Asks for a person"})
YES = "sip, bungkus buat saya"


async def announcements(chat_env):
    """Let the follow-up run; returns the messages that say the order is placed."""
    await chat_env.db.jump(120)
    await chat_env.drain()
    number = (await order(chat_env))["number"]
    return [each for each in await chat_env.bubbles() if f"*{number}* sudah kami catat" in each]


async def state(chat_env):
    return (await chat_env.conversation())["state"]


@pytest.mark.parametrize(
    "answers",
    [[asks(HAND_OVER)], [ModelUnavailable()], [says("Diskon 50% ya"), says("Diskon 50% ya")]],
    ids=["hand-over", "outage", "refused draft"],
)
async def test_the_order_is_announced_once_however_the_turn_ends(chat, answers):
    await chat.recap()
    await chat.chat_env.db.execute("UPDATE conversations SET failed_turns = $1", 2)

    before = len(await chat.chat_env.bubbles())

    chat.model.verdicts('{"consent": "yes"}')
    reply = await chat.say(YES, consent(YES), *answers)

    assert len(await chat.chat_env.bubbles()) == before + 1
    assert "sudah kami catat" in reply
    assert "https://pay.test/" in reply
    chat.model.script(says("Terima kasih!"))
    assert len(await announcements(chat.chat_env)) == 1


async def test_a_pick_up_is_confirmed_with_the_shops_address(chat):
    env = chat.chat_env
    await env.db.execute("""UPDATE tenants SET profile = '{"address": "Jl. Kenari 7"}'""")
    await chat.recap()

    await env.hears("ya")
    await env.drain()
    await env.people.take_over(env.tenant, await env.conversation_id(), actor="Ani")
    await env.claim_send(await env.db.fetchval("SELECT id FROM sends WHERE state = 'pending'"))

    [confirmation] = await announcements(env)
    assert "Diambil di toko: Jl. Kenari 7" in confirmation


async def test_a_basket_has_no_payment_status(chat):
    await chat.recap()

    await chat.say("sudah transfer kak", asks(("check_payment_status", {})), says("Baik, Kak."))

    assert chat.error["code"] == "no_order"


@pytest.mark.parametrize("event", ["take-over", "deleted"])
async def test_the_order_is_announced_when_the_reply_is_never_made(chat, event):
    chat_env = chat.chat_env
    thinking = asyncio.Event()
    go_on = asyncio.Event()
    await chat.recap()
    chat.model.verdicts('{"consent": "yes"}')
    chat.model.script(consent(YES), lambda _: thinking.set() or go_on, says("Terima kasih!"))
    [yes] = await chat_env.hears(YES)
    turn = chat_env.thinking(await chat_env.claim("conversation.turn"))
    await thinking.wait()

    if event == "take-over":
        await chat_env.people.take_over(
            chat_env.tenant, await chat_env.conversation_id(), actor="Ani"
        )
    else:
        await chat_env.deliver(chat_env.hooks.revoked(yes.native_id))
        await chat_env.do(await chat_env.claim("inbox.waha"))
    go_on.set()
    await turn

    assert len(await announcements(chat_env)) == 1


async def test_the_order_is_announced_when_its_reply_fails_as_too_old(chat):
    chat_env = chat.chat_env
    await chat.recap()
    await chat_env.hears("ya")
    await chat_env.drain()
    await chat_env.db.execute(
        "UPDATE sends SET created_at = created_at - interval '2 hours' WHERE state = 'pending'"
    )
    for row in await chat_env.db.fetch("SELECT id FROM sends WHERE state = 'pending' ORDER BY seq"):
        assert await chat_env.claim_send(row["id"]) == "failed"

    await chat_env.db.jump(4)
    await chat_env.drain()

    assert await chat_env.count("sends", "notice ->> 'subject' = 'confirmation'") == 1


async def test_a_late_announcement_renews_a_closed_link(chat):
    chat_env = chat.chat_env
    await chat.recap()
    await chat_env.hears("ya")
    await chat_env.drain()
    await chat_env.db.execute(
        "UPDATE sends SET state = 'failed', error_code = 'too_old' WHERE state = 'pending'"
    )
    await chat_env.db.execute("UPDATE payments SET closes_at = now(), status = 'expired'")

    await chat.wait(seconds=4)
    await chat_env.drain()

    assert await chat_env.count("sends", "notice ->> 'subject' = 'payment_link'") == 1


async def hold_up_confirmation(chat, *own_words):
    """Place an order whose reply stays in the queue."""
    await chat.recap()
    if own_words:
        chat.model.verdicts('{"consent": "yes"}')
        chat.model.script(consent(YES), says(*own_words))
    await chat.chat_env.hears(YES if own_words else "ya")
    await chat.chat_env.drain()
    await chat.wait(minutes=2)
    await chat.chat_env.drain()


async def checked_sends(chat_env):
    """Ask for the check as the messenger does, and return what may leave."""
    task = notification_check_task(await chat_env.conversation_id())
    async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as uow:
        await uow.tx.enqueue(task)
        await uow.commit()
    await chat_env.drain()
    return await chat_env.db.fetch("SELECT * FROM sends WHERE state = 'pending' ORDER BY seq")


async def test_a_delayed_reply_does_not_confirm_a_cancelled_order(chat, gateways):
    own_words = ("Kami bungkus rapi ya.",)
    chat_env = chat.chat_env
    await hold_up_confirmation(chat, *own_words)
    placed = await order(chat_env)
    await orders(chat_env, gateways).cancel(chat_env.tenant, placed["id"], actor="Ani")

    texts = [send["body"] for send in await checked_sends(chat_env)]

    assert not any("sudah kami catat" in text for text in texts)
    assert set(own_words) <= set(texts)


async def test_staff_are_told_when_a_delayed_reply_loses_the_models_words(chat):
    chat_env = chat.chat_env
    await hold_up_confirmation(chat, "Kami bungkus rapi ya.")
    await chat_env.db.execute("UPDATE sends SET created_at = created_at - interval '2 hours'")

    [send] = await checked_sends(chat_env)

    assert "sudah kami catat" in send["body"]
    assert "bungkus" not in send["body"]
    assert (await chat_env.conversation())["attention"] == ["not_delivered"]


async def test_a_confirmation_that_a_take_over_dropped_returns_with_the_lost_time(chat):
    chat_env = chat.chat_env
    await hold_up_confirmation(chat)
    old_deadline = (await order(chat_env))["expires_at"]
    # An open link would be sent with its provider's deadline, which does not move.
    await chat_env.db.execute("UPDATE payments SET closes_at = now(), status = 'expired'")
    await chat.wait(minutes=20)
    await chat_env.people.take_over(chat_env.tenant, await chat_env.conversation_id(), actor="Ani")
    for row in await chat_env.db.fetch("SELECT id FROM sends WHERE state = 'pending' ORDER BY seq"):
        assert await chat_env.claim_send(row["id"]) == "cancelled"

    await chat_env.drain()

    text, *_ = await chat_env.bubbles("notice")
    deadline = (await order(chat_env))["expires_at"]
    assert deadline - old_deadline > timedelta(minutes=20)
    assert f"{deadline.astimezone(ZoneInfo('Asia/Jakarta')):%H.%M}" in text


def orders(chat_env, gateways):
    uow = partial(SqlUnitOfWork, chat_env.work.database)
    return OrderService(uow, PaymentStatusSync(uow, gateways))


async def test_a_paid_order_completes_the_conversation(chat, provider):
    await chat.place()
    assert await state(chat.chat_env) == "payment"
    provider.pay(*provider.pages)

    await chat.chat_env.db.jump(600)
    await chat.chat_env.drain()

    assert (await chat.status(), await state(chat.chat_env)) == ("paid", "completed")


async def test_an_expired_order_ends_the_payment_state(chat):
    await chat.place()
    await chat.chat_env.db.jump(4 * 3600)
    await chat.chat_env.drain()
    assert (await chat.status(), await state(chat.chat_env)) == ("expired", "browsing")


async def test_a_stale_payment_state_is_corrected_before_the_model_is_asked(chat, gateways):
    chat_env = chat.chat_env
    await chat.place()
    await orders(chat_env, gateways).cancel(
        chat_env.tenant, (await order(chat_env))["id"], actor="Ani"
    )
    assert await state(chat_env) == "browsing"
    await chat_env.db.execute("UPDATE conversations SET state = 'payment'")

    await chat.say("halo", says("Halo, Kak"))

    assert "Conversation: browsing" in chat.model.calls[-1][-1].text
    assert await state(chat_env) == "browsing"


async def test_a_request_for_staff_needs_no_model(chat):
    reply = await chat.say("minta staf")
    assert (await chat.chat_env.conversation())["owner"] == "person"
    assert chat.model.calls == []
    assert "tim kami" in reply


@pytest.mark.parametrize(("is_paid", "expected"), [(True, "completed"), (False, "payment")])
async def test_the_migration_corrects_stored_states(chat, provider, is_paid, expected):
    await chat.place()
    if is_paid:
        provider.pay(*provider.pages)
        await chat.chat_env.db.jump(600)
        await chat.chat_env.drain()
    await chat.chat_env.db.execute("UPDATE conversations SET state = 'payment'")
    [path] = Path(*versions.__path__).glob("*_state_follows_order.py")

    await chat.chat_env.db.execute(run_path(str(path))["CORRECT_STATES"])

    assert await state(chat.chat_env) == expected


async def test_a_failing_expiry_is_one_dead_letter_and_one_ticket_until_it_works(chat):
    chat_env = chat.chat_env
    await chat.place()
    give_up = chat_env.container.routes["order.expire"].give_up
    for hours in (4, 6):
        await chat_env.db.jump(hours * 3600)
        await chat_env.container.sweeper.restore_lost_work()
        claim = await chat_env.claim("order.expire")
        await chat_env.work.queue.dead_letter(claim, code="a_bug", detail="", give_up=give_up)
        await chat_env.container.sweeper.restore_lost_work()
        assert await chat_env.count("queue_messages", "kind = 'order.expire'") == 0
    assert await chat_env.count("dead_letters") == 1
    assert await chat_env.count("tickets", "status <> 'resolved'") == 1

    await chat_env.db.jump(8 * 3600)
    await chat_env.container.sweeper.restore_lost_work()
    await chat_env.drain()

    assert await chat.status() == "expired"
    assert await chat_env.count("tickets", "status <> 'resolved'") == 0
