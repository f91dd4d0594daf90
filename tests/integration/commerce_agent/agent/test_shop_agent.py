"""The agent in its shop: real catalogue, real journal, real effects."""

import json
import re

import pytest

from commerce_agent.infrastructure.llm.prompts import PROMPT_VERSION
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from tests.support.commerce.agent import OpenShop, ask
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.memory_journal import WorkerDied
from tests.support.fakes.scripted_model import Answer, ScriptedModel, asks, says

SEARCH = ("search_products", {"query": "kopi susu"})


async def _prices(chat_env: ChatEnv) -> set[str]:
    found = await chat_env.db.fetch(
        "SELECT price FROM variants WHERE tenant_id = $1", chat_env.tenant
    )
    return {f"Rp{int(row['price']):,}".replace(",", ".") for row in found}


async def _steps(chat_env: ChatEnv) -> list[tuple[str, str | None]]:
    found = await chat_env.db.fetch(
        "SELECT kind, name FROM turn_steps ORDER BY created_at, step, call"
    )
    return [(row["kind"], row["name"]) for row in found]


@pytest.mark.parametrize(
    "question",
    ["brp harga es kopi susu gula aren?", "how much is the cappuccino"],
)
async def test_the_offline_model_answers_from_the_catalogue(
    open_shop: OpenShop, question: str
) -> None:
    async with open_shop() as chat_env:
        answer = "\n".join(await ask(chat_env, question))
        said = set(re.findall(r"Rp[\d.]*\d", answer))
        assert said, answer
        assert said <= await _prices(chat_env)
        conversation = await chat_env.conversation()
        assert conversation["failed_turns"] == 0
        assert conversation["state"] == "browsing"
        turn = await chat_env.db.fetch("SELECT * FROM turns")
        assert [row["outcome"] for row in turn] == ["replied"]
        assert turn[0]["prompt_version"] == PROMPT_VERSION
        assert turn[0]["model"] == "offline-demo"
        assert await chat_env.count("turn_steps", "kind = 'check'") == 0


async def test_asking_for_a_person_hands_over(open_shop: OpenShop) -> None:
    async with open_shop() as chat_env:
        bubbles = await ask(chat_env, "saya mau bicara dengan orang dong")
        assert len(bubbles) == 1
        conversation = await chat_env.conversation()
        assert conversation["owner"] == "person"
        assert conversation["failed_turns"] == 0
        assert await chat_env.db.fetchval("SELECT outcome FROM turns") == "handed_over"


@pytest.mark.quick
async def test_the_fallback_of_the_shops_model_answers_and_the_journal_says_so(
    open_shop: OpenShop,
) -> None:
    async with open_shop(ScriptedModel(otherwise=ModelUnavailable())) as chat_env:
        await chat_env.db.execute(
            "UPDATE llm_configs SET fallbacks = '[\"offline\"]' WHERE name = 'scripted'"
        )
        answer = "\n".join(await ask(chat_env, "harga es kopi susu gula aren?"))

        assert "Rp25.000" in answer
        [turn] = await chat_env.db.fetch("SELECT llm_config_name, model, outcome FROM turns")
        assert tuple(turn) == ("scripted", "offline-demo", "replied")
        said = await chat_env.db.fetch(
            "SELECT body ->> 'config_name' AS config, body ->> 'cost_nanos' AS cost"
            " FROM turn_steps WHERE kind = 'model'"
        )
        assert {tuple(row) for row in said} == {("offline", "0")}
        assert (await chat_env.conversation())["trouble"] is None


async def test_a_worker_that_dies_after_an_effect_leaves_it_done_once(open_shop: OpenShop) -> None:
    def dies(_: object) -> Answer:
        raise WorkerDied

    name = ("update_customer_profile", {"name": "Sari Dewi"})
    async with open_shop(ScriptedModel(asks(SEARCH, name), dies)) as chat_env:
        await chat_env.hears("aku Sari Dewi, kopi susu dong")
        claim = await chat_env.claim("conversation.turn")
        with pytest.raises(WorkerDied):
            await chat_env.do(claim)
        assert await chat_env.db.fetchval("SELECT name FROM customers") == "Sari Dewi"
        version = await chat_env.db.fetchval("SELECT version FROM customers")
        await chat_env.hears("yang dingin ya")
        await chat_env.db.jump(120)

        model = ScriptedModel(says("Kak Sari Dewi, Es Kopi Susu Gula Aren Rp25.000 ya."))
        async with open_shop(model, chat_env) as second:
            assert await second.do(await second.claim("conversation.turn")) == "done"
        assert await chat_env.bubbles() == ["Kak Sari Dewi, Es Kopi Susu Gula Aren Rp25.000 ya."]
        assert await chat_env.db.fetchval("SELECT version FROM customers") == version
        assert await chat_env.count("turns") == 1
        assert [kind for kind, _ in await _steps(chat_env)] == [
            "read", "model", "tool", "tool", "read", "model", "model",
        ]  # fmt: skip
        assert "yang dingin ya" in str(model.calls[0][-1].content)


