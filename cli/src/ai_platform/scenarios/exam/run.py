"""Running the exam's cases, several at once, each on its own copy of an empty database.

A database has one clock and one queue. Cases that shared it would advance each other's time.
"""

import asyncio
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager

import structlog

from ai_platform.embedded.environment import DATABASE
from ai_platform.embedded.postgres import SUPERUSER, EmbeddedPostgres
from ai_platform.errors import CommandFailed
from ai_platform.scenarios.environment import ScenarioEnvironment, open_environment
from ai_platform.scenarios.exam.candidate import Candidate
from ai_platform.scenarios.exam.cases import Case
from ai_platform.scenarios.exam.endings import Ending, Verdict
from ai_platform.scenarios.exam.play import CaseResult, play_case
from ai_platform.scenarios.exam.report import ExamReport
from ai_platform.scenarios.run import database_settings
from shared.persistence.connect import connected
from shared.persistence.roles import OWNER

log = structlog.get_logger()


async def run_cases(
    postgres: EmbeddedPostgres,
    cases: Sequence[tuple[str, Case]],
    candidate: Candidate,
    report: ExamReport,
    *,
    at_once: int,
) -> None:
    """Play labelled cases on a server whose database is migrated and unused.

    Raises:
        CommandFailed: the model has stopped answering.
    """

    async def work(database: str, waiting: Iterator[tuple[str, Case]]) -> None:
        for label, case in waiting:
            try:
                async with _open_copy(postgres, database, candidate) as stage:
                    result = await play_case(stage, case, candidate)
            except Exception as error:  # the other cases may have cost hours
                log.exception("exam_case_crashed", case=label)
                result = CaseResult(case=case, verdict=Verdict(Ending.CRASHED, repr(error)))
            if not result.tokens:  # an outage would pass for harmless endings
                await candidate.require_answer()
            report.add(label, result)

    waiting = iter(cases)
    try:
        async with asyncio.TaskGroup() as workers:
            for number in range(at_once):
                workers.create_task(work(f"exam_{number}", waiting))
    except* CommandFailed as failures:
        raise failures.exceptions[0] from None


@asynccontextmanager
async def _open_copy(
    postgres: EmbeddedPostgres, name: str, candidate: Candidate
) -> AsyncIterator[ScenarioEnvironment]:
    async with connected(postgres.url(SUPERUSER, "postgres")) as connection:
        await connection.execute(f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")
        await connection.execute(f"CREATE DATABASE {name} TEMPLATE {DATABASE} OWNER {OWNER}")
    async with open_environment(database_settings(postgres, name), candidate.call_timeout) as stage:
        yield stage
