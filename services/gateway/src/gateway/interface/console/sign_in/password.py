"""The console form with which members change their own password."""

from fastapi import Request
from starlette.responses import RedirectResponse, Response

from gateway.crm.dependencies import get_container
from gateway.domain.entities.staff import BadPassword, WrongPassword
from gateway.interface.console.forms import FieldError, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.sign_in.login import read_form
from gateway.interface.http.console_session import (
    LOGIN,
    CurrentSession,
    client_address_of,
    delete_session_cookie,
)
from gateway.interface.i18n.translations import _

router = console_router("/console/password")


@router.get("")
async def password_page() -> Response:
    return RedirectResponse("/console/account", status_code=303)


@router.post("")
async def change_password(request: Request, member: CurrentSession) -> Response:
    """Change the password and send the browser to the login page: all its sessions have ended."""
    form = await read_form(request)
    current = form.get("current_password", "")
    new = form.get("new_password", "")
    if new != form.get("repeated_password"):
        raise FieldError("repeated_password", _("The two new passwords differ."))
    login = get_container(request).login
    with errors_on("current_password", WrongPassword), errors_on("new_password", BadPassword):
        await login.change_password(member.session, current, new, client=client_address_of(request))
    response = done(go_to=f"{LOGIN}?shop={member.session.tenant_slug}&password_changed=true")
    delete_session_cookie(request, response)
    return response
