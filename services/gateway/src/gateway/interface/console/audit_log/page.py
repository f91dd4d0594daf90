"""The console page on which owners read the audit log."""

from datetime import date, datetime, time, timedelta
from typing import Annotated, Final
from uuid import UUID

from fastapi import Query, Response

from gateway.application.ports.audit_log import AuditFilter
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import AuditCategory
from gateway.interface.console.audit_log.changes import change_lines
from gateway.interface.console.audit_log.sentences import CATEGORIES, origin, sentence
from gateway.interface.console.forms import Search
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.common import Cursor

router = console_router("/console/settings/audit-log", Scope.ALL)

_PAGE_SIZE: Final = 30


@router.get("")
async def audit_log_page(
    view: CurrentView,
    search: Search = "",
    category: AuditCategory | None = None,
    who: UUID | None = None,
    first_day: Annotated[date | None, Query(alias="from")] = None,
    last_day: Annotated[date | None, Query(alias="to")] = None,
    cursor: Cursor = None,
) -> Response:
    filters = AuditFilter(
        search=search.strip(),
        category=category,
        actor_id=who,
        since=_midnight(view, first_day) if first_day else None,
        until=_midnight(view, last_day) + timedelta(days=1) if last_day else None,
    )
    return await view.page(
        "console/settings/audit_log.html",
        entries=await view.services.audit_log.list(
            view.tenant_id, filters, limit=_PAGE_SIZE, cursor=cursor
        ),
        members=[(each.id, each.name) for each in await view.services.staff.list(view.tenant_id)],
        categories=[(value, _(label)) for value, label in CATEGORIES.items()],
        sentence=sentence,
        origin=origin,
        change_lines=lambda entry: change_lines(
            entry, view.shop.currency, view.zone, view.shop.rates
        ),
    )


def _midnight(view: View, day: date) -> datetime:
    """A date field sends years such as 0002 while one is being typed."""
    return datetime.combine(min(max(day, date(2000, 1, 1)), date(9000, 1, 1)), time(), view.zone)
