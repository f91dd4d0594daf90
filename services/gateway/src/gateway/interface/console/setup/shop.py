"""``/console/settings/shop``: the profile and the opening hours."""

import re
from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.tenant import BadLink, UnknownTimezone
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.hours import hours_context, save_hours
from gateway.interface.console.setup.steps import (
    LANGUAGES,
    errors_by_field,
    read_lines,
    step_done,
    time_zones,
)
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.persistence.unit_of_work import all_or_nothing

router = console_router("/console/settings", Scope.TENANT_WRITE)

_WEB_ADDRESS: Final = re.compile(r"(\w+://)?[^/@]+\.[^/@]+(/|$)")


class ShopForm(FormModel):
    name: str = Field(min_length=1, max_length=limits.NAME)
    about: str = Field(default="", max_length=limits.RAW_TEXT)
    address: str = Field(default="", max_length=limits.RAW_TEXT)
    policies: str = ""
    links: str = ""
    language: Language
    timezone: str = Field(max_length=limits.TIMEZONE)


@router.get("/shop")
async def shop_page(view: CurrentView) -> Response:
    return await view.page(
        "console/setup/shop.html",
        zones=time_zones(view.shop.timezone),
        languages=LANGUAGES,
        **await hours_context(view),
    )


@router.post("/shop")
async def save_shop(view: CurrentView, form: Annotated[ShopForm, Form()]) -> Response:
    """Save the profile and, if the form has a schedule, the hours."""
    max_length = limits.PROFILE_LINE - len("https://")
    links = read_lines("links", form.links, max_count=limits.SHOP_LINKS, max_length=max_length)
    if wrong := next((link for link in links if not _WEB_ADDRESS.match(link)), None):
        message = _("“%(text)s” is not a link. Write it like instagram.com/yourshop.", text=wrong)
        raise FieldError("links", message)
    profile = {
        "about": form.about,
        "address": form.address,
        "policies": read_lines(
            "policies",
            form.policies,
            max_count=limits.SHOP_POLICIES,
            max_length=limits.PROFILE_LINE,
        ),
        "links": tuple(link if "://" in link else f"https://{link}" for link in links),
    }
    async with all_or_nothing():
        with errors_by_field(), errors_on("links", BadLink), errors_on("timezone", UnknownTimezone):
            await view.services.tenants.update(
                view.tenant_id,
                name=form.name,
                language=form.language,
                timezone=form.timezone,
                profile_changes=profile,
            )
        if (await view.request.form()).get("schedule"):
            view.require(Scope.HELPDESK_WRITE)
            await save_hours(view)
    return step_done(view, _("Shop profile saved"))
