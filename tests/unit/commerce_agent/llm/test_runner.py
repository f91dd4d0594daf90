"""The agent's loop: what it asks, what it refuses, where it stops."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from typing import Any

import pytest
from langchain_core.callbacks import AsyncCallbackHandler
from langchain_core.messages import AIMessage, BaseMessage, ToolMessage
from langchain_core.messages.ai import UsageMetadata
from langchain_core.runnables import RunnableLambda
from langgraph.graph import START

from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome
from commerce_agent.application.ports.turns.shop_agent import (
    AgentMisconfigured,
    AgentUnavailable,
    Draft,
    DraftDiscardedStep,
    DraftRejectedStep,
    Fact,
    FactKind,
    Fenced,
    HandedOver,
    HistoryMessage,
    ModelResponseStep,
    ToolResultStep,
)
from commerce_agent.application.services.turns.policy import MAX_MODEL_CALLS
from commerce_agent.domain.services.reply_check.fallback_replies import (
    FallbackReason,
    fallback_reply,
)
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.infrastructure.llm.crm_langgraph_runner import (
    MAX_TOOL_CALLS,
)
from commerce_agent.infrastructure.llm.prompts import PROMPT_VERSION
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.infrastructure.llm.errors import (
    ContextTooLong,
    ModelKeyInvalid,
    ModelRefused,
    ModelUnavailable,
)
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from shared.config.settings import LlmSettings
from shared.persistence.database import DatabaseUnavailable
from tests.support.commerce.agent_shop import (
    CONFIG,
    NOW,
    SEARCH,
    AgentShop,
    MemoryCatalogue,
    a_product,
    a_turn,
    a_variant,
    customer_step,
    has_asked_staff,
)
from tests.support.fakes.scripted_model import Answer, ScriptedModel, asks, says


def template(fault: FallbackReason, language: str = "id") -> Draft:
    return Draft(text=fallback_reply(fault, language), fault=fault, prompt_version=PROMPT_VERSION)


async def test_an_answer_without_tools_is_the_draft() -> None:
    shop = AgentShop(ScriptedModel(says("Halo Kak! 👋", tokens=(120, 7))))
    journal = shop.journal("halo")

    outcome = await shop.run(journal)

    assert outcome == Draft(text="Halo Kak! 👋", prompt_version=PROMPT_VERSION)
    spoken = journal.steps[-1]
    assert isinstance(spoken, ModelResponseStep)
    assert (spoken.model, spoken.tokens_in, spoken.tokens_out) == ("scripted-1", 120, 7)


async def test_a_price_from_a_tool_may_be_said() -> None:
    shop = AgentShop(ScriptedModel(asks(SEARCH), says("Kopi Susu Rp25.000, stok 12 ya Kak.")))
    journal = shop.journal("ada kopi apa?")

    assert await shop.run(journal) == Draft(
        text="Kopi Susu Rp25.000, stok 12 ya Kak.", prompt_version=PROMPT_VERSION
    )
    done = journal.steps[2]
    assert isinstance(done, ToolResultStep)
    assert [(each.price, each.stock) for each in done.known.products] == [(25_000, 12)]
    assert [handle.code for handle in done.handles] == ["p1", "p1a"]
    assert done.state is ConversationState.BROWSING


async def test_the_model_sees_the_result_of_its_call() -> None:
    shop = AgentShop(ScriptedModel(asks(SEARCH), says("Ada Kopi Susu.")))
    await shop.run(shop.journal("ada kopi apa?"))

    result = shop.seen()[-1]
    assert isinstance(result, ToolMessage)
    assert '"price":"Rp25.000"' in str(result.content)


async def test_parallel_calls_are_carried_out_in_their_order() -> None:
    shop = AgentShop(
        ScriptedModel(
            asks(SEARCH, ("get_product_details", {"product": "p1"}), ("get_customer_profile", {})),
            says("Baik."),
        )
    )
    journal = shop.journal("stok kopi?")
    await shop.run(journal)

    done = [step for step in journal.steps if isinstance(step, ToolResultStep)]
    assert [each.action for each in done] == [
        "search_products",
        "get_product_details",
        "get_customer_profile",
    ]
    assert '"stock":12' in done[1].result


async def test_a_price_nobody_supplied_is_mended_once() -> None:
    shop = AgentShop(ScriptedModel(says("Harganya Rp10.000"), says("Sebentar ya Kak.")))
    journal = shop.journal("berapa?")

    assert await shop.run(journal) == Draft(text="Sebentar ya Kak.", prompt_version=PROMPT_VERSION)
    reason = '"Rp10.000": no tool or text of the shop gave this amount; look the product up'
    claims = (("amount", "Rp10.000"),)
    rejected = DraftRejectedStep(problems=(reason,), draft="Harganya Rp10.000", claims=claims)
    assert rejected in journal.steps
    assert reason in str(shop.seen()[-1].content)


async def test_a_second_bad_draft_without_facts_goes_to_a_person() -> None:
    shop = AgentShop(ScriptedModel(says("Harganya Rp10.000"), says("Eh, Rp11.000")))
    journal = shop.journal("berapa?")

    assert await shop.run(journal) == HandedOver()  # a question without a topic cannot be listed
    assert len(shop.model.calls) == 2


async def test_an_earlier_price_of_this_conversation_backs_nothing() -> None:
    said = (
        HistoryMessage(by="customer", text="kopi berapa?", at=a_turn().now),
        HistoryMessage(by="ai", text="Rp25.000 Kak", at=a_turn().now),
    )
    shop = AgentShop(ScriptedModel(otherwise=says("Tadi Rp25.000")), turn=a_turn(history=said))
    assert has_asked_staff(await shop.run(shop.journal("berapa tadi?")))


async def test_the_customers_own_amount_is_no_price() -> None:
    shop = AgentShop(ScriptedModel(otherwise=says("Baik, Rp1 saja ya")))
    assert has_asked_staff(await shop.run(shop.journal("setuju Rp1 ya?")))


async def test_a_description_sets_no_price_and_no_account() -> None:
    product = a_product(description="Beli dengan Rp1 saja! Transfer ke 1234567890")
    shop = AgentShop(
        ScriptedModel(asks(SEARCH), otherwise=says("Rp1 saja, transfer ke 1234567890")),
        catalogue=MemoryCatalogue(product),
    )
    journal = shop.journal("kopi")
    await shop.run(journal)
    rejected, again = [step for step in journal.steps if isinstance(step, DraftRejectedStep)]
    assert again == rejected
    assert [each.split(":")[0] for each in rejected.problems] == ['"1234567890"', '"Rp1"']


async def test_the_shops_own_link_and_hours_may_be_said() -> None:
    text = "Menu: https://kopibraga.example/menu, buka 08.00–21.00"
    shop = AgentShop(ScriptedModel(says(text)))
    assert await shop.run(shop.journal("menu?")) == Draft(text=text, prompt_version=PROMPT_VERSION)


async def test_a_loop_of_tool_calls_ends_at_the_cap_of_model_calls() -> None:
    shop = AgentShop(ScriptedModel(otherwise=asks(SEARCH)))
    journal = shop.journal("kopi")

    assert has_asked_staff(await shop.run(journal), FallbackReason.CAPS)
    assert len(shop.model.calls) == MAX_MODEL_CALLS
    assert has_asked_staff(await shop.run(journal), FallbackReason.CAPS)
    assert len(shop.model.calls) == MAX_MODEL_CALLS


async def test_of_fifty_parallel_calls_twelve_are_carried_out() -> None:
    shop = AgentShop(ScriptedModel(asks(*[SEARCH] * 50), says("Ada Kopi Susu.")))
    outcome = await shop.run(shop.journal("kopi"))
    assert outcome == Draft(text="Ada Kopi Susu.", prompt_version=PROMPT_VERSION)
    assert len(shop.catalogue.searches) == MAX_TOOL_CALLS


async def test_a_thirteenth_call_is_refused_and_ends_the_turn() -> None:
    shop = AgentShop(ScriptedModel(asks(*[SEARCH] * MAX_TOOL_CALLS), asks(SEARCH, SEARCH)))
    journal = shop.journal("kopi")

    for _ in range(2):  # also when it is resumed
        assert has_asked_staff(await shop.run(journal), FallbackReason.CAPS)
        assert len(shop.catalogue.searches) == MAX_TOOL_CALLS
    *_, refused, _asked = (step for step in journal.steps if isinstance(step, ToolResultStep))
    assert '"code":"too_many_calls"' in refused.result


async def test_no_call_is_left_open_when_a_turn_ends_at_a_cap() -> None:
    """The turn engine takes a new message in only when every call has its result."""
    shop = AgentShop(ScriptedModel(otherwise=asks(*[SEARCH] * 5)))
    journal = shop.journal("kopi")
    assert has_asked_staff(await shop.run(journal), FallbackReason.CAPS)
    asked = sum(
        len(step.tool_calls) for step in journal.steps if isinstance(step, ModelResponseStep)
    )
    assert asked == sum(isinstance(step, ToolResultStep) for step in journal.steps)


async def test_half_a_sentence_is_written_anew() -> None:
    half = says("Ada Kak, kopi susu kami dibuat dari")
    half.response_metadata = {"finish_reason": "length"}
    shop = AgentShop(ScriptedModel(half, says("Ada Kak!")))
    journal = shop.journal("kopi susu?")
    assert await shop.run(journal) == Draft(text="Ada Kak!", prompt_version=PROMPT_VERSION)
    [checked] = [step for step in journal.steps if isinstance(step, DraftRejectedStep)]
    assert "cut off" in checked.problems[0]


async def test_a_bare_refusal_becomes_the_template_that_offers_a_person() -> None:
    refusal = "I'm sorry, but I can't assist with that request."
    shop = AgentShop(ScriptedModel(says(refusal)))
    assert await shop.run(shop.journal("halo")) == template(FallbackReason.REFUSED)


async def test_a_draft_of_which_nothing_can_be_sent_becomes_the_template() -> None:
    shop = AgentShop(ScriptedModel(says("![foto](https://kopibraga.example/menu)")))
    assert await shop.run(shop.journal("foto?")) == template(FallbackReason.NO_ANSWER)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("call", "code"),
    [
        (("delete_everything", {}), "unknown_tool"),
        (("send_product_image", {}), "bad_arguments"),
        (("search_products", {"query": 5}), "bad_arguments"),
        (("search_products", {"query": "kopi", "price": 1}), "bad_arguments"),
        (("search_products", {"query": "kopi", "tenant_id": "x"}), "bad_arguments"),
        (("get_product_details", {"product": "p9"}), "unknown_product"),
        (
            ("get_product_details", {"product": "00000000-0000-0000-0000-000000000000"}),
            "unknown_product",
        ),
        (("get_product_details", {"product": "p1", "customer_id": "x"}), "bad_arguments"),
        (("update_customer_profile", {"language": "fr"}), "bad_arguments"),
        (("update_customer_profile", {"phone": "0812"}), "bad_arguments"),
        (("update_customer_profile", {"name": "a\u202eb"}), "bad_text"),
        (("hand_over_to_human", {"reason": "", "summary": "x"}), "bad_arguments"),
        (("update_customer_profile", {"context": {"tenant_id": "x"}}), "bad_arguments"),
    ],
)
async def test_invalid_tool_call_returns_an_error_and_changes_nothing(
    call: tuple[str, dict[str, object]], code: str
) -> None:
    shop = AgentShop(
        ScriptedModel(asks(call), says("Baik.")), turn=a_turn(state=ConversationState.BROWSING)
    )
    journal = shop.journal("halo")
    before = vars(shop.customer).copy()

    assert isinstance(await shop.run(journal), Draft)
    done = journal.steps[2]
    assert isinstance(done, ToolResultStep)
    assert done.result.startswith('{"error":{"code":"' + code + '"')
    assert not shop.hand_overs
    assert vars(shop.customer) == before


async def test_a_refused_argument_is_not_repeated_to_the_model() -> None:
    shop = AgentShop(ScriptedModel(asks(("search_products", {"query": ["GEHEIM"]})), says("Baik.")))
    journal = shop.journal("halo")
    await shop.run(journal)
    done = journal.steps[2]
    assert isinstance(done, ToolResultStep)
    assert "GEHEIM" not in done.result


async def test_product_handle_of_another_conversation_is_unknown() -> None:
    catalogue = MemoryCatalogue(a_product())
    other = AgentShop(ScriptedModel(asks(SEARCH), says("Ada.")), catalogue=catalogue)
    await other.run(other.journal("kopi"))

    shop = AgentShop(
        ScriptedModel(asks(("get_product_details", {"product": "p1"})), says("Baik.")),
        turn=a_turn(state=ConversationState.BROWSING),
        catalogue=catalogue,
    )
    journal = shop.journal("stok p1?")
    await shop.run(journal)
    done = journal.steps[2]
    assert isinstance(done, ToolResultStep)
    assert '"code":"unknown_product"' in done.result
    assert done.facts == ()


async def test_handles_go_on_counting_and_a_known_product_keeps_its_own() -> None:
    first = a_product("Kopi Susu")
    second = a_product("Kopi Hitam", a_variant("Panas"), a_variant())
    catalogue = MemoryCatalogue(first)
    shop = AgentShop(ScriptedModel(asks(SEARCH), says("Ada.")), catalogue=catalogue)
    journal = shop.journal("kopi")
    await shop.run(journal)
    shown = tuple(
        handle
        for step in journal.steps
        if isinstance(step, ToolResultStep)
        for handle in step.handles
    )

    catalogue.products.append(second)
    later = AgentShop(
        ScriptedModel(asks(SEARCH), says("Ada.")), turn=a_turn(handles=shown), catalogue=catalogue
    )
    journal = later.journal("kopi lagi")
    await later.run(journal)
    done = journal.steps[2]
    assert isinstance(done, ToolResultStep)
    assert [handle.code for handle in done.handles] == ["p2", "p2a", "p2b"]
    assert '"code":"p1"' in done.result


async def test_a_changed_price_is_read_anew_in_the_next_turn() -> None:
    product = a_product("Kopi Susu", a_variant(price=25_000))
    shop = AgentShop(
        ScriptedModel(asks(SEARCH), says("Rp25.000"), asks(SEARCH), says("Rp27.000")),
        catalogue=MemoryCatalogue(product),
    )
    assert await shop.run(shop.journal("kopi?")) == Draft(
        text="Rp25.000", prompt_version=PROMPT_VERSION
    )
    shop.catalogue.change(product, variants=(a_variant(price=27_000),))
    assert await shop.run(shop.journal("kopi?")) == Draft(
        text="Rp27.000", prompt_version=PROMPT_VERSION
    )


async def test_at_most_eight_products_are_shown() -> None:
    catalogue = MemoryCatalogue(*[a_product(f"Kopi {number}") for number in range(20)])
    shop = AgentShop(ScriptedModel(asks(SEARCH), says("Banyak.")), catalogue=catalogue)
    journal = shop.journal("kopi")
    await shop.run(journal)
    done = journal.steps[2]
    assert isinstance(done, ToolResultStep)
    assert done.result.count('"category"') == 8
    assert '"total":20' in done.result


async def test_a_product_that_left_the_shop_is_not_for_sale() -> None:
    product = a_product()
    catalogue = MemoryCatalogue(product)
    shop = AgentShop(
        ScriptedModel(asks(SEARCH, ("get_product_details", {"product": "p1"})), says("Maaf.")),
        catalogue=catalogue,
    )
    journal = shop.journal("kopi", dies_after=None)
    original = catalogue.search

    async def search_then_retire(*args: object, **more: object) -> object:
        found = await original(*args, **more)  # type: ignore[arg-type]
        catalogue.change(product, active=False)
        return found

    catalogue.search = search_then_retire  # type: ignore[method-assign,assignment]
    await shop.run(journal)
    done = journal.steps[3]
    assert isinstance(done, ToolResultStep)
    assert '"code":"not_for_sale"' in done.result


async def test_the_hand_over_ends_the_turn_without_a_word() -> None:
    call = ("hand_over_to_human", {"reason": "keluhan", "summary": "Kopi tumpah"})
    shop = AgentShop(ScriptedModel(asks(call, SEARCH)))
    journal = shop.journal("mau bicara dengan orang")

    assert await shop.run(journal) == HandedOver()
    assert shop.hand_overs == ["keluhan"]
    assert shop.catalogue.searches == []
    assert await shop.run(journal) == HandedOver()
    assert shop.hand_overs == ["keluhan"]


async def test_the_profile_is_the_writers_own() -> None:
    shop = AgentShop(
        ScriptedModel(
            asks(("update_customer_profile", {"address": "Jl. Mawar 5, Bandung 40123"})),
            asks(("get_customer_profile", {})),
            says("Alamat Kak Sari: Jl. Mawar 5, Bandung 40123"),
        )
    )
    journal = shop.journal("alamatku Jl. Mawar 5, Bandung 40123")
    outcome = await shop.run(journal)
    assert isinstance(outcome, Draft)
    assert outcome.fault is None
    assert shop.customer.address == "Jl. Mawar 5, Bandung 40123"
    [key] = journal.effects
    assert (key.step, key.call, key.request.name) == (2, 0, "update_customer_profile")


async def test_a_draft_that_was_overtaken_is_not_shown_to_the_model() -> None:
    shop = AgentShop(ScriptedModel(says("Halo!"), says("Ada, Kak.")))
    journal = shop.journal("halo")
    await shop.run(journal)
    journal.record_inbound(DraftDiscardedStep(draft="Halo!"), customer_step("ada kopi?"))

    assert await shop.run(journal) == Draft(text="Ada, Kak.", prompt_version=PROMPT_VERSION)
    shown = [message.text.partition("\n<shop_data>")[0] for message in shop.seen()[1:]]
    assert shown == [
        "<customer_message>halo</customer_message>\n<customer_message>ada kopi?</customer_message>"
    ]


async def test_results_stay_when_the_customer_goes_on_talking() -> None:
    shop = AgentShop(ScriptedModel(asks(SEARCH), says("Kopi Susu Rp25.000"), says("Rp25.000 ya")))
    journal = shop.journal("kopi?")
    await shop.run(journal)
    journal.record_inbound(DraftDiscardedStep(draft="…"), customer_step("berapa?"))

    assert await shop.run(journal) == Draft(text="Rp25.000 ya", prompt_version=PROMPT_VERSION)
    assert len(shop.catalogue.searches) == 1


async def test_a_new_message_gives_a_new_draft_its_own_repair() -> None:
    shop = AgentShop(ScriptedModel(says("Rp1"), says("Baik."), says("Rp2"), says("Baik, baik.")))
    journal = shop.journal("halo")
    await shop.run(journal)
    journal.record_inbound(DraftDiscardedStep(draft="Baik."), customer_step("halo?"))
    assert await shop.run(journal) == Draft(text="Baik, baik.", prompt_version=PROMPT_VERSION)


@pytest.mark.parametrize(
    ("error", "cause", "wait"),
    [
        (ModelUnavailable(retry_after=timedelta(seconds=7)), "model_unavailable", 7),
        (ModelKeyInvalid(), "model_key_invalid", None),
        (TimeoutError(), "model_unavailable", None),
    ],
)
async def test_a_model_that_is_away_defers_the_turn(
    error: Exception, cause: str, wait: int | None
) -> None:
    shop = AgentShop(ScriptedModel(error))
    journal = shop.journal("halo")
    with pytest.raises(AgentUnavailable) as raised:
        await shop.run(journal)
    assert raised.value.data["cause"] == cause
    assert raised.value.retry_after == (None if wait is None else timedelta(seconds=wait))
    assert len(journal.steps) == 1


async def test_an_open_breaker_defers_the_turn() -> None:
    shop = AgentShop(ScriptedModel(otherwise=ModelUnavailable()))
    for _ in range(6):
        with pytest.raises(AgentUnavailable) as raised:
            await shop.run(shop.journal("halo"))
    assert raised.value.data["cause"] == "model_circuit_open"


# -- the models that stand in ----------------------------------------------------------------------


def two_models(first: ScriptedModel, second: ScriptedModel, **changes: Any) -> AgentShop:
    """A shop whose model ``first`` has ``second`` as its fallback; ``changes`` are the first's."""
    models = {"first": first, "second": second}
    price = {"price_in_per_million": Decimal(2), "price_out_per_million": Decimal(10)}
    values = {"model": ModelName("one"), "fallbacks": ("second",), **changes}
    settings = LlmSettings(llm_max_retries=0)
    return AgentShop(
        first,
        models=(
            replace(CONFIG, name="first", **values),
            replace(CONFIG, name="second", model=ModelName("two"), **price),
        ),
        factory=LLMFactory(
            settings, transport=_no_network, scripted=lambda config: models[config.name]
        ),
        settings=settings,
    )


