"""Which assisted chats a model reads, when, and how often."""

import time

import pytest

from commerce_agent.application.services.conversations.readings import retry_failed_readings
from commerce_agent.application.services.customers.merge import merge_customers
from commerce_agent.application.services.inbound.auto_reply_texts import AutoReplyTexts
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.application.tasks import reading_task
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from commerce_agent.infrastructure.persistence.proposals.queries import SqlProposalQueries
from gateway.application.services.conversations.personal_chats import PersonalChats
from shared.kernel.tasks import Queue, Task
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.own_number.readings import chat as chat
from tests.support.commerce.own_number.readings import proposes

HOUR = 3600
SALE = ("es kopi aren 2", "> siap")
FAMILY = ("nak, ibu sakit", "> besok aku pulang")
ORDER = {
    "messages": [1, 2],
    "items": [{"product": "Es Kopi Susu Gula Aren Regular", "quantity": 2}],
}
QUICK_REPLY = "Siap kak, dua gelas segera kami antar ya"
PROSE = ["Baik, sudah saya catat."] * 5


async def calls_after(chat, seconds, *answers):
    """Let time pass while nobody looks, and count the model's calls of all kinds."""
    before = len(chat.model.calls) + len(chat.model.checks)
    await chat.wait(seconds)
    due = "kind = 'conversation.reading' AND available_at <= platform_now()"
    if await chat.env.count("queue_messages", due):
        chat.model.script(*answers)
        await chat.env.do(await chat.env.claim("conversation.reading"))
    return len(chat.model.calls) + len(chat.model.checks) - before


async def is_paused(chat):
    return (await chat.env.conversation())["personal_since"] is not None


@pytest.mark.parametrize(
    "texts",
    [
        ["pinjaman cepat"],
        pytest.param(["> PIN-nya 4821"], marks=pytest.mark.quick),
        pytest.param(["halo", "> Selamat datang"], marks=pytest.mark.quick),
    ],
)
async def test_a_one_sided_chat_reaches_no_model(chat, texts):
    await chat.env.db.execute(
        "UPDATE channels SET greeting_text = 'Selamat datang', away_text = ''"
    )
    await chat.says(*texts)
    assert not await chat.is_outdated()

    requests = ReadingRequests(lambda _: chat.uow())
    await requests.read_now(chat.env.tenant)
    assert await calls_after(chat, 25 * HOUR, proposes()) == 0
    await requests.read_now(chat.env.tenant, await chat.env.conversation_id())
    assert await calls_after(chat, 1, proposes()) == 1


@pytest.mark.parametrize(("greeting", "is_hers"), [("", True), (QUICK_REPLY, False)])
async def test_her_answer_settles_a_reply_that_was_taken_for_a_greeting(chat, greeting, is_hers):
    env = chat.env
    await chat.says("es kopi aren 2")
    await chat.deliver(env.hooks.own(QUICK_REPLY, at=time.time() + chat.ahead + 1))
    await chat.says("ditunggu ya")
    queries = SqlProposalQueries(env.work.database)
    [named] = await queries.greeted_chats(env.tenant)
    assert not await chat.is_outdated()

    texts = AutoReplyTexts(lambda _: chat.uow(), env.container.messages.announcements)
    await texts.confirm(env.tenant, named.channel_id, greeting_text=greeting, away_text="")
    await ReadingRequests(lambda _: chat.uow()).read_now(env.tenant)

    assert await queries.greeted_chats(env.tenant) == []
    assert await env.count("messages", "content->>'automatic' = 'confirmed'") == (not is_hers)
    assert await env.count("messages", "answered_how = 'person'") == is_hers
    assert await calls_after(chat, 1, proposes(orders=[ORDER])) == is_hers
    assert [each.content.may_be_greeting for each in await chat.proposals()] == [False] * is_hers


async def test_her_reaction_is_her_side(chat):
    await chat.says("kopi 2")
    await chat.deliver(chat.env.hooks.reaction(await chat.native_id("kopi 2"), "👍", from_me=True))
    await chat.read(proposes())

    assert len(chat.model.calls) == 1


