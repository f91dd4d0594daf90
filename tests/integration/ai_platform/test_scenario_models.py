"""Scenarios run with a user's own model, and report what it used."""

from ai_platform.scenarios.environment import open_environment
from ai_platform.scenarios.models import model_at
from ai_platform.scenarios.run import run_scenario
from ai_platform.scenarios.scenario import LoadedScenario, Scenario
from tests.support.fakes.fake_llm import FakeLlm, Say


async def test_a_model_on_the_users_server_answers_and_is_counted(
    test_database, monkeypatch, tmp_path
):
    chat = [{"customer": "halo"}, {"reply": "dari server"}]
    filed = LoadedScenario(scenario=Scenario(title="Hello", chat=chat), file=tmp_path / "a.yaml")
    async with FakeLlm() as llm:
        llm.script(Say("Halo dari server."))
        monkeypatch.setenv("OUTBOUND_ALLOW_HOSTS", f"127.0.0.1:{llm.port}")
        model = model_at(f"http://127.0.0.1:{llm.port}/v1", "my-model")
        async with open_environment(test_database.settings) as stage:
            result = await run_scenario(stage, filed, config=model.name, slug="own", model=model)

    assert list(result.problems) == []
    assert llm.requests[0].body["model"] == "my-model"
    assert (result.usage.calls, result.usage.orders) == (2, 0), "the reply and its check"
    assert result.usage.tokens_in > 0