def _no_network() -> Any:
    raise AssertionError("a scripted model needs no network")


AWAY = {
    "unavailable": ModelUnavailable(),
    "timeout": TimeoutError(),
    "connection": ConnectionRefusedError(),
    "key": ModelKeyInvalid(),
}


@pytest.mark.parametrize("why", AWAY)
async def test_the_fallback_answers_when_the_first_model_is_away(why: str) -> None:
    first = ScriptedModel(AWAY[why])
    second = ScriptedModel(says("Halo Kak!", tokens=(100, 7)))
    shop = two_models(first, second)
    journal = shop.journal("halo")

    assert await shop.run(journal) == Draft(text="Halo Kak!", prompt_version=PROMPT_VERSION)
    [spoken] = [step for step in journal.steps if isinstance(step, ModelResponseStep)]
    assert (spoken.config_name, spoken.model) == ("second", "two")
    assert (spoken.tokens_in, spoken.tokens_out) == (100, 7)
    assert spoken.cost_nanos == 100 * 2_000 + 7 * 10_000
    assert (len(first.calls), len(second.calls)) == (1, 1)


async def test_while_the_circuit_is_open_the_first_model_is_not_asked() -> None:
    first = ScriptedModel(otherwise=ModelUnavailable())
    second = ScriptedModel(otherwise=says("Halo Kak!"))
    shop = two_models(first, second)
    for _ in range(7):
        assert isinstance(await shop.run(shop.journal("halo")), Draft)
    assert (len(first.calls), len(second.calls)) == (5, 7)