async def test_one_call_before_the_evening_alert_covers_a_day(chat):
    await chat.wait_until_nine()
    for text in (*SALE, "bisa diantar?", "> bisa", "jam berapa?"):
        await chat.says(text)
        assert await calls_after(chat, 2 * HOUR) == 0

    assert await calls_after(chat, 52 * 60, proposes(orders=[ORDER], reply="Segera, Kak.")) == 1
    assert [each.content.kind for each in await chat.proposals()] == ["order"]


async def test_a_closing_message_is_read_before_it_is_overdue(chat):
    await chat.wait_until_nine()
    await chat.says(*SALE, "ok")

    assert await calls_after(chat, 45 * 60) == 0
    assert await calls_after(chat, 10 * 60, proposes(needs_no_reply=True)) == 1
    assert (await chat.env.conversation())["waiting_since"] is None


@pytest.mark.parametrize("mode", ["assist", pytest.param("answer", marks=pytest.mark.quick)])
async def test_a_personal_chat_reaches_the_model_once(chat, mode):
    await chat.says(*FAMILY)
    await chat.read(proposes(personal=True))
    await chat.env.db.execute("UPDATE channels SET ai_mode = $1", mode)
    await chat.wait(HOUR)
    await chat.says("sudah makan?")

    assert await calls_after(chat, 25 * HOUR, proposes()) == 0
    assert (await chat.env.conversation())["owner"] == "paused"


async def test_a_chat_that_may_be_read_is_caught_up_and_not_paused_again(chat):
    await chat.says(*FAMILY)
    await chat.read(proposes(personal=True))
    await chat.says(*SALE)
    await chat.wait(12 * 24 * HOUR)
    await chat.says("sehat nak?")
    personal = PersonalChats(lambda _: chat.uow(), contacts=None)
    await personal.allow_reading(chat.env.tenant, await chat.env.conversation_id())

    assert await calls_after(chat, 1, proposes(personal=True)) == 1
    assert SALE[0] in chat.model.calls[-1][1].text
    assert not await is_paused(chat)


async def test_a_chat_with_an_open_card_is_not_paused(chat):
    await chat.says(*SALE)
    await chat.read(proposes(orders=[ORDER], personal=True))
    await chat.says(*FAMILY)
    await chat.read(proposes(personal=True))

    assert not await is_paused(chat)


async def garble_every_retry(chat):
    await chat.says(*SALE)
    await chat.read(*PROSE)
    assert [await calls_after(chat, 4 * HOUR, *PROSE) for _ in range(4)] == [5, 5, 5, 0]
    assert await chat.is_outdated()
    assert await chat.env.count("tickets", "subject ~ 'could not read a chat'")


async def read_another_chat(chat):
    for is_hers in (False, True):
        await chat.wait(20)
        sent_at = time.time() + chat.ahead
        await chat.deliver(
            chat.env.hooks.message("halo", chat="6281100000077@c.us", from_me=is_hers, at=sent_at)
        )
    await chat.read(proposes())


async def test_a_chat_that_fails_with_a_working_model_is_given_up(chat):
    await garble_every_retry(chat)

    for calls in (5, 0):
        await read_another_chat(chat)
        assert await calls_after(chat, 1, *PROSE) == calls


async def test_another_model_reads_a_garbled_chat_even_after_days(chat):
    await garble_every_retry(chat)
    await chat.wait(10 * 24 * HOUR)
    async with chat.uow() as uow:
        await uow.tx.enqueue(Task(queue=Queue.CRM_TASKS, kind="model.check", key="chat"))
        await uow.commit()
    await chat.env.db.execute("UPDATE model_health SET model = 'the-one-before'")
    await chat.env.do(await chat.env.claim("model.check"))

    assert await calls_after(chat, 1, proposes(orders=[ORDER])) == 1
    assert len(await chat.proposals()) == 1


