"""An invalid row that an operator inserted breaks nothing else, and `doctor` names it."""

import pytest

from ai_platform.doctor.models import check_models
from llm_worker.infrastructure.persistence.llm_settings import SqlLLMSettingsSource
from shared.persistence.database import open_database
from tests.support.gateway.app import KEYS, a_key

_MODEL = "INSERT INTO llm_configs (name, provider, model, api_key_env) VALUES ('typo', {})"
ROWS = [
    ("llm_configs", _MODEL.format("'opnai', 'gpt', 'OPENAI_API_KEY'"), "opnai is not a known"),
    ("llm_configs", _MODEL.format("'openai', 'gpt ', 'OPENAI_API_KEY'"), "model name"),
    ("llm_configs", _MODEL.format("'openai', 'gpt', 'ANTHROPIC_API_KEY'"), "another provider"),
    ("llm_configs", _MODEL.format("'openai_compatible', 'qwen', NULL"), "needs a base_url"),
    ("prompt_templates", "INSERT INTO prompt_templates (name, body) VALUES ('typo', ' ')", "body"),
    (
        "agent_configs",
        "INSERT INTO agent_configs (id, name, type, template_name)"
        " VALUES (gen_random_uuid(), 'typo', 'main', '')",
        "name",
    ),
]


@pytest.fixture(autouse=True)
async def remove_platform_rows(gateway_db):
    yield
    for table in ("llm_configs", "prompt_templates", "agent_configs"):
        await gateway_db.execute(f"DELETE FROM {table} WHERE name = 'typo'")


@pytest.mark.parametrize(("table", "insert", "reason"), ROWS)
async def test_lists_and_workers_go_on_and_doctor_names_the_row(
    http, gateway_db, shop, owner, table, insert, reason
):
    await gateway_db.execute(insert)

    listed = await http.get(
        f"/v1/{table.replace('_', '-')}", headers=await a_key(gateway_db, shop, "*")
    )
    names = [each["name"] for each in listed.json()["data"]]
    assert names
    assert "typo" not in names
    assert (await http.get("/console/ai", headers=owner)).status_code == 200
    async with open_database(gateway_db.settings) as database:
        settings = await SqlLLMSettingsSource(database, KEYS).of(shop.id)
    assert settings.has("default-fast", "main-agent")
    url = gateway_db.settings.database_url.get_secret_value()
    [told] = [finding.message async for finding in check_models(url) if "typo" in finding.message]
    assert f"typo of the platform in {table}" in told
    assert reason in told


async def test_a_shop_on_an_invalid_model_can_choose_another(http, gateway_db, shop, owner):
    await gateway_db.execute(ROWS[0][1])
    await gateway_db.execute("UPDATE tenants SET llm_config_name = 'typo' WHERE id = $1", shop.id)
    assert (await http.get("/console/ai", headers=owner)).status_code == 200


async def test_the_operator_corrects_the_row_over_rest(http, gateway_db):
    await gateway_db.execute(ROWS[0][1])
    operator = await a_key(gateway_db, None, "platform")
    body = {"provider": "openai", "model": "gpt-5.4", "api_key_env": "OPENAI_API_KEY"}
    assert (await http.put("/v1/llm-configs/typo", json=body, headers=operator)).status_code == 200
    versions = await http.get("/v1/llm-configs/typo/versions", headers=operator)
    assert [each["version"] for each in versions.json()["data"]] == [2]
