"""A job's response has the same bytes with and without schema validation."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest
from asyncpg.pgproto.pgproto import UUID as DriversUUID

from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.job_status import JobStatus
from gateway.interface.schemas.llm.jobs import JobResponse
from shared.kernel.ids import TenantId, new_id

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
STANDINGS: dict[str, dict[str, Any]] = {
    "new": {},
    "completed": {
        "status": JobStatus.COMPLETED,
        "result": 'Kopi "luwak" ☕\n',
        "agent_type": "main",
        "moderation": {"verdict": "allowed", "categories": []},
        "tokens_in": 3,
        "tokens_out": 4,
        "cost_nanos": 1_230_000,
        "finished_at": NOON.replace(microsecond=120_000),
        "retry_of": JobId.new(),
        "batch_id": DriversUUID(str(new_id())),
    },
    "retrying": {"status": JobStatus.RETRYING, "error": "Away", "next_retry_at": NOON},
    "failed": {"status": JobStatus.FAILED, "error": "Late", "error_code": "job_deadline_exceeded"},
}


@pytest.mark.parametrize("standing", STANDINGS)
def test_both_ways_write_the_same_json(standing: str) -> None:
    asked = JobDTO(prompt="Halo", metadata={"n": [1.5, None, -(2**63)]})
    made = JobStatusDTO.of(asked.job(TenantId(new_id()), at=NOON, default_max_retries=3))
    job = replace(made, **STANDINGS[standing])

    assert JobResponse.json_of(job) == JobResponse.of(job).model_dump_json().encode()
