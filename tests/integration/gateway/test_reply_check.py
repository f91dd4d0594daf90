"""Choosing the model that checks replies."""

from tests.support.gateway.app import a_key, is_problem


async def test_a_shop_switches_its_checking_model_on_and_off(http, shop, gateway_db):
    key = await a_key(gateway_db, shop, "tenant:read", "tenant:write", "models:write")
    url = f"/v1/crm/tenants/{shop.slug}/reply-check"
    model = {"name": "cheap", "provider": "openai", "model": "gpt-4o-mini", "api_key": "sk-test"}
    assert (await http.post("/v1/llm-configs", json=model, headers=key)).status_code == 201

    for name in ("cheap", None):
        await http.put(url, json={"llm_config_name": name}, headers=key)
        for bad in ("missing", "offline"):
            refused = await http.put(url, json={"llm_config_name": bad}, headers=key)
            is_problem(refused, 422, "bad_checking_model")
        assert (await http.get(url, headers=key)).json() == {"llm_config_name": name}
