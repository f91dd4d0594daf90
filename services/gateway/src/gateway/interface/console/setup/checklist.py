"""``/console/setup``: the form behind the one-time link, and then the checklist."""

from typing import Annotated, Final
from urllib.parse import urlsplit

from fastapi import APIRouter, Form, Request, Response
from pydantic import BaseModel, Field
from starlette.responses import RedirectResponse

from commerce_agent.domain.entities.member import BadEmail
from commerce_agent.domain.entities.tenant import UnknownTimezone
from gateway.application.services.setup.opening import SETUP_PATH, NewShop, SetupLinkInvalid
from gateway.application.services.setup.sequence import STEPS, next_page
from gateway.crm.dependencies import get_container
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.staff import BadPassword, TlsRequired, TooManyLogins
from gateway.interface.console.forms import done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import LANGUAGES, errors_by_field, time_zones
from gateway.interface.console.sign_in.login import check_origin
from gateway.interface.console.view import CurrentView, get_view
from gateway.interface.http.audit_actor import attribute_to_visitor
from gateway.interface.http.console_session import (
    LOGIN,
    client_address_of,
    may_sign_in,
    require_console_session,
    set_session_cookie,
)
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.i18n.translations import _
from gateway.interface.pages import page
from gateway.interface.simulator.access import console_session, has_simulator
from shared.kernel import limits
from shared.kernel.audit_actor import ActorKind
from shared.kernel.clock import utc_now
from shared.kernel.demo import DEMO_SLUGS

public = APIRouter(include_in_schema=False)
router = console_router(SETUP_PATH, Scope.TENANT_WRITE)

_CURRENCIES: Final = ("IDR", "MYR", "SGD", "PHP", "USD", "EUR")


class NewShopForm(BaseModel):
    """Not a `FormModel`, which would strip the spaces around a password."""

    token: str = Field(default="", max_length=limits.TOKEN)
    shop_name: str = Field(max_length=limits.NAME)
    owner_name: str = Field(max_length=limits.MEMBER_NAME)
    email: str = Field(max_length=limits.EMAIL)
    password: str = Field(repr=False)
    timezone: str = Field(default="Asia/Jakarta", max_length=limits.TIMEZONE)
    language: str = Field(default="id", max_length=limits.LANGUAGE)
    currency: str = Field(default="IDR", max_length=limits.CURRENCY)


@public.get(SETUP_PATH, dependencies=PUBLIC)
async def setup_page(request: Request, token: str | None = None) -> Response:
    """Render the new shop's form for a link, or the checklist for a signed-in owner."""
    if token is not None:
        return await _link_page(request, token)
    view = await get_view(request, await require_console_session(request))
    view.require(Scope.TENANT_WRITE)
    progress = await view.services.setup.queries.progress(view.tenant_id)
    return await view.page(
        "console/setup/checklist.html",
        progress=progress,
        steps=STEPS,
        has_simulator=await has_simulator(request, view.tenant_id),
        address=view.services.setup.address,
    )


@public.post(SETUP_PATH, dependencies=PUBLIC)
async def create_shop(request: Request, form: Annotated[NewShopForm, Form()]) -> Response:
    """Create the shop and its owner, and sign her in."""
    if not may_sign_in(request):
        raise TlsRequired
    check_origin(request)
    attribute_to_visitor(request, ActorKind.OPERATOR)  # only the operator has the set-up link
    services = get_container(request)
    with (
        errors_by_field(),
        errors_on("email", BadEmail),
        errors_on("password", BadPassword),
        errors_on("timezone", UnknownTimezone),
    ):
        shop = NewShop(**form.model_dump(exclude={"token"}))
        tenant = await services.setup.opening.open(form.token, shop)
    try:
        signed_in = await services.login.sign_in(
            form.email, form.password, tenant=tenant.slug, client=client_address_of(request)
        )
    except TooManyLogins:  # the shop exists, and the sign-in page says how long to wait
        return done(go_to=f"{LOGIN}?shop={tenant.slug}")
    response = done(go_to=SETUP_PATH)
    seconds = (signed_in.session.ends_at - utc_now()).total_seconds()
    set_session_cookie(request, response, signed_in.token, int(seconds))
    return response


@router.get("/next")
async def open_next_step(view: CurrentView, after: str = "") -> Response:
    """Redirect to the next step that is not done."""
    progress = await view.services.setup.queries.progress(view.tenant_id)
    return RedirectResponse(next_page(progress, after), status_code=303)


@router.post("/own-shop")
async def leave_demo(view: CurrentView) -> Response:
    """Lead the demo's owner to the form for the installation's first real shop."""
    links = view.services.setup.links
    link = await links.issue_first(demo_slug=DEMO_SLUGS) if view.is_demo else None
    if link is None:
        return done(_("There is a shop already. Sign out, then sign in to it."))
    return done(go_to=f"{SETUP_PATH}?{urlsplit(link).query}")


@router.get("/address")
async def check_address(view: CurrentView) -> Response:
    """Check the public address and render the result."""
    address = view.services.setup.address
    return view.fragment("console/setup/address.html", address=address, state=await address.check())


async def _link_page(request: Request, token: str) -> Response:
    try:
        await get_container(request).setup.opening.check(token)
    except SetupLinkInvalid:
        response = page(
            "console/setup/link_invalid.html", signed_in=await console_session(request) is not None
        )
        response.status_code = 404
        return response
    return page(
        "console/setup/new_shop.html",
        token=token,
        is_secure=may_sign_in(request),
        zones=time_zones(),
        languages=LANGUAGES,
        currencies=[(code, code) for code in _CURRENCIES],
    )
