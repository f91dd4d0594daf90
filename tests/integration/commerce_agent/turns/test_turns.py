"""The turn engine: bursts, late bubbles, crashes, fencing, owners."""

import asyncio
import time
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from commerce_agent.application.ports.turns.shop_agent import (
    AgentOutcome,
    EffectKey,
    Fenced,
    Journal,
    ModelResponseStep,
    ToolRequest,
    Turn,
)
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.turns.journal import TurnJournal
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.clock import utc_now
from shared.kernel.tasks import Queue
from tests.support import rows
from tests.support.commerce.chat import ChatEnv, open_chat_env
from tests.support.fakes.scripted_agent import calls_tool, says
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

TURN = "conversation.turn"
_LEASE_OVER = 40.0


@pytest.mark.quick
async def test_a_turn_answers_what_was_said_and_leaves_nothing_to_do(chat_env: ChatEnv) -> None:
    await chat_env.hears("ada kopi?")
    await chat_env.drain()

    send = (await chat_env.db.fetch("SELECT * FROM sends"))[0]
    turn = (await chat_env.db.fetch("SELECT * FROM turns"))[0]
    message = (await chat_env.db.fetch("SELECT * FROM messages"))[0]
    conversation = await chat_env.conversation()
    assert (send["body"], send["kind"], send["seq"]) == ("Jawaban untuk: ada kopi?", "ai", 1)
    assert send["owner_epoch"] == conversation["owner_epoch"] == 1
    assert send["reply_id"] == turn["reply_id"] == message["answered_by"]
    assert (turn["state"], turn["outcome"], turn["prompt_version"]) == (
        "ended",
        "replied",
        "test-1",
    )
    assert (turn["model"], turn["tokens_in"], turn["tokens_out"]) == ("scripted", 10, 5)
    assert conversation["lease_until"] is None
    assert conversation["first_unanswered_at"] is None
    assert await chat_env.count("queue_messages", "queue = 'crm_tasks'") == 0
    work = (await chat_env.db.fetch("SELECT * FROM queue_messages"))[0]
    assert (work["kind"], work["key"]) == ("send", str(send["id"]))
    assert (work["ordering_key"], work["position"]) == (str(conversation["id"]), 1)
    assert await chat_env.count("domain_events", "name = 'conversation.replied'") == 1


async def test_twenty_concurrent_bubbles_are_one_turn_and_none_is_lost(
    test_database: TestDatabase,
) -> None:
    async with open_chat_env(
        test_database, message_buffer_initial_delay=5, message_buffer_max_delay=10
    ) as chat_env:
        start = datetime.now(UTC)
        await chat_env.db.freeze(start)
        texts = [f"gelembung {number:02}" for number in range(20)]
        await chat_env.deliver(
            *(chat_env.hooks.message(text, at=time.time() - 1) for text in texts)
        )
        claims = await chat_env.work.queue.claim(Queue.CRM_TASKS, 20, wait=timedelta(0))
        assert await asyncio.gather(*(chat_env.do(claim) for claim in claims)) == ["done"] * 20
        assert await chat_env.drain() == []

        await chat_env.db.freeze(start + timedelta(seconds=11))
        assert await chat_env.drain() == ["conversation.turn done"]
        assert len(chat_env.agent.turns) == 1
        assert sorted(chat_env.agent.seen[0]) == texts
        assert set((await chat_env.answered()).values()) == {"ai"}
        assert await chat_env.count("turns") == 1


@pytest.mark.quick
async def test_a_bubble_that_comes_while_the_model_thinks_is_answered_in_the_same_reply(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("berapa harga latte")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim(TURN))
    await thinking.entered()
    await chat_env.hears("yang dingin")
    thinking.go_on()
    assert await turn == "done"

    assert await chat_env.bubbles() == ["Jawaban untuk: berapa harga latte | yang dingin"]
    assert await chat_env.count("turns") == 1
    assert await chat_env.db.fetchval("SELECT discards FROM turns") == 1
    kinds = await chat_env.db.fetch("SELECT kind FROM turn_steps ORDER BY step")
    assert [row["kind"] for row in kinds] == ["read", "model", "discard", "read", "model"]
    # the late bubble raised the row's generation: it is looked at once more and nothing is found
    assert await chat_env.drain() == ["conversation.turn done"]
    assert len(chat_env.agent.turns) == 2
    assert await chat_env.count("queue_messages", "queue = 'crm_tasks'") == 0


