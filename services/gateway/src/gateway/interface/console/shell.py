"""Routes that belong to no section: the live status, the settings index and the account."""

from typing import Annotated

from fastapi import Form, Response

from commerce_agent.domain.value_objects.language import Language
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.navigation import SETTINGS, visible
from gateway.interface.console.routing import console_router
from gateway.interface.console.shop_status import load_status
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n import negotiation

router = console_router("/console")


class LanguageForm(FormModel):
    language: Language | None = None


@router.get("/status")
async def status_fragment(view: CurrentView) -> Response:
    """Render the banners and counts that every page keeps up to date."""
    status = await load_status(view.container, view.caller, view.tenant_id)
    return view.fragment("console/shell/status.html", status=status)


@router.get("/settings")
async def settings_page(view: CurrentView) -> Response:
    groups = {title: visible(links, view.caller) for title, links in SETTINGS.items()}
    return await view.page("console/shell/settings.html", groups=groups)


@router.get("/account")
async def account_page(view: CurrentView) -> Response:
    return await view.page("console/shell/account.html")


@router.post("/account/language")
async def set_language(view: CurrentView, form: Annotated[LanguageForm, Form()]) -> Response:
    """Set the member's language, or let it follow the browser again."""
    await view.container.login.set_language(view.session.session, form.language)
    response = done(reload=True)
    response.delete_cookie(negotiation.COOKIE)
    return response
