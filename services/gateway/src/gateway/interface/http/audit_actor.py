"""Attributes a request's changes in the audit log. `RequestContext` ends the attribution."""

from starlette.requests import Request

from gateway.crm.dependencies import get_container
from gateway.domain.entities.api_key import Caller
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.http.origin import client_address
from shared.kernel.audit_actor import AUDIT_ACTOR, ActorKind, AuditActor, Via, acting_as
from shared.kernel.ids import TenantId, new_id


def attribute_to_caller(request: Request, caller: Caller) -> None:
    if request.method not in ("GET", "HEAD"):
        AUDIT_ACTOR.set(_actor(request, caller))


async def audit_export(
    request: Request, caller: Caller, tenant_id: TenantId, what: ExportKind, name: str = ""
) -> None:
    """Record an export, which is the only GET that the audit log attributes to its caller."""
    with acting_as(_actor(request, caller)):
        await get_container(request).audit_log.record_export(tenant_id, what, name)


def attribute_to_visitor(request: Request, kind: ActorKind = ActorKind.ANONYMOUS) -> None:
    """For public routes, which know only the client's address."""
    via, address = _origin(request)
    AUDIT_ACTOR.set(AuditActor(kind=kind, via=via, address=address))


def _actor(request: Request, caller: Caller) -> AuditActor:
    kind = ActorKind.OPERATOR if caller.is_operator else ActorKind.API_KEY
    via, address = _origin(request)
    return AuditActor(
        kind=ActorKind.MEMBER if caller.member_id else kind,
        id=caller.key_id,
        name=caller.name,
        via=via,
        address=address,
        request_id=new_id(),
    )


def _origin(request: Request) -> tuple[Via, str | None]:
    """Kept in the request's state, which the REST calls of an MCP tool inherit."""
    state = request.scope["state"]
    if "audit_origin" not in state:
        section = request.scope["path"].split("/")[1]
        via = {"console": Via.CONSOLE, "mcp": Via.MCP}.get(section, Via.API)
        proxies = get_container(request).settings.http.trusted_proxies
        state["audit_origin"] = via, client_address(request, proxies)
    origin: tuple[Via, str | None] = state["audit_origin"]
    return origin
