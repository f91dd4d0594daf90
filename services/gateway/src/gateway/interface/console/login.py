"""Signing in to the console and out of it."""

from urllib.parse import parse_qs, quote

from fastapi import APIRouter, Request
from starlette.responses import RedirectResponse, Response

from gateway.crm.dependencies import get_container
from gateway.domain.entities.staff import NoShop, PasswordNotSet, TooManyLogins, WrongLogin
from gateway.interface.console.access import (
    LOGIN,
    CsrfCheckFailed,
    CurrentSession,
    client_address_of,
    cookie_name,
    delete_session_cookie,
    may_sign_in,
    set_session_cookie,
)
from gateway.interface.http.origin import origin_of
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import page
from shared.kernel.clock import utc_now

router = APIRouter(include_in_schema=False)

HOME = "/console/inbox"
_DEMO = "The demo shop's login stands in the terminal where the platform runs."


@router.get(LOGIN, dependencies=PUBLIC)
async def login_page(request: Request, shop: str = "", password_changed: bool = False) -> Response:
    """Where staff enter; beyond this machine only by TLS."""
    return _card(request, shop=shop[:63], password_changed=password_changed)


@router.post(LOGIN, dependencies=PUBLIC)
async def sign_in(request: Request) -> Response:
    """Check the password and give the browser its session."""
    if not may_sign_in(request):
        return _card(request)
    _refuse_other_sites(request)
    given = await read_form(request)
    email, shop = given.get("email", ""), given.get("shop", "")
    login = get_container(request).login
    try:
        signed_in = await login.sign_in(
            email, given.get("password", ""), tenant=shop or None, client=client_address_of(request)
        )
    except (WrongLogin, TooManyLogins, NoShop, PasswordNotSet) as error:
        answer = _card(request, email=email, shop=shop, refusal=error.detail)
        answer.status_code = 429 if isinstance(error, TooManyLogins) else 403
        return answer
    answer = RedirectResponse(HOME, status_code=303)
    seconds = (signed_in.session.ends_at - utc_now()).total_seconds()
    set_session_cookie(request, answer, signed_in.token, int(seconds))
    return answer


@router.post("/console/logout")
async def sign_out(request: Request, desk: CurrentSession) -> Response:
    """End the session everywhere."""
    await get_container(request).login.sign_out(request.cookies[cookie_name(request)])
    slug = quote(desk.session.tenant_slug)
    answer = Response(status_code=204, headers={"hx-redirect": f"{LOGIN}?shop={slug}"})
    delete_session_cookie(request, answer)
    return answer


async def read_form(request: Request) -> dict[str, str]:
    """The fields of a submitted form, the first of each name."""
    body = (await request.body()).decode(errors="replace")
    fields = parse_qs(body, keep_blank_values=True, max_num_fields=50)
    return {name: values[0] for name, values in fields.items()}


def _card(
    request: Request,
    *,
    email: str = "",
    shop: str = "",
    refusal: str | None = None,
    password_changed: bool = False,
) -> Response:
    settings = get_container(request).settings.http
    has_demo = settings.demo_enabled and not settings.is_public
    return page(
        "console/login.html",
        open=may_sign_in(request),
        email=email,
        shop=shop,
        refusal=refusal,
        password_changed=password_changed,
        hint=_DEMO if has_demo else "",
    )


def _refuse_other_sites(request: Request) -> None:
    """Another site must not sign a browser in to an account of its own."""
    asked = request.headers.get("host", "")
    # behind a proxy that does not pass the Host header on, only PUBLIC_BASE_URL names the origin
    public = origin_of(get_container(request).settings.http.base_url)
    if request.headers.get("origin") not in (None, public, f"http://{asked}", f"https://{asked}"):
        raise CsrfCheckFailed
