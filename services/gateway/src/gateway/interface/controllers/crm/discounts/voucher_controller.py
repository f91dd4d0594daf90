"""Routes for a shop's vouchers."""

from functools import partial
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Response

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.discounts.voucher_service import VoucherService
from commerce_agent.domain.value_objects.ids import VoucherId
from commerce_agent.infrastructure.persistence.discounts.queries import SqlVoucherQueries
from gateway.crm.dependencies import PathTenant, Service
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
from gateway.interface.schemas.discounts.vouchers import (
    VoucherCreate,
    VoucherResponse,
    VoucherUpdate,
)
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/vouchers", tags=["vouchers"], route_class=ApiRoute
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_WRITE))]
ExpectedVersion = Annotated[int | None, Depends(expected_version)]


@router.post("", status_code=201, responses=errors(409))
async def create_voucher(
    body: VoucherCreate,
    tenant: Writer,
    vouchers: Service[VoucherService],
    queries: Service[SqlVoucherQueries],
    tenants: Service[TenantQueries],
    response: Response,
) -> VoucherResponse:
    """Create a voucher.

    Returns 409 `voucher_code_taken` if the shop has the code, and 422 `bad_discount` unless exactly
    one kind of discount is given.
    """
    terms = body.terms((await tenants.get(tenant)).currency)
    voucher = await vouchers.create(tenant, body.code, terms)
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/vouchers/{voucher.id}"
    return await get_voucher(voucher.id, tenant, queries, tenants, response)


@router.get("")
async def list_vouchers(
    tenant: Reader,
    queries: Service[SqlVoucherQueries],
    tenants: Service[TenantQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    search: Annotated[str, Query(max_length=100, description="Part of the code.")] = "",
) -> PageOf[VoucherResponse]:
    """List vouchers, newest first."""
    page = await queries.list(tenant, limit=limit, cursor=cursor, search=search)
    return page_of(page, partial(VoucherResponse.of, currency=(await tenants.get(tenant)).currency))


@router.get("/{voucher_id}")
async def get_voucher(
    voucher_id: VoucherId,
    tenant: Reader,
    queries: Service[SqlVoucherQueries],
    tenants: Service[TenantQueries],
    response: Response,
) -> VoucherResponse:
    """Get a voucher with its uses."""
    overview = await queries.get(tenant, voucher_id)
    set_etag(response, overview.voucher.version)
    return VoucherResponse.of(overview, (await tenants.get(tenant)).currency)


@router.patch("/{voucher_id}", responses=errors(412))
async def update_voucher(
    voucher_id: VoucherId,
    body: VoucherUpdate,
    tenant: Writer,
    vouchers: Service[VoucherService],
    queries: Service[SqlVoucherQueries],
    tenants: Service[TenantQueries],
    expected: ExpectedVersion,
    response: Response,
) -> VoucherResponse:
    """Update a voucher. Placed orders keep their discount.

    Returns 422 `bad_voucher_limit` if `max_uses` is below the uses so far.
    """
    edit = partial(body.edit, currency=(await tenants.get(tenant)).currency)
    await vouchers.change(tenant, voucher_id, edit, expected_version=expected)
    return await get_voucher(voucher_id, tenant, queries, tenants, response)


@router.delete("/{voucher_id}", status_code=204, responses=errors(409))
async def delete_voucher(
    voucher_id: VoucherId, tenant: Writer, vouchers: Service[VoucherService]
) -> None:
    """Delete a voucher. Returns 409 `voucher_in_use` if an order was ever placed with it."""
    await vouchers.remove(tenant, voucher_id)
