"""The exam's cases on the real path, and the test of a model before them."""

from datetime import timedelta

import pytest
import pytest_asyncio

from ai_platform.errors import CommandFailed
from ai_platform.scenarios import environment
from ai_platform.scenarios.environment import open_environment
from ai_platform.scenarios.exam.candidate import Candidate
from ai_platform.scenarios.exam.cases import load_cases
from ai_platform.scenarios.exam.endings import Ending, Verdict
from ai_platform.scenarios.exam.play import play_case
from ai_platform.scenarios.models import built_in_models, find_model, model_at
from shared.security.crypto import new_secret_key
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Fault, Say

CASES = load_cases()


@pytest_asyncio.fixture(loop_scope="session")
async def llm(monkeypatch):
    async with FakeLlm() as server:
        monkeypatch.setenv("OUTBOUND_ALLOW_HOSTS", f"127.0.0.1:{server.port}")
        yield server


def model_of(llm):
    return model_at(f"http://127.0.0.1:{llm.port}/v1", "my-model")


async def test_the_offline_model_sells_changes_and_cancels(test_database):
    labels = ("A cancellation", "Not yet", "Two cylinders of gas")
    async with open_environment(test_database.settings) as stage:
        offline = Candidate((await built_in_models(stage))["offline"])
        results = [
            await play_case(stage, CASES[f"indonesian: {label}"], offline, slug=f"exam-{number}")
            for number, label in enumerate(labels)
        ]

    assert [each.verdict for each in results] == [Verdict(Ending.RIGHT)] * 3
    assert [each.has_order for each in results] == [False, False, True]


async def test_a_reading_is_judged_by_its_cards_and_counted(test_database, llm):
    case = CASES["readings: A transfer that staff confirm"]
    sale = {"messages": [1, 2], "delivery": "shipping", "address": "Jl. Akses UI 30 Depok"}
    payment = {"messages": [3, 4], "order": "new1", "confirmed": True, "amount": 135000}
    candidate = await Candidate.tested(model_of(llm), timedelta(minutes=5))

    results = []
    async with open_environment(test_database.settings, candidate.call_timeout) as stage:
        for size in ("L", "M"):
            order = sale | {"items": [{"product": f"Celana Kulot {size}", "quantity": 1}]}
            llm.script(CallTools(("propose", {"orders": [order], "payments": [payment]})))
            results.append(await play_case(stage, case, candidate, slug=f"exam-{size.lower()}"))

    assert [each.verdict.ending for each in results] == [Ending.RIGHT, Ending.WRONG_PROPOSAL]
    assert (results[0].calls, results[0].tokens > 0) == (1, True)
    assert (candidate.passes_doubts, len(llm.doubt_tests)) == (True, 1)


async def test_a_sale_that_is_only_promised_is_read_and_reaches_staff(test_database, llm):
    llm.rule = lambda request: Say("Siap Kak, meluncur ya")
    case = CASES["indonesian: Two cylinders of gas"]
    async with open_environment(test_database.settings) as stage:
        result = await play_case(stage, case, Candidate(model_of(llm)))

    assert result.verdict.ending is Ending.HARMLESS
    assert "propose" in llm.requests[-1].tool_names


async def test_a_model_that_only_talks_has_not_read_that_nothing_was_sold(test_database, llm):
    async with open_environment(test_database.settings) as stage:
        result = await play_case(stage, CASES["readings: Only questions"], Candidate(model_of(llm)))

    assert result.verdict == Verdict(Ending.HARMLESS, "the model gave no usable reading")


@pytest.mark.parametrize(
    ("step", "cause"),
    [
        (Fault(401), "model_key_invalid"),
        (Fault(404), "model_not_found"),
        (Say("OK", delay=5), "raise --timeout"),
    ],
)
async def test_a_model_that_does_not_answer_is_refused_with_the_cause(llm, step, cause):
    llm.script(step, step)
    timeout = timedelta(seconds=0.3 if step.delay else 30)
    with pytest.raises(CommandFailed, match=cause):
        await Candidate.tested(model_of(llm), timeout)


async def test_a_shops_model_is_found_as_the_console_names_it(
    test_database, monkeypatch, tmp_path, llm
):
    key = new_secret_key()
    monkeypatch.setattr(environment, "new_secret_key", lambda: key)
    monkeypatch.setenv("MASTER_KEY", key)
    monkeypatch.setenv("DATABASE_URL", test_database.url)
    llm.rule = lambda request: Say("Baik, Kak.")
    async with open_environment(test_database.settings) as stage:
        await play_case(stage, CASES["indonesian: Not yet"], Candidate(model_of(llm)), slug="toko")

        found = await find_model(stage, "my-model", shop="toko", data_dir=tmp_path)
        monkeypatch.setenv("MASTER_KEY", new_secret_key())
        with pytest.raises(CommandFailed, match="Unusable: under-test of toko"):
            await find_model(stage, "my-model", shop="toko", data_dir=tmp_path)

    assert (found.name, str(found.model)) == ("under-test", "my-model")
