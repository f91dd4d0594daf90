"""FastAPI dependencies that give controllers the caller, the tenant and the container's services.

A controller asks for a service by its type: ``vouchers: Service[VoucherService]``.

The dependencies are coroutines although they await nothing, because FastAPI runs a plain function
in a thread, which is far slower. The tenant dependencies call `current_caller` directly rather than
through ``Depends``, because every dependency adds overhead.
"""

from collections.abc import AsyncIterator, Awaitable, Callable
from typing import TYPE_CHECKING, Annotated, Any, cast, get_type_hints

from fastapi import Depends, Request
from starlette.requests import HTTPConnection

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.repositories.customer_repository import CustomerRepository
from commerce_agent.domain.repositories.order_repository import OrderRepository
from commerce_agent.domain.repositories.payment_repository import PaymentRepository
from commerce_agent.domain.repositories.product_repository import ProductRepository
from commerce_agent.domain.repositories.tenant_repository import TenantRepository
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from gateway.domain.entities.api_key import INCLUDED_IN, Caller, Right, Scope
from gateway.domain.entities.staff import MembersOnly
from gateway.wiring.container import Container
from gateway.wiring.conversations import HelpdeskServices
from shared.kernel.errors import NotFound, Unauthorized
from shared.kernel.ids import TenantId

_PROVIDERS: dict[object, Callable[..., Awaitable[Any]]] = {}


class TenantHidden(NotFound):
    """Also raised for another caller's tenant, so that its existence is not revealed."""

    code = "tenant_not_found"
    message = "Tenant not found."


def get_container(connection: HTTPConnection) -> Container:
    """Return the container of the application that serves this request."""
    return cast(Container, connection.scope["state"]["container"])


async def current_caller(request: Request) -> Caller:
    """Return the caller that `ApiRoute` authenticated. Raises `Unauthorized`."""
    caller = request.scope["state"].get("caller")
    if not isinstance(caller, Caller):
        raise Unauthorized
    return caller


CurrentCaller = Annotated[Caller, Depends(current_caller)]


async def helpdesk_for(request: Request) -> HelpdeskServices:
    """Return the helpdesk services limited to what the caller may see. Raises `Unauthorized`."""
    caller = await current_caller(request)
    return get_container(request).helpdesk_for(caller.viewer)


def provider(kind: object) -> Callable[..., Awaitable[Any]]:
    """Return the dependency behind ``Service[kind]``, which is its key in ``dependency_overrides``.

    Raises:
        TypeError: no service has this type, or several have.
    """
    if kind not in _PROVIDERS:
        _PROVIDERS[kind] = _field_provider(kind)
    return _PROVIDERS[kind]


def _field_provider(kind: object) -> Callable[[Request], Awaitable[object]]:
    found = [
        (group, name)
        for group in (Container, HelpdeskServices)
        for name, declared in get_type_hints(group).items()
        if declared == kind
    ]
    if len(found) != 1:
        raise TypeError(f"the container has {len(found)} services of type {kind}, not one")
    [(group, name)] = found

    async def get_service(request: Request) -> object:
        services = get_container(request) if group is Container else await helpdesk_for(request)
        return getattr(services, name)

    return get_service


if TYPE_CHECKING:
    type Service[T] = Annotated[T, "provided by the container"]
else:

    class Service:
        """The annotation of a parameter that receives the service of the given type.

        A service of `HelpdeskServices` is limited to what the caller may see.
        """

        def __class_getitem__(cls, kind):
            return Annotated[kind, Depends(provider(kind))]


async def signed_in_member(caller: CurrentCaller) -> UserId:
    """Return the signed-in member's id. Raises `MembersOnly` for an API key."""
    if caller.member_id is None:
        raise MembersOnly
    return caller.member_id


SignedInMember = Annotated[UserId, Depends(signed_in_member)]


class PathTenant:
    """Dependency that requires a scope and returns the path's tenant, which `ApiRoute` checked."""

    def __init__(self, scope: Scope) -> None:
        self._scope = scope
        self.opens = (scope, INCLUDED_IN[scope]) if scope in INCLUDED_IN else (scope,)

    async def __call__(self, tenant_id: str, request: Request) -> TenantId:
        caller = await current_caller(request)
        if caller.tenant_id is None:
            raise TenantHidden
        caller.require(self._scope)
        return caller.tenant_id