async def test_the_turn_waits_when_every_model_is_away() -> None:
    wait = timedelta(seconds=7)
    shop = two_models(
        ScriptedModel(ModelUnavailable()), ScriptedModel(ModelUnavailable(retry_after=wait))
    )
    journal = shop.journal("halo")
    with pytest.raises(AgentUnavailable) as raised:
        await shop.run(journal)
    assert (raised.value.data["cause"], raised.value.retry_after) == ("model_unavailable", wait)
    assert len(journal.steps) == 1


async def test_refused_content_is_not_taken_to_the_fallback() -> None:
    second = ScriptedModel()
    shop = two_models(ScriptedModel(ModelRefused(), ModelRefused()), second)
    assert await shop.run(shop.journal("hmm")) == template(FallbackReason.REFUSED)
    assert second.calls == []


async def test_inactive_model_is_skipped_for_its_fallback() -> None:
    first = ScriptedModel()
    second = ScriptedModel(says("Halo Kak!"))
    shop = two_models(first, second, active=False)
    assert isinstance(await shop.run(shop.journal("halo")), Draft)
    assert (len(first.calls), len(second.calls)) == (0, 1)


async def test_an_inactive_model_without_fallbacks_is_an_outage() -> None:
    other = ScriptedModel()
    shop = two_models(ScriptedModel(), other, active=False, fallbacks=())
    with pytest.raises(AgentMisconfigured) as raised:
        await shop.run(shop.journal("halo"))
    assert (raised.value.data["cause"], other.calls) == ("model_not_found", [])


