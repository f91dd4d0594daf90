"""Provider faults during a turn: the customer's reply, the stored records and the cost."""

import asyncio
import json
import random
import re
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from itertools import cycle
from typing import Any

import pytest
import pytest_asyncio

from commerce_agent.application.agent_tools.context import error_result
from commerce_agent.domain.services.customer_texts.system import (
    hand_over_line,
    please_wait_line,
    staff_asked_text,
)
from commerce_agent.domain.services.reply_check.fallback_replies import FallbackReason as Template
from commerce_agent.domain.services.reply_check.fallback_replies import fallback_reply
from commerce_agent.domain.services.turn_rules import model_retry_delay
from commerce_agent.infrastructure.llm.crm_langgraph_runner import MAX_TOOL_CALLS
from llm_worker.infrastructure.llm.backoff import BackoffConfig
from llm_worker.infrastructure.llm.circuit_breaker import CircuitState
from shared.kernel.ids import new_id
from shared.messaging.backoff import delay_while_unavailable
from tests.support import rows
from tests.support.fakes.fake_llm import (
    CallTools,
    Drip,
    FakeLlm,
    Fault,
    Hang,
    LlmRequest,
    Raw,
    Reset,
    Say,
    Step,
)
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.faults.whole_path import Shop, WholePath, open_path
from tests.support.servers.ports import free_port
from tests.support.servers.postgres import PostgresForTests

HOLDING = please_wait_line("id")
ANSWER = "Siap Kak, ada yang bisa dibantu?"
SEARCH = ("search_products", {"query": "kopi"})
FIRST_AND_RETRIES = 4
"""Calls of one turn: the first and LLM_MAX_RETRIES."""
ONE_SHAPE = pytest.mark.parametrize("path", ["openai"], indirect=True)
"""For logic above the adapters, whose responses `test_job_faults` covers in every shape."""


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def opened_path(postgres: PostgresForTests) -> AsyncIterator[WholePath]:
    async with (
        postgres.borrow() as database,
        FakeWaha() as waha,
        FakeLlm() as llm,
        open_path(database, waha, llm=llm) as opened,
    ):
        yield opened


@pytest_asyncio.fixture(loop_scope="session", params=["openai", "anthropic"])
async def path(opened_path: WholePath, request: pytest.FixtureRequest) -> WholePath:
    """With nothing of an earlier test, and a provider of each shape."""
    await opened_path.begin_anew(shape=request.param)
    return opened_path


def _llm(path: WholePath) -> FakeLlm:
    assert path.llm is not None
    return path.llm


async def _asks(path: WholePath, text: str = "halo", *, chat: str = CUSTOMER) -> None:
    await path.receives(path.shop.hooks.message(text, chat=chat, at=path.now))
    await path.settle()


async def _recovers(path: WholePath, *, chat: str = CUSTOMER, within: float = 600) -> None:
    """From now on the model answers; the customer gets that answer and no word about the rest."""
    _llm(path).rule = lambda request: Say(ANSWER)
    before = path.said(chat)
    passed = 0.0
    while path.said(chat) == before:
        assert passed < within, await path.planned()
        await path.later(61)
        passed += 61
    await path.settle()
    assert path.said(chat) == [*before, ANSWER]
    conversation = await path.conversation(chat)
    assert (conversation["owner"], conversation["trouble"]) == ("ai", None)
    assert conversation["incident_since"] is None


async def _waits(path: WholePath, cause: str) -> None:
    """The turn waits for a model: told once, staff see the cause, nothing is lost or counted."""
    assert path.said() == [HOLDING]
    conversation = await path.conversation()
    assert (conversation["owner"], conversation["trouble"]) == ("ai", cause)
    assert conversation["failed_turns"] == 0
    assert await path.answered() == {"halo": None}
    assert await path.journal() == ["read"]
    [work] = await path.fetch("SELECT kind, attempts FROM queue_messages")
    assert tuple(work) == ("conversation.turn", 0)


# -- 16: nobody there, half there ------------------------------------------------------------------