class Collector:
    """Like `PathTenant` for ``payments:record``, but also open to agents with the right."""

    opens = (Scope.PAYMENTS_RECORD,)

    def __init__(self, right: Right) -> None:
        self._right = right

    async def __call__(self, tenant_id: str, request: Request) -> TenantId:
        caller = await current_caller(request)
        if caller.tenant_id is None:
            raise TenantHidden
        caller.require_may_collect(self._right)
        return caller.tenant_id


class CallerTenant:
    """Dependency for the caller's tenant, on routes without one in the path.

    Any one of the scopes grants access.
    """

    def __init__(self, *scopes: Scope) -> None:
        self.opens = scopes

    async def __call__(self, request: Request) -> TenantId:
        caller = await current_caller(request)
        if not any(map(caller.may, self.opens)):
            caller.require(self.opens[0])
        if caller.tenant_id is None:
            raise TenantHidden
        return caller.tenant_id


class CallerTenantOrPlatform:
    """Dependency for the caller's tenant, or ``None`` for an operator (the platform)."""

    def __init__(self, scope: Scope) -> None:
        self.opens = (Scope.PLATFORM, scope)
        self._of_tenant = CallerTenant(scope)

    async def __call__(self, request: Request) -> TenantId | None:
        caller = await current_caller(request)
        return None if caller.is_operator else await self._of_tenant(request)


class OperatorOnly:
    """Dependency that requires a platform operator's key."""

    opens = (Scope.PLATFORM,)

    async def __call__(self, caller: CurrentCaller) -> Caller:
        caller.require(Scope.PLATFORM)
        return caller


Operator = Annotated[Caller, Depends(OperatorOnly())]


async def _unit_of_work(request: Request) -> AsyncIterator[UnitOfWork]:
    """Open a transaction of the caller's tenant, and commit it unless the endpoint raises."""
    caller = await current_caller(request)
    if caller.tenant_id is None:
        raise TenantHidden
    async with get_container(request).unit_of_work(caller.tenant_id) as uow:
        yield uow
        await uow.commit()


# With the scope "function" the commit precedes the response, so a failed one is reported.
_RequestWork = Annotated[UnitOfWork, Depends(_unit_of_work, scope="function")]


async def get_tenant_repository(uow: _RequestWork) -> TenantRepository:
    return uow.tenants


async def get_customer_repository(uow: _RequestWork) -> CustomerRepository:
    return uow.customers


async def get_product_repository(uow: _RequestWork) -> ProductRepository:
    return uow.products


async def get_order_repository(uow: _RequestWork) -> OrderRepository:
    return uow.orders


async def get_payment_repository(uow: _RequestWork) -> PaymentRepository:
    return uow.payments


get_order_service = provider(OrderService)
get_payment_service = provider(PaymentService)


async def get_unfiltered_conversation_queries(request: Request) -> SqlConversationQueries:
    """Return queries without the visibility filter, to show what the caller just changed."""
    return get_container(request).helpdesk_for(None).conversation_queries


UnfilteredConversations = Annotated[
    SqlConversationQueries, Depends(get_unfiltered_conversation_queries)
]


class TenantOrOperator:
    """Dependency for the tenant in the path, open to its own keys and to operators."""

    opens = (Scope.PLATFORM, Scope.TENANT_READ)

    async def __call__(
        self, tenant_id: str, request: Request, tenants: Service[TenantQueries]
    ) -> TenantId:
        caller = await current_caller(request)
        if caller.is_operator:
            return (await tenants.named(tenant_id)).id
        return await PathTenant(Scope.TENANT_READ)(tenant_id, request)


OwnTenant = Annotated[TenantId, Depends(TenantOrOperator())]


class TenantForOperator:
    """Dependency for the tenant in the path, open to operators only."""

    opens = (Scope.PLATFORM,)

    async def __call__(
        self, tenant_id: str, request: Request, tenants: Service[TenantQueries]
    ) -> TenantId:
        (await current_caller(request)).require(Scope.PLATFORM)
        return (await tenants.named(tenant_id)).id


OperatedTenant = Annotated[TenantId, Depends(TenantForOperator())]