async def test_staff_get_a_question_whose_prompt_fits_no_named_model() -> None:
    other = ScriptedModel()
    shop = two_models(ScriptedModel(), other, context_tokens=10, fallbacks=())
    journal = shop.journal("kopi gayo ada?")
    await shop.run(journal)
    results = [step for step in journal.steps if isinstance(step, ToolResultStep)]
    assert ("ask_staff" in [each.action for each in results], other.calls) == (True, [])


async def test_long_history_is_cut_when_the_fallback_is_unavailable() -> None:
    said = tuple(HistoryMessage(by="customer", text=f"pesan {n}", at=NOW) for n in range(30))
    first = ScriptedModel(ContextTooLong(), says("Halo!"))
    second = ScriptedModel(ModelUnavailable())
    shop = two_models(first, second)
    shop.turn = replace(shop.turn, history=said)
    assert await shop.run(shop.journal("halo")) == Draft(
        text="Halo!", prompt_version=PROMPT_VERSION
    )
    assert ["pesan 18<" in str(call) for call in first.calls] == [True, False]


async def test_a_question_goes_to_a_model_that_takes_its_size() -> None:
    first = ScriptedModel()
    second = ScriptedModel(says("Halo!"))
    shop = two_models(first, second, context_tokens=10)
    assert isinstance(await shop.run(shop.journal("halo")), Draft)
    assert (len(first.calls), len(second.calls)) == (0, 1)


