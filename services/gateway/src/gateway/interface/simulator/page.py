"""The simulator's web page, which looks like a WhatsApp chat."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request
from starlette.responses import HTMLResponse

from gateway.application.ports.simulated_phone import SimulatedShop
from gateway.application.services.whatsapp.simulator import NoSimulator
from gateway.crm.dependencies import get_container
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import page
from gateway.interface.simulator.access import Simulator, is_open

router = APIRouter(include_in_schema=False)


@router.get("/simulator", dependencies=PUBLIC)
async def shop_list_page(request: Request, simulator: Simulator) -> HTMLResponse:
    """Render the simulator for the default tenant, or else the oldest one.

    If a key is required, the page asks for it first and the key selects the shop.
    """
    if not is_open(request):
        return _page(None)
    shops = await simulator.shops()
    if not shops:
        raise NoSimulator
    default = get_container(request).settings.security.default_tenant
    return _page(next((shop for shop in shops if shop.slug == default), shops[0]))


@router.get("/simulator/{tenant}", dependencies=PUBLIC)
async def simulator_page(
    tenant: str, simulator: Simulator, needs_no_key: Annotated[bool, Depends(is_open)] = True
) -> HTMLResponse:
    """Show a tenant's simulator. Where a key is needed, the page names no shop until it has one."""
    return _page(await simulator.shop(tenant) if needs_no_key else None)


def _page(shop: SimulatedShop | None) -> HTMLResponse:
    return page(
        "simulator/page.html",
        tenant=shop.slug if shop else "",
        title=shop.name if shop else "WhatsApp simulator",
    )
