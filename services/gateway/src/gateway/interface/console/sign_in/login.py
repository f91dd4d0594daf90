"""The console's sign-in and sign-out routes."""

from typing import Annotated
from urllib.parse import parse_qs, quote

from fastapi import APIRouter, Depends, Request
from starlette.responses import RedirectResponse, Response

from commerce_agent.domain.value_objects.tenants.role import MemberPreset
from gateway.application.ports.auth import Session
from gateway.application.services.auth.login import SignedIn
from gateway.crm.dependencies import get_container
from gateway.domain.entities.second_factor import CodeRequired, SignInExpired, WrongLoginCode
from gateway.domain.entities.staff import NoShop, PasswordNotSet, TooManyLogins, WrongLogin
from gateway.interface.console.view import CurrentView
from gateway.interface.http import console_session
from gateway.interface.http.audit_actor import attribute_to_visitor
from gateway.interface.http.origin import origin_of
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.i18n.errors import error_message
from gateway.interface.pages import page
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.demo import DEMO_SLUGS

router = APIRouter(include_in_schema=False)

HOME = "/console/inbox"
_INSTEAD_OF_INBOX = {
    MemberPreset.PACKING: "/console/packing",
    MemberPreset.CASHIER: "/console/orders",
}


def start_page(session: Session | None, wanted: str | None = None) -> str:
    """Return the page that a member asked for, or else the one on which their work is."""
    own = _INSTEAD_OF_INBOX.get(session.preset) if session and session.preset else None
    return own if own and (wanted or HOME).startswith(HOME) else wanted or HOME


async def _find_session(request: Request) -> Session | None:
    token = request.cookies.get(console_session.cookie_name(request))
    return await get_container(request).login.session(token)


@router.get("/console", dependencies=PUBLIC)
async def console_home(
    session: Annotated[Session | None, Depends(_find_session)],
) -> Response:
    return RedirectResponse(start_page(session), status_code=303)


@router.get(console_session.LOGIN, dependencies=PUBLIC)
async def login_page(
    request: Request, shop: str = "", password_changed: bool = False, then: str = ""
) -> Response:
    """Render the login page. Signing in from another machine requires TLS.

    ``then`` is the console page to open afterwards, or at once if signed in to that shop.
    """
    wanted = console_session.console_path(then)
    session = await _find_session(request) if wanted else None
    if session is not None and session.tenant_slug == shop:
        return RedirectResponse(start_page(session, wanted), status_code=303)

    form = await _login_form(request, shop=shop[: limits.SLUG], password_changed=password_changed)
    if wanted:
        console_session.set_return_cookie(request, form, wanted)
    return form


@router.post(console_session.LOGIN, dependencies=PUBLIC)
async def sign_in(request: Request) -> Response:
    """Check the password, then the code if the member needs one, and set the session cookie."""
    if not console_session.may_sign_in(request):
        return await _login_form(request)
    check_origin(request)
    form = await read_form(request)
    email = form.get("email", "")
    shop = form.get("shop", "")
    try:
        signed_in = await _check_credentials(request, form)
    except CodeRequired as error:
        return _code_form(email, error.tenant, error.ticket)
    except (
        WrongLogin,
        WrongLoginCode,
        SignInExpired,
        TooManyLogins,
        NoShop,
        PasswordNotSet,
    ) as error:
        if "ticket" in form and isinstance(error, WrongLoginCode | TooManyLogins):
            response = _code_form(email, shop, form["ticket"], problem=error_message(error))
        else:
            response = await _login_form(
                request, email=email, shop=shop, problem=error_message(error)
            )
        response.status_code = 429 if isinstance(error, TooManyLogins) else 403
        return response
    target = start_page(signed_in.session, console_session.return_path(request))
    response = RedirectResponse(target, status_code=303)
    if console_session.RETURN_COOKIE in request.cookies:
        response.delete_cookie(console_session.RETURN_COOKIE)
    seconds = (signed_in.session.ends_at - utc_now()).total_seconds()
    console_session.set_session_cookie(request, response, signed_in.token, int(seconds))
    return response


@router.post("/console/logout")
async def sign_out(
    request: Request, session: console_session.CurrentSession, view: CurrentView
) -> Response:
    """Revoke the session, end this browser's alerts and delete its cookie."""
    token = request.cookies[console_session.cookie_name(request)]
    endpoint = (await read_form(request)).get("endpoint", "").replace("\0", "")
    await view.services.alert_settings.sign_out(
        session.session.tenant_id, session.session.user_id, token, endpoint=endpoint
    )
    await get_container(request).login.sign_out(token)
    slug = quote(session.session.tenant_slug)
    login_page = f"{console_session.LOGIN}?shop={slug}"
    response = Response(status_code=204, headers={"hx-redirect": login_page})
    console_session.delete_session_cookie(request, response)
    return response


async def read_form(request: Request) -> dict[str, str]:
    """Parse a URL-encoded form, keeping the first value of each field."""
    body = (await request.body()).decode(errors="replace")
    fields = parse_qs(body, keep_blank_values=True, max_num_fields=50)
    return {name: values[0] for name, values in fields.items()}


async def _check_credentials(request: Request, form: dict[str, str]) -> SignedIn:
    attribute_to_visitor(request)
    login = get_container(request).login
    client = console_session.client_address_of(request)
    email = form.get("email", "")
    shop = form.get("shop", "")
    if "ticket" in form:
        return await login.finish_sign_in(
            email, tenant=shop, ticket=form["ticket"], code=form.get("code", ""), client=client
        )
    return await login.sign_in(email, form.get("password", ""), tenant=shop or None, client=client)


def _code_form(email: str, shop: str, ticket: str, *, problem: str | None = None) -> Response:
    response = page(
        "console/two_factor/sign_in.html", email=email, shop=shop, ticket=ticket, problem=problem
    )
    response.headers["cache-control"] = "no-store"
    return response


async def _login_form(
    request: Request,
    *,
    email: str = "",
    shop: str = "",
    problem: str | None = None,
    password_changed: bool = False,
) -> Response:
    services = get_container(request)
    settings = services.settings.http
    shops = services.setup.links.store
    has_demo = settings.demo_enabled and not settings.is_public
    return page(
        "console/login.html",
        open=console_session.may_sign_in(request),
        email=email,
        shop=shop,
        problem=problem,
        password_changed=password_changed,
        has_ended=console_session.has_session_ended(request),
        has_demo=has_demo and not await shops.has_shop(besides=DEMO_SLUGS),
    )


def check_origin(request: Request) -> None:
    """Check the origin, so that another site cannot sign a browser in to its own account."""
    host = request.headers.get("host", "")
    # behind a proxy that does not pass the Host header on, only PUBLIC_BASE_URL names the origin
    public = origin_of(get_container(request).settings.http.base_url)
    if request.headers.get("origin") not in (None, public, f"http://{host}", f"https://{host}"):
        raise console_session.CsrfCheckFailed