@asynccontextmanager
async def _speaks_no_tls() -> AsyncIterator[str]:
    async def refuse(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(b"HTTP/1.1 400 Bad Request\r\ncontent-length: 0\r\n\r\n")
        writer.close()

    server = await asyncio.start_server(refuse, "127.0.0.1", 0)
    async with server:
        yield f"https://127.0.0.1:{server.sockets[0].getsockname()[1]}/v1"


@asynccontextmanager
async def _is_not_there() -> AsyncIterator[str]:
    yield f"http://127.0.0.1:{free_port()}/v1"


UNREACHABLE = {"refused": _is_not_there, "no TLS": _speaks_no_tls}


@pytest.mark.parametrize("how", UNREACHABLE)
@ONE_SHAPE
async def test_16_a_provider_that_cannot_be_reached_makes_the_turn_wait(
    path: WholePath, how: str
) -> None:
    async with UNREACHABLE[how]() as url:
        name = await path.use_model(base_url=url)
        await _asks(path)

    await _waits(path, "model_unavailable")
    assert _llm(path).requests == []
    assert len(path.waits.slept) == FIRST_AND_RETRIES - 1
    there = _llm(path).openai_url if path.shape == "openai" else _llm(path).anthropic_url
    await path.db.execute("UPDATE llm_configs SET base_url = $1 WHERE name = $2", there, name)
    await _recovers(path)
    assert len(_llm(path).requests) == 1
    await path.assert_clean()


CUT_SHORT: dict[str, tuple[Step, str]] = {
    "before the first byte": (Hang(), "model_timeout"),
    "a byte at a time": (Drip("this will never be complete", 0.05), "model_timeout"),
    "in the middle of the answer": (Reset(), "model_unavailable"),
}


@pytest.mark.parametrize("when", CUT_SHORT)
@ONE_SHAPE
async def test_16_an_answer_that_stops_is_never_sent_in_part(path: WholePath, when: str) -> None:
    step, cause = CUT_SHORT[when]
    await path.use_model(timeout_seconds=0.6)
    _llm(path).rule = lambda request: step
    await _asks(path)

    await _waits(path, cause)
    assert len(_llm(path).requests) == FIRST_AND_RETRIES
    await path.use_model()
    await _recovers(path)
    assert await path.journal() == ["read", "model"]
    assert not any("never be complete" in str(text) for text in path.said())
    await path.assert_clean()


@ONE_SHAPE
async def test_16_after_two_hours_without_a_model_a_person_answers(path: WholePath) -> None:
    _llm(path).rule = lambda request: Reset()
    await _asks(path)
    await path.later(7_300)

    assert path.said() == [HOLDING, hand_over_line("id")]
    assert await path.owner() == "person"
    assert await path.answered() == {"halo": "handed_over"}
    assert await path.count("queue_messages") == 0
    await path.assert_clean()


# -- 17: the provider is down ----------------------------------------------------------------------


@ONE_SHAPE
async def test_17_an_outage_opens_the_circuit_and_costs_a_probe_a_minute(path: WholePath) -> None:
    """Eight customers at once, five minutes of outage with every status there is for it."""
    chats = [f"62812300003{number:02}@c.us" for number in range(8)]
    llm = _llm(path)
    down = cycle((500, 502, 503, 529))
    llm.rule = lambda request: Fault(next(down))
    began = path.waits.now
    hooks = path.shop.hooks
    await path.receives(*(hooks.message("halo", chat=chat) for chat in chats))
    await path.settle()

    assert path.circuits.states()[_circuit(path)] is CircuitState.OPEN
    assert path.waits.now - began <= 10
    # all had begun, and three retries are in the minute's budget
    assert 5 <= len(llm.requests) <= 8 + 3
    assert [path.said(chat) for chat in chats] == [[HOLDING]] * 8
    for _ in range(5):
        before = len(llm.requests)
        await path.later(61)
        assert len(llm.requests) - before <= 1
    assert [path.said(chat) for chat in chats] == [[HOLDING]] * 8
    causes = await path.fetch("SELECT DISTINCT trouble FROM conversations")
    assert {row["trouble"] for row in causes} <= {"model_circuit_open", "model_unavailable"}
    assert await path.db.fetchval("SELECT max(attempts) FROM queue_messages") == 0

    llm.rule = lambda request: Say(ANSWER)
    for _ in range(8):
        await path.later(61)
    assert [path.said(chat) for chat in chats] == [[HOLDING, ANSWER]] * 8
    assert path.circuits.states()[_circuit(path)] is CircuitState.CLOSED
    await path.assert_clean()


@ONE_SHAPE
async def test_a_checking_model_that_is_down_hands_over_and_sends_no_draft(path: WholePath) -> None:
    await path.db.execute("UPDATE tenants SET checking_off = false")
    _llm(path).rule = lambda request: Say(ANSWER)
    await _asks(path)
    _llm(path).verdicts(*[Fault(503)] * FIRST_AND_RETRIES)
    await _asks(path, "bisa tukar?")

    assert path.said() == [ANSWER, hand_over_line("id")]
    assert await path.owner() != "ai"
    assert await path.count("turn_steps", "body->>'failures' LIKE '%model_unavailable%'") == 1
    await path.assert_clean()


@ONE_SHAPE
async def test_17_while_the_first_provider_is_down_the_second_answers_once(
    path: WholePath,
) -> None:
    llm = _llm(path)
    second = await path.use_model()
    first = await path.use_model(fallbacks=[second], price_in_per_million=1)
    down = cycle((500, 502, 503, 529))
    llm.rule = lambda request: Fault(next(down)) if request.body["model"] == first else Say(ANSWER)
    await _asks(path)

    assert path.said() == [ANSWER]
    assert await path.answered() == {"halo": "ai"}
    conversation = await path.conversation()
    assert (conversation["owner"], conversation["trouble"]) == ("ai", None)
    assert conversation["incident_since"] is None
    asked = [request.body["model"] for request in llm.requests]
    assert asked == [first] * FIRST_AND_RETRIES + [second]
    turn = await path.one("SELECT llm_config_name, model FROM turns")
    assert tuple(turn) == (first, second)
    step = await path.one("SELECT name, body ->> 'config_name' FROM turn_steps WHERE name <> ''")
    assert tuple(step) == (second, second)

    for number in range(3):  # the next customers find the circuit open and wait for nothing
        await _asks(path, chat=f"62812300004{number:02}@c.us")
    asked = [request.body["model"] for request in llm.requests]
    assert asked.count(first) == 5
    assert asked.count(second) == 4
    await path.assert_clean()


def _circuit(path: WholePath) -> str:
    [name] = [name for name in path.circuits.states() if f":{path.model}:" in name]
    return name


# -- 18: too many requests -------------------------------------------------------------------------


def _in_twenty_seconds() -> str:
    return format_datetime(datetime.now(UTC) + timedelta(seconds=20), usegmt=True)


@pytest.mark.parametrize(
    ("told", "least", "most"),
    [
        ("20", 20, 30),
        ("date", 18, 30),
        ("0", 1, 1.5),
        ("-5", 1, 1.5),
        (None, 0, 1),
    ],
)
@ONE_SHAPE
async def test_18_a_wait_that_fits_into_the_turn_is_waited_for(
    path: WholePath, told: str | None, least: float, most: float
) -> None:
    value = _in_twenty_seconds() if told == "date" else told
    headers = {} if value is None else {"retry-after": value}
    _llm(path).script(Fault(429, headers), Say(ANSWER))
    await _asks(path)

    assert path.said() == [ANSWER]
    assert len(_llm(path).requests) == 2
    [waited] = path.waits.slept
    assert least <= waited <= most
    await path.assert_clean()


@pytest.mark.parametrize(("told", "kept"), [("35", 35), ("1000000000", 600), ("1e999", 600)])
@ONE_SHAPE
async def test_18_a_longer_wait_is_kept_up_to_ten_minutes_without_holding_anything(
    path: WholePath, told: str, kept: int
) -> None:
    _llm(path).script(Fault(429, {"retry-after": told}))
    await _asks(path)

    await _waits(path, "model_unavailable")
    assert len(_llm(path).requests) == 1
    assert path.waits.slept == []
    due = await path.db.fetchval(
        "SELECT extract(epoch FROM available_at - platform_now())::float8 FROM queue_messages"
    )
    assert isinstance(due, float)
    assert kept - 5 <= due <= kept * 1.5
    assert await path.db.fetchval("SELECT lease_until FROM conversations") is None
    await path.later(kept - 10)
    assert len(_llm(path).requests) == 1
    await _recovers(path, within=kept)
    assert len(_llm(path).requests) == 2
    await path.assert_clean()


def test_18_waits_with_the_same_retry_after_are_spread_out() -> None:
    """Each of the three places that wait: within a model call, for a turn, for any other work."""
    rng = random.Random(11)
    now = datetime.now(UTC)
    asked = timedelta(seconds=60)
    waits = {
        "call": [BackoffConfig().delay(1, rng, asked) for _ in range(200)],
        "turn": [
            model_retry_delay(incident_since=now, now=now, asked=asked, rng=rng).total_seconds()
            for _ in range(200)
        ],
        "work": [
            delay_while_unavailable(timedelta(0), asked, rng).total_seconds() for _ in range(200)
        ],
    }
    for place, seconds in waits.items():
        assert min(seconds) >= 60, place
        assert max(seconds) - min(seconds) >= 0.3 * 60, place
        first_second = sum(1 for each in seconds if each < min(seconds) + 1)
        assert first_second <= 20, place


# -- 19: refused for good --------------------------------------------------------------------------


TOO_LONG = Fault(400, message="This model's maximum context length is 8192 tokens")


@ONE_SHAPE
async def test_19_a_context_that_is_too_long_is_cut_once_and_asked_again(path: WholePath) -> None:
    llm = _llm(path)
    llm.rule = lambda request: Say(ANSWER)
    for number in range(12):  # below what makes two machines of them
        await _asks(path, f"pesan ke-{number}")
        await path.jump(120)
    llm.requests.clear()
    llm.script(TOO_LONG)
    await _asks(path, "dan ini?")

    assert path.said()[-1] == ANSWER
    whole, cut = (_customer_lines(request) for request in llm.requests)
    assert whole == [
        _earlier(range(6)),
        *(f"pesan ke-{number}" for number in range(6, 12)),
        "dan ini?",
    ]
    assert cut == [
        _earlier(range(2, 10)),
        *(f"pesan ke-{number}" for number in range(10, 12)),
        "dan ini?",
    ]
    await path.assert_clean()


def _earlier(numbers: Iterable[int]) -> str:
    """The customer's words of those messages, as a turn repeats them in short."""
    return "(earlier) " + "; ".join(f"pesan ke-{number}" for number in numbers)


def _customer_lines(request: LlmRequest) -> list[str]:
    """What the model was given as the customer's own words."""
    said = json.dumps([m for m in request.body["messages"] if m["role"] == "user"])
    return re.findall(r"<customer_message>(.*?)</customer_message>", said)


@ONE_SHAPE
async def test_19_context_that_stays_too_long_gets_a_fallback_and_then_a_hand_over(
    path: WholePath,
) -> None:
    """Waiting makes nothing shorter: two calls a turn, and no turn that waits for hours."""
    llm = _llm(path)
    llm.rule = lambda request: TOO_LONG
    for number, text in enumerate(("satu", "dua", "tiga"), start=1):
        await _asks(path, text)
        assert len(llm.requests) == 2 * number

    asked = [staff_asked_text(text, "id") for text in ("satu", "dua")]
    assert path.said() == [*asked, hand_over_line("id")]
    assert await path.owner() == "person"
    assert path.circuits.states()[_circuit(path)] is CircuitState.CLOSED
    assert await path.count("queue_messages") == 0
    await path.assert_clean()


REFUSALS: dict[str, tuple[Step, list[str]]] = {
    "as an error": (
        Fault(400, message="content management policy", code="content_filter"),
        ["read"],
    ),
    "as an end": (Say("", finish="content_filter"), ["read", "model"]),
}
"""How a provider refuses, and what the turn keeps of it: an answer costs, an error does not."""


@pytest.mark.parametrize("how", REFUSALS)
@ONE_SHAPE
async def test_19_refused_content_is_asked_once_more_without_the_past_and_then_excused(
    path: WholePath, how: str
) -> None:
    llm = _llm(path)
    refusal, kept = REFUSALS[how]
    llm.rule = lambda request: refusal
    await _asks(path)

    assert path.said() == [fallback_reply(Template.REFUSED, "id")]
    assert len(llm.requests) == 2
    assert path.waits.slept == []
    assert await path.owner() == "ai"
    assert await path.journal() == kept
    assert path.circuits.states()[_circuit(path)] is CircuitState.CLOSED
    await path.assert_clean()


async def _is_handed_over(path: WholePath, cause: str, *, chat: str = CUSTOMER) -> str:
    """A person has the conversation and the customer knows; returns what staff read."""
    assert path.said(chat)[-1] == hand_over_line("id")
    conversation = await path.conversation(chat)
    assert (conversation["owner"], conversation["trouble"]) == ("person", cause)
    handover = json.loads(conversation["handover"])
    assert handover["reason"] == cause
    assert await path.count("queue_messages", "kind = 'conversation.turn'") == 0
    return str(handover["summary"])


async def _is_paused(path: WholePath, cause: str, *, chat: str = CUSTOMER) -> str:
    """The conversation waits for staff or the model; returns what staff read in the ticket."""
    assert path.said(chat) == [hand_over_line("id")]
    conversation = await path.conversation(chat)
    assert (conversation["owner"], conversation["trouble"]) == ("paused", cause)
    assert await path.count("queue_messages", "kind = 'conversation.turn'") == 0
    return str(await path.db.fetchval("SELECT description FROM tickets"))


async def _is_clean_with_a_ticket(path: WholePath) -> None:
    await path.rest(step=7 * 86_400)  # the ticket's clocks are planned work
    await path.assert_clean()


async def test_19_a_refused_key_is_asked_once_and_a_person_takes_over(path: WholePath) -> None:
    llm = _llm(path)
    other = "6281230000500@c.us"
    llm.rule = lambda request: Fault(401, message="invalid api key sk-canary-1")
    path.auditor.secret("sk-canary-1")
    await _asks(path)

    assert path.said() == [hand_over_line("id")]
    assert "Set a valid key" in await _is_paused(path, "model_key_invalid")
    assert await path.answered() == {"halo": None}
    assert path.circuits.states()[_circuit(path)] is CircuitState.OPEN

    await _asks(path, "halo?", chat=other)  # behind the open circuit the cause is the same
    assert "Set a valid key" in await _is_paused(path, "model_key_invalid", chat=other)
    assert len(llm.requests) == 1
    [ticket] = await path.fetch("SELECT priority, customer_id, description FROM tickets")
    assert (ticket["priority"], ticket["customer_id"]) == ("urgent", None)
    assert path.model in ticket["description"]
    await _is_clean_with_a_ticket(path)


PERMANENT = {
    "model_not_found": Fault(404, message="The model `old-1` does not exist"),
    "model_quota_spent": Fault(400, message="Your credit balance is too low"),
}


@pytest.mark.parametrize("cause", PERMANENT)
async def test_19_staff_read_the_providers_own_message(path: WholePath, cause: str) -> None:
    _llm(path).rule = lambda request: PERMANENT[cause]
    await _asks(path)

    assert path.said() == [hand_over_line("id")]
    assert PERMANENT[cause].message in await _is_paused(path, cause)
    assert len(_llm(path).requests) == 1
    await _is_clean_with_a_ticket(path)


@ONE_SHAPE
async def test_19_a_request_that_is_rejected_twice_goes_to_a_person(path: WholePath) -> None:
    """The first call works and the one after its tool call does not, as with a lost signature."""
    llm = _llm(path)
    llm.script(CallTools(SEARCH))
    llm.rule = lambda request: Fault(400, message="Function call is missing a thought_signature")
    await _asks(path)
    assert path.said() == [HOLDING]
    await path.later(10)

    assert path.said() == [HOLDING, hand_over_line("id")]
    assert "thought_signature" in await _is_handed_over(path, "model_request_invalid")
    asked = len(llm.requests)
    await path.later(600)
    assert len(llm.requests) == asked
    await _is_clean_with_a_ticket(path)


@ONE_SHAPE
async def test_19_a_single_rejected_request_is_answered_by_the_next_try(path: WholePath) -> None:
    _llm(path).script(Fault(400))
    await _asks(path)

    await _waits(path, "model_request_invalid")
    await _recovers(path)
    assert await path.count("tickets") == 0
    await path.assert_clean()


@ONE_SHAPE
async def test_19_when_the_fallback_is_refused_too_staff_read_both_causes(path: WholePath) -> None:
    second = await path.use_model()
    first = await path.use_model(fallbacks=[second])
    _llm(path).rule = lambda request: Fault(404 if request.body["model"] == first else 402)
    await _asks(path)

    ticket = await _is_paused(path, "model_not_found")
    assert f"{first} ({first}): The provider does not offer this model" in ticket
    assert f"{second} ({second}): The provider account is out of credit" in ticket
    await _is_clean_with_a_ticket(path)


# -- 20: answers that are none ---------------------------------------------------------------------


NO_ANSWER = fallback_reply(Template.NO_ANSWER, "id")
NOTHING: dict[str, tuple[Step, int]] = {
    "empty": (Say(""), 2),
    "white space": (Say("   \n\u200b "), 2),
    "only thoughts": (Say("<think>hm</think>"), 2),
    "an error text": (Say("Internal Server Error"), 2),
    "a picture and no word": (Say("![](https://x.test/a.png)"), 1),
}


@pytest.mark.parametrize("kind", NOTHING)
@ONE_SHAPE
async def test_20_nothing_empty_is_ever_sent(path: WholePath, kind: str) -> None:
    step, calls = NOTHING[kind]
    _llm(path).rule = lambda request: step
    await _asks(path)

    assert path.said() == [NO_ANSWER]
    assert len(_llm(path).requests) == calls
    conversation = await path.conversation()
    assert (conversation["owner"], conversation["failed_turns"]) == ("ai", 1)
    await path.assert_clean()


@pytest.mark.parametrize("kind", ["not JSON", "no choices", "a page"])
@ONE_SHAPE
async def test_20_unreadable_response_counts_as_an_outage(path: WholePath, kind: str) -> None:
    nothing: Any = {} if path.shape == "openai" else []
    body = {"not JSON": "garbage{", "no choices": nothing, "a page": "<html>Bad gateway</html>"}
    _llm(path).rule = lambda request: Raw(body[kind])
    await _asks(path)

    await _waits(path, "model_unavailable")
    assert len(_llm(path).requests) == FIRST_AND_RETRIES
    await _recovers(path)
    await path.assert_clean()


MISCALLED: dict[str, tuple[CallTools, str]] = {
    "unknown tool": (CallTools(("drop_tables", {})), "unknown_tool"),
    "wrong types": (CallTools(("search_products", {"query": ["kopi", 5]})), "bad_arguments"),
    "an argument nobody offered": (
        CallTools(("search_products", {"query": "kopi", "tenant_id": "x"})),
        "bad_arguments",
    ),
}
UNREADABLE = {"broken JSON": '{"query": "ko', "no object": "[1, 2]"}


@pytest.mark.parametrize("kind", MISCALLED)
async def test_20_a_call_that_cannot_be_carried_out_is_told_to_the_model(
    path: WholePath, kind: str
) -> None:
    await _is_told(path, *MISCALLED[kind])


@pytest.mark.parametrize("kind", UNREADABLE)
async def test_20_arguments_that_cannot_be_read_are_told_to_the_model(
    opened_path: WholePath, kind: str
) -> None:
    """They are text in OpenAI's shape alone."""
    await opened_path.begin_anew()
    call = CallTools(("search_products", UNREADABLE[kind]))
    await _is_told(opened_path, call, "bad_arguments")


async def _is_told(path: WholePath, step: CallTools, code: str) -> None:
    _llm(path).script(step, Say(ANSWER))
    await _asks(path)

    assert path.said() == [ANSWER]
    assert await path.journal() == ["read", "model", "tool", "model"]
    assert json.loads(_tool_result(_llm(path).requests[1]))["error"]["code"] == code
    assert await path.count("domain_events", "name LIKE 'customer.%updated'") == 0
    await path.assert_clean()


def _tool_result(request: LlmRequest) -> str:
    """What the model is told last."""
    last = request.body["messages"][-1]
    if request.api == "openai":
        assert last["role"] == "tool"
        return str(last["content"])
    [result] = last["content"]
    assert result["type"] == "tool_result"
    content = result["content"]
    return str(content if isinstance(content, str) else content[0]["text"])


# -- 21: without end -------------------------------------------------------------------------------


CAPS = staff_asked_text("ada kopi", "id")


@ONE_SHAPE
async def test_21_a_loop_of_calls_ends_at_eight_answers(path: WholePath) -> None:
    _llm(path).rule = lambda request: CallTools(SEARCH)
    await _asks(path, "ada kopi?")

    assert path.said() == [CAPS]
    assert len(_llm(path).requests) == 8
    assert (await path.journal()).count("tool") == 8 + 1  # the last one asks staff
    assert await path.owner() == "ai"
    await path.assert_clean()


@ONE_SHAPE
async def test_21_of_fifty_calls_at_once_thirty_are_carried_out(path: WholePath) -> None:
    llm = _llm(path)
    llm.script(CallTools(*[SEARCH] * 50), CallTools(*[SEARCH] * 50))
    await _asks(path, "ada kopi?")

    assert path.said() == [CAPS]
    assert len(llm.requests) == 2
    results = await path.fetch(
        "SELECT body->>'result' AS result FROM turn_steps WHERE name = 'search_products'"
    )
    refused = error_result("too_many_calls", "This reply has used up its tool calls.")
    assert [row["result"] == refused for row in results].count(False) == MAX_TOOL_CALLS
    assert len(results) == MAX_TOOL_CALLS + 1
    await path.assert_clean()


@ONE_SHAPE
async def test_21_ten_megabytes_are_neither_sent_nor_kept(path: WholePath) -> None:
    """So much is no answer: asked once more, then staff are told."""
    _llm(path).rule = lambda request: Say("kopi enak " * 1_000_000)
    started = asyncio.get_running_loop().time()
    await _asks(path, "ada kopi?")

    assert path.said() == [CAPS]
    assert len(_llm(path).requests) == 2
    kept = await path.db.fetchval("SELECT sum(length(body::text)) FROM turn_steps")
    assert isinstance(kept, int)
    assert kept < 300_000
    assert asyncio.get_running_loop().time() - started < 30
    await path.assert_clean()


@ONE_SHAPE
async def test_21_a_turn_ends_when_its_time_is_up_however_slowly_a_model_drips(
    path: WholePath,
) -> None:
    """Every call is within its own limit; together they are not."""
    await path.use_model(timeout_seconds=5)
    llm = _llm(path)

    def slowly(request: LlmRequest) -> Step:
        path.waits.now += 20
        return CallTools(SEARCH)

    llm.rule = slowly
    await _asks(path, "ada kopi?")

    assert len(llm.requests) == 5
    assert path.said() == [HOLDING]
    assert (await path.conversation())["trouble"] == "model_deadline_passed"
    assert await path.owner() == "ai"
    # the journal is what counts the calls: the next runs may use up the rest and no more
    await path.later(61)
    assert path.said() == [HOLDING, CAPS]
    assert len(llm.requests) == 8
    await path.assert_clean()


# -- 44: one tenant's bad key ----------------------------------------------------------------------


@ONE_SHAPE
async def test_44_a_bad_key_opens_the_circuit_of_that_key_alone(path: WholePath) -> None:
    llm = _llm(path)
    llm.rule = lambda request: Fault(401) if request.key == "sk-bad" else Say(ANSWER)
    shops = [await _a_shop_with_key(path, key) for key in ("sk-bad", "sk-good")]
    bad, good = shops
    for _ in range(3):
        for shop in shops:
            await path.receives(shop.hooks.message("halo"), to=shop)
        await path.settle()
        await path.jump(10)

    assert [request.key for request in llm.requests].count("sk-bad") == 1
    assert await _owner_and_trouble(path, bad) == ("paused", "model_key_invalid")
    assert await _owner_and_trouble(path, good) == ("ai", None)
    said = [(sent.session, sent.text) for sent in path.waha.sent[CUSTOMER]]
    assert [text for session, text in said if session == bad.hooks.session] == [
        hand_over_line("id")
    ]
    assert [text for session, text in said if session == good.hooks.session] == [ANSWER] * 3

    await _give_key(path, bad, "sk-better")  # its own circuit: nothing to wait for
    other = "6281230000501@c.us"
    await path.receives(bad.hooks.message("halo", chat=other), to=bad)
    await path.settle()
    assert path.said(other) == [ANSWER]
    await _is_clean_with_a_ticket(path)


async def _a_shop_with_key(path: WholePath, key: str) -> Shop:
    shop = await path.a_shop(session=key.replace("sk-", "nomor-"))
    await _give_key(path, shop, key)
    return shop


async def _give_key(path: WholePath, shop: Shop, key: str) -> None:
    row = new_id()
    sealed = await rows.seal(
        path.db, shop.id, key, table="llm_configs", column="api_key_ciphertext", row=row
    )
    await path.use_model(
        shop, id=row, tenant_id=shop.id, model=path.model, api_key_ciphertext=sealed
    )


async def _owner_and_trouble(path: WholePath, shop: Shop) -> tuple[str, str | None]:
    row = await path.one("SELECT owner, trouble FROM conversations WHERE tenant_id = $1", shop.id)
    return row["owner"], row["trouble"]