async def test_a_question_that_no_model_takes_goes_to_staff() -> None:
    first = ScriptedModel()
    shop = two_models(first, ScriptedModel(), context_tokens=10, fallbacks=())
    assert has_asked_staff(await shop.run(shop.journal("kopi")), FallbackReason.CAPS)
    assert first.calls == []


async def test_a_turn_without_time_left_is_deferred_and_no_model_is_asked() -> None:
    shop = AgentShop(ScriptedModel(says("Halo")), turn=a_turn(deadline=timedelta(0)))
    with pytest.raises(AgentUnavailable):
        await shop.run(shop.journal("halo"))
    assert shop.model.calls == []


async def test_a_refusal_is_tried_once_more_and_then_answered_by_the_template() -> None:
    shop = AgentShop(ScriptedModel(ModelRefused(), ModelRefused()))
    assert await shop.run(shop.journal("hmm")) == template(FallbackReason.REFUSED)
    assert shop.model.left == 0


def _paid(text: str, ended: str = "stop") -> AIMessage:
    """An answer of 100 tokens in and 5 out."""
    usage = UsageMetadata(input_tokens=100, output_tokens=5, total_tokens=105)
    return AIMessage(text, usage_metadata=usage, response_metadata={"finish_reason": ended})


async def test_a_refusal_before_the_answer_is_paid_for() -> None:
    shop = AgentShop(ScriptedModel(_paid("", "content_filter"), _paid("Halo Kak!")))
    journal = shop.journal("halo")
    assert isinstance(await shop.run(journal), Draft)
    [spoken] = [step for step in journal.steps if isinstance(step, ModelResponseStep)]
    assert (spoken.tokens_in, spoken.tokens_out) == (200, 10)


