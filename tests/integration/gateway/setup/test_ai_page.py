"""The AI page: the recommended model, its cost, and the budget in the shop's currency."""

import re
from functools import partial
from types import SimpleNamespace

import pytest

from gateway.application.services.llm.configs import LLMConfigs
from llm_worker.application.probe import ProbeOutcome
from tests.support.gateway.console import field_errors, text_of
from tests.support.gateway.console import owner as owner


@pytest.fixture
def ai(http, owner, gateway_db, shop):
    async def shown_budget():
        page = await text_of(http, "/console/ai", owner)
        return re.search(r'name="budget"[^>]*value="([^"]*)"', page)[1]

    async def save(**form):
        return await http.post("/console/ai", data={"checker": "*"} | form, headers=owner)

    query = "SELECT cost_nanos_per_day FROM llm_budgets WHERE tenant_id = $1"
    return SimpleNamespace(
        page=partial(text_of, http, "/console/ai", owner),
        shown_budget=shown_budget,
        save=save,
        nanos=partial(gateway_db.fetchval, query, shop.id),
    )


async def test_one_key_connects_the_recommended_model(
    http, owner, gateway_db, shop, ai, monkeypatch
):
    async def passes(_self, _tenant, name):
        return ProbeOutcome(config=name, ok=True)

    monkeypatch.setattr(LLMConfigs, "test", passes)
    await gateway_db.execute("UPDATE tenants SET llm_config_name = 'offline'")
    page = await ai.page()
    form = page.partition('id="recommended"')[2].partition("</form>")[0]
    assert re.findall(r'name="(\w+)"', form) == ["provider", "api_key"]
    assert "About Rp16.000 for 100 chats" in page
    assert "Used today: about Rp0." in page
    assert "Counted today" not in page

    provider = re.search(r'name="provider" value="(\w+)"', form)[1]
    headers = owner | {"hx-current-url": "https://toko.example/console/ai?from=setup"}
    connect = partial(http.post, "/console/ai/model", headers=headers)
    answer = await connect(data={"provider": provider, "api_key": "AIza-key"})

    assert answer.headers["hx-redirect"] == "/console/setup"
    query = "SELECT model, reasoning_effort FROM llm_configs WHERE tenant_id = $1 AND active"
    assert tuple(*await gateway_db.fetch(query, shop.id)) == ("gemini-3.5-flash-lite", "low")

    await connect(data={"provider": "openai", "api_key": "sk-key"})
    assert "About Rp34.000 for 100 chats" in await ai.page()
    await connect(data={"provider": "openai", "model": "not-listed"})
    page = await ai.page()
    assert "for 100 chats" not in page
    assert 'id="advanced" open' in page


async def test_the_budget_is_in_rupiah_and_does_not_drift(gateway_db, shop, ai):
    await ai.save(budget="34rb")
    assert (await ai.nanos(), await ai.shown_budget()) == (2 * 10**9, "34.000")

    odd = 1_234_567_891
    await gateway_db.execute("UPDATE llm_budgets SET cost_nanos_per_day = $1", odd)
    await ai.save(budget=await ai.shown_budget(), tokens="500000")
    assert await ai.nanos() == odd

    assert list(field_errors(await ai.save(budget="banyak", persona="Sari"))) == ["budget"]
    assert list(field_errors(await ai.save(budget="1", hand_over_words="x" * 51))) == [
        "hand_over_words"
    ]
    assert await ai.nanos() == odd
    assert ">Sari</textarea>" not in await ai.page()

    await ai.save()
    assert await ai.nanos() is None


async def test_a_shop_without_a_dollar_rate_uses_dollars(gateway_db, shop, ai):
    await gateway_db.execute("UPDATE tenants SET currency = 'EUR' WHERE id = $1", shop.id)
    assert 'name="in_dollars"' in await ai.page()
    assert list(field_errors(await ai.save(budget="2.50"))) == ["budget"]

    await ai.save(budget="2.50", in_dollars="true")

    assert (await ai.nanos(), await ai.shown_budget()) == (2_500_000_000, "2.50")
    assert list(field_errors(await ai.save(budget="99999999999", in_dollars="true"))) == ["budget"]


@pytest.mark.parametrize("limit", ["budget", "tokens"])
async def test_the_page_says_when_the_budget_is_spent(ai, limit):
    await ai.save(**{limit: "5000"})
    assert "budget is spent" not in await ai.page()
    await ai.save(**{limit: "0"})
    assert "budget is spent" in await ai.page()


async def test_the_audit_log_shows_the_budget_in_rupiah(http, owner, ai):
    await ai.save(budget="34rb")
    assert "US$2.00 (≈ Rp34.000)" in await text_of(http, "/console/settings/audit-log", owner)


async def test_a_refused_part_of_the_form_saves_nothing(ai):
    before = await ai.nanos()

    by_checker = await ai.save(persona="Mbak Sari", checker="offline", budget="50.000")
    by_words = await ai.save(hand_over_words="x" * 500, checker="", budget="50.000")

    assert [*field_errors(by_checker), *field_errors(by_words)] == ["checker", "hand_over_words"]
    assert "Mbak Sari" not in await ai.page()
    assert await ai.nanos() == before
