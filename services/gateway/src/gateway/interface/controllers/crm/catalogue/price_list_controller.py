"""Routes for a shop's price lists, and for the list of a customer."""

from collections.abc import Sequence
from typing import Annotated

from fastapi import Depends, Response
from pydantic import Field

from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.domain.repositories.price_list_repository import PriceListOverview, SinglePrice
from commerce_agent.domain.value_objects.ids import CustomerId, PriceListId, ProductId, VariantId
from commerce_agent.domain.value_objects.pricing import Percent
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas import common
from gateway.interface.schemas.units import PriceAmount, PriceInput
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.kernel.money import Price

Name = Annotated[str, Field(max_length=limits.PRICE_LIST_NAME, examples=["Reseller"])]
Percentage = Annotated[float, Field(strict=True, ge=0, lt=100, examples=[10])]


class SinglePriceBody(common.RequestBody):
    variant_id: VariantId
    price: PriceInput | None = Field(description="Null removes the variant's single price.")


class _WithPrices(common.RequestBody):
    prices: list[SinglePriceBody] = Field(
        default=[],
        max_length=limits.BULK_ITEMS,
        description="Prices that take the place of the percentage.",
    )

    def by_variant(self, stored: Sequence[SinglePrice] = ()) -> dict[VariantId, Price | None]:
        earlier = {single.variant_id: single.price for single in stored}
        return {
            each.variant_id: each.price.price(earlier.get(each.variant_id)) if each.price else None
            for each in self.prices
        }


class PriceListCreate(_WithPrices):
    name: Name
    percent_off: Percentage = 0


class PriceListUpdate(_WithPrices):
    """Omitted fields keep their values, and so do the variants that `prices` does not name."""

    name: Name | None = None
    percent_off: Percentage | None = None


class PriceListSummary(common.ResponseBody):
    id: PriceListId
    name: str
    percent_off: float
    customers: int = Field(description="How many customers have this list.")
    version: int = Field(description="Of the name and the percentage.")

    @classmethod
    def of(cls, overview: PriceListOverview) -> PriceListSummary:
        price_list = overview.price_list
        return cls(
            id=price_list.id,
            name=price_list.name,
            percent_off=price_list.percent_off.number,
            customers=overview.customers,
            version=price_list.version,
        )


class SinglePriceResponse(common.ResponseBody):
    variant_id: VariantId
    product_id: ProductId
    sku: str
    name: str
    price: PriceAmount
    regular_price: PriceAmount


class PriceListResponse(PriceListSummary):
    prices: list[SinglePriceResponse]


class PriceListChoice(common.RequestBody):
    price_list_id: PriceListId | None = Field(description="Null for the regular prices.")


class CustomerPriceList(common.ResponseBody):
    price_list_id: PriceListId | None


router = tenant_router("", tag="products")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_WRITE))]
CustomerReader = Annotated[TenantId, Depends(PathTenant(Scope.CUSTOMERS_READ))]


@router.post("/price-lists", status_code=201, responses=errors(409))
async def create_price_list(
    body: PriceListCreate, tenant: Writer, lists: Service[PriceListService], response: Response
) -> PriceListResponse:
    """Create a price list. Returns 409 `price_list_name_taken` if the shop has the name."""
    new = await lists.create(tenant, body.name, Percent.parse(body.percent_off), body.by_variant())
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/price-lists/{new.id}"
    return await _read(new.id, tenant, lists, response)


@router.get("/price-lists")
async def list_price_lists(
    tenant: Reader, caller: CurrentCaller, lists: Service[PriceListService]
) -> common.PageOf[PriceListSummary]:
    """List all price lists by name. A member needs the right `manage_orders`."""
    caller.require_right(Right.MANAGE_ORDERS)
    return common.PageOf(data=[PriceListSummary.of(each) for each in await lists.overviews(tenant)])


@router.get("/price-lists/{price_list_id}")
async def get_price_list(
    price_list_id: PriceListId,
    tenant: Reader,
    caller: CurrentCaller,
    lists: Service[PriceListService],
    response: Response,
) -> PriceListResponse:
    """Get a price list with its single prices. A member needs the right `manage_orders`."""
    caller.require_right(Right.MANAGE_ORDERS)
    return await _read(price_list_id, tenant, lists, response)


async def _read(
    price_list_id: PriceListId, tenant: TenantId, lists: PriceListService, response: Response
) -> PriceListResponse:
    overview, prices = await lists.get(tenant, price_list_id)
    common.with_etag(response, overview.price_list)
    return PriceListResponse(
        **dict(PriceListSummary.of(overview)),
        prices=[SinglePriceResponse.model_validate(each) for each in prices],
    )


@router.patch("/price-lists/{price_list_id}", responses=errors(409, 412))
async def update_price_list(
    price_list_id: PriceListId,
    body: PriceListUpdate,
    tenant: Writer,
    lists: Service[PriceListService],
    expected: common.ExpectedVersion,
    response: Response,
) -> PriceListResponse:
    """Update a price list. Placed orders keep their prices."""
    _overview, stored = await lists.get(tenant, price_list_id)
    await lists.change(
        tenant,
        price_list_id,
        name=body.name,
        percent_off=None if body.percent_off is None else Percent.parse(body.percent_off),
        prices=body.by_variant(stored),
        expected_version=expected,
    )
    return await _read(price_list_id, tenant, lists, response)


@router.delete("/price-lists/{price_list_id}", status_code=204)
async def delete_price_list(
    price_list_id: PriceListId, tenant: Writer, lists: Service[PriceListService]
) -> None:
    """Delete a price list. Its customers pay the regular prices from now on."""
    await lists.remove(tenant, price_list_id)


@router.get("/customers/{customer_id}/price-list")
async def get_customer_price_list(
    customer_id: CustomerId, tenant: CustomerReader, lists: Service[PriceListService]
) -> CustomerPriceList:
    """Get the price list of a customer."""
    price_list = await lists.of_customer(tenant, customer_id)
    return CustomerPriceList(price_list_id=price_list.id if price_list else None)


@router.put("/customers/{customer_id}/price-list")
async def set_customer_price_list(
    customer_id: CustomerId, body: PriceListChoice, tenant: Writer, lists: Service[PriceListService]
) -> CustomerPriceList:
    """Choose the price list of a customer. This changes prices, so it needs `products:write`."""
    await lists.assign(tenant, customer_id, body.price_list_id)
    return CustomerPriceList(price_list_id=body.price_list_id)
