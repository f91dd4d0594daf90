"""Dead-lettered jobs, and redriving their dead letters."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from gateway.infrastructure.persistence.units_of_work import REDRIVE_HANDLERS
from llm_worker.infrastructure.persistence.jobs import SqlJobStore
from shared.messaging.dead_letters import AlreadyRedriven, redrive
from tests.support.fakes.fake_llm import FakeLlm
from tests.support.llm.job_path import JobPath, open_job_path
from tests.support.servers.postgres import PostgresForTests


@pytest_asyncio.fixture(loop_scope="session")
async def path(postgres: PostgresForTests) -> AsyncIterator[JobPath]:
    async with (
        postgres.borrow() as database,
        FakeLlm() as llm,
        open_job_path(database, llm) as opened,
    ):
        yield opened


async def test_a_redriven_job_is_done_again_as_a_new_one(path: JobPath) -> None:
    given_up = await path.submit(metadata={"nota": 7})
    claim = await path.claim()
    await path.work.queue.dead_letter(
        claim, code="unexpected_error", detail="KeyError", give_up=SqlJobStore.give_up
    )
    assert await path.status(given_up) == "FAILED"
    letter = await path.db.fetchval("SELECT id FROM dead_letters")

    await redrive(path.work.database, path.tenant, letter, anew=REDRIVE_HANDLERS)
    with pytest.raises(AlreadyRedriven):
        await redrive(path.work.database, path.tenant, letter, anew=REDRIVE_HANDLERS)
    await path.settle()

    assert await path.status(given_up) == "FAILED"
    (again,) = await path.db.fetch("SELECT * FROM jobs WHERE retry_of = $1", given_up)
    assert (again["status"], again["metadata"]) == ("COMPLETED", '{"nota": 7}')
    await path.assert_clean()


async def test_a_job_that_has_not_ended_gets_its_work_back(path: JobPath) -> None:
    job = await path.submit()
    claim = await path.claim()
    await path.work.queue.dead_letter(claim, code="unknown_version", detail="", give_up=None)
    letter = await path.db.fetchval("SELECT id FROM dead_letters")

    await redrive(path.work.database, path.tenant, letter, anew=REDRIVE_HANDLERS)
    await path.settle()

    assert await path.status(job) == "COMPLETED"
    assert await path.count("jobs") == 1
