"""Voice notes, from the webhook to the reply, with the offline model and a fake transcriber."""

import asyncio
import json
from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.application.ports.inbound import TranscriberUnavailable
from commerce_agent.application.services.inbound.voice_notes import MAX_AUDIO_BYTES
from commerce_agent.domain.services.customer_texts.system import please_type_line
from tests.support.commerce.voice_notes import open_chat as open_chat
from tests.support.commerce.voice_notes import server as server
from tests.support.fakes.fake_transcription import voice_note

PLEASE_TYPE = please_type_line("id")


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
        assert [form["language"] for form in server.forms] == ["id"]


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


async def test_a_failing_server_is_retried_briefly(open_chat, server):
    server.status = 503
    async with open_chat() as customer:
        await customer.sends(voice_note("halo"))
        await customer.run("message.file")
        claim = await customer.chat_env.claim("message.transcribe")
        with pytest.raises(TranscriberUnavailable):
            await customer.chat_env.do(claim)
        assert await customer.chat_env.do(replace(claim, age=timedelta(seconds=20))) == "done"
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
