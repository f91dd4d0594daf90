"""Jobs, failed work and the models' breakers in the console."""

import json
from dataclasses import replace
from urllib.parse import unquote

import pytest

from gateway.application.services.llm.configs import breakers_of
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.domain.value_objects.temperature import Temperature
from shared.breakers import BreakerSnapshot, WorkerSnapshot, publish_snapshot
from shared.cache.memory import MemoryCache
from tests.support.gateway.app import a_key
from tests.support.llm.job_api import user


@pytest.mark.quick
async def test_a_job_is_listed_cancelled_and_run_again(http, gateway_db, shop, owner, agent):
    body = {"prompt": "Tulis <i>slogan</i>", "config_name": "offline"}
    job = (await http.post("/v1/jobs", json=body, headers=await a_key(gateway_db, shop))).json()
    url = f"/console/jobs/{job['job_id']}"
    assert url in (await http.get("/console/jobs?status=QUEUED", headers=owner)).text
    assert (await http.get(url, headers=agent)).status_code == 403

    assert (await http.post(f"{url}/cancel", headers=owner)).is_success
    assert url not in (await http.get("/console/jobs?status=QUEUED", headers=owner)).text
    again = (await http.post(f"{url}/retry", headers=owner)).headers["hx-redirect"]
    page = (await http.get(again, headers=owner)).text
    assert url in page
    assert "Tulis &lt;i&gt;slogan" in page
    assert "Not called lately" in (await http.get("/console/jobs/models", headers=owner)).text
    assert "Nothing has failed" in (await http.get("/console/jobs/failed", headers=owner)).text


async def test_a_job_that_waits_for_the_budget_says_so(http, gateway_db, shop, owner):
    key = await a_key(gateway_db, shop)
    body = {"prompt": "Hai", "config_name": "offline"}
    url = f"/console/jobs/{(await http.post('/v1/jobs', json=body, headers=key)).json()['job_id']}"
    assert "budget is spent" not in (await http.get(url, headers=owner)).text

    budget = {"tokens_per_day": 0, "over_budget": "queue"}
    assert (await http.put("/v1/llm-budget", json=budget, headers=key)).is_success

    assert "budget is spent" in (await http.get(url, headers=owner)).text


async def test_a_late_cancel_says_that_the_job_has_ended(http, gateway_db, shop, owner):
    body = {"prompt": "Hai", "config_name": "offline"}
    job = (await http.post("/v1/jobs", json=body, headers=await a_key(gateway_db, shop))).json()
    await gateway_db.execute(
        "UPDATE jobs SET status = 'FAILED', error_code = 'x', error = 'x', finished_at = now()"
        " WHERE id = $1",
        job["job_id"],
    )

    late = await http.post(f"/console/jobs/{job['job_id']}/cancel", headers=owner)

    assert late.is_success
    assert "already ended" in unquote(str(late.headers))


async def test_a_breaker_belongs_only_to_the_model_with_that_key():
    mine = LLMConfig(
        name="mine",
        provider=ProviderType.OPENAI,
        model=ModelName("gpt"),
        temperature=Temperature(0.2),
        api_key=ApiKey("sk-mine"),
    )
    theirs = replace(mine, name="theirs", api_key=ApiKey("sk-theirs"))
    broken = BreakerSnapshot(
        name=f"{theirs.provider}:gpt:{theirs.account_prefix}0000",
        state="open",
        cause="model_unavailable",
        retry_in_seconds=9,
        **dict.fromkeys(("calls", "failures", "refused", "opened"), 1),
    )
    cache = MemoryCache()
    await publish_snapshot(cache, WorkerSnapshot("worker", [broken]))
    assert [each.state for each in await breakers_of(cache, [mine, theirs])] == ["unused", "open"]


async def test_a_jobs_page_shows_its_messages_and_steps(http, gateway_db, shop, owner):
    messages = [{"role": "system", "content": "Be <b>brief</b>"}, user("Baca")]
    body = {"messages": messages, "config_name": "offline", "pipeline": "multi"}
    job = (await http.post("/v1/jobs", json=body, headers=await a_key(gateway_db, shop))).json()
    messages[1]["content"].append({"type": "stored_file", "path": "a.jpg"})
    options = json.dumps({"messages": messages})
    await gateway_db.execute("UPDATE jobs SET options = $1 WHERE id = $2", options, job["job_id"])
    await gateway_db.execute(
        """
        INSERT INTO job_attempts (tenant_id, id, job_id, run, number, agent, config_name, model,
            started_at, milliseconds, cost_nanos, outcome, output, verdict, route_reason)
        SELECT $1, gen_random_uuid(), $2, 1, number, agent, 'offline', 'demo', now(), 12, 5000000,
               outcome, output, verdict, reason
        FROM (VALUES (1, 'moderation', 'ok', NULL, 'allowed', NULL),
                     (2, 'main', 'model_answer_truncated', '<i>Sete', NULL, 'no_history'))
            AS step (number, agent, outcome, output, verdict, reason)
        """,
        shop.id,
        job["job_id"],
    )

    page = (await http.get(f"/console/jobs/{job['job_id']}", headers=owner)).text
    shown = ["Be &lt;b&gt;brief", "Image or file", "Moderation", "12 ms", "Allowed", "Router"]
    shown += ["no earlier conversation", "Main agent", "&lt;i&gt;Sete", "Failed"]
    for text in shown:
        assert text in page
        page = page.partition(text)[2]
