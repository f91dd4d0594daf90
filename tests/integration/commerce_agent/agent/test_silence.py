"""The agent stays silent only over messages that ask nothing of the shop."""

import asyncio
from datetime import date

import pytest

from commerce_agent.application.ports.reports import Metric
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from tests.support.audit.auditor import Auditor
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.sales import ADD, QUOTE, SEARCH
from tests.support.fakes.scripted_model import asks
from tests.support.waiting import until

SILENT = ("stay_silent", {"reason": "Hanya penutup"})
AGREED = '{"silence": "yes"}'
REPLY = "Siap, Kak."


@pytest.mark.quick
async def test_a_closing_message_is_dealt_with_without_a_reply(chat):
    env = chat.chat_env
    chat.model.verdicts(AGREED)

    assert await chat.say("wkwk oke", asks(SILENT, text="(diam)")) == ""

    assert await env.answered() == {"wkwk oke": "nothing_to_answer"}
    assert await env.count("turns", "outcome = 'silent' AND summary = 'Hanya penutup'") == 1
    conversation = await env.conversation()
    assert conversation["owner"] == "ai"
    assert conversation["waiting_since"] is conversation["first_unanswered_at"] is None
    await Auditor(env.db).assert_clean()


async def test_an_event_names_the_messages_that_get_no_reply(chat):
    env = chat.chat_env
    await chat.say("halo kak", REPLY)
    chat.model.verdicts(AGREED)

    await chat.say("ok makasih", asks(SILENT))

    [event] = await env.db.fetch(
        "SELECT body ->> 'turn_id', body ->> 'message_ids' FROM domain_events"
        " WHERE name = 'conversation.stayed_silent'"
    )
    turn_id = await env.db.fetchval("SELECT id FROM turns WHERE outcome = 'silent'")
    message_id = await env.db.fetchval("SELECT id FROM messages WHERE body = 'ok makasih'")
    assert tuple(event) == (str(turn_id), f'["{message_id}"]')


async def test_without_the_checking_models_yes_the_agent_answers(chat):
    await chat.say("halo", "Mau saya carikan kopi?")
    chat.model.verdicts('{"silence": "unsure"}')

    assert await chat.say("ok", asks(SILENT), REPLY) == REPLY
    assert "Mau saya carikan kopi?" in chat.model.checks[1][1].text


async def test_with_the_check_off_the_agent_answers(chat):
    await chat.chat_env.db.execute("UPDATE tenants SET checking_off = true")

    assert await chat.say("ok", asks(SILENT), REPLY) == REPLY
    assert "stay_silent" not in chat.model.offered[0]


async def test_an_open_recap_rules_silence_out(chat):
    await chat.recap()
    chat.model.verdicts(AGREED)

    assert await chat.say("wkwk", asks(SILENT), REPLY) == REPLY
    assert chat.error["code"] == "reply_needed"


async def test_a_possible_receipt_rules_silence_out(chat):
    chat.model.verdicts(AGREED)
    await chat.chat_env.hears("ini")
    await chat.chat_env.db.execute("UPDATE messages SET content_type = $1", "image")

    assert await chat.say("ok", asks(SILENT), REPLY) == REPLY
    assert "receipt" in chat.error["message"]


async def test_an_owed_block_rules_silence_out(chat):
    chat.model.verdicts(AGREED)

    reply = await chat.say(
        "2 ke Jl. Braga 10, Bandung", asks(SEARCH), asks(SILENT, ADD, QUOTE), REPLY
    )

    assert "Rp50.000" in reply


async def test_a_question_that_arrives_meanwhile_is_answered(chat):
    env = chat.chat_env
    gate = asyncio.Event()
    chat.model.script(gate, asks(SILENT), REPLY)
    chat.model.verdicts(AGREED)
    await env.deliver(env.hooks.message("ok", native_id="FIRST"))
    await env.do(await env.claim("inbox.waha"))
    turn = env.thinking(await env.claim("conversation.turn"))
    await until(lambda: chat.model.calls)

    text = "buka jam berapa?"
    await env.deliver(env.hooks.edited("FIRST", text))
    await env.do(await env.claim("inbox.waha"))
    gate.set()
    await turn
    await env.drain()

    assert await env.bubbles() == [REPLY]
    assert (await env.answered())[text] == "ai"


async def test_silence_alone_is_no_chat_in_the_reports(chat):
    env = chat.chat_env

    async def outcomes():
        await env.container.sweeper.refresh_reports()
        always = Period(date(2020, 1, 1), date(2100, 1, 1))
        totals = SqlReportTotals(env.work.database)
        return await totals.by_key(env.tenant, Metric.OUTCOMES, always, limit=10)

    await env.hears("siap ko")
    assert await outcomes() == {"unanswered": 1}

    chat.model.script(asks(SILENT))
    chat.model.verdicts(AGREED)
    await env.drain()
    assert await outcomes() == {}

    await chat.say("halo", REPLY)
    assert await outcomes() == {"ai": 1}
