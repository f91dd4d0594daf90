"""The checking model: its prompts, its verdicts, its fallbacks and its journal."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest

from commerce_agent.application.agent_tools.context import (
    AgentContext,
    Consent,
    ToolOutcome,
    as_result,
)
from commerce_agent.application.agent_tools.sale_overview import SALE_OVERVIEW
from commerce_agent.application.ports.turns.shop_agent import (
    AgentUnavailable,
    Block,
    Draft,
    DraftRejectedStep,
    HandedOver,
    ModelResponseStep,
    ToolRequest,
)
from commerce_agent.domain.value_objects.replies import TurnFacts
from commerce_agent.infrastructure.llm.draft_check import parse_verdict, refused_by
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.circuit_breaker import CircuitOpenError
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from shared.kernel.json_codec import decode_json
from tests.support.commerce.agent_shop import (
    CONFIG,
    AgentShop,
    MemoryCatalogue,
    a_product,
    a_turn,
    a_variant,
    customer_step,
    has_asked_staff,
)
from tests.support.fakes.memory_journal import MemoryJournal, WorkerDied
from tests.support.fakes.scripted_model import ScriptedModel, asks

HALAL = "Semua bersertifikat halal MUI."
UNSUPPORTED = '```json\n{"unsupported": ["bersertifikat halal MUI"]}\n```'
CHEAP = replace(CONFIG, name="cheap")
PROFILE = "get_customer_profile"


def checked_shop(*answers, verdicts=(), checker="cheap", seconds=90.0, **more) -> AgentShop:
    model = ScriptedModel(*answers)
    turn = a_turn(deadline=timedelta(seconds=seconds))
    model.verdicts(*verdicts)
    turn = replace(turn, shop=replace(turn.shop, checking_model=checker))
    return AgentShop(model, turn=turn, **{"models": (CONFIG, CHEAP), **more})


def verdicts_in(journal) -> list[ModelResponseStep]:
    return [s for s in journal.steps if isinstance(s, ModelResponseStep) and s.is_check]


async def test_a_refused_claim_is_repaired_and_each_draft_is_checked_once() -> None:
    honest = "Soal halal saya belum tahu."
    shop = checked_shop(HALAL, honest, verdicts=[UNSUPPORTED])
    journal = shop.journal("halal?")
    for _ in range(2):  # also when the turn is resumed
        assert (await shop.run(journal)).text == honest
    [rejected] = [step for step in journal.steps if isinstance(step, DraftRejectedStep)]
    assert rejected.problems[0].startswith('"bersertifikat halal MUI"')
    assert [step.config_name for step in verdicts_in(journal)] == ["cheap", "cheap"]
    assert len(shop.model.checks) == 2


async def test_a_claim_that_is_refused_twice_becomes_a_question_to_staff() -> None:
    shop = checked_shop(HALAL, HALAL, verdicts=[UNSUPPORTED, UNSUPPORTED])
    assert has_asked_staff(await shop.run(shop.journal("halal?")))


@pytest.mark.parametrize("failure", ["Looks fine!", '{"unsupported": "none"}', ModelUnavailable()])
async def test_the_fallbacks_and_then_the_chat_model_are_asked(failure) -> None:
    models = (CONFIG, replace(CHEAP, fallbacks=("spare",)), replace(CONFIG, name="spare"))
    shop = checked_shop(HALAL, verdicts=[failure, failure], models=models)
    journal = shop.journal("halal?")
    assert (await shop.run(journal)).text == HALAL
    [verdict] = verdicts_in(journal)
    assert verdict.config_name == "test"
    assert [each.partition(":")[0] for each in verdict.failures] == ["cheap", "spare"]


@pytest.mark.parametrize(
    ("models", "code"),
    [
        ((CONFIG,), "llm_config_not_found"),
        ((CONFIG, replace(CHEAP, active=False)), "model_not_found"),
    ],
)
async def test_the_chat_model_replaces_a_checking_model_that_is_gone(models, code) -> None:
    shop = checked_shop(HALAL, HALAL, verdicts=[UNSUPPORTED, UNSUPPORTED], models=models)
    journal = shop.journal("halal?")
    assert has_asked_staff(await shop.run(journal))
    assert verdicts_in(journal)[0].failures == (f"cheap: {code}",)


async def test_without_a_verdict_the_chat_is_handed_over_without_a_repair() -> None:
    shop = checked_shop(HALAL, verdicts=["Fine.", ModelUnavailable()])
    assert await shop.run(shop.journal("halal?")) == HandedOver()
    assert shop.hand_overs[0].startswith("Model pemeriksa")


async def test_a_model_that_never_answers_leaves_time_for_the_hand_over() -> None:
    shop = checked_shop(HALAL, verdicts=[asyncio.Event()], checker="test", seconds=0.3)
    shop.runner.monotonic = lambda: 0.0
    journal = MemoryJournal(shop.turn, [customer_step("halal?"), ModelResponseStep(text=HALAL)])
    assert await shop.run(journal) == HandedOver()


async def test_a_turn_that_has_no_time_left_is_checked_when_it_resumes() -> None:
    shop = checked_shop(checker="test")
    journal = MemoryJournal(shop.turn, [customer_step("halal?"), ModelResponseStep(text=HALAL)])
    times = iter([0.0])
    shop.runner.monotonic = lambda: next(times, 90.0)
    with pytest.raises(AgentUnavailable):
        await shop.run(journal)
    assert (await shop.run(journal)).text == HALAL
    assert len(shop.model.checks) == 1


async def test_a_hand_over_does_not_wait_for_a_verdict_on_its_words() -> None:
    call = ("hand_over_to_human", {"reason": "Komplain", "summary": "Sobek", "reply": "Maaf ya."})
    shop = checked_shop(verdicts=[asyncio.Event()], checker="test", seconds=0.4)
    request = ToolRequest(id="1", name=call[0], args=call[1])
    steps = [customer_step("bajunya sobek"), ModelResponseStep(text="", tool_calls=(request,))]
    journal = MemoryJournal(shop.turn, steps)
    times = iter([0.0])
    shop.runner.monotonic = lambda: next(times, 0.2)
    assert await shop.run(journal) == HandedOver()
    assert verdicts_in(journal)[0].failures


async def with_block(context: AgentContext) -> ToolOutcome:
    return ToolOutcome(result="{}", blocks=(Block(name="order", text="Isi keranjang"),))


async def test_without_a_verdict_only_the_owed_blocks_are_sent() -> None:
    answers = asks((PROFILE, {})), f"{HALAL} [[order]]"
    shop = checked_shop(
        *answers, verdicts=["?", "?"], replaced={"get_customer_profile": with_block}
    )
    outcome = await shop.run(shop.journal("halal?"))
    assert isinstance(outcome, Draft)
    assert (outcome.text, len(outcome.blocks), outcome.fault) == ("", 1, "unchecked")


async def test_a_reply_of_blocks_alone_is_not_checked() -> None:
    shop = checked_shop(
        asks((PROFILE, {})), "[[order]] 🙏", replaced={"get_customer_profile": with_block}
    )
    assert (await shop.run(shop.journal("keranjang?"))).fault is None
    assert shop.model.checks == []


async def test_the_offline_model_is_not_checked() -> None:
    shop = checked_shop(checker="test", models=(replace(CONFIG, provider=ProviderType.OFFLINE),))
    journal = shop.journal("halo")
    assert (await shop.run(journal)).fault is None
    assert verdicts_in(journal) == []


async def test_a_minimum_length_of_answers_does_not_apply_to_verdicts() -> None:
    shop = checked_shop(HALAL, checker="test", models=(replace(CONFIG, min_answer_length=25),))
    assert (await shop.run(shop.journal("halal?"))).text == HALAL


@pytest.mark.parametrize(
    ("text", "claims"),
    [
        ('Sure {see below}:\n```json\n{"unsupported": []}\n```\nDone {ok}', 0),
        ('{"unsupported": ["a {b}", "c"]}', 2),
        ('{"unsupported": []} or rather {"unsupported": ["a"]}', None),
        ('{"unsupported": ["cut o', None),
        ('{"consent": "yes"}', None),
        ("[]", None),
    ],
)
def test_a_verdict_may_stand_in_prose(text: str, claims: int | None) -> None:
    verdict = parse_verdict(text)
    assert (None if verdict is None else len(refused_by(verdict, ()))) == claims


def asking_shop(*verdicts, checker="test") -> tuple[AgentShop, list[Consent]]:
    heard: list[Consent] = []

    async def tool(context: AgentContext) -> ToolOutcome:
        before = context.effect()
        heard.append(await context.ask_consent("1 x Gamis", "", "gas"))
        assert context.effect() == before
        return ToolOutcome(result="{}")

    answers = (asks((PROFILE, {})), "Baik, Kak.") * 2
    return checked_shop(
        *answers, verdicts=verdicts, checker=checker, replaced={"get_customer_profile": tool}
    ), heard


@pytest.mark.parametrize(
    ("verdict", "checker", "expected"),
    [
        ('Answer: {"consent": "Yes"}', "test", Consent.YES),
        ('{"consent": "no"}', "test", Consent.NO),
        ('{"consent": true}', "test", Consent.UNSURE),
        ('{"consent": "yes"}, {"consent": "no"}', "test", Consent.UNSURE),
        ("yes", "test", Consent.UNSURE),
        (ModelUnavailable(), "test", Consent.UNSURE),
        ('{"consent": "yes"}', None, Consent.UNSURE),
    ],
)
async def test_only_a_clear_verdict_is_consent(verdict, checker, expected) -> None:
    shop, heard = asking_shop(verdict, checker=checker)
    await shop.run(shop.journal("gas"))
    assert heard == [expected]


async def test_consent_is_paid_for_once_and_asked_anew_after_another_message() -> None:
    shop, heard = asking_shop('{"consent": "yes"}', '{"consent": "no"}')
    crashed = shop.journal("gas", dies_after=2)
    with pytest.raises(WorkerDied):
        await shop.run(crashed)
    journal = MemoryJournal(shop.turn, crashed.steps)
    assert (await shop.run(journal)).text == "Baik, Kak."
    consent, draft = (f"{each[0].text}{each[1].text}" for each in shop.model.checks)
    assert "unsupported" not in consent
    assert "consent" not in draft
    journal.record_inbound(customer_step("gas"))
    await shop.run(journal)
    assert heard == [Consent.YES, Consent.NO]


async def test_the_prompt_shows_every_product_by_its_axes_and_what_tools_did() -> None:
    def dress(name: str):
        variants = (
            a_variant(f"{colour} / {size}", stock=0 if (colour, size) == ("Sage", "L") else 4)
            for colour in ("Hitam", "Sage", "Mocca", "Navy", "Maroon")
            for size in ("S", "M", "L", "XL", "XXL")
        )
        return a_product(name, *variants, description="Bahan ceruty, tidak menerawang.")

    catalogue = MemoryCatalogue(*map(dress, ("Gamis Aluna", "Gamis Kirana", "Gamis Zahra")))
    search = asks(("search_products", {"query": "gamis"}))
    shop = checked_shop(search, "Gamis Aluna lebih adem daripada Zahra.", catalogue=catalogue)
    await shop.run(shop.journal("ada gamis?"))
    [[_, data]] = shop.model.checks
    facts = decode_json(data.content)["facts"]
    assert list(facts["products"]) == ["Gamis Aluna", "Gamis Kirana", "Gamis Zahra"]
    aluna = facts["products"]["Gamis Aluna"]
    assert [len(each) for each in aluna["axes"].values()] == [5, 5]
    assert (aluna["sold_out"], aluna["price"]) == (["Sage / L"], "Rp25.000")
    assert facts["done"] == ["search_products {'query':'gamis'}: done"]


async def test_the_prompt_has_each_variant_that_the_agent_saw_whatever_the_draft_calls_it() -> None:
    variants = (a_variant(f"Oppo A{number}") for number in range(10, 30))
    catalogue = MemoryCatalogue(a_product("Tempered Glass", *variants), a_product("Case Macaron"))
    search = asks(("search_products", {"query": ""}))
    shop = checked_shop(search, "Macaron cocok dengan TG, Kak.", catalogue=catalogue)

    await shop.run(shop.journal("anti gores?"))

    glass = decode_json(shop.model.checks[0][1].content)["facts"]["products"]["Tempered Glass"]
    assert glass["price"] == "Rp25.000"
    assert "Oppo A29" in glass["codes"]


async def test_the_prompt_has_all_earlier_lookups() -> None:
    passages = ("Tukar ukuran maksimal 3 hari.", "Reseller dapat potongan.")
    rates = {"shipping_to": "Depok", "rates": ["JNE 2-3 days"]}
    data = {"categories": ["Gamis"], "looked_up_earlier": [{"passage": passages[1]}, rates]}

    async def overview(context: AgentContext) -> ToolOutcome:
        return ToolOutcome(result=as_result(data), known=TurnFacts(knowledge=passages))

    shop = checked_shop("Bisa tukar dalam tiga hari.", replaced={SALE_OVERVIEW: overview})
    await shop.run(shop.journal("berapa lama tadi?"))
    facts = decode_json(shop.model.checks[0][1].content)["facts"]
    assert (facts["knowledge"], facts["done"]) == (list(passages), "nothing")
    assert facts["lookups"] == [{"categories": ["Gamis"], "looked_up_earlier": [rates]}]


async def test_a_new_field_of_a_result_reaches_both_checks() -> None:
    async def tool(context: AgentContext) -> ToolOutcome:
        return ToolOutcome(result=as_result({"loyalty": {"credit": "Rp7.300", "note": "Rp9.100"}}))

    true = "Saldo Kakak Rp7.300."
    shop = checked_shop(
        asks((PROFILE, {})), "Saldo Rp9.100.", true, replaced={"get_customer_profile": tool}
    )
    assert (await shop.run(shop.journal("saldo?"))).text == true
    [[_, data]] = shop.model.checks
    assert '"credit":"Rp7.300"' in data.text


async def test_a_check_waits_while_another_chat_probes_the_recovering_model() -> None:
    paused = CircuitOpenError(CONFIG.name, retry_after=timedelta(0), cause="model_unavailable")
    shop = checked_shop("Buka, Kak.", verdicts=[paused], checker=CONFIG.name)
    journal = shop.journal("buka?")

    with pytest.raises(AgentUnavailable) as raised:
        await shop.run(journal)

    assert raised.value.data["cause"] == "model_circuit_open"
    assert isinstance(await shop.run(journal), Draft)
