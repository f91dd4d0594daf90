"""Who may play customers: anybody at this machine, everybody else with a key of the shop."""

from typing import Annotated

from fastapi import Depends, Request

from gateway.application.ports.simulated_phone import SimulatedShop
from gateway.application.services.whatsapp.simulator import NoSimulator, SimulatorService
from gateway.crm.dependencies import get_container
from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.http.api_route import authenticate
from gateway.interface.http.origin import host_of, is_local, is_loopback
from gateway.interface.http.route_access import controls_access
from shared.kernel.errors import NotFound


class SimulatorOff(NotFound):
    """There is no simulator here."""

    code = "no_simulator"
    message = "There is no simulator here."


def is_open(request: Request) -> bool:
    """Whether no key is needed: the server has no public address and listens on loopback only, and
    the caller is on this machine and is not another site's page in this machine's browser."""
    settings = get_container(request).settings.http
    if settings.is_public or not is_loopback(settings.http_host) or not is_local(request):
        return False
    # a name that was rebound to 127.0.0.1 still stands in the Host header
    asked = request.headers.get("host", "")
    if not is_loopback(host_of(asked)):
        return False
    return request.headers.get("origin") in (None, f"http://{asked}", f"https://{asked}")


async def simulator(request: Request) -> SimulatorService:
    """Raises SimulatorOff unless the simulator is switched on."""
    container = get_container(request)
    if not container.settings.http.simulator_enabled:
        raise SimulatorOff
    return container.simulator


Simulator = Annotated[SimulatorService, Depends(simulator)]


@controls_access
async def caller_unless_open(request: Request, _: Simulator) -> Caller | None:
    """The key's caller; ``None`` when none is needed. Raises Unauthorized, ScopeMissing."""
    if is_open(request):
        return None
    caller = await authenticate(request)
    caller.require(Scope.SIMULATOR)
    return caller


MaybeCaller = Annotated[Caller | None, Depends(caller_unless_open)]


async def shop_of_path(tenant: str, caller: MaybeCaller, phones: Simulator) -> SimulatedShop:
    """The shop whose customers are played. Raises NoSimulator."""
    if caller is None:
        return await phones.shop(tenant)
    if not caller.speaks_for(tenant):
        raise NoSimulator
    return await phones.shop(str(caller.tenant_id))


Shop = Annotated[SimulatedShop, Depends(shop_of_path)]
