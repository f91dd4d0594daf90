"""The alerts about open work: when an item opens and when it is overdue, or one a day."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import ColumnElement, Subquery, func, or_, select, update

from commerce_agent.application.tasks import Alert, WorkAlert
from commerce_agent.domain.services.quiet_hours import after_quiet_hours, evening_of
from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.infrastructure.persistence.alerts.recipients import Recipient
from commerce_agent.infrastructure.persistence.alerts.tables import alert_senders
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRepository
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.model import Alerts, WorkItem, WorkKind
from commerce_agent.infrastructure.persistence.work.queries import read_items
from shared.kernel.ids import new_id
from shared.persistence.unit_of_work import Transaction

_OPENED: Final = "opened"
_OVERDUE: Final = "overdue"
_DAILY: Final = "daily"
"""The key under which the day of the last evening alert is stored."""
_MAX_DELAY: Final = timedelta(days=1)
"""After a longer outage, what opened or became overdue before this is only on Home."""
_MAX_TIME_ALLOWED: Final = timedelta(days=60)
"""An older item without a due time of its own has long been overdue, and is not read."""
_MAX_SINGLE_ALERTS: Final = 3
"""More items of one kind at one time make one alert, which opens their list."""


async def dispatch_work_alerts(tx: Transaction, members: Collection[Recipient]) -> None:
    """Enqueue the alerts that are due, and store them with the time of the next.

    The caller holds the lock on the shop's row of ``alert_senders``.
    """
    stored = alert_senders.c
    state = select(stored.work_alerts, stored.work_since, stored.work_check_at, func.platform_now())
    found = await tx.connection.execute(state.where(stored.tenant_id == tx.tenant_id))
    sent, work_since, check_at, now = found.one()
    since = max(work_since, now - _MAX_DELAY)
    items = await read_items(tx, KINDS, lambda each: _may_alert(each, since), with_scheduled=True)

    stages = {_DAILY: sent[_DAILY]} if _DAILY in sent else {}
    news: dict[tuple[WorkKind, str], list[WorkItem]] = defaultdict(list)
    for item in items:
        key = f"{item.kind.name} {item.id}"
        stage = _stage(item, since)
        if stage is not None and sent.get(key) not in (stage, _OVERDUE):
            news[item.kind, stage].append(item)
            stages[key] = stage
        elif key in sent:
            stages[key] = sent[key]
    for (kind, stage), new in news.items():
        await _enqueue(tx, members, kind, new, is_overdue=stage == _OVERDUE)

    times = [item.due_at for item in items if item.due_at and not item.is_overdue]
    if daily := [item for item in items if item.alerts is Alerts.DAILY and not item.is_test]:
        times.append(await _alert_in_evening(tx, members, daily, stages, now))
    next_at = min(times, default=None)
    if (stages, next_at) != (sent, check_at):
        own = update(alert_senders).filter_by(tenant_id=tx.tenant_id)
        await tx.connection.execute(own.values(work_alerts=stages, work_check_at=next_at))


async def _alert_in_evening(
    tx: Transaction,
    members: Collection[Recipient],
    items: Sequence[WorkItem],
    stages: dict[str, str],
    now: datetime,
) -> datetime:
    """Enqueue the day's alert if it is due, note that in ``stages``, and return the next time."""
    tenant = await SqlTenantRepository(tx.connection, tx.tenant_id).get(tx.tenant_id)
    evening = evening_of(tenant, now)
    if now < evening:
        return evening
    today = evening.date().isoformat()
    if stages.get(_DAILY) != today and after_quiet_hours(tenant, now) == now:
        stages[_DAILY] = today
        # One alert is enough, because each of these kinds opens To record.
        kind = min((item.kind for item in items), key=KINDS.index)
        own = [item for item in items if item.kind is kind]
        await _enqueue(tx, members, kind, own, is_overdue=False)
    return evening + timedelta(days=1)


def _may_alert(items: Subquery, since: datetime) -> ColumnElement[bool]:
    latest_due_at = func.coalesce(items.c.due_at, items.c.opened_at + _MAX_TIME_ALLOWED)
    is_recent = or_(items.c.opened_at >= since, latest_due_at >= since)
    return is_recent & (items.c.alerts != Alerts.NONE.sql)


def _stage(item: WorkItem, since: datetime) -> str | None:
    """Return the latest alert that an item calls for. Test items get no overdue alert."""
    if item.is_overdue and item.due_at is not None and item.due_at > since and not item.is_test:
        return _OVERDUE
    is_new = item.alerts is Alerts.OPENED_AND_OVERDUE and item.opened_at >= since
    return _OPENED if is_new else None


async def _enqueue(
    tx: Transaction,
    members: Collection[Recipient],
    kind: WorkKind,
    items: Sequence[WorkItem],
    *,
    is_overdue: bool,
) -> None:
    for member in members:
        reads_bank = member.role is not Role.AGENT
        may_open = kind.is_for(member.viewer, member.denied_rights, reads_bank=reads_bank)
        if kind.alert in member.muted or not may_open:
            continue
        hears_all = member.available or kind.alert is not AlertKind.NEEDS_PERSON
        own = [item for item in items if hears_all or item.assignee == member.id]
        is_summary = len(own) > _MAX_SINGLE_ALERTS or items[0].alerts is Alerts.DAILY
        work = WorkAlert(kind=kind.name, is_overdue=is_overdue, is_summary=is_summary)
        for item in own[:1] if is_summary else own:
            for target in member.targets:
                alert = Alert(
                    kind=kind.alert,
                    subject_id=item.id,
                    member_id=member.id,
                    device_id=target,
                    work=work,
                )
                await tx.enqueue(alert.task(new_id()))
