"""The check of a ``{tenant_id}`` in a path, which runs before every route that needs a key."""

from typing import Final

from fastapi import Request
from fastapi.dependencies.models import Dependant

from gateway.crm.dependencies import TenantHidden
from gateway.domain.entities.api_key import Caller, Scope

TENANT_PARAMETER: Final = "tenant_id"


def check_path_tenant(request: Request, caller: Caller, route: Dependant | None = None) -> None:
    """Raise `TenantHidden` unless the path names the caller's tenant, and replace a slug by the id.

    The query is checked too, because FastAPI reads a parameter from there if the path lacks it. An
    operator may name any tenant if one of the route's dependencies admits operators.
    """
    in_path = request.path_params.get(TENANT_PARAMETER)
    named = [*([in_path] if in_path else ()), *request.query_params.getlist(TENANT_PARAMETER)]
    if not named or (caller.is_operator and route and _admits_operators(route)):
        return
    if not all(caller.belongs_to(str(each)) for each in named):
        raise TenantHidden
    if in_path:
        request.path_params[TENANT_PARAMETER] = str(caller.tenant_id)


def _admits_operators(dependant: Dependant) -> bool:
    return any(
        Scope.PLATFORM in getattr(each.call, "opens", ()) or _admits_operators(each)
        for each in dependant.dependencies
    )
