"""The minimal job worker: claims jobs, calls the model and completes them."""

import asyncio
import json
import os
from collections.abc import Sequence
from datetime import timedelta
from uuid import UUID

from langchain_core.messages import HumanMessage, SystemMessage

from bench.peers.bare_model import our_config
from bench.peers.least_jobs import connect
from llm_worker.bootstrap import open_models
from shared.config.settings import LlmSettings
from shared.kernel.batcher import Batcher
from shared.observability.process import run_tuned

_TAKE = """
    WITH claimed AS (
        UPDATE queue_messages SET lease_id = id, lease_until = now() + interval '30 s'
        WHERE queue = 'ai_tasks' AND lease_id IS NULL RETURNING id
    )
    UPDATE jobs SET status = 'PROCESSING', run = 1, started_at = now()
    WHERE id = ANY(ARRAY(SELECT id FROM claimed)) RETURNING id, prompt, config_name
"""
_COMPLETE = """
    WITH ended AS (
        UPDATE jobs SET status = 'COMPLETED', finished_at = now(),
                        result = ($2::text[])[array_position($1::uuid[], id)]
        WHERE id = ANY($1) RETURNING tenant_id, id, config_name, result
    ), finished AS (
        DELETE FROM queue_messages WHERE id = ANY($1)
    ), kept AS (
        INSERT INTO job_attempts (tenant_id, id, job_id, run, number, agent, config_name, model,
                                  started_at, milliseconds, outcome)
        SELECT tenant_id, id, id, 1, 1, 'main', config_name, 'fake', now(), 0, 'ok' FROM ended
    ), told AS (
        INSERT INTO domain_events (id, tenant_id, name, version, body, occurred_at)
        SELECT gen_random_uuid(), tenant_id, 'job.completed', 1, '{}', now() FROM ended
    )
    SELECT pg_notify('completed', json_object_agg(id, result)::text) FROM ended
"""
_CONFIGS = {name: our_config(url) for name, url in json.loads(os.environ["BENCH_MODELS"]).items()}
_SYSTEM = SystemMessage(os.environ["BENCH_SYSTEM_PROMPT"])
_DEADLINE = timedelta(hours=1)


async def main() -> None:
    taking = await connect()
    completing = await connect()
    woken = asyncio.Event()
    await taking.add_listener("submitted", lambda *_: woken.set())

    async def complete(_: None, results: Sequence[tuple[UUID, str]]) -> Sequence[None]:
        await completing.execute(_COMPLETE, *zip(*results, strict=True))
        return [None] * len(results)

    async def run(job_id: UUID, prompt: str, config_name: str) -> None:
        reply = await models.caller.call_recorded(
            [_CONFIGS[config_name]], [_SYSTEM, HumanMessage(prompt)], deadline=_DEADLINE, chat=False
        )
        await completions.submit(None, (job_id, reply.completion.text))

    completions = Batcher(complete)
    async with (
        open_models(
            LlmSettings(llm_provider_concurrency=1000), allow_hosts=["127.0.0.1"]
        ) as models,
        asyncio.TaskGroup() as running,
    ):
        while True:
            woken.clear()
            for job in await taking.fetch(_TAKE):
                running.create_task(run(*job))
            await woken.wait()


if __name__ == "__main__":
    run_tuned(main())
