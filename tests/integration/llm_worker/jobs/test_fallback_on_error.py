"""A job's own agents, and what reaches the fallback agent with ``fallback_on_error``."""

from typing import Any
from uuid import UUID

import pytest

from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.fakes.fake_llm import Fault, Say
from tests.support.llm.job_path import JobPath

APOLOGY = "Maaf, coba lagi nanti."
FIRST_SPEAKERS: dict[str, dict[str, Any]] = {
    "moderation": {"needs_moderation": True},
    "router": {"context": {"history": [{"role": "user", "content": "halo"}]}},
    "main": {},
    "followup": {"context": {"is_followup": True}},
}


async def submit(path: JobPath, first: Any, fallback: Any = APOLOGY, **columns: Any) -> UUID:
    """Submit a job whose model answers ``first``, and whose fallback agent has another model."""
    spare = await path.a_model()
    agent = {"name": "support", "type": "fallback", "template_name": "fallback-agent"}
    version = {"id": new_id(), "tenant_id": path.tenant, "version": 1, "active": True}
    await rows.insert(path.db, "agent_configs", agent | version | {"llm_config_name": spare})
    path.llm.rule = lambda request: fallback if request.body["model"] == spare else first
    path.worker = path.a_worker(llm_max_retries=0)

    job = {"pipeline": "multi", "agent_config_name": "support", "fallback_on_error": True}
    job_id = await path.submit(**(job | columns))
    await path.settle()
    return job_id


async def speakers(path: JobPath, job_id: UUID) -> list[str]:
    return [attempt["agent"] for attempt in await path.attempts(job_id)]


async def outcome(path: JobPath, job_id: UUID) -> tuple[str, str]:
    job = await path.job(job_id)
    return job["status"], job["result"] or job["error_code"]


@pytest.mark.parametrize("stream", [False, True])
@pytest.mark.parametrize("speaker", FIRST_SPEAKERS)
async def test_a_permanent_error_of_any_agent_falls_back(
    path: JobPath, speaker: str, stream: bool
) -> None:
    job_id = await submit(path, Fault(401), stream=stream, **FIRST_SPEAKERS[speaker])

    assert await outcome(path, job_id) == ("COMPLETED", APOLOGY)
    assert await speakers(path, job_id) == [speaker, "fallback"]
    job = await path.job(job_id)
    assert (job["agent_type"], job["template_name"]) == ("fallback", "fallback-agent")
    await path.assert_clean()


async def test_without_the_field_an_error_fails_the_job(path: JobPath) -> None:
    job_id = await submit(path, Fault(401), fallback_on_error=False)

    assert await outcome(path, job_id) == ("FAILED", "model_key_invalid")


async def test_a_temporary_error_falls_back_only_after_the_last_retry(path: JobPath) -> None:
    job_id = await submit(path, Fault(500), max_retries=1)
    assert await path.status(job_id) == "RETRYING"

    await path.rest()
    assert await outcome(path, job_id) == ("COMPLETED", APOLOGY)
    assert await speakers(path, job_id) == ["main", "main", "fallback"]


async def test_no_retry_takes_the_time_of_the_fallback_agent(path: JobPath) -> None:
    job_id = await submit(path, Fault(500), deadline=30)

    assert await outcome(path, job_id) == ("COMPLETED", APOLOGY)


async def test_the_first_error_stands_if_the_fallback_agent_fails_too(path: JobPath) -> None:
    job_id = await submit(path, Fault(401), Fault(500))

    assert await outcome(path, job_id) == ("FAILED", "model_key_invalid")
    assert await path.outcomes(job_id) == ["model_key_invalid", "model_unavailable"]


async def test_the_fallback_agent_is_not_asked_after_its_own_error(path: JobPath) -> None:
    job_id = await submit(path, "", Fault(400))

    assert await outcome(path, job_id) == ("FAILED", "model_request_invalid")
    assert await speakers(path, job_id) == ["main", "main", "fallback"]


@pytest.mark.parametrize("stream", [False, True])
@pytest.mark.parametrize("speaker", FIRST_SPEAKERS)
async def test_refused_content_never_reaches_the_fallback_agent(
    path: JobPath, speaker: str, stream: bool
) -> None:
    refusal = Say("Kopi", finish="content_filter")
    job_id = await submit(path, refusal, stream=stream, **FIRST_SPEAKERS[speaker])

    assert await outcome(path, job_id) == ("FAILED", "model_refused")
    assert "fallback" not in await speakers(path, job_id)


@pytest.mark.parametrize("status", [400, 502])
async def test_a_refusal_with_an_error_status_does_not_fall_back(
    path: JobPath, status: int
) -> None:
    refusal = Fault(status, code="content_filter")
    job_id = await submit(path, refusal, max_retries=0)

    assert await outcome(path, job_id) == ("FAILED", "model_refused")
    assert await speakers(path, job_id) == ["main"]


async def test_a_job_fails_if_its_agents_were_withdrawn(path: JobPath) -> None:
    job_id = await submit(path, "Kopi.", agent_config_name="withdrawn")

    assert await outcome(path, job_id) == ("FAILED", "agent_config_not_found")
