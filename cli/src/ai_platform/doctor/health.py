"""The health problems as ``doctor`` findings."""

from pathlib import Path

from pydantic import SecretStr
from sqlalchemy.exc import DBAPIError

from ai_platform.doctor.report import Finding, failed, note, ok
from ai_platform.errors import root_cause
from shared.config.settings import DatabaseSettings, PlatformSettings
from shared.health.checks import read_health
from shared.health.models import ModelRetirement
from shared.health.problems import Problem, ProblemKind
from shared.health.waha_age import WahaAge
from shared.messaging.status import queue_status
from shared.persistence.database import DatabaseUnavailable, open_database

_QUEUE_PROBLEMS = (ProblemKind.REPLIES_STALLED, ProblemKind.TASKS_STALLED)


async def check_health(
    url: str, media_dir: Path | None, settings: PlatformSettings | None = None
) -> list[Finding]:
    """Return a finding for each problem, those of the queues first."""
    try:
        async with open_database(DatabaseSettings(database_url=SecretStr(url))) as database:
            health = await read_health(database, media_dir, settings, waha_age=WahaAge())
            dead = sum(each.dead for each in await queue_status(database))
    except (DatabaseUnavailable, DBAPIError) as error:
        return [note("Health", f"cannot be read ({root_cause(error)})")]
    # `check_models` reports retirements, also of the models that no shop chats with
    problems = [each for each in health.of_all_shops() if not isinstance(each, ModelRetirement)]
    queues = [_finding("Queues", each) for each in problems if each.kind in _QUEUE_PROBLEMS]
    if dead:
        queues += [note("Queues", f"{dead} failed permanently: see ai-platform dead-letters list")]
    others = [_finding("Health", each) for each in problems if each.kind not in _QUEUE_PROBLEMS]
    return (queues or [ok("Queues", "no task is overdue")]) + (others or [ok("Health", "is good")])


async def check_queues(url: str) -> Finding:
    """Return the first finding about the workers and their backlog."""
    return (await check_health(url, None))[0]


def _finding(subject: str, problem: Problem) -> Finding:
    title, effect, action = problem.wording("en")
    report = failed if problem.kind.fails_doctor else note
    return report(subject, f"{title} ({problem.detail}). {effect} {action}")
