"""The people who write to the shop."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Response

from commerce_agent.application.queries.customer_queries import CustomerRow
from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.crm.dependencies import CustomerList, Customers, PathTenant
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    expected_version,
    page_of,
    set_etag,
)
from gateway.interface.schemas.customers import (
    CustomerCreate,
    CustomerMerge,
    CustomerResponse,
    CustomerUpdate,
)
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/customers", tags=["customers"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CUSTOMERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CUSTOMERS_WRITE))]
Owner = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def list_customers(
    tenant: Reader,
    customers: CustomerList,
    limit: Limit = 50,
    cursor: Cursor = None,
    search: Annotated[
        str | None, Query(max_length=100, description="Part of a name or number.")
    ] = None,
) -> PageOf[CustomerResponse]:
    """The shop's customers, newest first."""
    page = await customers.list(tenant, limit=limit, cursor=cursor, search=search)
    return page_of(page, CustomerResponse.model_validate)


@router.post("", status_code=201, response_model=CustomerResponse)
async def create_customer(
    body: CustomerCreate,
    tenant: Writer,
    customers: Customers,
    listed: CustomerList,
    response: Response,
) -> CustomerRow:
    """Add a customer by hand; their first message from this number finds them."""
    made = await customers.create(tenant, **body.model_dump())
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/customers/{made.id}"
    set_etag(response, made.version)
    return await listed.get(tenant, made.id)


@router.get("/{customer_id}", response_model=CustomerResponse)
async def get_customer(
    customer_id: CustomerId, tenant: Reader, customers: CustomerList, response: Response
) -> CustomerRow:
    """One customer."""
    customer = await customers.get(tenant, customer_id)
    set_etag(response, customer.version)
    return customer


@router.patch("/{customer_id}", response_model=CustomerResponse, responses=errors(409, 412))
async def update_customer(
    customer_id: CustomerId,
    body: CustomerUpdate,
    tenant: Writer,
    customers: Customers,
    listed: CustomerList,
    expected: Annotated[int | None, Depends(expected_version)],
    response: Response,
) -> CustomerRow:
    """Change what the shop knows of a customer."""
    customer = await customers.update(
        tenant, customer_id, **body.changes(), expected_version=expected
    )
    set_etag(response, customer.version)
    return await listed.get(tenant, customer_id)


@router.delete("/{customer_id}", status_code=204, responses=errors(409))
async def erase_customer(customer_id: CustomerId, tenant: Owner, customers: Customers) -> None:
    """Forget a customer with all that was said, for good. Finished orders stay, without name."""
    await customers.forget(tenant, customer_id)


@router.post("/{customer_id}/merge", response_model=CustomerResponse, responses=errors(409))
async def merge_customers(
    customer_id: CustomerId,
    body: CustomerMerge,
    tenant: Writer,
    customers: Customers,
    listed: CustomerList,
    response: Response,
) -> CustomerRow:
    """Make two customers one: this one stays, with all that was the other's."""
    customer = await customers.merge(tenant, customer_id, body.customer_id)
    set_etag(response, customer.version)
    return await listed.get(tenant, customer_id)
