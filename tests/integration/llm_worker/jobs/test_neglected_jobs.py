"""Jobs without a worker, and jobs whose work was lost, as the sweep finds them."""

from datetime import timedelta

from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from llm_worker.application.dto.processing_dto import RunRecord
from tests.support.llm.job_path import JobPath


async def test_without_workers_a_job_fails_at_its_deadline_and_tells_so(path: JobPath) -> None:
    sweeper = SqlSweeper(path.work.database)
    late = await path.submit(deadline=60, callback_url="https://toko.example/selesai")
    waiting = await path.submit(deadline=600)
    await path.jump(50)
    assert await sweeper.look_after_jobs() == 0
    await path.jump(50)

    assert await sweeper.look_after_jobs() == 1
    job = await path.job(late)
    assert (job["status"], job["error_code"]) == ("FAILED", "job_deadline_exceeded")
    assert await path.events(late) == ["created", "failed"]
    assert await path.count("queue_messages", f"key = 'job:{late}' AND queue = 'crm_tasks'") == 1
    assert await path.count("queue_messages", f"key = '{late}'") == 0
    assert await path.status(waiting) == "QUEUED"
    assert await sweeper.look_after_jobs() == 0


async def test_a_job_of_a_worker_that_died_fails_when_its_lease_has_run_out(path: JobPath) -> None:
    sweeper = SqlSweeper(path.work.database)
    job = await path.submit(deadline=60)
    claim = await path.claim()
    assert await path.worker.job_store.start(claim, job) is not None
    await path.db.execute("UPDATE queue_messages SET lease_until = platform_now() + '5 minutes'")
    await path.jump(100)
    await sweeper.look_after_jobs()
    assert await path.status(job) == "PROCESSING"  # its worker lives, and ends it

    await path.jump(timedelta(minutes=5).total_seconds())
    await sweeper.look_after_jobs()
    assert await path.status(job) == "FAILED"
    assert await path.outcomes(job) == ["interrupted"]
    await path.assert_clean()


async def test_lost_work_is_planned_again_for_when_it_was_due(path: JobPath) -> None:
    sweeper = SqlSweeper(path.work.database)
    jobs = [await path.submit(priority=3), await path.submit()]
    claims = [await path.claim(), await path.claim()]
    retried = next(claim for claim in claims if claim.key == str(jobs[1]))
    running = await path.worker.job_store.start(retried, jobs[1])
    assert running is not None
    await path.worker.job_store.retry(
        retried, running, RunRecord(), delay=timedelta(minutes=4), counted=False, error="Busy."
    )
    await path.db.execute("DELETE FROM queue_messages")

    assert await sweeper.look_after_jobs() == 2
    assert 230 < await path.due_in(jobs[1]) <= 240
    assert await path.count("queue_messages", "priority = 3") == 1
    await path.settle()
    assert await path.status(jobs[0]) == "COMPLETED"
    await path.later(240)
    assert await path.status(jobs[1]) == "COMPLETED"
    await path.assert_clean()
