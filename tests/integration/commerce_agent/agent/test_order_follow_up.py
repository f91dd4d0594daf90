"""The customer hears of every order they place, and the conversation follows that order."""

import asyncio
from functools import partial
from pathlib import Path
from runpy import run_path

import pytest

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from shared.persistence.migrations import versions
from tests.integration.commerce_agent.agent.test_consent import chat as chat
from tests.integration.commerce_agent.agent.test_sale import order
from tests.support.scripted_model import asks, says

HAND_OVER = ("hand_over_to_human", {"reason": "asks", "summary": "Asks for a person"})


async def announcements(desk):
    """Let the follow-up run; returns the messages that say the order is placed."""
    await desk.db.jump(120)
    await desk.drain()
    number = (await order(desk))["number"]
    return [each for each in await desk.bubbles() if f"*{number}* sudah kami catat" in each]


async def state(desk):
    return (await desk.conversation())["state"]


@pytest.mark.parametrize(
    "answers",
    [
        [says("Terima kasih!")],
        [asks(HAND_OVER)],
        [ModelUnavailable()],
        [says("Diskon 50% ya"), says("Diskon 50% ya")],
    ],
    ids=["reply", "hand-over", "outage", "refused draft"],
)
@pytest.mark.parametrize("failed_turns", [0, 2])
async def test_the_order_is_announced_once_however_the_turn_ends(chat, answers, failed_turns):
    await chat.recap()
    await chat.desk.db.execute("UPDATE conversations SET failed_turns = $1", failed_turns)

    reply = await chat.say("ya", *answers)

    assert "sudah kami catat" in reply
    assert "https://pay.test/" in reply
    chat.model.script(says("Terima kasih!"))
    assert len(await announcements(chat.desk)) == 1


async def test_looking_the_order_up_does_not_hide_it(chat):
    await chat.recap()
    lookups = asks(("get_order_status", {}), ("check_payment_status", {}))
    reply = await chat.say("ya", lookups, says("Baik"))
    assert (await order(chat.desk))["number"] in reply


@pytest.mark.parametrize("event", ["take-over", "deleted"])
async def test_the_order_is_announced_when_the_reply_is_never_made(chat, event):
    desk, thinking, go_on = chat.desk, asyncio.Event(), asyncio.Event()
    await chat.recap()
    chat.model.script(lambda _: thinking.set() or go_on, says("Terima kasih!"))
    [yes] = await desk.hears("ya")
    turn = desk.thinking(await desk.claim("conversation.turn"))
    await thinking.wait()

    if event == "take-over":
        await desk.people.take_over(desk.tenant, await desk.conversation_id(), actor="Ani")
    else:
        await desk.deliver(desk.hooks.revoked(yes.native_id))
        await desk.do(await desk.claim("inbox.waha"))
    go_on.set()
    await turn

    assert len(await announcements(desk)) == 1


async def test_the_order_is_announced_when_its_queued_reply_is_dropped(chat):
    desk = chat.desk
    await chat.recap()
    chat.model.script(says("Terima kasih!"))
    await desk.hears("ya")
    await desk.drain()
    await desk.db.jump(4)
    assert await desk.drain() == ["order.follow_up postponed"]

    await desk.people.take_over(desk.tenant, await desk.conversation_id(), actor="Ani")
    for row in await desk.db.fetch("SELECT id FROM sends WHERE state = 'pending' ORDER BY seq"):
        assert await desk.claim_send(row["id"]) == "cancelled"

    assert len(await announcements(desk)) == 1


def orders(desk, gateways):
    uow = partial(SqlUnitOfWork, desk.work.database)
    return OrderService(uow, PaymentStatusSync(uow, gateways))


async def test_a_paid_order_completes_the_conversation(chat, provider):
    await chat.place()
    assert await state(chat.desk) == "payment"
    provider.pay(*provider.pages)

    await chat.desk.db.jump(600)
    await chat.desk.drain()

    assert (await chat.status(), await state(chat.desk)) == ("paid", "completed")


async def test_an_expired_order_ends_the_payment_state(chat):
    await chat.place()
    await chat.desk.db.jump(4 * 3600)
    await chat.desk.drain()
    assert (await chat.status(), await state(chat.desk)) == ("expired", "browsing")


async def test_a_locked_conversation_follows_a_cancelled_order_later(chat, gateways):
    desk = chat.desk
    await chat.place()
    order_id = (await order(desk))["id"]

    async with SqlUnitOfWork(desk.work.database, desk.tenant) as uow:
        await uow.conversations.get(await desk.conversation_id())
        await orders(desk, gateways).cancel(desk.tenant, order_id, actor="Ani")
    assert await state(desk) == "payment"
    await desk.db.jump(4)
    await desk.drain()

    assert await state(desk) == "browsing"


async def test_a_stale_payment_state_is_corrected_before_the_model_is_asked(chat, gateways):
    desk = chat.desk
    await chat.place()
    await orders(desk, gateways).cancel(desk.tenant, (await order(desk))["id"], actor="Ani")
    assert await state(desk) == "browsing"
    await desk.db.execute("UPDATE conversations SET state = 'payment'")

    await chat.say("halo", says("Halo, Kak"))

    assert "Conversation: browsing" in chat.model.calls[-1][-1].text
    assert await state(desk) == "browsing"


async def test_a_first_message_can_open_a_ticket(chat):
    ticket = ("create_ticket", {"subject": "Paket rusak", "description": "Gelasnya pecah"})
    await chat.say("paket saya pecah", asks(ticket), says("Maaf, Kak."))
    assert await chat.desk.count("tickets") == 1


@pytest.mark.parametrize("text", ["minta staf", "Talk to staff"])
async def test_a_request_for_staff_needs_no_model(chat, text):
    reply = await chat.say(text)
    assert (await chat.desk.conversation())["owner"] == "person"
    assert chat.model.calls == []
    assert "tim kami" in reply


@pytest.mark.parametrize(("is_paid", "expected"), [(True, "completed"), (False, "payment")])
async def test_the_migration_corrects_stored_states(chat, provider, is_paid, expected):
    await chat.place()
    if is_paid:
        provider.pay(*provider.pages)
        await chat.desk.db.jump(600)
        await chat.desk.drain()
    await chat.desk.db.execute("UPDATE conversations SET state = 'payment'")
    [path] = Path(*versions.__path__).glob("*_state_follows_order.py")

    await chat.desk.db.execute(run_path(str(path))["CORRECT_STATES"])

    assert await state(chat.desk) == expected


async def test_a_failing_expiry_is_one_dead_letter_and_one_ticket_until_it_works(chat):
    desk = chat.desk
    await chat.place()
    give_up = desk.container.routes["order.expire"].give_up
    for hours in (4, 6):
        await desk.db.jump(hours * 3600)
        await desk.container.sweeper.restore_lost_work()
        claim = await desk.claim("order.expire")
        await desk.work.queue.dead_letter(claim, code="a_bug", detail="", give_up=give_up)
        await desk.container.sweeper.restore_lost_work()
        assert await desk.count("queue_messages", "kind = 'order.expire'") == 0
    assert await desk.count("dead_letters") == 1
    assert await desk.count("tickets", "status <> 'resolved'") == 1

    await desk.db.jump(8 * 3600)
    await desk.container.sweeper.restore_lost_work()
    await desk.drain()

    assert await chat.status() == "expired"
    assert await desk.count("tickets", "status <> 'resolved'") == 0