async def test_a_turn_discards_at_most_two_drafts_and_the_rest_is_the_next_turn(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("satu")
    barriers = [chat_env.agent.next_waits() for _ in range(3)]
    turn = chat_env.thinking(await chat_env.claim(TURN))
    for number, barrier in enumerate(barriers):
        await barrier.entered()
        await chat_env.hears(f"lagi {number}")
        barrier.go_on()
    assert await turn == "done"

    assert await chat_env.bubbles() == ["Jawaban untuk: satu | lagi 0 | lagi 1"]
    assert await chat_env.db.fetchval("SELECT discards FROM turns") == 2
    assert (await chat_env.answered())["lagi 2"] is None
    assert (await chat_env.conversation())["first_unanswered_at"] is not None
    assert await chat_env.drain() == ["conversation.turn done"]
    assert (await chat_env.bubbles())[1] == "Jawaban untuk: lagi 2"
    assert await chat_env.count("turns") == 2


async def test_one_turn_at_a_time_a_taken_lease_postpones(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    thinking = chat_env.agent.next_waits()
    claim = await chat_env.claim(TURN)
    turn = chat_env.thinking(claim)
    await thinking.entered()
    await chat_env.db.execute("UPDATE queue_messages SET lease_until = NULL, lease_id = NULL")
    assert await chat_env.do(await chat_env.claim(TURN)) == "postponed"
    assert len(chat_env.agent.turns) == 1
    thinking.go_on()
    assert await turn == "done"
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


@pytest.mark.quick
async def test_a_crash_after_an_effect_is_resumed_from_the_journal_and_the_effect_happens_once(
    chat_env: ChatEnv,
) -> None:
    """The worker dies with the effect committed; another one goes on with the same turn."""
    calls: list[EffectKey] = []

    async def note(effect: EffectKey) -> str:
        calls.append(effect)
        assert effect.tenant_id == chat_env.tenant
        customer = CustomerId((await chat_env.conversation())["customer_id"])
        service = _customers(chat_env)
        return await service.update_profile(
            chat_env.tenant, customer, note=f"catatan {len(calls)}", effect=effect
        )

    await chat_env.hears("alamat saya ganti")
    chat_env.agent.next(calls_tool("update_customer_profile", note, then=_dies))
    with pytest.raises(_PowerCut):
        await chat_env.do(await chat_env.claim(TURN))
    assert await chat_env.bubbles() == []

    await chat_env.db.jump(_LEASE_OVER)
    chat_env.agent.next(calls_tool("update_customer_profile", note))
    assert await chat_env.drain() == ["conversation.turn done"]

    assert len(calls) == 1
    assert await chat_env.db.fetchval("SELECT note FROM customers") == "catatan 1"
    assert await chat_env.bubbles() == ["Jawaban untuk: alamat saya ganti"]
    assert await chat_env.count("turns") == 1
    assert chat_env.agent.turns[0].id == chat_env.agent.turns[1].id
    assert chat_env.agent.turns[1].lease_epoch == chat_env.agent.turns[0].lease_epoch + 1


async def test_a_repeated_effect_returns_what_it_said_the_first_time(chat_env: ChatEnv) -> None:
    results: list[str] = []

    async def twice(effect: EffectKey) -> str:
        customer = CustomerId((await chat_env.conversation())["customer_id"])
        change = partial(
            _customers(chat_env).update_profile, chat_env.tenant, customer, effect=effect
        )
        results.extend([await change(name="Ani"), await change(name="Budi")])
        return results[0]

    await chat_env.hears("nama saya Ani")
    chat_env.agent.next(calls_tool("update_customer_profile", twice))
    await chat_env.drain()

    assert results[0] == results[1] == '{"updated":["name"]}'
    assert await chat_env.db.fetchval("SELECT name FROM customers") == "Ani"
    assert await chat_env.count("turn_steps", "kind = 'tool'") == 1


async def test_a_message_after_a_crash_joins_the_turn_that_was_left(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    chat_env.agent.next(_draft_then_die)
    with pytest.raises(_PowerCut):
        await chat_env.do(await chat_env.claim(TURN))
    await chat_env.hears("masih ada?")
    await chat_env.db.jump(_LEASE_OVER)
    await chat_env.drain()

    assert await chat_env.bubbles() == ["Jawaban untuk: halo | masih ada?"]
    assert await chat_env.count("turns") == 1
    assert await chat_env.db.fetchval("SELECT discards FROM turns") == 1


async def test_a_draft_that_a_dead_worker_journaled_is_sent_without_asking_again(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    chat_env.agent.next(_draft_then_die)
    with pytest.raises(_PowerCut):
        await chat_env.do(await chat_env.claim(TURN))
    await chat_env.db.jump(_LEASE_OVER)
    chat_env.agent.next(says("ini tidak dipakai"))
    await chat_env.drain()

    assert await chat_env.bubbles() == ["Draf pertama"]
    assert await chat_env.count("turn_steps", "kind = 'model'") == 1


async def test_a_stale_worker_is_fenced_out_everywhere(chat_env: ChatEnv) -> None:
    """It sleeps past its leases, another answers, it wakes up: nothing it writes counts."""
    await chat_env.hears("halo")
    asleep = chat_env.agent.next_waits()
    stale = chat_env.thinking(await chat_env.claim(TURN))
    await asleep.entered()
    await chat_env.db.jump(_LEASE_OVER)
    assert await chat_env.do(await chat_env.claim(TURN)) == "done"
    before = await chat_env.db.fetch("SELECT * FROM turn_steps ORDER BY step")

    asleep.go_on()
    assert await stale == "postponed"

    assert await chat_env.db.fetch("SELECT * FROM turn_steps ORDER BY step") == before
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


async def test_every_write_of_a_stale_worker_raises_fenced(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    turn = chat_env.agent.turns[0]
    conversation_id = turn.conversation_id
    uow = chat_env.container.turns.uow
    await chat_env.hears("lagi")
    await chat_env.drain()
    journal = TurnJournal(
        uow=uow,
        tenant_id=chat_env.tenant,
        turn_id=turn.id,
        lease=Lease(conversation_id=conversation_id, worker=rows.new_id(), epoch=turn.lease_epoch),
        owner_epoch=turn.owner_epoch,
        entries=[],
        next_step=7,
    )
    with pytest.raises(Fenced):
        await journal.record_response(ModelResponseStep(text="terlambat"))
    effect = journal.effect(ToolRequest(id="1", name="x", args={}), call=0)
    with pytest.raises(Fenced):
        async with uow(chat_env.tenant, effect):
            pass
    async with uow(chat_env.tenant) as work:
        assert (
            await work.conversations.begin_commit(
                journal.lease, owner_epoch=turn.owner_epoch, inbound_seq=None
            )
            is None
        )
    assert await chat_env.count("turn_steps", "step = 7") == 0


async def test_an_effect_is_refused_once_the_owner_has_changed(chat_env: ChatEnv) -> None:
    outcomes: list[str] = []

    async def effect_after_takeover(effect: EffectKey) -> str:
        await chat_env.people.take_over(chat_env.tenant, effect.conversation_id, actor="rina")
        try:
            await _customers(chat_env).update_profile(
                chat_env.tenant,
                CustomerId((await chat_env.conversation())["customer_id"]),
                name="Ani",
                effect=effect,
            )
        except Fenced:
            outcomes.append("fenced")
            raise
        return "{}"

    await chat_env.hears("halo")
    chat_env.agent.next(calls_tool("update_customer_profile", effect_after_takeover))
    assert await chat_env.do(await chat_env.claim(TURN)) == "done"

    assert outcomes == ["fenced"]
    assert await chat_env.db.fetchval("SELECT name FROM customers") is None
    assert await chat_env.bubbles() == []
    assert await chat_env.count("queue_messages") == 0


async def test_takeover_while_the_model_thinks_sends_nothing_and_keeps_the_turn_open(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim(TURN))
    await thinking.entered()
    await chat_env.people.take_over(chat_env.tenant, await chat_env.conversation_id(), actor="rina")
    thinking.go_on()
    assert await turn == "done"

    assert await chat_env.bubbles() == []
    assert await chat_env.answered() == {"halo": None}
    assert await chat_env.count("turns", "state = 'open'") == 1
    assert await chat_env.count("queue_messages") == 0


async def test_return_to_ai_continues_the_same_turn_with_its_journal(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim(TURN))
    await thinking.entered()
    conversation_id = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, conversation_id, actor="rina")
    thinking.go_on()
    await turn

    await chat_env.people.return_to_ai(chat_env.tenant, conversation_id, actor="rina")
    assert await chat_env.drain() == ["conversation.turn done"]
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]
    assert await chat_env.count("turns") == 1
    assert chat_env.agent.turns[1].owner_epoch == 3


async def test_all_messages_revoked_while_the_model_thinks_nothing_is_sent(
    chat_env: ChatEnv,
) -> None:
    [webhook] = await chat_env.hears("salah kirim")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim(TURN))
    await thinking.entered()
    await chat_env.deliver(chat_env.hooks.revoked(webhook.native_id))
    await chat_env.do(await chat_env.claim("inbox.waha"))
    thinking.go_on()
    assert await turn == "done"

    assert await chat_env.bubbles() == []
    assert await chat_env.answered() == {"salah kirim": "revoked"}
    assert await chat_env.count("turns", "state = 'open'") == 0
    assert await chat_env.count("queue_messages") == 0


async def test_a_reply_cancelled_before_any_claim_reopens_its_turn_without_the_draft(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    chat_env.agent.next(calls_tool("update_customer_profile", partial(_note, chat_env)))
    await chat_env.drain()
    conversation_id = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, conversation_id, actor="rina")
    assert (
        await chat_env.claim_send(await chat_env.db.fetchval("SELECT id FROM sends")) == "cancelled"
    )
    assert await chat_env.answered() == {"halo": None}
    assert await chat_env.db.fetchval("SELECT state FROM turns") == "open"

    await chat_env.people.return_to_ai(chat_env.tenant, conversation_id, actor="rina")
    chat_env.agent.next(calls_tool("update_customer_profile", partial(_note, chat_env)))
    assert set(await chat_env.drain()) == {"conversation.turn done"}
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]
    assert await chat_env.count("turns") == 1
    assert await chat_env.db.fetchval("SELECT note FROM customers") == "x"
    kinds = await chat_env.db.fetch("SELECT kind FROM turn_steps ORDER BY step")
    assert [row["kind"] for row in kinds] == [
        "read",
        "model",
        "tool",
        "model",
        "discard",
        "model",
    ]


async def test_a_reply_cancelled_after_the_next_turn_began_gives_it_its_journal(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("satu")
    chat_env.agent.next(calls_tool("update_customer_profile", partial(_note, chat_env)))
    await chat_env.drain()
    first = await chat_env.db.fetchval("SELECT id FROM sends")
    await chat_env.hears("dua")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim(TURN))
    await thinking.entered()
    conversation_id = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, conversation_id, actor="rina")
    assert await chat_env.claim_send(first) == "cancelled"
    thinking.go_on()
    assert await turn == "postponed"

    await chat_env.people.return_to_ai(chat_env.tenant, conversation_id, actor="rina")
    chat_env.agent.next(calls_tool("update_customer_profile", partial(_note, chat_env)))
    await chat_env.db.jump(60)
    await chat_env.drain()
    assert chat_env.agent.seen[-1] == ["dua", "satu"]
    assert await chat_env.bubbles() == ["Jawaban untuk: dua | satu"]
    assert await chat_env.count("turn_steps", "kind = 'tool'") == 1
    outcomes = await chat_env.db.fetch("SELECT outcome FROM turns ORDER BY outcome")
    assert [row["outcome"] for row in outcomes] == ["merged", "replied"]


