"""Routes for stock levels, their history, goods received and the low-stock limit."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import Depends, Query
from pydantic import Field

from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.stock import ReceivedGoods, StockService
from commerce_agent.domain.entities.catalogue.variant import MAX_STOCK
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind, StockMode
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.infrastructure.persistence.catalogue.stock_queries import SqlStockQueries
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.catalogue import OnHand
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    RequestBody,
    ResponseBody,
    page_of,
)
from gateway.interface.schemas.units import (
    ExactOutput,
    PriceAmount,
    PriceInput,
    QuantityBody,
    Rounded,
    RoundedDown,
    ShownUnit,
    UnitBody,
    exact_of,
    exact_or,
)
from shared.kernel import limits
from shared.kernel.ids import TenantId, new_id

router = tenant_router("", tag="products")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_READ))]
UnitCost = Annotated[PriceAmount | None, Field(description="Null without `products:write`.")]


class StockLevelResponse(ResponseBody):
    product_id: UUID
    product_name: str
    variant_id: UUID
    variant_name: str
    sku: str
    track_stock: bool
    on_hand: Rounded
    reserved: Rounded
    available: RoundedDown
    low_stock_at: Rounded | None = Field(description="Null if the shop's limit applies.")
    is_low: bool
    cost: UnitCost
    stock_mode: StockMode = StockMode.COUNTED
    unit: ShownUnit = UnitBody()
    exact_on_hand: ExactOutput = exact_of("on_hand")
    exact_reserved: ExactOutput = exact_of("reserved")
    exact_available: ExactOutput = exact_of("available")
    exact_low_stock_at: ExactOutput = exact_of("low_stock_at")


class StockMovementResponse(ResponseBody):
    id: UUID
    variant_id: UUID
    sku: str
    kind: MovementKind
    on_hand: Rounded = Field(description="The change in the units on hand.")
    reserved: Rounded = Field(description="The change in the reserved units.")
    on_hand_after: Rounded
    available_after: RoundedDown
    order_id: UUID | None
    order_number: str | None
    actor: str = Field(description="A member or an API key; empty for a customer or the platform.")
    via: str = Field(description="`console`, `api`, `mcp` or `cli`; empty without an actor.")
    note: str
    lost: Rounded = Field(
        description="The units that a count lost; negative if it found them again."
    )
    cost: UnitCost
    created_at: datetime
    unit: ShownUnit = UnitBody()
    exact_on_hand: ExactOutput = exact_of("on_hand")
    exact_reserved: ExactOutput = exact_of("reserved")
    exact_on_hand_after: ExactOutput = exact_of("on_hand_after")
    exact_available_after: ExactOutput = exact_of("available_after")
    exact_lost: ExactOutput = exact_of("lost")
    is_undo: bool = Field(default=False, description="It takes back earlier movements.")


class ReceivedGoodsBody(QuantityBody):
    sku: str = Field(min_length=1, max_length=limits.SKU, pattern=r"^[!-~]+$")
    quantity: int = Field(strict=True, ge=1, le=MAX_STOCK)
    cost: PriceInput | None = Field(default=None, description="Enters the variant's average cost.")


class GoodsReceiptCreate(RequestBody):
    id: UUID | None = Field(default=None, description="A repeated id adds nothing.")
    items: list[ReceivedGoodsBody] = Field(min_length=1, max_length=limits.RECEIVED_ITEMS)
    note: str = Field(default="", max_length=limits.STOCK_NOTE)


class GoodsReceiptResponse(ResponseBody):
    id: UUID


class StockSettingsBody(RequestBody):
    low_stock_at: OnHand | None = Field(
        description="Whole units, for variants without a limit; null for none."
    )


@router.get("/stock")
async def list_stock(
    tenant: Reader,
    caller: CurrentCaller,
    queries: Service[SqlStockQueries],
    product_id: ProductId | None = None,
    low: Annotated[bool, Query(description="Only variants at their limit or below.")] = False,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[StockLevelResponse]:
    """List the stock and the cost of variants, by SKU."""
    page = await queries.levels(
        tenant,
        product_id=product_id,
        low=low,
        with_costs=caller.may(Scope.PRODUCTS_WRITE),
        limit=limit,
        cursor=cursor,
    )
    return page_of(page, StockLevelResponse.model_validate)


@router.get("/products/{product_id}/stock-movements")
async def list_stock_movements(
    product_id: ProductId,
    tenant: Reader,
    caller: CurrentCaller,
    products: Service[ProductQueries],
    queries: Service[SqlStockQueries],
    variant_id: VariantId | None = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[StockMovementResponse]:
    """List the changes of a product's stock with who made them and why, newest first."""
    product = await products.get(tenant, product_id)
    page = await queries.history(
        tenant,
        product.id,
        variant_id=variant_id,
        with_costs=caller.may(Scope.PRODUCTS_WRITE),
        limit=limit,
        cursor=cursor,
    )
    return page_of(page, StockMovementResponse.model_validate)


@router.post("/stock/receipts", status_code=201, responses=errors(409))
async def receive_goods(
    body: GoodsReceiptCreate,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.STOCK_WRITE))],
    caller: CurrentCaller,
    stock: Service[StockService],
) -> GoodsReceiptResponse:
    """Add delivered units to the stock. A `cost` needs `products:write`.

    Returns 409 `stock_not_tracked` for a variant that has no count, and `goods_receipt_booked`
    if the `id` was used for other quantities.
    """
    if any(each.cost for each in body.items):
        caller.require(Scope.PRODUCTS_WRITE)
    goods = [
        ReceivedGoods(
            each.sku,
            exact_or(each.exact_quantity, each.quantity),
            each.cost.price() if each.cost else None,
        )
        for each in body.items
    ]
    receipt_id = body.id or new_id()
    await stock.receive(tenant, receipt_id, goods, body.note)
    return GoodsReceiptResponse(id=receipt_id)


@router.get("/stock/settings")
async def get_stock_settings(tenant: Reader, stock: Service[StockService]) -> StockSettingsBody:
    """Get the shop's low-stock limit."""
    return StockSettingsBody(low_stock_at=await stock.low_stock_limit(tenant))


@router.put("/stock/settings")
async def set_stock_settings(
    body: StockSettingsBody,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_WRITE))],
    stock: Service[StockService],
) -> StockSettingsBody:
    """Set the shop's low-stock limit."""
    await stock.set_low_stock_limit(tenant, body.low_stock_at)
    return body