@pytest.mark.parametrize(("more", "waits"), [([], False), (["tolong kirim nota"], True)])
async def test_a_decided_card_ends_the_wait_of_its_messages(chat, more, waits):
    await chat.says(*SALE, "barusan sy tf ya", *more)
    await chat.read(
        proposes(orders=[ORDER], payments=[{"messages": [3], "confirmed": True, "order": "new1"}])
    )
    _, payment = await chat.proposals()
    await chat.decide(payment, ProposalStatus.ACCEPTED)

    assert ((await chat.env.conversation())["waiting_since"] is not None) is waits


@pytest.mark.parametrize(
    ("scopes", "ended", "calls"),
    [
        (["conversations:write", "orders:read"], "NULL, NULL", 1),
        (["orders:read"], "NULL, NULL", 0),
        (["*"], "now(), NULL", 0),
    ],
)
async def test_a_key_for_proposals_keeps_the_three_minutes(chat, scopes, ended, calls):
    await chat.env.db.execute(
        "INSERT INTO api_keys (id, tenant_id, name, prefix, digest, scopes, revoked_at, expires_at)"
        f" VALUES (gen_random_uuid(), $1, 'till', md5(random()::text), '', $2, {ended})",
        chat.env.tenant,
        scopes,
    )
    await chat.wait_until_nine()
    await chat.says(*SALE)

    assert await chat.env.count("queue_messages", "payload->>'drafts_reply' = 'true'") == calls
    assert await calls_after(chat, 181, proposes()) == calls


async def test_a_retry_keeps_its_time_and_its_success_resolves_the_ticket(chat):
    await chat.wait_until_nine()
    for _ in range(2):
        await chat.says(*SALE)
        await chat.read(*PROSE)
        await read_another_chat(chat)
        assert await calls_after(chat, 1, *PROSE) == 0
        assert await chat.env.count("tickets", "status <> 'resolved'") == 1

        assert await calls_after(chat, 600, proposes()) == 1
        assert await chat.env.count("tickets", "status <> 'resolved'") == 0


async def test_a_retry_keeps_a_request_for_a_reply(chat):
    await chat.says(*SALE)
    await chat.read(*PROSE)
    async with chat.uow() as uow:
        await uow.tx.enqueue(reading_task(await chat.env.conversation_id(), must_reply=True))
        await uow.commit()
    async with chat.uow() as uow:
        await retry_failed_readings(uow, is_new_model=True)
        await uow.commit()

    assert await chat.env.count("queue_messages", "payload->>'must_reply' = 'true'") == 1


async def test_all_of_a_long_pause_is_read_afterwards(chat):
    await chat.env.db.execute("UPDATE tenants SET ai_paused_at = now()")
    for texts in (SALE, FAMILY):
        await chat.says(*texts)
        assert await calls_after(chat, 12 * 24 * HOUR) == 0
    await chat.env.db.execute("UPDATE tenants SET ai_paused_at = NULL")

    assert await calls_after(chat, 2 * HOUR, proposes()) == 1
    assert SALE[0] in chat.model.calls[-1][1].text


@pytest.mark.parametrize("orders", [[], [ORDER]])
async def test_a_change_that_cannot_matter_needs_no_reading(chat, orders):
    await chat.says(*SALE)
    await chat.read(proposes(orders=orders))
    hooks = chat.env.hooks
    for text, is_hers in ((SALE[0], False), ("siap", True)):
        await chat.deliver(hooks.edited(await chat.native_id(text), text, from_me=is_hers))
    assert not await chat.is_outdated()

    await chat.deliver(hooks.reaction(await chat.native_id("siap"), ""))
    assert await chat.is_outdated() is bool(orders)


async def test_two_sides_under_two_addresses_are_read_once_merged(chat):
    await chat.says("> jadi 2 ya")
    await chat.deliver(chat.env.hooks.message("jadi", chat="99887766@lid"))
    target, source = await chat.env.db.fetch("SELECT customer_id FROM conversations ORDER BY id")
    async with chat.uow() as uow:
        await merge_customers(
            uow,
            target=await uow.customers.get(target[0]),
            source=await uow.customers.get(source[0]),
        )
        await uow.commit()

    assert await chat.is_outdated()
