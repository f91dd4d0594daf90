"""Choosing the model that checks replies."""

from tests.support.gateway.app import a_key, is_problem


async def test_a_shop_has_a_checking_model_unless_it_declines(http, shop, gateway_db):
    key = await a_key(gateway_db, shop, "tenant:read", "tenant:write", "models:write")
    base = f"/v1/crm/tenants/{shop.slug}"
    url = f"{base}/reply-check"

    async def state():
        body = (await http.get(url, headers=key)).json()
        return body["mode"], body["llm_config_name"]

    assert await state() == ("default", None)  # the offline model
    await http.put(url, json=(await http.get(url, headers=key)).json(), headers=key)
    assert await state() == ("default", None)
    for name in ("smart", "cheap"):
        model = {"name": name, "provider": "openai", "model": "gpt-4o-mini", "api_key": "sk-test"}
        assert (await http.post("/v1/llm-configs", json=model, headers=key)).status_code == 201
    await http.patch(base, json={"llm_config_name": "smart"}, headers=key)
    assert await state() == ("default", "smart")

    for mode, name in (("off", None), ("chosen", "cheap")):
        read = (await http.get(url, headers=key)).json()
        await http.put(url, json=read | {"llm_config_name": name}, headers=key)
        for bad in ("missing", "offline"):
            refused = await http.put(url, json={"llm_config_name": bad}, headers=key)
            is_problem(refused, 422, "bad_checking_model")
        assert await state() == (mode, name)

    await http.delete("/v1/llm-configs/cheap", headers=key)
    assert await state() == ("chosen", "smart")
    await http.put(url, json={"llm_config_name": None}, headers=key)
    reset = await http.delete(url, headers=key)
    assert reset.json() == {"mode": "default", "llm_config_name": "smart"}


async def test_a_shop_cannot_be_switched_to_an_unknown_model(http, shop, gateway_db):
    key = await a_key(gateway_db, shop, "tenant:read", "tenant:write")
    base = f"/v1/crm/tenants/{shop.slug}"
    before = (await http.get(base, headers=key)).json()

    refused = await http.patch(base, json={"name": "Baru", "llm_config_name": "typo"}, headers=key)
    invalid = await http.patch(base, json={"name": 5}, headers=key)

    assert is_problem(refused, 422, "unknown_model")
    assert len(invalid.json()["errors"]) == 1
    assert (await http.get(base, headers=key)).json() == before
