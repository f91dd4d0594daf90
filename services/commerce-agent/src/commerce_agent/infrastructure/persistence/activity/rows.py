"""Reading and writing the rows of steps."""

from typing import Any

from sqlalchemy import ColumnElement, FromClause, RowMapping, any_, func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.activity.step import Step, StoredStep, Tap
from commerce_agent.infrastructure.persistence.activity.tables import (
    activities,
    activity_steps,
    activity_subjects,
)
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_stored, to_stored

_DONE = activities.alias("done")
_UNDONE = activities.alias("undone")
_TAP_COLUMNS = ("id", "actor", "actor_id", "created_at", "batch_id")


def step_data(step: Step) -> Any:
    return to_stored(type(step), step)


def names_subject(subject_id: object) -> ColumnElement[bool]:
    """Match the steps that name a record."""
    step_ids = select(activity_subjects.c.step_id).filter_by(subject_id=subject_id)
    return activity_steps.c.id == any_(func.array(step_ids.scalar_subquery()))


async def read_steps(
    connection: AsyncConnection, tenant_id: TenantId, *where: ColumnElement[bool]
) -> list[StoredStep]:
    """Read steps with the taps that took and undid them, oldest first."""
    steps = activity_steps
    joined = steps.outerjoin(_DONE, _is_tap(_DONE, steps.c.activity_id))
    joined = joined.outerjoin(_UNDONE, _is_tap(_UNDONE, steps.c.undone_by))
    taps = (tap.c[name] for tap in (_DONE, _UNDONE) for name in _TAP_COLUMNS)
    query = (
        select(steps.c.id, steps.c.kind, steps.c.data, *taps)
        .select_from(joined)
        .where(steps.c.tenant_id == tenant_id, *where)
        .order_by(steps.c.created_at, steps.c.id)
    )
    return [
        StoredStep(
            id=row[steps.c.id],
            step=from_stored(Step.KINDS[row[steps.c.kind]], row[steps.c.data]),
            done=to_tap(row, _DONE) if row[_DONE.c.id] else None,
            undone=to_tap(row, _UNDONE) if row[_UNDONE.c.id] else None,
        )
        for row in (await connection.execute(query)).mappings()
    ]


def to_tap(row: RowMapping, table: FromClause = activities) -> Tap:
    return Tap(**{name: row[table.c[name]] for name in _TAP_COLUMNS})


def _is_tap(tap: FromClause, tap_id: ColumnElement[Any]) -> ColumnElement[bool]:
    return (tap.c.tenant_id == activity_steps.c.tenant_id) & (tap.c.id == tap_id)