async def test_a_message_between_a_tool_call_and_its_result_moves_no_effects_key(
    chat_env: ChatEnv,
) -> None:
    """The worker dies after the model asked and before the tool ran; the customer goes on."""
    await chat_env.hears("satu")
    chat_env.agent.next(_ask_then_die)
    with pytest.raises(_PowerCut):
        await chat_env.do(await chat_env.claim(TURN))
    await chat_env.hears("dua")
    await chat_env.db.jump(_LEASE_OVER)
    chat_env.agent.next(calls_tool("update_customer_profile", partial(_note, chat_env)))
    await chat_env.drain()

    steps = await chat_env.db.fetch("SELECT step, kind FROM turn_steps ORDER BY step")
    assert [(row["step"], row["kind"]) for row in steps] == [
        (0, "read"),
        (1, "model"),
        (2, "tool"),
        (3, "read"),
        (4, "model"),
    ]
    assert await chat_env.bubbles() == ["Jawaban untuk: satu | dua"]


async def test_long_answers_are_several_bubbles_in_order_of_one_reply(chat_env: ChatEnv) -> None:
    paragraphs = [("Kalimat yang cukup panjang. " * 100).strip() for _ in range(3)]
    chat_env.agent.next(says("\n\n".join(paragraphs)))
    await chat_env.hears("ceritakan")
    await chat_env.drain()

    found = await chat_env.db.fetch("SELECT seq, reply_id, body FROM sends ORDER BY seq")
    assert [row["seq"] for row in found] == [1, 2, 3]
    assert [row["body"] for row in found] == paragraphs
    assert len({row["reply_id"] for row in found}) == 1


