"""The floor of a job: what its design demands, and nothing else of the product.

A FastAPI route, a worker in another process that calls the model through the resilience stack, and
our rows: job, work, attempt and two events, with three commits (QUEUED, PROCESSING, COMPLETED).
Each is one statement on a raw connection, shared by those who come together. There is no key, no
log line, no metric of requests, no template, budget, fairness, fence or cache, and one tenant.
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