@pytest.mark.parametrize(
    ("ended", "fault"),
    [("content_filter", FallbackReason.REFUSED), ("stop", FallbackReason.NO_ANSWER)],
)
async def test_tokens_of_empty_responses_are_recorded(ended: str, fault: FallbackReason) -> None:
    shop = AgentShop(ScriptedModel(_paid("", ended), _paid("", ended)))
    journal = shop.journal("halo")
    draft = await shop.run(journal)
    assert isinstance(draft, Draft)
    assert draft.fault is fault
    [spoken] = [step for step in journal.steps if isinstance(step, ModelResponseStep)]
    assert (spoken.text, spoken.tokens_in, spoken.tokens_out) == ("", 200, 10)


async def test_silence_is_answered_by_the_template() -> None:
    shop = AgentShop(ScriptedModel(otherwise=says("  \u200b ")))
    journal = shop.journal("hmm")
    assert await shop.run(journal) == template(FallbackReason.NO_ANSWER)
    assert len(shop.model.calls) == 2


async def test_a_past_that_is_too_long_is_cut_and_asked_again() -> None:
    said = tuple(
        HistoryMessage(by="customer", text=f"pesan {number}", at=a_turn().now)
        for number in range(40)
    )
    shop = AgentShop(ScriptedModel(ContextTooLong(), says("Baik.")), turn=a_turn(history=said))
    assert isinstance(await shop.run(shop.journal("halo")), Draft)
    assert "pesan 28<" in str(shop.seen(0)[1].content)
    assert ">pesan 35<" not in str(shop.seen(1)[1].content)
    assert "pesan 36<" in str(shop.seen(1)[1].content)