async def test_the_prompt_gets_the_settled_past_and_what_was_shown(chat_env: ChatEnv) -> None:
    await chat_env.hears("pertama")
    await chat_env.drain()
    await chat_env.hears("kedua")
    await chat_env.drain()

    turn = chat_env.agent.turns[1]
    assert [(said.by, said.text) for said in turn.history] == [
        ("customer", "pertama"),
        ("ai", "Jawaban untuk: pertama"),
    ]
    assert turn.shop.language == "id"
    assert turn.llm_config_name == "offline"
    assert timedelta(0) < turn.deadline <= timedelta(seconds=90)


async def test_losing_or_spoiling_the_cache_changes_nothing(chat_env: ChatEnv) -> None:
    for text in ("satu", "dua"):
        await chat_env.hears(text)
        await chat_env.drain()
    key = f"conversation-context:2:{chat_env.tenant}:{await chat_env.conversation_id()}"
    assert await chat_env.cache.get(key) is not None
    await chat_env.cache.set(key, b"\xffrubbish", timedelta(minutes=5))
    await chat_env.hears("tiga")
    await chat_env.drain()
    await chat_env.cache.delete(key)
    await chat_env.hears("empat")
    await chat_env.drain()

    assert [said.text for said in chat_env.agent.turns[3].history] == [
        "satu",
        "Jawaban untuk: satu",
        "dua",
        "Jawaban untuk: dua",
        "tiga",
        "Jawaban untuk: tiga",
    ]


