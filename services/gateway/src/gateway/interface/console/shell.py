"""Routes that belong to no section: status and health, the settings index and the account."""

from typing import Annotated

from fastapi import Form, Response

from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.navigation import SETTINGS_PAGES, shown_pages
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n import negotiation
from gateway.interface.i18n.translations import _
from shared.version import VERSION

router = console_router("/console")


class LanguageForm(FormModel):
    language: Language | None = None


@router.get("/status")
async def status_fragment(view: CurrentView) -> Response:
    """Render the banners and counts that every page keeps up to date."""
    return view.fragment("console/shell/status.html", status=await view.status())


@router.get("/health")
async def health_page(view: CurrentView) -> Response:
    return await view.page("console/shell/health.html", status=await view.status(), version=VERSION)


@router.get("/settings")
async def settings_page(view: CurrentView) -> Response:
    status = await view.status()
    pages = shown_pages(SETTINGS_PAGES, view.caller, status.unused_features)
    return await view.page(
        "console/shell/settings.html", status=status, pages=pages, version=VERSION
    )


@router.get("/account")
async def account_page(view: CurrentView) -> Response:
    me = await view.services.staff.get(view.tenant_id, view.session.session.user_id)
    two_factor = await view.services.two_factor.status(view.session.session)
    return await view.page(
        "console/shell/account.html", on_break=not me.available, has_two_factor=two_factor.enabled
    )


@router.post("/account/availability")
async def set_availability(
    view: CurrentView, on_break: Annotated[bool, Form()] = False
) -> Response:
    member = view.session.session.user_id
    await view.services.staff.change(view.tenant_id, member, available=not on_break)
    return done(_("You are on a break.") if on_break else _("You are available again."))


@router.post("/account/language")
async def set_language(view: CurrentView, form: Annotated[LanguageForm, Form()]) -> Response:
    """Set the member's language, or let it follow the browser again."""
    await view.services.login.set_language(view.session.session, form.language)
    response = done(reload=True)
    response.delete_cookie(negotiation.COOKIE)
    return response
