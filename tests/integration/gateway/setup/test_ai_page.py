"""The AI page: the recommended model, its cost, and the budget in the shop's currency."""

import re
from functools import partial
from types import SimpleNamespace
from urllib.parse import unquote

import pytest

from gateway.application.services.llm.configs import LLMConfigs
from llm_worker.application.probe import ProbeOutcome
from tests.support.gateway.app import a_key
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
    assert "About Rp48.000 for 100 chats" in page
    assert "Used today: about Rp0." in page
    assert "Counted today" not in page

    provider = re.search(r'name="provider" value="(\w+)"', form)[1]
    headers = owner | {"hx-current-url": "https://toko.example/console/ai?from=setup"}
    connect = partial(http.post, "/console/ai/model", headers=headers)
    answer = await connect(data={"provider": provider, "api_key": "sk-key"})

    assert answer.headers["hx-redirect"] == "/console/setup/next?after=model"
    query = "SELECT model, reasoning_effort FROM llm_configs WHERE tenant_id = $1 AND active"
    assert tuple(*await gateway_db.fetch(query, shop.id)) == ("gpt-5.4-mini", "low")
    assert "cannot hear voice notes" not in await ai.page()

    assert "under 18" in await text_of(http, "/console/ai/model/fields?provider=gemini", owner)
    await connect(data={"provider": "gemini", "api_key": "AIza-key"})
    assert tuple(*await gateway_db.fetch(query, shop.id)) == ("gemini-3.5-flash-lite", "low")
    page = await ai.page()
    assert "About Rp22.000 for 100 chats" in page
    assert page.count("A free key is for test chats only") == 1
    await connect(data={"provider": "openai", "api_key": "sk-key", "model": "not-listed"})
    page = await ai.page()
    assert "for 100 chats" not in page
    assert 'id="advanced" open' in page


def offers(page):
    """Return each offered model with its cost, and whether it takes one tap."""
    rows = page.partition('id="providers"')[0].split('data-model="')[1:]
    return [
        (row.partition('"')[0], re.search(r"Rp[\d.]+", row)[0], "hx-post" in row) for row in rows
    ]


async def test_small_models_are_offered_with_their_cost(http, owner, gateway_db, ai, model):
    luna = ("gpt-6-luna", "Rp6.100")
    haiku = ("claude-haiku-5-5", "Rp8.000")
    assert offers(await ai.page()) == [(*luna, False), (*haiku, False)]
    dialog = partial(text_of, http, "/console/ai/model/try?model=claude-haiku-5-5", owner)
    assert 'name="provider" value="anthropic"' in await dialog()

    await gateway_db.execute("UPDATE tenants SET llm_config_name = 'default-fast'")
    assert offers(await ai.page()) == [(*luna, False), (*haiku, False)]  # the operator's key
    assert 'hx-post="/console/ai/model/try"' in await dialog()

    await model.connect("claude-haiku-4-5", reads=True)
    mini = ("gpt-5.4-mini", "Rp48.000")
    assert offers(await ai.page()) == [(*haiku, True), (*mini, False), (*luna, False)]


async def test_a_trial_needs_an_offered_model_and_its_providers_key(
    http, owner, gateway_db, shop, model
):
    await model.connect("claude-haiku-4-5", reads=True)

    cases = [("gpt-6-luna", "api_key"), ("gpt-2", "model"), ("", "model")]
    for name, field in cases:
        refused = await http.post("/console/ai/model/try", data={"model": name}, headers=owner)

        assert list(field_errors(refused)) == [field], name

    query = "SELECT model FROM llm_configs WHERE tenant_id = $1"
    assert [row["model"] for row in await gateway_db.fetch(query, shop.id)] == ["claude-haiku-4-5"]


@pytest.fixture
def model(http, owner, gateway_db, shop, monkeypatch):
    async def connect(name, *, reads):
        async def passes(_self, _tenant, config):
            return ProbeOutcome(config=config, ok=True, sees_images=reads)

        monkeypatch.setattr(LLMConfigs, "test", passes)
        form = {"provider": "anthropic", "api_key": "sk-key", "model": name}
        response = await http.post("/console/ai/model", data=form, headers=owner)
        return unquote(response.headers["x-done"])

    query = (
        "SELECT sees_images FROM llm_configs c JOIN tenants t ON t.llm_config_name = c.name"
        " WHERE t.id = $1 AND c.active ORDER BY c.version DESC"
    )
    return SimpleNamespace(
        connect=connect,
        sees=partial(gateway_db.fetchval, query, shop.id),
        switch=partial(http.post, "/console/ai/model/images", headers=owner),
    )