async def test_resumed_turn_skips_messages_that_staff_answered(
    chat_env: ChatEnv,
) -> None:
    """An open turn had heard it; a person answered it; the next run must not answer it again."""
    await chat_env.hears("pertama")
    thinking = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim(TURN))
    await thinking.entered()
    conversation_id = await chat_env.conversation_id()
    await chat_env.people.send_as_staff(
        chat_env.tenant, conversation_id, "saya bantu", actor="rina"
    )
    thinking.go_on()
    await turn
    await chat_env.hears("kedua")
    await chat_env.people.return_to_ai(chat_env.tenant, conversation_id, actor="rina")
    await chat_env.drain()

    assert chat_env.agent.seen[-1] == ["kedua"]
    assert await chat_env.bubbles("ai") == ["Jawaban untuk: kedua"]
    *said, marker = chat_env.agent.turns[-1].history
    assert [each.text for each in said] == ["pertama", "saya bantu"]
    assert marker.by == "platform"


async def test_a_lost_lease_stops_the_model_at_once(test_database: TestDatabase) -> None:
    async with open_chat_env(test_database, conversation_lease_seconds=0.3) as chat_env:
        await chat_env.hears("halo")
        thinking = chat_env.agent.next_waits()
        turn = chat_env.thinking(await chat_env.claim(TURN))
        await thinking.entered()
        await chat_env.db.execute(
            "UPDATE conversations SET lease_epoch = lease_epoch + 1, lease_owner = $1",
            rows.new_id(),
        )
        assert await turn == "postponed"
        assert await chat_env.bubbles() == []


async def test_the_lease_is_renewed_while_the_model_thinks(test_database: TestDatabase) -> None:
    async with open_chat_env(test_database, conversation_lease_seconds=3) as chat_env:
        await chat_env.hears("halo")
        thinking = chat_env.agent.next_waits()
        turn = chat_env.thinking(await chat_env.claim(TURN))
        await thinking.entered()
        first = (await chat_env.conversation())["lease_until"]
        renewed = "SELECT lease_until <> $1 FROM conversations"
        await until(lambda: chat_env.db.fetchval(renewed, first))
        thinking.go_on()
        assert await turn == "done"
        assert (await chat_env.conversation())["lease_epoch"] == 1


class _PowerCut(BaseException):
    """The process is gone: nothing that would run afterwards runs."""


async def _dies(turn: Turn, journal: Journal) -> AgentOutcome:
    raise _PowerCut


async def _draft_then_die(turn: Turn, journal: Journal) -> AgentOutcome:
    await says("Draf pertama")(turn, journal)
    raise _PowerCut


async def _ask_then_die(turn: Turn, journal: Journal) -> AgentOutcome:
    request = ToolRequest(id="call-1", name="update_customer_profile", args={})
    await journal.record_response(
        ModelResponseStep(text="", tool_calls=(request,), model="scripted")
    )
    raise _PowerCut


async def _note(chat_env: ChatEnv, effect: EffectKey) -> str:
    """A tool that may happen once: it adds to what is there."""
    customer = CustomerId((await chat_env.conversation())["customer_id"])
    before = await chat_env.db.fetchval("SELECT note FROM customers") or ""
    return await _customers(chat_env).update_profile(
        chat_env.tenant, customer, note=f"{before}x", effect=effect
    )


def _customers(chat_env: ChatEnv) -> CustomerService:
    return CustomerService(chat_env.container.turns.uow, utc_now)
