"""The hours that the AI states and that timers count: a part of the shop's page."""

from datetime import date, time, timedelta
from itertools import pairwise, zip_longest
from typing import Annotated, Any, Final

from babel.dates import get_day_names
from fastapi import Form, Response
from starlette.datastructures import FormData

from commerce_agent.domain.services.customer_texts.hours import holiday_periods
from commerce_agent.domain.value_objects.tenants.service_rules import (
    Opening,
    Shift,
    openings_of,
    week_of,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import errors_by_field, step_done
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _, current_language
from shared.kernel.clock import utc_now

router = console_router("/console/settings/hours", Scope.HELPDESK_WRITE)

_DAYS: Final = 7
_SUGGESTED: Final = (time(8), time(17))
_MAX_HOLIDAY: Final = timedelta(days=90)


class PeriodForm(FormModel):
    first: date
    last: date | None = None

    def days(self) -> set[date]:
        length = (self.last or self.first) - self.first
        if not timedelta(0) <= length <= _MAX_HOLIDAY:
            raise FieldError("last", _("Choose a last day within 90 days after the first."))
        return {self.first + timedelta(days=number) for number in range(length.days + 1)}


async def hours_context(view: CurrentView) -> dict[str, Any]:
    """Load what ``console/setup/hours.html`` shows."""
    tenant = await view.services.tenants.get(view.tenant_id)
    today = utc_now().astimezone(view.zone).date()
    return {
        "tenant": tenant,
        "days": openings_of(tenant.service.week) or [[_SUGGESTED]] * _DAYS,
        "suggested": _SUGGESTED,
        "day_names": get_day_names(locale=current_language.get().value),
        "holidays": holiday_periods([day for day in tenant.service.holidays if day >= today]),
    }


def read_week(form: FormData) -> tuple[tuple[Shift, ...], ...]:
    """Read the weekly hours. Raises `FieldError`."""
    is_same = form.get("schedule") == "same"
    keys = ["all"] * _DAYS if is_same else [str(number) for number in range(_DAYS)]
    days = [_openings(form, key) if is_same or form.get(f"open_{key}") else [] for key in keys]
    if not any(days):
        raise FieldError("schedule", _("Open on at least one day."))
    week = week_of(days)
    for key, shifts in zip(keys, week, strict=True):
        if any(later.opens < earlier.closes for earlier, later in pairwise(shifts)):
            raise FieldError(f"opens_{key}", _("These hours overlap with others."))
    return week


@router.post("")
async def save_hours(view: CurrentView) -> Response:
    form = await view.request.form()
    week = read_week(form)
    tenants = view.services.tenants
    holidays = (await tenants.service(view.tenant_id)).holidays
    with errors_by_field():
        await tenants.set_hours(
            view.tenant_id, week=week, holidays=holidays, away=str(form.get("away", ""))
        )
    return step_done(view, _("Opening hours saved"))


@router.post("/holidays")
async def add_holiday(view: CurrentView, form: Annotated[PeriodForm, Form()]) -> Response:
    days = form.days()
    if max(days) < utc_now().astimezone(view.zone).date():
        raise FieldError("first", _("This day has passed."))
    await _change_holidays(view, add=days, remove=set())
    return done(_("Holiday added"))


@router.post("/holidays/remove")
async def remove_holiday(view: CurrentView, first: date, last: date) -> Response:
    holidays = (await view.services.tenants.service(view.tenant_id)).holidays
    await _change_holidays(
        view, add=set(), remove={day for day in holidays if first <= day <= last}
    )
    return done(_("Holiday removed"))


async def _change_holidays(view: CurrentView, *, add: set[date], remove: set[date]) -> None:
    rules = await view.services.tenants.service(view.tenant_id)
    if not rules.week:
        raise FieldError("first", _("Save your opening hours first."))
    holidays = (rules.holidays | add) - remove
    await view.services.tenants.set_hours(view.tenant_id, week=rules.week, holidays=holidays)


def _openings(form: FormData, key: str) -> list[Opening]:
    field = f"opens_{key}"
    message = _("Enter an opening and a closing time.")
    pairs = zip_longest(form.getlist(field), form.getlist(f"closes_{key}"), fillvalue="")
    try:
        openings = [(_time(opens), _time(closes)) for opens, closes in pairs if opens or closes]
    except ValueError as error:
        raise FieldError(field, message) from error
    if not openings:
        raise FieldError(field, message)
    return openings


def _time(value: object) -> time:
    hours, minutes, *_seconds = str(value).replace(".", ":").split(":")
    return time() if (hours, minutes) == ("24", "00") else time(int(hours[:3]), int(minutes[:3]))
