"""The minimal job API: accepts a job and responds when the worker reports its result."""

import asyncio
import os
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from typing import Any

from fastapi import FastAPI, Request
from pydantic import BaseModel, Field

from bench.peers.least_jobs import connect
from shared.kernel.batcher import Batcher
from shared.kernel.ids import new_id
from shared.kernel.json_codec import decode_json

_SUBMIT = """
    WITH made AS (
        INSERT INTO jobs (tenant_id, id, prompt, config_name, template_name, deadline_at)
        SELECT $1, j.*, 'default-assistant', now() + interval '1 hour'
        FROM unnest($2::uuid[], $3::text[], $4::text[]) AS j RETURNING id
    ), work AS (
        INSERT INTO queue_messages (id, tenant_id, queue, kind, key)
        SELECT id, $1, 'ai_tasks', 'job.run', id FROM made
    ), told AS (
        INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
        SELECT id, $1, 'job.created', 1, '{}', now() FROM made
    )
    SELECT pg_notify('submitted', '')
"""
_waiting: dict[str, asyncio.Future[str]] = {}


class JobCreate(BaseModel):
    prompt: str = Field(min_length=1, max_length=100_000)
    config_name: str


@asynccontextmanager
async def _lifespan(_: FastAPI) -> AsyncIterator[dict[str, Any]]:
    writing = await connect()
    listening = await connect()
    await listening.add_listener("completed", _completed)

    async def store(_: None, jobs: Sequence[tuple[str, str, str]]) -> Sequence[None]:
        await writing.execute(_SUBMIT, os.environ["BENCH_TENANT"], *zip(*jobs, strict=True))
        return [None] * len(jobs)

    yield {"submissions": Batcher(store)}


def _completed(connection: object, pid: int, channel: str, results: str) -> None:
    for job_id, result in decode_json(results).items():
        _waiting.pop(job_id).set_result(result)


app = FastAPI(lifespan=_lifespan, telemetry={"tracing": False, "metrics": False, "logs": False})


@app.post("/jobs", status_code=202)
async def submit(body: JobCreate, request: Request) -> dict[str, str]:
    job_id = str(new_id())
    result = _waiting[job_id] = asyncio.get_running_loop().create_future()
    await request.state.submissions.submit(None, (job_id, body.prompt, body.config_name))
    return {"job_id": job_id, "result": await result}
