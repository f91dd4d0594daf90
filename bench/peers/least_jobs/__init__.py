"""The minimum cost of a job: only what the design requires.

It has a FastAPI route, a worker process that calls the model through the resilience stack, and our
rows (job, task, attempt and two events) in three commits: QUEUED, PROCESSING, COMPLETED. Each
commit is one batched statement on a raw connection. It has one tenant, and no API key, logging,
request metrics, template, budget, fairness, fencing or cache.
"""

import os

import asyncpg


async def connect() -> asyncpg.Connection:
    settings = {
        "app.tenant": os.environ["BENCH_TENANT"],
        "enable_seqscan": "off",
        "enable_bitmapscan": "off",
    }
    dsn = os.environ["DATABASE_URL"].replace("+asyncpg", "")
    return await asyncpg.connect(dsn, server_settings=settings)
