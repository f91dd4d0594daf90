"""Routes for a shop's vouchers."""

from dataclasses import fields, replace
from datetime import UTC, datetime
from functools import partial
from typing import Annotated, Any

from fastapi import Depends, Query, Response
from pydantic import AfterValidator, AwareDatetime, Field

from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.queries.voucher_queries import VoucherOverview
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.voucher import MAX_USES, VoucherStatus, VoucherTerms
from commerce_agent.domain.value_objects.ids import ProductId, VoucherId
from commerce_agent.domain.value_objects.pricing import MAX_PRODUCTS, Discount, Percent
from commerce_agent.infrastructure.persistence.vouchers import SqlVoucherQueries
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    MoneyAmount,
    PageOf,
    RequestBody,
    ResponseBody,
    page_of,
    with_etag,
)
from gateway.interface.schemas.money import AmountInput
from gateway.interface.schemas.pricing import PercentOff, minor_units
from shared.kernel import limits
from shared.kernel.ids import TenantId


def _in_utc(moment: datetime) -> datetime:
    if not 2000 <= moment.year <= 2999:
        raise ValueError("the year must be between 2000 and 2999")
    return moment.astimezone(UTC)


Moment = Annotated[AwareDatetime, AfterValidator(_in_utc)]
UseLimit = Annotated[int, Field(strict=True, ge=1, le=MAX_USES)]

_PLAIN_TERMS = tuple(each.name for each in fields(VoucherTerms) if each.name != "discount")
"""The terms that requests and responses have under the same name and type."""


class VoucherUpdate(RequestBody):
    """Omitted fields keep their values. Null removes a date or a limit."""

    percent_off: PercentOff | None = None
    amount_off: AmountInput | None = None
    free_shipping: bool = False
    max_discount: AmountInput | None = Field(
        default=None, description="The most that a percentage or free shipping takes off."
    )
    min_spend: AmountInput | None = Field(
        default=None, description="The least that the covered items must come to."
    )
    product_ids: list[ProductId] = Field(
        default=[], max_length=MAX_PRODUCTS, description="The products it covers; empty for all."
    )
    starts_at: Moment | None = None
    ends_at: Moment | None = Field(default=None, description="From when it is no longer valid.")
    max_uses: UseLimit | None = None
    max_uses_per_customer: UseLimit | None = None
    active: bool = True
    public: bool = Field(default=False, description="The AI may offer it to every customer.")

    def edit(self, terms: VoucherTerms, currency: str) -> VoucherTerms:
        """Apply the fields that were sent. Naming another kind of discount replaces the old one."""
        sent = self.model_fields_set
        discount = _only(self._discount_fields(currency), sent)
        if self.percent_off or self.amount_off or self.free_shipping:
            discount = {"percent_off": None, "amount_off": None, "free_shipping": False} | discount
        changed = replace(terms.discount, **discount)
        return replace(terms, discount=changed, **_only(self._limit_fields(), sent))

    def _discount_fields(self, currency: str) -> dict[str, Any]:
        return {
            "percent_off": self.percent_off and Percent.parse(self.percent_off),
            "amount_off": self.amount_off and minor_units(self.amount_off, currency),
            "free_shipping": self.free_shipping,
            "max_discount": self.max_discount and minor_units(self.max_discount, currency),
            "min_spend": minor_units(self.min_spend, currency) if self.min_spend else 0,
            "product_ids": frozenset(self.product_ids),
        }

    def _limit_fields(self) -> dict[str, Any]:
        return {name: getattr(self, name) for name in _PLAIN_TERMS}


class VoucherCreate(VoucherUpdate):
    """A code, and exactly one of `percent_off`, `amount_off` and `free_shipping`."""

    code: str = Field(
        max_length=limits.VOUCHER_CODE, description="Stored in capitals.", examples=["HEMAT10"]
    )

    def terms(self, currency: str) -> VoucherTerms:
        discount = Discount(**self._discount_fields(currency))
        return VoucherTerms(discount=discount, **self._limit_fields())


class VoucherResponse(ResponseBody):
    id: VoucherId
    code: str
    percent_off: float | None
    amount_off: MoneyAmount | None
    free_shipping: bool
    max_discount: MoneyAmount | None
    min_spend: MoneyAmount | None
    product_ids: list[ProductId]
    starts_at: datetime | None
    ends_at: datetime | None
    max_uses: int | None
    max_uses_per_customer: int | None
    active: bool
    public: bool = False
    uses: int = Field(description="Placed orders with it, except expired, cancelled and tests.")
    status: VoucherStatus
    version: int

    @classmethod
    def of(cls, overview: VoucherOverview, currency: str) -> VoucherResponse:
        def money(amount: int | None) -> MoneyAmount | None:
            return MoneyAmount(amount=amount, currency=currency) if amount else None

        voucher = overview.voucher
        terms = voucher.terms
        discount = voucher.terms.discount
        return cls(
            id=voucher.id,
            code=voucher.code,
            percent_off=discount.percent_off.number if discount.percent_off else None,
            amount_off=money(discount.amount_off),
            free_shipping=discount.free_shipping,
            max_discount=money(discount.max_discount),
            min_spend=money(discount.min_spend),
            product_ids=sorted(discount.product_ids),
            **{name: getattr(terms, name) for name in _PLAIN_TERMS},
            uses=overview.uses,
            status=overview.status,
            version=voucher.version,
        )


def _only(values: dict[str, Any], names: set[str]) -> dict[str, Any]:
    return {name: value for name, value in values.items() if name in names}


router = tenant_router("/vouchers", tag="vouchers")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_WRITE))]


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
    search: Annotated[str, Query(max_length=limits.SEARCH, description="Part of the code.")] = "",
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
    with_etag(response, overview.voucher)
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
