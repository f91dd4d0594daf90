"""LLM jobs over HTTP: submitted, watched, answered by a worker of their own."""

import re
from collections.abc import AsyncIterator
from uuid import UUID, uuid4

import pytest
import pytest_asyncio

from shared.kernel.ids import TenantId
from shared.kernel.json_codec import decode_json
from tests.support.llm.recipes import run_recipes
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.stack import Json, Stack

OFFLINE = {"prompt": "Jam berapa toko buka?", "config_name": "offline"}


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def stack(
    tmp_path_factory: pytest.TempPathFactory, embedded_postgres: PostgresForTests
) -> AsyncIterator[Stack]:
    folder = tmp_path_factory.mktemp("jobs")
    async with Stack(
        folder, postgres=embedded_postgres, services=("gateway", "llm-worker")
    ) as started:
        yield started


@pytest_asyncio.fixture(loop_scope="session")
async def key(stack: Stack) -> str:
    body = {"slug": f"toko-{uuid4().hex[:8]}", "name": "Toko"}
    tenant = await stack.call("POST", "/v1/crm/tenants", body)
    made = await stack.api_key(TenantId(UUID(tenant["id"])))
    stack.auditor.secret(made)
    return made


async def events(stack: Stack, key: str, job_id: str) -> list[tuple[str, Json]]:
    """Everything the stream tells until it ends."""
    told: list[tuple[str, Json]] = []
    name = ""
    headers = {"Authorization": f"Bearer {key}"}
    async with stack.http.stream("GET", f"/v1/jobs/{job_id}/events", headers=headers) as answer:
        assert answer.status_code == 200
        async for line in answer.aiter_lines():
            field, _, value = line.partition(": ")
            if field == "event":
                name = value
            elif field == "data":
                told.append((name, decode_json(value)))
    return told


async def test_a_job_is_answered_and_its_end_is_told(stack: Stack, key: str) -> None:
    job = await stack.call("POST", "/v1/jobs", OFFLINE | {"stream": True}, key=key, status=202)
    told = await events(stack, key, job["job_id"])
    name, last = told[-1]
    assert (name, last["status"], last["agent_type"]) == ("status", "COMPLETED", "main")
    assert last["result"]
    assert [each["status"] for name, each in told if name == "status"][-1] == "COMPLETED"
    assert (last["template_version"], last["error"]) == (1, None)
    assert last == await stack.call("GET", f"/v1/jobs/{job['job_id']}", key=key)
    attempts = await stack.call("GET", f"/v1/jobs/{job['job_id']}/attempts", key=key)
    (attempt,) = attempts["data"]
    assert (attempt["agent"], attempt["config_name"], attempt["outcome"]) == (
        "main", "offline", "ok",
    )  # fmt: skip
    assert (attempt["tokens_in"], attempt["tokens_out"]) == (last["tokens_in"], last["tokens_out"])


async def test_wait_parameter_returns_the_completed_job(stack: Stack, key: str) -> None:
    job = await stack.call("POST", "/v1/jobs?wait=30", OFFLINE, key=key, status=202)
    assert job["status"] == "COMPLETED"
    again = await stack.call("POST", f"/v1/jobs/{job['job_id']}/retry", key=key, status=202)
    ended = await stack.call("GET", f"/v1/jobs/{again['job_id']}?wait=30", key=key)
    assert (ended["status"], ended["retry_of"]) == ("COMPLETED", job["job_id"])


async def test_a_job_that_cannot_be_answered_says_why(stack: Stack, key: str) -> None:
    template = {"name": "sapa", "body": "Greet {{ name }}."}
    await stack.call("POST", "/v1/prompt-templates", template, key=key, status=201)
    nameless = OFFLINE | {"template_name": "sapa"}
    job = await stack.call("POST", "/v1/jobs?wait=30", nameless, key=key)
    assert (job["status"], job["error"]["code"]) == ("FAILED", "template_values_missing")


async def test_a_model_is_tried_out(stack: Stack, key: str) -> None:
    outcome = await stack.call("POST", "/v1/llm-configs/offline/test", key=key)
    assert (outcome["ok"], outcome["config"], outcome["error"]) == (True, "offline", None)
    outcome = await stack.call("POST", "/v1/llm-configs/claude-fast/test", key=key)
    assert outcome["ok"] is False
    assert outcome["error"]["code"]


async def test_the_guides_pipeline_uses_the_agent_that_it_configures(
    stack: Stack, key: str
) -> None:
    await stack.call("POST", "/v1/jobs?wait=30", OFFLINE, key=key)  # fills both services' caches
    *_, submitted = await run_recipes(
        stack, key, "Add moderation and routing", page="api/pipeline.md"
    )

    job = decode_json(submitted)
    assert (job["agent_type"], job["template_name"]) == ("followup", "support-followup")
    assert job["moderation"]["verdict"] == "allowed"


async def test_the_guides_recipes_work_as_they_are_written(stack: Stack, key: str) -> None:
    waited, submitted, watched = await run_recipes(stack, key, "Over HTTP")
    made, rendered, used, changed, back = await run_recipes(
        stack, key, "Add a prompt template", page="api/prompt-templates.md"
    )
    assert decode_json(waited)["status"] == "COMPLETED"
    assert re.fullmatch(r"[0-9a-f-]{36}\n", submitted)
    assert "event: status\n" in watched
    assert '"status":"COMPLETED"' in watched
    assert decode_json(made)["published"] is True
    assert decode_json(rendered) == {"text": "You are the cashier of Kopi Braga. Be brief."}
    answered = decode_json(used)
    assert (answered["status"], answered["template_version"]) == ("COMPLETED", 1)
    assert decode_json(changed)["version"] == 2
    assert decode_json(back)["version"] == 1
