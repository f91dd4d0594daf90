"""Voice notes, from the webhook to the reply, with the offline model and a fake transcriber."""

import asyncio
import json
from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.application.ports.inbound import TranscriberUnavailable
from commerce_agent.application.services.inbound.voice_notes import MAX_AUDIO_BYTES
from commerce_agent.domain.services.customer_texts.system import please_type_line
from llm_worker.infrastructure.persistence.llm_config_repository import SqlLLMConfigRepository
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.own_number.private_contacts import make_private
from tests.support.commerce.voice_notes import open_chat as open_chat
from tests.support.commerce.voice_notes import server as server
from tests.support.fakes.fake_transcription import KEY, voice_note
from tests.support.fakes.model_services import config_at

PLEASE_TYPE = please_type_line("id")


@pytest.mark.quick
async def test_the_turn_waits_and_reads_spoken_and_typed_words_in_order(open_chat, server):
    async with open_chat(language="id") as customer:
        chat_env = customer.chat_env
        await chat_env.hears("halo")
        await customer.sends(voice_note(" Ada kopi\0susu?\n"))
        await chat_env.hears("makasih")
        for kind in ("message.file", "message.transcribe"):
            assert await customer.run("conversation.turn") == "postponed"
            assert await customer.run(kind) == "done"
        assert await customer.run("conversation.turn") == "done"
        read = await chat_env.db.fetch(
            "SELECT body FROM turn_steps WHERE kind = 'read' ORDER BY step"
        )
        texts = [json.loads(row["body"])["text"] for row in read]
        assert texts == ["halo", "Ada kopi susu?", "makasih"]
        assert "Kopi Susu" in "\n".join(await chat_env.bubbles())

        message_id = await chat_env.db.fetchval(
            "SELECT id FROM messages WHERE content_type = 'voice'"
        )
        await chat_env.enqueue("message.transcribe", str(message_id))
        assert await customer.run("message.transcribe") == "done"
        assert [form.getall("languages[]") for form in server.forms] == [["id"]]


async def test_a_transcript_is_saved_once_when_a_worker_is_replaced(open_chat):
    async with open_chat() as customer:
        chat_env = customer.chat_env
        await customer.sends(voice_note("halo"))
        await customer.run("message.file")
        stale = await chat_env.claim("message.transcribe")
        await chat_env.work.queue.release(stale)
        current = await chat_env.claim("message.transcribe")
        outcomes = await asyncio.gather(chat_env.do(stale), chat_env.do(current))
        assert sorted(outcomes) == ["done", "lost"]
        assert await customer.transcript() == {"text": "halo"}
        assert await chat_env.count("domain_events", "body->>'change' = 'transcript'") == 1


async def test_a_spoken_request_for_staff_hands_over(open_chat):
    async with open_chat() as customer:
        await customer.says(voice_note("Minta staf."))
        assert (await customer.chat_env.conversation())["owner"] != "ai"


async def test_the_customer_is_asked_to_type_when_there_are_no_words(open_chat):
    async with open_chat() as customer:
        for audio, problem in (
            (voice_note(" ... "), "no_speech"),
            (voice_note("Terima kasih telah menonton!"), "no_speech"),
            (b"#!AMR\n halo", "transcription_refused"),
            (voice_note("a" * MAX_AUDIO_BYTES), "too_long"),
        ):
            assert await customer.says(audio) == PLEASE_TYPE
            assert await customer.transcript() == {"problem": problem}
            assert await customer.chat_env.db.fetchval("SELECT cause FROM service_failures") is None


async def test_a_failing_server_is_retried_briefly(open_chat, server):
    server.status = 503
    async with open_chat() as customer:
        await customer.sends(voice_note("halo"))
        await customer.run("message.file")
        claim = await customer.chat_env.claim("message.transcribe")
        with pytest.raises(TranscriberUnavailable):
            await customer.chat_env.do(claim)
        assert await customer.chat_env.do(replace(claim, age=timedelta(seconds=20))) == "done"
        assert await customer.chat_env.db.fetchval("SELECT cause FROM service_failures") == "error"
        assert await customer.run("conversation.turn") == "done"
        assert await customer.chat_env.bubbles() == [PLEASE_TYPE]


async def test_without_a_transcriber_the_turn_does_not_wait(open_chat):
    async with open_chat(model="") as customer:
        await customer.sends(voice_note("halo"))
        assert await customer.run("conversation.turn") == "done"
        assert await customer.chat_env.bubbles() == [PLEASE_TYPE]
        await customer.run("message.file")
        assert await customer.transcript() is None

        await customer.chat_env.all_sent()
        await customer.sends(voice_note("halo"))
        await customer.chat_env.hears("ada kopi susu?")
        assert await customer.run("conversation.turn") == "done"
        assert "Kopi Susu" in "\n".join(await customer.chat_env.bubbles())


async def connect(customer, service, url):
    """Give the shop a model of its own."""
    env = customer.chat_env
    config = replace(config_at(service, url, api_key=KEY), tenant_id=env.tenant)
    wrapped = await env.db.fetchval("SELECT wrapped_key FROM tenants WHERE id = $1", env.tenant)
    cipher = KeyRing(rows.MASTER_KEY).tenant(env.tenant, wrapped)
    async with Transaction(env.work.database, env.tenant) as tx:
        await SqlLLMConfigRepository(tx.connection, env.tenant, cipher).save(config)
        await tx.commit()
    await env.db.execute("UPDATE tenants SET llm_config_name = $1", service)


async def transcribed(customer, words):
    await customer.sends(voice_note(words))
    for kind in ("message.file", "message.transcribe"):
        assert await customer.run("conversation.turn") == "postponed"
        assert await customer.run(kind) == "done"
    return await customer.transcript()