async def test_a_model_sees_if_its_name_or_its_test_shows_that_it_can(model):
    for name, reads, sees in (
        ("claude-haiku-4-5", False, True),
        ("mine-1", True, True),
        ("mine-2", False, False),
    ):
        message = await model.connect(name, reads=reads)
        assert ("could not read the test photo" in message) is not reads
        assert await model.sees() is sees


async def test_the_switch_is_offered_and_a_new_key_keeps_its_position(ai, model):
    await model.connect("claude-haiku-4-5", reads=True)
    page = await ai.page()
    assert re.search(r'name="sees_images"[^>]* checked', page)
    assert "This model can read photos" not in page
    assert "cannot hear voice notes" in page

    await model.switch()
    await model.connect("claude-haiku-4-5", reads=True)
    assert await model.sees() is False
    assert "This model can read photos" in await ai.page()

    await model.switch(data={"sees_images": "true"})
    assert await model.sees() is True


async def test_a_shop_cannot_switch_the_platforms_model(ai, model, gateway_db):
    await gateway_db.execute("UPDATE tenants SET llm_config_name = 'default-fast'")
    assert re.search(r'name="sees_images"[^>]* disabled', await ai.page())
    assert (await model.switch()).status_code == 403
    assert await model.sees() is True


async def test_rest_connects_a_model_without_images_if_it_says_so(http, gateway_db, shop, model):
    key = await a_key(gateway_db, shop)
    await model.connect("mine", reads=True)
    body = {"provider": "anthropic", "sees_images": False}
    response = await http.put(f"/v1/crm/tenants/{shop.id}/ai/model", json=body, headers=key)
    assert (response.json()["sees_images"], await model.sees()) == (True, False)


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


async def test_the_page_says_when_the_budget_is_spent(ai):
    await ai.save(budget="5000")
    assert "budget is spent" not in await ai.page()
    await ai.save(budget="0")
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


async def test_standing_instructions_survive_a_client_that_does_not_know_them(
    http, ai, gateway_db, shop
):
    key = await a_key(gateway_db, shop, "tenant:read", "tenant:write")
    url = f"/v1/crm/tenants/{shop.slug}/ai/behaviour"

    async def put(**body):
        return await http.put(url, json=body, headers=key)

    await ai.save(instructions="Tanpa emoji\n\nPanggil Bunda", has_instructions="true")
    await ai.save(persona="Sari")
    assert (await put(persona="Dewi")).json()["instructions"] == ["Tanpa emoji", "Panggil Bunda"]
    assert (await put(instructions=["x"] * 21)).status_code == 422
    assert list(field_errors(await ai.save(instructions="x" * 201))) == ["instructions"]
    assert "Tanpa emoji\nPanggil Bunda</textarea>" in await ai.page()

    await ai.save(instructions="", has_instructions="true")
    assert (await put()).json()["instructions"] == []
    await put(instructions=["Singkat"])
    assert (await put(instructions=[])).json()["instructions"] == []


async def test_the_page_explains_how_the_checking_model_did(
    http, owner, gateway_db, shop, ai, monkeypatch
):
    words = "failed the test of checking replies"

    async def tested(self, tenant_id, name):
        digest = (await self.get(tenant_id, name)).model_digest
        insert = "INSERT INTO llm_doubt_tests VALUES ($1, $2, $3)"
        await gateway_db.execute(insert, tenant_id, digest, False)
        return ProbeOutcome(config=name, ok=True, judges_doubts=False)

    monkeypatch.setattr(LLMConfigs, "test", tested)
    assert 'id="checking-result"' not in await ai.page()  # the demo model checks nothing

    form = {"provider": "openai", "api_key": "sk-key"}
    connected = await http.post("/console/ai/model", data=form, headers=owner)
    assert connected.is_success
    page = await ai.page()
    assert words in page
    assert "Test the checking model" not in page

    await ai.save(checker="claude-smart")
    page = await ai.page()
    assert "has not been tested on that yet" in page
    assert "Test the checking model" in page

    await http.post("/console/ai/check/test", data={"name": "claude-smart"}, headers=owner)
    assert words in await ai.page()