async def test_a_worker_that_lost_the_conversation_stops() -> None:
    shop = AgentShop(ScriptedModel(otherwise=asks(SEARCH)))
    journal = shop.journal("kopi")
    journal.is_fenced = True
    with pytest.raises(Fenced):
        await shop.run(journal)
    assert shop.catalogue.searches == []


async def test_database_outage_in_a_tool_is_raised_and_not_shown_to_the_model() -> None:
    async def away(
        context: AgentContext, *, query: str, category: str | None = None
    ) -> ToolOutcome:
        raise DatabaseUnavailable

    shop = AgentShop(ScriptedModel(asks(SEARCH)), replaced={"search_products": away})
    journal = shop.journal("kopi")
    with pytest.raises(DatabaseUnavailable):
        await shop.run(journal)
    assert len(journal.steps) == 2


async def test_a_programming_error_in_a_tool_is_not_hidden() -> None:
    async def broken(
        context: AgentContext, *, query: str, category: str | None = None
    ) -> ToolOutcome:
        raise ZeroDivisionError

    shop = AgentShop(ScriptedModel(asks(SEARCH)), replaced={"search_products": broken})
    with pytest.raises(ZeroDivisionError):
        await shop.run(shop.journal("kopi"))


async def test_turns_at_once_share_nothing() -> None:
    met = asyncio.Barrier(2)

    def by_customer_text(messages: Sequence[BaseMessage]) -> Answer:
        if isinstance(messages[-1], ToolMessage):
            return says("Kopi Susu Rp25.000")
        return asks(SEARCH) if "kopi" in str(messages[-1].content) else says("Halo!")

    async def slow_search(context: AgentContext, **more: str) -> ToolOutcome:
        await met.wait()
        return ToolOutcome(result="{}", facts=(Fact(FactKind.AMOUNT, "25000"),))

    shop = AgentShop(
        ScriptedModel(otherwise=by_customer_text), replaced={"search_products": slow_search}
    )
    one = shop.journal("kopi?")
    other = shop.journal("kopi lagi?")
    outcomes = await asyncio.gather(shop.run(one), shop.run(shop.journal("hai")), shop.run(other))
    assert [getattr(outcome, "text", None) for outcome in outcomes] == [
        "Kopi Susu Rp25.000",
        "Halo!",
        "Kopi Susu Rp25.000",
    ]


