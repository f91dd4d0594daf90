"""Access control for the simulator: open to this machine, otherwise by session or API key."""

from typing import Annotated

from fastapi import Depends, Request

from gateway.application.ports.auth import Session
from gateway.application.ports.simulated_phone import SimulatedShop
from gateway.application.services.whatsapp.simulator import NoSimulator, SimulatorService
from gateway.crm.dependencies import get_container
from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.http.api_route import authenticate
from gateway.interface.http.console_session import cookie_name, require_console_session
from gateway.interface.http.origin import host_of, is_local, is_loopback
from gateway.interface.http.route_access import controls_access
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId


class SimulatorOff(NotFound):
    code = "no_simulator"
    message = "The simulator is disabled on this server."


def is_open(request: Request) -> bool:
    """Check whether this request may use the simulator without a key.

    The server must have no public URL and listen only on loopback. The request must come from this
    machine, and not from another site's page in a local browser.
    """
    settings = get_container(request).settings.http
    if not settings.simulator_enabled:
        return False
    if settings.is_public or not is_loopback(settings.http_host) or not is_local(request):
        return False
    # After DNS rebinding to 127.0.0.1, the Host header still has the other site's name.
    host = request.headers.get("host", "")
    if not is_loopback(host_of(host)):
        return False
    return request.headers.get("origin") in (None, f"http://{host}", f"https://{host}")


async def console_session(request: Request) -> Session | None:
    """Return the browser's console session, unless the request has an API key."""
    if "authorization" in request.headers:
        return None
    return await get_container(request).login.session(request.cookies.get(cookie_name(request)))


async def has_simulator(request: Request, tenant_id: TenantId) -> bool:
    """Check whether a shop's staff can use the simulator. A test channel always works."""
    container = get_container(request)
    shop = await container.simulator.phones.find_shop(str(tenant_id))
    return shop is not None and (shop.is_test or container.settings.http.simulator_enabled)


async def simulator(request: Request) -> SimulatorService:
    """Return the simulator service. Raises `SimulatorOff` if it is disabled."""
    container = get_container(request)
    if not container.settings.http.simulator_enabled:
        session = await console_session(request)
        if session is None or not await has_simulator(request, session.tenant_id):
            raise SimulatorOff
    return container.simulator


Simulator = Annotated[SimulatorService, Depends(simulator)]


@controls_access
async def caller_unless_open(request: Request, _: Simulator) -> Caller | None:
    """Return the caller, or ``None`` if no key is needed. Raises `Unauthorized`, `ScopeMissing`."""
    if is_open(request):
        return None
    if await console_session(request) is None:
        caller = await authenticate(request)
    else:
        caller = (await require_console_session(request)).caller
    caller.require(Scope.SIMULATOR)
    return caller


MaybeCaller = Annotated[Caller | None, Depends(caller_unless_open)]


async def get_path_shop(tenant: str, caller: MaybeCaller, phones: Simulator) -> SimulatedShop:
    """Return the simulated shop named in the path. Raises `NoSimulator`."""
    if caller is None:
        return await phones.shop(tenant)
    if not caller.belongs_to(tenant):
        raise NoSimulator
    return await phones.shop(str(caller.tenant_id))


Shop = Annotated[SimulatedShop, Depends(get_path_shop)]
