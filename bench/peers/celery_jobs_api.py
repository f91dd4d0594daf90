"""A typical API for the Celery worker: FastAPI submits the job and reads its result.

Like ours, ``POST /{client}/jobs?wait=30`` responds when the job has finished. ``AsyncResult.get``
waits on Redis in FastAPI's thread pool, which is large enough for all clients.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import anyio.to_thread
from celery.exceptions import TimeoutError as StillRunning
from fastapi import FastAPI, Response
from pydantic import BaseModel, Field

from bench.peers.celery_jobs import as_told, run_job

_THREADS = 200


class JobCreate(BaseModel):
    prompt: str = Field(min_length=1, max_length=100_000)
    config_name: str


@asynccontextmanager
async def _lifespan(_: FastAPI) -> AsyncIterator[None]:
    anyio.to_thread.current_default_thread_limiter().total_tokens = _THREADS
    yield


app = FastAPI(lifespan=_lifespan)


@app.post("/{client}/jobs", status_code=202)
def submit(client: str, body: JobCreate, response: Response, wait: float = 0) -> dict[str, Any]:
    job = run_job.delay(body.prompt, body.config_name, client)
    if wait:
        try:
            job.get(timeout=wait)
        except StillRunning:
            response.status_code = 504
    return as_told(job)