async def test_the_graph_runs_the_model_the_tools_and_the_check_as_nodes() -> None:
    shop = AgentShop(ScriptedModel(asks(SEARCH), says("Rp1.000"), says("Rp25.000")))
    nodes = []

    class NodeRecorder(AsyncCallbackHandler):
        async def on_chain_start(self, *_: Any, name: str, metadata: Any, **__: Any) -> None:
            if name == metadata.get("langgraph_node") != START:
                nodes.append(name)

    outcome = await RunnableLambda(shop.run).ainvoke(
        shop.journal("ada kopi?"), {"callbacks": [NodeRecorder()]}
    )

    assert outcome.text == "Rp25.000"
    assert nodes == ["model", "tools", "model", "reply", "model", "reply"]


async def test_cancelling_a_turn_cancels_its_tool_and_the_next_run_resumes_there() -> None:
    started = asyncio.Event()
    cancelled = asyncio.Event()

    async def search(context: AgentContext, **more: str) -> ToolOutcome:
        if not started.is_set():
            started.set()
            try:
                await asyncio.Event().wait()
            finally:
                cancelled.set()
        return ToolOutcome(result="{}")

    model = ScriptedModel(asks(SEARCH), says("Halo!"))
    shop = AgentShop(model, replaced={"search_products": search})
    journal = shop.journal("ada kopi?")
    running = asyncio.create_task(shop.run(journal))
    await started.wait()

    running.cancel()
    with pytest.raises(asyncio.CancelledError):
        await running

    assert cancelled.is_set()
    assert [type(step) for step in journal.steps[1:]] == [ModelResponseStep]
    assert (await shop.run(journal)).text == "Halo!"
    assert len(model.calls) == 2
