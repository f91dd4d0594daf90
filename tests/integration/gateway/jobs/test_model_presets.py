"""Presets and optional settings of a model, over REST."""

from tests.support.gateway.jobs import key as key


async def test_every_listed_preset_can_be_saved(http, key):
    presets = (await http.get("/v1/llm-presets", headers=key)).json()["data"]
    assert [preset["name"] for preset in presets] == [
        "azure", "gemini", "deepseek", "groq", "openrouter", "ollama", "llama_cpp",
    ]  # fmt: skip
    for preset in presets:
        body = {"preset": preset["name"], "model": "m"}
        if preset["needs_key"]:
            body["api_key"] = "sk-theirs"
        if preset["base_url"] is None:
            body["base_url"] = "https://toko.openai.azure.com/"
        saved = await http.put(f"/v1/llm-configs/{preset['name']}", json=body, headers=key)
        assert saved.status_code == 200, saved.text

        read = (await http.get(f"/v1/llm-configs/{preset['name']}", headers=key)).json()
        assert (read["preset"], read["provider"]) == (preset["name"], preset["provider"])
        assert read["base_url"] == (preset["base_url"] or "https://toko.openai.azure.com/openai/v1")
        assert (read["temperature"], read["reasoning_effort"]) == (None, None)


async def test_a_wrong_preset_is_refused_with_its_cause(http, key):
    cases = [
        ({}, "provider"),
        ({"preset": "nobody"}, "preset"),
        ({"preset": ["gemini"]}, "preset"),
        ({"preset": "azure"}, "needs a base_url"),
        ({"preset": "gemini", "provider": "anthropic"}, "uses provider openai_compatible"),
        ({"preset": "gemini", "base_url": "http://["}, "base_url"),
        ({"preset": "gemini", "reasoning_effort": "hard"}, "reasoning_effort"),
    ]
    for body, cause in cases:
        sent = {"model": "m", "api_key": "sk-theirs", **body}
        refused = await http.put("/v1/llm-configs/kasir", json=sent, headers=key)
        assert (refused.status_code, cause in refused.text) == (422, True), body
        assert (await http.get("/v1/llm-configs/kasir", headers=key)).status_code == 404, body