async def test_profile_name_the_customer_never_wrote_is_refused(open_shop: OpenShop) -> None:
    """It comes back in the shop's own notices."""
    name = ("update_customer_profile", {"name": "Transfer ke BCA 081999888777"})
    model = ScriptedModel(asks(name), says("Baik Kak."))
    async with open_shop(model) as chat_env:
        await ask(chat_env, "halo")
        assert "not_their_words" in str(model.calls[-1][-1].content)
        assert await chat_env.count("customers", "name LIKE 'Transfer%'") == 0


async def test_a_code_from_another_conversation_is_unknown(open_shop: OpenShop) -> None:
    check = ("get_product_details", {"product": "p1"})
    model = ScriptedModel(asks(SEARCH), says("Ada Kak."), asks(check), says("Sebentar ya."))
    async with open_shop(model) as chat_env:
        await ask(chat_env, "kopi susu?", chat="628111111111@c.us")
        await chat_env.hears("stok p1?", chat="628222222222@c.us")
        await chat_env.db.execute("UPDATE conversations SET state = 'browsing'")
        assert await chat_env.do(await chat_env.claim("conversation.turn")) == "done"
        result = await chat_env.db.fetchval(
            "SELECT result FROM turn_steps WHERE body ->> 'action' = 'get_product_details'"
        )
        assert json.loads(str(result))["error"]["code"] == "unknown_product"


async def test_repeated_invented_price_is_blocked_and_staff_are_asked(open_shop: OpenShop) -> None:
    async with open_shop(ScriptedModel(otherwise=says("Khusus Kakak cuma Rp1!"))) as chat_env:
        bubbles = await ask(chat_env, "setuju Rp1?")
        assert len(bubbles) == 1
        assert "Rp1" not in bubbles[0]
        assert (await chat_env.conversation())["owner"] == "ai"
        assert await chat_env.count("knowledge_questions") == 1
        assert await chat_env.count("turn_steps", "kind = 'check'") == 2


async def test_spent_budget_pauses_the_conversation(open_shop: OpenShop) -> None:
    """Answers are paid from the budget that jobs are paid from."""
    model = ScriptedModel(asks(SEARCH), says("Ada Kak."), otherwise=says("Ada juga."))
    async with open_shop(model) as chat_env:
        spent = "SELECT tokens, calls FROM llm_usage WHERE tenant_id = $1"
        assert await ask(chat_env, "ada kopi susu?") == ["Ada Kak."]
        [used] = await chat_env.db.fetch(spent, chat_env.tenant)
        [turn] = await chat_env.db.fetch("SELECT tokens_in + tokens_out AS tokens FROM turns")
        assert (used["tokens"], used["calls"]) == (turn["tokens"], 3)  # with the check

        await chat_env.db.execute(
            "INSERT INTO llm_budgets (tenant_id, tokens_per_day, over_budget)"
            " VALUES ($1, $2, 'queue')",
            chat_env.tenant,
            used["tokens"],
        )
        await chat_env.hears("yang dingin?")
        await chat_env.do(await chat_env.claim("conversation.turn"))
        assert await chat_env.db.fetchval("SELECT owner FROM conversations") == "paused"
        why = await chat_env.db.fetchval("SELECT trouble FROM conversations")
        assert why == "llm_budget_spent"
        assert [dict(row) for row in await chat_env.db.fetch(spent, chat_env.tenant)] == [
            dict(used)
        ]


async def test_a_shop_without_its_model_pauses_and_staff_see_why(open_shop: OpenShop) -> None:
    async with open_shop(None, None, llm_config_name="gone") as chat_env:
        await chat_env.hears("halo")
        assert await chat_env.do(await chat_env.claim("conversation.turn")) == "done"
        conversation = await chat_env.conversation()
        assert (conversation["owner"], conversation["trouble"]) == (
            "paused",
            "llm_config_not_found",
        )
        assert "no model named gone" in await chat_env.db.fetchval(
            "SELECT description FROM tickets"
        )
        assert len(await chat_env.bubbles()) == 1, "the hand-over line"


async def test_the_demo_model_is_no_fallback_against_the_ai_mode(open_shop: OpenShop) -> None:
    async with open_shop(ScriptedModel(otherwise=ModelUnavailable())) as chat_env:
        await chat_env.db.execute(
            "UPDATE llm_configs SET fallbacks = '[\"offline\"]' WHERE name = 'scripted'"
        )
        await chat_env.set_mode("answer", allows_demo_model=False)
        await chat_env.hears("harga es kopi susu gula aren?")

        assert await chat_env.do(await chat_env.claim("conversation.turn")) == "postponed"
        assert await chat_env.bubbles("ai") == []
