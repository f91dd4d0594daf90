"""The public pages for invitations, password links and "forgot password"."""

from urllib.parse import quote

from fastapi import APIRouter, BackgroundTasks, Request
from starlette.responses import RedirectResponse, Response

from gateway.crm.dependencies import get_container
from gateway.domain.entities.password_link import LinkExpired
from gateway.domain.entities.second_factor import CodeRequired
from gateway.domain.entities.staff import BadPassword, NoShop, TooManyLogins, WrongLogin
from gateway.interface.console.sign_in.login import check_origin, read_form, start_page
from gateway.interface.http.audit_actor import attribute_to_visitor
from gateway.interface.http.console_session import (
    LOGIN,
    client_address_of,
    may_sign_in,
    set_session_cookie,
)
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _, current_language
from gateway.interface.pages import page
from shared.kernel import limits
from shared.kernel.clock import utc_now

router = APIRouter(prefix="/console", include_in_schema=False, dependencies=PUBLIC)


@router.get("/forgot-password")
async def forgot_password_page(request: Request, shop: str = "") -> Response:
    return _forgot_form(request, shop=shop[: limits.SLUG], sent=False)


@router.post("/forgot-password")
async def request_link(request: Request, background: BackgroundTasks) -> Response:
    """Answer the same for every address, and look it up only after the response is sent."""
    check_origin(request)
    attribute_to_visitor(request)
    form = await read_form(request)
    background.add_task(
        get_container(request).password_links.request,
        form.get("email", "").replace("\0", ""),
        tenant=form.get("shop") or None,
        language=current_language.get(),
    )
    return _forgot_form(request, shop="", sent=True)


@router.get("/join/{token}")
async def join_page(request: Request, token: str) -> Response:
    """Show the form. Opening it does not use the link up, because chat apps fetch previews."""
    return await _join_form(request, token)


@router.post("/join/{token}")
async def join(request: Request, token: str) -> Response:
    """Set the password and sign the member in, unless they also need a code."""
    if not may_sign_in(request):
        return await _join_form(request, token)
    check_origin(request)
    attribute_to_visitor(request)
    services = get_container(request)
    form = await read_form(request)
    password = form.get("password", "")
    if password != form.get("repeated_password"):
        return await _join_form(request, token, problem=_("The two new passwords differ."))
    try:
        holder = await services.password_links.redeem(token, password)
    except (BadPassword, LinkExpired) as error:
        return await _join_form(request, token, problem=error_message(error))
    slug = holder.shop.slug
    try:
        signed_in = await services.login.sign_in(
            holder.member.email, password, tenant=slug, client=client_address_of(request)
        )
    except CodeRequired, TooManyLogins, WrongLogin, NoShop:
        return RedirectResponse(f"{LOGIN}?shop={quote(slug)}&password_changed=true", 303)
    response = RedirectResponse(start_page(signed_in.session), status_code=303)
    seconds = (signed_in.session.ends_at - utc_now()).total_seconds()
    set_session_cookie(request, response, signed_in.token, int(seconds))
    return response


def _forgot_form(request: Request, *, shop: str, sent: bool) -> Response:
    sends_email = get_container(request).password_links.sends_email
    return page("console/forgot_password.html", shop=shop, sent=sent, sends_email=sends_email)


async def _join_form(request: Request, token: str, *, problem: str | None = None) -> Response:
    try:
        holder = await get_container(request).password_links.holder(token)
    except LinkExpired:
        holder = None
    response = page("console/join.html", holder=holder, open=may_sign_in(request), problem=problem)
    response.status_code = 404 if holder is None else 422 if problem else 200
    response.headers["cache-control"] = "no-store"
    return response
