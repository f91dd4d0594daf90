"""``/console/settings/follow-ups``: automatic follow-ups, quiet hours and recent outcomes."""

from datetime import time, timedelta
from typing import Annotated, Final, Literal

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.queries.follow_up_queries import FollowUpFilter
from commerce_agent.domain.services.customer_texts import follow_ups as texts
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.follow_up_rules import (
    BadFollowUpDelay,
    FollowUpKind,
    FollowUpRule,
)
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.settings.notifications import editable, examples
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.placeholders import with_names
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import N_, _
from gateway.interface.schemas.common import Cursor
from gateway.interface.schemas.follow_ups import AutomaticKind
from shared.kernel import limits
from shared.kernel.errors import Invalid

router = console_router("/console/settings/follow-ups", Scope.TENANT_WRITE)

_PAGE_SIZE: Final = 15
_UNITS: Final = ("days", "hours", "minutes")
_PLACEHOLDER_LABELS: Final = {
    "name": N_("Customer's name"),
    "shop": N_("Shop's name"),
    "number": N_("Order number"),
    "items": N_("Products"),
}


class RuleForm(FormModel):
    enabled: bool = False
    delay: int = Field(ge=1, le=100_000)
    unit: Literal["days", "hours", "minutes"]
    text: str = Field(default="", max_length=limits.FOLLOW_UP_TEXT)
    template: str = Field(default="", max_length=limits.TEMPLATE_NAME)


class QuietHoursForm(FormModel):
    begins: time
    ends: time

    def hours(self) -> QuietHours:
        return QuietHours(*(time(each.hour, each.minute) for each in (self.begins, self.ends)))


@router.get("")
async def follow_ups_page(
    view: CurrentView, language: Language | None = None, cursor: Cursor = None
) -> Response:
    tenant = await view.services.tenants.get(view.tenant_id)
    language = language or tenant.language
    values = await examples(view)
    rules = [
        (
            kind,
            rule,
            _in_largest_unit(rule.delay),
            _preview(values, kind, texts.text_in_effect(kind, rule, language), language),
        )
        for kind, rule in tenant.follow_ups.items()
    ]
    recent = await view.helpdesk.follow_ups.queries.list(
        view.tenant_id, FollowUpFilter(), limit=_PAGE_SIZE, cursor=cursor
    )
    return await view.page(
        "console/follow_ups/settings.html",
        rules=rules,
        chosen=language,
        quiet=tenant.selling.quiet_hours,
        recent=recent,
    )


@router.post("/quiet-hours")
async def save_quiet_hours(view: CurrentView, form: Annotated[QuietHoursForm, Form()]) -> Response:
    await view.helpdesk.follow_ups.settings.set_quiet_hours(view.tenant_id, form.hours())
    return done(_("Saved"))


@router.get("/{name}/{language}")
async def rule_dialog(view: CurrentView, name: AutomaticKind, language: Language) -> Response:
    kind = FollowUpKind(name)
    rule = (await view.helpdesk.follow_ups.settings.rules(view.tenant_id))[kind]
    text = texts.text_in_effect(kind, rule, language)
    return view.fragment(
        "console/follow_ups/rule.html",
        kind=kind,
        rule=rule,
        text=editable(text, _PLACEHOLDER_LABELS),
        delay=_in_largest_unit(rule.delay),
        placeholders=_labels(kind),
        templates=await view.helpdesk.follow_ups.settings.template_names(view.tenant_id, kind),
        preview=_preview(await examples(view), kind, text, language),
        problem=None,
    )


@router.post("/{name}/{language}/preview")
async def preview(
    view: CurrentView, name: AutomaticKind, language: Language, text: Annotated[str, Form()] = ""
) -> Response:
    """Render the text as it is typed."""
    kind = FollowUpKind(name)
    values = await examples(view)
    try:
        rendered = _preview(values, kind, with_names(text, _labels(kind)), language)
        problem = None
    except Invalid as error:
        problem = error_message(error)
        rendered = ""
    return view.fragment("console/settings/preview.html", preview=rendered, problem=problem)


@router.post("/{name}/{language}")
async def save_rule(
    view: CurrentView, name: AutomaticKind, language: Language, form: Annotated[RuleForm, Form()]
) -> Response:
    kind = FollowUpKind(name)
    before = (await view.helpdesk.follow_ups.settings.rules(view.tenant_id))[kind]
    with errors_on("text", Invalid):
        text = texts.validate_follow_up_text(kind, with_names(form.text, _labels(kind)))
    with errors_on("delay", BadFollowUpDelay):
        rule = FollowUpRule(
            enabled=form.enabled,
            delay=timedelta(**{form.unit: form.delay}),
            texts={**before.texts, language.value: text},
            template=form.template,
        )
    await view.helpdesk.follow_ups.settings.set_rule(view.tenant_id, kind, rule)
    return done(_("Saved"))


def _labels(kind: FollowUpKind) -> dict[str, str]:
    return {each: _PLACEHOLDER_LABELS[each] for each in texts.PLACEHOLDERS[kind]}


def _preview(values: dict[str, str], kind: FollowUpKind, text: str, language: Language) -> str:
    if kind is FollowUpKind.BACK_IN_STOCK:
        values = values | {"items": values["items"].partition("× ")[2]}
    text = texts.validate_follow_up_text(kind, text) or texts.DEFAULT_TEXTS[kind][language]
    return texts.render_follow_up(kind, text, values, language)


def _in_largest_unit(delay: timedelta) -> tuple[int, str]:
    unit = next((each for each in _UNITS if not delay % timedelta(**{each: 1})), "minutes")
    return delay // timedelta(**{unit: 1}), unit