async def usage(customer):
    found = await customer.chat_env.db.fetch("SELECT tokens, cost_nanos, calls FROM llm_usage")
    return [tuple(row) for row in found]


@pytest.mark.parametrize(
    ("service", "prefix", "model", "used"),
    [
        ("openai", "/v1", "gpt-transcribe", (640, 1_500_000, 1)),
        ("groq", "/openai/v1", "whisper-large-v3", (32, 30_833, 1)),
        ("gemini", "/v1beta/openai", "gemini-3.5-flash-lite", (640, 280_000, 1)),
    ],
)
async def test_the_shops_own_provider_transcribes_at_the_shops_cost(
    open_chat, server, service, prefix, model, used
):
    server.prefix = prefix
    server.model = model
    if service == "groq":  # it reports no duration, so the 2,000 bytes count as a second
        server.usage = None
    async with open_chat(model="") as customer:
        await connect(customer, service, f"http://{server.host}{prefix}")
        assert await transcribed(customer, "ada kopi?".ljust(1986)) == {"text": "ada kopi?"}
        assert await usage(customer) == [used]
        product = await customer.chat_env.db.fetchval("SELECT name FROM products WHERE active")
    [form] = server.forms
    assert (product in str(form)) is (service in ("openai", "gemini"))


async def test_a_voice_note_goes_with_the_shops_languages_and_active_products(open_chat, server):
    async with open_chat() as customer:
        await customer.chat_env.db.execute("UPDATE products SET active = false")
        await customer.chat_env.db.execute(
            """INSERT INTO products (tenant_id, id, name)
               SELECT id, gen_random_uuid(), unnest($1::text[]) FROM tenants""",
            ["Hijab <Premium>\nVoal", "<>", "Seblak"],
        )
        assert await transcribed(customer, "halo") == {"text": "halo"}
    [form] = server.forms
    assert form.getall("languages[]") == ["id", "en"]
    assert sorted(form.getall("keywords[]")) == ["Hijab Premium Voal", "Seblak"]


async def test_a_large_catalogue_sends_its_best_sellers(open_chat, server):
    async with open_chat() as customer:
        await customer.sends(voice_note("halo"))
        async with customer.chat_env.db.admin() as admin, admin.transaction():
            await admin.execute("SET LOCAL session_replication_role = replica")
            await admin.execute(
                """WITH p AS (
                       INSERT INTO products (tenant_id, id, name)
                       SELECT id, gen_random_uuid(), 'Hijab ' || n
                       FROM tenants, generate_series(1, 200) n RETURNING id, name
                   ), o AS (
                       INSERT INTO orders (tenant_id, id, customer_id, currency, status, number)
                       SELECT tenant_id, id, id, 'IDR', 'paid', 'A' FROM customers RETURNING *
                   )
                   INSERT INTO order_lines (tenant_id, order_id, variant_id, position, product_id,
                                            sku, name, unit_price, quantity)
                   SELECT o.tenant_id, o.id, p.id, 0, p.id, 'S', 'N', 0, 1
                   FROM o, p WHERE p.name = 'Hijab 177'"""
            )
        await customer.run("message.file")
        await customer.run("message.transcribe")
    names = server.forms[0].getall("keywords[]")
    assert (names[0], len(names)) == ("Hijab 177", 100)


async def test_a_server_that_refuses_hints_transcribes_without_them(open_chat, server):
    server.takes_hints = False
    async with open_chat(language="id") as customer:
        assert await transcribed(customer, "halo") == {"text": "halo"}
    assert [form.get("language") for form in server.forms] == [None, "id"]


async def test_a_blocked_voice_note_has_no_transcript(open_chat, server):
    server.model = "gemini-3.5-flash-lite"
    server.is_blocking = True
    async with open_chat(model="") as customer:
        await connect(customer, "gemini", f"http://{server.host}/v1beta/openai")
        assert await transcribed(customer, "halo") == {"problem": "transcription_refused"}
        assert await usage(customer) == [(600, 180_000, 1)]


async def test_a_spent_budget_pays_for_no_transcript(open_chat, server):
    async with open_chat(model="") as customer:
        await connect(customer, "openai", f"http://{server.host}/v1")
        await customer.chat_env.db.execute(
            "INSERT INTO llm_budgets (tenant_id, tokens_per_day) SELECT id, 0 FROM tenants"
        )
        assert await transcribed(customer, "halo") == {"problem": "transcription_refused"}
        assert server.forms == []


async def test_the_operators_transcription_model_comes_first(open_chat, server):
    async with open_chat() as customer:
        await connect(customer, "groq", f"http://{server.host}/openai/v1")
        assert await transcribed(customer, "halo") == {"text": "halo"}
        billed = "platform_cost_nanos = cost_nanos AND cost_nanos > 0"
        assert await customer.chat_env.count("llm_usage", billed) == 1


async def test_a_voice_note_waits_until_the_ai_mode_lets_a_model_read(open_chat, server):
    async with open_chat() as customer:
        await customer.chat_env.set_mode("assist", awaits_private_contacts=True)
        await customer.sends(voice_note("halo"))
        await customer.run("message.file")
        assert await customer.run("message.transcribe") == "done"
        assert server.forms == []

        await customer.chat_env.set_mode("answer", awaits_private_contacts=False)
        await customer.run("conversation.clock")
        await customer.run("message.transcribe")
        assert await customer.transcript() == {"text": "halo"}


async def test_a_queued_note_of_a_private_contact_is_not_transcribed(open_chat):
    async with open_chat() as customer:
        await customer.sends(voice_note("halo"))
        await customer.run("message.file")
        await make_private(customer.chat_env)
        await customer.run("message.transcribe")
        assert await customer.transcript() == {"problem": "private"}
