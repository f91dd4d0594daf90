"""The health problems as ``doctor`` findings."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from pydantic import SecretStr
from sqlalchemy import select
from sqlalchemy.exc import DBAPIError

from ai_platform.doctor.report import Finding, failed, name_some, note, ok
from ai_platform.errors import root_cause
from ai_platform.shop_data.caps import action_for_operator
from shared.config.settings import DatabaseSettings, PlatformSettings
from shared.health.checks import read_health
from shared.health.models import ModelRetirement
from shared.health.problems import Problem, ProblemKind, Wording
from shared.health.waha_age import WahaAge
from shared.kernel.ids import TenantId
from shared.messaging.status import queue_status
from shared.persistence.database import (
    Database,
    DatabaseUnavailable,
    SystemRole,
    open_database,
    system_transaction,
)
from shared.persistence.tables import tenants

_QUEUE_PROBLEMS = (ProblemKind.REPLIES_STALLED, ProblemKind.TASKS_STALLED)


async def check_health(
    url: str, media_dir: Path | None, settings: PlatformSettings | None = None
) -> list[Finding]:
    """Return a finding for each problem, those of the queues first."""
    try:
        async with open_database(DatabaseSettings(database_url=SecretStr(url))) as database:
            health = await read_health(database, media_dir, settings, waha_age=WahaAge())
            dead = sum(each.dead for each in await queue_status(database))
            names = await _shop_names(database)
    except (DatabaseUnavailable, DBAPIError) as error:
        return [note("Health", f"cannot be read ({root_cause(error)})")]
    problems = health.of_server()
    queues = [_finding("Queues", each) for each in problems if each.kind in _QUEUE_PROBLEMS]
    if dead:
        queues += [note("Queues", f"{dead} failed permanently: see ai-platform dead-letters list")]
    others = [_finding("Health", each) for each in problems if each.kind not in _QUEUE_PROBLEMS]
    others += _shop_findings(health.by_shop(), names)
    return (queues or [ok("Queues", "no task is overdue")]) + (others or [ok("Health", "is good")])


async def _shop_names(database: Database) -> dict[TenantId, str]:
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        shops = await connection.execute(select(tenants.c.id, tenants.c.name, tenants.c.slug))
    return {shop.id: f"{shop.name} [{shop.slug}]" for shop in shops}


def _shop_findings(
    problems: Mapping[TenantId, Sequence[Problem]], names: Mapping[TenantId, str]
) -> Iterator[Finding]:
    """Yield one finding for each problem, with all the shops that have it."""
    alike: dict[Wording, list[tuple[str, Problem]]] = defaultdict(list)
    for shop, own in problems.items():
        for problem in own:
            # `check_models` reports retirements, also of the models that no shop chats with
            if not isinstance(problem, ModelRetirement):
                alike[problem.wording("en")].append((names.get(shop, str(shop)), problem))

    for found in alike.values():
        shops = name_some(sorted({name for name, _ in found}))
        _, first = found[0]
        has_one_cause = first.detail and all(each.detail == first.detail for _, each in found)
        detail = f"{shops}: {first.detail}" if has_one_cause else shops
        yield _finding("Health", replace(first, detail=detail))


def _finding(subject: str, problem: Problem) -> Finding:
    title, effect, action = problem.wording("en")
    action = action_for_operator(problem) or action
    report = failed if problem.kind.fails_doctor else note
    return report(subject, f"{title} ({problem.detail}). {effect} {action}")
