"""The simulator's web page, which looks like a WhatsApp chat."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request
from starlette.responses import HTMLResponse

from gateway.application.ports.simulated_phone import SimulatedShop
from gateway.application.services.whatsapp.simulator import NoSimulator
from gateway.crm.dependencies import get_container
from gateway.interface.http.console_session import require_console_session
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import page
from gateway.interface.simulator.access import Simulator, console_session, is_open
from shared.kernel.demo import DEMO_SLUGS

router = APIRouter(include_in_schema=False)


@router.get("/simulator", dependencies=PUBLIC)
async def shop_list_page(request: Request, simulator: Simulator) -> HTMLResponse:
    """Render the simulator for the member's shop, the default tenant, or else the oldest one.

    If a key is required, the page asks for it first and the key selects the shop.
    """
    session = await console_session(request)
    own = await simulator.phones.find_shop(str(session.tenant_id)) if session else None
    if own is not None or not is_open(request):
        return await _page(own, request)
    shops = await simulator.shops()
    if not shops:
        raise NoSimulator
    default = get_container(request).settings.security.default_tenant
    return await _page(next((shop for shop in shops if shop.slug == default), shops[0]), request)


@router.get("/simulator/{tenant}", dependencies=PUBLIC)
async def simulator_page(
    tenant: str,
    simulator: Simulator,
    request: Request,
    needs_no_key: Annotated[bool, Depends(is_open)],
) -> HTMLResponse:
    """Show a tenant's simulator. Where a key is needed, the page names no shop until it has one."""
    session = await console_session(request)
    is_own = session is not None and tenant in (session.tenant_slug, str(session.tenant_id))
    return await _page(await simulator.shop(tenant) if needs_no_key or is_own else None, request)


async def _page(shop: SimulatedShop | None, request: Request) -> HTMLResponse:
    is_signed_in = await console_session(request) is not None
    session = await require_console_session(request) if is_signed_in else None
    return page(
        "simulator/page.html",
        tenant=shop.slug if shop else "",
        title=shop.name if shop else "WhatsApp simulator",
        is_test=shop is not None and shop.is_test,
        offers_real_model=shop is not None and shop.offline and shop.slug in DEMO_SLUGS,
        form_token=session.form_token if session else "",
    )
