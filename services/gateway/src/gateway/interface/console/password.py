"""The console page on which members change their own password."""

from fastapi import APIRouter, Request
from starlette.responses import Response

from gateway.crm.dependencies import get_container
from gateway.domain.entities.staff import BadPassword, TooManyLogins, WrongPassword
from gateway.interface.console.access import (
    LOGIN,
    ConsoleSession,
    CurrentSession,
    client_address_of,
    delete_session_cookie,
)
from gateway.interface.console.login import read_form
from gateway.interface.pages import page

router = APIRouter(include_in_schema=False)

PATH = "/console/password"


@router.get(PATH)
async def password_page(desk: CurrentSession) -> Response:
    """Show the form."""
    return _form(desk)


@router.post(PATH)
async def change_password(request: Request, desk: CurrentSession) -> Response:
    """Change the password and send the browser to the login page: all its sessions have ended."""
    form = await read_form(request)
    current, new = form.get("current_password", ""), form.get("new_password", "")
    if new != form.get("repeated_password"):
        return _form(desk, error="The two new passwords differ.")
    login = get_container(request).login
    try:
        await login.change_password(desk.session, current, new, client=client_address_of(request))
    except (BadPassword, TooManyLogins, WrongPassword) as error:
        return _form(desk, error=error.detail)
    login_page = f"{LOGIN}?shop={desk.session.tenant_slug}&password_changed=true"
    response = Response(status_code=204, headers={"hx-redirect": login_page})
    delete_session_cookie(request, response)
    return response


def _form(desk: ConsoleSession, *, error: str | None = None) -> Response:
    """Render the form. The status is 200 even with an error, as htmx ignores other statuses."""
    return page(
        "console/password.html", session=desk.session, form_token=desk.form_token, error=error
    )
